/*
 * One command is carried out: a row of the lab's commands or a verb of the world, in the variants
 * that it is for.
 */
#include "lab/base/errors.h"
#include "lab/base/files/alloc.h"
#include "lab/session/file_schedule.h"
#include "lab/session/language/chain.h"
#include "lab/session/language/pasted.h"
#include "lab/session/session_state.h"

#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#include "lab/session/language/syntax_hints.h"
#include "lab/session/link.h"
#include "lab/session/nginx_notes.h"
#include "lab/tui/term/host.h"
#include "sim/engine/controls.h"
#include "sim/engine/need.h"
#include "sim/redis/commands/query.h"

static const struct error_code lone_joint = {
    .message = {{"`&&` needs a command on each side", "`&&` 양쪽에는 명령이 있어야 합니다"}}};

static bool unknown_command(const char *name, unsigned word, struct error *error)
{
    const char *best = NULL;
    unsigned distance = 99;
    if (strncmp(name, "//", 2) == 0 || strncmp(name, "--", 2) == 0 || name[0] == ';')
        return error_set(error, ERROR_OTHER_COMMENT, (uint16_t)word, name);
    if (strcmp(name, "&&") == 0)
        return error_set(error, &lone_joint, (uint16_t)word, NULL);
    for (const struct verb *verb = verbs; verb->name; verb++)
        nearest_try(name, verb->name, &best, &distance);
    for (const struct lab_command *row = lab_commands; row->name; row++)
        nearest_try(name, row->name, &best, &distance);
    if (strcmp(name, "save") == 0)
        return error_set(error, ERROR_SAVE_COMMAND, (uint16_t)word, NULL);
    /* `SET` is Redis's, though `set` is one of the lab's. */
    bool capitals = name[0] >= 'A' && name[0] <= 'Z';
    if ((capitals || distance > 0) && command_find(string_of(name)))
        return error_set(error, ERROR_REDIS_COMMAND, (uint16_t)word, name);
    return error_set(error, best ? ERROR_UNKNOWN_COMMAND : ERROR_NO_COMMAND, (uint16_t)word, name,
                     best);
}

bool session_would_change(const char *line)
{
    struct command command;
    struct error error;
    unsigned first = 0;
    if (!language_split(&command, line, 0, &error) || command.count == 0)
        return false;
    if (is_variant_prefix(command_word(&command, 0)) && command.count > 1)
        first = 1;
    const char *name = command_word(&command, first);
    const struct lab_command *row = lab_command_find(name);
    if (row)
        return (row->flags & COMMAND_CHANGES) && row->act != act_mark;
    return verb_find(name) != NULL;
}

bool command_check(const struct command *command, unsigned from, bool scheduled,
                   struct error *error)
{
    for (;;) {
        if (is_variant_prefix(command_word(command, from)))
            from++;
        if (from >= command->count)
            return error_set(error, ERROR_MISSING_COMMAND, (uint16_t)(command->count - 1),
                             command_word(command, command->count - 1u), "kill cache");
        const char *name = command_word(command, from);
        const struct lab_command *row = lab_command_find(name);
        if (!row && !verb_find(name))
            return unknown_command(name, from, error);
        if (scheduled && row && (row->flags & COMMAND_TIMED))
            return error_set(error, ERROR_NOT_SCHEDULABLE, (uint16_t)from, name);
        bool alone = row && row->act == act_variant && command->count <= from + row->holds;
        if (!row || row->holds == 0 || alone)
            return true;
        if (command->count <= from + row->holds)
            return error_set(error, ERROR_MISSING_WORD, (uint16_t)(command->count - 1),
                             command_word(command, command->count - 1u), row->usage);
        from += row->holds;
        scheduled = !(row->flags & COMMAND_HOLDS_TIMED);
    }
}

void session_say(struct session *session, int32_t variant, const char *words)
{
    const struct session_output *output = &session->options.output;
    if (session->piped && (session->shell.filter_count || session->shell.discards_output)) {
        struct text text = {session->answer, sizeof session->answer, strlen(words), false};
        text.used = text.used < text.bytes ? text.used : text.bytes - 1;
        memmove(text.at, words, text.used);
        text.at[text.used] = 0;
        shell_filter(&session->shell, &text);
        words = text.at;
    }
    if (!output->text)
        return;
    const char *control = words;
    while (*control && !is_control(control))
        control++;
    char *masked = NULL;
    if (*control) {
        masked = xstrdup(words);
        mask_controls(masked);
    }
    output->text(output->user, session->forked ? variant : -1, masked ? masked : words);
    free(masked);
}

void session_written(const struct session *session, const char *path, const struct words *word,
                     char *line, size_t bytes)
{
    bool ko = session->options.language == LANGUAGE_KO;
    const char *name = strrchr(path, '/') ? strrchr(path, '/') + 1 : path;
    host_file_written(path);
    if (host_is_page())
        snprintf(line, bytes, ko ? "%s 파일을 내려받습니다." : "Downloaded %s.", name);
    else
        snprintf(line, bytes, word_in(session->options.language, word), path);
}

void session_say_written(struct session *session, const struct call *call, const struct words *word)
{
    char line[COMMAND_BYTES + 200];
    if (call->source != SOURCE_TYPED)
        return;
    session_written(session, command_word(call->command, 1), word, line, sizeof line);
    session_say(session, -1, line);
}

void session_say_backup(struct session *session, const struct call *call,
                        const struct output_backup *backup)
{
    const struct session_output *output = &session->options.output;
    struct warning notice = {.line = call->command->line, .column = 1};
    if (!backup->path[0] || host_is_page()) /* A download replaces none of the user's files. */
        return;
    output_backup_append_notice(&TEXT(notice.text), backup, session->options.language);
    if (call->source != SOURCE_TYPED && output->warning)
        output->warning(output->user, &notice);
    else
        session_say(session, -1, notice.text);
}

void session_fail(struct session *session, const struct command *command, const struct error *error)
{
    const struct session_output *output = &session->options.output;
    session->failed = true;
    session->error = *error;
    session->failed_command = *command;
    /* A shared run repeats every mistake that was typed, and may have a million lines to search. */
    if (command->line && !session->made_with[0])
        diagnose_paste_error_in_line(&session->error, command, session->script, PASTED_WORLD);
    else if (command->count)
        diagnose_paste_error_in_arguments(&session->error);
    if (output->error)
        output->error(output->user, command, &session->error);
}

static void warn_of_skipped_command(const struct session *session, const struct command *command,
                                    const struct error *error)
{
    const struct session_output *output = &session->options.output;
    struct warning warning = {.line = command->line, .column = language_column(command, error)};
    skipped_command_append(&TEXT(warning.text), command, error, session->options.language);
    if (output->warning)
        output->warning(output->user, &warning);
}

/* In a shared run what failed then fails again, and the run goes on as it did.  So it does where a
 * person was quicker than a line, and in the talk that was recorded from such a run. */
bool session_goes_on(struct session *session, const struct command *command,
                     const struct error *error)
{
    const struct session_output *output = &session->options.output;
    const bool has_memory = error->id != ERROR_NO_MEMORY && error->id != ERROR_PAGE_MEMORY;
    const bool is_recorded = session->moved && session_is_recorded_talk(session) &&
                             !session_error_is_typo(session, error);
    const bool changed =
        is_recorded || session->made_with[0] || session_touched(session) != TIME_NEVER;
    if (output->passed_over && changed && has_memory) {
        output->passed_over(output->user, command, error);
        return true;
    }
    if (is_recorded && has_memory) {
        warn_of_skipped_command(session, command, error);
        return true;
    }
    session_fail(session, command, error);
    if (session->made_with[0])
        session->failed = false;
    return !session->failed;
}

/* What is typed for many worlds acts in all or in none: it is tried in a copy of each but the
 * first, where it acts before any other.  True when it may act. */
bool session_try(struct session *session, const struct call *call, world_act *act)
{
    bool good = true;
    struct world *trial = NULL;
    if (call->source != SOURCE_TYPED)
        return true; /* a line of the file that fails ends the run */
    uint32_t first = 0;
    while (first < session->variant_count && !(call->mask & 1u << first))
        first++;
    for (uint32_t i = first + 1; i < session->variant_count && good; i++) {
        if (!(call->mask & 1u << i))
            continue;
        if (!trial && !(trial = session_world_open(session, NULL, call->error)))
            return false;
        world_copy(trial, session->variants[i].world);
        good = act(trial, call->command, call->error);
    }
    session_world_close(session, trial);
    return good;
}

static bool verb_try(struct world *world, const struct command *command, struct error *error)
{
    char nothing[1];
    struct text answer = TEXT(nothing);
    return world_command(world, command, &answer, error);
}

/* A restart policy, a probe or a failover may have been faster than a scheduled repair. */
static bool is_needless_repair(const struct command *command, const struct error *error)
{
    const struct error_code *id = error->id;
    return command_effect(command) == EFFECT_RECOVERY &&
           (id == ERROR_IS_UP || id == ERROR_NOT_PAUSED || id == ERROR_HAS_POWER ||
            id == ERROR_NO_CRASH ||
            (id == ERROR_COPY_NO_STANDBY && command_word_is(command, 0, "promote")) ||
            (id == ERROR_NOT_UP && command_word_is(command, 0, "resume")));
}

/* A verb of the world, in each world of the mask. */
static bool verb_execute(struct session *session, struct call *call)
{
    struct text answer = {session->answer, sizeof session->answer, 0, false};
    const char *name = command_word(call->command, 0);
    if (strcmp(name, "seed") == 0 && session->seeded && call->source == SOURCE_FILE)
        return true;
    if (strcmp(name, "edit") == 0)
        warnings_check_steps(session);
    if (!hidden_tell(session, call->command, call->error) || !session_try(session, call, verb_try))
        return false;
    for (uint32_t i = 0; i < session->variant_count; i++) {
        struct variant *variant = &session->variants[i];
        if (!(call->mask & 1u << i))
            continue;
        text_clear(&answer);
        call->error->id = ERROR_NONE;
        call->error->exit_status = 0;
        call->error->is_stderr = false;
        call->error->elapsed_ns = 0;
        bool logged = variant->history && call->source != SOURCE_DUE;
        bool done = logged ? history_command(variant->history, variant->world, call->command,
                                             &answer, call->error)
                           : world_command(variant->world, call->command, &answer, call->error);
        if (!done && call->source == SOURCE_DUE && is_needless_repair(call->command, call->error))
            continue;
        if (!done && call->error->id == ERROR_NO_MEMORY)
            return session_world_full(session, variant->world, call->error);
        if (!done)
            return false;
        /* A server answers with this error and lets the script go on, but it knows no language. */
        if (call->error->id == ERROR_NOT_SIMULATED) {
            error_add(&answer, call->error, session->options.language);
            text_add_char(&answer, '\n');
            call->error->id = ERROR_NONE;
        }
        if (call->source == SOURCE_TYPED) {
            session->shell.exit_status = call->error->exit_status;
            session->shell.is_stderr = call->error->is_stderr;
            session->shell.elapsed_ns = call->error->elapsed_ns;
        }
        if (call->error->exit_status)
            nginx_notes_append(&answer, variant->world, call->command, session->options.language);
        warnings_note(session, i, call->command);
        if (answer.used)
            session_say(session, (int32_t)i, session->answer);
    }
    peaks_register(session);
    return true;
}

/* link_check refuses such lines before; what it might miss ends here. */
static bool is_of_link(const struct session *session, const struct call *call)
{
    const char *file = session->options.file;
    return file && strcmp(file, LINK_FILE) == 0 &&
           (call->source != SOURCE_TYPED || session->repeats);
}

static bool row_execute(struct session *session, const struct lab_command *row, struct call *call)
{
    const char *name = row->name;
    if (call->named >= 0 && (row->flags & COMMAND_TIMED))
        return error_set(call->error, ERROR_NOT_FOR_ONE, 0, name,
                         session->variants[call->named].name);
    if (call->source == SOURCE_DUE && (row->flags & COMMAND_TIMED) && row->act != act_variant)
        return error_set(call->error, ERROR_NOT_SCHEDULABLE, 0, name);
    if (!lab_command_is_supported(row))
        return error_set(call->error, ERROR_NO_COMMAND, 0, name);
    return ((row->flags & COMMAND_FILES) && is_of_link(session, call)) || row->act(session, call);
}

/* Takes "NAME:" off; false when there is no such variant.  A scheduled command may be for another
 * one, or for one that was ended since. */
static bool variant_take(struct session *session, const struct command *command,
                         struct command *tail, struct call *call)
{
    const char *word = command_word(command, 0);
    size_t bytes = strlen(word) - 1;
    call->named = variant_find(session, word, bytes);
    bool ended =
        call->named < 0 && call->source != SOURCE_TYPED && variant_ended(session, word, bytes);
    bool kept =
        call->named < 0 && call->source != SOURCE_TYPED && variant_is_kept(session, word, bytes);
    if (call->named < 0 && !ended && !kept)
        return variant_unknown(session, word, bytes, 0, call->error);
    if (command->count == 1)
        return error_set(call->error, ERROR_MISSING_COMMAND, 0, word, "kill cache");
    command_tail(tail, command, 1);
    call->command = tail;
    if (call->named >= 0)
        call->mask &= 1u << call->named;
    else if (ended)
        call->mask = 0;
    return true;
}

static bool call_execute(struct session *session, struct call *call)
{
    const char *name = command_word(call->command, 0);
    const struct lab_command *row = lab_command_find(name);
    bool fork = row && row->act == act_variant;
    if (call->source != SOURCE_DUE && !fork)
        session_settle(session);
    bool changes = !row || (row->flags & COMMAND_CHANGES);
    bool parts =
        call->source == SOURCE_TYPED && changes && session->ahead && (!row || row->act != act_mark);
    if (parts && !branch_begin(session, call->command, call->error))
        return false;
    bool done = row               ? row_execute(session, row, call)
                : verb_find(name) ? verb_execute(session, call)
                                  : unknown_command(name, 0, call->error);
    if (!done && !row)
        syntax_hint_explain(call->command, call->error);
    if (!done && parts)
        branch_undo(session);
    if (!done)
        return false;
    const struct session_output *output = &session->options.output;
    if (call->source == SOURCE_TYPED && changes)
        shared_typed(session, call->command, call->mask);
    if (output->acted)
        output->acted(output->user, session_now(session), call->command);
    return true;
}

bool session_execute(struct session *session, const struct command *command, uint32_t mask,
                     enum source source, struct error *error)
{
    struct command tail;
    struct call call = {command, mask, -1, source, error};
    const struct session_options *options = &session->options;
    if (command->count == 0 || (source != SOURCE_TYPED && options->leaves_out &&
                                options->leaves_out(options->leaves_out_user, command)))
        return true;
    warnings_check_earlier(session);
    bool prefixed = is_variant_prefix(command_word(command, 0));
    if (prefixed && source != SOURCE_DUE)
        session_settle(session);
    if (prefixed && !variant_take(session, command, &tail, &call))
        return false;
    if (call.mask == 0 || call_execute(session, &call))
        return true;
    if (source != SOURCE_TYPED && error->id == ERROR_HIDDEN) { /* it tells nothing, and goes on */
        memset(error, 0, sizeof *error);
        return true;
    }
    if (prefixed)
        error->word++;
    return false;
}

bool session_due_again(void *user, struct world *world, const struct command *command)
{
    const struct place_of_variant *place = user;
    struct command tail;
    struct error error;
    char nothing[1];
    struct text answer = TEXT(nothing);
    const char *name = command_word(command, 0);
    if (is_variant_prefix(name)) {
        size_t bytes = strlen(name) - 1;
        if (variant_find(place->session, name, bytes) != place->variant &&
            !variant_is_kept(place->session, name, bytes))
            return true;
        command_tail(&tail, command, 1);
        command = &tail;
        name = command_word(command, 0);
    }
    if (verb_find(name))
        return world_command(world, command, &answer, &error) ||
               is_needless_repair(command, &error);
    const struct lab_command *row = lab_command_find(name);
    if (row && row->act == act_schedule)
        return schedule_in(world, command, &error);
    if (row && row->act == act_mark)
        world_reset_peaks(world);
    return true;
}
