/* Session support for the prompt: help, completion and the shell. */
#include "lab/session/language/help.h"
#include "lab/session/session_state.h"
#include "sim/engine/need.h"

#define SHELL_WAIT_EVENTS_MAX 4000000 /* The screen does not respond during a wait. */

/* help [TOPIC] */
bool act_help(struct session *session, struct call *call)
{
    struct text text = {session->answer, sizeof session->answer, 0, false};
    const char *topic = call->command->count > 1 ? command_word(call->command, 1) : NULL;
    if (!need_count(call->command, 1, 2, "help [TOPIC]", call->error))
        return false;
    text_clear(&text);
    if (!help_add(&text, topic, session->options.language, call->error))
        return false;
    session_say(session, -1, session->answer);
    return true;
}

static bool hidden(void *user, const char *metric)
{
    return session_hidden(user, metric);
}

static const char *variant_name(void *user, uint32_t i, const char **change)
{
    const struct session *session = user;
    if (!session->forked || i >= session->variant_count)
        return NULL;
    *change = session->variants[i].change;
    return session->variants[i].name;
}

static const char *mark_name(void *user, uint32_t i)
{
    const struct session *session = user;
    return i < session->mark_count ? session->marks[i].name : NULL;
}

void session_complete(struct session *session, const char *line, language_candidate *candidate,
                      void *user)
{
    const struct language_names names = {.language = session->options.language,
                                         .world = session->variants[0].world,
                                         .user = session,
                                         .hidden = hidden,
                                         .variant = variant_name,
                                         .mark = mark_name};
    if (!shell_complete(&session->shell, &names, line, candidate, user))
        language_complete(&names, line, candidate, user);
}

struct shell *session_shell(struct session *session)
{
    return &session->shell;
}

void session_pipe(struct session *session, bool on)
{
    session->piped = on;
}

const char *session_program_prompt(const struct session *session)
{
    return session ? shell_prompt(&session->shell) : "";
}

bool session_wait_for_shell(struct session *session)
{
    const uint64_t max_events = session_events(session) + SHELL_WAIT_EVENTS_MAX;
    while (shell_is_blocked(&session->shell, session->variants[0].world)) {
        const uint64_t now_ns = session_now(session);
        if (session->app.served || session_events(session) > max_events ||
            !session_advance(session, now_ns + SHELL_POLL_NS, SHELL_WAIT_EVENTS_MAX) ||
            session_now(session) == now_ns)
            return false;
    }
    return true;
}

const char *session_host(const struct session *session)
{
    return session ? session->shell.host : "";
}
