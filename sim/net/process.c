/* The kernel's side of the signals to a process. */
#include "sim/net/process.h"

#include "sim/machine/machine.h"
#include "sim/net/tcp/tcp.h"

void process_pause(struct world *world, uint32_t id)
{
    cpu_pause(world, id);
    tcp_process_paused(world, id);
}

void process_resume(struct world *world, uint32_t id)
{
    cpu_resume(world, id);
    tcp_process_resumed(world, id);
}

static void process_cont(struct world *world, uint32_t id, const struct process *process)
{
    cpu_resume(world, id);
    if (process->is_deaf == NULL || !process->is_deaf(world, id))
        tcp_process_resumed(world, id);
    if (process->thaw != NULL)
        process->thaw(world, id);
}

void process_signal(struct world *world, uint32_t id, enum signal signal,
                    const struct process *process)
{
    switch (signal) {
    case SIGNAL_START:
        process->start(world, id);
        break;
    case SIGNAL_TERM:
        if (!component_at(world, id)->up)
            break;
        component_exit(world, id, 0);
        tcp_process_ended(world, id);
        process->gone(world, id);
        break;
    case SIGNAL_KILL:
        tcp_process_ended(world, id);
        process->gone(world, id);
        break;
    case SIGNAL_POWER: /* no kernel is left that could close a socket */
        process->gone(world, id);
        break;
    case SIGNAL_STOP:
        process_pause(world, id);
        break;
    case SIGNAL_CONT:
        process_cont(world, id, process);
        break;
    }
}

void late_keep(struct world *world, struct vector *late, const struct event *event)
{
    struct late_event *row = vector_push(&world->region, late, sizeof *row);
    if (row != NULL)
        *row = (struct late_event){.payload = event->payload, .what = event_what(event)};
}

/* An event may pause the process again, and others are kept then. */
void late_happen(struct world *world, uint32_t id, struct vector *late,
                 void (*happens)(struct world *world, uint32_t component, unsigned what,
                                 const struct payload *payload))
{
    struct vector events = *late;
    *late = (struct vector){0};
    for (uint32_t i = 0; i < events.count; i++) {
        const struct late_event one = *(struct late_event *)vector_at(&world->region, &events, i);
        happens(world, id, one.what, &one.payload);
    }
    if (events.at != 0)
        vector_clear(&world->region, &events);
}
