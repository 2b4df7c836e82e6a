/*
 * Translates shell commands (ssh, redis-cli -h, systemctl restart, | grep) into lab commands. This
 * applies only to interactive input; files must use the lab's own commands.
 */
#ifndef LAB_SESSION_LANGUAGE_SHELL_SHELL_H
#define LAB_SESSION_LANGUAGE_SHELL_SHELL_H

#include "lab/session/language/language.h"
#include "lab/session/language/shell/editor.h"
#include "lab/session/language/shell/reader.h"

#define FILTERS_MAX       8
#define FIELDS_MAX        8
#define FIELD_LINE_NUMBER (UINT32_MAX - 1)
#define CALLERS_MAX       8
#define PATTERN_BYTES     200
#define SHELL_POLL_NS     (20 * MS_NS) /* How often an owner checks shell_is_blocked. */

/* One filter in a pipeline. */
struct shell_filter {
    enum {
        FILTER_GREP,
        FILTER_HEAD,
        FILTER_TAIL,
        FILTER_COUNT,
        FILTER_SORT,
        FILTER_UNIQ,
        FILTER_CUT,
        FILTER_AWK,
        FILTER_SED
    } program;
    bool ignore_case, invert, count_only, extended;
    bool from_start;               /* tail -n +2 */
    uint32_t lines, before, after; /* The line count of head and tail, and grep's -m, -B and -A. */
    bool quiet;                    /* sed -n, grep -q */
    bool numbers_lines;            /* grep -n */
    bool numeric, unique;          /* sort */
    bool has_units;                /* sort -h */
    bool only_matches;             /* grep -o */
    bool names_files, lists_files; /* grep -H and -l */
    bool reads_files;              /* The input is the output of `cat --named`. */
    char delimiter;                /* The field delimiter, or 0 for whitespace. */
    uint32_t fields[FIELDS_MAX], field_count;
    char pattern[PATTERN_BYTES];
    char comparison[3];    /* awk compares its tested field with `pattern`, unless this is "". */
    uint32_t tested_field; /* This is FIELD_LINE_NUMBER for NR. */
};

enum shell_action {
    SHELL_EXECUTE, /* Execute `line`. */
    SHELL_PRINT,   /* Print `output`, the program's whole output, after delay_ns. */
    SHELL_REJECT   /* `output` explains what to type instead. */
};

struct job;
typedef void job_step(struct job *job);
typedef bool shell_condition(const struct world *world, uint32_t id);

/* What a program does after its current lab command. See job_then, job_wait and job_ask. */
struct shell_step {
    job_step *run;
    struct command words;
    uint32_t machine, subject;
    shell_condition *is_done;
    uint64_t timeout_ns, deadline_ns; /* The deadline is 0 until the wait begins. */
    const char *question;
    char input[16]; /* The first line of piped input, which answers a question. */
    bool has_input;
    bool is_optional; /* The work also finishes if the owner cannot wait for it. */
};

/* A file that is too long for one lab command, and is being saved in parts. */
struct shell_upload {
    char path[160], contents[OUTPUT_FILE_BYTES_MAX + 1];
    size_t sent_bytes;
};

/* A `> FILE`. The output collects in the upload, and is saved when the program has ended. */
struct shell_redirection {
    uint32_t machine; /* This is 0 unless output is being collected. */
    bool appends, also_prints, is_too_long;
    char path[160];
};

/* The `time` before a pipeline. */
struct shell_timer {
    bool is_running, is_portable;
    uint64_t elapsed_ns;
};

/* A login that waits for an `ssh HOST` to end. */
struct shell_caller {
    char host[NAME_BYTES], directory[128];
    uint32_t file_limits[2];
};

/* The connection of redis-cli, which reconnects for each command. */
struct redis_connection {
    char prompt[NAME_BYTES + 32]; /* "" unless redis-cli is interactive. */
    char client_host[NAME_BYTES]; /* Where redis-cli runs, or "" for the workstation. */
    char host[NAME_BYTES];        /* -h, or "" for the default. */
    uint32_t port, database;      /* A port of 0 means the default. */
    uint32_t id;                  /* The server that it last reached, or 0. */
    bool follows_redirects;       /* -c */
};

/* The prompt of mysql, which also reconnects for each statement. */
struct mysql_connection {
    char server[NAME_BYTES];      /* "" unless mysql is interactive. */
    char client_host[NAME_BYTES]; /* Where mysql runs, or "" for the workstation. */
    char statement[1024];         /* The lines that still lack their `;`. */
};

struct shell {
    /* The host that the user is logged in to, or "" for the user's workstation. */
    char host[NAME_BYTES];
    char home[NAME_BYTES]; /* The host of the first login, or "" for the workstation. */
    struct shell_caller callers[CALLERS_MAX]; /* `exit` returns to the last, or else to `home`. */
    uint32_t caller_count;
    struct redis_connection redis;
    struct mysql_connection mysql;
    struct shell_upload upload;
    uint64_t line_ns;        /* The time that the owner adds to each line, which `sleep` deducts. */
    char directory[128];     /* The working directory on that host. "" means /root. */
    uint32_t remote_machine; /* The host of an `ssh HOST 'cd ...'` earlier in this line, or 0. */
    char remote_directory[128];
    uint32_t
        file_limits[2]; /* The soft and hard `ulimit -n` of this login, or 0 for the default. */
    bool allows_lists;  /* The owner calls shell_next. Otherwise ;, && and || are rejected. */
    bool allows_sleep;  /* The owner lets delay_ns elapse. Otherwise sleep is rejected. */
    bool rejects_lab_commands; /* Only what a real host has is accepted or suggested. */
    /* Callback for `history`, or NULL. Returns the next typed line from *cursor and advances
     * *cursor, or returns NULL at the end. */
    const char *(*next_history_line)(const void *owner, uint32_t *cursor);
    const void *owner;
    struct shell_reader reader;
    struct shell_editor editor;

    /* The result of reading the last line. */
    enum shell_action action;
    char line[COMMAND_BYTES];
    char output[2048]; /* With SHELL_EXECUTE, a remark to print before the output, or "". */
    uint64_t delay_ns;
    uint64_t elapsed_ns; /* How long the program itself took, if that is longer than delay_ns. */
    /* The host or server to which a client could not connect, or 0, and its reachability_status. */
    uint32_t unreached, unreached_status;
    uint64_t kill_at_ns; /* When `timeout` ends the command, or 0. */
    /* The host of an `ssh HOST`, which shell_complete_login logs in to once it has responded. */
    char login[NAME_BYTES], login_programs[64];
    struct shell_filter filters[FILTERS_MAX];
    uint32_t filter_count;
    char file_filter[8];      /* The filter whose file argument is read by `cat` instead, or "". */
    char rest[COMMAND_BYTES]; /* The rest of the line from the first ;, && or ||. */
    bool failed;              /* The exit status is not 0. */
    uint8_t exit_status;      /* The status that the program set, or 0. */
    bool is_stderr;           /* The output bypasses the pipeline. */
    bool has_match;           /* The last grep of the pipeline matched a line. */
    bool clears_screen;       /* The command is `clear`. */
    bool prints_log;          /* The end of the output matters most. */
    bool follows;             /* The command is `tail -f` or `journalctl -f`. */
    bool discards_output;     /* The output is redirected. */
    bool saves_output; /* The lab command only saves output, in a file that no program reads. */
    char input[1002];  /* The text that echo pipes to the program. */
    struct shell_step step;
    struct shell_redirection redirection;
    struct shell_timer timer;
    struct {
        bool failed;
        uint8_t exit_status;
    } outcome; /* The program's result, while its output is saved or its time is printed. */
};

/* Translates one line and leaves a lab command unchanged. Does not modify the world. */
void shell_translate(struct shell *shell, const struct world *world, const char *line,
                     enum language language);
/* Completes the login and adds a greeting after `ssh HOST` has succeeded. Otherwise does
 * nothing. */
void shell_complete_login(struct shell *shell, struct text *text, enum language language);
/* Logs in to a host that `exit` cannot leave, and ends any running program. */
void shell_login(struct shell *shell, const char *host);
/* Returns true if the line leaves a host or a program, and so must not quit the lab. */
bool shell_is_logout(const struct shell *shell, const char *line);
/* Passes output through the pipeline of the last line. */
void shell_filter(struct shell *shell, struct text *text);
/* Returns whether the last program of the pipeline failed. Call it after shell_filter. */
bool shell_has_failed(const struct shell *shell);
/* Takes the rest of the last line, starting at the command that runs next. Returns false if no
 * command does. The line is empty if a program continues, and must be translated all the same. */
bool shell_next(struct shell *shell, struct text *line);
/* Returns true if shell_next has yet to save the last command's output or to print its time. */
bool shell_has_epilogue(const struct shell *shell);
/* Returns true while the last command waits. The owner advances the clock until it returns
 * false, and then calls shell_next. Every wait has a timeout. */
bool shell_is_blocked(struct shell *shell, const struct world *world);
/* Returns a client's prompt, a program's question, "> " within a command, or else "". */
const char *shell_prompt(const struct shell *shell);
bool shell_is_asking(const struct shell *shell);
static inline bool shell_in_redis_cli(const struct shell *shell)
{
    return shell->redis.prompt[0] != 0;
}
/* Returns true at the prompt of redis-cli or mysql, where a line has no shell syntax. */
static inline bool shell_in_client(const struct shell *shell)
{
    return shell_in_redis_cli(shell) || shell->mysql.server[0] != 0;
}
/* Drops the remaining steps of a program whose lab command did not run. */
void shell_cancel_step(struct shell *shell);
/* Drops the `> FILE` and the `time` of a command that did not finish. */
void shell_cancel_epilogue(struct shell *shell);
/* Drops the lines of an incomplete command. */
void shell_discard_input(struct shell *shell);
/* Ends the running program and drops the rest of its line, as Ctrl-C does. */
void shell_interrupt(struct shell *shell);
/* Returns true if simulated machines have this program. */
bool shell_has_program(const char *name);

/* Offers completions for programs and their arguments. Returns false if the line is not a shell
 * command. */
bool shell_complete(const struct shell *shell, const struct language_names *names, const char *line,
                    language_candidate *candidate, void *user);

#endif
