/* Parses the address in a link, and extracts one from pasted text. */
#include "lab/base/paths/address.h"
#include "lab/base/words/words.h"

#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <unistd.h>

bool address_is_link(const char *word)
{
    const char *scheme = strstr(word, "://");
    bool url = scheme && word + strspn(word, "abcdefghijklmnopqrstuvwxyz") == scheme;
    return (word[0] == '#' || url) && access(word, F_OK) != 0;
}

char address_byte(const char **at, const char *end)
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
        if (address_byte(next, end) == '&')
            return at;
    return end;
}

static void parse_address_parameter(const char *at, const char *end, struct address *address)
{
    char words[ADDRESS_LIST_BYTES] = "";
    for (size_t used = 0; at < end && used + 1 < sizeof words; used++) {
        char byte = address_byte(&at, end);
        words[used] = (char)(byte >= 'A' && byte <= 'Z' ? byte - 'A' + 'a' : byte ? byte : '.');
        if (strcmp(words, "run=") == 0) {
            address->run = at;
            address->run_bytes = (size_t)(end - at);
            return;
        }
    }
    bool ko = strcmp(words, "lang=ko") == 0;
    if (ko || strcmp(words, "lang=en") == 0) {
        address->language = ko ? LANGUAGE_KO : LANGUAGE_EN;
        address->language_told = true;
    } else if (strncmp(words, "meeting=", 8) == 0) {
        address->meets = true;
        snprintf(address->lessons, sizeof address->lessons, "%s", words + 8);
    } else if (strncmp(words, "explore=", 8) == 0) {
        snprintf(address->explore, sizeof address->explore, "%s", words + 8);
    } else if (strncmp(words, "compare=", 8) == 0) {
        snprintf(address->compare, sizeof address->compare, "%.31s", words + 8);
    } else if (strncmp(words, "v=", 2) == 0) {
        int digits = (int)strspn(words + 2, "0123456789.");
        /* Drop the period of a sentence that ends with the link. */
        digits -= digits && words[1 + digits] == '.';
        snprintf(address->version, sizeof address->version, "%.*s", digits < 20 ? digits : 20,
                 words + 2);
    } else if (strncmp(words, "seed=", 5) == 0) {
        address->seed = strtoull(words + 5, NULL, 10);
    } else if (strncmp(words, "step=", 5) == 0) {
        snprintf(address->step, sizeof address->step, "%.11s", words + 5);
    } else if (strncmp(words, "list=", 5) == 0) {
        snprintf(address->list, sizeof address->list, "%.11s", words + 5);
    } else if (strncmp(words, "part=", 5) == 0) {
        address->part = (uint32_t)strtoul(words + 5, NULL, 10);
    } else if (strncmp(words, "question=", 9) == 0) {
        address->question = (uint32_t)strtoul(words + 9, NULL, 10);
    } else if (strncmp(words, "round=", 6) == 0) {
        address->round = (uint32_t)strtoul(words + 6, NULL, 10);
    } else if (strncmp(words, "stop=", 5) == 0) {
        address->stop = (uint32_t)strtoul(words + 5, NULL, 10);
    } else if (strcmp(words, "embed") == 0) {
        address->embed = true;
    } else if (!address->name[0] && !strchr(words, '=')) {
        memcpy(address->name, words, sizeof address->name - 1);
    }
}

void address_read(const char *word, struct address *address)
{
    const char *hash = strchr(word, '#'), *end = word + strlen(word), *next;
    *address = (struct address){0};
    for (const char *at = hash ? hash + 1 : end; at < end; at = next)
        parse_address_parameter(at, address_parameter_end(at, end, &next), address);
}

char *address_content_path(const struct address *address, enum shelf *shelf)
{
    return address->name[0] ? content_paths_look_up(address->name, shelf) : NULL;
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
