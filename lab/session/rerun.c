/*
 * Implements `again COMMAND; COMMAND`, which repeats the run with different settings. The run
 * restarts as two variants, one unchanged and one with the changes. Both replay all entered
 * commands and all app input at the original times.
 */
#include <stdlib.h>
#include <string.h>

#include "lab/base/errors.h"
#include "lab/session/snapshot.h"
#include "sim/engine/command_append.h"

#define CHANGES_MOST 8

static const char first_name[] = "first", again_name[] = "again";

/* --- Parsing the changes ---------------------------------------------------------------------- */

struct change {
    struct command command;
    unsigned from; /* Index of the change's first word in the line. */
};

/* Splits the line at each && or ; that is or ends a word.  Returns the number of commands. */
static unsigned parse_changes(const struct command *line, struct change changes[CHANGES_MOST])
{
    unsigned count = 0;
    bool open = false;
    for (unsigned word = 1; word < line->count; word++) {
        size_t bytes = strlen(command_word(line, word));
        bool ends = bytes > 0 && command_word(line, word)[bytes - 1] == ';';
        bytes -= ends;
        if (strcmp(command_word(line, word), "&&") == 0 && !line->words[word].quoted) {
            open = false;
            continue;
        }
        if (!open && bytes > 0 && count == CHANGES_MOST)
            return CHANGES_MOST + 1;
        if (!open && bytes > 0) {
            memset(&changes[count], 0, sizeof *changes);
            changes[count++].from = word;
        }
        if (bytes > 0)
            command_append_bytes(&changes[count - 1].command, command_word(line, word), bytes,
                                 line->words[word]);
        open = !ends && (open || bytes > 0);
    }
    return count;
}

/* Validates the changes on a copy of the initial world, so that nothing is applied if any of
 * them fails. */
static bool validate_changes(struct session *session, const struct change *changes, unsigned count,
                             struct error *error)
{
    const struct history *history = session->variants[0].history;
    char discarded[1];
    struct text answer = TEXT(discarded);
    struct world *trial = session_world_open(session, NULL, error);
    bool ok = trial != NULL;
    if (ok)
        history_show(history, trial, history_start(history));
    for (unsigned i = 0; i < count && ok; i++) {
        const struct command *command = &changes[i].command;
        ok =
            command_check(command, 0, true, error) &&
            (!verb_find(command_word(command, 0)) || world_command(trial, command, &answer, error));
        if (!ok)
            error->word = (uint16_t)(error->word + changes[i].from);
    }
    session_world_close(session, trial);
    return ok;
}

/* --- The commands and input to replay --------------------------------------------------------- */

struct replay_input {
    struct shared_action *actions;
    uint32_t count, capacity;
    struct input_log log;
    uint64_t end_ns;
};

static void add_replay_action(struct replay_input *replay_input, const struct shared_action *action)
{
    replay_input->actions = array_grow(replay_input->actions, replay_input->count,
                                       &replay_input->capacity, sizeof *replay_input->actions);
    replay_input->actions[replay_input->count++] = *action;
}

/* Collects the commands and app input so far, plus the actions that a shared run has yet to
 * replay. */
static void collect_replay_input(struct session *session, struct replay_input *replay_input)
{
    uint64_t inputs;
    const struct input_log *log = history_tape(session->variants[0].history, &inputs);
    replay_input->end_ns = session_now(session);
    replay_input->log.memory = log->memory;
    if (!input_log_share(&replay_input->log, log, inputs))
        abort(); /* Out of memory for the small array of segments. */
    for (uint32_t i = session->floor_typed; i < session->typed_count; i++)
        add_replay_action(replay_input, &session->typed[i]);
    for (uint32_t i = 0; i < session->action_count; i++)
        if (!session->actions[i].done && !session->actions[i].name[0])
            add_replay_action(replay_input, &session->actions[i]);
}

static bool assign_replay_input(struct session *session, const struct replay_input *replay_input,
                                const char *name, struct error *error)
{
    struct heard *recording = heard_find(session, name);
    if (recording)
        input_log_clear(&recording->tape);
    else if (!(recording = heard_new(session, name)))
        return error_set(error, ERROR_TOO_MANY_VARIANTS, 0, "8");
    recording->tape.memory = replay_input->log.memory;
    recording->named = false;
    if (!input_log_share(&recording->tape, &replay_input->log, replay_input->log.count))
        abort();
    for (uint32_t i = 0; i < replay_input->count; i++) {
        session->actions = array_grow(session->actions, session->action_count,
                                      &session->action_limit, sizeof *session->actions);
        struct shared_action *action = &session->actions[session->action_count++];
        *action = replay_input->actions[i];
        action->done = false;
        action->alone = true;
        strcpy(action->name, name);
    }
    return true;
}

/* --- Forking and replaying -------------------------------------------------------------------- */

static bool execute_typed(struct session *session, const struct command *command,
                          struct error *error)
{
    return session_execute(session, command, UINT32_MAX, SOURCE_TYPED, error);
}

static bool fork_variants(struct session *session, const struct change *changes, unsigned count,
                          struct error *error)
{
    struct command command;
    char line[COMMAND_BYTES * 2];
    struct text text = TEXT(line);
    command_of(&command, "variant", first_name, (const char *)NULL);
    if (!execute_typed(session, &command, error))
        return false;
    for (unsigned i = 0; i < count; i++) {
        text_clear(&text);
        text_add(&text, i == 0 ? "variant again " : "again: ");
        language_join(&text, &changes[i].command);
        if (!language_split(&command, line, 0, error) || !execute_typed(session, &command, error))
            return false;
    }
    return true;
}

/* Replays up to `end_ns`. Most errors are ignored, because a command that succeeded the first
 * time may fail now, and vice versa. */
static void replay_until(struct session *session, uint64_t end_ns)
{
    struct session_output *output = &session->options.output, saved = *output;
    output->text = NULL; /* The user saw this output during the first run. */
    output->error = NULL;
    output->acted = NULL;
    while (!clock_advance(session, end_ns, 0) && session->failed &&
           session->error.id != ERROR_NO_MEMORY && session->error.id != ERROR_TAPE_FULL)
        ;
    session->failed = false;
    output->text = saved.text;
    output->error = saved.error;
    output->acted = saved.acted;
}

static bool check_preconditions(struct session *session, const struct call *call, unsigned count)
{
    const char *usage = lab_command_find("again")->usage;
    if (call->source == SOURCE_FILE)
        return error_set(call->error, ERROR_AGAIN_TYPED, 0, NULL);
    if (session->forked)
        return error_set(call->error, ERROR_AGAIN_FORKED, 0, NULL);
    if (count == 0)
        return error_set(call->error, ERROR_MISSING_WORD, 0, "again", usage);
    if (count > CHANGES_MOST)
        return error_set(call->error, ERROR_EXTRA_WORD, 1, command_word(call->command, 1), usage);
    return true;
}

static bool restart_with_changes(struct session *session, const struct call *call,
                                 const struct change *changes, unsigned count,
                                 const struct replay_input *replay_input)
{
    uint64_t start_ns = history_start(session->variants[0].history);
    if (!session_rewind_from(session, start_ns, SOURCE_TYPED) ||
        !branch_begin(session, call->command, call->error))
        return false;
    uint32_t home_branch = branch_number(session, session->here.from);
    if (!fork_variants(session, changes, count, call->error) ||
        !assign_replay_input(session, replay_input, first_name, call->error) ||
        !assign_replay_input(session, replay_input, again_name, call->error))
        return false;
    session->fork.home = home_branch;
    replay_until(session, replay_input->end_ns);
    return true;
}

bool again_begin(struct session *session, struct call *call)
{
    static struct change changes[CHANGES_MOST];
    struct replay_input replay_input = {0};
    unsigned count = parse_changes(call->command, changes);
    if (!check_preconditions(session, call, count) ||
        !validate_changes(session, changes, count, call->error))
        return false;
    bool connected = session->app.connected;
    session->app.connected = false; /* Responses from a replay must not reach the app. */
    snapshot_here(session);
    collect_replay_input(session, &replay_input);
    bool done = restart_with_changes(session, call, changes, count, &replay_input);
    session->fork.connected = done && connected;
    input_log_clear(&replay_input.log);
    free(replay_input.actions);
    return done;
}

void again_end(struct session *session)
{
    bool connected = session->fork.connected && session->fork.home != 0;
    if (!session->app.served)
        return;
    session_unfork(session, SOURCE_TYPED);
    session->app.connected = connected; /* The app's connections are unchanged. */
}
