/* Tab completion for the on-call prompt. */
#include "lab/course/incident/play/on_call_state.h"

#include <string.h>

#include "lab/session/shell.h"

static bool is_hidden_metric(void *user, const char *metric)
{
    (void)user;
    return rules_secret_metric(metric);
}

static const char *no_variant(void *user, uint32_t i, const char **change)
{
    (void)user;
    (void)i;
    *change = NULL;
    return NULL;
}

static const char *no_mark(void *user, uint32_t i)
{
    (void)user;
    (void)i;
    return NULL;
}

/* Filters the completions of a command name to those that are allowed on call. */
struct filter {
    const struct oncall *oncall;
    language_candidate *candidate;
    void *user;
};

static void offer_if_allowed(void *user, const char *word, const char *help)
{
    const struct filter *filter = user;
    struct command command;
    struct error error;
    enum act act;
    command_of(&command, word, (const char *)NULL);
    if (rules_read(filter->oncall, &command, &act, &error) && act != ACT_CLOSED)
        filter->candidate(filter->user, word, help);
}

void oncall_complete(struct oncall *oncall, const char *line, language_candidate *candidate,
                     void *user)
{
    const struct language_names names = {.language = oncall->options.language,
                                         .world = call_world(oncall),
                                         .user = oncall,
                                         .hidden = is_hidden_metric,
                                         .variant = no_variant,
                                         .mark = no_mark};
    struct filter filter = {oncall, candidate, user};
    bool first = !strchr(line + strspn(line, " "), ' ');
    if (oncall->stage != ONCALL_WORKING || oncall->asks != ONCALL_ASKS_COMMAND)
        return;
    if (shell_complete(session_shell(oncall->session), &names, line, candidate, user))
        return;
    if (!first) {
        language_complete(&names, line, candidate, user);
        return;
    }
    typing_complete(oncall, line, candidate, user);
    language_complete(&names, line, offer_if_allowed, &filter);
}
