/* A question that the learner guesses before a run, and the readers of a typed guess. */
#ifndef LAB_SESSION_GUESS_H
#define LAB_SESSION_GUESS_H

#include "lab/session/snapshot/metric_name.h"
#include "sim/sim.h"

#define LESSON_CHOICES 6
#define LESSON_HIDES   24
#define LESSON_MARKS   16 /* parts that may be marked on a map */

enum question_form { QUESTION_NUMBER, QUESTION_CHOICE, QUESTION_MAP };

/* The belief behind a guess: `miss NAME FROM..TO "belief"` (a number), `miss NAME a "belief"`, or
 * of a map `miss NAME lb "..."` (who marked it) and `miss NAME -lb "..."` (who did not). */
struct belief {
    int64_t from, to; /* of a choice: its index in both */
    char *mark;       /* of a map */
    char *words;
    uint32_t line;
};

struct question {
    char name[32];
    uint32_t line, answer_line; /* of `predict` and `answer` in the file; 0: no answer */
    enum question_form form;
    uint32_t part;                 /* the `### NAME` under which it stands: 0 the first, or none */
    char unit[24];                 /* as written: orders, ms */
    char *words;                   /* the question */
    char *choices[LESSON_CHOICES]; /* a=, b=, ...; NULL beyond */
    char numbers[80]; /* numbers=100,,50: where each choice stands on the bar; "" there is none */
    char *marks[LESSON_MARKS + 1]; /* of a map, parts=: what may be marked; none: every process */
    char *hides[LESSON_HIDES + 1]; /* metrics, NULL-terminated; the answer's own included */
    struct command
        fault;       /* at=COMMAND: the fault that it guards; count 0: the first of world.lab */
    char answer[72]; /* the metric of `answer`, of a map also a list "lb,cache"; or "" */
    struct metric_name metric; /* The parts of `answer`; its scope is OWNER_NONE for no metric. */
    char answer_choice;        /* 'a'.. of a choice, 0 */
    char within[24];           /* "5%", "20", "" */
    int64_t scale; /* scale=: where the guess bar ends, in the question's unit; 0 if absent */
    int64_t all;   /* all=: the loss that a guess of "everything" stands for; 0 if absent */
    char *button;  /* button=: the verb on the Guess button, or NULL */
    char *label;   /* label=: what the large number counts, or NULL */
    /* counter=: the metric of the large number of a choice or map question, or "".  It is hidden
     * like an answer. */
    char counter[72];
    struct belief *beliefs;
    uint32_t belief_count;
};

/* A guess as it is spoken or written: 4만, 3만9천, 40,000, 40k, 1.5M.  False when it is none. */
bool lesson_guess_number(const char *words, int64_t *number);
/* The guess of a question, in its unit and to a whole number: of a time 201ms, 0.2s or 1분 30초 as
 * well; of a choice the place of its letter.  False when it cannot be understood.  Not of a map. */
bool lesson_guess_read(const struct question *question, const char *words, int64_t *number);
/* What a question asks for: UNIT_DURATION, UNIT_SIZE, UNIT_PERCENT, or UNIT_COUNT of things; how
 * many of the lab's own (ns, bytes) its unit is. */
enum unit lesson_unit(const struct question *question, int64_t *scale);

#endif
