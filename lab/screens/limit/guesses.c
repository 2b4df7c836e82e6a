/* Parses typed guesses of a limit. See guesses.h. */
#include "lab/screens/limit/guesses.h"

#include <stdio.h>
#include <string.h>

#include "lab/app/model/field.h"
#include "lab/tui/canvas/canvas.h"
#include "lab/course/lesson/lesson.h"

#define NAME_COLUMNS     8
#define MAX_GUESSED_LOAD INT64_C(1000000000000)

bool limit_guesses_number(const char *words, int64_t *number)
{
    char bare[FIELD_BYTES];
    size_t bytes = (size_t)snprintf(bare, sizeof bare, "%s", words);
    if (bytes > 2 && bytes < sizeof bare && strcmp(bare + bytes - 2, "/s") == 0)
        bare[bytes - 2] = 0;
    return lesson_guess_number(bare, number) && *number > 0 && *number <= MAX_GUESSED_LOAD;
}

/* Truncates the name to the whole UTF-8 characters that fit. */
static void name_set(struct bet *bet, const char *name, size_t bytes)
{
    bet->writer[0] = 0;
    for (bytes = bytes < sizeof bet->name ? bytes : sizeof bet->name - 1;; bytes--) {
        snprintf(bet->name, sizeof bet->name, "%.*s", (int)bytes, name);
        if (!bytes || (((unsigned char)name[bytes] & 0xc0) != 0x80 &&
                       canvas_width(bet->name) <= NAME_COLUMNS))
            return;
    }
}

static bool parse_load_guess(struct bet *bet, const char *words)
{
    size_t name = strcspn(words, " ");
    if (limit_guesses_number(words, &bet->number))
        return true;
    if (strchr("0123456789-", words[0]) || !limit_guesses_number(words + name, &bet->number))
        return false;
    name_set(bet, words, name);
    return true;
}

/* A guess ends at a comma followed by a space, because any other comma groups digits. */
static size_t load_guess_length(const char *words)
{
    size_t length = 0;
    while (words[length] && !(words[length] == ',' && words[length + 1] == ' '))
        length++;
    return length;
}

enum limit_guesses_read limit_guesses_add(struct limit_guesses *guesses, const char *words)
{
    struct limit_guesses more = *guesses;
    for (words += strspn(words, " "); *words; words += strspn(words, ", ")) {
        char one[FIELD_BYTES];
        size_t bytes = load_guess_length(words);
        snprintf(one, sizeof one, "%.*s", (int)bytes, words);
        if (more.count == LIMIT_GUESSES_MAX)
            return LIMIT_GUESSES_TOO_MANY;
        if (!parse_load_guess(&more.at[more.count++], one))
            return LIMIT_GUESSES_NO_NUMBER;
        words += bytes;
    }
    *guesses = more;
    return LIMIT_GUESSES_READ;
}

bool limit_guesses_set(struct limit_guesses *guesses, const char *writer, int64_t number)
{
    struct bet *bet = guesses->at;
    while (bet < guesses->at + guesses->count &&
           chat_names_alike(bet->writer[0] ? bet->writer : bet->name, writer) != 2)
        bet++;
    if (bet == guesses->at + LIMIT_GUESSES_MAX)
        return false;
    guesses->count += bet == guesses->at + guesses->count;
    bet->number = number;
    if (writer[0]) {
        name_set(bet, writer,
                 canvas_width(writer) > NAME_COLUMNS ? strcspn(writer, " ") : strlen(writer));
        snprintf(bet->writer, sizeof bet->writer, "%s", writer);
    }
    return true;
}

const char *limit_guesses_name(const struct limit_guesses *guesses, uint32_t index)
{
    static const char *const letters[LIMIT_GUESSES_MAX] = {"A", "B", "C", "D", "E"};
    return guesses->at[index].name[0] ? guesses->at[index].name : letters[index];
}

static double guess_error_factor(const struct bet *bet, uint64_t limit)
{
    double guess = (double)bet->number, found = (double)limit;
    return guess > found ? guess / found : found / guess;
}

bool limit_guesses_is_nearest(const struct limit_guesses *guesses, uint32_t index, uint64_t limit)
{
    for (uint32_t i = 0; limit && i < guesses->count; i++)
        if (guess_error_factor(&guesses->at[i], limit) <
            guess_error_factor(&guesses->at[index], limit))
            return false;
    return limit > 0;
}
