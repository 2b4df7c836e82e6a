/* Plays a drill or an incident from standard input or from one of its variants, and prints text or
 * JSON. */
#include "lab/modes/on_call/drill/plain.h"

#include <stdlib.h>
#include <string.h>
#include <unistd.h>

#include "lab/base/words/printable.h"
#include "lab/modes/on_call/rules/drill/behavior.h"
#include "lab/modes/on_call/rules/drill/diagnosis.h"
#include "lab/modes/on_call/rules/drill/record.h"
#include "lab/modes/on_call/rules/play/program_prompt.h"
#include "lab/session/language/commands.h"
#include "lab/session/shell.h"
#include "lab/tui/term/stdin_reader.h"

static void drill_print_prompt(const char *host, const char *prompt)
{
    if (*prompt)
        fputs(prompt, stdout);
    else
        printf("%s$ ", host);
}

/* Prints text of any length without the characters that would control a terminal. */
static void drill_print_text(const char *text)
{
    while (*text) {
        size_t bytes = *text == '\n' || *text == '\t' ? 1 : printable_bytes(text);
        fwrite(text, 1, bytes, stdout);
        text += bytes ? bytes : 1;
    }
    putchar('\n');
}

static void drill_print_verdict(const struct drill_player *player)
{
    if (player->verdict == DRILL_FAILED)
        puts(tr(player->language, "The drill failed.", "실습에 실패했습니다."));
    if (player->verdict != DRILL_PASSED)
        return;

    puts(tr(player->language, "The drill passed.\n", "실습을 통과했습니다.\n"));
    if (*drill_get_summary(player->drill)) {
        puts(tr(player->language, "The main commands of this drill:", "이 실습의 핵심 명령:"));
        puts(drill_get_summary(player->drill));
    }

    struct advice runbook = drill_make_runbook(player->drill);
    advice_write_text(stdout, &runbook, "", player->language);
    advice_release(&runbook);
}

void plain_drill_print_clock(uint64_t time_ns)
{
    char clock[32];
    clock_add(&TEXT(clock), time_ns, 0);
    printf("%s  ", clock);
}

static void drill_print_title(struct drill_player *player)
{
    const struct drill_listing *about = drill_about(player->drill);
    const enum language language = player->language;
    printf(tr(language,
              "Drill: %s\nGoal: %s\nEnter gives a hint, `help` lists the commands, and `quit` "
              "ends the drill.\n",
              "실습: %s\n목표: %s\nEnter는 힌트, `help`는 명령 목록, `quit`은 종료입니다.\n"),
           PRINTABLE(about->title[language]), PRINTABLE(about->goal[language]));
}

static void drill_print_incident_title(struct drill_player *player)
{
    const struct drill_listing *about = drill_about(player->drill);
    const enum language language = player->language;
    printf(tr(language,
              "On call: %s\nEnter gives a hint, `help` lists the commands, and `quit` ends the "
              "incident.\n",
              "온콜: %s\nEnter는 힌트, `help`는 명령 목록, `quit`은 종료입니다.\n"),
           PRINTABLE(about->title[language]));
}

static void drill_print_state(struct drill_player *player);
static bool drill_end_with_question(struct drill_player *player);

static const struct drill_printer {
    void (*begin)(struct drill_player *player);
    void (*print_state)(struct drill_player *player);         /* After each line's output. */
    void (*print_verdict)(const struct drill_player *player); /* NULL if the caption has it. */
    void (*print_status)(struct drill_player *player); /* If NULL, Enter gives a hint instead. */
    bool (*end)(struct drill_player *player);          /* Returns true for a retry. May be NULL. */
    bool lists_steps_first; /* Otherwise a step appears only when it changes. */
    bool tests_at_end;      /* The end of the input stands for `wait` and `test`. */
    bool shows_clock;       /* Each message has its time. */
} drill_printers[DRILL_TYPES] = {
    [DRILL_TYPE_GUIDED] = {.begin = drill_print_title,
                           .print_state = drill_print_state,
                           .print_verdict = drill_print_verdict,
                           .lists_steps_first = true,
                           .tests_at_end = true},
    [DRILL_TYPE_INCIDENT] = {.begin = drill_print_incident_title,
                             .print_state = drill_print_state,
                             .end = drill_end_with_question,
                             .tests_at_end = true},
    [DRILL_TYPE_ADVANCED] = {.begin = plain_incident_begin,
                             .print_state = plain_incident_print_state,
                             .print_status = plain_incident_print_status,
                             .end = plain_incident_end,
                             .shows_clock = true},
};

static const struct drill_printer *drill_get_printer(const struct drill *drill)
{
    return &drill_printers[drill_about(drill)->type->id];
}

/* Prints the steps, the caption and the verdict if they have changed. */
static void drill_print_state(struct drill_player *player)
{
    const struct drill *drill = player->drill;
    const struct drill_printer *printer = drill_get_printer(drill);
    struct drill_caption caption;
    uint32_t done_steps = 0;
    for (uint32_t i = 0; i < drill_step_count(drill); i++) {
        struct drill_step step = drill_step(drill, i);
        done_steps |= (uint32_t)step.is_done << i;
        if ((!player->caption && printer->lists_steps_first) ||
            ((done_steps ^ player->done_steps) >> i & 1))
            printf("[%c] %s\n", step.is_done ? 'x' : ' ', PRINTABLE(step.title));
    }
    player->done_steps = done_steps;
    drill_caption(drill, &caption);
    const bool has_new_verdict = player->verdict_count != drill_count_verdicts(drill);
    player->verdict_count = drill_count_verdicts(drill);
    if (has_new_verdict || !player->caption || strcmp(player->caption, caption.name) != 0)
        printf("%s %s%s%s\n", caption.is_mistake ? "!!" : "--", PRINTABLE(caption.headline),
               *caption.detail ? "\n   " : "", PRINTABLE(caption.detail));
    player->caption = caption.name;
    if (has_new_verdict || player->verdict != drill_verdict(drill)) {
        player->verdict = drill_verdict(drill);
        if (printer->print_verdict)
            printer->print_verdict(player);
    }
}

static void drill_print_changes(struct drill_player *player)
{
    const struct oncall *console = drill_console(player->drill);
    const struct drill_printer *printer = drill_get_printer(player->drill);
    while (player->entry_count < oncall_entry_count(console)) {
        const struct oncall_entry entry = oncall_entry(console, player->entry_count++);
        if ((entry.kind == ONCALL_TYPED || entry.kind == ONCALL_NOTE) && player->is_interactive)
            continue;
        if (entry.kind == ONCALL_TYPED)
            drill_print_prompt(entry.host, entry.prompt);
        else if (entry.kind == ONCALL_NOTE)
            fputs("# ", stdout);
        else if (printer->shows_clock && entry.kind != ONCALL_OUTPUT &&
                 entry.kind != ONCALL_REJECTED)
            plain_drill_print_clock(entry.at_ns);
        drill_print_text(entry.text);
    }
    printer->print_state(player);
}

static void drill_play_line(struct drill_player *player, const char *line)
{
    if (player->json.file) {
        drill_record_line(&player->json, player->drill, line);
        return;
    }
    drill_submit_line(player->drill, line);
    drill_advance_until_ready(player->drill);
    drill_print_changes(player);
}

static bool drill_read_input(struct drill_player *player, struct text *line, const char *offer)
{
    const struct shell *shell = session_shell(drill_session(player->drill));
    if (player->variant)
        return drill_variant_line(player->drill, player->variant, player->line_count++, line);
    if (player->is_interactive && *offer)
        printf(tr(player->language, "Enter runs: %s\n", "Enter를 누르면 실행: %s\n"),
               PRINTABLE(offer));
    if (player->is_interactive)
        drill_print_prompt(shell->host, shell_prompt(shell));
    enum stdin_status status = stdin_read_line(
        &(struct stdin_reader){.line = line->at, .size = line->bytes, .skip_long = true});
    if (status == STDIN_TOO_LONG) /* The drill refuses this stand-in because of its length. */
        text_add_repeated(line, '.', DRILL_TEXT_BYTES);
    else if (status != STDIN_LINE)
        return false;
    if (!shell->reader.is_incomplete)
        trim_input_line(line->at);
    if (!*shell_prompt(shell) && strcmp(line->at, "?") == 0)
        text_add(&(struct text){line->at, line->bytes, 0, false}, "help");

    /* These words may only leave a program or a host. */
    return !lab_is_quit_command(line->at) || *shell_prompt(shell) ||
           (*shell->host && strcmp(line->at, "exit") == 0);
}

static bool drill_awaits_answer(const struct drill_player *player)
{
    return drill_get_behavior(player->drill)->ending == DRILL_ENDING_QUESTION &&
           drill_verdict(player->drill) == DRILL_PASSED;
}

/* Any other input, or none, skips the question. */
static void drill_ask_cause(const struct drill_player *player)
{
    struct diagnosis_answer answer;
    const uint32_t count = diagnosis_count_answers(player->drill);
    puts(tr(player->language, "\nWhat was it?", "\n원인은 무엇이었나요?"));
    for (uint32_t i = 0; i < count; i++) {
        diagnosis_get_answer(player->drill, i, &answer);
        printf("  %u  %s\n", i + 1, PRINTABLE(answer.choice));
    }

    char line[NAME_BYTES];
    struct stdin_reader reader = {.line = line, .size = sizeof line, .skip_long = true};
    if (player->variant || stdin_read_line(&reader) != STDIN_LINE)
        return;

    const unsigned long number = strtoul(line, NULL, 10);
    if (number < 1 || number > count)
        return;

    diagnosis_get_answer(player->drill, (uint32_t)number - 1, &answer);
    if (answer.is_right)
        puts(tr(player->language, "Right.", "정답입니다."));
    else
        drill_print_text(answer.feedback);
}

static bool drill_end_with_question(struct drill_player *player)
{
    if (!drill_awaits_answer(player))
        return false;

    drill_ask_cause(player);
    for (enum diagnosis_part part = 0; part < DIAGNOSIS_PARTS; part++) {
        char text[4 * DRILL_TEXT_BYTES];
        diagnosis_append_part(&TEXT_CLEARED(text), player->drill, part);
        printf("\n%s\n", diagnosis_part_types[part].heading.in[player->language]);
        drill_print_text(text);
    }
    return false;
}

static bool drill_has_ended(const struct drill_player *player)
{
    return player->has_quit || drill_awaits_answer(player) ||
           oncall_stage(drill_console(player->drill)) >= ONCALL_RETROSPECTIVE;
}

static void drill_play_input(struct drill_player *player)
{
    const struct drill_printer *printer = drill_get_printer(player->drill);
    const struct oncall *console = drill_console(player->drill);
    char line[COMMAND_BYTES], offer[DRILL_TEXT_BYTES] = "";
    while (!drill_has_ended(player) && drill_read_input(player, &TEXT_CLEARED(line), offer)) {
        if (line[0] || offer[0] || oncall_is_command_incomplete(console) ||
            oncall_prompt_state(console) != ONCALL_PROMPT_COMMAND) {
            drill_play_line(player, line[0] ? line : offer);
            offer[0] = 0;
            continue;
        }
        if (drill_verdict(player->drill) == DRILL_PASSED)
            break;
        if (printer->print_status)
            printer->print_status(player);
        else
            drill_press_enter(player->drill, &TEXT(offer));
        if (!player->json.file)
            drill_print_changes(player);
    }

    player->is_interactive = false;
    if (drill_discard_incomplete(player->drill) && !player->json.file)
        drill_print_changes(player);
    if (printer->tests_at_end && drill_needs_test(player->drill)) {
        drill_play_line(player, "wait");
        drill_play_line(player, "test");
    }
}

bool plain_drill_run(struct drill *drill, enum language language, const char *variant, bool is_json)
{
    struct drill_player *player = &(struct drill_player){.drill = drill,
                                                         .language = language,
                                                         .variant = variant,
                                                         .json.file = is_json ? stdout : NULL};
    const struct drill_listing *about = drill_about(player->drill);
    struct json *json = &player->json;
    if (json->file) {
        json_open(json, NULL, '{');
        json_string(json, "drill", about->id);
        json_open(json, "records", '[');
        drill_play_input(player);
        json_close(json, ']');
        drill_write_result(json, player->drill);
        json_close(json, '}');
    } else {
        const struct drill_printer *printer = drill_get_printer(drill);
        do {
            player->is_interactive = !variant && isatty(STDIN_FILENO);
            player->entry_count = 0;
            printer->begin(player);
            drill_print_changes(player);
            drill_play_input(player);
        } while (printer->end && printer->end(player));
    }
    return drill_verdict(player->drill) == DRILL_PASSED;
}
