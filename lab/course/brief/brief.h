/*
 * A design brief: requirements, a budget and a small system that runs today, and fails.
 *
 * briefs/NAME/{en.md,ko.md,world.lab}; known designs lie beside them (docs/contributing/briefs.md).
 * A design is the text of a world.  Each trial is a run of it with the trial's lines; the design
 * passes when it is within the budget and each need holds in each run.
 */
#ifndef LAB_COURSE_BRIEF_BRIEF_H
#define LAB_COURSE_BRIEF_BRIEF_H

#include "lab/course/lesson/lesson.h"
#include "lab/session/session.h"

#define BRIEF_TRIALS   12
#define BRIEF_NEEDS    24
#define BRIEF_MACHINES 24 /* of a design */
#define BRIEF_PARTS    48
#define BRIEF_SECONDS  3600 /* of one trial */

/* The headings: what stands under one is text[language].blocks[SECTION].  The hints are the
 * BLOCK_ITEMs of theirs.  Trials and `cheaper` are no blocks. */
enum brief_section {
    SECTION_BRIEF,
    SECTION_TRIALS,
    SECTION_HINT,
    SECTION_PASSED,
    SECTION_TALK,
    SECTIONS
};

enum brief_each { EACH_ONCE, EACH_MACHINE, EACH_SERVER, EACH_KIND };

struct brief_need {
    char *words[LANGUAGES];
    char *miss[LANGUAGES]; /* why it may not hold; NULL: not said */
    char *metrics;         /* as written: a.b+c.d, *.b, a.b.peak */
    char *value;           /* 200ms */
    uint16_t operator;     /* enum condition_operator */
    uint32_t trial;
    uint32_t line;             /* in en.md */
    uint64_t from_ns, when_ns; /* the `mark` before it, or 0; and where it stands */
};

struct brief_trial {
    char *title[LANGUAGES];
    enum brief_each each;
    char kind[16]; /* the word behind each=: server, worker, database */
    char *lines;   /* without need and miss, with EACH */
    uint32_t line;
    uint64_t end_ns;
};

struct brief {
    char id[48]; /* "shop-sessions": place_id */
    char *folder;
    char *world; /* the text of world.lab */
    uint32_t minutes;
    uint64_t budget;  /* a month, in won or in cents */
    char currency[4]; /* "KRW" or "USD" */
    char *yours;      /* settings of the given clients that a design may change, with blanks */
    char *given;      /* further parts and settings that it may not; "" none */
    char *gives;      /* the names of all given parts and of their machines */
    char *cheaper;    /* the file of a known design, in `folder`; NULL: none */
    struct lesson_text text[LANGUAGES]; /* title, asks, blocks */
    struct brief_trial trials[BRIEF_TRIALS];
    struct brief_need needs[BRIEF_NEEDS];
    uint32_t trial_count, need_count;
};

static inline bool brief_is_in_won(const struct brief *brief)
{
    return brief->currency[0] == 'K';
}

bool brief_is_folder(const char *path);
/* The folder that a word names: a path, or a name.  The caller frees; NULL: none. */
char *brief_find(const char *word);
/* NULL with "FILE:LINE:COLUMN: ..." in `why`. */
struct brief *brief_open(const char *folder, enum language language, struct text *why);
void brief_close(struct brief *brief);
/* The text of a design in its folder (brief->cheaper).  The caller frees; NULL: it is not there. */
char *brief_known(const struct brief *brief, const char *file);

/* --- what is given ---------------------------------------------------------------------------- */

/* A given client, or the machine of one: it costs nothing, and is not the learner's to take away.
 */
bool brief_gives(const struct brief *brief, const char *name);
/* Builds the design and holds it against what is given.  False with the sentence in `why`. */
bool brief_allows(const struct brief *brief, const char *design, enum language language,
                  struct text *why);

/* --- trials ----------------------------------------------------------------------------------- */

/* A trial with one part in the place of EACH. */
struct brief_run {
    uint32_t trial;
    char part[NAME_BYTES];              /* "" of EACH_ONCE */
    char fault[24], broken[NAME_BYTES]; /* its last fault so far: power-cut, redis-1; "" none */
    uint64_t fault_ns;                  /* When that verb first ran. */
    uint64_t now_ns, end_ns;
    bool done;
    uint64_t broke_ns; /* the first second from which a need did not hold; TIME_NEVER: none so far.
                        * Until it is done, it may hold again. */
};

struct brief_finding {
    bool done; /* all runs of its trial are */
    bool held;
    bool known;         /* false: the metric had no value, and then it does not hold */
    struct value found; /* of the first run in which it broke; else the worst of all */
    uint64_t since_ns;  /* TIME_NEVER: it held */
    uint32_t run;       /* in which it broke */
};

struct brief_result {
    bool done, passed;
    uint64_t cost; /* a month, in the brief's currency */
    uint32_t machines;
    char too_large[NAME_BYTES]; /* a machine that has no price; "" none */
    /* The first host without a process, and the first server whose heap exceeds the RAM of its
     * host.  Each is "" if there is none. */
    char unused_host[NAME_BYTES], oversized_heap[NAME_BYTES];
    bool within_budget;
    uint32_t held, of;                                 /* the budget is one of them */
    struct brief_finding needs[BRIEF_NEEDS];           /* as brief->needs */
    struct brief_run runs[BRIEF_TRIALS * BRIEF_PARTS]; /* trial by trial */
    uint32_t run_count;
    char unfit[LANGUAGES][400]; /* why a client cannot start, and what to change; "" all can */
    uint32_t left_out;          /* the first line of the design with a fault of its own; 0: none */
};

struct brief_options {
    enum language language;
    const char *file; /* of the design, as errors name it; may be NULL */
    uint64_t seed;    /* 0: that of world.lab */
    unsigned jobs;    /* of brief_try; 0: one a core */
};

/* All runs, on all cores.  False with the sentence in `why`: the design is refused. */
bool brief_try(const struct brief *brief, const char *design, const struct brief_options *options,
               struct brief_result *result, struct text *why);

/* The same in slices of about `budget` events and without threads, one run after the other.  After
 * opening, `result` has the cost and the runs; it is up to date after each step.  The brief and the
 * result are kept until it is closed, which it may be at any time.  NULL: refused. */
enum brief_step { BRIEF_MORE, BRIEF_DONE, BRIEF_REFUSED };
struct brief_trying *brief_trying_open(const struct brief *brief, const char *design,
                                       const struct brief_options *options,
                                       struct brief_result *result, struct text *why);
enum brief_step brief_trying_step(struct brief_trying *trying, uint64_t budget, struct text *why);
void brief_trying_close(struct brief_trying *trying);

/* The script of a world that goes as this run does.  The caller frees; NULL: refused. */
char *brief_replay(const struct brief *brief, const char *design, const struct brief_run *run);

/* `outage check`: lines "FILE:LINE:COLUMN: ..." to `say`; how many failed. */
uint32_t brief_check(const char *folder, unsigned seeds, enum language language,
                     void (*say)(void *user, const char *line), void *user);

/* --- in words --------------------------------------------------------------------------------- */

/* "6 of 7 requirements pass. The design costs 40,000 won a month for 4 hosts." */
void brief_sum_add(struct text *to, const struct brief *brief, const struct brief_result *result,
                   enum language language);
/* "At most 45,000 won a month" */
void brief_budget_add(struct text *to, const struct brief *brief, enum language language);
/* "800" */
void brief_measured_add(struct text *to, const struct brief *brief,
                        const struct brief_result *result, uint32_t need, enum language language);
/* The same for a table. In Korean, seconds and counts get their Korean unit: 3초, 12건. */
void brief_measured_cell_add(struct text *to, const struct brief *brief,
                             const struct brief_result *result, uint32_t need,
                             enum language language);
/* "Sessions lost: 800. First detected at 31 s, after redis-1 lost power." */
void brief_finding_add(struct text *to, const struct brief *brief,
                       const struct brief_result *result, uint32_t need, enum language language);
/* Why it broke: the brief's `miss`, unless a client could not even start.  NULL: not said. */
const char *brief_miss(const struct brief *brief, const struct brief_result *result, uint32_t need,
                       enum language language);

#endif
