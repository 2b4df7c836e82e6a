/* A server's row in the table of screens, and its keys. */
#include "lab/screens/server/screen.h"

#include "lab/app/keys.h"

static void open_settings(struct model *model)
{
    screen_enter(model, "part", 0);
}

static bool enters(struct model *model, const struct part *part)
{
    if (part->kind == KIND_SERVER)
        model_show(model, PLACE_SERVER);
    return part->kind == KIND_SERVER;
}

static const struct action keys[] = {
    {"Enter", ON_LINE, {"its settings", "설정 보기"}, .call = open_settings},
    {.also = clock_keys},
    {.also = fault_keys},
    {.also = panel_keys},
    {.also = cursor_keys},
    {.also = prompt_keys},
    {0}};

const struct screen server_screen = {
    .name = "server",
    .help = {"A server's limits, and what its threads do", "서버의 한도와 스레드가 하는 일"},
    .shows = SHOWS_CLOCK | SHOWS_DETAIL | SHOWS_WORK,
    .back = TO_BELOW,
    .draw = view_server,
    .keys = keys,
    .step = scroll_step,
    .enters = enters};
