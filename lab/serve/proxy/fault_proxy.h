/*
 * The plug between an app and its real servers on this computer.  Each server has a line: a port
 * at 127.0.0.1, the connections that came through it, and one fault at a time.
 *
 * Bytes pass unchanged.  The plug knows no protocol, and nothing here hands their content out.
 * The loop watches through_descriptor and calls through_turn when it is readable.
 */
#ifndef LAB_SERVE_PROXY_FAULT_PROXY_H
#define LAB_SERVE_PROXY_FAULT_PROXY_H

#include "lab/serve/proxy/target.h"

#define THROUGH_LINKS_MAX  10000u       /* connections of all lines */
#define THROUGH_FLOW_BYTES (256u << 10) /* held of one connection in one direction */
#define THROUGH_MS         UINT64_C(1000000)
#define THROUGH_SECOND     (1000 * THROUGH_MS)
#define THROUGH_DELAY_MAX  (600 * THROUGH_SECOND)
#define THROUGH_ROWS       40

enum line_state {
    LINE_CUT,    /* nothing passes, not even a close; connects hang */
    LINE_FROZEN, /* connects succeed; the server gets nothing and sends nothing */
    LINE_SLOW,   /* each answer is late by the line's delay */
    LINE_LOSES,  /* requests pass, answers are dropped */
    LINE_KILLED, /* connections are reset, connects refused */
    LINE_WELL,
    LINE_STATES
};

/* What the plug finds out by itself. */
enum line_news { NEWS_SERVER_DOWN, NEWS_SERVER_UP, NEWS_NO_ROOM };

struct through_options {
    uint16_t port; /* of the first line; 0: its server's + 10000, or the next free one */
    uint64_t (*wall_ns)(void); /* the monotonic clock; a test has its own */
    void (*news)(void *user, uint32_t line, enum line_news news); /* may be NULL */
    void *user;
};

struct through;
/* NULL: errno, and in `failed` the port that could not be opened, or 0. */
struct through *through_open(const struct targets *targets, const struct through_options *options,
                             uint16_t *failed);
void through_close(struct through *through); /* open connections are reset */
int through_descriptor(const struct through *through);
void through_turn(struct through *through);

uint32_t through_lines(const struct through *through);
const struct target *through_target(const struct through *through, uint32_t line);
/* False: another program took the port while the line was killed; it stays killed. */
bool through_set(struct through *through, uint32_t line, enum line_state state);
void through_set_delay(struct through *through, uint32_t line, uint64_t delay_ns);

/* A connection waits from the app's first byte after an answer until the next answer begins. */
enum link_state { LINK_WAITS, LINK_CLOSED /* by the app, and not by the server */, LINK_IDLE };
struct link_look {
    enum link_state state;
    uint16_t from;     /* the app's port */
    bool lost;         /* an answer was dropped */
    uint64_t for_ns;   /* in this state */
    uint64_t again_ns; /* until TCP would send again what a cut held; 0: nothing is due */
    uint64_t sent, received;
};

struct line_counts {
    uint64_t sent, received; /* bytes, as the app sees them */
    uint64_t answers;
    uint64_t lost;        /* connections that lost an answer */
    uint64_t gave_up;     /* the app closed them while it waited during a fault */
    uint64_t turned_away; /* for want of descriptors, or above THROUGH_LINKS_MAX */
    uint64_t answer_ns;   /* what the last answer took */
    uint64_t gave_up_ns;  /* how long the app waited before it last gave up */
};

struct line_look {
    const struct target *target;
    uint16_t port;
    enum line_state state;
    bool down;                 /* the last connect to the server failed */
    uint64_t for_ns, delay_ns; /* in this state; of LINE_SLOW */
    struct line_counts counts;
    uint64_t rate; /* answers in the last whole second */
    uint64_t held; /* bytes in the plug */
    uint32_t links, in_state[LINK_IDLE + 1], resending;
    uint64_t longest_ns;
    struct link_look rows[THROUGH_ROWS]; /* by state, the longest first */
    uint32_t row_count;
};
/* Goes through all connections: call it for a picture, not for each event. */
void through_look(const struct through *through, uint32_t line, struct line_look *look);

#endif
