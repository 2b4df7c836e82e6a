/* What the files of the shell share. */
#ifndef LAB_SESSION_LANGUAGE_SHELL_INTERNAL_H
#define LAB_SESSION_LANGUAGE_SHELL_INTERNAL_H

#include "lab/session/language/shell/shell.h"
#include "sim/reachability.h"

/* A program with its words, and where it runs. */
struct job {
    struct shell *shell;
    const struct world *world;
    enum language language;
    uint32_t machine; /* 0: at the desk */
    struct command words;
    bool failed_before; /* $? */
};

static inline const char *job_word(const struct job *job, unsigned i)
{
    return command_word(&job->words, i);
}
static inline const char *job_name(const struct job *job, uint32_t id)
{
    return component_at(job->world, id)->name;
}

/* --- words.c ---------------------------------------------------------------------------------- */

/* As sh splits them, up to a `|`, `;` or `&` outside of quotes.  Returns that place or the line's
 * end; NULL: a quote is open, or they are too many. */
const char *shell_split(struct command *words, const char *line);
bool word_number(const char *word, uint32_t *number);
void job_skip(struct job *job, unsigned count);
/* The value of the option at *at: `-p 1`, `-p1`, `--port 1`, `--port=1`; *at moves to its last
 * word.  NULL: it is another option. */
const char *job_option(const struct job *job, unsigned *at, const char *letter, const char *name);

/* How a job ends.  {0} and {1} in the words stand for `a` and `b`. */
void job_says(struct job *job, const char *words, const char *a, const char *b);
void job_remarks(struct job *job, const char *en, const char *ko, const char *a, const char *b);
void job_refuses(struct job *job, const char *en, const char *ko, const char *a, const char *b);
void job_runs(struct job *job, const char *verb, uint32_t id, unsigned from); /* its words from */

/* A part or a machine by its name or address; localhost is the job's machine.  0: none. */
uint32_t job_find(const struct job *job, const char *name);

/* --- filters.c -------------------------------------------------------------------------------- */

bool pattern_is_cheap(const char *pattern);
bool filter_has_file(const struct job *job); /* grep -i x FILE */
void run_filter(struct job *job);            /* as cat FILE | grep -i x */
bool filter_is_known(const char *program);
bool filter_read(struct job *job); /* false: the job has ended, and says why */

/* --- fields.c: sort, uniq, cut, awk ----------------------------------------------------------- */

struct line {
    const char *words;
    bool matches, kept;
    const char *key; /* of sort; NULL: the number is */
    double number;
};
bool fields_read(const struct job *job, struct shell_filter *filter);
void fields_add(const struct shell_filter *filter, struct line *lines, size_t count,
                struct text *text);

/* --- sed.c ------------------------------------------------------------------------------------ */

bool sed_read(const struct job *job, struct shell_filter *sed);
void sed_add(const struct shell_filter *sed, const struct line *lines, size_t count,
             struct text *text);

/* --- bash.c ----------------------------------------------------------------------------------- */

bool word_append(struct command *words, const char *word, bool quoted); /* false: no room */
bool job_expand(struct job *job); /* $?, $(pgrep NAME) and *.  False: the job has ended */
/* `for h in a b; do ping $h; done` as `ping a; ping b`.  False: it is no such loop. */
bool loop_unroll(const char *line, struct text *text);
void watch_skip(struct job *job); /* leaves the command that watch repeats */
void run_sleep(struct job *job);
void run_history(struct job *job);
void run_pidof(struct job *job);

/* --- paths.c ---------------------------------------------------------------------------------- */

/* Appends the files that a word with a * means.  False: none. */
bool glob_append(struct command *words, const struct job *job, const char *word);
void run_find(struct job *job);

/* --- chains.c --------------------------------------------------------------------------------- */

/* Keeps what begins with ; && or || for later.  `remote`: it is for the job's machine. */
bool chain_keep(struct job *job, const char *rest, bool remote);

/* --- clients.c: programs that talk to a part -------------------------------------------------- */

/* From the job's machine, or from the desk. */
struct reachability job_reach(const struct job *job, uint32_t id);
void run_redis_cli(struct job *job);
void run_sql(struct job *job);
void run_admin(struct job *job); /* rabbitmqctl, kafka-topics, jstack */
void run_socat(struct job *job); /* the words: what echo sends to HAProxy */

/* --- services.c: programs that start and end processes, and read their logs ------------------- */

void run_systemctl(struct job *job);
void run_service(struct job *job);
void run_journalctl(struct job *job);
void run_kill(struct job *job);
void run_logs(struct job *job);
void run_containers(struct job *job);
/* The running process with this number on the job's machine; 0: none. */
uint32_t job_process(const struct job *job, const char *pid);

/* --- basics.c --------------------------------------------------------------------------------- */

const char *directory_of(const struct job *job);
void directory_name(struct job *job); /* ls and du without a path mean the one that cd chose */
bool basic_is_known(const char *program);
void run_basic(struct job *job); /* on a machine */

/* --- shell.c ---------------------------------------------------------------------------------- */

void programs_add(struct text *text, enum language language); /* what a machine has */
void run_probe(struct job *job); /* the same; from the desk, on a machine that answers */
void run_tool(struct job *job);  /* one of the machine's own */

#endif
