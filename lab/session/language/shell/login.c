/* Logs in to a host after `ssh HOST`, prints its greeting, and returns after `exit`. */
#include "lab/session/language/shell/internal.h"

#include <stdio.h>
#include <string.h>

/* Inserts Debian's login banner before the output of `show`, with a note that the rest comes
 * from the lab. */
static void prepend_banner(struct text *text, const char *host, enum language language)
{
    char banner[400];
    struct text banner_text = TEXT_CLEARED(banner);
    const char *const names[4] = {host};
    size_t output_bytes = text->used;
    text_add_template(&banner_text, "Linux {0} 6.1.0 #1 SMP PREEMPT_DYNAMIC x86_64\n", names);
    text_add(&banner_text, "Last login: Wed Dec 31 17:42:10 2025 from 10.0.0.254\n");
    text_add_template(&banner_text,
                      tr(language,
                         "(The following output is from outage's `show {0}`, not from the host)\n",
                         "(아래는 호스트의 출력이 아니라 outage의 `show {0}` 결과입니다)\n"),
                      names);
    text_add(text, banner); /* Reserves the space. */
    if (text->cut)
        return;
    memmove(text->at + banner_text.used, text->at, output_bytes);
    memcpy(text->at, banner, banner_text.used);
}

/* Beyond CALLERS_MAX logins, the oldest ones are forgotten. */
void login_enter(struct shell *shell, const char *host)
{
    if (shell->caller_count == CALLERS_MAX)
        memmove(shell->callers, shell->callers + 1, --shell->caller_count * sizeof *shell->callers);
    if (shell->host[0]) {
        struct shell_caller *caller = &shell->callers[shell->caller_count++];
        memcpy(caller->host, shell->host, sizeof caller->host);
        memcpy(caller->directory, shell->directory, sizeof caller->directory);
        memcpy(caller->file_limits, shell->file_limits, sizeof caller->file_limits);
    }

    text_add(&TEXT(shell->host), host);
    shell_reset_environment(shell);
}

void login_leave(struct job *job)
{
    struct shell *shell = job->shell;
    while (shell->caller_count) {
        const struct shell_caller *caller = &shell->callers[--shell->caller_count];
        const uint32_t id = component_find(job->world, caller->host);
        if (!id || reachability_check(job->world, id).status != REACHABILITY_OK)
            continue;
        memcpy(shell->host, caller->host, sizeof caller->host);
        memcpy(shell->directory, caller->directory, sizeof caller->directory);
        memcpy(shell->file_limits, caller->file_limits, sizeof caller->file_limits);
        return;
    }

    text_add(&TEXT(shell->host), strcmp(shell->host, shell->home) != 0 ? shell->home : "");
    shell_reset_environment(shell);
}

void shell_login(struct shell *shell, const char *host)
{
    char name[NAME_BYTES] = ""; /* `host` may point into the shell. */
    snprintf(name, sizeof name, "%s", host);
    memcpy(shell->home, name, sizeof name);
    memcpy(shell->host, name, sizeof name);
    shell->caller_count = 0;
    shell_reset_environment(shell);
    shell_interrupt(shell);
}

void shell_complete_login(struct shell *shell, struct text *text, enum language language)
{
    if (!shell->login[0])
        return;
    login_enter(shell, shell->login);
    shell->login[0] = 0;
    prepend_banner(text, shell->host, language);
    append_program_list(text, shell->login_programs, language);
    text_add(text, tr(language, ". `exit` logs out.\n", ". 로그아웃하려면 exit를 입력하세요.\n"));
}
