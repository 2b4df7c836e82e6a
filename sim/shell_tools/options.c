/* Parses the options and arguments of the shell tools. */
#include "sim/shell_tools/internal.h"

/* Returns the letter of a long option, or 0 if it is unknown. */
static char long_option_letter(const char *long_options, const char *name, size_t bytes)
{
    char word[40];
    while (text_list_next(&long_options, word, sizeof word))
        if (strlen(word) == bytes + 2 && strncmp(word, name, bytes) == 0)
            return word[bytes + 1];
    return 0;
}

bool shell_parse_options(const struct command *args, const char *letters, const char *long_options,
                         struct shell_options *options)
{
    *options = (struct shell_options){0};
    for (unsigned i = 1; i < args->count; i++) {
        const char *at = command_word(args, i);
        if (at[0] != '-' || at[1] == 0) {
            options->operands[options->operand_count++] = at;
            continue;
        }
        for (bool is_long = *++at == '-'; *at != 0;) {
            size_t bytes = is_long ? strcspn(at, "=") : 1;
            char letter =
                (char)(is_long ? long_option_letter(long_options, at + 1, bytes - 1) : *at);
            const char *spec = letter == 0 || letter == ':' ? NULL : strchr(letters, letter);
            at += bytes + (is_long && at[bytes] == '=');
            if (spec == NULL || (spec[1] == ':' && *at == 0 && i + 1 == args->count))
                return false;
            options->values[(unsigned char)letter] = spec[1] != ':' ? ""
                                                     : *at != 0     ? at
                                                                    : command_word(args, ++i);
            if (spec[1] == ':')
                options->arguments[options->argument_count++] =
                    (struct shell_argument){letter, options->values[(unsigned char)letter]};
            if (spec[1] == ':' || is_long)
                break;
        }
    }
    return true;
}

bool shell_parse_number(const char *word, uint64_t max_value, uint64_t *number)
{
    if (word == NULL)
        return true;
    const char *end = str_read_number(word, max_value, number);
    return end != NULL && *end == 0 && end - word <= 18;
}

bool shell_parse_seconds(const char *word, uint64_t *time_ns)
{
    uint64_t sum_ns = 0, unit_ns = 0; /* Value of the next decimal place. */
    bool has_point = false;
    for (const char *at = word; at != NULL && *at != 0; at++) {
        uint64_t digit = (uint64_t)(*at - '0');
        if (*at == '.' && !has_point) {
            has_point = true;
            unit_ns = SECOND_NS;
        } else if (digit > 9 || sum_ns > 86400 * SECOND_NS) {
            return false;
        } else {
            unit_ns /= 10;
            sum_ns = has_point ? sum_ns + digit * unit_ns : sum_ns * 10 + digit * SECOND_NS;
        }
    }
    if (sum_ns != 0)
        *time_ns = sum_ns;
    return true;
}

bool shell_contains_any(const char *words, const char *list)
{
    while (*list != 0) {
        char alternative[48];
        text_add_bytes(&TEXT(alternative), list, strcspn(list, "|"));
        if (strstr(words, alternative) != NULL)
            return true;
        list += strcspn(list, "|");
        list += *list == '|';
    }
    return false;
}
