/*
 * Declares a race: two requests whose lines run one at a time, in an order that a learner or a
 * search picks.
 *
 * An order is a string with one letter for each move: `a` or `b` for that request's next line,
 * RACE_STALL (stall.h), or the key of another move. The lines run in the simulator. After each
 * move, the clock advances only until both requests are paused before a line, wait for each other
 * or have ended.
 */
#ifndef LAB_COURSE_EXPERIMENT_RACES_RACE_H
#define LAB_COURSE_EXPERIMENT_RACES_RACE_H

#include "lab/session/session.h"
#include "sim/ledger/anomalies.h"
#include "sim/route/definition.h"
#include "sim/route/hold.h"

#define RACE_SIDES      2
#define RACE_MOVES      12 /* The maximum number of moves other than the two requests' lines. */
#define RACE_INVARIANTS 4
#define RACE_CHOICES    (RACE_SIDES + RACE_MOVES + 1)
#define RACE_STALL      'W' /* No action can have this key, because it is uppercase. */
#define ORDER_MAX_MOVES 120
#define ORDER_BYTES     (ORDER_MAX_MOVES + 1)
#define RACE_NO_SIDE    (-1)

struct race_request {
    uint32_t route;
    /* The client that sends the request. If it is 0, the process starts the route by itself. */
    uint32_t client;
    uint32_t process; /* Used only if there is no client. */
    bool is_retry; /* The request repeats request A, so it can start only after A's first line. */
    bool has_server_choice; /* A load balancer picks one of several servers for it. */
};

/* An event that can happen once in an order, such as a crash. */
struct race_move {
    char key;
    int during_request;               /* The request that must be in progress, or RACE_NO_SIDE. */
    const char *condition;            /* A precondition of the move, or NULL. */
    char commands[2 * COMMAND_BYTES]; /* Each ends with a newline. */
    uint64_t wait_ns;                 /* The time that passes after the commands. */
    uint32_t line;
};

struct race {
    /* A warmed-up session in which both routes are paused. Each order plays on a copy. */
    struct session *start;
    struct race_request requests[RACE_SIDES];
    struct race_move moves[RACE_MOVES];
    int move_count;
    struct race_invariant {
        const char *condition;
        uint32_t line;
    } invariants[RACE_INVARIANTS];
    int invariant_count;
    /* The system runs freely for this long before the invariants are checked. */
    uint64_t settle_ns;
    bool has_no_stalls;
};

enum order_step_status {
    ORDER_STEP_IN_PROGRESS, /* The line is waiting for the other request. */
    ORDER_STEP_DONE,
    ORDER_STEP_SKIPPED, /* Its `if` was false, or its list was empty. */
    ORDER_STEP_FAILED,
    ORDER_STEP_INTERRUPTED /* Its process died, or the request never reached it. */
};

/* The time at which a wait for a lock times out, or a fixed lease expires. */
struct lock_deadline {
    uint64_t time_ns; /* 0 if there is none. */
    /* `move_count` is the number of moves in the order when the deadline was set. */
    int side, move_count;
    bool is_lease;
    bool is_guard; /* The lease is the TTL of a key that the route never deletes. */
};

/* The effect of one move of an order. For a move that is not a line, only `status` and the
 * members from `stall` on are set. */
struct order_step {
    int side;
    uint8_t line;
    uint16_t iteration;
    bool in_handler, is_rollback;
    enum order_step_status status;
    int ended_at; /* The index of the move in which it ended. It is later if the line waited. */
    bool has_waited;
    bool has_key, has_operand, has_result; /* A finished step without a result gave nil. */
    int64_t key, operand, result;
    char error[NAME_BYTES];
    struct lock_deadline stall; /* The deadline that a stall has reached. */
    uint64_t duration_ns;
    bool has_killed[RACE_SIDES]; /* The request ended during this move, without an outcome. */
};

enum side_state { SIDE_UNSENT, SIDE_ARRIVING, SIDE_READY, SIDE_BUSY, SIDE_BLOCKED, SIDE_ENDED };

struct race_side {
    enum side_state state;
    struct held_run run; /* Its `origin.run` is 0 until the request has reached its route. */
    int step;            /* The index of its step that is in progress, or -1. */
    int line_count;      /* The number of its moves so far. */
    uint64_t sent_ns;
    char outcome[NAME_BYTES]; /* Such as "ok" or "deadlock". It is empty if the process died. */
    int failed_step;          /* The index of its last move that had an error. */
    bool has_failed;          /* It has ended, and its outcome is an error. */
    bool has_timed_out_in_deadlock;
    /* Indexed by the line of a lock, of its `del`, or of the claim of a key without one. */
    struct lock_deadline deadlines[ROUTE_LINES_MAX];
};

enum order_outcome {
    ORDER_UNFINISHED,
    ORDER_SAFE,
    ORDER_VIOLATION, /* An invariant does not hold. */
    ORDER_DEADLOCK,  /* The database or a timeout ended a deadlock, or a request waits forever. */
    ORDER_INCONCLUSIVE, /* The invariants hold, but no request succeeded even without a fault. */
    ORDER_TOO_LONG,     /* The order has reached ORDER_MAX_MOVES moves without finishing. */
    ORDER_ERROR
};

struct race_coverage;

/* It must not move while it is open, because the world points to its watch. */
struct race_run {
    const struct race *race;
    struct session *session;
    struct request_watch watch;
    struct race_side sides[RACE_SIDES];
    char order[ORDER_BYTES];
    struct order_step steps[ORDER_MAX_MOVES];
    int move_count;
    uint8_t
        finished[ORDER_MAX_MOVES]; /* The indexes of the steps, in the order in which they ended. */
    int finished_count;
    bool had_deadlock;              /* The database has detected a deadlock. */
    bool had_timeout_deadlock;      /* Only a timeout or an expired lease has ended a deadlock. */
    struct race_coverage *coverage; /* A search sets it after race_run_open(). May be NULL. */
    enum order_outcome outcome;
    bool is_violation_excused; /* An invariant is violated only because a request gave up. */
    uint32_t violated;         /* A bit for each violated invariant. */
    struct error error;
};

/* Starts an empty order. `run` is zeroed or open, and an open one's memory is reused. */
void race_run_open(struct race_run *run, const struct race *race);
/* Continues from the moves that `from` has played. `run` is zeroed or open. */
void race_run_copy(struct race_run *run, const struct race_run *from);
void race_run_close(struct race_run *run);
/* Writes the letters of the moves that are possible now. There is at least one, unless the order
 * has its outcome. */
void race_list_moves(const struct race_run *run, char letters[RACE_CHOICES + 1]);
bool race_allows_move(const struct race_run *run, char letter);
/* Plays a move that is possible. If none is possible afterwards, the order gets its outcome. */
void race_play_move(struct race_run *run, char letter);
/* Plays the moves up to the first that is impossible, and returns how many there were. */
int race_play_order(struct race_run *run, const char *order);
/* Two orders have the same signature if the same steps ended in the same sequence with the same
 * results, so that they differ at most in when a wait began. */
uint64_t race_hash_order(const struct race_run *run);

/* Returns NULL if no move has this key. */
const struct race_move *race_find_move(const struct race *race, char key);
const struct route_line *race_get_played_line(const struct race_run *run,
                                              const struct order_step *step);
const struct route_step *race_get_played_step(const struct race_run *run,
                                              const struct order_step *step);
/* Returns true if the database ended the order's deadlock by itself, and the invariants hold. */
bool race_has_harmless_deadlock(const struct race_run *run);

/* Returns true if the order has a move other than the requests' lines. */
bool race_has_played_fault(const struct race_run *run);
/* A is user 1 and B is user 2, unless it repeats A. Returns 0 if no client sends the request. */
uint32_t race_get_user(const struct race *race, int side);

static inline bool race_has_request_succeeded(const struct race_run *run, int side)
{
    return run->sides[side].outcome[0] && !run->sides[side].has_failed;
}

static inline struct world *race_get_world(const struct race_run *run)
{
    return session_variant(run->session, 0)->world;
}

static inline int race_get_request_index(char letter)
{
    return letter == 'a' || letter == 'b' ? letter - 'a' : RACE_NO_SIDE;
}

#endif
