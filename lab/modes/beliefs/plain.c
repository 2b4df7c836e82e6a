/* Implements the beliefs in --plain, and describes their screen for a screen reader. */
#include <stdio.h>
#include <string.h>

#include "lab/app/input/keys.h"
#include "lab/app/plain/plain_say.h"
#include "lab/modes/beliefs/state.h"

void beliefs_describe_screen(const struct model *model, struct text *to)
{
    const struct common_belief *belief = beliefs_get_shown(model);
    char styled[4 * BELIEF_TEXT_BYTES] = "", plain[4 * BELIEF_TEXT_BYTES];
    struct text text = TEXT(styled);
    if (!belief) {
        text_printf(&text, "%s\n", beliefs_title.in[model->language]);
        beliefs_append_introduction(&text, model);
    } else {
        text_printf(&text, "%d/%d  %s\n", beliefs_get_round(model)->index + 1,
                    beliefs_get_list(model)->count, belief->claim.in[model->language]);
        if (beliefs_shows_verdict(model))
            beliefs_append_verdict(&text, model);
        else
            text_add(&text, beliefs_get_question(model->language));
    }

    struct choice_list list;
    for (int i = 0; beliefs_get_choices(model, &list) && i < list.count; i++) {
        struct choice_row row = {0};
        list.describe(model, i, &row);
        text_printf(&text, "\n%3d  %s", i + 1, row.label);
        if (row.tag[0] || row.note[0])
            text_printf(&text, " (%s%s)", row.tag, row.note);
    }
    ui_unstyled(plain, sizeof plain, styled);
    text_printf(to, "%s\n", plain);
}

static const char *beliefs_get_plain_hint(const struct model *model)
{
    if (!beliefs_get_shown(model))
        return tr(model->language, "Type a number, or press Enter to continue",
                  "번호를 입력하거나, 계속하려면 Enter를 누르세요");
    if (beliefs_shows_verdict(model))
        return tr(model->language, "Enter continues; w prints the run; list prints the beliefs",
                  "계속하려면 Enter를, 실행 결과는 w를, 목록은 list를 입력하세요");
    return tr(model->language, "Type 1, 2 or 3; list prints the beliefs",
              "1, 2, 3 중 하나를 입력하세요. 목록은 list입니다");
}

static void beliefs_print_screen(struct model *model)
{
    const struct common_belief *belief = beliefs_get_shown(model);
    const struct beliefs_state *state = beliefs_get_state(model);
    while (beliefs_shows_verdict(model) &&
           belief_results_are_pending(&state->results[beliefs_get_round(model)->index], belief))
        beliefs_compute_slice(model);

    char screen[4 * BELIEF_TEXT_BYTES] = "";
    beliefs_describe_screen(model, &TEXT(screen));
    printf("\n%s", screen);
}

static void beliefs_print_run(struct model *model)
{
    beliefs_open_run(model);
    if (!explore_is_shown(model)) {
        puts(model->message);
        return;
    }

    explore_print_results(model);
    keys_leave(model);
}

/* Returns true if the screen has to be printed again. */
static bool beliefs_run_plain_line(struct model *model, const char *line)
{
    struct choice_list list;
    const bool has_choices = beliefs_get_choices(model, &list);
    int64_t number = 0;
    if (has_choices && lesson_guess_number(line, &number) && number >= 1 && number <= list.count) {
        list.select(model, (int)number - 1);
        list.confirm(model);
    } else if (!line[0] && !beliefs_get_shown(model)) {
        list.confirm(model);
    } else if (!line[0] && !has_choices) {
        beliefs_show_next(model);
    } else if (strcmp(line, "list") == 0) {
        beliefs_show(model, BELIEFS_MAX);
    } else {
        if (!has_choices && strcmp(line, "w") == 0)
            beliefs_print_run(model);
        return false;
    }
    return true;
}

enum plain_way beliefs_run_plain_mode(struct model *model)
{
    char line[LINE_BYTES];
    for (bool has_changed = true; model->screen == &beliefs_screen;
         has_changed = beliefs_run_plain_line(model, line)) {
        if (has_changed)
            beliefs_print_screen(model);
        printf("(%s)\n", beliefs_get_plain_hint(model));

        const enum plain_way way = plain_read(model, line, sizeof line, PLAIN_AT_BELIEFS);
        if (way != PLAIN_LINE)
            return way;
    }
    return PLAIN_LINE;
}
