/*
 * Parses the `lab` code fences of a brief: the trials with their requirements, and the cheaper
 * design.
 */
#include "lab/base/errors.h"
#include "lab/course/brief/internal.h"
#include "lab/session/language/pasted.h"

#include <stdio.h>

#define TRIAL_BYTES 8192

struct fence {
    struct reading *reader;
    struct fence_state *state;
    struct command command; /* The current line. */
    struct text lines;
    uint64_t now_ns, mark_ns;
    uint32_t first_requirement;
};

static bool fail(struct fence *fence, const struct error_code *id, const char *a, const char *b)
{
    return reading_fail(fence->reader, fence->command.line, 1, id, a, b);
}

static bool fail_with(struct fence *fence, const struct error *error)
{
    struct reading *reader = fence->reader;
    reader->failed = true;
    struct error explained = *error;
    diagnose_paste_error_in_line(&explained, &fence->command, reader->source, PASTED_COMMANDS);
    language_error(reader->why, reader->path, &fence->command, &explained, reader->language);
    return false;
}

static bool report_fence_usage(struct fence *fence, const char *usage)
{
    const struct reading *reader = fence->reader;
    const struct message_writer writer = {reader->why, reader->language, reader->path};
    fence->reader->failed = true;
    brief_write_location(&writer, fence->command.line);
    return WRITE_MESSAGE(&writer, "this line is not valid here; write {0}",
                         "여기에는 쓸 수 없습니다. 이렇게 작성하세요: {0}", usage);
}

static bool report_too_many(struct fence *fence, const char *name, unsigned max_count)
{
    char number[16];
    snprintf(number, sizeof number, "%u", max_count);
    return fail(fence, ERROR_LESSON_MOST, name, number);
}

static bool parse_need_line(struct fence *fence)
{
    const struct command *line = &fence->command;
    struct fence_state *state = fence->state;
    struct error error = {0};
    uint16_t operator;
    if (line->count != 5 || !line->words[1].quoted || fence->now_ns == fence->mark_ns)
        return report_fence_usage(fence, "run D, need \"SENTENCE\" METRIC[+METRIC] OP VALUE");
    if (!language_operator(line, 3, &operator, & error))
        return fail_with(fence, &error);
    if (state->requirement_count == BRIEF_MAX_REQUIREMENTS)
        return report_too_many(fence, "need", BRIEF_MAX_REQUIREMENTS);
    struct brief_requirement *requirement = &state->brief->requirements[state->requirement_count++];
    if (state->language == LANGUAGE_EN) {
        *requirement = (struct brief_requirement){.metrics = brief_strdup(command_word(line, 2)),
                                                  .threshold = brief_strdup(command_word(line, 4)),
                                                  .operator= operator,
                                                  .trial = state->trial_count,
                                                  .line = line->line,
                                                  .from_ns = fence->mark_ns,
                                                  .check_ns = fence->now_ns};
        state->brief->requirement_count = state->requirement_count;
    }
    requirement->description[state->language] = brief_strdup(command_word(line, 1));
    bool same = requirement->metrics && word_is(line, 2, requirement->metrics) &&
                word_is(line, 4, requirement->threshold) &&
                requirement->operator== operator&&
                requirement->trial == state->trial_count && requirement->check_ns == fence->now_ns;
    return same || fail(fence, ERROR_LESSON_PARITY, command_word(line, 2), NULL);
}

static bool parse_miss_line(struct fence *fence)
{
    struct fence_state *state = fence->state;
    if (fence->command.count != 2 || state->requirement_count == fence->first_requirement)
        return report_fence_usage(fence, "need ..., miss \"SENTENCE\"");
    char **miss =
        &state->brief->requirements[state->requirement_count - 1].failure_text[state->language];
    if (*miss)
        return fail(fence, ERROR_LESSON_TWICE, "miss", NULL);
    *miss = brief_strdup(command_word(&fence->command, 1));
    return true;
}

static bool parse_run_line(struct fence *fence)
{
    uint64_t ns, max_ns = BRIEF_MAX_SECONDS * SECOND_NS;
    struct error error = {0};
    if (fence->command.count != 2)
        return report_fence_usage(fence, "run 30s");
    if (!value_parse(command_word(&fence->command, 1), UNIT_DURATION, NULL, &ns, &error))
        return fail_with(fence, &error);
    if (ns > max_ns - fence->now_ns)
        return report_too_many(fence, "run", BRIEF_MAX_SECONDS);
    fence->now_ns += ns;
    return true;
}

/* Returns whether the command is allowed in a trial, which may act only on its own world. */
static bool is_trial_command(const struct command *line)
{
    unsigned first = brief_skip_schedule_words(line);
    return verb_find(command_word(line, first)) || word_is(line, first, "ramp") ||
           word_is(line, first, "stop-every");
}

static bool parse_trial_line(struct fence *fence, const char *source, uint32_t number)
{
    struct command *line = &fence->command;
    struct error error = {0};
    if (!language_split(line, source, number, &error))
        return fail_with(fence, &error);
    if (line->count == 0)
        return true;
    if (word_is(line, 0, "need"))
        return parse_need_line(fence);
    if (word_is(line, 0, "miss"))
        return parse_miss_line(fence);
    if (word_is(line, 0, "mark")) {
        fence->mark_ns = fence->now_ns;
        text_add(&fence->lines, "mark counted\n");
        return true;
    }
    if (!word_is(line, 0, "run") && !is_trial_command(line))
        return report_fence_usage(fence, "run | mark | need | miss | at 20s kill EACH | set ...");
    if (word_is(line, 0, "run") && !parse_run_line(fence))
        return false;
    language_join(&fence->lines, line);
    text_add_char(&fence->lines, '\n');
    return !fence->lines.cut || fail(fence, ERROR_LESSON_LONG, "trial", NULL);
}

static bool is_kind(const char *word)
{
    for (unsigned i = 1; i < KIND_COUNT; i++)
        if (catalog[i]->buildable && catalog[i]->process && catalog[i]->role != ROLE_USER &&
            kind_is_called(catalog[i], word))
            return true;
    return strcmp(word, "machine") == 0 || strcmp(word, "database") == 0;
}

/* Parses the fence's info string: lab trial [each=KIND] "TITLE". */
static bool parse_trial_header(struct fence *fence, struct brief_trial *trial)
{
    const struct command *header = &fence->command;
    const char *each = header->count == 4 ? command_word(header, 2) : "";
    if (header->count != 3 + (each[0] != 0) || !header->words[header->count - 1].quoted ||
        (each[0] && (strncmp(each, "each=", 5) != 0 || !is_kind(each + 5))))
        return report_fence_usage(fence, "```lab trial [each=machine|server] \"TITLE\"");
    const char *kind = each[0] ? each + 5 : "";
    trial->title[fence->state->language] = brief_strdup(command_word(header, header->count - 1u));
    if (fence->state->language != LANGUAGE_EN)
        return (trial->commands && strcmp(trial->kind, kind) == 0) ||
               fail(fence, ERROR_LESSON_PARITY, "trial", NULL);
    text_add(&TEXT(trial->kind), kind);
    trial->line = header->line;
    trial->each = !kind[0]                       ? EACH_ONCE
                  : strcmp(kind, "machine") == 0 ? EACH_MACHINE
                  : strcmp(kind, "server") == 0  ? EACH_SERVER
                                                 : EACH_KIND;
    return true;
}

static bool parse_trial(struct fence *fence, char *lines)
{
    struct fence_state *state = fence->state;
    uint32_t header_line = fence->command.line, number = header_line;
    if (state->trial_count == BRIEF_MAX_TRIALS)
        return report_too_many(fence, "trial", BRIEF_MAX_TRIALS);
    struct brief_trial *trial = &state->brief->trials[state->trial_count];
    if (!parse_trial_header(fence, trial))
        return false;
    for (char *end; (end = strchr(lines, '\n')) != NULL; lines = end + 1) {
        *end = 0;
        if (!parse_trial_line(fence, lines, ++number))
            return false;
    }
    fence->command.line = header_line;
    if (state->requirement_count == fence->first_requirement)
        return fail(fence, ERROR_INCIDENT_LACKS, "need", "1");
    if ((strstr(fence->lines.at, "EACH") != NULL) != (trial->each != EACH_ONCE))
        return report_fence_usage(fence, "```lab trial each=server \"TITLE\", at 20s kill EACH");
    state->trial_count++;
    if (state->language != LANGUAGE_EN)
        return strcmp(trial->commands, fence->lines.at) == 0 ||
               fail(fence, ERROR_LESSON_PARITY, "trial", NULL);
    trial->commands = brief_strdup(fence->lines.at);
    trial->end_ns = fence->now_ns;
    state->brief->trial_count = state->trial_count;
    return true;
}

static bool parse_cheaper_fence(struct fence *fence)
{
    struct brief *brief = fence->state->brief;
    const char *file = command_word(&fence->command, 2);
    if (fence->command.count != 3 || strchr(file, '/'))
        return report_fence_usage(fence, "```lab cheaper pass-2.lab");
    if (fence->state->has_cheaper)
        return fail(fence, ERROR_LESSON_TWICE, "cheaper", NULL);
    fence->state->has_cheaper = true;
    if (fence->state->language == LANGUAGE_EN)
        brief->cheaper_design = brief_strdup(file);
    return (brief->cheaper_design && strcmp(brief->cheaper_design, file) == 0) ||
           fail(fence, ERROR_LESSON_PARITY, "cheaper", NULL);
}

bool brief_parse_fence(struct reading *reader, unsigned heading, const char *info, char *lines,
                       uint32_t line)
{
    char script[TRIAL_BYTES] = "";
    struct fence_state *state = reader->more->user;
    struct fence fence = {.reader = reader,
                          .state = state,
                          .lines = TEXT(script),
                          .first_requirement = state->requirement_count};
    struct error error = {0};
    if (!language_split(&fence.command, info, line, &error))
        return fail_with(&fence, &error);
    if (heading == SECTION_TRIALS && word_is(&fence.command, 1, "trial"))
        return parse_trial(&fence, lines);
    if (heading == SECTION_PASSED && word_is(&fence.command, 1, "cheaper"))
        return parse_cheaper_fence(&fence);
    return report_fence_usage(&fence,
                              "## trials, ```lab trial \"TITLE\" | ## passed, ```lab cheaper FILE");
}
