/*
 * The internal state of an on-call session. Only the files that implement the session include this
 * header.
 */
#ifndef LAB_MODES_ON_CALL_RULES_PLAY_ON_CALL_STATE_H
#define LAB_MODES_ON_CALL_RULES_PLAY_ON_CALL_STATE_H

#include "lab/modes/on_call/rules/play/evidence.h"
#include "lab/modes/on_call/rules/play/inspections.h"
#include "lab/modes/on_call/rules/play/group.h"
#include "lab/modes/on_call/rules/play/hints.h"
#include "lab/modes/on_call/rules/play/retro.h"
#include "lab/modes/on_call/rules/play/service_map.h"
#include "lab/modes/on_call/rules/play/shared_results.h"
#include "sim/reachability.h"

#define LINE_MAX_BYTES      1024
#define ALERTS_MAX          32
#define PENDING_CHANGES_MAX 8
#define PREDICTIONS_MAX     64
#define PREDICTED_KINDS_MAX 32
#define TICKETS_MAX         4
#define DELAYS_MAX          12
#define AFTER_RESOLVE_NS                                                                           \
    (120 * SECOND_NS) /* The minimum time that is simulated after `resolve`.                       \
                       */
/* The time after a change at which a prediction is evaluated. */
#define PREDICTION_DELAY_NS (60 * SECOND_NS)
#define HINT_DELAY_NS (60 * SECOND_NS) /* The time that a colleague takes to reply with a hint. */
/* After this long without a change, a hint is offered once. */
#define STUCK_NS        (240 * SECOND_NS)
#define PAGE_REPEAT_NS  (300 * SECOND_NS) /* An unacknowledged page repeats at this interval. */
#define DEFAULT_WAIT_NS (300 * SECOND_NS)
/* These two apply with `clock_waits`. The second is the time after which a player would interrupt
 * a command whose host does not respond, which nobody can do when the command answers at once. */
#define SHORT_WAIT_NS (30 * SECOND_NS)
#define GIVE_UP_NS    (10 * SECOND_NS)

/* --- page.c ----------------------------------------------------------------------------------- */

void page_acknowledge(struct oncall *oncall);
void page_append_text(struct oncall *oncall,
                      struct text *text); /* Appends the full text of the page. */

/* Adds a command's help to the transcript, with the delay that the command has on call. */
void page_show_command_help(struct oncall *oncall, struct text *help, const char *topic);

/* --- commands.c ------------------------------------------------------------------------------- */

void commands_show_help(struct oncall *oncall, const char *topic); /* The topic may be "". */
/* Starts the lab command of the transcript's last entry, or rejects it. */
void commands_run(struct oncall *oncall, const char *line);
void commands_complete(struct oncall *oncall, const char *line, language_candidate *candidate,
                       void *user);

/* --- transcript.c ----------------------------------------------------------------------------- */

struct transcript_entry {
    enum oncall_kind kind;
    uint64_t at_ns;
    bool is_change; /* The command was typed to change something. */
    /* The change took effect at this entry. For a delayed change, that is the entry of its
     * completion. */
    bool took_effect;
    uint32_t predicted_graph;
    char *text;
    char author[ONCALL_NAME_BYTES];
    char host[NAME_BYTES], prompt[80];
    bool canceled, is_undone;
    bool is_builtin; /* The command is one of the engine's own, such as `wait`. */
};
struct transcript_entry *
transcript_last_command(struct oncall *oncall); /* Returns the last command, or NULL. */
void transcript_add(struct oncall *oncall, enum oncall_kind kind, const char *text);
/* Adds a command with its author, and with the present host and prompt. */
struct transcript_entry *transcript_add_command(struct oncall *oncall, const char *text);
/* Call this after a rewind. The entries stay on the console, but only notes and hints still count.
 */
void transcript_undo_since(struct oncall *oncall, uint32_t first);
void transcript_printf(struct oncall *oncall, enum oncall_kind kind, const char *format, ...)
    __attribute__((format(printf, 3, 4)));
/* Reports that something is unavailable until the retrospective. */
void transcript_add_unavailable(struct oncall *oncall, const char *name);
void transcript_add_error(struct oncall *oncall, enum oncall_kind kind, const struct error *error);
/* Reports that a command is not allowed on call. */
void transcript_add_not_allowed(struct oncall *oncall, const char *verb);
#define ONCALL_TR(oncall, en, ko) tr((oncall)->options.language, en, ko)

/* --- The session ------------------------------------------------------------------------------ */

/* The category of a command that is typed on call (rules.c). */
enum command_kind {
    COMMAND_KIND_UNAVAILABLE, /* The command exists, but is unavailable until the retrospective. */
    COMMAND_KIND_TELL,        /* A diagnostic or a change, depending on its arguments. */
    COMMAND_KIND_PRINT,
    COMMAND_KIND_SHOW,
    COMMAND_KIND_CHANGE
};

/* A diagnostic command in progress. */
struct diagnostic {
    bool busy;
    enum command_kind kind;
    uint64_t until_ns;
    struct command command;
};

struct pending_change {
    char line[LINE_MAX_BYTES];
    uint32_t predicted_graph; /* The graph that it is predicted to fix, or 0. */
    uint64_t due_ns;
};

/* A host that the player isolated, and its links that the fault had already cut. */
#define CUTS_MAX 64
struct isolation {
    char machine[NAME_BYTES];
    uint32_t cut_links[CUTS_MAX][2];
    uint32_t count;
};

/* A graph's state at the time of a prediction. */
struct graph_check {
    uint32_t graph; /* 1 to 4. */
    uint64_t due_ns;
    struct oncall_graph before_change;
    uint32_t entry_index; /* The transcript index of the command. */
    char change[80];      /* The change, such as "45 -> 78 %", or "" until it is evaluated. */
};

/* A queued chat line. */
struct queued_line {
    char author[ONCALL_NAME_BYTES], text[LINE_MAX_BYTES];
    enum oncall_line kind;
    /* The transcript index + 1 of a command that this prediction does not apply to. */
    uint32_t excluded_entry;
};

/* The last observed state of an alert. */
struct observed_alert {
    uint32_t alert;
    enum alert_state state;
    uint64_t pages;
};

/* A fault or another script command, as it was executed. */
struct script_event {
    uint64_t at_ns;
    char line[200];
};

/* Writes that were lost within one minute. The player learns about them only in the
 * retrospective. */
#define LOSS_EVENTS_MAX 8
struct loss_event {
    uint64_t at_ns;
    int64_t count;
    char description[120];
};

/* Periodic samples of the losses so far. The player's row in the comparison may end at any of
 * them. */
#define LOSS_SAMPLES_MAX 1024
#define LOSS_SAMPLE_NS   (5 * SECOND_NS)
struct loss_sample {
    uint64_t at_ns;
    struct incident_losses losses;
};

/* A row of the timeline. */
struct timeline_entry {
    uint64_t at_ns;
    const char *text;
    const char *author;
    bool is_fault;
    uint32_t order; /* The order among rows with the same time. */
    char graph_change[80];
};

/* Data from the first run, if this is a replay. */
struct first_run {
    bool known;
    int64_t predicted_failures; /* The predicted number of failed requests, or -1. */
    struct graph_point *points[ONCALL_GRAPHS];
    uint32_t counts[ONCALL_GRAPHS];
};

struct oncall {
    struct drill *drill; /* The engine that owns this state. */
    struct incident *incident;
    struct oncall_options options;
    struct session *session;
    enum oncall_stage stage;

    uint32_t first_visible_entry; /* `clear` has hidden the earlier ones. */
    struct transcript_entry *transcript;
    uint32_t transcript_count, transcript_capacity;
    struct text *capture; /* Receives the session's output. May be NULL. */

    /* When the learner's script ended, or TIME_NEVER while it is running. */
    uint64_t script_end_ns;
    struct script_event script_events[16];
    uint32_t script_event_count;

    uint64_t paged_ns, last_page_ns, acknowledged_ns, first_change_ns, recovered_ns, ended_ns;
    uint32_t paging_alert; /* The alert that paged most recently, or 0. */
    struct observed_alert observed_alerts[ALERTS_MAX];
    uint32_t observed_alert_count;
    uint64_t polled_ns; /* When the alerts were last checked. */

    struct diagnostic diagnostic;
    struct pending_change pending_changes[PENDING_CHANGES_MAX];
    uint32_t pending_count;
    struct isolation isolations[PENDING_CHANGES_MAX];
    uint32_t isolation_count;
    bool should_end_wait; /* Something happened that ends a wait. */

    enum oncall_prompt_state prompt_state;
    struct command held_command; /* The command that is waiting for a prediction. */
    char predicted_kinds[PREDICTED_KINDS_MAX]
                        [40]; /* The kinds of changes for which a prediction has been requested. */
    uint32_t predicted_kind_count;
    struct graph_check graph_checks[PREDICTIONS_MAX];
    uint32_t graph_check_count;
    uint32_t held_entry;
    /* An on-call command that is waiting instead of `held_command`. */
    char held_builtin[LINE_MAX_BYTES];
    bool needs_confirmation;     /* Only Enter runs the waiting command. */
    unsigned predictable_graphs; /* A bit for each graph that can be chosen in a prediction. */
    char question[400];
    /* The last change has run, and the player may still predict its effect. */
    bool offers_prediction;
    uint32_t pending_before_offer; /* `pending_count` before that change. */
    /* The entries from `first_open_prediction` on are about the waiting command. */
    struct oncall_prediction predictions[PREDICTIONS_MAX];
    uint32_t prediction_count, first_open_prediction;

    struct oncall_group group;
    struct queued_line *chat_queue;
    uint32_t chat_queue_count;
    char speaker[ONCALL_NAME_BYTES]; /* The author of the running line. */
    bool pasted;                     /* That line came from the chat queue. */

    /* When the colleague replies, and when the last change was made. */
    uint64_t hint_ns, changed_ns;
    uint32_t hint_count, change_count;
    bool hint_offered, escalated, used_undo;
    uint64_t undone_ns; /* The time that `undo` has taken off the clock. */
    struct hint_progress hints;
    struct service_map map;
    struct evidence evidence;

    /* The session at the first change, or else at the page. The alternative mitigations start
     * from it. */
    struct session *start_session;
    unsigned fragile_remarks; /* The player's commands caused these (fragile.h). */
    struct incident_losses page_losses, start_losses;
    struct comparison *comparison; /* NULL before the page. */
    struct incident_trial *trial;
    bool comparison_done;
    struct loss_sample *loss_samples; /* Sampled from the page onward. */
    uint32_t loss_sample_count;
    /* The end of the player's row. Each alternative runs for the same duration. */
    uint64_t compared_until_ns;
    struct incident_losses player_losses; /* The player's losses since the first change. */
    struct timeline_entry *timeline;
    char delay_commands[DELAYS_MAX][200];
    char headings[ONCALL_GRAPHS][2 * NAME_BYTES];
    char answers[ONCALL_QUESTIONS][LINE_MAX_BYTES];
    char writers[ONCALL_QUESTIONS][ONCALL_NAME_BYTES];
    uint32_t answered_count;
    struct first_run first_run;

    struct loss_event loss_events[LOSS_EVENTS_MAX];
    uint32_t loss_event_count;
    struct shared_results shared_results;
    char tickets[TICKETS_MAX][NAME_BYTES]; /* The tickets that were open before the fault. */
    uint32_t ticket_count;
};

/* Builds the world without running it. It takes ownership of the incident, even on failure. */
struct oncall *oncall_create(struct incident *incident, const struct oncall_options *options,
                             struct error *error);
void oncall_free(struct oncall *oncall);
/* A saved state is valid until the retrospective. The engine rewinds the session itself. */
struct oncall *oncall_save_state(const struct oncall *oncall);
void oncall_restore_state(struct oncall *oncall, const struct oncall *saved, uint64_t undone_ns);
void oncall_free_saved_state(struct oncall *saved); /* Accepts NULL. */
struct world *oncall_world(const struct oncall *oncall);
void oncall_free_run(struct oncall *oncall);                   /* Frees all state of a run. */
bool oncall_reset(struct oncall *oncall, struct error *error); /* Starts a new run. */
void oncall_begin_retro(struct oncall *oncall);                /* Starts the retrospective. */

/* --- rules.c: which commands are allowed ------------------------------------------------------ */

/* Classifies a command. Returns false and sets `error` if it is not a command at all. */
bool rules_classify(const struct oncall *oncall, const struct command *command,
                    enum command_kind *kind, struct error *error);
bool rules_is_sql(const struct world *world, const struct command *command);
bool rules_tell_changes(const struct world *world, const struct command *command);
/* These decide whether the commands for routes and for databases (promote, restore, dump and
 * base-backup) are available. */
bool rules_has_routes(const struct oncall *oncall);
bool rules_has_database(const struct oncall *oncall);
/* Appends the kind of a change, such as "set" or "tell CONFIG". A prediction is requested only
 * once for each kind. */
void rules_append_change_kind(const struct command *command, struct text *to);
/* Returns the component that a command targets, as in `set api-1 queue=50` or `set
 * api-1.queue=50`, or 0 if there is no such component. */
uint32_t rules_find_target(const struct world *world, const struct command *command);
/* Returns false if the command changes the customers' traffic, which a real engineer cannot do. */
bool rules_preserves_user_traffic(const struct oncall *oncall, const struct command *command);
bool rules_is_secret_metric(const char *metric); /* Only the simulator can know such a metric. */

/* --- diagnostics.c: diagnostic commands, which take time -------------------------------------- */
void diagnostic_begin(struct oncall *oncall, const struct command *command, enum command_kind kind);
/* Waits before showing the shell's own output. */
void diagnostic_wait(struct oncall *oncall, uint64_t wait_ns);
void diagnostic_end(struct oncall *oncall);
/* Returns whether the command's target is unreachable now. `reach` receives the reason, and how
 * long it takes to find out. */
bool diagnostic_is_unreachable(const struct oncall *oncall, const struct command *command,
                               enum command_kind kind, struct reachability *reach);

/* --- change.c: immediate and pending changes -------------------------------------------------- */
void change_submit(struct oncall *oncall, const struct command *command);
/* Call after the prediction is done. */
void change_begin(struct oncall *oncall, const struct command *command);
/* Applies a change now. On failure, reports the reason and returns false. */
bool change_apply(struct oncall *oncall, const struct command *command);
/* When the next pending change or prediction is due. */
uint64_t change_next_due_ns(const struct oncall *oncall);
void change_apply_due(struct oncall *oncall);

/* --- spring_address.c ------------------------------------------------------------------------- */
/* Rewrites spring.data.redis.host and spring.data.redis.sentinel.nodes in a `set` command. */
void spring_address_translate(const struct world *world, struct command *command);

/* --- repair_predictions.c: predicting which graph will recover -------------------------------- */
/* Returns true if the command now waits for a prediction. */
bool prediction_request(struct oncall *oncall, const struct command *command);
/* Takes the answer to a question that did not hold up its change. */
void prediction_accept_offer(struct oncall *oncall, uint32_t graph);
/* Returns true if the line has released the waiting command, and is itself the next command. */
bool prediction_read_line(struct oncall *oncall, const char *line);
bool prediction_dismiss_question(struct oncall *oncall); /* Returns false if none is open. */
void prediction_hold_command(struct oncall *oncall,
                             unsigned graphs); /* Asks about the last command. */
void prediction_record(struct oncall *oncall, const char *author, uint32_t graph);
void prediction_evaluate_due(struct oncall *oncall);
/* Discards the predictions on the last typed command, which could not take effect. */
void prediction_discard(struct oncall *oncall);

/* --- outcome_summary.c ------------------------------------------------------------------------ */
void record_unrelated_tickets(struct oncall *oncall); /* Called at the first page. */

/* --- assessment.c: the sentences of the verdict that go beyond the goals
 * --------------------------- */
/* Appends "Only relief: ..." if lasting goals are unmet. */
void assessment_append_relief(const struct oncall *oncall, struct text *to,
                              const struct incident_losses *losses);
/* These append a space before each sentence. */
void assessment_append_comparison(struct oncall *oncall, struct text *to,
                                  const struct oncall_response *player,
                                  const struct oncall_response *responses, uint32_t count);
void assessment_append_remarks(struct oncall *oncall, struct text *to,
                               const struct oncall_response *player);

/* --- graphs.c --------------------------------------------------------------------------------- */
uint64_t graphs_fault_ns(const struct oncall *oncall); /* 0 if the script marks no fault. */
/* Returns a bit for each graph that differs from its state before the fault. */
unsigned graphs_find_abnormal(struct oncall *oncall);
/* Gets the range of the scrapes before the fault. Returns false if none had a value. */
bool graphs_find_baseline(struct oncall *oncall, const struct oncall_graph *graph, int64_t *low,
                          int64_t *high);
/* Returns whether a latency graph is so far above its baseline that users notice it. */
bool graphs_is_slow(struct oncall *oncall, const struct oncall_graph *graph);
/* Like graphs_find_abnormal, but returns 0 if only CPU graphs differ, because those do not show the
 * impact on users. */
unsigned graphs_find_predictable(struct oncall *oncall);

/* --- host_isolation.c: undoing the player's isolation of a host ------------------------------- */
void isolation_begin(struct oncall *oncall, const char *machine);
bool isolation_is_active(const struct oncall *oncall, const char *machine);
void isolation_end(struct oncall *oncall, const char *machine);
void isolation_forget(struct oncall *oncall); /* Called when the script itself heals the network. */

/* --- alerts.c --------------------------------------------------------------------------------- */
void alerts_poll(struct oncall *oncall);

/* --- notes.c ---------------------------------------------------------------------------------- */
void notes_add(struct oncall *oncall, const char *author, const char *text);
void notes_answer_question(struct oncall *oncall, const char *author, const char *answer);
/* Returns false if the typed line is neither a note nor an answer to a note's question. */
bool notes_take_line(struct oncall *oncall, const char *line);

/* --- repair_comparison.c ---------------------------------------------------------------------- */
void comparison_start_at_page(struct oncall *oncall);
/* Called before each change, but acts only on the first. */
void comparison_start_at_change(struct oncall *oncall);
void comparison_sample_losses(struct oncall *oncall);
struct comparison *comparison_save(const struct comparison *comparison);
void comparison_restore(struct comparison *comparison, const struct comparison *saved);
void comparison_free_saved(struct comparison *saved);
bool comparison_has_passed(
    const struct oncall *oncall); /* False until the player's row is known. */
void comparison_close(struct oncall *oncall);
bool retro_is_revealed(const struct oncall *oncall); /* The cause may be shown. */
bool retro_start_replay(struct oncall *oncall, int64_t predicted_failures, struct error *error);

#endif
