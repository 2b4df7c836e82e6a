/*
 * Implements sockets_host.h for Linux, and reads the keepalive state of the app's sockets from
 * /proc/net/tcp and tcp6.
 */
#include "lab/tui/term/sockets_host.h"

#include <netinet/in.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <sys/socket.h>
#include <sys/timerfd.h>
#include <unistd.h>

#include <linux/tcp.h>

#include "lab/tui/term/sockets.h"

#define ESTABLISHED     1u
#define TIMER_KEEPALIVE 2u

const bool host_can_stop_listening = true;

int host_timer_open(void)
{
    return timerfd_create(CLOCK_MONOTONIC, TFD_NONBLOCK | TFD_CLOEXEC);
}

void host_timer_set(int timer, uint64_t due_ns)
{
    struct itimerspec when = {.it_value = {.tv_sec = (time_t)(due_ns / 1000000000),
                                           .tv_nsec = (long)(due_ns % 1000000000)}};
    timerfd_settime(timer, TFD_TIMER_ABSTIME, &when, NULL);
}

/* Identifies a socket as the table does, with the app's own end first. */
struct ends {
    uint32_t address;
    uint16_t port, other_port;
};

struct peer_query {
    struct ends endpoints;
    struct peer *peer;
};

static int compare_endpoints(const void *a, const void *b)
{
    return memcmp(a, b, sizeof(struct ends));
}

static bool get_endpoints(int descriptor, struct ends *endpoints)
{
    struct sockaddr_in local = {0}, remote = {0};
    socklen_t local_bytes = sizeof local, remote_bytes = sizeof remote;
    if (getsockname(descriptor, (struct sockaddr *)&local, &local_bytes) != 0 ||
        getpeername(descriptor, (struct sockaddr *)&remote, &remote_bytes) != 0)
        return false;
    *endpoints =
        (struct ends){remote.sin_addr.s_addr, ntohs(remote.sin_port), ntohs(local.sin_port)};
    return true;
}

/* The fields of a row such as "7: 0100007F:D2F0 0100007F:3FFB 01 00000000:00000000 02:00000B54
 * ...", all in hexadecimal. Only the last eight digits of an IPv6 address are used, because Java
 * uses IPv4-mapped addresses. */
enum { ROW, ADDRESS, PORT, OTHER, OTHER_PORT, STATE, UNSENT, UNREAD, TIMER_KIND, TICKS, FIELDS };

static bool parse_socket_row(const char *row, uint32_t fields[FIELDS])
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

static void read_socket_table(const char *path, const struct peer_query *peer_query, uint32_t count)
{
    const uint64_t tick_ns = 1000000000u / (uint64_t)sysconf(_SC_CLK_TCK);
    char row[512];
    uint32_t fields[FIELDS];
    FILE *table = fopen(path, "re");
    if (!table)
        return;
    while (fgets(row, sizeof row, table)) {
        if (!parse_socket_row(row, fields) || fields[STATE] != ESTABLISHED)
            continue;
        const struct ends endpoints = {fields[ADDRESS], (uint16_t)fields[PORT],
                                       (uint16_t)fields[OTHER_PORT]};
        const struct peer_query *found =
            bsearch(&endpoints, peer_query, count, sizeof *peer_query, compare_endpoints);
        bool has_keepalive = fields[TIMER_KIND] == TIMER_KEEPALIVE;
        if (!found)
            continue;
        found->peer->keepalive = has_keepalive ? PEER_KEEPALIVE : PEER_NO_KEEPALIVE;
        found->peer->timer_ns = has_keepalive ? fields[TICKS] * tick_ns : 0;
    }
    fclose(table);
}

void sockets_peers(struct sockets *sockets, struct peer *peers, uint32_t count)
{
    struct peer_query peer_query[SOCKETS_MAX];
    uint32_t known = 0;
    for (uint32_t i = 0; i < count; i++) {
        peers[i] = (struct peer){.number = peers[i].number, .keepalive = PEER_UNKNOWN};
        if (known < SOCKETS_MAX &&
            get_endpoints(sockets_connection_descriptor(sockets, peers[i].number),
                          &peer_query[known].endpoints))
            peer_query[known++].peer = &peers[i];
    }
    if (known == 0)
        return;
    qsort(peer_query, known, sizeof *peer_query, compare_endpoints);
    read_socket_table("/proc/net/tcp", peer_query, known);
    read_socket_table("/proc/net/tcp6", peer_query, known);
}

uint32_t sockets_segments(struct sockets *sockets, uint32_t number)
{
    struct tcp_info info = {0};
    socklen_t bytes = sizeof info;
    getsockopt(sockets_connection_descriptor(sockets, number), IPPROTO_TCP, TCP_INFO, &info,
               &bytes);
    return info.tcpi_segs_in;
}
