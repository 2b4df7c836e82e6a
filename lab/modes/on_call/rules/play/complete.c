/* Tab completion for the on-call prompt. */
#include "lab/modes/on_call/rules/play/on_call_state.h"

#include <string.h>

#include "lab/session/shell.h"

static bool is_hidden_metric(void *user, const char *metric)
{
    (void)user;
    return rules_is_secret_metric(metric);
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
    enum command_kind kind;
    command_of(&command, word, (const char *)NULL);
    if (rules_classify(filter->oncall, &command, &kind, &error) && kind != COMMAND_KIND_UNAVAILABLE)
        filter->candidate(filter->user, word, help);
}

void oncall_complete(struct oncall *oncall, const char *line, language_candidate *candidate,
                     void *user)
{
    const struct language_names names = {.language = oncall->options.language,
                                         .world = oncall_world(oncall),
                                         .user = oncall,
                                         .hidden = is_hidden_metric,
                                         .variant = no_variant,
                                         .mark = no_mark};
    struct filter filter = {oncall, candidate, user};
    bool is_first_word = !strchr(line + strspn(line, " "), ' ');
    if (oncall->stage != ONCALL_WORKING || oncall->prompt_state != ONCALL_PROMPT_COMMAND)
        return;
    if (shell_complete(session_shell(oncall->session), &names, line, candidate, user))
        return;
    if (!is_first_word) {
        language_complete(&names, line, candidate, user);
        return;
    }
    prompt_complete_builtin(oncall, line, candidate, user);
    language_complete(&names, line, offer_if_allowed, &filter);
}
