/* Marks each line of a request with its status and result. See listing.h. */
#include "lab/modes/explore/stepper/listing.h"

#include <string.h>

#include "lab/tui/ui/text.h"

static void append_step_return_value(struct text *to, const struct race_run *run,
                                     const struct order_step *step, bool is_short,
                                     enum language language)
{
    const struct route_definition *code = listing_get_route_definition(run, step->side);
    const struct route_line *line = &code->lines[step->line];
    const struct route_step *source = step->in_handler ? &line->handler : &line->step;
    bool writes_operand = source->type == STEP_UPDATE || source->type == STEP_SET;
    if (writes_operand && step->has_operand && step->result && (!line->variable || is_short)) {
        text_add_i64(to, step->operand);
        return;
    }
    if (source->type == STEP_SET && !line->variable && !step->result) {
        text_add(to, "null"); /* Redis returns null when NX finds the key. */
        return;
    }
    if (source->type == STEP_RETURN && !step->in_handler &&
        line->condition.left.type != TERM_ABSENT) {
        text_add(to, "true");
        return;
    }
    if (source->limit ||
        (!line->variable && (source->type == STEP_UPDATE || source->type == STEP_DELETE))) {
        text_printf(to,
                    tr(language, step->result == 1 ? "%" PRId64 " row" : "%" PRId64 " rows",
                       "%" PRId64 "행"),
                    step->result);
        return;
    }
    if (!line->variable && !step_has_trait(source->type, TRAIT_READS) &&
        source->type != STEP_INCR && source->type != STEP_EXPIRE)
        return;
    if (line->variable && !is_short && !step->in_handler)
        text_printf(to,
                    "%s = ", name_text(race_get_world(run), code->variables[line->variable - 1]));
    if (step->has_result)
        text_add_i64(to, step->result);
    else
        text_add(to, "null");
}

void listing_append_result(struct text *to, const struct race_run *run,
                           const struct order_step *step, bool is_short, enum language language)
{
    if (step->status == ORDER_STEP_DONE)
        append_step_return_value(to, run, step, is_short, language);
    else if (step->status == ORDER_STEP_FAILED)
        text_add(to, is_short ? tr(language, "error", "오류") : step->error);
    else if (step->status == ORDER_STEP_IN_PROGRESS)
        text_add(to, tr(language, "waits", "대기"));
    else if (step->status == ORDER_STEP_SKIPPED &&
             !listing_get_route_definition(run, step->side)->lines[step->line].iterator)
        text_add(to, "false");
}

static enum line_mark mark_for_step(const struct order_step *step)
{
    static const enum line_mark marks[] = {[ORDER_STEP_IN_PROGRESS] = MARK_WAITING,
                                           [ORDER_STEP_DONE] = MARK_DONE,
                                           [ORDER_STEP_SKIPPED] = MARK_SKIPPED,
                                           [ORDER_STEP_FAILED] = MARK_FAILED,
                                           [ORDER_STEP_INTERRUPTED] = MARK_FAILED};
    return marks[step->status];
}

/* A transaction that is retried goes back to its `begin`, and its earlier results no longer hold.
 */
static void find_latest_steps(const struct order_step *latest[ROUTE_LINES_MAX],
                              const struct race_run *run, int side)
{
    const struct route_definition *code = listing_get_route_definition(run, side);
    for (int i = 0; i < run->move_count; i++) {
        const struct order_step *step = &run->steps[i];
        if (step->side != side)
            continue;
        for (unsigned k = step->line;
             code->lines[step->line].step.type == STEP_BEGIN && k < ROUTE_LINES_MAX; k++)
            latest[k] = NULL;
        latest[step->line] = step;
    }
}

void listing_build_for_request(struct request_listing *listing, const struct experiment *experiment,
                               const struct race_run *run, int side, enum language language)
{
    const struct route_definition *code = listing_get_route_definition(run, side);
    const struct race_side *state = &run->sides[side];
    const struct order_step *latest[ROUTE_LINES_MAX] = {0};
    bool has_next = race_allows_move(run, (char)('a' + side));
    find_latest_steps(latest, run, side);
    listing->line_count = (int)code->line_count;
    listing->current = ui_min(state->run.origin.line, listing->line_count - 1);
    for (int i = 0; i < listing->line_count; i++) {
        struct listed_line *line = &listing->lines[i];
        const struct route_line *source = &code->lines[i];
        bool is_next = has_next && i == listing->current;
        *line = (struct listed_line){.mark = is_next     ? MARK_NEXT
                                             : latest[i] ? mark_for_step(latest[i])
                                                         : MARK_NONE,
                                     .can_have_result =
                                         step_has_trait(source->step.type, TRAIT_RESULT) ||
                                         source->condition.left.type != TERM_ABSENT};
        listing_append_code_line(&TEXT(line->text), experiment, run, side, (unsigned)i,
                                 is_next ? state->run.has_failed
                                         : latest[i] && latest[i]->is_rollback);
        if (!latest[i])
            continue;
        if (run->outcome != ORDER_UNFINISHED)
            line->step_number = (unsigned)(latest[i] - run->steps) + 1;
        listing_append_result(&TEXT(line->result), run, latest[i], false, language);
        listing_append_result(&TEXT(line->short_result), run, latest[i], true, language);
    }
}
