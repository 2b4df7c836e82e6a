/* The old screens of Why, Fix and At work, until each is replaced. */
#include "lab/app/drive.h"
#include "lab/app/keys.h"
#include "lab/screens/lesson/flow/flow.h"
#include "lab/screens/lesson/plain/lines.h"
#include "lab/screens/lesson/steps/screen.h"

const struct action legacy_keys[] = {{"Enter", ON_LINE, {"next", "다음"}, .call = flow_next},
                                     {.also = scroll_keys},
                                     {.also = explore_keys},
                                     {.also = lesson_keys},
                                     {0}};

/* --- Fix -------------------------------------------------------------------------------------- */

void flow_script_start(struct model *model, uint64_t fault_ns)
{
    static const struct run_hooks hooks = {
        .ended = flow_check_goals, .changed = flow_changed, .waits_for_losses = true};
    (void)fault_ns;
    flow_run_start(model, &hooks);
}

void flow_pace_vary(struct model *model)
{
    flow_pace(model, STEP_VARY);
}

void flow_act(struct model *model, const char *line)
{
    flow_redo(model, line, &(struct error){0});
}

void flow_put_off(struct model *model)
{
    (void)model;
}

const char *flow_hint(const struct model *model, uint32_t at)
{
    const struct block *block = flow_block(model, STEP_VARY, BLOCK_HINT, NULL);
    for (; block && at; at--)
        block = flow_block(model, STEP_VARY, BLOCK_HINT, block);
    return block ? block->words : NULL;
}

uint32_t flow_hints(const struct model *model)
{
    uint32_t count = 0;
    while (flow_hint(model, count))
        count++;
    return count;
}

static void open_vary(struct model *model, uint64_t unused)
{
    (void)unused;
    flow_again(model, true);
}

static void vary_again(struct model *model)
{
    flow_again(model, true);
}

const struct screen vary_screen = {.name = "vary",
                                   .shows = SHOWS_WORK,
                                   .back = TO_HOME,
                                   .draw = view_vary,
                                   .keys = legacy_keys,
                                   .step = scroll_step,
                                   .open = open_vary,
                                   .again = vary_again,
                                   .panel = plain_panel,
                                   .records = lesson_records,
                                   .lines = plain_lesson};
