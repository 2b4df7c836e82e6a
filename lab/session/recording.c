/* Writes a session as the script of a talk. See recording.h. */
#include "lab/session/recording.h"

#include <assert.h>
#include <stdio.h>

#include "lab/base/files/alloc.h"
#include "lab/base/files/grow.h"
#include "lab/session/file_schedule.h"
#include "lab/session/input_history.h"
#include "lab/session/language/script.h"
#include "lab/session/snapshot.h"
#include "sim/engine/command_append.h"

#define TALK_LINE_BYTES (4 * STOP_TEXT_BYTES + 2 * COMMAND_BYTES)

void session_remove_stop(struct session *session, uint32_t index)
{
    assert(index < session->stop_count);
    memmove(&session->stops[index], &session->stops[index + 1],
            (--session->stop_count - index) * sizeof *session->stops);
}

bool session_find_latest_stop(struct session *session, uint32_t *index)
{
    const uint32_t line_count = session->line_count + typed_count(session);
    for (*index = session->stop_count; (*index)-- > 0;) {
        const struct stop *stop = &session->stops[*index];
        if (!stop->line && stop->time_ns <= session_now(session))
            return stop->line_index >= line_count;
    }
    return false;
}

/* Seconds are easier to edit than the largest unit that divides the time. */
static void append_seconds(struct text *to, uint64_t time_ns)
{
    unsigned decimals = 9;
    for (; decimals && time_ns % 10 == 0; decimals--)
        time_ns /= 10;
    text_add_fixed(to, (int64_t)time_ns, decimals);
    text_add_char(to, 's');
}

static void append_quoted_word(struct text *to, const char *key, const char *value)
{
    char word[STOP_TEXT_BYTES + NAME_BYTES];
    struct command command = {0};
    text_printf(&TEXT(word), "%s%s", key, value);
    command_append(&command, word, true);
    text_add_char(to, ' ');
    language_join(to, &command);
}

void stop_append_command(struct text *to, const struct stop *stop, bool has_time)
{
    if (stop->variant[0])
        text_printf(to, "%s: ", stop->variant);
    if (has_time) {
        text_add(to, "at ");
        append_seconds(to, stop->time_ns);
        text_add_char(to, ' ');
    }
    text_add(to, "say");
    append_quoted_word(to, "", stop->text[LANGUAGE_EN]);
    if (stop->text[LANGUAGE_KO][0])
        append_quoted_word(to, "ko=", stop->text[LANGUAGE_KO]);
    if (stop->component[0])
        text_printf(to, " select=%s", stop->component);
}

/* --- The script ------------------------------------------------------------------------------- */

struct talk_writer {
    const struct session *session;
    FILE *out;
    uint64_t clock_ns; /* It is TIME_NEVER after a line such as `run until`. */
    uint64_t events;   /* The number of events that preceded the last typed command. */
    uint32_t stop_index, action_index;
};

static void write_run(struct talk_writer *writer, uint64_t until_ns)
{
    char duration[32] = "", end[32];
    if (until_ns <= writer->clock_ns)
        return;
    append_seconds(&TEXT(duration), until_ns - writer->clock_ns);
    clock_add(&TEXT(end), until_ns, 1);
    fprintf(writer->out, "\nrun %s  # %s\n", duration, end);
    writer->clock_ns = until_ns;
}

static void write_stop(const struct talk_writer *writer, const struct stop *stop)
{
    char line[TALK_LINE_BYTES];
    stop_append_command(&TEXT_CLEARED(line), stop, stop->time_ns != writer->clock_ns);
    fprintf(writer->out, "%s\n", line);
}

static void write_command(const struct talk_writer *writer, const struct command *command)
{
    char line[TALK_LINE_BYTES];
    language_join(&TEXT_CLEARED(line), command);
    fprintf(writer->out, "%s\n", line);
}

static void write_action(struct talk_writer *writer, const struct shared_action *action)
{
    /* The command had no effect, and in a file it would be an error. */
    if (action->typo_ns)
        return;

    if (writer->clock_ns == TIME_NEVER)
        fprintf(writer->out, "act %" PRIu64 "ns %" PRIu64 " ", action->time_ns, action->events);
    else if (action->time_ns > writer->clock_ns)
        write_run(writer, action->time_ns);
    else if (!action->time_ns && !action->name[0] && action->events > writer->events)
        fputs("run 0s\n", writer->out);
    writer->events = action->events;

    if (action->name[0])
        fprintf(writer->out, "%s: ", action->name);
    write_command(writer, &action->command);
}

/* The typed commands come first, and then those of a shared run that have not been played yet. */
static const struct shared_action *peek_action(struct talk_writer *writer)
{
    const struct session *session = writer->session;
    if (writer->action_index < session->typed_count)
        return &session->typed[writer->action_index];
    for (; writer->action_index - session->typed_count < session->action_count;
         writer->action_index++)
        if (!session->actions[writer->action_index - session->typed_count].done)
            return &session->actions[writer->action_index - session->typed_count];
    return NULL;
}

static const struct stop *peek_typed_stop(struct talk_writer *writer)
{
    for (; writer->stop_index < writer->session->stop_count; writer->stop_index++)
        if (!writer->session->stops[writer->stop_index].line)
            return &writer->session->stops[writer->stop_index];
    return NULL;
}

static void write_typed_before(struct talk_writer *writer, uint64_t end_ns)
{
    for (;;) {
        const struct shared_action *action = peek_action(writer);
        const struct stop *stop = peek_typed_stop(writer);
        const uint64_t action_ns = action ? action->time_ns : TIME_NEVER;
        if (stop && stop->time_ns < end_ns &&
            (stop->time_ns < action_ns ||
             (stop->time_ns == action_ns &&
              stop->line_index <= writer->session->line_count + writer->action_index))) {
            write_run(writer, stop->time_ns);
            write_stop(writer, stop);
            writer->stop_index++;
        } else if (action && action_ns < end_ns) {
            write_action(writer, action);
            writer->action_index++;
        } else {
            return;
        }
    }
}

/* The file's own expectations need not hold after the presenter's faults, so they are left out. */
static void write_file_line(struct talk_writer *writer, const struct command_packed *line)
{
    const uint64_t end_ns = advance_file_clock(line, writer->clock_ns);
    struct command command;
    command_unpack(&command, line);
    if (end_ns != TIME_NEVER && end_ns > writer->clock_ns) {
        write_typed_before(writer, end_ns);
        write_run(writer, end_ns);
    } else if (!word_listed(command_word(&command, 0), "world expect")) {
        write_command(writer, &command);
        writer->clock_ns = end_ns;
    }
}

char *session_write_talk(struct session *session)
{
    char *script = NULL;
    size_t bytes;
    struct talk_writer writer = {session, .out = or_abort(open_memstream(&script, &bytes))};
    const uint64_t tip_ns = session_tip(session);
    bool has_file_stop = false;
    if (session->ahead)
        snapshot_restore(session, session->ahead);

    for (uint32_t i = 0; i <= session->line_count; i++) {
        for (uint32_t k = 0; k < session->stop_count; k++) {
            if (!session->stops[k].line || session->stops[k].line_index != i)
                continue;
            write_stop(&writer, &session->stops[k]);
            has_file_stop = true;
        }
        if (i < session->line_count)
            write_file_line(&writer, session->lines[i]);
    }
    write_typed_before(&writer, TIME_NEVER);

    /* A command after the last stop needs time to show its effect. */
    if (session->typed_count && session->stop_count &&
        session->typed[session->typed_count - 1].time_ns >=
            session->stops[session->stop_count - 1].time_ns)
        write_run(&writer, tip_ns);
    if (has_file_stop && writer.clock_ns)
        write_run(&writer, session_talk_end(session));

    snapshot_here(session);
    fclose(writer.out);
    return script;
}

char *session_add_title(const struct session *session, const char *title, const char *body)
{
    char titles[LANGUAGES][COMMAND_BYTES / 2] = {"", ""};
    for (enum language language = 0; language < LANGUAGES; language++) {
        if (title && title[0])
            text_add(&TEXT(titles[language]), title);
        else
            session_title_add(session, language, &TEXT(titles[language]));
    }

    struct text script = {};
    text_reserve(&script, 2 * sizeof titles + strlen(body));
    if (strcmp(titles[LANGUAGE_EN], titles[LANGUAGE_KO]) != 0)
        text_printf(&script, TITLE_KO "%s\n", titles[LANGUAGE_KO]);
    if (titles[LANGUAGE_EN][0]) {
        struct command command;
        command_of(&command, "world", titles[LANGUAGE_EN], (const char *)NULL);
        language_join(&script, &command);
        text_add_char(&script, '\n');
    }
    text_add(&script, body);
    return script.at;
}

/* The header follows the leading comments, because the Korean title is one of them. */
char *talk_add_link_header(const char *script)
{
    static const char header[] = "made-with " OUTAGE_VERSION "\n";
    const char *body = script;
    while (*body == '#' && strchr(body, '\n'))
        body = strchr(body, '\n') + 1;

    struct text copy = {0};
    text_reserve(&copy, strlen(script) + sizeof header);
    text_printf(&copy, "%.*s%s%s", (int)(body - script), script,
                script_runs(script, "made-with", NULL) ? "" : header, body);
    return copy.at;
}
