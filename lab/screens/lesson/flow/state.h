/* What the screens of a lesson, of a review and of a meeting keep. */
#ifndef LAB_SCREENS_LESSON_FLOW_STATE_H
#define LAB_SCREENS_LESSON_FLOW_STATE_H

#include "lab/app/screens.h"

#define PEOPLE_MAX      4
#define QUESTIONS_MAX   8
#define CHANGES_MAX     16 /* words.def says so */
#define LESSON_GOALS    8
#define PRICES_MAX      4
#define NAMED_MAX       32
#define LIFE_BYTES      1024
#define MEETING_LESSONS 3
#define PAUSES_MAX      8
#define OURS_MAX        5

struct guess {
    struct field field;
    int64_t number; /* of a choice: its place */
    bool locked;
};

/* The run that a step shows: the file's own lines, or the fault by hand and what follows. */
struct script {
    uint64_t fault_ns, end_ns;   /* TIME_NEVER: the file's lines say when it is over */
    uint64_t losses_known_by_ns; /* it ended; the goals wait for the service at most until then; 0
                                    not yet */
    bool fault_pending;          /* the fault is not in the file: it is carried out at fault_ns */
    bool broken;                 /* what the file waits for never came */
    bool running, begun, done;
    enum { CALL_NONE, CALL_AHEAD, CALL_ASKED } call; /* in a meeting somebody calls the fault */
    bool searches; /* it is over but for the search of single points: the clock stays */
};

struct goal_state {
    bool known, met;
    bool counting;      /* the store that has to say it does not answer */
    uint64_t failed_ns; /* since when it is not met any more; 0 it always was, or never */
    char now[48];
    struct value value;
    struct goal_case { /* of the file's variants; "": it is not about this one */
        bool met;
        char now[24];
    } cases[VARIANTS_MAX];
};

/* What a way to meet the goals costs. */
struct price_state {
    bool known;
    struct value value;
};

/* The learner's own settings in the run that was explained (lesson/ours.h). */
struct ours_try {
    char line[LINE_BYTES];
    struct value value;
};

struct ours {
    uint32_t act;          /* whose run it is */
    uint32_t page;         /* of the explanation that was left for it */
    char line[LINE_BYTES]; /* with the lesson's values; "" not open yet */
    bool known;            /* what the lesson itself counted */
    struct value value;
    struct ours_try tries[OURS_MAX]; /* the newest last */
    uint32_t count, total;           /* kept, and ever made */
    char counting[LINE_BYTES];       /* the line whose run is under way */
};

/* What the learner changed in Watch, and what that run counted: it stands beside the lesson's own
 * run, which alone answers the question. */
struct tried {
    char with[LINE_BYTES]; /* "" nothing was changed */
    uint32_t act;
    struct value counted[QUESTIONS_MAX];
    bool known[QUESTIONS_MAX];
};

struct flow {
    struct lesson *lesson; /* of the model's list; NULL: none */
    enum lesson_step step, furthest;
    uint32_t act;           /* the part of predict that is asked, watched and explained now */
    uint32_t played;        /* a bit for each act that the homework leaves out */
    enum lesson_step scene; /* whose script is open: STEP_BRIEF world.lab, else of this step ... */
    uint32_t scene_part;    /* ... and this part of it */
    bool shown;             /* it only plays, in a frame: nothing is asked, counted or kept */
    bool knows;             /* came straight to the guess: a right one may skip to vary */
    uint32_t question;      /* that is asked now */
    uint32_t person, people;
    uint32_t mark;                            /* of a map: the part that is chosen */
    char names[PEOPLE_MAX][SAVED_NAME_BYTES]; /* "": a letter */
    struct guess guesses[QUESTIONS_MAX][PEOPLE_MAX];
    struct guess first[QUESTIONS_MAX][PEOPLE_MAX]; /* before a second round */
    bool second[QUESTIONS_MAX];                    /* it is the second round, or was */
    bool locked[QUESTIONS_MAX];
    struct value counted[QUESTIONS_MAX];
    bool counted_known[QUESTIONS_MAX];
    const char *hidden[QUESTIONS_MAX * LESSON_HIDES + 1];
    uint64_t fault_ns; /* TIME_NEVER: not yet */
    char fault[LINE_BYTES];
    bool ended;   /* the lesson's own run came to its end once: counted */
    bool by_hand; /* the plug is in the hand: the guess stands in the way */
    bool put_off; /* in Try: the lesson's own fault would have come too soon after the learner's */
    struct script script;
    char saw[LINE_BYTES];
    char watched_with[LINE_BYTES]; /* what the learner did in the run that is watched; "" nothing */
    bool explains; /* the lesson's own run goes to its end, and the explanation follows */
    struct tried tried_run;
    char changes[CHANGES_MAX][LINE_BYTES]; /* what the learner did in vary */
    uint32_t change_count;
    uint32_t hints;       /* of vary */
    uint32_t guess_hints; /* of the question that is asked */
    bool revealed, passed;
    bool tried;                            /* a run of vary came to its end */
    bool looking;                          /* the clock stands where a goal failed first */
    bool leaving;                          /* vary: told that nothing was run */
    bool impatient;                        /* Enter was pressed again while a run went to its end */
    bool cheaper;                          /* what is revealed costs less than what passed */
    struct price_state prices[PRICES_MAX]; /* of what is revealed, in the order of the text */
    struct price_state at_first[PRICES_MAX]; /* before anything was changed or run */
    struct goal_state goals[LESSON_GOALS];
    struct ours ours;
    struct saved_attempt attempt; /* as it was kept last */
};

/* A figure of the prose that no part has by itself: of a variant, of the world, a peak. */
struct named_figure {
    char name[72];
    struct value value;
};

/* Of how many the counted ones are: lost orders of those that got their OK, refused of sent. */
struct whole {
    enum { WHOLE_NONE, WHOLE_ACKED, WHOLE_SENT } what;
    int64_t number;
};

/* What the explanation speaks of, as the watched run ended. */
struct ended {
    struct look look;
    struct whole wholes[QUESTIONS_MAX];
    struct named_figure named[NAMED_MAX];
    uint32_t named_count;
    char life[LANGUAGES][LIFE_BYTES]; /* one lost write's, in short; "" none is lost */
};

/* A question of review: one person, one guess. */
struct review_state {
    const struct lesson *lesson; /* NULL: none is open */
    uint32_t question;           /* of its reviews */
    uint64_t seed;
    struct field field;
    int64_t number; /* the guess, locked */
    bool locked, known, right, kept;
    struct value counted;
    uint32_t days; /* until it comes back; 0: never again */
};

/* Before a meeting. */
struct choosing {
    uint32_t cursor, person; /* whose name is open */
    uint32_t people, lesson_count;
    char names[PEOPLE_MAX][SAVED_NAME_BYTES];
    uint32_t lessons[MEETING_LESSONS]; /* places in the list, in their order */
    bool played[HOME_LESSONS];         /* in an earlier meeting */
};

/* What a lesson of a meeting came to. */
struct meeting_result {
    bool known;
    uint32_t question;
    int64_t number, guesses[PEOPLE_MAX];
    bool guessed[PEOPLE_MAX];
    int64_t first[PEOPLE_MAX];              /* before the second guess */
    char marks[PEOPLE_MAX + 1][LINE_BYTES]; /* of a map: each guess, and last what was counted */
    char sentences[PEOPLE_MAX][LINE_BYTES];
};

struct meeting {
    uint64_t started_ms; /* 0: none is under way */
    uint64_t now_ms;     /* the program's clock as it was looked at last */
    uint32_t number;     /* of the last one that ended; 0: it was not kept */
    uint64_t took_ms;    /* the last one, when it is over */
    bool on;             /* the open lesson is its question; else it is left, half done */
    enum language language;
    uint32_t people, lesson_count;
    char names[PEOPLE_MAX][SAVED_NAME_BYTES];
    char lessons[MEETING_LESSONS][SAVED_LESSON_BYTES];
    uint32_t at; /* the question that is under way; lesson_count: all are through */
    struct saved_pause pauses[PAUSES_MAX];
    uint32_t pause_count;
    char sentences[PEOPLE_MAX][LINE_BYTES]; /* of this question */
    uint32_t person;                        /* whose sentence is open */
    const struct screen *noting_from;       /* the field that a note left open, and its line */
    struct field noting_over;
    struct choosing choosing;
    struct meeting_result results[MEETING_LESSONS]; /* when it is over */
    char saved_as[64];                              /* its page; "" not saved yet */
};

struct lessons_state {
    struct flow flow;
    struct ended ended; /* of the watched run */
    struct review_state review;
    struct meeting meeting;
    bool present; /* a lesson shows only what is talked about */
};

extern const struct screen brief_screen;

static inline struct lessons_state *lessons_of(const struct model *model)
{
    return screen_state(model, &brief_screen);
}

static inline struct flow *flow_of(const struct model *model)
{
    return &lessons_of(model)->flow;
}

static inline struct ended *ended_of(const struct model *model)
{
    return &lessons_of(model)->ended;
}

static inline struct review_state *review_of(const struct model *model)
{
    return &lessons_of(model)->review;
}

static inline struct meeting *meeting_of(const struct model *model)
{
    return &lessons_of(model)->meeting;
}

#endif
