/* A log's row in the table of screens, and its keys. */
#include "lab/screens/partitions/screen.h"

#include "lab/app/keys.h"
#include "lab/app/queues.h"

static void open_settings(struct model *model)
{
    screen_enter(model, "part", 0);
}

static void member_step(struct model *model, int by)
{
    queues_member_step(model, KIND_KAFKA, by);
}

static bool enters(struct model *model, const struct part *part)
{
    if (queues_kind(model, part) != KIND_KAFKA)
        return false;
    model_show(model, PLACE_PARTITIONS);
    return true;
}

static const struct action keys[] = {
    {"Enter", ON_LINE, {"its settings", "설정 보기"}, .call = open_settings},
    {.also = clock_keys},
    {.also = fault_keys},
    {.also = panel_keys},
    {.also = cursor_keys},
    {.also = prompt_keys},
    {"Up", IN_HELP, {"up", "위로"}, .step = screen_step, .by = -1, .second = 'k', .moves = true},
    {"Down",
     IF_ROOM,
     {"down", "아래로"},
     .step = screen_step,
     .by = 1,
     .second = 'j',
     .moves = true},
    {"Tab", IF_ROOM, {"next part", "다음 부품"}, .step = member_step, .by = 1},
    {"Shift Tab", IN_HELP, {"part before", "이전 부품"}, .step = member_step, .by = -1},
    {0}};

const struct screen partitions_screen = {
    .name = "partitions",
    .help = {"Who leads each partition, and how far its readers are",
             "파티션의 리더와 읽는 그룹이 밀린 정도"},
    .shows = SHOWS_CLOCK | SHOWS_DETAIL | SHOWS_WORK,
    .back = TO_BELOW,
    .draw = view_partitions,
    .keys = keys,
    .step = scroll_step,
    .enters = enters};
