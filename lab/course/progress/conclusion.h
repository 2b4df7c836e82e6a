/* The group's question on a topic, and the trade-off table that answered it. The table is stored as
 * text, because the experiment may have changed by the time that somebody reads the summary. */
#ifndef LAB_COURSE_PROGRESS_CONCLUSION_H
#define LAB_COURSE_PROGRESS_CONCLUSION_H

#include "lab/course/progress/progress.h"

#define ASKED_BYTES       512
#define CONCLUSION_BYTES  4096
#define TOPIC_ANSWERS_MAX 8 /* Each question of a lesson's experiment can have its own. */

enum conclusion_part {
    CONCLUSION_QUESTION, /* The table's own question. */
    CONCLUSION_CONDITIONS,
    CONCLUSION_CELLS, /* Row by row, with a line break after each cell. */
    CONCLUSION_ANSWER,
    CONCLUSION_PARTS
};

/* Each part is plain text with `code` in backticks. */
struct conclusion {
    char parts[CONCLUSION_PARTS][CONCLUSION_BYTES];
    int column_count; /* 0 if the topic has no conclusion. */
};

/* The numbers that the group typed into an answer's fields. */
struct conclusion_numbers {
    char changes[ASKED_BYTES]; /* " NAME=VALUE" for each field that differs from its default. */
    bool is_pending;           /* The conclusion for these numbers has not been stored yet. */
};

/* `answer` counts the topic's answers from 0, here and below. */
bool conclusion_store(struct progress *progress, const struct saved_attempt *attempt,
                      uint32_t answer, enum language language, const struct conclusion *conclusion,
                      uint64_t now_ms);
/* Returns false and empties `conclusion` if the attempt has none. */
bool conclusion_load(struct progress *progress, const struct saved_attempt *attempt,
                     uint32_t answer, enum language language, struct conclusion *conclusion);
void conclusion_store_numbers(struct progress *progress, const struct saved_attempt *attempt,
                              uint32_t answer, const struct conclusion_numbers *numbers,
                              uint64_t now_ms);
/* Empties `numbers` if the group typed none, or if an older version stored the meeting. */
void conclusion_load_numbers(struct progress *progress, const struct saved_attempt *attempt,
                             uint32_t answer, struct conclusion_numbers *numbers);
/* Stores how many conclusions the topic has once its tables are complete, so that a missing one is
 * noticed after a restart. */
void conclusion_store_due_count(struct progress *progress, const struct saved_attempt *attempt,
                                uint32_t count, uint64_t now_ms);
/* Returns 0 if the group has not reached the topic's answers, or if an older version stored it. */
uint32_t conclusion_load_due_count(struct progress *progress, const struct saved_attempt *attempt);
/* Returns the key of a question that the group has on a lesson. A `meeting_ms` of 0 means the next
 * meeting. */
struct saved_result conclusion_make_question_key(uint64_t meeting_ms, const char *lesson,
                                                 uint32_t answer);
/* Returns the key of the name of the experiment's question that answers it. */
struct saved_result conclusion_make_answer_key(uint64_t meeting_ms, const char *lesson,
                                               uint32_t answer);
/* Stores a text of up to ASKED_BYTES, unless it is already stored. An empty text is stored only
 * to replace an earlier one. */
void progress_result_update(struct progress *progress, struct saved_result key, const char *text,
                            uint64_t now_ms);

#endif
