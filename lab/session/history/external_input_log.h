/*
 * Records the input that external apps sent to a world, with the time and event count of each. This
 * part of a history is too large for its log of actions.
 *
 * A log is a sequence of append-only chunks. Logs with a common prefix share their chunks, so a
 * copy costs only an array of pointers. Each input takes its arguments plus about ten bytes,
 * because the rest is stored as a delta from the previous input.
 */
#ifndef LAB_SESSION_HISTORY_EXTERNAL_INPUT_LOG_H
#define LAB_SESSION_HISTORY_EXTERNAL_INPUT_LOG_H

#include "sim/client/external_app.h"

#define INPUT_LOG_BYTES_MAX ((uint64_t)256 << 20)

/* Current and maximum memory use of all logs in a session. */
struct input_log_memory {
    uint64_t bytes, most;
};

struct input_log {
    struct input_log_memory *memory; /* Shared, not owned. */
    struct input_log_segment *segments;
    uint32_t segment_count, segment_capacity;
    uint64_t count;           /* Number of inputs. */
    uint64_t time_ns, events; /* Position of the last input. */
};

struct input_log_input {
    uint64_t time_ns, events; /* The input arrived at this time, after this many events. */
    bool is_replayed;         /* The input was replayed from a recording, not sent by a live app. */
    struct external_app_input input; /* Its arguments point into the log. */
};

/* A position in a log, just before input `number`. It stays valid when the log grows, but not
 * when it is truncated. */
struct input_log_reader {
    const struct input_log *tape;
    uint64_t number;
    uint32_t segment, at;
    uint64_t time_ns, events;
};

/* Empties the log. A new, empty log is initialized as {.memory = ...}. */
void input_log_clear(struct input_log *log);
/* Appends an input. Returns false and leaves the log unchanged if there is no room. Closing a
 * connection is exempt from the memory limit. */
bool input_log_append(struct input_log *log, const struct input_log_input *input);
/* Returns true if there is room to append the input to `log_count` logs. */
bool input_log_room(const struct input_log_memory *memory, const struct external_app_input *input,
                    uint32_t log_count);
void input_log_truncate(struct input_log *log,
                        uint64_t count); /* Keeps only the first `count` inputs. */
/* Makes an empty log share the first `count` inputs of another. Returns false if out of memory. */
bool input_log_share(struct input_log *log, const struct input_log *from, uint64_t count);
/* Appends the log `after`, whose first input must come after the last input of `log`. */
bool input_log_join(struct input_log *log, const struct input_log *after);
uint64_t input_log_before(const struct input_log *log,
                          uint64_t time_ns); /* Returns the number of inputs before `time_ns`. */

struct input_log_reader input_log_at(const struct input_log *log, uint64_t number);
bool input_log_next(struct input_log_reader *reader,
                    struct input_log_input *input); /* Returns false at the end. */

#endif
