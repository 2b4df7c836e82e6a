/* Implements sockets_host.h and the peers of sockets.h for macOS. */
#include "lab/tui/term/sockets_host.h"

#include <netinet/in.h>
#include <netinet/tcp.h>
#include <sys/event.h>
#include <sys/socket.h>

#include "lab/tui/term/sockets.h"
#include "lab/tui/term/wall_clock.h"

const bool host_can_stop_listening = false;

int host_timer_open(void)
{
    return kqueue();
}

void host_timer_set(int timer, uint64_t due_ns)
{
    const uint64_t now_ns = wall_ns();
    struct kevent change = {.filter = EVFILT_TIMER, .flags = EV_DELETE};
    kevent(timer, &change, 1, NULL, 0, NULL);
    if (due_ns == 0)
        return;
    change.flags = EV_ADD | EV_ONESHOT;
    change.fflags = NOTE_NSECONDS | NOTE_CRITICAL;
    change.data = due_ns > now_ns ? (intptr_t)(due_ns - now_ns) : 1;
    kevent(timer, &change, 1, NULL, 0, NULL);
}

/* macOS has no public table of the timers of other programs' sockets. */
void sockets_peers(struct sockets *, struct peer *peers, uint32_t count)
{
    for (uint32_t i = 0; i < count; i++)
        peers[i] = (struct peer){.number = peers[i].number, .keepalive = PEER_UNKNOWN};
}

uint32_t sockets_segments(struct sockets *sockets, uint32_t number)
{
    struct tcp_connection_info info = {0};
    socklen_t bytes = sizeof info;
    getsockopt(sockets_connection_descriptor(sockets, number), IPPROTO_TCP, TCP_CONNECTION_INFO,
               &info, &bytes);
    return (uint32_t)info.tcpi_rxpackets;
}
