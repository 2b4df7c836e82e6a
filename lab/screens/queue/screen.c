/* A queue's row in the table of screens, and the keys that choose a message. */
#include "lab/screens/queue/screen.h"

#include "lab/app/drive.h"
#include "lab/app/keys.h"
#include "lab/app/queues.h"
#include "lab/screens/queue/words.h"

static void queue_step(struct model *model, int by)
{
    struct queue_message rows[QUEUE_LETTERS_MOST];
    uint32_t count = queues_messages(model, rows);
    model->row = step_within(model->row, by, count ? count - 1 : 0);
}

/* The life of the chosen message. */
static void press_message(struct model *model)
{
    struct queue_message rows[QUEUE_LETTERS_MOST];
    uint32_t count = queues_messages(model, rows);
    uint32_t at = model->row < count ? model->row : count - 1;
    if (count == 0) {
        model_tell(model, "%s", model_say(model, WORD_QUEUE_NO_MESSAGE));
        return;
    }
    drive_play(model, false);
    screen_enter(model, "life", rows[at].write);
}

static void open_settings(struct model *model)
{
    screen_enter(model, "part", 0);
}

static void member_step(struct model *model, int by)
{
    queues_member_step(model, KIND_RABBITMQ, by);
}

static bool enters(struct model *model, const struct part *part)
{
    if (queues_kind(model, part) != KIND_RABBITMQ)
        return false;
    model_show(model, PLACE_QUEUE);
    return true;
}

static const struct action keys[] = {
    {"Enter", ON_LINE, {"its life", "한 통 추적"}, .call = press_message},
    {.also = clock_keys},
    {.also = fault_keys},
    {.also = panel_keys},
    {.also = cursor_keys},
    {.also = prompt_keys},
    {"Up",
     IF_ROOM,
     {"message before", "이전 메시지"},
     .step = screen_step,
     .by = -1,
     .second = 'k',
     .moves = true},
    {"Down",
     IF_ROOM,
     {"next message", "다음 메시지"},
     .step = screen_step,
     .by = 1,
     .second = 'j',
     .moves = true},
    {"Tab", IF_ROOM, {"next part", "다음 부품"}, .step = member_step, .by = 1},
    {"Shift Tab", IN_HELP, {"part before", "이전 부품"}, .step = member_step, .by = -1},
    {"i", IF_ROOM, {"its settings", "설정 보기"}, .call = open_settings},
    {0}};

const struct screen queue_screen = {
    .name = "queue",
    .help = {"What waits in a queue, who has which message, what came again",
             "큐에서 기다리는 메시지, 누가 무엇을 쥐고 있는지, 다시 온 메시지"},
    .shows = SHOWS_CLOCK | SHOWS_DETAIL | SHOWS_WORK,
    .back = TO_BELOW,
    .draw = view_queue,
    .keys = keys,
    .step = queue_step,
    .enters = enters};
