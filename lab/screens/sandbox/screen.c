/* The keys of the list of worlds, and the same list as lines. */
#include "lab/screens/sandbox/screen.h"

#include <stdio.h>
#include <string.h>

#include "lab/app/keys.h"
#include "lab/screens/sandbox/words.h"
#include "lab/screens/sandbox/worlds.h"
#include "lab/app/plain/plain_say.h"

static void press_sandbox(struct model *model)
{
    model->message[0] = 0;
    sandbox_read(sandbox_of(model));
    for (uint32_t i = SANDBOX_FIRST_FILE; i < sandbox_of(model)->count; i++)
        if (strcmp(sandbox_of(model)->worlds[i].path, model->file) == 0) /* just saved, perhaps */
            sandbox_of(model)->cursor = i;
    sandbox_step(model, 0);
    model_show(model, PLACE_SANDBOX);
}

static void press_sandbox_open(struct model *model)
{
    sandbox_open(model, sandbox_of(model)->cursor);
}

static bool press_sandbox_number(struct model *model, const struct key *key)
{
    uint32_t world = key->letter - '0';
    if (world >= sandbox_of(model)->count)
        return false;
    sandbox_of(model)->cursor = world;
    sandbox_open(model, world);
    return true;
}

static void open_list(struct model *model, uint64_t which)
{
    (void)which;
    press_sandbox(model);
}

static uint64_t cursor(const struct model *model)
{
    return sandbox_of(model)->cursor;
}

static enum plain_way choose_world(struct model *model)
{
    struct sandbox *sandbox = sandbox_of(model);
    char line[LINE_BYTES];
    int64_t number = 0;
    for (uint32_t i = 0; i < sandbox->count; i++)
        printf("%u  %s\n", i, sandbox->worlds[i].title[model->language]);
    for (;;) {
        enum plain_way way = plain_read(model, line, sizeof line, PLAIN_AT_HOME);
        if (way != PLAIN_LINE || !line[0])
            return way == PLAIN_OVER ? way : PLAIN_HOME;
        if (lesson_guess_number(line, &number) && number >= 0 && number < sandbox->count &&
            sandbox_open(model, (uint32_t)number))
            return PLAIN_LINE;
        plain_say(model, WORD_PLAIN_NO_WORLD);
    }
}

static const struct action keys[] = {
    {"Enter", ON_LINE, {"open", "열기"}, .call = press_sandbox_open},
    {"0-9", ON_LINE, {"open it", "번호로 열기"}, .act = press_sandbox_number},
    {.also = escape_keys},
    {.also = list_keys},
    {.also = page_keys},
    {0}};
static const struct action offers[] = {
    {"s", IN_HELP, {"sandbox", "샌드박스"}, .call = press_sandbox, .on = SHOWS_LESSONS}, {0}};

const struct screen sandbox_screen = {
    .name = "sandbox",
    .bytes = sizeof(struct sandbox),
    .help = {"Worlds to break, without a lesson", "강의 없이 부숴 볼 세계"},
    .shows = SHOWS_WORK,
    .back = TO_HOME,
    .draw = view_sandbox,
    .keys = keys,
    .offers = offers,
    .step = sandbox_step,
    .cursor = cursor,
    .open = open_list,
    .lines = choose_world};
