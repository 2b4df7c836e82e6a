/* Evaluates a location's regular expression, as far as POSIX has the same syntax as PCRE. */
#include <regex.h>
#include <string.h>

#include "lab/tools/import/formats/nginx/nginx.h"
#include "sim/nginx_conf/values.h"

#define NGINX_REGEX_BYTES 512
/* regcomp copies a subpattern for each +, so nested ones take exponential time. */
#define NGINX_REGEX_REPEATS_MAX 6u

/* Returns false if the pattern needs a feature that only PCRE has. */
static bool nginx_regex_translate(const char *at, struct text *posix)
{
    unsigned repeats = 0;
    for (bool is_in_set = false; *at; at++) {
        if (*at == '\\' && (is_in_set || !at[1]))
            return false;
        if (*at == '\\' && at[1] == 'd') {
            text_add(posix, "[0-9]");
            at++;
        } else if (*at == '\\' && at[1] == 'w') {
            text_add(posix, "[A-Za-z0-9_]");
            at++;
        } else if (*at == '\\') {
            if (!strchr(".-/+*?()[]|^$\\", *++at))
                return false;
            text_printf(posix, "%s%c", strchr("-/", *at) ? "" : "\\", *at);
        } else if (!is_in_set && str_after_prefix(at, "(?:")) {
            text_add_char(posix, '(');
            at += 2;
        } else if (!is_in_set && (*at == '{' || str_after_prefix(at, "(?"))) {
            return false;
        } else {
            is_in_set = *at == '[' || (is_in_set && *at != ']');
            repeats += *at == '+';
            text_add_char(posix, *at);
        }
    }
    return !posix->cut && repeats <= NGINX_REGEX_REPEATS_MAX;
}

static bool nginx_regex_compile(const struct nginx_directive *location, regex_t *regex)
{
    const char *pattern;
    int flags = REG_EXTENDED | REG_NOSUB;
    nginx_parse_location(location, &pattern);
    if (str_after_prefix(nginx_directive_word(location, 1), "~*"))
        flags |= REG_ICASE;
    if (location->count == 2) /* The modifier and the pattern are one word. */
        pattern += 1 + ((flags & REG_ICASE) != 0);

    char posix[NGINX_REGEX_BYTES];
    return nginx_regex_translate(pattern, &TEXT_CLEARED(posix)) &&
           regcomp(regex, posix, flags) == 0;
}

bool nginx_regex_is_supported(const struct nginx_directive *location)
{
    regex_t regex;
    if (!nginx_regex_compile(location, &regex))
        return false;
    regfree(&regex);
    return true;
}

bool nginx_regex_matches(const struct nginx_directive *location, const char *path)
{
    regex_t regex;
    if (!nginx_regex_compile(location, &regex))
        return false;

    const bool is_match = regexec(&regex, path, 0, NULL, 0) == 0;
    regfree(&regex);
    return is_match;
}
