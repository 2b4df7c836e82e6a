/*
 * Composes the pages of an advanced incident as a sequence of blocks. The screen, `--plain` and
 * Markdown each have only a function that formats one block.
 */
#ifndef LAB_MODES_ON_CALL_RULES_PLAY_REPORT_H
#define LAB_MODES_ON_CALL_RULES_PLAY_REPORT_H

#include <stdio.h>

#include "lab/modes/on_call/rules/play/retro.h"

enum report_part {
    REPORT_BRIEFING, /* It comes with the page. The other parts form the retrospective. */
    REPORT_RESULT,
    REPORT_CAUSE,
    REPORT_TIMELINE,
    REPORT_ANSWERS,
    REPORT_FAULTS /* What a timeline that was printed before the questions has left out. */
};

enum report_kind {
    REPORT_HEADING,
    REPORT_PARAGRAPH,
    REPORT_REMARK,
    REPORT_ITEM,
    REPORT_CODE, /* Its label is the language. */
    REPORT_EVENT,
    REPORT_ANSWER, /* Its note is the question. */
    REPORT_TABLE,  /* The title of the rows that follow. */
    REPORT_ROW
};

enum report_mark { REPORT_UNMARKED, REPORT_PASSED, REPORT_FAILED };

/* A writer never gets a NULL string. */
struct report_block {
    enum report_kind kind;
    const char *text, *label, *author, *note;
    int label_columns;
    enum report_mark mark;
    bool is_highlighted; /* The verdict, a fault or the player's own row. */
    bool is_prose;       /* The incident's author wrote it, so it may have formatting marks. */
    struct incident_losses losses; /* Only a row has losses and commands. */
    const char *commands;
};

typedef void report_writer(void *user, const struct report_block *block);

void report_compose(struct oncall *oncall, enum report_part part, report_writer *write, void *user);
void report_print(struct oncall *oncall, enum report_part part, FILE *file);

/* Returns whether the result has the player's verdict, which may precede the other responses. */
bool report_has_verdict(struct oncall *oncall);
extern const struct words report_loss_headings[INCIDENT_LOSSES];
/* Appends a cell of a row, such as "9,044" or "12 s". */
void report_append_loss(struct text *to, const struct incident_losses *losses,
                        enum incident_loss loss, enum language language);
/* Appends "AUTHOR: TEXT", or only the text. */
void report_append_signed_text(struct text *to, const struct report_block *block);

#endif
