/* Declares the types and functions that the files of the simulated shell share. */
#ifndef LAB_SESSION_LANGUAGE_SHELL_INTERNAL_H
#define LAB_SESSION_LANGUAGE_SHELL_INTERNAL_H

#include "lab/session/language/shell/shell.h"
#include "sim/engine/command_append.h"
#include "sim/reachability.h"

/* One invocation of a program, with its arguments and the machine that it runs on. */
struct job {
    struct shell *shell;
    const struct world *world;
    enum language language;
    uint32_t machine; /* 0 means the user's workstation. */
    struct command words;
    uint8_t previous_status; /* $? */
    bool is_piped;           /* The output goes to a pipe instead of the terminal. */
    const char *input;       /* The text piped to the program, or NULL. */
    char user[NAME_BYTES];   /* From `sudo -u`, or "" for root. */
    uint32_t subject;        /* The component that job_wait waited for. */
};

struct program {
    const char *name; /* A name such as "sed -i" matches only with that option. */
    job_step *run;
    const char *en, *ko; /* Help text, or NULL to omit the program from completion. */
};
#define PROGRAM(name, function, en, ko) void function(struct job *job);
#include "lab/session/language/shell/cluster_programs.def"
#include "lab/session/language/shell/edit_programs.def"
#include "lab/session/language/shell/file_programs.def"
#undef PROGRAM

static inline const char *job_word(const struct job *job, unsigned i)
{
    return command_word(&job->words, i);
}
static inline const char *job_name(const struct job *job, uint32_t id)
{
    return component_at(job->world, id)->name;
}

/* --- words.c ---------------------------------------------------------------------------------- */

/* Returns the quote character at this position, or 0. The curly quotes that chat programs
 * substitute also count. */
char shell_quote_at(const char *at, size_t *bytes);
size_t shell_blank_bytes(const char *at);
/* Splits words as sh does, up to an unquoted `|`, `;` or `&`. Returns that position or the end
 * of the line, or NULL if a quote is unclosed or there are too many words. */
const char *shell_split(struct command *words, const char *line);
/* Does the same with other operators. redis-cli's prompt has none. */
const char *shell_split_at(struct command *words, const char *line, const char *operators);
enum { WORD_LITERAL = 1, WORD_DOUBLE_QUOTED = 2 }; /* The bits of a split word's `quoted`. */
/* Returns false if there is no room. */
bool word_parse_number(const char *word, uint32_t *number);
void job_skip(struct job *job, unsigned count);
/* Returns the value of the option at *at (`-p 1`, `-p1`, `--port 1` or `--port=1`) and advances
 * *at to its last word. Returns NULL for a different option. */
const char *job_option(const struct job *job, unsigned *at, const char *letter, const char *name);

/* These functions set a job's result. {0} and {1} in the text are replaced by `a` and `b`. */
void job_print(struct job *job, const char *format, const char *a, const char *b);
void job_print_remark(struct job *job, const char *en, const char *ko, const char *a,
                      const char *b);
void job_reject(struct job *job, const char *en, const char *ko, const char *a, const char *b);
/* Runs `verb` on component `id`, with the job's words starting at `from`. */
void job_run_command(struct job *job, const char *verb, uint32_t id, unsigned from);

/* Finds a component or machine by name or address, where localhost is the job's machine. Returns
 * 0 if there is none. */
uint32_t job_find(const struct job *job, const char *name);

/* --- steps.c ---------------------------------------------------------------------------------- */

/* Runs `next` with the job's current words and machine once its result has succeeded. Call this
 * before the function that sets the result. */
void job_then(struct job *job, job_step *next);
/* Also blocks until `is_done` holds for `id` or the timeout passes. Both functions may be NULL. */
void job_wait(struct job *job, shell_condition *is_done, uint32_t id, uint64_t timeout_ns,
              job_step *next);
/* Also asks a question, which must be a static string. `next` finds the answer in job->input. */
void job_ask(struct job *job, const char *question, job_step *next);
bool step_is_pending(const struct shell *shell);
void step_resume(struct job *job, const char *answer);

/* --- pipeline.c ------------------------------------------------------------------------------- */

/* Parses a line into the job. Returns false if the job has ended with an error. With `remote`,
 * the line's other commands will run on the job's machine. */
bool pipeline_parse(struct job *job, const char *line, bool remote);
/* Does the same for the text after the job's words. */
bool pipeline_parse_rest(struct job *job, const char *rest, bool remote);
bool job_copies_input(const struct job *job); /* True for `cat` with a here-document. */
void run_echo(struct job *job);

/* --- epilogue.c: `> FILE` and `time` ---------------------------------------------------------- */

/* Sends the job's output to a file. Returns false if the job has ended with an error. */
bool redirection_begin(struct job *job, const char *name, bool appends, bool also_prints);
/* Collects output for the file, if there is one. */
void redirection_collect(struct shell *shell, const char *output);
/* Starts the timer if the job begins with `time`, and removes that word. */
void timer_begin(struct job *job);
/* Adds the time of the step that has just ended. */
void timer_add_step(struct shell *shell);
/* Makes the epilogue's next part the pending step. Returns false if none is left. */
bool epilogue_schedule(struct shell *shell);

/* --- login.c ---------------------------------------------------------------------------------- */

void login_enter(struct shell *shell, const char *host);
/* Returns to the last login whose host still responds. */
void login_leave(struct job *job);

/* --- filters.c -------------------------------------------------------------------------------- */

bool filter_has_file(const struct job *job); /* True for a line such as `grep -i x FILE`. */
void run_filter(struct job *job);            /* Runs it as `cat FILE | grep -i x`. */
bool filter_is_known(const char *program);
bool filter_parse(struct job *job); /* Returns false if the job has ended with an error. */

/* --- fields.c: sort, uniq, cut ---------------------------------------------------------------- */

struct line {
    const char *text;
    bool matches, is_selected;
    const char *key; /* The sort key, or NULL to sort by `number`. */
    double number;
};
#define FIELD_LAST UINT32_MAX /* $NF */
/* Adds the number at *at to the filter's fields, and advances *at. */
bool field_parse_number(struct shell_filter *filter, const char **at);
/* Finds a field, counting from 1, where 0 is the whole line. Returns NULL if the line has fewer
 * fields. */
const char *field_find(const char *line, char delimiter, uint32_t number, size_t *bytes);
bool field_filter_parse(const struct job *job, struct shell_filter *filter);
void field_filter_apply(const struct shell_filter *filter, struct line *lines, size_t count,
                        struct text *text);

/* --- awk.c ------------------------------------------------------------------------------------ */

bool awk_parse(struct shell_filter *awk, const char *program);
void awk_apply(const struct shell_filter *awk, const struct line *lines, size_t count,
               struct text *text);

/* --- grep.c ----------------------------------------------------------------------------------- */

struct grep_files {
    struct command paths;
    bool is_recursive;
};
bool pattern_is_cheap(const char *pattern);
bool grep_parse(const struct job *job, struct shell_filter *grep, struct grep_files *files);
/* Returns whether any line matched. */
bool grep_apply(const struct shell_filter *grep, struct line *lines, size_t count,
                struct text *text);

/* --- edit.c ----------------------------------------------------------------------------------- */

bool edit_open(struct job *job, const char *name, bool may_create, struct text *text);
void edit_save(struct job *job, const char *name, const char *old, const struct text *edited);
/* Saves the upload, which may be too long for edit_save. */
void edit_save_long(struct job *job, bool appends);

/* --- sed.c ------------------------------------------------------------------------------------ */

bool sed_parse(const struct job *job, struct shell_filter *sed);
/* Passes each line through all the commands before it reads the next line. */
void sed_apply(const struct shell_filter *commands, size_t command_count, const struct line *lines,
               size_t count, struct text *text);

/* --- expand.c --------------------------------------------------------------------------------- */

/* Expands braces, $?, $(COMMAND) and *. Returns false if the job has ended with an error. */
bool job_expand(struct job *job);
/* Returns the `;` before `done` if the line starts with a `for` loop, and otherwise NULL. */
const char *loop_find_done(const char *line);
/* Rewrites `for h in a b; do ping $h; done` as `ping a; ping b`. Returns false if the job has
 * ended with an error. */
bool loop_unroll(struct job *job, const char *line, struct text *text);

/* --- alternatives.c --------------------------------------------------------------------------- */

bool program_has_alternative(const char *name);
void job_suggest(struct job *job, const char *refused, const char *command);
void run_unknown_program(struct job *job);

/* --- advice.c --------------------------------------------------------------------------------- */

/* Returns the first process of one of these kinds on the job's machine, or 0. */
uint32_t job_find_kind(const struct job *job, const char *kinds);
const char *job_main_unit(const struct job *job); /* Returns "NAME" if the host has none. */
/* Appends the commands that change a setting of this process, or of the host's first one if `id`
 * is 0. Returns false if there are none. */
bool job_append_setting_advice(const struct job *job, uint32_t id, struct text *text);
/* Appends the tools that only this host's programs have, each followed by a comma. */
void job_append_own_programs(const struct job *job, struct text *text);
void append_program_list(struct text *text, const char *own_programs, enum language language);
void job_append_program_list(const struct job *job, struct text *text);

/* --- scope.c ---------------------------------------------------------------------------------- */

/* These return true if they have refused the job. */
bool scope_refuse_program(struct job *job);
bool scope_refuse_redis_command(struct job *job);

/* --- redis_cli.c ------------------------------------------------------------------------------ */

bool word_is_redis_command(const char *word);
void run_redis_cli(struct job *job);
/* Handles a line at the redis-cli prompt. Returns false for `sleep` and for a lab command. */
bool redis_cli_read_line(struct job *job, const char *line);
/* Appends the output of `redis-cli CLUSTER MYID`. Returns false for any other command. */
bool redis_cli_append_node_id(struct text *text, struct job *job);

/* --- mysql.c ---------------------------------------------------------------------------------- */

bool word_starts_sql(const char *word);
void mysql_prompt_open(struct job *job, uint32_t id);
void mysql_prompt_read_line(struct job *job, const char *line);
void run_mysqladmin(struct job *job);

/* --- bash.c ----------------------------------------------------------------------------------- */

/* Appends the PIDs of the processes whose program name equals or contains `name`. */
void job_append_pids(const struct job *job, const char *name, bool is_exact, struct text *text);
void run_true_or_false(struct job *job);
void job_strip_watch(struct job *job); /* Removes `watch` and its options from the command. */
void job_detect_log(struct job *job);  /* Sets prints_log and follows. */
void run_sleep(struct job *job);
void run_history(struct job *job);
void run_pidof(struct job *job);

/* --- paths.c ---------------------------------------------------------------------------------- */

/* Appends the files that match a glob pattern. Returns false if there are none. */
bool glob_append(struct command *words, const struct job *job, const char *word);
/* Returns true if the job runs on a machine that has this file or directory. */
bool job_has_file(const struct job *job, const char *path);

/* --- find.c ----------------------------------------------------------------------------------- */

void run_find(struct job *job);

/* --- chains.c --------------------------------------------------------------------------------- */

/* Saves the rest of a command list, which starts with ;, && or ||, for later. With `remote`, the
 * commands will run on the job's machine. */
bool chain_save_rest(struct job *job, const char *rest, bool remote);

/* --- clients.c: programs that connect to a component ------------------------------------------ */

/* Returns whether the component is reachable from the job's machine or the user's workstation. */
struct reachability job_reachability(const struct job *job, uint32_t id);
/* Returns the Redis or Sentinel at the address, or prints redis-cli's error and returns 0. A NULL
 * host and a port of 0 are the defaults. */
uint32_t redis_cli_connect(struct job *job, const char *host, uint32_t port);
uint32_t mysql_connect(struct job *job, const char *host, uint32_t port); /* Likewise. */
void run_sql(struct job *job);
void run_jcmd(struct job *job);
void run_admin(struct job *job); /* rabbitmqctl, kafka-topics, jstack */
void run_socat(struct job *job); /* Sends the job's input to HAProxy. */

/* --- services.c: programs that start and stop processes and read their logs ------------------- */

void run_systemctl(struct job *job);
void run_service(struct job *job);
void run_journalctl(struct job *job);
void run_kill(struct job *job);
void run_logs(struct job *job);
void run_containers(struct job *job);
/* Returns the running process with this PID on the job's machine, or 0. */
uint32_t job_find_process(const struct job *job, const char *pid);

/* --- docker_ps.c ------------------------------------------------------------------------------ */

void run_docker_ps(struct job *job);
/* Returns the name of the container whose ID starts with the word, or else the word. */
const char *docker_resolve_id(const struct job *job, const char *word);

/* --- basics.c --------------------------------------------------------------------------------- */

/* Forgets the directory and the limits when a login begins or ends. */
void shell_reset_environment(struct shell *shell);
const char *job_directory(const struct job *job);
/* Gives ls and du the current directory if they have no path. */
void job_add_default_path(struct job *job);
bool basic_is_known(const char *program);
void run_basic(struct job *job); /* The job must have a machine. */

/* --- shell.c ---------------------------------------------------------------------------------- */

const struct program *program_find(const char *name);
const char *program_nearest(const char *typo); /* Returns NULL if no name is similar. */
void programs_offer(enum language language, bool is_on_host, language_candidate *candidate,
                    void *user);
/* Ends the ssh session to the job's machine, which no longer responds. */
void job_lose_connection(struct job *job);
/* Like run_tool, but from the workstation it picks a machine that responds. */
void run_probe(struct job *job);
void run_tool(struct job *job); /* Runs one of the machine's own tools. */

#endif
