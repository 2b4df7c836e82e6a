/*
 * Shared runs: a world file with the actions that were typed, each at its exact place, and the
 * run's identity.
 */
#include <stdlib.h>
#include <string.h>

#include "lab/base/errors.h"
#include "lab/session/file_schedule.h"
#include "lab/session/session_state.h"

/* Takes a "NAME:" before the next word: the variant is known only once the world is forked, so its
 * name stays in `name`. */
unsigned shared_label(const struct command *command, unsigned word, char *name)
{
    const char *words = command_word(command, word);
    size_t bytes = strlen(words);
    name[0] = 0;
    if (bytes < 2 || bytes > MARK_NAME_BYTES || words[bytes - 1] != ':')
        return word;
    memcpy(name, words, bytes - 1);
    name[bytes - 1] = 0;
    return word + 1;
}

/* --- reading ---------------------------------------------------------------------------------- */

static bool hex_read(const char *words, uint64_t *number)
{
    char *end;
    if (strlen(words) != 16 || words[strspn(words, "0123456789abcdef")])
        return false;
    *number = strtoull(words, &end, 16);
    return true;
}

/* expect-digest [VARIANT:] EVENT HEX */
static bool digest_read(struct session *session, const struct command *command, struct error *error)
{
    const char *usage = lab_command_find("expect-digest")->usage;
    struct digest digest = {.line = command->line};
    unsigned word = shared_label(command, 1, digest.name);
    if (command->count < word + 2)
        return error_set(error, ERROR_MISSING_WORD, (uint16_t)(command->count - 1),
                         command_word(command, command->count - 1u), usage);
    if (command->count > word + 2)
        return error_set(error, ERROR_EXTRA_WORD, (uint16_t)(word + 2),
                         command_word(command, word + 2), usage);
    if (!value_parse(command_word(command, word), UNIT_COUNT, NULL, &digest.events, error)) {
        error->word = (uint16_t)word;
        return false;
    }
    if (!hex_read(command_word(command, word + 1), &digest.digest))
        return error_set(error, ERROR_BAD_DIGEST, (uint16_t)(word + 1),
                         command_word(command, word + 1));
    session->wanted = array_grow(session->wanted, session->wanted_count, &session->wanted_limit,
                                 sizeof *session->wanted);
    session->wanted[session->wanted_count++] = digest;
    return true;
}

/* act TIME EVENTS [VARIANT:] COMMAND */
static bool action_read(struct session *session, const struct command *command, struct error *error)
{
    struct shared_action action = {0};
    if (!value_parse(command_word(command, 1), UNIT_DURATION, NULL, &action.time_ns, error)) {
        error->word = 1;
        return false;
    }
    if (!value_parse(command_word(command, 2), UNIT_COUNT, NULL, &action.events, error)) {
        error->word = 2;
        return false;
    }
    unsigned word = shared_label(command, 3, action.name);
    const struct lab_command *row = lab_command_find(command_word(command, word));
    if (row && (row->flags & COMMAND_TIMED) && row->act != act_variant)
        return error_set(error, ERROR_NOT_SCHEDULABLE, (uint16_t)word, row->name);
    command_tail(&action.command, command, word);
    if (!heard_end(session, error)) /* what was said before it */
        return false;
    const struct heard *heard = heard_find(session, action.name);
    action.inputs = heard ? heard->tape.count : 0;
    session->actions = array_grow(session->actions, session->action_count, &session->action_limit,
                                  sizeof *session->actions);
    session->actions[session->action_count++] = action;
    return true;
}

/* made-with VERSION [end TIME] */
static bool made_with_read(struct session *session, const struct command *command,
                           struct error *error)
{
    const char *usage = lab_command_find("made-with")->usage;
    if (command->count != 2 && command->count != 4)
        return error_set(error, ERROR_MISSING_WORD, (uint16_t)(command->count - 1),
                         command_word(command, command->count - 1u), usage);
    text_add(&TEXT(session->made_with), command_word(command, 1));
    if (command->count == 2 ||
        value_parse(command_word(command, 3), UNIT_DURATION, NULL, &session->shared_end_ns, error))
        return true;
    error->word = 3;
    return false;
}

bool shared_read(struct session *session, const struct command *command, bool *taken,
                 struct error *error)
{
    *taken = true;
    if (command_word_is(command, 0, "act"))
        return action_read(session, command, error);
    if (command_word_is(command, 0, "heard"))
        return heard_read(session, command, error);
    if (command_word_is(command, 0, "expect-digest"))
        return digest_read(session, command, error);
    *taken = command_word_is(command, 0, "made-with");
    return !*taken || made_with_read(session, command, error);
}

/* --- following -------------------------------------------------------------------------------- */

static bool of_variant(const struct session *session, const char *name, uint32_t variant)
{
    return strcmp(name, variant_label(session, (int32_t)variant)) == 0;
}

struct shared_action *shared_next(struct session *session, uint32_t variant)
{
    for (uint32_t i = 0; i < session->action_count; i++)
        if (!session->actions[i].done &&
            (command_word_is(&session->actions[i].command, 0, "variant")
                 ? variant == 0
                 : of_variant(session, session->actions[i].name, variant)))
            return &session->actions[i];
    return NULL;
}

static uint64_t last_counted(const struct session *session, const char *name)
{
    for (uint32_t i = session->counted_count; i-- > 0;)
        if (strcmp(session->counted[i].name, name) == 0)
            return session->counted[i].events;
    return 0;
}

/* The next count of events at which this variant's digest is noted: every 100,000, and where one is
 * expected. */
uint64_t shared_next_events(const struct session *session, uint32_t variant)
{
    const char *name = variant_label(session, (int32_t)variant);
    uint64_t last = last_counted(session, name);
    uint64_t next = (last / DIGEST_EVERY + 1) * DIGEST_EVERY;
    for (uint32_t i = 0; i < session->wanted_count; i++)
        if (strcmp(session->wanted[i].name, name) == 0 && session->wanted[i].events > last &&
            session->wanted[i].events < next)
            next = session->wanted[i].events;
    return next;
}

static void digest_note(struct session *session, const char *name, uint64_t events, uint64_t digest)
{
    session->counted = array_grow(session->counted, session->counted_count, &session->counted_limit,
                                  sizeof *session->counted);
    struct digest *counted = &session->counted[session->counted_count++];
    *counted = (struct digest){.events = events, .digest = digest};
    strcpy(counted->name, name);
}

const char *session_older(const struct session *session)
{
    bool same = strcmp(session->made_with, OUTAGE_VERSION) == 0;
    return session->made_with[0] == 0 || same ? NULL : session->made_with;
}

/* The file has a `rewind` ahead, which takes back what happens now. */
static bool is_taken_back(const struct session *session)
{
    for (uint32_t i = session->cursor; i < session->line_count; i++)
        if (strcmp(command_packed_word(session->lines[i], 0), "rewind") == 0)
            return true;
    return false;
}

/* Must this run be the one that was shared?  Not after something else was typed, and not when
 * another version wrote it: a corrected mechanism gives other results. */
static bool must_repeat(const struct session *session)
{
    return !session->own_way && session_older(session) == NULL && !is_taken_back(session);
}

static bool went_another_way(struct session *session, uint64_t from, const struct digest *wanted)
{
    struct error error;
    struct command command = {.line = wanted->line};
    error_set(&error, ERROR_OTHER_WAY, 0, GROUPED(from), GROUPED(wanted->events),
              session->made_with[0] ? session->made_with : "?", OUTAGE_VERSION);
    session_fail(session, &command, &error);
    session->over = true;
    return false;
}

/* Notes this variant's digest and compares it with what the shared run had. */
bool shared_digest(struct session *session, uint32_t variant)
{
    const struct world *world = session->variants[variant].world;
    const char *name = variant_label(session, (int32_t)variant);
    uint64_t last = last_counted(session, name), digest = trace_digest(world);
    digest_note(session, name, world->events, digest);
    for (uint32_t i = 0; i < session->wanted_count; i++) {
        const struct digest *wanted = &session->wanted[i];
        if (must_repeat(session) && strcmp(wanted->name, name) == 0 &&
            wanted->events == world->events && wanted->digest != digest)
            return went_another_way(session, last, wanted);
    }
    return true;
}

static const struct digest *unreached(const struct session *session)
{
    for (uint32_t i = 0; i < session->wanted_count; i++) {
        const struct digest *wanted = &session->wanted[i];
        int32_t variant = variant_find(session, wanted->name, strlen(wanted->name));
        if (!session->forked)
            variant = wanted->name[0] ? -1 : 0;
        else if (!wanted->name[0])
            continue; /* before the fork: it was passed */
        if (variant < 0 || session->variants[variant].world->events < wanted->events)
            return wanted;
    }
    return NULL;
}

/* At the end: every digest that was expected has been met. */
bool shared_check(struct session *session)
{
    for (uint32_t i = 0; i < session->variant_count; i++)
        if (shared_next_events(session, i) == session->variants[i].world->events &&
            !shared_digest(session, i))
            return false;
    const struct digest *wanted = must_repeat(session) ? unreached(session) : NULL;
    if (wanted)
        return went_another_way(session, last_counted(session, wanted->name), wanted);
    return true;
}

uint64_t session_shared_end(const struct session *session)
{
    uint64_t end_ns = session->shared_end_ns;
    for (uint32_t i = 0; i < session->action_count; i++)
        if (session->actions[i].time_ns > end_ns)
            end_ns = session->actions[i].time_ns;
    return end_ns;
}

bool act_nothing(struct session *session, struct call *call)
{
    (void)session;
    return error_set(call->error, ERROR_NOT_SCHEDULABLE, 0, command_word(call->command, 0));
}

/* --- being shared ----------------------------------------------------------------------------- */

/* Inputs of the world before it was forked. */
static uint64_t before_fork(const struct session *session)
{
    uint64_t inputs = 0;
    if (session->base_history)
        history_tape(session->base_history, &inputs);
    return inputs;
}

/* Remembers what was typed: the world has just carried it out. */
void shared_typed(struct session *session, const struct command *command, uint32_t mask)
{
    bool fork = command_word_is(command, 0, "variant");
    uint32_t first = session->typed_count;
    session->own_way = session->own_way || !session->repeats;
    for (uint32_t i = 0; i < session->variant_count; i++) {
        if (!(mask & 1u << i) || (fork && i > 0))
            continue;
        session->typed = array_grow(session->typed, session->typed_count, &session->typed_limit,
                                    sizeof *session->typed);
        struct shared_action *action = &session->typed[session->typed_count++];
        *action = (struct shared_action){.time_ns = session->variants[i].world->now_ns,
                                         .events = session->variants[i].world->events,
                                         .repeated = session->repeats,
                                         .joins = session->typed_count > first + 1,
                                         .inputs = heard_inputs(session, i),
                                         .command = *command};
        if (!fork)
            strcpy(action->name, variant_label(session, (int32_t)i));
        else
            action->inputs = before_fork(session);
    }
}

static bool commands_end_alike(const struct command *a, const struct command *b)
{
    const unsigned a_start = command_innermost(a), b_start = command_innermost(b);
    bool is_same = a->count - a_start == b->count - b_start;
    for (unsigned i = 0; is_same && a_start + i < a->count; i++)
        is_same = command_word_is(a, a_start + i, command_word(b, b_start + i));
    return is_same;
}

/* A command from before the fork acts in every variant, and may work in one that is not named. */
static bool acts_only_in(const struct session *session, const struct shared_action *action,
                         uint32_t mask)
{
    if (!session->forked)
        return true;
    const int32_t variant = variant_find(session, action->name, strlen(action->name));
    return variant >= 0 && mask & 1u << variant;
}

void shared_mark_typo(struct session *session, const struct command *due, uint32_t mask,
                      const struct error *error)
{
    if (due->line || !session->typed_count || !session_error_is_typo(session, error))
        return;

    /* The variants advance one after the other, so only this one's clock shows the due time. */
    const uint64_t now_ns = session->variants[__builtin_ctz(mask)].world->now_ns;
    for (uint32_t i = 0; i < session->typed_count; i++) {
        struct shared_action *action = &session->typed[i];
        const uint64_t due_ns = find_command_time(&action->command, action->time_ns, &(unsigned){});
        if (due_ns > action->time_ns && due_ns == now_ns && acts_only_in(session, action, mask) &&
            commands_end_alike(&action->command, due))
            action->typo_ns = due_ns;
    }
}

void shared_counted_back(struct session *session)
{
    for (uint32_t i = 0; i < session->typed_count; i++)
        if (session->typed[i].typo_ns > session_now(session))
            session->typed[i].typo_ns = 0;

    uint32_t kept = 0;
    for (uint32_t i = 0; i < session->counted_count; i++) {
        const struct digest *counted = &session->counted[i];
        int32_t variant = variant_find(session, counted->name, strlen(counted->name));
        bool before_fork = session->forked && !counted->name[0];
        if (before_fork ||
            counted->events < session->variants[variant < 0 ? 0 : variant].world->events)
            session->counted[kept++] = *counted;
    }
    session->counted_count = kept;
}

void shared_rewound(struct session *session, uint64_t time_ns, bool again,
                    const struct mark_place *mark)
{
    uint32_t kept = session->floor_typed;
    for (uint32_t i = kept; i < session->typed_count; i++)
        if (session->typed[i].time_ns < time_ns || (mark && i < mark->typed))
            session->typed[kept++] = session->typed[i];
    session->typed_count = kept;
    for (uint32_t i = 0; again && i < session->action_count; i++)
        if (session->actions[i].time_ns >= time_ns && !(mark && i < mark->actions))
            session->actions[i].done = false;
    shared_counted_back(session);
}

/* --- forks ------------------------------------------------------------------------------------ */

static bool of(const char *name, const struct shared_action *action)
{
    return strcmp(action->name, name) == 0 || (command_word_is(&action->command, 0, "variant") &&
                                               command_word_is(&action->command, 1, name));
}

/* A variant is no part of the run any more: it disturbed nobody, so nobody misses it. */
void shared_closed(struct session *session, const char *name)
{
    uint32_t kept = session->fork.typed, floor = session->floor_typed;
    for (uint32_t i = kept; i < session->typed_count; i++) {
        if (!of(name, &session->typed[i]))
            session->typed[kept++] = session->typed[i];
        else if (i < floor)
            session->floor_typed--;
    }
    session->typed_count = kept;
    for (uint32_t i = 0; i < session->action_count; i++)
        session->actions[i].done = session->actions[i].done || of(name, &session->actions[i]);
    kept = 0;
    for (uint32_t i = 0; i < session->counted_count; i++)
        if (strcmp(session->counted[i].name, name) != 0)
            session->counted[kept++] = session->counted[i];
    session->counted_count = kept;
    kept = 0;
    for (uint32_t i = 0; i < session->wanted_count; i++)
        if (strcmp(session->wanted[i].name, name) != 0)
            session->wanted[kept++] = session->wanted[i];
    session->wanted_count = kept;
}

/* The last variant is the world now: what was said to it was said to the world. */
void shared_kept(struct session *session, const char *name)
{
    uint32_t kept = session->fork.typed;
    for (uint32_t i = kept; i < session->typed_count; i++) {
        struct shared_action *action = &session->typed[i];
        struct command command = action->command;
        bool fork = command_word_is(&command, 0, "variant");
        action->name[0] = 0;
        action->inputs += fork ? 0 : before_fork(session);
        if (fork)
            command_tail(&action->command, &command, 2);
        if (action->command.count)
            session->typed[kept++] = *action;
    }
    session->typed_count = kept;
    for (uint32_t i = 0; i < session->action_count; i++)
        if (strcmp(session->actions[i].name, name) == 0)
            session->actions[i].name[0] = 0;
    for (uint32_t i = 0; i < session->counted_count; i++)
        if (strcmp(session->counted[i].name, name) == 0)
            session->counted[i].name[0] = 0;
    for (uint32_t i = 0; i < session->wanted_count; i++)
        if (strcmp(session->wanted[i].name, name) == 0)
            session->wanted[i].name[0] = 0;
}

/* The fork is taken back: what was typed since is forgotten; what a shared run does then, it does
 * again. */
void shared_unforked(struct session *session)
{
    uint32_t kept = 0;
    session->typed_count = session->fork.typed;
    for (uint32_t i = 0; i < session->action_count; i++) {
        struct shared_action *action = &session->actions[i];
        bool since = action->time_ns >= session->fork.place.time_ns;
        if (since && (action->name[0] || command_word_is(&action->command, 0, "variant")))
            action->done = false;
    }
    for (uint32_t i = 0; i < session->counted_count; i++)
        if (!session->counted[i].name[0])
            session->counted[kept++] = session->counted[i];
    session->counted_count = kept;
}
