/* The retrospective of a call as lines. */
#include "lab/app/plain/plain_call.h"

#include <errno.h>
#include <stdio.h>
#include <string.h>

#include "lab/course/incident/play/group.h"
#include "lab/base/words/words.h"

#define LINE_BYTES   1024
#define MOMENTS_MOST 256
#define WAYS_MOST    32

static const char *say(enum language language, const struct words *word)
{
    return word_in(language, word);
}

/* All of them; or only what was blank before the questions. */
static void moments_say(struct oncall *oncall, enum language language, bool faults)
{
    static struct oncall_moment moments[MOMENTS_MOST];
    uint32_t count = oncall_moments(oncall, moments, MOMENTS_MOST);
    for (uint32_t i = 0; i < count; i++) {
        char when[24];
        struct text text = TEXT(when);
        if (faults && !moments[i].fault)
            continue;
        text_clear(&text);
        oncall_since_add(&text, moments[i].from_page_ns);
        printf("%s  %s%s%s\n", when,
               moments[i].words[0] ? moments[i].words : say(language, WORD_CALL_LATER),
               moments[i].found[0] ? "  " : "", moments[i].found);
    }
}

/* False: it was left. */
static bool questions_ask(struct oncall *oncall, enum language language)
{
    char line[LINE_BYTES];
    printf("\n%s\n", say(language, WORD_CALL_THREE_LINES));
    while (oncall_retro_asked(oncall) < ONCALL_QUESTIONS) {
        uint32_t question = oncall_retro_asked(oncall);
        if (!plain_call_read(oncall_retro_question(oncall, question), line, sizeof line))
            return false;
        oncall_retro_write(oncall, line);
    }
    return true;
}

static void losses_say(const char *words, const struct incident_losses *losses,
                       enum language language)
{
    char line[300];
    struct text text = TEXT(line);
    text_clear(&text);
    oncall_losses_add(&text, losses, language);
    printf("%s: %s\n", words, line);
}

static void ways_say(struct oncall *oncall, enum language language)
{
    struct oncall_way ways[WAYS_MOST];
    struct oncall_result result;
    oncall_result(oncall, &result);
    losses_say(say(language, WORD_CALL_LOOKING), &result.looking, language);
    losses_say(say(language, WORD_CALL_CHOOSING), &result.choosing, language);
    uint32_t count = oncall_ways(oncall, ways, WAYS_MOST);
    printf("\n%s\n", say(language, WORD_CALL_WAYS));
    for (uint32_t i = 0; i < count; i++) {
        char words[300];
        snprintf(words, sizeof words, "%s%s  %s%s%s%s", ways[i].yours ? "> " : "- ",
                 say(language, ways[i].met ? WORD_CALL_MEETS : WORD_CALL_MISSES), ways[i].words,
                 ways[i].refused ? " (" : "",
                 ways[i].refused ? say(language, WORD_CALL_NOT_THEN) : "",
                 ways[i].refused ? ")" : "");
        losses_say(words, &ways[i].losses, language);
    }
    const struct incident *incident = oncall_incident(oncall);
    for (uint32_t i = 0; i < incident->goal_count; i++) {
        char line[300];
        struct text text = TEXT(line);
        text_clear(&text);
        incident_goal_add(&text, &incident->goals[i], language);
        printf("%s: %s\n", say(language, WORD_GOALS), line);
    }
}

static void remarks_say(struct oncall *oncall)
{
    char words[4096];
    struct text text = TEXT(words);
    text_clear(&text);
    oncall_remarks_add(oncall, &text);
    oncall_credits_add(oncall, &text);
    printf("%s", words);
}

static void cause_say(const struct oncall *oncall, enum language language)
{
    for (size_t i = 0; i < ONCALL_OPENED; i++) {
        printf("\n%s\n", say(language, oncall_opened[i].heading));
        plain_call_part(oncall, oncall_opened[i].part);
    }
}

/* Into the present folder, where the team's notes are. */
static void page_write(struct oncall *oncall, enum language language)
{
    char name[ONCALL_FILE_BYTES];
    bool written = oncall_save(oncall, name);
    printf(say(language, written ? WORD_CALL_WRITTEN : WORD_CALL_NOT_WRITTEN), name);
    printf("%s%s\n", written ? "" : ": ", written ? "" : strerror(errno));
}

static void night_share(struct oncall *oncall, enum language language)
{
    char name[ONCALL_FILE_BYTES], words[LINE_BYTES];
    struct text text = TEXT(words);
    struct error error = {0};
    text_clear(&text);
    if (oncall_share(oncall, name, &error))
        snprintf(words, sizeof words, say(language, WORD_CALL_WRITTEN), name);
    else
        error_add(&text, &error, language);
    printf("%s\n", words);
}

static bool begin_again(struct oncall *oncall, enum language language)
{
    char line[LINE_BYTES];
    struct error error;
    int64_t failed = -1;
    if (!plain_call_read(say(language, WORD_CALL_HOW_MANY), line, sizeof line))
        return false;
    if (!lesson_guess_number(line, &failed))
        failed = -1;
    return oncall_again(oncall, failed, &error);
}

bool plain_call_retro(struct oncall *oncall, const struct plain_player *player, uint64_t started_ms)
{
    const enum language language = player->language;
    char line[LINE_BYTES];
    printf("\n%s\n\n", say(language, WORD_CALL_RETRO));
    moments_say(oncall, language, false);
    if (!questions_ask(oncall, language))
        return false;
    printf("\n%s\n", say(language, WORD_CALL_COUNTING));
    fflush(stdout);
    while (oncall_retro_work(oncall, 0))
        ;
    oncall_keep(oncall, player->progress, started_ms, player->wall_ms());
    printf("\n%s\n", say(language, WORD_CALL_HAPPENED));
    moments_say(oncall, language, true);
    printf("\n");
    ways_say(oncall, language);
    remarks_say(oncall);
    cause_say(oncall, language);
    for (;;) {
        printf("\n%s\n%s\n", say(language, WORD_CALL_AFTERWARDS),
               language == LANGUAGE_KO ? "share 이 밤을 되풀이하는 파일로 저장"
                                       : "share writes this night as a file that repeats it");
        if (!plain_call_read("", line, sizeof line) || !line[0])
            return false;
        if (strcmp(line, "1") == 0)
            return begin_again(oncall, language);
        if (strcmp(line, "3") == 0)
            page_write(oncall, language);
        if (strcmp(line, "share") == 0 || strcmp(line, "s") == 0)
            night_share(oncall, language);
    }
}
