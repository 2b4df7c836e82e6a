/*
 * Ports of this computer, at which other programs on it connect, say bytes and hear some.
 *
 * They listen at 127.0.0.1, and there is no way to have it otherwise.  Nothing here waits: who
 * waits watches sockets_descriptor, then lets sockets_turn read, and after that sockets_flush write
 * the answers of the whole turn.  Connections have numbers from 1, the lowest that is free.
 */
#ifndef LAB_TUI_TERM_SOCKETS_H
#define LAB_TUI_TERM_SOCKETS_H

#include <stdbool.h>
#include <stddef.h>
#include <stdint.h>

#define SOCKETS_MAX 1000u /* connections */
#define PORTS_MAX   64u

struct sockets;

/* Called by sockets_turn and sockets_flush. */
struct sockets_callbacks {
    void *user;
    void (*opened)(void *user, uint32_t number, uint32_t port); /* the place of its port */
    void (*said)(void *user, uint32_t number, const char *at, size_t bytes);
    /* It says no more.  `gone`: it hears nothing either, and its number is free again; else it does
     * until sockets_finish or sockets_reset. */
    void (*ended)(void *user, uint32_t number, bool gone);
    /* It does not read, and the kernel takes no more for it; later: it does again. */
    void (*rests)(void *user, uint32_t number, bool rests);
};

/* False on a Mac and in a page: help and screens then offer no `serve`. */
bool sockets_exist(void);

struct sockets *sockets_open(const struct sockets_callbacks *callbacks); /* NULL: errno */
void sockets_close(struct sockets *sockets); /* open connections are reset */

/* Readable when sockets_turn has something to do, or the time of sockets_wake has come. */
int sockets_descriptor(const struct sockets *sockets);
/* By the monotonic clock.  Call it after each turn: a time that has come keeps the descriptor
 * readable. */
void sockets_wake(struct sockets *sockets, uint64_t wall_ns);
void sockets_turn(struct sockets *sockets);
void sockets_flush(struct sockets *sockets);

/* --- ports ------------------------------------------------------------------------------------ */

/* What somebody finds who connects now. */
enum port_state {
    PORT_REFUSES,
    PORT_OPEN,
    PORT_SILENT /* no answer at all, as of a machine without power */
};
/* Takes a port, which refuses at first.  False: it is taken already (errno). */
bool sockets_take_port(struct sockets *sockets, uint32_t place, uint16_t port);
/* False: another program took the port while it refused; it still does. */
bool sockets_set_port(struct sockets *sockets, uint32_t place, enum port_state state);

/* --- connections ------------------------------------------------------------------------------ */

void sockets_say(struct sockets *sockets, uint32_t number, const char *at, size_t bytes);
void sockets_hear(struct sockets *sockets, uint32_t number, bool hears); /* false: it has to wait */
void sockets_finish(struct sockets *sockets, uint32_t number); /* closed behind what was said */
void sockets_reset(struct sockets *sockets, uint32_t number);

/* --- the app's end of a connection: sockets_peers_linux.c --------------------------------------
 */

enum peer_keepalive {
    PEER_UNSEEN, /* its socket is not in this computer's table: a container, for example */
    PEER_NO_KEEPALIVE,
    PEER_KEEPALIVE
};
struct peer {
    uint32_t number; /* the caller sets it */
    enum peer_keepalive keepalive;
    uint64_t timer_ns; /* until its keepalive timer ends */
};
/* Reads the kernel's tables once for all of them. */
void sockets_peers(struct sockets *sockets, struct peer *peers, uint32_t count);
/* Segments that came from the app.  On a silent connection each new one is a keepalive probe. */
uint32_t sockets_segments(struct sockets *sockets, uint32_t number);

#endif
