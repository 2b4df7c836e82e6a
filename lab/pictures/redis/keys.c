/*
 * `view: keys` shows the MSET in a question's `at=`, the hash slot of each key, and the node's
 * reply.
 */
#include <string.h>

#include "lab/pictures/redis/redis.h"
#include "sim/net/slot.h"

struct mset {
    const char *node, *keys[UI_BOX_LINES];
    uint32_t slots[UI_BOX_LINES];
    int count;
    bool sent, cross_slot;
};

/* The command is `tell NODE MSET KEY VALUE ...`. */
static bool parse_mset(const struct frame_context *frame, unsigned side, struct mset *mset)
{
    const struct command *command =
        frame->current.question ? &frame->current.question->fault : NULL;
    if (!command || command->count < 5 || strcmp(command_word(command, 2), "MSET") != 0)
        return false;
    *mset =
        (struct mset){.node = command_word(command, 1),
                      .sent = !frame->unanswered && frame->looks[side]->now_ns > frame->fault_ns};
    for (unsigned i = 3; i < command->count; i += 2) {
        const char *key = command_word(command, i);
        uint32_t slot = slot_of(key, strlen(key));
        mset->cross_slot = mset->cross_slot || (mset->count && slot != mset->slots[0]);
        if (mset->count == UI_BOX_LINES)
            continue;
        mset->keys[mset->count] = key;
        mset->slots[mset->count++] = slot;
    }
    return true;
}

static const char *reply_text(const struct frame_context *frame, const struct mset *mset)
{
    return frame->unanswered  ? UI_HIDDEN
           : !mset->sent      ? tr(frame->model->language, "not sent yet", "전송 전")
           : mset->cross_slot ? UI_BAD_BOLD("CROSSSLOT")
                              : UI_GOOD_BOLD("OK");
}

static void draw(struct frame_context *frame, unsigned side, struct canvas *canvas)
{
    enum language language = frame->model->language;
    struct mset mset;
    if (!parse_mset(frame, side, &mset)) {
        picture_slots.draw(frame, side, canvas);
        return;
    }
    bool rejected = mset.sent && mset.cross_slot;
    struct ui_node nodes[] = {
        {.box = {.title = "MSET"}, .columns = 32},
        {.wire = {.state = rejected ? WIRE_FAILING : WIRE_IDLE},
         .box = {.title = LOCALIZED(frame, "%s replies", "%s의 응답", mset.node),
                 .name = "reply",
                 .component = mset.node,
                 .border = rejected ? STYLE_BAD : STYLE_TEXT,
                 .lines = {reply_text(frame, &mset)}},
         .columns = 20}};
    const char *keys = "", *slots = tr(language, "slots", "슬롯");
    for (int i = 0; i < mset.count; i++) {
        const char *slot = redis_number(frame, STYLE_STRONG, mset.slots[i]);
        nodes[0].box.lines[i] = LOCALIZED(frame, UI_CODE("%-10s") " → slot %s",
                                          UI_CODE("%-10s") " → 슬롯 %s", mset.keys[i], slot);
        if (frame->unanswered) /* Showing that each key has its own slot would reveal the answer. */
            nodes[0].box.lines[i] = frame_context_print(frame, UI_CODE("%s"), mset.keys[i]);
        keys = frame_context_print(frame, "%s%s" UI_CODE("%s"), keys, i ? " " : "", mset.keys[i]);
        slots = frame_context_print(frame, "%s  %s", slots, slot);
    }
    if (canvas->rows < mset.count + 2 || (canvas->columns < 50 && !frame->unanswered))
        nodes[0].box = (struct ui_box){
            .title = "MSET",
            .lines = {keys, slots},
            .short_lines = {LOCALIZED(frame, "%d keys", "키 %d개", mset.count),
                            mset.cross_slot ? tr(language, "different slots", "서로 다른 슬롯")
                                            : tr(language, "one slot", "같은 슬롯")}};
    if (frame->unanswered && nodes[0].box.lines[1] == slots)
        nodes[0].box.lines[1] = nodes[0].box.short_lines[1] = NULL;
    nodes[0].box.name = "command";
    redis_draw_row(canvas, nodes, 2);
}

static bool count(struct frame_context *frame, unsigned side, struct running_count *tally)
{
    struct mset mset;
    if (!parse_mset(frame, side, &mset))
        return false;
    *tally =
        (struct running_count){.known = true,
                               .number = mset.sent && !mset.cross_slot ? mset.count : 0,
                               .label = tr(frame->model->language, "keys written", "개 저장됨"),
                               .style = mset.sent && mset.cross_slot ? STYLE_BAD : STYLE_FLOW};
    return true;
}

const struct picture picture_keys = {.name = "keys", .draw = draw, .count = count};
