/*
 * Prints the stepper as text: the table and the moves for --compare, and the interactive mode of
 * --plain.
 */
#include <stdio.h>
#include <string.h>

#include "lab/app/plain/plain_say.h"
#include "lab/output/report/printed_table.h"
#include "lab/base/errors.h"
#include "lab/base/words/markdown.h"
#include "lab/base/words/printable.h"
#include "lab/modes/explore/stepper/stepper.h"

#define STATE_BYTES 65536

enum { SEARCH_ORDERS, SEARCH_VIOLATIONS, SEARCH_DEADLOCKS, SEARCH_FIGURES };

struct printed_searches {
    const struct explore *explore;
    enum language language;
    int values[STEPPER_ROWS];
};

/* --- The table and the moves ------------------------------------------------------------------ */

static const char *get_search_heading(const struct explore *explore, int column,
                                      enum language language)
{
    if (column == SEARCH_ORDERS)
        return tr(language, "Orders", "실행 순서");
    if (column == SEARCH_VIOLATIONS)
        return stepper_get_violation_heading(explore, language);
    if (column == SEARCH_DEADLOCKS)
        return tr(language, "Deadlock", "데드락");
    if (explore->position.tab == EXPERIMENT_NONE)
        return "";
    return explore->experiment->controls[explore->position.tab].label.in[language];
}

static void append_search_cell(struct text *to, const void *user, int index, int column)
{
    const struct printed_searches *printed = user;
    if (index == PRINTED_HEADINGS) {
        text_add(to, get_search_heading(printed->explore, column, printed->language));
        return;
    }

    const struct order_row *row = stepper_find_row(printed->explore, printed->values[index]);
    if (column == PRINTED_LABELS) {
        char label[EXPLORE_LABEL_BYTES] = "";
        stepper_append_row_label(&TEXT(label), printed->explore, printed->values[index],
                                 printed->language);
        lesson_plain(to, label, label + strlen(label));
    } else if (!row || row->counts.error.id) {
        text_add(to, row ? "-" : "?");
    } else {
        const uint64_t counts[] = {row->counts.orders, row->counts.violations,
                                   row->counts.deadlocks};
        text_printf(to, "%s%s", GROUPED(counts[column]), row->counts.is_complete ? "" : "+");
    }
}

/* If a search has stopped early, `note` receives a warning. */
static void append_search_table(struct text *to, struct text *note, const struct explore *explore,
                                bool is_markdown, enum language language)
{
    struct printed_searches printed = {.explore = explore, .language = language};
    struct printed_table table = {stepper_list_rows(explore, printed.values), SEARCH_FIGURES,
                                  .append_cell = append_search_cell, .user = &printed,
                                  .selected = -1};
    bool has_stopped = false;
    for (int i = 0; i < table.row_count; i++) {
        const struct order_row *row = stepper_find_row(explore, printed.values[i]);
        has_stopped |= row && row->is_done && !row->counts.error.id && !row->counts.is_complete;
        if (table.row_count > 1 && printed.values[i] == stepper_get_selected_row(explore))
            table.selected = i;
    }

    if (is_markdown)
        printed_table_append_markdown(to, &table);
    else
        printed_table_append_text(to, &table);
    if (has_stopped)
        text_printf(note,
                    tr(language,
                       "+ Incomplete: the search stops at %s orders, or %d moves in one. The other "
                       "orders may be unsafe.",
                       "+ 일부만 확인했습니다. 탐색 한도는 순서 %s개, 순서당 동작 %d개이며 나머지 "
                       "순서는 안전하지 않을 수 있습니다."),
                    GROUPED(ORDER_SEARCH_LIMIT), ORDER_MAX_MOVES);
}

void stepper_append_table(struct text *to, const struct explore *explore, enum language language)
{
    char note[EXPLORE_TEXT_BYTES] = "";
    append_search_table(to, &TEXT(note), explore, false, language);
    if (note[0])
        text_printf(to, "%s\n", note);
}

void stepper_append_markdown_table(struct text *to, const struct explore *explore,
                                   enum language language)
{
    char note[EXPLORE_TEXT_BYTES] = "";
    append_search_table(to, &TEXT(note), explore, true, language);
    text_add(to, "\n");
    if (note[0]) {
        markdown_escape(to, note, MARKDOWN_BLOCK);
        text_add(to, "\n\n");
    }
    stepper_append_verdicts(to, explore, true, language);
}

static void append_plain_caption(struct text *to, const struct explore *explore,
                                 enum language language)
{
    struct explore_caption caption;
    char styled[2 * EXPLORE_TEXT_BYTES + 2] = "", plain[sizeof styled];
    stepper_make_caption(&caption, explore, language);
    text_printf(&TEXT(styled), "%s%s%s", caption.headline, caption.detail[0] ? " " : "",
                caption.detail);
    ui_unstyled(plain, sizeof plain, styled);
    text_printf(to, "%s\n", plain);
}

void stepper_append_moves(struct text *to, const struct explore *explore, enum language language)
{
    const struct race_run *run = &explore->stepper->run;
    for (int i = 0; i < run->move_count; i++) {
        const struct order_step *step = &run->steps[i];
        char result[LISTING_RESULT_BYTES] = "";
        text_printf(to, "%3d  ", i + 1);
        if (step->side == RACE_NO_SIDE) {
            if (run->order[i] == RACE_STALL)
                text_add(to, stepper_get_stall_label(&step->stall, language));
            else
                stepper_append_move_label(to, explore, run->order[i], false, language);
            text_add(to, "\n");
            continue;
        }
        text_printf(to, "%c  ", 'A' + step->side);
        listing_append_code_line(to, explore->experiment, run, step->side, step->line,
                                 step->is_rollback);
        listing_append_result(&TEXT(result), run, step, false, language);
        if (step->has_waited && step->status != ORDER_STEP_IN_PROGRESS)
            text_printf(to,
                        step->ended_at > i
                            ? tr(language, "   (waits until move %d)", "   (%d번째 동작까지 대기)")
                            : tr(language, "   (waits)", "   (대기)"),
                        step->ended_at + 1);
        text_printf(to, "%s%s\n", result[0] ? "   -> " : "", result);
    }
    if (run->outcome != ORDER_UNFINISHED)
        append_plain_caption(to, explore, language);
}

/* --- The state -------------------------------------------------------------------------------- */

static void append_request_listings(struct text *to, const struct explore *explore,
                                    enum language language)
{
    static const char *const marks[] = {[MARK_NONE] = " ",    [MARK_NEXT] = ">",
                                        [MARK_WAITING] = "~", [MARK_DONE] = "+",
                                        [MARK_SKIPPED] = "+", [MARK_FAILED] = "x"};
    static struct request_listing listing; /* It is too large for the stack. */
    const struct race_run *run = &explore->stepper->run;
    struct shared_item items[SHARED_ITEMS_MAX];
    for (int side = 0; side < RACE_SIDES; side++) {
        char state[EXPLORE_LABEL_BYTES] = "";
        listing_build_for_request(&listing, explore->experiment, run, side, language);
        stepper_append_request_title(to, explore, side, language);
        stepper_append_request_state(&TEXT(state), run, side, language);
        text_printf(to, state[0] ? " (%s)\n" : "%s\n", state);
        for (int i = 0; i < listing.line_count; i++) {
            const struct listed_line *line = &listing.lines[i];
            text_printf(to, "  %s %s%s%s\n", marks[line->mark], line->text,
                        line->result[0] ? "   -> " : "", line->result);
        }
    }
    int count = listing_collect_shared_items(items, explore->experiment, &explore->position.plan,
                                             run, language);
    for (int i = 0; i < count; i++)
        text_printf(to, "%s: %s%s", items[i].name, items[i].value, i + 1 < count ? ", " : "\n");
}

static void append_available_commands(struct text *to, const struct model *model)
{
    const struct explore *explore = explore_get_state(model);
    const enum language language = model->language;
    char letters[RACE_CHOICES + 1] = "", label[EXPLORE_LABEL_BYTES] = "";
    if (!explore->stepper->error.id)
        race_list_moves(&explore->stepper->run, letters);
    for (const char *letter = letters; *letter; letter++) {
        text_printf(to, "%c: ", *letter);
        stepper_append_move_label(to, explore, *letter, false, language);
        text_add(to, "\n");
    }
    if (stepper_has_challenge(explore))
        text_printf(to, "h: %s\n", stepper_get_hint_label(model));
    else if (stepper_shows_table(explore) && stepper_get_unsafe_order(explore))
        text_printf(to, "p: %s\n", stepper_get_unsafe_label(explore, language));
    stepper_append_step_label(&TEXT(label), explore, language);
    if (!label[0])
        return;
    text_add(to, "Enter: ");
    lesson_plain(to, label, label + strlen(label));
    text_add(to, "\n");
}

void stepper_describe_screen(const struct model *model, struct text *to)
{
    const struct explore *explore = explore_get_state(model);
    append_plain_caption(to, explore, model->language);
    if (!explore->stepper->error.id && explore->stepper->run.session)
        append_request_listings(to, explore, model->language);
    if (stepper_shows_table(explore)) {
        stepper_append_table(to, explore, model->language);
        stepper_append_verdicts(to, explore, false, model->language);
    }
    append_available_commands(to, model);
}

/* --- The interactive mode --------------------------------------------------------------------- */

/* Several moves may be typed at once. They are played up to the first that is impossible. */
static bool play_typed_moves(struct model *model, const char *order)
{
    const struct explore *explore = explore_get_state(model);
    for (int i = 0; order[i]; i++) {
        char error_text[LINE_BYTES] = "";
        struct error error;
        if (!explore->stepper->error.id && race_allows_move(&explore->stepper->run, order[i])) {
            stepper_make_move(model, order[i]);
            continue;
        }
        stepper_set_move_error(&error, order, (size_t)i);
        error_add(&TEXT(error_text), &error, model->language);
        puts(error_text);
        return i > 0;
    }
    return true;
}

/* Returns true if the state has to be printed again. */
static bool run_stepper_input_line(struct model *model, const char *line)
{
    struct explore *explore = explore_get_state(model);
    const char *unsafe = stepper_get_unsafe_order(explore);
    char order[ORDER_BYTES];
    if (!line[0]) {
        stepper_press_main_button(model);
    } else if (strcmp(line, "h") == 0 && stepper_has_challenge(explore)) {
        stepper_show_hint(model);
    } else if (strcmp(line, "p") == 0 && unsafe && stepper_shows_table(explore)) {
        stepper_play_execution_order(model, unsafe);
    } else if (strcmp(line, "R") == 0) {
        stepper_play_execution_order(model, "");
    } else if (experiment_parse_execution_order(explore->experiment, line, order,
                                                &(struct error){0})) {
        return play_typed_moves(model, order);
    } else {
        return explore_run_common_command(model, line);
    }
    return true;
}

enum plain_way stepper_run_plain_mode(struct model *model)
{
    static char state[STATE_BYTES]; /* It is too large for the stack. */
    struct explore *explore = explore_get_state(model);
    char line[LINE_BYTES];
    unsigned prompt_flags = PLAIN_AT_STEPPER | PLAIN_TEXT |
                            (explore->host->go_next ? PLAIN_BEFORE_GUESS : 0) |
                            (explore->tour ? PLAIN_HAS_TOUR : 0);
    bool has_listed_settings = false;
    for (bool changed = true; stepper_is_open(model);
         changed = run_stepper_input_line(model, line)) {
        if (changed) {
            struct text text = TEXT_CLEARED(state);
            stepper_run_to_completion(explore);
            if (!has_listed_settings && !explore_is_touring(explore) &&
                stepper_shows_table(explore)) {
                explore_append_settings(&text, model);
                has_listed_settings = true;
            }
            stepper_describe_screen(model, &text);
            printf("\n%s", state);
        }
        enum plain_way result = plain_read(model, line, sizeof line, prompt_flags);
        if (result != PLAIN_LINE)
            return result;
    }
    return PLAIN_LINE;
}
