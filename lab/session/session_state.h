/*
 * Inside of a session: what lab/session and the commands of lab/output/report share.
 */
#ifndef LAB_SESSION_SESSION_STATE_H
#define LAB_SESSION_SESSION_STATE_H

#include "lab/base/files/grow.h"
#include "lab/session/history/external_input_log.h"
#include "lab/session/language/commands.h"
#include "lab/session/shell.h"
#include "lab/session/stops.h"
#include "lab/session/warnings.h"
#include "lab/base/words/words.h"

#define ANSWER_BYTES    262144
#define MAX_DEFAULT_NS  (3600 * SECOND_NS)            /* of `run until` without max */
#define DIGEST_EVERY    100000u                       /* events between digests in a shared run */
#define LONGEST_NS      (3650ull * 86400 * SECOND_NS) /* ten years: the clock never wraps */
#define MARK_NAME_BYTES 32
#define QUESTIONS_MAX   32

/* Where a command comes from. */
enum source {
    SOURCE_FILE,
    SOURCE_TYPED, /* at the prompt, by a key, or of a shared run at its place */
    SOURCE_DUE    /* it was scheduled */
};

/* One command that is being carried out. */
struct call {
    const struct command *command; /* without its VARIANT: */
    uint32_t mask;                 /* a bit for each variant that it is for */
    int32_t named;                 /* the variant that was written before it, -1 none */
    enum source source;
    struct error *error;
};

/* What moves the clock: of the file, and of the prompt. */
struct running {
    bool active;
    bool until;      /* a condition */
    uint64_t end_ns; /* of `until`: past it the run is over */
    uint64_t start_ns;
    struct command command; /* as written: the place of an error */
    unsigned word;          /* of its condition */
};

/* A batch of the file's lines that acted at one instant: where a rewind sets the reading on
 * again. */
struct batch {
    uint64_t time_ns;
    uint32_t cursor;
    struct running running; /* what had brought the clock there */
};

struct mark_place {
    char name[MARK_NAME_BYTES];
    uint32_t cursor, batches, expectations;
    uint64_t time_ns;
    struct running running;
    uint32_t typed;   /* what would be shared */
    uint32_t actions; /* of a shared run, done before it */
};

/* An action of a shared run, or one that was typed and would be shared. */
struct shared_action {
    uint64_t time_ns, events;
    char name[MARK_NAME_BYTES]; /* of the variant; "" before a fork */
    bool done;
    bool alone;       /* what it does in one variant, it does not wait for in another */
    bool repeated;    /* a shared run did it, not the person who is here */
    bool joins;       /* one key typed it together with the one before */
    uint64_t inputs;  /* of an app outside, heard by this variant before it */
    uint64_t typo_ns; /* When the command that this schedules failed because of a typo, or 0. */
    struct command command;
};

/* What an app said to one variant in a shared run: the variant hears it again. */
struct heard {
    char name[MARK_NAME_BYTES]; /* "" before a fork */
    struct input_log tape;
    bool named;  /* its parts are numbers of session->heard_parts, not of the world */
    bool placed; /* what follows is known for the place at which the world stands */
    bool comes;  /* there is a next one */
    struct input_log_input next;
    struct input_log_reader reader; /* behind it */
};
#define HEARD_MAX (VARIANTS_MAX + 1)

/* A part that `heard` lines name, which is there only when the world was built. */
struct heard_part {
    char name[NAME_BYTES];
    uint32_t line;
};

/* The next thing of a shared run in one variant: typed, or said by an app. */
struct shared_deed {
    struct shared_action *action; /* NULL: said */
    struct heard *heard;
    uint64_t time_ns, events;
};

/* expect-digest of a shared run, and the digests counted here. */
struct digest {
    uint64_t events, digest;
    char name[MARK_NAME_BYTES];
    uint32_t line;
};

/* A word NAME.METRIC.peak of the script. */
struct peak_word {
    char name[NAME_BYTES + 64];
    bool known;  /* counted in every world */
    bool forked; /* asked of variants: the world before them does not count it */
};

/* A command that is due in one world and concerns the lab: it waits for the other worlds. */
struct held {
    bool waits;
    bool alone;
    enum source source;
    struct command command;
    uint32_t action; /* index + 1 of a shared run's action, 0 */
};

/* Memory of each world of the session. */
struct world_size {
    struct world_limits limits;
    size_t bytes;
};

/* What a fork was made from, and what taking it back restores. */
struct fork {
    struct mark_place place;
    bool of_file;             /* a line of the file made it */
    struct mark_place *marks; /* those before it */
    uint32_t mark_count;
    uint32_t typed;   /* what would be shared of before it */
    uint32_t actions; /* of a shared run */
    bool connected;   /* `again`: an app was, when it was asked */
    uint32_t home;    /* `again`: number of the branch that is gone back to; 0: none */
    uint32_t floor_typed, floor_expectations;
};

struct place_of_variant {
    struct session *session;
    int32_t variant;
};

#define PORTS_MAX 64

/* The app outside: what its machine offers it, whatever the worlds go back to. */
struct app {
    bool connected; /* its connections are in the worlds */
    bool full;      /* what it says cannot be kept any more */
    bool served;    /* apps wait for answers at real ports */
    struct external_app_input ports[PORTS_MAX];
    uint32_t port_count;
    uint64_t date_ms;
};

/* How far the sets that name a time have come. */
struct timed_sets {
    bool begun;
    uint64_t due_ns; /* the clock was moved to this time, whose sets act next; TIME_NEVER: none */
    uint64_t usual_end_ns; /* session_usual_end, as it was at the start */
};

/* List a new array in arrays.h.  Any other pointer needs a line in session_close and copy.c. */
struct session {
    struct session_options options;
    struct timed_sets timed;
    struct app app;
    struct shell shell;
    bool piped; /* session_pipe */
    char *script;
    struct command_packed **lines; /* of the file */
    uint32_t line_count, cursor;
    bool has_run;     /* the file moves the clock itself */
    bool seeded, set; /* options.seed and options.sets were carried out */
    bool floor;       /* time may move: histories are open */
    bool moved;       /* the clock was moved */
    bool finishing;   /* headless: the run ends with the file's last line */
    bool forked, fork_open;
    struct world *base; /* what the next `variant` is forked from, while fork_open */
    struct history *base_history;
    struct history_pool *pool; /* of all histories */
    struct fork fork;
    uint32_t pair[2]; /* of more than two: which are looked at */
    /* Variants that were ended since the fork: scheduled commands for them are dropped. */
    char ended[VARIANTS_MAX][MARK_NAME_BYTES];
    uint32_t ended_count;
    char kept[MARK_NAME_BYTES]; /* the variant that was kept: scheduled commands for it still act */
    struct snapshot *ahead;  /* what is known at the end of what was run; NULL: it stands there */
    struct branch *branches; /* those that were left */
    uint32_t branch_count, branch_limit, branch_numbers;
    struct branch_head here; /* the one that goes on */
    bool own_way;            /* of a shared run: something else was typed in it */
    bool repeats;            /* an action of the shared run is being carried out */
    struct world_size world_size;
    uint64_t unlooked_events; /* since this computer's memory was looked at */
    struct variant variants[VARIANTS_MAX];
    struct outside outsides[VARIANTS_MAX];
    struct place_of_variant places[VARIANTS_MAX];
    struct held held[VARIANTS_MAX];
    struct command changes[VARIANTS_MAX]; /* each variant's own command; count 0 none */
    uint32_t variant_count;

    bool failed, over;
    struct error error;
    struct command failed_command;
    struct running file_run, typed_run;
    struct condition file_until[VARIANTS_MAX], typed_until[VARIANTS_MAX];
    uint64_t next_sample_ns;

    struct batch *batches;
    uint32_t batch_count, batch_limit;
    struct mark_place *marks;
    uint32_t mark_count, mark_limit;
    struct expectation *expectations;
    uint64_t *expectation_times;
    uint32_t expectation_count, expectation_limit, expectation_time_limit;
    /* Made while building or forking: no rewind takes them back. */
    uint32_t floor_expectations, floor_typed;
    struct shared_action *actions; /* to come, of a shared run */
    uint32_t action_count, action_limit;
    struct heard heard[HEARD_MAX]; /* to come, of a shared run */
    uint32_t heard_count;
    struct input_log_memory heard_memory;
    bool hides_values; /* what is heard has none of them */
    struct heard_part *heard_parts;
    uint32_t heard_part_count, heard_part_limit;
    struct heard_request *heard_open; /* a request that takes several lines */
    struct shared_action *typed;      /* what would be shared */
    uint32_t typed_count, typed_limit;
    struct digest *wanted; /* of a shared run */
    uint32_t wanted_count, wanted_limit;
    struct digest *counted;
    uint32_t counted_count, counted_limit;
    char made_with[64];
    uint64_t shared_end_ns; /* of a shared run: the file says how long it was */
    uint32_t set_line;      /* of the file, before which options.sets acted; 0 at its end */
    struct stop *stops;
    uint32_t stop_count, stop_limit;
    struct peak_word *peaks;
    uint32_t peak_count, peak_limit;
    struct touched_setting *touched; /* given at touched_ns, and not yet judged */
    struct warning *warnings;
    uint32_t touched_count, touched_limit, warning_count, warning_limit;
    uint64_t touched_ns;

    char watched[WATCHED_MAX][NAME_BYTES + 64];
    uint32_t watched_count;
    char **hidden;
    char questions[QUESTIONS_MAX][32];
    uint32_t question_count;
    struct spof_kept *spof; /* what was found last; NULL nothing */
    char answer[ANSWER_BYTES];
};

/* Returns a malloc'd copy, or NULL if there is nothing to copy (copy.c). */
void *session_duplicate(const void *from, size_t bytes);

/* --- worlds.c: memory, the floor -------------------------------------------------------------- */
struct world *session_world_open(struct session *session, struct outside *outside,
                                 struct error *error);
void session_world_close(struct session *session, struct world *world);
/* So many events may be fired before the next call; false with the error: this computer's memory is
 * nearly full, and the kernel would end the program. */
uint64_t session_memory_budget(const struct session *session);
bool session_memory_lasts(struct session *session, uint64_t events, struct error *error);
/* Like need_room, but the error also says whether `ulimit -v` has lowered the limit. */
bool session_world_full(const struct session *session, const struct world *world,
                        struct error *error);
void session_world_listen(struct session *session, uint32_t variant); /* who hears its records */
/* Opens its history. */
bool session_world_remember(struct session *session, uint32_t i, struct error *error);
bool session_first_world(struct session *session, struct error *error);
/* Closes options.spare. The first world, which must have no history yet, moves into its pages. */
void session_move_into_spare(struct session *session);
bool session_set_floor(struct session *session); /* building is done: histories open */

/* --- variants.c: forks ------------------------------------------------------------------------ */
bool act_variant(struct session *session, struct call *call);
void session_settle(struct session *session); /* the variant lines are over */
bool act_keep(struct session *session, struct call *call);
bool act_end(struct session *session, struct call *call);
void session_unfork(struct session *session, enum source source);
bool act_unfork(struct session *session, struct call *call);
bool act_twins(struct session *session, struct call *call);
bool variant_ended(const struct session *session, const char *name, size_t bytes);
bool variant_is_kept(const struct session *session, const char *name, size_t bytes);
int32_t variant_find(const struct session *session, const char *name, size_t bytes);
bool variant_unknown(const struct session *session, const char *name, size_t bytes, unsigned word,
                     struct error *error);
/* "" when there are none. */
const char *variant_label(const struct session *session, int32_t variant);

/* --- execute.c: one command ------------------------------------------------------------------- */
bool session_execute(struct session *session, const struct command *command, uint32_t mask,
                     enum source source, struct error *error);
void session_fail(struct session *session, const struct command *command,
                  const struct error *error);
typedef bool world_act(struct world *world, const struct command *command, struct error *error);
bool session_try(struct session *session, const struct call *call, world_act *act);
bool session_goes_on(struct session *session, const struct command *command,
                     const struct error *error); /* fails, but not in a shared run */
void session_say(struct session *session, int32_t variant, const char *words);
/* Tells who typed the command that its file is written: `word` has a %s for the path, the command's
 * second word.  A script says only what it is asked to say. */
void session_say_written(struct session *session, const struct call *call,
                         const struct words *word);
/* The same words of any path; in a page the file is downloaded, and they say that. */
void session_written(const struct session *session, const char *path, const struct words *word,
                     char *line, size_t bytes);
/* Says where a replaced file was kept, if one was. A script gets this as a warning. */
void session_say_backup(struct session *session, const struct call *call,
                        const struct output_backup *backup);
bool session_due_again(void *user, struct world *world, const struct command *command);

/* --- until.c: run until ----------------------------------------------------------------------- */
/* The conditions of a run, one a variant; false: it failed, and why is said. */
bool until_read(struct session *session, struct running *running, struct condition *conditions);
bool until_holds(struct session *session, const struct running *running,
                 const struct condition *conditions); /* in all */
bool until_met(struct session *session);              /* one of the runs under way has come */
bool until_never_held(struct session *session, struct running *running); /* fails; false */

/* --- clock.c: moving it ----------------------------------------------------------------------- */
bool clock_advance(struct session *session, uint64_t until_ns, uint64_t budget);
bool clock_settle(struct session *session);
struct mark_place session_get_mark_place(const struct session *session); /* It has no name. */
/* Call this after the worlds have returned to the mark. */
void session_restore_mark_place(struct session *session, const struct mark_place *mark,
                                enum source source);
bool session_rewind_mark(struct session *session, const char *name, enum source source);
bool session_rewind_from(struct session *session, uint64_t time_ns, enum source source);
uint64_t session_total_events(const struct session *session);

/* --- lines.c: the file ------------------------------------------------------------------------ */
bool lines_read(struct session *session, const char *script, size_t bytes, struct error *error);
/* Rejects a `system` command that lines_read() has not replaced. */
bool act_system(struct session *session, struct call *call);
/* The lines up to the next run; `before`: the run of the file that brought the clock here. */
void lines_act(struct session *session, const struct running *before);

/* Drops what was recorded after time_ns. */
void session_went_back(struct session *session, uint64_t time_ns);

/* --- stops.c: say ----------------------------------------------------------------------------- */
bool command_is_stop(const struct command *command); /* It may have a variant and a time. */
bool stop_read_from_file(struct session *session, const struct command *command,
                         struct error *error);
void stops_order_with_commands(struct session *session); /* Call it once the file is read. */
bool act_say(struct session *session, struct call *call);
/* Where a file without `run` ends, if its last command is at that time (session.c). */
uint64_t session_end_after(uint64_t last_ns);

/* --- timed_sets.c: --set NAME.SETTING@TIME=VALUE ---------------------------------------------- */
bool timed_set_is(const struct session *session, const char *set);
bool timed_set_check(struct session *session, const char *set); /* false: the session has failed */
uint64_t timed_set_next(const struct session *session, uint64_t from_ns); /* TIME_NEVER: none */
bool timed_sets_act(struct session *session, uint64_t due_ns);            /* those of this time */
/* Where the command begins that a schedule or a variant holds: `kill` of `at 5s a: kill cache`. */
unsigned command_innermost(const struct command *command);

/* --- times.c: at, after, every, ramp, mark ... ------------------------------------------------ */
bool act_run(struct session *session, struct call *call);
bool act_schedule(struct session *session, struct call *call);
bool act_scheduled(struct session *session, struct call *call);
bool act_mark(struct session *session, struct call *call);
bool act_rewind(struct session *session, struct call *call);
bool schedule_in(struct world *world, const struct command *command, struct error *error);

/* --- snapshot.c, branches.c: going back without losing what is ahead -------------------------- */
/* Something is about to be done: what is ahead is left as a branch; taken back when it failed. */
bool name_is_right(const char *name); /* of a mark, a variant, a branch */
bool branch_begin(struct session *session, const struct command *command, struct error *error);
void branch_undo(struct session *session);
void branches_close(struct session *session);        /* all that were left */
void branches_close_forked(struct session *session); /* and what is ahead: the fork ends */
uint32_t branch_number(const struct session *session, const char *name); /* 0: there is none */
/* Goes back to a branch; the present one never was. */
void branch_return(struct session *session, uint32_t number);
bool act_branches(struct session *session, struct call *call);
bool act_branch(struct session *session, struct call *call);
bool act_branch_go(struct session *session, struct call *call);
bool act_branch_close(struct session *session, struct call *call);
/* Both branches in one variant, as they were at one time. */
struct branch_pair {
    const char *names[2]; /* the present one first */
    struct world *worlds[2];
    uint64_t time_ns;
};
/* Opens the worlds of the branch that a command names, and of the present one. */
bool branch_pair_open(struct session *session, const struct call *call, uint32_t variant,
                      struct branch_pair *pair);
void branch_pair_close(struct session *session, struct branch_pair *pair);

/* --- metrics.c -------------------------------------------------------------------------------- */
/* Metrics of the run as a whole, written NAME.ROW: a part of that name goes first. */
struct run_metrics {
    const char *name;
    const struct metric *rows;
    uint16_t count;
    bool (*read)(struct session *session, uint32_t variant, uint16_t row, struct value *value);
};
#define RUN_METRICS_MAX 16u
extern const struct run_metrics *const run_metrics[]; /* of lab/main/catalog.c; ends with NULL */
bool metric_is_of_run(struct metric_ref metric);
/* A metric by its words, [VARIANT:]NAME.METRIC[.peak]; *variant is changed when one is written. */
bool metric_word(struct session *session, const struct command *command, unsigned word,
                 uint32_t *variant, bool *written, struct metric_ref *metric, struct error *error);
/* As world_metric_row and world_read, of any metric that metric_word found. */
const struct metric *session_metric_row(struct session *session, uint32_t variant,
                                        struct metric_ref metric);
bool session_read(struct session *session, uint32_t variant, struct metric_ref metric,
                  struct value *value);

/* --- conditions.c ----------------------------------------------------------------------------- */
/* Reads METRIC OP VALUE [within W] from a word on, for one variant; `end`: the first word after
 * it. */
bool condition_read(struct session *session, uint32_t variant, const struct command *command,
                    unsigned word, struct condition *condition, unsigned *end, struct error *error);
/* Looks: `found` is the left side; known is false without a value. */
bool condition_holds(struct session *session, uint32_t variant, const struct condition *condition,
                     struct value *found, bool *known);

/* --- peaks.c ---------------------------------------------------------------------------------- */
void peaks_scan(struct session *session, const struct command *command);
void peaks_register(struct session *session);
void peaks_ask(struct session *session, const char *name); /* counted from the start on */
void peaks_again(struct session *session); /* those asked of variants, in the world that is left */

/* --- expects.c -------------------------------------------------------------------------------- */
bool act_expect(struct session *session, struct call *call);
bool act_goal(struct session *session, struct call *call);

/* --- prompt.c --------------------------------------------------------------------------------- */
bool act_help(struct session *session, struct call *call);

/* --- hiding.c --------------------------------------------------------------------------------- */
bool hidden_refuses(struct session *session, const char *name, unsigned word, struct error *error);
bool hidden_part(const struct session *session, const char *name); /* a metric of it is hidden */
bool hidden_tell(struct session *session, const struct command *command, struct error *error);

/* --- questions.c: what lessons ask ------------------------------------------------------------ */
bool act_question(struct session *session, struct call *call);
bool act_answer(struct session *session, struct call *call);
bool act_price(struct session *session, struct call *call);
bool act_reveal(struct session *session, struct call *call);
bool act_words(struct session *session, struct call *call);
bool act_experiment_line(struct session *session, struct call *call); /* It only refuses. */
bool act_author(struct session *session, struct call *call); /* an incident's: passed over */

/* --- external_input.c: apps outside
 * --------------------------------------------------------------------
 */
void app_moved(struct session *session); /* the worlds stand elsewhere, where it never was */

/* --- rerun.c: the same with another setting ----------------------------------------------------
 */
bool again_begin(struct session *session, struct call *call);
/* When apps wait for answers at their ports, the session returns to them. */
void again_end(struct session *session);

/* --- external_input_replay.c: what an app said in a shared run
 * -------------------------------------------------
 */
/* The next thing of a shared run; false: there is none. */
bool shared_deed(struct session *session, uint32_t variant, struct shared_deed *deed);
bool heard_repeat(struct session *session, uint32_t variant,
                  struct heard *heard);    /* its next one */
void heard_moved(struct session *session); /* the worlds stand elsewhere */
struct heard *heard_find(struct session *session, const char *name);
struct heard *heard_new(struct session *session, const char *name); /* NULL: there are too many */
void heard_kept(struct session *session, const char *name); /* this variant is the world now */
void heard_close(struct session *session);
void heard_unforked(struct session *session);                           /* `again` is taken back */
uint64_t heard_inputs(const struct session *session, uint32_t variant); /* so far, in its history */

/* --- external_input_read.c: as lines
 * --------------------------------------------------------------------
 */
bool heard_read(struct session *session, const struct command *command, struct error *error);
bool heard_end(struct session *session, struct error *error); /* the last request is whole */
void heard_request_close(struct session *session);
/* Of a request that came as a client's library writes it (RESP). */
uint32_t heard_wire_bytes(const char *words, uint32_t bytes);

/* --- shared.c: shared runs -------------------------------------------------------------------- */
bool act_share(struct session *session, struct call *call); /* linking.c */
bool session_share_lines(struct session *session, bool no_values,
                         void (*line)(void *user, const char *words), void *user,
                         struct error *error);
unsigned shared_label(const struct command *command, unsigned word, char *name);
bool act_nothing(struct session *session, struct call *call); /* read before the run */
bool shared_read(struct session *session, const struct command *command, bool *taken,
                 struct error *error);
uint64_t shared_next_events(const struct session *session, uint32_t variant); /* a digest's place */
bool shared_digest(struct session *session, uint32_t variant);
void shared_typed(struct session *session, const struct command *command, uint32_t mask);
struct shared_action *shared_next(struct session *session, uint32_t variant);
/* If a typo has just made a due command fail, this marks the typed command that scheduled it. */
void shared_mark_typo(struct session *session, const struct command *due, uint32_t mask,
                      const struct error *error);
void shared_unforked(struct session *session);
void shared_closed(struct session *session, const char *name);
void shared_kept(struct session *session, const char *name);
/* The worlds went back to a time, or to a mark (NULL: none); `again`: what the file did is done
 * again. */
void shared_rewound(struct session *session, uint64_t time_ns, bool again,
                    const struct mark_place *mark);
/* Forgets the digests and typos that are not behind the worlds. */
void shared_counted_back(struct session *session);
bool shared_check(struct session *session); /* at the end: every digest was met */

#endif
