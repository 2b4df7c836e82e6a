/* The signs are printed one by one at the row's start; a cursor report then says the width of each.
 */
#include "lab/tui/term/probe.h"

#include <stdbool.h>
#include <stdint.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <sys/select.h>
#include <unistd.h>

#include "lab/tui/canvas/grapheme.h"
#include "lab/tui/term/wall_clock.h"

/* Reads "ESC [ row ; column R" out of what else is typed. */
struct listening {
    char held[24]; /* a report that is not complete yet */
    size_t held_count;
    unsigned reports; /* one for each sign, in their order */
    struct probe *probe;
};

static void keep_typed(struct listening *listening, const char *bytes, size_t count)
{
    struct probe *probe = listening->probe;
    for (size_t i = 0; i < count && probe->typed_count < probe->typed_bytes; i++)
        probe->typed[probe->typed_count++] = bytes[i];
}

/* The color report stays among the typed bytes, because the key decoder drops it anyway. */
static void find_color(struct probe *probe)
{
    static const char start[] = "\033]11;";
    const size_t length = sizeof start - 1;
    for (size_t i = 0; i + length < probe->typed_count; i++)
        if (memcmp(probe->typed + i, start, length) == 0)
            snprintf(probe->color, sizeof probe->color, "%.*s",
                     (int)(probe->typed_count - i - length), probe->typed + i + length);
}

static bool may_go_on(const struct listening *listening, char byte)
{
    if (listening->held_count == 0)
        return byte == '\033';
    if (listening->held_count == 1)
        return byte == '[';
    return ((byte >= '0' && byte <= '9') || byte == ';') &&
           listening->held_count < sizeof listening->held - 1;
}

static void take_report(struct listening *listening)
{
    listening->held[listening->held_count] = '\0';
    const char *column = strchr(listening->held, ';');
    if (listening->reports < GRAPHEME_SIGNS && (!column || strcmp(column, ";2") != 0))
        listening->probe->wide |= (uint64_t)1 << listening->reports;
    listening->reports++;
    listening->held_count = 0;
}

static void listen_to(struct listening *listening, char byte)
{
    if (byte == 'R' && listening->held_count > 2) {
        take_report(listening);
        return;
    }
    if (listening->held_count > 0 && !may_go_on(listening, byte)) {
        keep_typed(listening, listening->held, listening->held_count);
        listening->held_count = 0;
    }
    if (may_go_on(listening, byte))
        listening->held[listening->held_count++] = byte;
    else
        keep_typed(listening, &byte, 1);
}

/* Terminals answer in order, so nobody waits for a color report that never comes. */
static void ask(int output, bool asks_color)
{
    char question[GRAPHEME_SIGNS * 16];
    size_t length =
        (size_t)snprintf(question, sizeof question, "%s", asks_color ? "\033]11;?\033\\" : "");
    for (int i = 0; i < GRAPHEME_SIGNS; i++)
        length += (size_t)snprintf(question + length, sizeof question - length, "\r%s\033[6n",
                                   grapheme_signs[i].sign);
    length += (size_t)snprintf(question + length, sizeof question - length, "\r\033[K");
    for (size_t sent = 0; sent < length;) {
        ssize_t count = write(output, question + sent, length - sent);
        if (count <= 0)
            return; /* then nothing answers */
        sent += (size_t)count;
    }
}

/* This uses select(), because poll() refuses /dev/tty on macOS. */
static bool is_readable(int input, uint64_t deadline_ns)
{
    fd_set readable;
    int64_t left_us = (int64_t)(deadline_ns - wall_ns()) / 1000;
    struct timeval timeout = {(time_t)(left_us / 1000000), (suseconds_t)(left_us % 1000000)};
    if (input >= FD_SETSIZE || left_us <= 0)
        return false;
    FD_ZERO(&readable);
    FD_SET(input, &readable);
    return select(input + 1, &readable, NULL, NULL, &timeout) > 0;
}

bool probe_terminal(int input, int output, struct probe *probe)
{
    struct listening listening = {.probe = probe};
    ask(output, probe->asks_color);
    const char *setting = getenv("OUTAGE_PROBE_MS");
    uint64_t timeout_ns = (setting ? strtoull(setting, NULL, 10) : 100) * 1000000;
    uint64_t deadline_ns = wall_ns() + timeout_ns;
    while (listening.reports < GRAPHEME_SIGNS && is_readable(input, deadline_ns)) {
        char answer[256];
        unsigned before = listening.reports;
        ssize_t got = read(input, answer, sizeof answer);
        if (got <= 0)
            break;
        for (ssize_t i = 0; i < got; i++)
            listen_to(&listening, answer[i]);
        if (listening.reports > before) /* someone who types is not an answer */
            deadline_ns = wall_ns() + timeout_ns;
    }
    keep_typed(&listening, listening.held, listening.held_count);
    find_color(probe);
    return listening.reports > 0;
}
