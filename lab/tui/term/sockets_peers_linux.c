/* Reads the keepalive state of the app's sockets from /proc/net/tcp and tcp6. See sockets.h. */
#include <netinet/in.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <sys/socket.h>
#include <unistd.h>

#include <linux/tcp.h>

#include "lab/tui/term/sockets_state.h"

#define ESTABLISHED     1u
#define TIMER_KEEPALIVE 2u

/* Identifies a socket as the table does, with the app's own end first. */
struct ends {
    uint32_t address;
    uint16_t port, other_port;
};

struct wanted {
    struct ends ends;
    struct peer *peer;
};

static int by_ends(const void *a, const void *b)
{
    return memcmp(a, b, sizeof(struct ends));
}

static int descriptor_of(const struct sockets *sockets, uint32_t number)
{
    return number == 0 || number > SOCKETS_MAX ? -1 : sockets->connections[number - 1].descriptor;
}

static bool ends_of(int descriptor, struct ends *ends)
{
    struct sockaddr_in ours = {0}, theirs = {0};
    socklen_t our_bytes = sizeof ours, their_bytes = sizeof theirs;
    if (getsockname(descriptor, (struct sockaddr *)&ours, &our_bytes) != 0 ||
        getpeername(descriptor, (struct sockaddr *)&theirs, &their_bytes) != 0)
        return false;
    *ends = (struct ends){theirs.sin_addr.s_addr, ntohs(theirs.sin_port), ntohs(ours.sin_port)};
    return true;
}

/* The fields of a row such as "7: 0100007F:D2F0 0100007F:3FFB 01 00000000:00000000 02:00000B54
 * ...", all in hexadecimal. Only the last eight digits of an IPv6 address are used, because Java
 * uses IPv4-mapped addresses. */
enum { ROW, ADDRESS, PORT, OTHER, OTHER_PORT, STATE, UNSENT, UNREAD, TIMER_KIND, TICKS, FIELDS };

static bool row_read(const char *row, uint32_t fields[FIELDS])
{
    for (int i = 0; i < FIELDS; i++) {
        row += strspn(row, " :");
        size_t digits = strspn(row, "0123456789ABCDEF");
        if (digits == 0)
            return false;
        fields[i] = (uint32_t)strtoul(digits > 8 ? row + digits - 8 : row, NULL, 16);
        row += digits;
    }
    return true;
}

static void table_read(const char *path, const struct wanted *wanted, uint32_t count)
{
    const uint64_t tick_ns = 1000000000u / (uint64_t)sysconf(_SC_CLK_TCK);
    char row[512];
    uint32_t fields[FIELDS];
    FILE *table = fopen(path, "re");
    if (!table)
        return;
    while (fgets(row, sizeof row, table)) {
        if (!row_read(row, fields) || fields[STATE] != ESTABLISHED)
            continue;
        const struct ends ends = {fields[ADDRESS], (uint16_t)fields[PORT],
                                  (uint16_t)fields[OTHER_PORT]};
        const struct wanted *found = bsearch(&ends, wanted, count, sizeof *wanted, by_ends);
        bool timed = fields[TIMER_KIND] == TIMER_KEEPALIVE;
        if (!found)
            continue;
        found->peer->keepalive = timed ? PEER_KEEPALIVE : PEER_NO_KEEPALIVE;
        found->peer->timer_ns = timed ? fields[TICKS] * tick_ns : 0;
    }
    fclose(table);
}

void sockets_peers(struct sockets *sockets, struct peer *peers, uint32_t count)
{
    struct wanted wanted[SOCKETS_MAX];
    uint32_t known = 0;
    for (uint32_t i = 0; i < count; i++) {
        peers[i] = (struct peer){.number = peers[i].number, .keepalive = PEER_UNSEEN};
        if (known < SOCKETS_MAX &&
            ends_of(descriptor_of(sockets, peers[i].number), &wanted[known].ends))
            wanted[known++].peer = &peers[i];
    }
    if (known == 0)
        return;
    qsort(wanted, known, sizeof *wanted, by_ends);
    table_read("/proc/net/tcp", wanted, known);
    table_read("/proc/net/tcp6", wanted, known);
}

uint32_t sockets_segments(struct sockets *sockets, uint32_t number)
{
    struct tcp_info info = {0};
    socklen_t bytes = sizeof info;
    getsockopt(descriptor_of(sockets, number), IPPROTO_TCP, TCP_INFO, &info, &bytes);
    return info.tcpi_segs_in;
}
