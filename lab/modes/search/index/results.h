/* Defines the results of a search. */
#ifndef LAB_MODES_SEARCH_INDEX_RESULTS_H
#define LAB_MODES_SEARCH_INDEX_RESULTS_H

#include "lab/app/model/field.h"
#include "lab/app/model/screens.h"

#define FOUND_MAX          100
#define SEARCH_ALL_ANSWERS 1 /* The screen opens with this list instead of the prompt. */
#define FOUND_SCORE_FIRST  (UINT32_MAX / 2) /* No ranking by words reaches it. */

/* Results are sorted in this order, and then by score. The first five are ranked together, and so
 * is a system that is the query's subject. */
enum found_kind {
    FOUND_LESSON,
    FOUND_ANSWER,
    FOUND_EXPERIMENT,
    FOUND_BELIEF,
    FOUND_DRILL,
    FOUND_SYSTEM,
    FOUND_HELP,
    FOUND_ERROR
};

struct found_row {
    enum found_kind kind;
    unsigned score;
    uint32_t lesson;         /* Its index in home.lessons. */
    uint32_t experiment;     /* Its index among home's experiments. */
    uint32_t drill;          /* Its index among home's drills. */
    uint32_t belief;         /* Its index among the common beliefs. */
    int scene_number;        /* The experiment's scene that matches, from 1, or 0. */
    int control_number;      /* Or else its setting that matches, from 1, or 0. */
    int value_number;        /* That setting's value that matches, from 1, or 0. */
    int option_number;       /* The answer's row that matches, from 1, or 0. */
    int question;            /* For an answer, the index of its question. */
    int passage_number;      /* The passage at which it opens, from 1, or 0 for its start. */
    const struct words *tag; /* "setting", "metric" and so on. */
    bool is_subject;         /* The result is about the query, and does not only mention it. */
    bool is_related;         /* It is content other than a drill that does not answer the query. */
    const struct faq_entry *entry;   /* The entry that answers the query, or NULL. */
    const struct words *explanation; /* It explains the error that the query is, or is NULL. */
    bool setting;
    bool subcommand;
    char name[256];  /* A title, an answer's question, or the topic of a help page. */
    char words[512]; /* For a system, the name that opens it. */
};

struct found {
    char query[FIELD_BYTES];
    const char *note; /* Says that the lab has no answer, or where else to look. May be NULL. */
    struct found_row rows[FOUND_MAX];
    uint32_t count, cursor;
    bool is_answered;       /* The first results cover the query. */
    bool has_literal_match; /* A page or an error has every word, so it may be the answer. */
    bool is_unknown_error;  /* The note says so, which is a result even without a row. */
    bool more;              /* Only the best FOUND_MAX results were kept. */
};

extern const struct words found_tags[FOUND_DRILL + 1];

/* Returns the results that the screen shows. */
struct found *found_of(const struct model *model);
/* The row is a lesson, an answer, an experiment, a belief or a drill. */
const struct words *found_get_tag(const struct found_row *row);
/* Inserts a result at its rank. Without `words`, the row keeps its own. */
void found_add_row(struct found *found, struct found_row row, const char *name, const char *words);
/* Returns the row that opens the same content, or NULL. */
struct found_row *found_find_row(struct found *found, const struct found_row *row);
/* The row may be NULL. */
void found_remove_row(struct found *found, struct found_row *row);
/* Marks the lessons, answers, experiments and beliefs so far as only related. */
void found_mark_rows_related(struct found *found);

#endif
