/* Implements the interactive prompt of mysql, and mysqladmin. */
#include "lab/session/language/shell/internal.h"

#include <string.h>

#include "lab/session/language/commands.h"
#include "sim/engine/str.h"

bool word_starts_sql(const char *word)
{
    return key_listed(word, "show select use kill desc describe explain");
}

static void mysql_send(struct job *job, uint32_t id, const char *statement)
{
    command_of(&job->words, statement, (const char *)NULL);
    job_run_command(job, "tell", id, 0);
}

void mysql_prompt_open(struct job *job, uint32_t id)
{
    struct shell *shell = job->shell;
    if (shell->rest[0] || shell->filter_count || shell->discards_output) {
        job_reject(job, "In a list or a pipeline, pass the statement as an argument: {0}",
                   "여러 명령을 이어 쓸 때는 SQL을 인자로 전달하세요: {0}",
                   "mysql -e 'SHOW PROCESSLIST'", NULL);
        return;
    }

    text_add(&TEXT(shell->mysql.server), job_name(job, id));
    if (job->machine)
        text_add(&TEXT(shell->mysql.client_host), job_name(job, job->machine));
    job_print(job, "Welcome to the MySQL monitor.  Commands end with ; or \\g.", NULL, NULL);
    shell->failed = false;
}

/* Returns true if the line was one of the client's own commands, or is no SQL at all. */
static bool mysql_run_client_command(struct job *job, const char *line)
{
    struct shell *shell = job->shell;
    char name[NAME_BYTES];
    text_add_bytes(&TEXT_CLEARED(name), line, strcspn(line, " ;"));
    const bool is_first_line = !shell->mysql.statement[0];

    /* The real client would add `exit` to an unfinished statement, which traps a beginner. */
    if (key_listed(name, "exit quit \\q")) {
        shell_interrupt(shell);
        job_print(job, "Bye", NULL, NULL);
        shell->failed = false;
    } else if (!*line || strcmp(name, "\\c") == 0 || strcmp(name, "clear") == 0) {
        if (*line)
            shell->mysql.statement[0] = 0;
        job_print(job, "", NULL, NULL);
    } else if (is_first_line && !word_starts_sql(name) && !key_listed(name, "set start stop") &&
               (shell_has_program(name) || basic_is_known(name))) {
        job_reject(job, "`{0}` is a shell command, but this is the mysql prompt. Type `exit` first",
                   "`{0}` 명령은 셸 명령인데 지금은 mysql 안입니다. 먼저 `exit`를 입력하세요", name,
                   NULL);
    } else {
        return false;
    }
    return true;
}

static bool mysql_is_complete(const char *statement)
{
    size_t end = strlen(statement);
    while (end > 0 && statement[end - 1] == ' ')
        end--;
    if (end >= 2 && statement[end - 2] == '\\' && strchr("gG", statement[end - 1]))
        return true;

    char first[8]; /* USE is a command of the client, so it needs no terminator. */
    text_add_bytes(&TEXT_CLEARED(first), statement, strcspn(statement, " "));
    return (end > 0 && statement[end - 1] == ';') || text_same_key(first, "use");
}

void mysql_prompt_read_line(struct job *job, const char *line)
{
    struct mysql_connection *connection = &job->shell->mysql;
    char statement[sizeof connection->statement];
    struct text text = TEXT_CLEARED(statement);
    line += strspn(line, " ");
    if (mysql_run_client_command(job, line))
        return;

    /* The sandbox's own commands, such as `run 5s`, keep working at this prompt. */
    shell_split(&job->words, line);
    const char *name = job_word(job, 0);
    if (!job->shell->rejects_lab_commands && !connection->statement[0] &&
        !mysql_is_complete(line) && !word_starts_sql(name) &&
        (lab_command_find(name) || verb_find(name)))
        return;

    text_printf(&text, "%s%s%s", connection->statement, connection->statement[0] ? " " : "", line);
    connection->statement[0] = 0;
    if (text.cut) {
        job_reject(job, "The line is too long", "명령이 너무 깁니다", NULL, NULL);
        return;
    }
    if (!mysql_is_complete(statement)) {
        text_add(&TEXT(connection->statement), statement);
        job_print(job, "", NULL, NULL);
        return;
    }

    job->machine = component_find(job->world, connection->client_host);
    if (job->machine && reachability_check(job->world, job->machine).status != REACHABILITY_OK) {
        job_lose_connection(job);
        return;
    }
    const uint32_t id = mysql_connect(job, connection->server, 0);
    if (id)
        mysql_send(job, id, statement);
}

void run_mysqladmin(struct job *job)
{
    static const char *const statements[][2] = {{"processlist proc", "SHOW PROCESSLIST"},
                                                {"extended-status", "SHOW GLOBAL STATUS"},
                                                {"variables", "SHOW GLOBAL VARIABLES"},
                                                {"kill", "KILL "}};
    const char *host = NULL, *value;
    uint32_t port = 0, connection = 0;
    unsigned at = 1;
    for (; job_word(job, at)[0] == '-'; at++) {
        if ((value = job_option(job, &at, "-h", "--host")) != NULL)
            host = value;
        else if ((value = job_option(job, &at, "-P", "--port")) != NULL)
            port = word_parse_number(value, &port) ? port : UINT16_MAX;
        else
            job_option(job, &at, "-u", "--user");
    }

    const uint32_t id = mysql_connect(job, host, port);
    if (!id)
        return;
    if (strcmp(job_word(job, at), "ping") == 0) {
        job_print(job, "mysqld is alive", NULL, NULL);
        job->shell->failed = false;
        return;
    }

    const bool is_kill = strcmp(job_word(job, at), "kill") == 0;
    for (size_t i = 0; i < sizeof statements / sizeof *statements; i++) {
        if (!word_listed(job_word(job, at), statements[i][0]) ||
            (is_kill && !word_parse_number(job_word(job, at + 1), &connection)))
            continue;
        char statement[40];
        text_printf(&TEXT(statement), "%s%s", statements[i][1],
                    is_kill ? job_word(job, at + 1) : "");
        mysql_send(job, id, statement);
        return;
    }
    job_reject(job, "Usage: {0}", "사용법: {0}",
               "mysqladmin ping|processlist|extended-status|variables|kill ID", NULL);
}
