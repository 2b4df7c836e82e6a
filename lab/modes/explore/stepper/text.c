/* Formats the stepper's sentences and labels. */
#include <string.h>

#include "lab/app/numbers/figures.h"
#include "lab/course/experiment/headline.h"
#include "lab/course/experiment/races/route_facts.h"
#include "lab/course/experiment/races/stall.h"
#include "lab/modes/explore/stepper/stepper.h"

/* --- Labels ----------------------------------------------------------------------------------- */

void stepper_append_execution_order(struct text *to, const char *order)
{
    for (; *order; order++)
        text_add_char(
            to,
            (char)(race_get_request_index(*order) == RACE_NO_SIDE ? *order : *order - 'a' + 'A'));
}

void stepper_append_row_label(struct text *to, const struct explore *explore, int row,
                              enum language language)
{
    const struct explore_position *position = &explore->position;
    if (row == STEPPER_EDITED_ROW || (position->tab == EXPERIMENT_NONE && position->uses_edits))
        text_add(to, tr(language, "Your edit", "내가 고친 코드"));
    else if (position->tab == EXPERIMENT_NONE)
        text_add(to, tr(language, "This code", "현재 코드"));
    else
        explore_append_value_label(to, explore->experiment, &position->plan, position->tab, row,
                                   language);
}

void stepper_append_request_title(struct text *to, const struct explore *explore, int side,
                                  enum language language)
{
    const struct experiment_request *request =
        experiment_find_request(explore->experiment, &explore->position.plan, side);
    if (request->label.in[language])
        text_printf(to, "%c: %s", 'A' + side, request->label.in[language]);
    else
        text_printf(to, tr(language, "request %c", "요청 %c"), 'A' + side);
    const struct race_run *run = &explore->stepper->run;
    if (race_get_user(run->race, side) &&
        route_facts_find_term(listing_get_route_definition(run, side), TERM_USER) >= 0)
        text_printf(to, " · user %u", race_get_user(run->race, side));
}

enum style stepper_append_request_state(struct text *to, const struct race_run *run, int side,
                                        enum language language)
{
    const struct race_side *state = &run->sides[side];
    const struct race_side *other = &run->sides[!side];
    if (state->state == SIDE_BLOCKED && other->line_count) {
        text_printf(to,
                    other->state == SIDE_ENDED
                        ? tr(language, "waits for %c's lock", "%c의 락을 기다림")
                        : tr(language, "waits for %c", "%c를 기다림"),
                    'A' + !side);
        return STYLE_WARN;
    }
    if (state->state == SIDE_BLOCKED)
        text_add(to, tr(language, "waits", "대기 중"));
    else if (state->state == SIDE_ARRIVING)
        text_add(to, run->outcome == ORDER_UNFINISHED
                         ? tr(language, "not started yet", "아직 시작 전")
                         : tr(language, "never ran", "실행되지 않음"));
    if (state->state != SIDE_ENDED)
        return state->state == SIDE_BLOCKED ? STYLE_WARN : STYLE_MUTED;
    if (!state->outcome[0]) {
        text_add(to, state->run.origin.run ? tr(language, "crashed", "비정상 종료")
                                           : tr(language, "refused", "거절됨"));
        return STYLE_BAD;
    }
    if (state->has_failed) {
        text_printf(to, tr(language, "failed: %s", "실패: %s"), state->outcome);
        return STYLE_BAD;
    }
    text_add(to, tr(language, "finished", "완료"));
    return STYLE_MUTED;
}

const char *stepper_get_stall_label(const struct lock_deadline *deadline, enum language language)
{
    static const struct words labels[][RACE_SIDES] = {
        {{{"A's wait times out", "A의 대기 시간 초과"}},
         {{"B's wait times out", "B의 대기 시간 초과"}}},
        {{{"A's lease expires", "A의 리스 만료"}}, {{"B's lease expires", "B의 리스 만료"}}}};
    static const struct words guard_labels[RACE_SIDES] = {{{"A's key expires", "A의 키 만료"}},
                                                          {{"B's key expires", "B의 키 만료"}}};
    if (deadline->is_guard)
        return guard_labels[deadline->side].in[language];
    return labels[deadline->is_lease][deadline->side].in[language];
}

void stepper_append_move_label(struct text *to, const struct explore *explore, char letter,
                               bool is_short, enum language language)
{
    const struct experiment *experiment = explore->experiment;
    const struct race_run *run = &explore->stepper->run;
    int side = race_get_request_index(letter);
    if (letter == RACE_STALL)
        text_add(to, stepper_get_stall_label(stall_find_deadline(run), language));
    else if (side == RACE_NO_SIDE)
        text_add(to,
                 experiment->actions[experiment_find_action(experiment, (const char[]){letter, 0})]
                     .label.in[language]);
    else if (run->race->requests[side].is_retry && !run->sides[side].line_count)
        text_add(to, is_short ? tr(language, "Retry as B", "B로 재시도")
                              : tr(language, "Time out and retry as B", "타임아웃 후 B로 재시도"));
    else
        text_printf(to,
                    is_short ? tr(language, "Run %c's line", "%c 한 줄 실행")
                             : tr(language, "Run %c's next line", "%c의 다음 줄 실행"),
                    'A' + side);
}

const char *stepper_get_unsafe_label(const struct explore *explore, enum language language)
{
    const struct order_row *row =
        order_rows_find(&explore->stepper->rows, &explore->stepper->version);
    return row && !row->counts.violations ? tr(language, "Play a deadlock", "데드락 재현")
                                          : tr(language, "Play an unsafe order", "버그 재현");
}

void stepper_append_step_label(struct text *to, const struct explore *explore,
                               enum language language)
{
    const struct stepper_step step = stepper_get_next_step(explore);
    switch (step.kind) {
    case STEPPER_NO_STEP:
        break;
    case STEPPER_NEXT_STOP:
        explore_append_step_label(to, explore, (struct explore_step){EXPLORE_NEXT_STOP, 0},
                                  language);
        break;
    case STEPPER_BACK_TO_TOUR:
        explore_append_step_label(to, explore, (struct explore_step){EXPLORE_BACK_TO_TOUR, 0},
                                  language);
        break;
    case STEPPER_NEXT_TAB:
        explore_append_step_label(to, explore, (struct explore_step){EXPLORE_NEXT_TAB, step.index},
                                  language);
        break;
    case STEPPER_LEAVE:
        text_add(to, explore->host->next_label->in[language]);
        break;
    case STEPPER_START_OVER:
        text_add(to, tr(language, "Try another order", "다른 순서로 다시"));
        break;
    case STEPPER_PLAY_UNSAFE:
        text_add(to, stepper_get_unsafe_label(explore, language));
        break;
    case STEPPER_NEXT_ROW:
        text_add(to, tr(language, "Try: ", "다음: "));
        stepper_append_row_label(to, explore, step.index, language);
        break;
    }
}

const char *stepper_get_violation_heading(const struct explore *explore, enum language language)
{
    const struct experiment_invariant *first =
        experiment_get_invariant(explore->experiment, &explore->position.plan, 0);
    return first && first->label.in[language]
               ? first->label.in[language]
               : tr(language, "Break the invariant", "불변 조건 위반");
}

void stepper_append_violation_count(struct text *to, const struct order_row *row,
                                    enum language language)
{
    text_printf(to, tr(language, "%s of ", "%s / "), GROUPED(row->counts.violations));
    text_printf(to, "%s%s", GROUPED(row->counts.orders), row->counts.is_complete ? "" : "+");
}

/* --- The caption ------------------------------------------------------------------------------ */

struct placeholder_context {
    const struct explore *explore;
    enum language language;
};

static bool fill_stepper_placeholder(void *user, const char *placeholder, struct text *to)
{
    const struct placeholder_context *context = user;
    const struct explore *explore = context->explore;
    const struct stepper *stepper = explore->stepper;
    const struct order_row *row = order_rows_find(&stepper->rows, &stepper->version);
    int control = experiment_find_control(explore->experiment, placeholder);
    int probe = experiment_find_measured_metric(explore->experiment, placeholder);
    if (control != EXPERIMENT_NONE)
        explore_append_value_label(to, explore->experiment, &explore->position.plan, control,
                                   explore->position.plan.values[control], context->language);
    else if (probe != EXPERIMENT_NONE && bitset_contains(stepper->result.known_probes, probe))
        figures_add_result(to, &stepper->result.values[probe], context->language);
    else if (probe == EXPERIMENT_NONE && row && row->is_done)
        text_add(to, GROUPED(strcmp(placeholder, "orders") == 0 ? row->counts.orders
                                                                : row->counts.violations));
    else
        text_add(to, "...");
    return true;
}

static void fill_stepper_caption(struct explore_caption *caption, const struct explore *explore,
                                 const struct experiment_text *text, enum language language)
{
    struct placeholder_context context = {explore, language};
    lesson_prose(&TEXT_CLEARED(caption->headline), text->headline.in[language],
                 fill_stepper_placeholder, &context);
    lesson_prose(&TEXT_CLEARED(caption->detail), text->detail.in[language],
                 fill_stepper_placeholder, &context);
}

/* A headline with `if=` or `after=` describes a finished order, and any other describes the
 * code. None of them applies to code that the learner has edited. */
static const struct experiment_text *find_headline(const struct explore *explore, bool for_result)
{
    const struct stepper *stepper = explore->stepper;
    char keys[RACE_MOVES + 1] = "";
    for (int i = 0, count = 0; i < stepper->run.move_count; i++)
        if (race_find_move(&stepper->race, stepper->run.order[i]))
            keys[count++] = stepper->run.order[i];
    for (int i = 0; !explore->position.uses_edits && i < explore->experiment->headline_count; i++) {
        const struct experiment_headline *headline = &explore->experiment->headlines[i];
        bool has_condition = headline->guard.count > 0,
             has_keys = headline->fault_keys[0] || headline->after_any;
        if ((has_condition || has_keys) == for_result &&
            experiment_result_meets_guard(&stepper->result, &headline->guard) &&
            (!has_keys || headline_matches_faults(headline, keys)) &&
            plan_meets_filter(explore->experiment, &explore->position.plan, explore->position.tab,
                              &headline->when))
            return &headline->text;
    }
    return NULL;
}

static void append_broken_invariants(struct text *to, const struct explore *explore,
                                     enum language language)
{
    const struct stepper *stepper = explore->stepper;
    for (int i = 0; i < stepper->race.invariant_count; i++) {
        const struct experiment_invariant *invariant =
            experiment_get_invariant(explore->experiment, &explore->position.plan, i);
        char found[EXPLORE_LABEL_BYTES] = "";
        if (!bitset_contains(stepper->run.violated, i))
            continue;
        figures_add_result(&TEXT(found), &stepper->result.values[invariant->probe], language);
        text_printf(to,
                    tr(language, "%sExpected " UI_CODE("%s") ", but found %s.",
                       "%s기대한 조건은 " UI_CODE("%s") ", 실제 값은 %s입니다."),
                    to->used ? " " : "", invariant->condition.text, found);
    }
}

static const char *explain_deadlock(const struct race_run *run, enum language language)
{
    if (run->had_deadlock)
        return tr(language,
                  "Each request waited for the other's lock, so the database rolled one back.",
                  "두 요청이 서로의 락을 기다리자 데이터베이스가 하나를 롤백했습니다.");
    if (run->had_timeout_deadlock)
        return tr(language, "Only a timeout could end the wait for a lock or a connection.",
                  "락이나 커넥션을 기다리며 멈춰 있다가 타임아웃으로만 풀렸습니다.");
    return tr(language, "A request waits for a lock that nothing will ever release.",
              "아무도 풀어 주지 않을 락을 계속 기다립니다.");
}

static bool stepper_is_inconclusive(const struct stepper *stepper)
{
    return order_row_is_inconclusive(order_rows_find(&stepper->rows, &stepper->version));
}

static void build_outcome_caption(struct explore_caption *caption, const struct explore *explore,
                                  enum language language)
{
    const struct race_run *run = &explore->stepper->run;
    const struct experiment_text *text = find_headline(explore, true);
    struct text headline = TEXT(caption->headline), detail = TEXT(caption->detail);
    const int timed_out_side = stall_find_request_that_gave_up(run);
    if (race_has_harmless_deadlock(run)) {
        text_add(&headline, tr(language, "The data is safe, but a deadlock needs a retry.",
                               "데이터는 안전하지만 데드락이 나서 재시도가 필요합니다."));
        text_add(&detail, explain_deadlock(run, language));
    } else if (run->outcome == ORDER_DEADLOCK) {
        text_add(&headline,
                 tr(language, "This order ends in a deadlock.", "이 순서는 데드락으로 끝납니다."));
        text_add(&detail, explain_deadlock(run, language));
    } else if (run->outcome == ORDER_TOO_LONG) {
        text_printf(&headline,
                    tr(language, "An order can have at most %d moves.",
                       "한 순서에는 동작을 %d개까지 넣을 수 있습니다."),
                    ORDER_MAX_MOVES);
    } else if (run->outcome == ORDER_INCONCLUSIVE) {
        text_add(&headline, tr(language, "This order proves nothing, because no request succeeded.",
                               "성공한 요청이 없어 이 순서로는 판단할 수 없습니다."));
    } else if (timed_out_side != RACE_NO_SIDE) {
        text_add(&headline, tr(language, "This order is safe.", "이 순서는 안전합니다."));
        text_printf(&detail,
                    tr(language,
                       "%c did not get the lock in time, and gave up without changing anything.",
                       "%c는 제때 락을 얻지 못해 아무것도 바꾸지 않고 포기했습니다."),
                    'A' + timed_out_side);
    } else if (text) {
        fill_stepper_caption(caption, explore, text, language);
    } else if (run->outcome == ORDER_SAFE && stepper_is_inconclusive(explore->stepper)) {
        text_add(&headline, tr(language, "The invariant holds here, but the test is inconclusive.",
                               "불변 조건은 지켜졌지만 안전한지는 판단할 수 없습니다."));
    } else if (run->outcome == ORDER_SAFE) {
        text_add(&headline, tr(language, "This order is safe.", "이 순서는 안전합니다."));
    } else {
        text_add(&headline,
                 tr(language, "This order breaks the invariant.", "이 순서는 불변 조건을 깹니다."));
        append_broken_invariants(&detail, explore, language);
    }
}

static void build_code_caption(struct explore_caption *caption, const struct explore *explore,
                               enum language language)
{
    const struct experiment_text *text = find_headline(explore, false);
    const struct experiment_invariant *invariant =
        experiment_get_invariant(explore->experiment, &explore->position.plan, 0);
    if (text) {
        fill_stepper_caption(caption, explore, text, language);
        return;
    }
    text_add(&TEXT(caption->headline), tr(language, "You decide which request runs its next line.",
                                          "어느 요청의 다음 줄을 실행할지 직접 고릅니다."));
    text_printf(&TEXT(caption->detail),
                tr(language, "In the end, " UI_CODE("%s") " must hold.",
                   "끝났을 때 " UI_CODE("%s") " 조건이 지켜져야 합니다."),
                invariant->condition.text);
}

void stepper_make_caption(struct explore_caption *caption, const struct explore *explore,
                          enum language language)
{
    const struct stepper *stepper = explore->stepper;
    const struct experiment_stop *stop =
        explore->position.uses_edits ? NULL : explore_get_tour_stop(explore);
    const struct order_row *row = order_rows_find(&stepper->rows, &stepper->version);
    const struct error *error = stepper->error.id                     ? &stepper->error
                                : stepper->run.outcome == ORDER_ERROR ? &stepper->run.error
                                : row && row->counts.error.id         ? &row->counts.error
                                                                      : NULL;
    bool is_tour_order = stop && stop->order && strcmp(stop->order, explore->position.order) == 0;
    *caption = (struct explore_caption){0};
    if (error) {
        text_add(&TEXT(caption->headline),
                 tr(language, "This run failed.", "실행에 실패했습니다."));
        experiment_append_error(&TEXT(caption->detail), explore->experiment, error, language);
    } else if (stepper->run.outcome != ORDER_UNFINISHED && !is_tour_order) {
        build_outcome_caption(caption, explore, language);
    } else if (stop) {
        fill_stepper_caption(caption, explore, &stop->text, language);
        if (stepper->shows_hint && stop->hint.in[language])
            text_printf(&TEXT_CLEARED(caption->detail), UI_YOU("%s") " %s",
                        tr(language, "Hint:", "힌트:"), stop->hint.in[language]);
    } else {
        build_code_caption(caption, explore, language);
    }
}
