/* A guess as it is spoken or written: 4만, 3만9천, 40,000, 40k, 1.5M, and in the units of its
 * question: 201ms, 0.2s, 1분 30초, 1.5GB, 40%, 300건. */
#include <string.h>

#include "lab/session/guess.h"
#include "lab/base/words/amount.h"
#include "lab/base/words/words.h"

enum unit lesson_unit(const struct question *question, int64_t *scale)
{
    const struct amount_unit *unit = amount_find_unit(question->unit);
    *scale = unit ? unit->scale : 1;
    return unit ? unit->kept : UNIT_COUNT;
}

bool lesson_guess_number(const char *words, int64_t *number)
{
    amount_wide thousandths;
    if (!amount_read_number(&words, UNIT_COUNT, &thousandths))
        return false;
    *number = (int64_t)(thousandths / 1000);
    /* A counter may follow: 40,000건, 3 orders. */
    return !*words || (unsigned char)*words >= 0x80 || (*words >= 'a' && *words <= 'z');
}

/* What is counted, as the question or a person calls it: orders, order, 건; "/s" of a rate.  The
 * place behind it. */
static const char *behind_counter(const struct question *question, const char *at)
{
    static const char *const counters[] = {"건", "개", "명", "번", "회", "대"};
    char unit[sizeof question->unit];
    size_t length = strcspn(question->unit, "/"), bytes;
    bool rate = question->unit[length] == '/';
    memcpy(unit, question->unit, length);
    unit[length] = 0;
    bytes = amount_match_word(at, unit);
    if (!bytes && length > 1 && unit[length - 1] == 's') {
        unit[length - 1] = 0;
        bytes = amount_match_word(at, unit);
    }
    for (size_t i = 0; !bytes && i < sizeof counters / sizeof *counters; i++)
        bytes = amount_match_word(at, counters[i]);
    if (!bytes)
        bytes = amount_match_word(at, word_unit(LANGUAGE_KO, question->unit));
    at += bytes;
    if (rate)
        at += amount_match_word(at, "/s") + amount_match_word(at, "/초");
    return at;
}

static bool amount_read(const struct question *question, const char *at, int64_t *number)
{
    const struct amount_unit *asked = amount_find_unit(question->unit);
    amount_wide sum, one = (amount_wide)1000 * (asked ? asked->scale : 1);
    if (!amount_read_with_units(&at, asked, &sum))
        return false;
    if (!asked)
        at = behind_counter(question, at);
    sum = (sum + one / 2) / one; /* as what is counted is rounded */
    *number = (int64_t)sum;
    return !at[strspn(at, " ")] && sum <= INT64_MAX;
}

/* Words that mean 0. */
static bool says_none(const char *words)
{
    static const char *const none[] = {"none", "nothing", "zero", "없음", "하나도 없음"};
    words += strspn(words, " ");
    for (size_t i = 0; i < sizeof none / sizeof *none; i++) {
        size_t bytes = amount_match_word(words, none[i]);
        if (bytes && !words[bytes + strspn(words + bytes, " ")])
            return true;
    }
    return false;
}

static bool choice_read(const struct question *question, const char *words, int64_t *number)
{
    words += strspn(words, " ");
    *number = (*words | 0x20) - 'a';
    return *number >= 0 && *number < LESSON_CHOICES && question->choices[*number] &&
           !words[1 + strspn(words + 1, " ")];
}

bool lesson_guess_read(const struct question *question, const char *words, int64_t *number)
{
    *number = 0;
    return question->form == QUESTION_CHOICE
               ? choice_read(question, words, number)
               : says_none(words) || amount_read(question, words, number);
}
