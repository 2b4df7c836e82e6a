/*
 * What signals do to a process that keeps nothing over its end and ends at once when it is told to:
 * the kernel's side of them, which is the same for every kind.
 */
#ifndef SIM_NET_PROCESS_H
#define SIM_NET_PROCESS_H

#include "sim/engine/world.h"

/* What a kind does itself. */
struct process {
    void (*start)(struct world *world, uint32_t component);
    /* It is gone, in whatever way: what it held is given back; its sockets are closed already. */
    void (*gone)(struct world *world, uint32_t component);
    /* SIGCONT, after its work went on and it heard of its sockets: what it had put off; may be
     * NULL. */
    void (*thaw)(struct world *world, uint32_t component);
    /* SIGCONT leaves it deaf: it hears of its sockets later; may be NULL. */
    bool (*is_deaf)(const struct world *world, uint32_t component);
};

/* SIGSTOP and SIGCONT, for a kind that handles its signals itself. */
void process_pause(struct world *world, uint32_t component);
void process_resume(struct world *world, uint32_t component);

void process_signal(struct world *world, uint32_t component, enum signal signal,
                    const struct process *process);

/* --- events that come due while a process is paused --------------------------------------------
 */

struct late_event {
    struct payload payload;
    uint32_t what, unused;
};

/* Keeps the event in a vector of struct late_event. */
void late_keep(struct world *world, struct vector *late, const struct event *event);
/* SIGCONT: calls `happens` for each, in their order, and empties the vector. */
void late_happen(struct world *world, uint32_t component, struct vector *late,
                 void (*happens)(struct world *world, uint32_t component, unsigned what,
                                 const struct payload *payload));

#endif
