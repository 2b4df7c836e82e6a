/* Parses the address in a link, and extracts one from pasted text. */
#include "lab/base/paths/address.h"
#include "lab/base/words/words.h"

#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <unistd.h>

bool address_is_link(const char *argument)
{
    const char *scheme = strstr(argument, "://");
    bool is_url = scheme && argument + strspn(argument, "abcdefghijklmnopqrstuvwxyz") == scheme;
    return (argument[0] == '#' || is_url) && access(argument, F_OK) != 0;
}

char address_decode_byte(const char **at, const char *end)
{
    const char *first = (*at)++;
    if (*first != '%' || end - first < 3 || hex_digit(first[1]) < 0 || hex_digit(first[2]) < 0)
        return *first;
    *at += 2;
    return (char)(hex_digit(first[1]) * 16 + hex_digit(first[2]));
}

/* Finds the `&` that ends a parameter. Some programs percent-encode the `&` too. */
static const char *address_parameter_end(const char *at, const char *end, const char **next)
{
    for (*next = at; *next < end; at = *next)
        if (address_decode_byte(next, end) == '&')
            return at;
    return end;
}

static void parse_address_parameter(const char *at, const char *end, struct address *address)
{
    char parameter[ADDRESS_LIST_BYTES] = "";
    for (size_t used = 0; at < end && used + 1 < sizeof parameter; used++) {
        char byte = address_decode_byte(&at, end);
        parameter[used] = (char)(byte >= 'A' && byte <= 'Z' ? byte - 'A' + 'a' : byte ? byte : '.');
        if (strcmp(parameter, "run=") == 0) {
            address->run = at;
            address->run_bytes = (size_t)(end - at);
            return;
        }
    }
    bool is_korean = strcmp(parameter, "lang=ko") == 0;
    if (is_korean || strcmp(parameter, "lang=en") == 0) {
        address->language = is_korean ? LANGUAGE_KO : LANGUAGE_EN;
        address->language_told = true;
    } else if (strncmp(parameter, "meeting=", 8) == 0) {
        address->meets = true;
        snprintf(address->lessons, sizeof address->lessons, "%s", parameter + 8);
    } else if (strncmp(parameter, "explore=", 8) == 0) {
        snprintf(address->explore, sizeof address->explore, "%s", parameter + 8);
    } else if (strncmp(parameter, "drill=", 6) == 0) {
        snprintf(address->drill, sizeof address->drill, "%.47s", parameter + 6);
    } else if (strncmp(parameter, "compare=", 8) == 0) {
        snprintf(address->compare, sizeof address->compare, "%.31s", parameter + 8);
    } else if (strncmp(parameter, "v=", 2) == 0) {
        int digits = (int)strspn(parameter + 2, "0123456789.");
        /* Drop the period of a sentence that ends with the link. */
        digits -= digits && parameter[1 + digits] == '.';
        snprintf(address->version, sizeof address->version, "%.*s", digits < 20 ? digits : 20,
                 parameter + 2);
    } else if (strncmp(parameter, "seed=", 5) == 0) {
        address->seed = strtoull(parameter + 5, NULL, 10);
    } else if (strncmp(parameter, "step=", 5) == 0) {
        snprintf(address->step, sizeof address->step, "%.11s", parameter + 5);
    } else if (strncmp(parameter, "list=", 5) == 0) {
        snprintf(address->list, sizeof address->list, "%.11s", parameter + 5);
    } else if (strncmp(parameter, "part=", 5) == 0) {
        address->part = (uint32_t)strtoul(parameter + 5, NULL, 10);
    } else if (strncmp(parameter, "question=", 9) == 0) {
        address->question = (uint32_t)strtoul(parameter + 9, NULL, 10);
    } else if (strncmp(parameter, "round=", 6) == 0) {
        address->round = (uint32_t)strtoul(parameter + 6, NULL, 10);
    } else if (strncmp(parameter, "tour=", 5) == 0) {
        snprintf(address->tour, sizeof address->tour, "%.31s", parameter + 5);
    } else if (strncmp(parameter, "stop=", 5) == 0) {
        address->stop = (uint32_t)strtoul(parameter + 5, NULL, 10);
    } else if (strncmp(parameter, "level=", 6) == 0) {
        address->level = (uint32_t)strtoul(parameter + 6, NULL, 10);
    } else if (strncmp(parameter, "changes=", 8) == 0) {
        address->has_changes = true;
        snprintf(address->changes, sizeof address->changes, "%s", parameter + 8);
    } else if (strcmp(parameter, "embed") == 0) {
        address->embed = true;
    } else if (!address->name[0] && !strchr(parameter, '=')) {
        memcpy(address->name, parameter, sizeof address->name - 1);
    }
}

void address_read(const char *link, struct address *address)
{
    const char *hash = strchr(link, '#'), *end = link + strlen(link), *next;
    *address = (struct address){0};
    for (const char *at = hash ? hash + 1 : end; at < end; at = next)
        parse_address_parameter(at, address_parameter_end(at, end, &next), address);
}

char *address_content_path(const struct address *address, enum shelf *category)
{
    return address->name[0] ? content_paths_look_up(address->name, category) : NULL;
}

bool address_extract(struct text *to, const char *pasted, size_t bytes)
{
    const char *end = pasted + bytes;
    for (const char *start = pasted; (start = memchr(start, '#', (size_t)(end - start))); start++) {
        const char *last = start;
        /* A command quotes its address, and Markdown and sentences put punctuation after it. */
        while (last + 1 < end && last[1] > ' ' && last[1] <= '~' && !strchr("#'\"`<>()", last[1]))
            last++;
        while (*last == '.' || *last == ',')
            last--;
        if (last > start) {
            text_add_bytes(to, start, (size_t)(last + 1 - start));
            return !to->cut;
        }
    }
    return false;
}
