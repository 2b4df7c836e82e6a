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
    const char *command, *pattern;
} command_patterns[] = {
#define VALUES(command, words) {command, words},
#include "lab/session/share/values.def"
#undef VALUES
};

/* An iterator over the data arguments of a request. */
struct iterator {
    const char *at, *end;
    const char *pattern, *next; /* The command's pattern from values.def, and the position in it. */
};

static const char *find_argument_pattern(struct string command)
{
    for (size_t i = 0; i < sizeof command_patterns / sizeof *command_patterns; i++)
        if (string_is(command, command_patterns[i].command))
            return command_patterns[i].pattern;
    return command_find(command) ? "" : "(v";
}

static struct iterator iterator_begin(const struct external_app_input *input)
{
    const struct iterator none = {.pattern = "", .next = ""};
    struct string command;
    if (input->kind != EXTERNAL_APP_SEND)
        return none;
    struct iterator iterator = {.at = input->packed_args, .end = input->packed_args + input->bytes};
    if (!string_next(&iterator.at, iterator.end, &command))
        return none;
    iterator.pattern = iterator.next = find_argument_pattern(command);
    return iterator;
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
static char next_pattern_letter(struct iterator *iterator, struct string word)
{
    if (*iterator->next == 'o' && is_option(word))
        return 'k';
    iterator->next += *iterator->next == 'o';
    if (*iterator->next == '(')
        iterator->next++;
    else if (*iterator->next == '\0' && strchr(iterator->pattern, '('))
        iterator->next = strchr(iterator->pattern, '(') + 1;
    if (*iterator->next == '\0')
        return 'k';
    return *iterator->next++;
}

static bool iterator_next(struct iterator *iterator, struct string *data)
{
    struct string word;
    while (string_next(&iterator->at, iterator->end, &word)) {
        char letter = next_pattern_letter(iterator, word);
        uint32_t skip = letter == 'x';
        if (letter == 'k' || word.bytes <= skip)
            continue;
        *data = (struct string){word.at + skip, word.bytes - skip};
        return true;
    }
    return false;
}

uint32_t count_data_values(const struct external_app_input *input)
{
    struct iterator iterator = iterator_begin(input);
    struct string data;
    uint32_t count = 0;
    while (iterator_next(&iterator, &data))
        count++;
    return count;
}

/* --- Placeholders ----------------------------------------------------------------------------- */

#define LENGTH_BUCKETS 32u

/* A value that has been seen, identified by two hashes. Its placeholder comes from a counter, so
 * the value cannot be recovered from it. */
struct seen {
    uint64_t hashes[2];
    uint64_t number; /* Sequence number among values of this length, from 1. 0 marks a free slot. */
};

struct values {
    struct seen *seen;
    uint64_t count, capacity; /* The capacity is a power of two. */
    uint64_t numbers[LENGTH_BUCKETS];
};

struct values *values_open(void)
{
    struct values *value_masker = calloc(1, sizeof *value_masker);
    if (value_masker)
        value_masker->seen = calloc(value_masker->capacity = 1024, sizeof *value_masker->seen);
    if (value_masker && value_masker->seen)
        return value_masker;
    free(value_masker);
    return NULL;
}

void values_close(struct values *value_masker)
{
    if (value_masker)
        free(value_masker->seen);
    free(value_masker);
}

static struct seen *find_seen_value(const struct values *value_masker, const uint64_t hashes[2])
{
    uint64_t slot = hashes[0] & (value_masker->capacity - 1);
    while (value_masker->seen[slot].number != 0 &&
           memcmp(value_masker->seen[slot].hashes, hashes, sizeof value_masker->seen->hashes) != 0)
        slot = (slot + 1) & (value_masker->capacity - 1);
    return &value_masker->seen[slot];
}

static void grow_seen_table(struct values *value_masker)
{
    struct values old = *value_masker;
    value_masker->capacity *= 2;
    value_masker->seen = xcalloc(value_masker->capacity, sizeof *value_masker->seen);
    for (uint64_t i = 0; i < old.capacity; i++)
        if (old.seen[i].number != 0)
            *find_seen_value(value_masker, old.seen[i].hashes) = old.seen[i];
    free(old.seen);
}

static uint64_t value_sequence_number(struct values *value_masker, struct string data)
{
    uint64_t hashes[2] = {hash_add_bytes(HASH_START, data.at, data.bytes), data.bytes};
    for (uint32_t i = 0; i < data.bytes; i++) {
        hashes[1] = (hashes[1] + (unsigned char)data.at[i] + 1) * 6364136223846793005u;
        hashes[1] ^= hashes[1] >> 29;
    }
    if (value_masker->count * 2 >= value_masker->capacity)
        grow_seen_table(value_masker);
    struct seen *seen = find_seen_value(value_masker, hashes);
    if (seen->number == 0) {
        uint32_t length = data.bytes < LENGTH_BUCKETS ? data.bytes : 0;
        *seen = (struct seen){{hashes[0], hashes[1]}, ++value_masker->numbers[length]};
        value_masker->count++;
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
static void mask_data_value(struct values *value_masker, struct string data)
{
    uint64_t rest = value_sequence_number(value_masker, data) - 1;
    char *to; /* data.at points into a writable copy. */
    memcpy(&to, &data.at, sizeof to);
    bool number = is_number(data);
    bool is_multi_digit = data.bytes > 1;
    for (uint32_t i = data.bytes; i-- > 0;) {
        if (!number) {
            to[i] = (char)('a' + rest % 26);
            rest /= 26;
        } else if (to[i] >= '0' && to[i] <= '9') {
            bool first = i == 0 || to[i - 1] == '-';
            to[i] = (char)(first && is_multi_digit ? '1' + rest % 9 : '0' + rest % 10);
            rest /= first ? 9 : 10;
        }
    }
}

char *value_masker_apply(struct values *value_masker, struct external_app_input *input)
{
    if (count_data_values(input) == 0)
        return NULL;
    char *copy = malloc(input->bytes);
    struct string data;
    if (!copy)
        abort(); /* Otherwise the data would be shared. */
    memcpy(copy, input->packed_args, input->bytes);
    input->packed_args = copy;
    for (struct iterator iterator = iterator_begin(input); iterator_next(&iterator, &data);)
        mask_data_value(value_masker, data);
    return copy;
}
