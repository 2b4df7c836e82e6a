/*
 * A session whose stores and Sentinels are reached at real ports of this computer (127.0.0.1).
 *
 * Simulated time goes as the wall's clock does.  Who drives the loop watches serve_descriptor, and
 * calls serve_turn when it is readable and after whatever else was done to the session: a command,
 * a way back.  Only serve_turn moves the clock while ports are open.
 *
 * An app cannot go back in time.  Its connections are reset then, and while the past is gone
 * through again the ports refuse: else an app that connects again by itself would end the replay.
 */
#ifndef LAB_SERVE_SERVE_H
#define LAB_SERVE_SERVE_H

#include "lab/session/session.h"
#include "lab/tui/term/sockets.h"
#include "lab/serve/proxy/target.h"

struct serve;

struct serve_options {
    uint16_t port;             /* of the first store; 0: 16379, or the next one that is free */
    uint64_t date_ms;          /* since 1970, now */
    uint64_t (*wall_ns)(void); /* the monotonic clock; a test has its own */
    /* What happened to the app, as a line; NULL: nobody wants to know. */
    void (*news)(void *user, const char *words);
    void *user;
    bool shows_notes; /* a screen draws them (serve_note_add), so they are no news */
    enum language language;
};

/* Makes the machine `laptop` and the guest `app` where the world has no guest, and opens the ports.
 * The session's output.guest has to call serve_hears.  NULL and the error: a port is taken, or
 * nothing can be served. */
struct serve *serve_open(struct session *session, const struct serve_options *options,
                         struct error *error);
void serve_close(struct serve *serve); /* apps are disconnected */

void serve_hears(struct serve *serve, const struct external_app_output *output);

int serve_descriptor(const struct serve *serve);
/* False: the session failed (session_error). */
bool serve_turn(struct serve *serve);
/* Only the ports: at once what the world says.  serve_turn does it, too. */
void serve_set_ports(struct serve *serve);

/* The world stands, and apps wait; the session may be looked at and changed. */
void serve_stand(struct serve *serve, bool stands);
uint32_t serve_speed(const struct serve *serve); /* 100: as the wall; 40: the computer is slow */

/* Connections that still wait at a Redis whose power was cut and is back. */
struct serve_deaf {
    uint32_t listen, wait;         /* for messages; for the answer to a blocking command */
    uint32_t timed, never, unseen; /* of both: with keepalive, without, not known */
    uint64_t timer_ns;             /* until the last of the keepalive timers ends */
};
struct serve_deaf serve_deaf(const struct serve *serve);

/* What the user should know about the app now, each as one line. */
enum serve_note { NOTE_DEAF, NOTE_MISSING, NOTE_PASSWORD, NOTE_DISK, SERVE_NOTES };
#define SERVE_NOTE_BYTES 480u
/* Adds nothing when the note does not apply. */
void serve_note_add(struct text *to, enum serve_note note, const struct world *world,
                    const struct serve_deaf *deaf, enum language language);

struct serve_port {
    uint32_t part; /* component */
    uint16_t port;
    enum port_state state;
};
/* What is served where; NULL at the end. */
const struct serve_port *serve_port(const struct serve *serve, uint32_t i);
/* "cache: redis-cli -p 16379 (simulated; ...)" */
void serve_port_words(const struct serve *serve, const struct serve_port *port, struct text *to);

/* The world that is served when no file is named. */
void serve_world_path(char *path, size_t bytes);

struct serve_asked {
    char path[4096];
    uint16_t port; /* 0: none was named */
    bool plain;
    struct targets through; /* real servers in place of a world */
};
/* Why `serve` does not work here, as a sentence; NULL: it does. */
const char *serve_missing(enum language language);
/* Reads the words behind `serve`; else the exit status, and why is said. */
int serve_read(int argc, char **argv, enum language language, struct serve_asked *asked);

#endif
