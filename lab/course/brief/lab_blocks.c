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
    struct reading *reading;
    struct fences *all;
    struct command command; /* The current line. */
    struct text lines;
    uint64_t now_ns, mark_ns;
    uint32_t first_need;
};

static bool fail(struct fence *fence, const struct error_code *id, const char *a, const char *b)
{
    return reading_fail(fence->reading, fence->command.line, 1, id, a, b);
}

static bool fail_with(struct fence *fence, const struct error *error)
{
    struct reading *reading = fence->reading;
    reading->failed = true;
    struct error explained = *error;
    diagnose_paste_error_in_line(&explained, &fence->command, reading->source, PASTED_COMMANDS);
    language_error(reading->why, reading->path, &fence->command, &explained, reading->language);
    return false;
}

static bool report_fence_usage(struct fence *fence, const char *usage)
{
    const struct reading *reading = fence->reading;
    const struct saying saying = {reading->why, reading->language, reading->path};
    fence->reading->failed = true;
    brief_say_line(&saying, fence->command.line);
    return SAY(&saying, "this line is not valid here; write {0}",
               "여기에는 쓸 수 없습니다. 이렇게 작성하세요: {0}", usage);
}

static bool too_many(struct fence *fence, const char *what, unsigned max_count)
{
    char number[16];
    snprintf(number, sizeof number, "%u", max_count);
    return fail(fence, ERROR_LESSON_MOST, what, number);
}

static bool need_read(struct fence *fence)
{
    const struct command *line = &fence->command;
    struct fences *all = fence->all;
    struct error error = {0};
    uint16_t operator;
    if (line->count != 5 || !line->words[1].quoted || fence->now_ns == fence->mark_ns)
        return report_fence_usage(fence, "run D, need \"SENTENCE\" METRIC[+METRIC] OP VALUE");
    if (!language_operator(line, 3, &operator, & error))
        return fail_with(fence, &error);
    if (all->needs == BRIEF_NEEDS)
        return too_many(fence, "need", BRIEF_NEEDS);
    struct brief_need *need = &all->brief->needs[all->needs++];
    if (all->which == LANGUAGE_EN) {
        *need = (struct brief_need){.metrics = brief_copy(command_word(line, 2)),
                                    .value = brief_copy(command_word(line, 4)),
                                    .operator= operator,
                                    .trial = all->trials,
                                    .line = line->line,
                                    .from_ns = fence->mark_ns,
                                    .when_ns = fence->now_ns};
        all->brief->need_count = all->needs;
    }
    need->words[all->which] = brief_copy(command_word(line, 1));
    bool same =
        need->metrics && word_is(line, 2, need->metrics) && word_is(line, 4, need->value) &&
        need->operator== operator&& need->trial == all->trials && need->when_ns == fence->now_ns;
    return same || fail(fence, ERROR_LESSON_PARITY, command_word(line, 2), NULL);
}

static bool miss_read(struct fence *fence)
{
    struct fences *all = fence->all;
    if (fence->command.count != 2 || all->needs == fence->first_need)
        return report_fence_usage(fence, "need ..., miss \"SENTENCE\"");
    char **miss = &all->brief->needs[all->needs - 1].miss[all->which];
    if (*miss)
        return fail(fence, ERROR_LESSON_TWICE, "miss", NULL);
    *miss = brief_copy(command_word(&fence->command, 1));
    return true;
}

static bool run_read(struct fence *fence)
{
    uint64_t ns, max_ns = BRIEF_SECONDS * SECOND_NS;
    struct error error = {0};
    if (fence->command.count != 2)
        return report_fence_usage(fence, "run 30s");
    if (!value_parse(command_word(&fence->command, 1), UNIT_DURATION, NULL, &ns, &error))
        return fail_with(fence, &error);
    if (ns > max_ns - fence->now_ns)
        return too_many(fence, "run", BRIEF_SECONDS);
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

static bool line_read(struct fence *fence, const char *words, uint32_t number)
{
    struct command *line = &fence->command;
    struct error error = {0};
    if (!language_split(line, words, number, &error))
        return fail_with(fence, &error);
    if (line->count == 0)
        return true;
    if (word_is(line, 0, "need"))
        return need_read(fence);
    if (word_is(line, 0, "miss"))
        return miss_read(fence);
    if (word_is(line, 0, "mark")) {
        fence->mark_ns = fence->now_ns;
        text_add(&fence->lines, "mark counted\n");
        return true;
    }
    if (!word_is(line, 0, "run") && !is_trial_command(line))
        return report_fence_usage(fence, "run | mark | need | miss | at 20s kill EACH | set ...");
    if (word_is(line, 0, "run") && !run_read(fence))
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
static bool head_read(struct fence *fence, struct brief_trial *trial)
{
    const struct command *head = &fence->command;
    const char *each = head->count == 4 ? command_word(head, 2) : "";
    if (head->count != 3 + (each[0] != 0) || !head->words[head->count - 1].quoted ||
        (each[0] && (strncmp(each, "each=", 5) != 0 || !is_kind(each + 5))))
        return report_fence_usage(fence, "```lab trial [each=machine|server] \"TITLE\"");
    const char *kind = each[0] ? each + 5 : "";
    trial->title[fence->all->which] = brief_copy(command_word(head, head->count - 1u));
    if (fence->all->which != LANGUAGE_EN)
        return (trial->lines && strcmp(trial->kind, kind) == 0) ||
               fail(fence, ERROR_LESSON_PARITY, "trial", NULL);
    text_add(&TEXT(trial->kind), kind);
    trial->line = head->line;
    trial->each = !kind[0]                       ? EACH_ONCE
                  : strcmp(kind, "machine") == 0 ? EACH_MACHINE
                  : strcmp(kind, "server") == 0  ? EACH_SERVER
                                                 : EACH_KIND;
    return true;
}

static bool trial_read(struct fence *fence, char *lines)
{
    struct fences *all = fence->all;
    uint32_t head = fence->command.line, number = head;
    if (all->trials == BRIEF_TRIALS)
        return too_many(fence, "trial", BRIEF_TRIALS);
    struct brief_trial *trial = &all->brief->trials[all->trials];
    if (!head_read(fence, trial))
        return false;
    for (char *end; (end = strchr(lines, '\n')) != NULL; lines = end + 1) {
        *end = 0;
        if (!line_read(fence, lines, ++number))
            return false;
    }
    fence->command.line = head;
    if (all->needs == fence->first_need)
        return fail(fence, ERROR_INCIDENT_LACKS, "need", "1");
    if ((strstr(fence->lines.at, "EACH") != NULL) != (trial->each != EACH_ONCE))
        return report_fence_usage(fence, "```lab trial each=server \"TITLE\", at 20s kill EACH");
    all->trials++;
    if (all->which != LANGUAGE_EN)
        return strcmp(trial->lines, fence->lines.at) == 0 ||
               fail(fence, ERROR_LESSON_PARITY, "trial", NULL);
    trial->lines = brief_copy(fence->lines.at);
    trial->end_ns = fence->now_ns;
    all->brief->trial_count = all->trials;
    return true;
}

static bool cheaper_read(struct fence *fence)
{
    struct brief *brief = fence->all->brief;
    const char *file = command_word(&fence->command, 2);
    if (fence->command.count != 3 || strchr(file, '/'))
        return report_fence_usage(fence, "```lab cheaper pass-2.lab");
    if (fence->all->cheaper)
        return fail(fence, ERROR_LESSON_TWICE, "cheaper", NULL);
    fence->all->cheaper = true;
    if (fence->all->which == LANGUAGE_EN)
        brief->cheaper = brief_copy(file);
    return (brief->cheaper && strcmp(brief->cheaper, file) == 0) ||
           fail(fence, ERROR_LESSON_PARITY, "cheaper", NULL);
}

bool brief_fence(struct reading *reading, unsigned heading, const char *info, char *lines,
                 uint32_t line)
{
    char script[TRIAL_BYTES] = "";
    struct fences *all = reading->more->user;
    struct fence fence = {
        .reading = reading, .all = all, .lines = TEXT(script), .first_need = all->needs};
    struct error error = {0};
    if (!language_split(&fence.command, info, line, &error))
        return fail_with(&fence, &error);
    if (heading == SECTION_TRIALS && word_is(&fence.command, 1, "trial"))
        return trial_read(&fence, lines);
    if (heading == SECTION_PASSED && word_is(&fence.command, 1, "cheaper"))
        return cheaper_read(&fence);
    return report_fence_usage(&fence,
                              "## trials, ```lab trial \"TITLE\" | ## passed, ```lab cheaper FILE");
}
