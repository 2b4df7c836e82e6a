/*
 * Going to an instant of a history: back, forward over what was run, into another history.
 */
#include <stdlib.h>
#include <string.h>

#include "lab/base/files/memory.h"
#include "lab/session/history/timeline.h"

/* --- replaying -------------------------------------------------------------------------------- */

/* Runs a world towards a place, carrying out due commands as they were; false when so many events
 * (`last`, of the run) were fired first. */
static bool run_to(const struct history *history, struct world *world, uint64_t time_ns,
                   uint64_t events, uint64_t last)
{
    struct command command;
    struct error error;
    char nothing[1];
    struct text answer = TEXT(nothing);
    uint64_t most = events < last ? events : last;
    for (;;) {
        uint64_t budget = most == UINT64_MAX ? 0 : most - world->events;
        bool spent = most != UINT64_MAX && budget == 0;
        if (spent && most < events)
            return false;
        if (spent && !world->due && world->now_ns == time_ns)
            return true;
        enum world_stop stop = world_run(world, time_ns, budget);
        if (stop == WORLD_DUE && world_due(world, &command)) {
            if (verb_find(command_word(&command, 0)))
                world_command(world, &command, &answer, &error);
            else if (history->due_again)
                history->due_again(history->due_user, world, &command);
        } else if (stop == WORLD_TIME || stop == WORLD_FULL) {
            return true;
        }
    }
}

/* One step of a replay: a command, or an input of an app outside. */
struct deed {
    const struct action *action; /* NULL: an input */
    struct input_log_input heard;
    uint64_t time_ns, events;
};

/* Reads the next step between `at` and `to`, and moves `at` behind it.  False: no step is left. */
static bool deed_next(const struct history *history, struct place *at, const struct place *to,
                      struct input_log_reader *reader, struct deed *deed)
{
    const struct action *action = at->actions < to->actions ? &history->actions[at->actions] : NULL;
    if (action && action->inputs <= at->inputs) {
        at->actions++;
        deed->action = action;
        deed->time_ns = action->shown.time_ns;
        deed->events = action->shown.events;
        return true;
    }
    if (at->inputs >= to->inputs || !input_log_next(reader, &deed->heard))
        return false;
    at->inputs++;
    deed->action = NULL;
    deed->time_ns = deed->heard.time_ns;
    deed->events = deed->heard.events;
    return true;
}

static void act_again(struct world *world, const struct deed *deed)
{
    struct error error;
    char nothing[1];
    struct text answer = TEXT(nothing);
    const struct action *action = deed->action;
    if (!action)
        world_input(world, &deed->heard.input);
    else if (action->again)
        action->again(world, &action->shown.command);
    else
        world_command(world, &action->shown.command, &answer, &error);
}

static void replay(const struct history *history, struct world *world, struct place from,
                   struct place to)
{
    struct input_log_reader reader = input_log_at(&history->tape, from.inputs);
    struct deed deed;
    while (deed_next(history, &from, &to, &reader, &deed)) {
        run_to(history, world, deed.time_ns, deed.events, UINT64_MAX);
        act_again(world, &deed);
    }
    run_to(history, world, to.time_ns, to.events, UINT64_MAX);
}

static bool is_before(struct place place, struct place to)
{
    return place.time_ns <= to.time_ns && place.events <= to.events &&
           place.actions <= to.actions && place.inputs <= to.inputs;
}

static struct place place_of(const struct checkpoint *c)
{
    return (struct place){c->time_ns, c->events, c->actions, c->inputs};
}

/* The newest checkpoint from which the place can be reached. */
static const struct checkpoint *checkpoint_before(const struct history *history, struct place to)
{
    uint32_t i = history->checkpoint_count - 1;
    while (i > 0 && !is_before(place_of(history->checkpoints[i]), to))
        i--;
    return history->checkpoints[i];
}

/* --- going ------------------------------------------------------------------------------------ */

/* Forgets what came after the place at which the world now stands. */
void history_forget_ahead(struct history *history, const struct world *world)
{
    struct place here = place_here(history, world);
    uint32_t kept = 0;
    if (!history->behind)
        return;
    history->behind = false;
    history->action_count = history->done;
    history->reader.tape = NULL;
    input_log_truncate(&history->tape, history->heard);
    while (history->checkpoint_count > 1) {
        struct checkpoint *newest = history->checkpoints[history->checkpoint_count - 1];
        if (is_before(place_of(newest), here))
            break;
        pool_drop(history->pool, newest);
        history->checkpoint_count--;
    }
    history->tried_events = history->checkpoints[history->checkpoint_count - 1]->events;
    for (uint32_t i = 0; i < history->mark_count; i++)
        if (is_before(history->marks[i].place, here))
            history->marks[kept++] = history->marks[i];
    history->mark_count = kept;
    history->tip = here;
}

static bool at_tip(const struct history *history, const struct world *world)
{
    const struct place *tip = &history->tip;
    return tip->time_ns == world->now_ns && tip->events == world->events &&
           tip->actions == history->done && tip->inputs == history->heard;
}

void history_go_to(struct history *history, struct world *world, struct place to)
{
    struct outside *outside = world->outside;
    struct place here = place_here(history, world);
    const struct checkpoint *from = checkpoint_before(history, to);
    bool nearer = !history->away && is_before(here, to) && from->events <= here.events;
    world->outside = NULL; /* what is made again was heard already */
    if (!nearer) {
        pool_restore(from, world);
        world->outside = NULL;
    }
    replay(history, world, nearer ? here : place_of(from), to);
    world->outside = outside;
    history->done = to.actions;
    history->heard = to.inputs;
    history->reader.tape = NULL;
    history->away = false;
    history->behind = !at_tip(history, world);
    if (!history->keeps)
        history_forget_ahead(history, world);
}

/* All events at or before it fired, actions before it carried out. */
static struct place place_at(const struct history *history, uint64_t time_ns)
{
    struct place place = {.time_ns = time_ns, .events = UINT64_MAX};
    const struct checkpoint *first = history->checkpoints[0];
    if (time_ns == first->time_ns)
        place.events = first->events; /* the beginning itself: its own events have not fired */
    while (place.actions < history->action_count &&
           history->actions[place.actions].shown.time_ns < time_ns)
        place.actions++;
    place.inputs = input_log_before(&history->tape, time_ns);
    return place;
}

bool history_rewind(struct history *history, struct world *world, uint64_t time_ns)
{
    if (time_ns > history->tip.time_ns || time_ns < history_start(history))
        return false;
    history_go_to(history, world, place_at(history, time_ns));
    return true;
}

bool history_rewind_mark(struct history *history, struct world *world, const char *name)
{
    for (uint32_t i = 0; i < history->mark_count; i++) {
        if (strcmp(history->marks[i].name, name) != 0)
            continue;
        history_go_to(history, world, history->marks[i].place);
        return true;
    }
    return false;
}

bool history_follow(struct history *history, struct world *world, uint64_t until_ns,
                    uint64_t budget)
{
    uint64_t last = budget ? world->events + budget : UINT64_MAX;
    if (!history->reader.tape)
        history->reader = input_log_at(&history->tape, history->heard);
    while (history->behind) {
        struct place at = place_here(history, world);
        struct input_log_reader reader = history->reader;
        struct deed deed = {.time_ns = history->tip.time_ns, .events = history->tip.events};
        bool acts = deed_next(history, &at, &history->tip, &reader, &deed);
        if (deed.time_ns > until_ns)
            return run_to(history, world, until_ns, UINT64_MAX, last);
        if (!run_to(history, world, deed.time_ns, deed.events, last))
            return false;
        if (acts)
            act_again(world, &deed);
        history->done = at.actions;
        history->heard = at.inputs;
        history->reader = reader;
        history->behind = acts && !at_tip(history, world);
    }
    return true;
}

bool history_is_ahead(const struct history *history, uint64_t time_ns, uint64_t events,
                      const struct command *command)
{
    for (uint32_t i = history->done; i < history->action_count; i++) {
        const struct history_action *action = &history->actions[i].shown;
        if (action->time_ns == time_ns && action->events == events &&
            memcmp(&action->command, command, sizeof *command) == 0)
            return true;
    }
    return false;
}

/* --- other histories -------------------------------------------------------------------------- */

/* Holds what the other has in common with it up to `here`. */
static bool prefix_copy(struct history *to, const struct history *from, struct place here)
{
    to->checkpoints = malloc(from->checkpoint_count * sizeof *to->checkpoints);
    to->actions = malloc((here.actions + 1) * sizeof *to->actions);
    if (!to->checkpoints || !to->actions || !input_log_share(&to->tape, &from->tape, here.inputs))
        return false;
    to->heard = here.inputs;
    to->checkpoint_limit = from->checkpoint_count;
    to->action_limit = here.actions + 1;
    for (uint32_t i = 0; i < from->checkpoint_count; i++) {
        struct checkpoint *checkpoint = from->checkpoints[i];
        if (i > 0 && !is_before(place_of(checkpoint), here))
            break;
        checkpoint->refs++;
        to->checkpoints[to->checkpoint_count++] = checkpoint;
        to->tried_events = checkpoint->events;
    }
    if (here.actions)
        memcpy(to->actions, from->actions, here.actions * sizeof *to->actions);
    to->action_count = to->done = here.actions;
    for (uint32_t i = 0; i < from->mark_count; i++)
        if (is_before(from->marks[i].place, here))
            to->marks[to->mark_count++] = from->marks[i];
    return true;
}

struct history *history_split(struct history *history, const struct world *world)
{
    struct place here = place_here(history, world);
    struct history *other = calloc(1, sizeof *other);
    if (!other)
        return NULL;
    other->pool = history->pool;
    other->tape.memory = history->tape.memory;
    other->every_events = history->every_events;
    other->keeps = history->keeps;
    other->due_again = history->due_again;
    other->due_user = history->due_user;
    other->tip = here;
    pool_join(other->pool, other);
    if (!prefix_copy(other, history, here)) {
        history_close(other);
        return NULL;
    }
    history->away = true;
    history->left = history->tip;
    return other;
}

void history_leave(struct history *history, const struct world *world)
{
    history->away = true;
    history->left = place_here(history, world);
}

void history_enter(struct history *history, struct world *world)
{
    history_go_to(history, world, history->left);
}

void history_stay(struct history *history)
{
    history->away = false;
}

/* --- all of it again -------------------------------------------------------------------------- */

/* In all histories of the pool that began with `old`. */
static void beginning_replace(struct history *history, struct checkpoint *old,
                              struct checkpoint *anew)
{
    struct history *next;
    for (uint32_t i = 0; (next = pool_history(history->pool, i)) != NULL; i++) {
        if (next->checkpoints[0] != old)
            continue;
        while (next->checkpoint_count > 1)
            pool_drop(next->pool, next->checkpoints[--next->checkpoint_count]);
        anew->refs++;
        next->checkpoints[0] = anew;
        pool_drop(next->pool, old);
        next->tried_events = anew->events;
    }
}

void history_amend(struct history *history, struct world *world, history_amendment *amend,
                   void *user)
{
    struct place to = place_here(history, world);
    struct outside *outside = world->outside;
    struct checkpoint *first = history->checkpoints[0];
    const struct place from = place_of(first);
    world->outside = NULL;
    pool_restore(first, world);
    amend(user, world);
    struct checkpoint *anew = pool_take(history->pool, world, first, true);
    if (anew) { /* memory short: the amendment holds until the next rewind */
        first->refs++;
        beginning_replace(history, first, anew);
        pool_drop(history->pool, first);
        pool_drop(history->pool, anew);
    }
    replay(history, world, from, to);
    world->outside = outside;
}

/* --- looking back ----------------------------------------------------------------------------- */

bool history_replay(struct history *history, const struct world *world, uint64_t from_ns,
                    trace_listener *listener, void *user)
{
    struct outside outside = {.listener = listener, .user = user};
    return history_replay_heard(history, world, from_ns, &outside);
}

static bool replay_aside(const struct history *history, const struct world *world,
                         const struct checkpoint *from, struct place to, struct outside *outside)
{
    uint64_t bytes = world->region.bytes;
    struct world *past = memory_reserve(bytes);
    if (!past)
        return false;
    pool_restore(from, past);
    past->outside = outside;
    replay(history, past, place_of(from), to);
    memory_release(past, bytes);
    return true;
}

bool history_replay_heard(struct history *history, const struct world *world, uint64_t from_ns,
                          struct outside *outside)
{
    struct place before = {from_ns, world->events, history->done, history->heard};
    return replay_aside(history, world, checkpoint_before(history, before),
                        place_here(history, world), outside);
}

bool history_replay_request(struct history *history, const struct world *world, uint32_t request,
                            uint64_t until_ns, struct outside *outside)
{
    if (history == NULL || history->checkpoint_count == 0)
        return true;
    uint32_t i = history->checkpoint_count - 1;
    while (i > 0 && history->checkpoints[i]->requests >= request)
        i--;
    const struct checkpoint *from = history->checkpoints[i];
    /* A lesson pauses at its worst moment, which can be before the requests have ended. */
    const struct place end =
        history->tip.time_ns > world->now_ns ? history->tip : place_here(history, world);
    const bool ends_early = until_ns > from->time_ns && until_ns < end.time_ns;
    return replay_aside(history, world, from, ends_early ? place_at(history, until_ns) : end,
                        outside);
}

void history_show(const struct history *history, struct world *other, uint64_t time_ns)
{
    struct place to = time_ns >= history->tip.time_ns ? history->tip : place_at(history, time_ns);
    const struct checkpoint *from = checkpoint_before(history, to);
    struct outside *outside = other->outside;
    other->outside = NULL;
    pool_restore(from, other);
    replay(history, other, place_of(from), to);
    other->outside = outside;
}
