/* Counts or masks the data values in an app's requests. See values.h. */
#include "lab/session/share/values.h"

#include <stdlib.h>
#include <string.h>

#include "lab/base/files/alloc.h"
#include "sim/net/redis_string.h"
#include "sim/redis/commands/query.h"
#include "sim/engine/hash.h"

/* --- Finding the data arguments --------------------------------------------------------------- */

static const struct {
    const char *command, *words;
} rows[] = {
#define VALUES(command, words) {command, words},
#include "lab/session/share/values.def"
#undef VALUES
};

/* An iterator over the data arguments of a request. */
struct walk {
    const char *at, *end;
    const char *words, *next; /* The command's pattern from values.def, and the position in it. */
};

static const char *find_argument_pattern(struct string command)
{
    for (size_t i = 0; i < sizeof rows / sizeof *rows; i++)
        if (string_is(command, rows[i].command))
            return rows[i].words;
    return command_find(command) ? "" : "(v";
}

static struct walk walk_begin(const struct external_app_input *input)
{
    const struct walk none = {.words = "", .next = ""};
    struct string command;
    if (input->kind != EXTERNAL_APP_SENDS)
        return none;
    struct walk walk = {.at = input->words, .end = input->words + input->bytes};
    if (!string_next(&walk.at, walk.end, &command))
        return none;
    walk.words = walk.next = find_argument_pattern(command);
    return walk;
}

static bool is_option(struct string word)
{
    static const char *const options[] = {"NX", "XX", "GT", "LT", "CH", "INCR"};
    for (size_t i = 0; i < sizeof options / sizeof *options; i++)
        if (string_is(word, options[i]))
            return true;
    return false;
}

/* Returns the pattern letter that applies to the next argument. */
static char next_pattern_letter(struct walk *walk, struct string word)
{
    if (*walk->next == 'o' && is_option(word))
        return 'k';
    walk->next += *walk->next == 'o';
    if (*walk->next == '(')
        walk->next++;
    else if (*walk->next == '\0' && strchr(walk->words, '('))
        walk->next = strchr(walk->words, '(') + 1;
    if (*walk->next == '\0')
        return 'k';
    return *walk->next++;
}

static bool walk_next(struct walk *walk, struct string *data)
{
    struct string word;
    while (string_next(&walk->at, walk->end, &word)) {
        char letter = next_pattern_letter(walk, word);
        uint32_t skip = letter == 'x';
        if (letter == 'k' || word.bytes <= skip)
            continue;
        *data = (struct string){word.at + skip, word.bytes - skip};
        return true;
    }
    return false;
}

uint32_t values_count(const struct external_app_input *input)
{
    struct walk walk = walk_begin(input);
    struct string data;
    uint32_t count = 0;
    while (walk_next(&walk, &data))
        count++;
    return count;
}

/* --- Placeholders ----------------------------------------------------------------------------- */

#define LENGTHS 32u

/* A value that has been seen, identified by two hashes. Its placeholder comes from a counter, so
 * the value cannot be recovered from it. */
struct seen {
    uint64_t hashes[2];
    uint64_t number; /* Sequence number among values of this length, from 1. 0 marks a free slot. */
};

struct values {
    struct seen *seen;
    uint64_t count, capacity; /* The capacity is a power of two. */
    uint64_t numbers[LENGTHS];
};

struct values *values_open(void)
{
    struct values *values = calloc(1, sizeof *values);
    if (values)
        values->seen = calloc(values->capacity = 1024, sizeof *values->seen);
    if (values && values->seen)
        return values;
    free(values);
    return NULL;
}

void values_close(struct values *values)
{
    if (values)
        free(values->seen);
    free(values);
}

static struct seen *seen_find(const struct values *values, const uint64_t hashes[2])
{
    uint64_t slot = hashes[0] & (values->capacity - 1);
    while (values->seen[slot].number != 0 &&
           memcmp(values->seen[slot].hashes, hashes, sizeof values->seen->hashes) != 0)
        slot = (slot + 1) & (values->capacity - 1);
    return &values->seen[slot];
}

static void seen_grow(struct values *values)
{
    struct values old = *values;
    values->capacity *= 2;
    values->seen = xcalloc(values->capacity, sizeof *values->seen);
    for (uint64_t i = 0; i < old.capacity; i++)
        if (old.seen[i].number != 0)
            *seen_find(values, old.seen[i].hashes) = old.seen[i];
    free(old.seen);
}

static uint64_t value_sequence_number(struct values *values, struct string data)
{
    uint64_t hashes[2] = {hash_add_bytes(HASH_START, data.at, data.bytes), data.bytes};
    for (uint32_t i = 0; i < data.bytes; i++) {
        hashes[1] = (hashes[1] + (unsigned char)data.at[i] + 1) * 6364136223846793005u;
        hashes[1] ^= hashes[1] >> 29;
    }
    if (values->count * 2 >= values->capacity)
        seen_grow(values);
    struct seen *seen = seen_find(values, hashes);
    if (seen->number == 0) {
        uint32_t length = data.bytes < LENGTHS ? data.bytes : 0;
        *seen = (struct seen){{hashes[0], hashes[1]}, ++values->numbers[length]};
        values->count++;
    }
    return seen->number;
}

/* Returns true for a decimal number such as -12.50, whose digits are replaced by other digits. */
static bool is_number(struct string data)
{
    uint32_t digits = 0, points = 0;
    for (uint32_t i = 0; i < data.bytes; i++) {
        char c = data.at[i];
        digits += c >= '0' && c <= '9';
        points += c == '.';
        if ((c < '0' || c > '9') && c != '.' && !(c == '-' && i == 0))
            return false;
    }
    return digits > 0 && points < 2;
}

/* Overwrites the value with its sequence number, right-aligned and written in the letters a-z
 * or, for a number, in digits. */
static void mask_data_value(struct values *values, struct string data)
{
    uint64_t rest = value_sequence_number(values, data) - 1;
    char *to; /* data.at points into a writable copy. */
    memcpy(&to, &data.at, sizeof to);
    bool number = is_number(data);
    bool longer = data.bytes > 1;
    for (uint32_t i = data.bytes; i-- > 0;) {
        if (!number) {
            to[i] = (char)('a' + rest % 26);
            rest /= 26;
        } else if (to[i] >= '0' && to[i] <= '9') {
            bool first = i == 0 || to[i - 1] == '-';
            to[i] = (char)(first && longer ? '1' + rest % 9 : '0' + rest % 10);
            rest /= first ? 9 : 10;
        }
    }
}

char *values_hide(struct values *values, struct external_app_input *input)
{
    if (values_count(input) == 0)
        return NULL;
    char *copy = malloc(input->bytes);
    struct string data;
    if (!copy)
        abort(); /* Otherwise the data would be shared. */
    memcpy(copy, input->words, input->bytes);
    input->words = copy;
    for (struct walk walk = walk_begin(input); walk_next(&walk, &data);)
        mask_data_value(values, data);
    return copy;
}
