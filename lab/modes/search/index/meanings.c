/* Splits a text into the longest phrases that the thesaurus has. See meanings.h. */
#include "lab/modes/search/index/meanings.h"

#include <stdlib.h>
#include <string.h>

#include "lab/base/files/grow.h"
#include "lab/base/paths/content_paths.h"
#include "lab/course/lesson/reading.h"
#include "lab/modes/search/index/tokens.h"
#include "sim/engine/ascii.h"

#define THESAURUS_LETTERS 29
#define THESAURUS_IGNORED 0

struct thesaurus_phrase {
    uint16_t letters[THESAURUS_LETTERS]; /* As in struct cue_text, but without the last space. */
    uint16_t length;
    uint32_t meaning; /* The number of its line, or THESAURUS_IGNORED. */
};

static void thesaurus_add_line(struct thesaurus *thesaurus, char *line, uint32_t meaning)
{
    char *rest = NULL;
    for (char *words = strtok_r(line, ",", &rest); words; words = strtok_r(NULL, ",", &rest)) {
        struct cue_text text;
        cues_read_text(&text, words, strlen(words));
        if (!text.word_count || text.letter_count > THESAURUS_LETTERS)
            continue;

        struct thesaurus_phrase phrase = {.length = (uint16_t)(text.letter_count - 1),
                                          .meaning = meaning};
        memcpy(phrase.letters, text.letters, phrase.length * sizeof *phrase.letters);
        thesaurus->phrases =
            array_grow(thesaurus->phrases, thesaurus->count, &thesaurus->capacity, sizeof phrase);
        thesaurus->phrases[thesaurus->count++] = phrase;
    }
}

/* The meaning breaks ties, so that no match depends on the C library's sort. */
static int thesaurus_compare_phrases(const void *left, const void *right)
{
    const struct thesaurus_phrase *a = left, *b = right;
    if (a->letters[0] != b->letters[0])
        return a->letters[0] - b->letters[0];
    return (a->meaning > b->meaning) - (a->meaning < b->meaning);
}

void thesaurus_read(struct thesaurus *thesaurus)
{
    char folder[CONTENT_PATH_BYTES], path[CONTENT_PATH_BYTES];
    if (!content_paths_home(SHELF_LESSONS, folder))
        return;
    text_printf(&TEXT(path), "%s/synonyms", folder);
    char *source = reading_file(path, NULL, &(struct error){0});
    if (!source)
        return;

    char *rest = NULL;
    uint32_t number = 0;
    bool lists_components = false;
    for (char *line = strtok_r(source, "\n", &rest); line; line = strtok_r(NULL, "\n", &rest)) {
        if (*line == '[')
            lists_components = strncmp(line, "[Components]", strlen("[Components]")) == 0;
        else if (*line == '-')
            thesaurus_add_line(thesaurus, line, THESAURUS_IGNORED);
        else if (*line != '#')
            thesaurus_add_line(thesaurus, line, ++number);

        if (lists_components)
            thesaurus->last_component = number;
    }
    free(source);

    if (thesaurus->count)
        qsort(thesaurus->phrases, thesaurus->count, sizeof *thesaurus->phrases,
              thesaurus_compare_phrases);
}

void thesaurus_release(struct thesaurus *thesaurus)
{
    free(thesaurus->phrases);
    *thesaurus = (struct thesaurus){0};
}

static bool thesaurus_starts_ending(uint16_t letter)
{
    const uint_least16_t *ending = u" 은는이가을를의에로와과도만랑으어아었았고기지게나면다던더서야"
                                   u"려까습죠네음힌요보부당씩인일라란";
    while (*ending && *ending != letter)
        ending++;
    return *ending != 0;
}

/* Returns how many letters of the text the phrase matches, or 0. */
static unsigned thesaurus_match(const struct thesaurus_phrase *phrase, const uint16_t *start)
{
    const uint16_t *at = start, *last = phrase->letters + phrase->length - 1;
    for (const uint16_t *wanted = phrase->letters; wanted <= last; wanted++) {
        if (*wanted == ' ' && *at != wanted[1] && cues_is_particle(at))
            at++;
        if (*at == ' ' && (*wanted == ' ' || *wanted < CUE_HANGUL_FIRST || phrase->length > 2))
            at++;
        if (*wanted == ' ')
            continue;
        if (*at != *wanted && !(wanted == last && cues_is_conjugation(*wanted, *at)))
            return 0;
        at++;
    }

    /* One syllable starts many unrelated words, so 키 matches 키가 but not 키워드. */
    if (*last < CUE_HANGUL_FIRST ? *at != ' '
                                 : phrase->length == 1 && !thesaurus_starts_ending(*at))
        return 0;
    return (unsigned)(at - start);
}

/* Returns the length of the longest phrase that starts here, or 0. */
static unsigned thesaurus_look_up(const struct thesaurus *thesaurus, const uint16_t *start,
                                  uint32_t *meaning)
{
    uint32_t low = 0, high = thesaurus->count;
    while (low < high) {
        uint32_t middle = low + (high - low) / 2;
        if (thesaurus->phrases[middle].letters[0] < *start)
            low = middle + 1;
        else
            high = middle;
    }

    unsigned longest = 0;
    for (; low < thesaurus->count && thesaurus->phrases[low].letters[0] == *start; low++) {
        unsigned length = thesaurus_match(&thesaurus->phrases[low], start);
        if (length > longest) {
            longest = length;
            *meaning = thesaurus->phrases[low].meaning;
        }
    }
    return longest;
}

unsigned meanings_find(const struct meanings *meanings, uint32_t id)
{
    unsigned index = 0;
    while (index < meanings->count && meanings->items[index].id != id)
        index++;
    return index;
}

static void meanings_add(struct meanings *meanings, struct meaning meaning)
{
    if (meanings_find(meanings, meaning.id) < meanings->count)
        return;
    if (meaning.id != THESAURUS_IGNORED && meanings->count < MEANINGS_MAX)
        meanings->items[meanings->count++] = meaning;
}

static bool meanings_ends_like_verb(const struct cue_word *word)
{
    static const char endings[] = "요까죠데면고서지게는던다니야며려해된한할될어아라냐음됨함";
    const size_t syllable = strlen("요");
    return memmem(endings, sizeof endings, word->start + word->length - syllable, syllable) != NULL;
}

/* A short or round number is an example, unlike 429 or 8192, and so is one with a unit. */
static bool meanings_is_amount(const struct cue_word *word)
{
    size_t digits = 0;
    while (digits < word->length && ascii_is_digit(word->start[digits]))
        digits++;
    return digits && (digits < strlen("429") || word->start[digits - 1] == '0');
}

static void meanings_add_stem(struct meanings *meanings, const struct cue_text *text, uint8_t index)
{
    const struct cue_word *word = &text->words[index];
    struct token_set tokens;
    tokens_collect(&tokens, word->start, word->length);

    /* Korean that is attached to an English word or a number is a particle or a counter. */
    bool is_english = ascii_is_alnum(*word->start);
    if (!tokens.count || (!is_english && index > 0 && ascii_is_alnum(word->start[-1])))
        return;

    if (meanings_is_amount(word))
        return;

    /* The stem is the second token of an English word, and the first of a Korean one. It is
     * inverted, because an index has both the tokens and the meanings. */
    uint32_t stem = ~tokens.items[is_english && tokens.count > 1].hash;
    struct meaning meaning = {stem, index, MEANING_STEM};
    if (!is_english && meanings_ends_like_verb(word))
        meaning.kind = MEANING_VERB;
    meanings_add(meanings, meaning);
}

/* Inside a word, only a part of a Korean compound or a unit, as in 4GB, has a meaning. */
static bool meanings_may_start_inside(const uint16_t *at, bool follows_stem)
{
    if (*at < CUE_HANGUL_FIRST)
        return at[-1] <= '9' && *at > '9';
    return follows_stem;
}

void meanings_collect(struct meanings *meanings, const struct thesaurus *thesaurus,
                      const struct cue_text *text)
{
    unsigned word_start = 0, phrase_end = 0;
    meanings->count = 0;
    meanings->ignored_words = 0;

    for (unsigned i = 0; i < text->letter_count; i++) {
        const uint16_t *at = text->letters + i;
        if (*at == ' ')
            word_start = i + 1;
        if (*at == ' ' || i < phrase_end)
            continue;
        if (i > word_start && !meanings_may_start_inside(at, i == phrase_end || i > word_start + 1))
            continue;

        struct meaning meaning = {.word = text->word_indexes[i], .kind = MEANING_LISTED};
        unsigned length = thesaurus_look_up(thesaurus, at, &meaning.id);
        if (length > 1 || (length && (i == word_start || i == phrase_end))) {
            if (meaning.id <= thesaurus->last_component)
                meaning.kind = MEANING_COMPONENT;
            meanings_add(meanings, meaning);
            phrase_end = i + length;
            if (meaning.id == THESAURUS_IGNORED && i == word_start)
                meanings->ignored_words |= UINT64_C(1) << meaning.word;
        } else if (i == word_start) {
            meanings_add_stem(meanings, text, meaning.word);
        }
    }
}
