/* `view: keys`: one MSET, the slots of its keys, and whether the node of a cluster takes it. */
#include "lab/tui/widgets/boxes.h"
#include "lab/app/pictures/picture.h"
#include "lab/screens/lesson/steps/screen.h"
#include "sim/net/slot.h"

#include <string.h>

#define SLOTS_MOST 4

/* The command as it was sent last; before that, as the question has it. */
struct sent {
    char words[LINE_BYTES];
    const char *node;
    unsigned keys, slots;
    struct {
        uint32_t slot;
        const char *keys[TANK_LINES];
        unsigned count;
    } at[SLOTS_MOST];
    bool answered, refused;
};

static void add_key(struct sent *sent, const char *key)
{
    uint32_t slot = slot_of(key, strlen(key));
    unsigned at = 0;
    sent->keys++;
    while (at < sent->slots && sent->at[at].slot != slot)
        at++;
    if (at == SLOTS_MOST || sent->at[at].count == TANK_LINES)
        return;
    sent->slots += at == sent->slots;
    sent->at[at].slot = slot;
    sent->at[at].keys[sent->at[at].count++] = key;
}

static void sent_take(const struct stage *stage, struct sent *sent)
{
    const struct model *model = stage->model;
    memset(sent, 0, sizeof *sent);
    struct text line = TEXT(sent->words);
    bool typed = strstr(model->last_command, " MSET ") != NULL;
    if (typed)
        text_add(&line, model->last_command);
    else
        language_join(&line, &stage->now.question->fault);
    sent->refused = !stage->open && strstr(model->answer, "CROSSSLOT");
    sent->answered = sent->refused || (!stage->open && typed && model->answer[0]);
    unsigned at = 0; /* tell NODE MSET KEY VALUE KEY VALUE */
    for (char *rest = sent->words, *word; (word = strsep(&rest, " ")); at++)
        if (at == 1)
            sent->node = word;
        else if (at > 2 && at % 2)
            add_key(sent, word);
}

static void draw(struct stage *stage, unsigned side, struct canvas *canvas)
{
    struct sent sent;
    if (stage->model->screen == PLACE_BRIEF || !stage->now.question) {
        picture_slots.draw(stage, side, canvas); /* all nodes, before one of them is asked */
        return;
    }
    sent_take(stage, &sent);
    struct tank slots[SLOTS_MOST] = {0};
    const struct tank node = {.title = sent.node};
    const struct tank you = {
        .title = tr(stage->model->language, "you", "나"),
        .lines = {{stage_print(stage, tr(stage->model->language, "MSET, %u keys", "MSET, 키 %u개"),
                               sent.keys),
                   0},
                  {!sent.answered ? NULL
                   : sent.refused ? tr(stage->model->language, "refused", "거절됨")
                                  : "OK",
                   sent.refused ? STYLE_GONE : STYLE_SAFE},
                  {sent.refused ? "CROSSSLOT" : NULL, STYLE_GONE}}};
    const struct wire wire = {.flows = sent.answered, .fails = sent.refused, .beat = stage->beat};
    enum { ALL, YOU, WIRE, NODE, TOP, ROW, BOTTOM, LEFT, SLOT };
    struct box boxes[SLOT + SLOTS_MOST + 1] = {
        [ALL] = {.across = true},
        [YOU] = {.columns = {17, 20, 0}, .draw = tank_draw, .what = &you},
        [WIRE] = {.columns = {4, 14, 0}, .draw = wire_draw, .what = &wire},
        [NODE] = {.columns = {30, 0, 1}, .draw = tank_draw, .what = &node},
        [TOP] = {NODE, .rows = {1, 0, 0}},
        [ROW] = {NODE, .across = true, .gap = 1, .rows = {3, 0, 1}},
        [BOTTOM] = {NODE, .rows = {1, 0, 0}},
        [LEFT] = {ROW, .columns = {1, 0, 0}},
    };
    for (unsigned i = 0; i < sent.slots; i++) {
        slots[i].title =
            stage_print(stage, tr(stage->model->language, "slot %u", "슬롯 %u"), sent.at[i].slot);
        slots[i].fill = FILL_SAFE;
        slots[i].most = sent.answered;
        slots[i].amount = !sent.refused;
        if (sent.refused && sent.at[i].count < TANK_LINES)
            slots[i].lines[sent.at[i].count] =
                (struct phrase){tr(stage->model->language, "not written", "쓰지 않음"), STYLE_GONE};
        for (unsigned k = 0; k < sent.at[i].count; k++)
            slots[i].lines[k] = (struct phrase){sent.at[i].keys[k], STYLE_STRONG};
        boxes[SLOT + i] =
            (struct box){ROW, .columns = {16, 0, 1}, .draw = tank_draw, .what = &slots[i]};
    }
    boxes[SLOT + sent.slots] = (struct box){ROW, .columns = {1, 0, 0}};
    boxes_draw(boxes, SLOT + (int)sent.slots + 1, canvas);
}

static bool count(struct stage *stage, unsigned side, struct tally *tally)
{
    struct sent sent;
    (void)side;
    sent_take(stage, &sent);
    if (!sent.answered) {
        *tally =
            tally_none(tr(stage->model->language, "MSET is not sent yet", "아직 MSET을 보내기 전"));
    } else if (sent.refused) {
        const char *words =
            tr(stage->model->language, "keys written: MSET is refused across %u slots",
               "개 저장됨: 슬롯 %u개에 걸친 MSET은 거절");
        *tally = (struct tally){true, 0, FILL_GONE, stage_print(stage, words, sent.slots)};
    } else {
        *tally = (struct tally){true, sent.keys, FILL_SAFE,
                                tr(stage->model->language, "keys written: all are in one slot",
                                   "개 저장됨: 모두 한 슬롯에 있음")};
    }
    return true;
}

const struct picture picture_keys = {.name = "keys", .draw = draw, .count = count};
