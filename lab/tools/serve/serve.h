/*
 * Exposes a session's Redis servers and Sentinels on real ports of 127.0.0.1.
 *
 * Simulated time follows the wall clock. The main loop watches serve_descriptor and calls
 * serve_turn when it is readable, and also after any other change to the session, such as a command
 * or a rewind. While ports are open, only serve_turn advances the clock.
 *
 * A real app cannot go back in time, so a rewind resets its connections. The ports refuse
 * connections while the past is replayed, because an app that reconnects automatically would
 * otherwise end the replay.
 */
#ifndef LAB_TOOLS_SERVE_SERVE_H
#define LAB_TOOLS_SERVE_SERVE_H

#include "lab/session/session.h"
#include "lab/tui/term/sockets.h"
#include "lab/tools/serve/proxy/target.h"

struct serve;

struct serve_options {
    uint16_t port;    /* Port of the first Redis server. 0 selects 16379 or the next free port. */
    uint64_t date_ms; /* The current time, in milliseconds since 1970. */
    uint64_t (*wall_ns)(void); /* The monotonic clock. Tests supply their own. */
    /* Receives one line for each event that affects the app. May be NULL. */
    void (*news)(void *user, const char *message);
    void *user;
    /* A screen draws the notes (serve_append_note), so they are not reported as events. */
    bool shows_notes;
    enum language language;
};

/* Adds the machine `laptop` and the guest `app` if the world has no guest, and opens the ports.
 * The session's output.guest must call serve_handle_output. Returns NULL and sets the error if a
 * port is taken or there is nothing to serve. */
struct serve *serve_open(struct session *session, const struct serve_options *options,
                         struct error *error);
void serve_close(struct serve *serve); /* Disconnects all apps. */

void serve_handle_output(struct serve *serve, const struct external_app_output *output);

int serve_descriptor(const struct serve *serve);
/* Runs one iteration of the serve loop. Returns false if the session has failed (see
 * session_error) or is over. */
bool serve_turn(struct serve *serve);
/* Updates the port states from the simulation immediately. serve_turn also does this. */
void serve_update_ports(struct serve *serve);

/* Pauses or resumes the simulation. While it is paused, apps wait, and the session can be
 * inspected and changed. */
void serve_set_paused(struct serve *serve, bool paused);
/* Returns the speed as a percentage of real time, which is below 100 if the computer cannot keep
 * up. */
uint32_t serve_speed(const struct serve *serve);

/* Counts the half-open connections to a Redis server that has come back after a power cut. */
struct serve_half_open {
    uint32_t subscribers,
        blocked; /* Subscribers, and connections that wait on a blocking command. */
    uint32_t keepalive_on, keepalive_off,
        keepalive_unknown; /* How many of these have keepalive on, off or unknown. */
    uint64_t timer_ns;     /* Time until the last keepalive timer expires. */
};
struct serve_half_open serve_half_open(const struct serve *serve);

/* One-line notes that tell the user about the app's current state. */
enum serve_note { NOTE_HALF_OPEN, NOTE_UNSUPPORTED, NOTE_PASSWORD, NOTE_DISK, SERVE_NOTES };
#define SERVE_NOTE_BYTES 480u
/* Appends the note's text, or nothing if the note does not apply. */
void serve_append_note(struct text *to, enum serve_note note, const struct world *world,
                       const struct serve_half_open *half_open, enum language language);

struct serve_port {
    uint32_t component; /* Component ID. */
    uint16_t port;
    enum port_state state;
};
/* Returns served port number `i` in the list, or NULL past the end. */
const struct serve_port *serve_port(const struct serve *serve, uint32_t i);
/* Appends a description such as "cache: redis-cli -p 16379 (simulated; ...)". */
void serve_port_describe(const struct serve *serve, const struct serve_port *port, struct text *to);

/* Writes the path of the world that is served when no file is given. */
void serve_world_path(char *path, size_t bytes);

struct serve_arguments {
    char path[4096];
    uint16_t port;          /* 0 if no port was given. */
    struct targets through; /* Real servers to proxy instead of serving a world. */
};
/* Returns a sentence that explains why `serve` is unavailable in the page, and otherwise NULL. */
const char *serve_unavailable_reason(enum language language);
/* Parses the arguments after `serve`. Returns 0 on success; otherwise prints the reason and
 * returns the exit status. */
int serve_parse_arguments(int argc, char **argv, enum language language,
                          struct serve_arguments *arguments);

#endif
