/* One lesson of a meeting's page: each question with its guesses, and what was noted beside it. */
#include <stdlib.h>
#include <string.h>

#include "lab/base/words/markdown.h"
#include "lab/modes/meeting/summary/comparisons.h"
#include "lab/modes/meeting/summary/study_notes.h"
#include "lab/base/words/words.h"
#include "sim/engine/minmax.h"

void retro_lesson_read(const struct retro *retro, const struct saved_attempt *attempt,
                       struct retro_lesson *page)
{
    struct progress *progress = retro->progress;
    const char *id = attempt->lesson;
    uint64_t started_ms = attempt->started_ms;
    memset(page, 0, sizeof *page);
    page->attempt = *attempt;
    for (uint32_t i = 0; i < retro->lesson_count; i++)
        if (strcmp(retro->lessons[i]->id, id) == 0)
            page->lesson = retro->lessons[i];
    page->guess_count = min_u32(
        progress_guesses(progress, id, started_ms, page->guesses, PAGE_GUESSES), PAGE_GUESSES);
    page->counted_count =
        min_u32(progress_counts(progress, id, started_ms, page->counts, PAGE_COUNTS), PAGE_COUNTS);
    page->sentence_count =
        min_u32(progress_sentences(progress, id, started_ms, page->sentences, PAGE_SENTENCES),
                PAGE_SENTENCES);

    /* A note names only its lesson, so it is listed with that lesson's first run. */
    page->earlier_attempts = retro_count_earlier_attempts(retro, attempt);
    if (!page->earlier_attempts)
        page->note_count = min_u32(
            progress_notes(progress, attempt->meeting_ms, id, page->notes, PAGE_NOTES), PAGE_NOTES);

    char *run = progress_run_find(progress, attempt);
    page->has_comparison = comparison_load(retro->progress, attempt, 0, &(struct comparison){0});
    page->has_run = run != NULL;
    page->due_count = conclusion_load_due_count(progress, attempt);
    free(run);
}

static const struct question *find_question(const struct retro *retro,
                                            const struct retro_lesson *page, const char *name)
{
    const struct lesson_text *text = page->lesson ? &page->lesson->text[retro->language] : NULL;
    for (uint32_t i = 0; text && i < text->question_count; i++)
        if (strcmp(text->questions[i].name, name) == 0)
            return &text->questions[i];
    return NULL;
}

static const struct saved_counted *find_counted(const struct retro_lesson *page, const char *name)
{
    for (uint32_t i = 0; i < page->counted_count; i++)
        if (strcmp(page->counts[i].question, name) == 0)
            return &page->counts[i];
    return NULL;
}

static bool is_guessed(const struct retro_lesson *page, const char *name)
{
    uint32_t i = 0;
    while (i < page->guess_count && strcmp(page->guesses[i].question, name) != 0)
        i++;
    return i < page->guess_count;
}

static bool is_among(const char *const *names, uint32_t count, const char *name)
{
    uint32_t i = 0;
    while (i < count && strcmp(names[i], name) != 0)
        i++;
    return i < count;
}

uint32_t retro_lesson_questions(const struct retro *retro, const struct retro_lesson *page,
                                const char *names[PAGE_COUNTS])
{
    const struct lesson_text *text = page->lesson ? &page->lesson->text[retro->language] : NULL;
    uint32_t count = 0;
    for (uint32_t i = 0; text && i < text->question_count && count < PAGE_COUNTS; i++)
        if (is_guessed(page, text->questions[i].name))
            names[count++] = text->questions[i].name;
    for (uint32_t i = 0; i < page->guess_count && count < PAGE_COUNTS; i++)
        if (!is_among(names, count, page->guesses[i].question))
            names[count++] = page->guesses[i].question;
    return count;
}

void retro_lesson_wording(const struct retro *retro, const struct retro_lesson *page,
                          const char *name, struct wording *wording)
{
    if (wording_load(retro->progress, &page->attempt, name, retro->language, wording))
        return;

    const struct saved_counted *counted = find_counted(page, name);
    if (counted && wording_has_changed(page->lesson, counted))
        text_add(&TEXT(wording->question), counted->asked);
}

void retro_lesson_recap(const struct retro *retro, const struct retro_lesson *page,
                        struct recap *recap)
{
    if (recap_load(retro->progress, &page->attempt, retro->language, recap))
        return;
    /* Today's scenario and cause may contradict a question that had other numbers. */
    for (uint32_t i = 0; i < page->counted_count; i++)
        if (wording_has_changed(page->lesson, &page->counts[i]))
            return;
    const struct question *first = NULL;
    for (uint32_t i = 0; i < page->guess_count; i++) {
        const struct question *question = find_question(retro, page, page->guesses[i].question);
        if (!question || (first && first->part != question->part))
            return;
        first = question;
    }
    if (first)
        recap_from_lesson(recap, &page->lesson->text[retro->language], first->part, NULL, NULL);
}

/* --- a question ------------------------------------------------------------------------------- */

struct asked {
    const struct retro *retro;
    const struct retro_lesson *page;
    const char *name;
    const struct question *question;     /* NULL: the lesson does not ask it any more */
    const struct saved_counted *counted; /* NULL: not counted */
    const struct wording *wording;
    bool choice, map;
    const char *unit;
};

static void answer_value_add(struct text *to, const struct asked *asked, int64_t number)
{
    if (asked->choice) {
        const char *choice = wording_get_choice(asked->wording, number);
        if (!choice && asked->question && number >= 0 && number < LESSON_CHOICES)
            choice = asked->question->choices[number];
        text_printf(to, "(%" PRIu64 ")%s%s", (uint64_t)number + 1, choice ? " " : "",
                    choice ? choice : "");
        return;
    }
    if (asked->map) {
        retro_marks_add(asked->page->lesson, asked->question, number, to);
        return;
    }
    const char *unit = word_counted(asked->retro->language, asked->unit, number);
    retro_number_add(to, number);
    bool is_korean_counter = asked->retro->language == LANGUAGE_KO && unit != asked->unit;
    text_printf(to, "%s%s", *unit && !is_korean_counter ? " " : "", unit);
}

static void put_value(const struct asked *asked, int64_t number)
{
    char value[COMMAND_BYTES];
    answer_value_add(&TEXT_CLEARED(value), asked, number);
    markdown_write(asked->retro->file, value,
                   MARKDOWN_INLINE | (asked->choice ? MARKDOWN_BACKTICKS : 0));
}

/* The number, and how it was typed where that is not the same: 40,000 (4만). */
static void append_typed_guess(struct text *to, const struct asked *asked,
                               const struct saved_guess *guess)
{
    char digits[32];
    answer_value_add(to, asked, guess->number);
    text_add_i64(&TEXT(digits), guess->number);
    if (!asked->choice && !asked->map && guess->words[0] && strcmp(guess->words, digits) != 0 &&
        strcmp(guess->words, GROUPED(guess->number < 0 ? 0 : (uint64_t)guess->number)) != 0)
        text_printf(to, " (%s)", guess->words);
}

static const struct saved_guess *find_guess(const struct asked *asked, uint32_t person,
                                            uint32_t round)
{
    for (uint32_t i = 0; i < asked->page->guess_count; i++) {
        const struct saved_guess *guess = &asked->page->guesses[i];
        if (strcmp(guess->question, asked->name) == 0 && guess->person == person &&
            guess->round == round)
            return guess;
    }
    return NULL;
}

/* Whoever guessed only once keeps that guess. */
static const struct saved_guess *last_guess(const struct asked *asked, uint32_t person)
{
    const struct saved_guess *second = find_guess(asked, person, 2);
    return second ? second : find_guess(asked, person, 1);
}

static void put_name(const struct asked *asked, const struct saved_guess *guess)
{
    retro_person(asked->retro->file, asked->retro->language, guess->person, guess->name);
}

/* A first guess is shown only if the person changed it. */
static void write_guesses(const struct asked *asked)
{
    const char *separator = " ";
    fprintf(asked->retro->file, "- %s:", retro_say(asked->retro->language, RETRO_GUESSES));
    for (uint32_t person = 0; person < SAVED_PEOPLE_MAX; person++) {
        const struct saved_guess *first = find_guess(asked, person, 1),
                                 *last = last_guess(asked, person);
        char item[2 * COMMAND_BYTES];
        struct text text = TEXT_CLEARED(item);
        if (!last)
            continue;
        if (first && first->number != last->number) {
            append_typed_guess(&text, asked, first);
            text_add(&text, " → ");
        }
        append_typed_guess(&text, asked, last);
        fputs(separator, asked->retro->file);
        put_name(asked, last);
        fputs(": ", asked->retro->file);
        markdown_write(asked->retro->file, item,
                       MARKDOWN_INLINE | (asked->choice ? MARKDOWN_BACKTICKS : 0));
        separator = " · ";
    }
    putc('\n', asked->retro->file);
}

/* Of a map so many marks are otherwise. */
static uint64_t apart(const struct asked *asked, const struct saved_guess *guess)
{
    int64_t a = guess->number, b = asked->counted->number;
    uint64_t count = 0;
    if (!asked->map)
        return a < b ? (uint64_t)b - (uint64_t)a : (uint64_t)a - (uint64_t)b;
    for (uint64_t marks = (uint64_t)(a ^ b); marks; marks >>= 1)
        count += marks & 1;
    return count;
}

/* All who are equally near; of a choice all who chose it. */
static void put_nearest(const struct asked *asked)
{
    FILE *file = asked->retro->file;
    enum language language = asked->retro->language;
    uint64_t nearest = UINT64_MAX;
    bool any = false;
    for (uint32_t person = 0; person < SAVED_PEOPLE_MAX; person++) {
        const struct saved_guess *guess = last_guess(asked, person);
        if (guess && apart(asked, guess) < nearest)
            nearest = apart(asked, guess);
    }
    if (asked->choice)
        nearest = 0;
    fprintf(file, "%s: ", retro_say(language, asked->choice ? RETRO_FOUND : RETRO_NEAREST));
    for (uint32_t person = 0; person < SAVED_PEOPLE_MAX; person++) {
        const struct saved_guess *guess = last_guess(asked, person);
        if (!guess || apart(asked, guess) != nearest)
            continue;
        fputs(any ? ", " : "", file);
        put_name(asked, guess);
        fputs(tr(language, "", " 님"), file);
        any = true;
    }
    if (!any)
        fputs(retro_say(language, RETRO_NOBODY), file);
    if (!asked->choice && nearest == 0) {
        fprintf(file, " (%s)", retro_say(language, RETRO_EXACT));
    } else if (!asked->choice && nearest <= INT64_MAX) {
        fputs(" (", file);
        if (asked->map)
            fputs(GROUPED(nearest), file);
        else
            put_value(asked, (int64_t)nearest);
        fprintf(file, " %s)", retro_say(language, RETRO_APART));
    }
    putc('\n', file);
}

static void put_question(const struct retro *retro, const struct retro_lesson *page,
                         const char *name, const struct wording *wording, const char *scenario)
{
    struct asked asked = {.retro = retro, .page = page, .name = name, .wording = wording};
    asked.question = find_question(retro, page, name);
    asked.counted = find_counted(page, name);
    asked.choice = asked.question  ? asked.question->form == QUESTION_CHOICE
                   : asked.counted ? asked.counted->choice
                                   : false;
    asked.map = asked.question && asked.question->form == QUESTION_MAP;
    asked.unit = asked.question ? asked.question->unit : asked.counted ? asked.counted->unit : "";
    const char *words = asked.question  ? asked.question->words
                        : asked.counted ? asked.counted->asked
                                        : name;
    if (!asked.question && wording->unit[0])
        asked.unit = wording->unit;
    if (wording->question[0])
        words = wording->question;
    if (wording_get_choice(wording, 0))
        asked.choice = true;
    char quote[2 * RECAP_BYTES];
    text_printf(&TEXT(quote), "%s%s%s", scenario, scenario[0] ? " " : "", words[0] ? words : name);
    retro_write_block(retro->file, "> ", quote, MARKDOWN_BLOCK | MARKDOWN_BACKTICKS);
    if (asked.counted) {
        fprintf(retro->file, "- %s: **", retro_say(retro->language, RETRO_COUNTED));
        put_value(&asked, asked.counted->number);
        fputs("** · ", retro->file);
        put_nearest(&asked);
    } else {
        fprintf(retro->file, "- %s\n", retro_say(retro->language, RETRO_NOT_COUNTED));
    }
    write_guesses(&asked);
}

/* --- beside the questions --------------------------------------------------------------------- */

static void put_labeled(const struct retro *retro, enum retro_word label, const char *words)
{
    if (!words[0])
        return;
    fprintf(retro->file, "- %s: ", retro_say(retro->language, label));
    markdown_write(retro->file, words, MARKDOWN_LINE_END | MARKDOWN_BACKTICKS);
    putc('\n', retro->file);
}

bool retro_is_closing_takeaway(const struct saved_sentence *sentence)
{
    return strcmp(sentence->question, CLOSING_QUESTION) == 0;
}

void retro_takeaway_write(const struct retro *retro, const struct saved_sentence *sentence)
{
    char item[SAVED_NAME_BYTES + SAVED_WORDS_BYTES + 2];
    struct text text = TEXT(item);
    retro_name_add(&text, retro->language, sentence->person, sentence->name);
    text_printf(&text, ": %s", sentence->words);
    fputs("- ", retro->file);
    markdown_write(retro->file, item, MARKDOWN_BLOCK);
    putc('\n', retro->file);
}

uint32_t retro_lesson_count_answers(const struct retro_lesson *page)
{
    bool was_played = page->guess_count || page->counted_count || page->sentence_count ||
                      page->note_count || page->has_comparison;
    return page->due_count ? page->due_count : was_played;
}

void retro_lesson_write(const struct retro *retro, const struct retro_lesson *page)
{
    const char *names[PAGE_COUNTS];
    uint32_t count = retro_lesson_questions(retro, page, names);
    if (!retro_lesson_count_answers(page))
        return;
    retro_opening_write(retro, page);
    struct recap recap;
    retro_lesson_recap(retro, page, &recap);
    if (!count)
        put_labeled(retro, RETRO_SCENARIO, recap.parts[RECAP_SCENARIO]);

    struct conclusion conclusion;
    conclusion_load(retro->progress, &page->attempt, 0, retro->language, &conclusion);
    const bool has_scenario = study_notes_include_scenario(page->lesson, &conclusion);
    char previous[RECAP_BYTES] = "";
    for (uint32_t i = 0; i < count; i++) {
        struct wording wording;
        retro_lesson_wording(retro, page, names[i], &wording);
        fputs(i ? "\n" : "", retro->file);
        put_question(retro, page, names[i], &wording,
                     has_scenario ? wording_next_scenario(&wording, &recap, previous) : "");
    }

    /* The cause would give an unwatched result away. A tour without a guess has no result. */
    if (page->counted_count || (!count && page->due_count)) {
        char choices[2 * RECAP_BYTES];
        study_notes_append_choices(&TEXT_CLEARED(choices), &recap, " / ");
        put_labeled(retro, RETRO_FEEDBACK, recap.parts[RECAP_FEEDBACK]);
        put_labeled(retro, RETRO_OBSERVED, recap.parts[RECAP_OBSERVED]);
        put_labeled(retro, RETRO_CAUSE, recap.parts[RECAP_CAUSE]);
        put_labeled(retro, RETRO_CHOSEN, choices);
        put_labeled(retro, RETRO_TERM, recap.parts[RECAP_TERM]);
        put_labeled(retro, RETRO_NEXT, recap.parts[RECAP_NEXT]);
    }

    /* An answer without a run has nothing to replay. */
    if (count || page->has_run || recap.parts[RECAP_SCENARIO][0] ||
        recap.parts[RECAP_OBSERVED][0] || !conclusion.sentence[0]) {
        retro_replay_write(retro, page);
        putc('\n', retro->file);
    }
    retro_appendix_write(retro, page);
}
