/* A part's row in the table of screens, and the keys that change a setting. */
#include "lab/screens/part/screen.h"

#include <string.h>

#include "lab/app/drive.h"
#include "lab/app/keys.h"
#include "lab/app/prompt.h"
#include "lab/app/twins.h"

/* Its parameters row by row, its metrics by pages. */
static void part_step(struct model *model, int by)
{
    const struct part *part = look_part(&model->look, model->selected);
    if (!part || (by != 1 && by != -1)) {
        scroll_step(model, by);
        return;
    }
    uint32_t count = catalog[part->kind]->parameter_count;
    model->row = step_within(model->row, by, count ? count - 1 : 0);
}

static bool scrolls(int by)
{
    return by < -1 || by > 1;
}

/* "set cache.appendonly=no" of the setting at the cursor; `other`: yes for no, and no for yes. */
static void add_setting(struct text *text, const struct model *model, bool other)
{
    const struct part *part = look_part(&model->look, model->selected);
    struct world *world = model_world(model);
    if (!part || model->row >= catalog[part->kind]->parameter_count)
        return;
    const struct parameter *row = &catalog[part->kind]->parameters[model->row];
    uint64_t value = parameter_get(world, part->id, model->row);
    text_add(text, "set ");
    text_add(text, part->name);
    text_add(text, ".");
    text_add(text, row->name);
    text_add(text, "=");
    parameter_add(text, world, row, other && row->unit == UNIT_BOOLEAN ? !value : value);
}

/* The prompt opens with the setting as it is: one key changes one. */
static void edit(struct model *model)
{
    char line[LINE_BYTES], prefix[40];
    struct text text = TEXT(line);
    text_add(&text, twins_prefix(model, prefix));
    add_setting(&text, model, false);
    if (strcmp(line, prefix) != 0)
        prompt_open(model, line);
}

static void fork_setting(struct model *model)
{
    char line[LINE_BYTES];
    struct text text = TEXT(line);
    text_clear(&text);
    add_setting(&text, model, true);
    drive_play(model, model->drive.playing);
    twins_open(model, line);
}

static void open_part(struct model *model, uint64_t which)
{
    (void)which;
    model->row = 0;
    model_show(model, PLACE_PART);
}

static bool enters(struct model *model, const struct part *part)
{
    open_part(model, part->id);
    return true;
}

static const struct action keys[] = {{"Enter", ON_LINE, {"change it", "바꾸기"}, .call = edit},
                                     {.also = clock_keys},
                                     {.also = fault_keys},
                                     {.also = panel_keys},
                                     {.also = tab_keys, .line = IF_ROOM},
                                     {.also = list_keys},
                                     {.also = page_keys},
                                     {.also = prompt_keys},
                                     {"&",
                                      IF_ROOM,
                                      {"fork: twins", "둘로 나누기"},
                                      .call = fork_setting,
                                      .second = 'f',
                                      .says = keys_fork_words},
                                     {0}};

const struct screen part_screen = {
    .name = "part",
    .help = {"One part: settings, metrics, log", "부품 하나의 설정, 지표, 로그"},
    .shows = SHOWS_PARTS | SHOWS_CLOCK | SHOWS_DETAIL | SHOWS_WORK,
    .back = TO_BELOW,
    .draw = view_part,
    .keys = keys,
    .step = part_step,
    .scrolls = scrolls,
    .open = open_part,
    .enters = enters};
