/*
 * On call as a group: who is there, the lines of their chat, their bets, and who did what.
 */
#ifndef LAB_COURSE_INCIDENT_PLAY_GROUP_H
#define LAB_COURSE_INCIDENT_PLAY_GROUP_H

#include "lab/course/incident/play/on_call.h"

#define ONCALL_GROUP_MOST 4
#define ONCALL_NAME_BYTES 64

struct oncall_group {
    char names[ONCALL_GROUP_MOST][ONCALL_NAME_BYTES];
    uint32_t count;
    uint32_t turn; /* so often the roles have moved on */
    bool there;    /* else they are only known, and somebody plays alone */
};
struct oncall_group *oncall_group(struct oncall *oncall); /* it outlasts oncall_again */
void oncall_group_join(struct oncall_group *group, const char *name);
/* Who has this role now; "": there is no group.  Of two people one has two roles. */
const char *oncall_role_person(const struct oncall *oncall, enum oncall_role role);

/* --- lines of the chat (chat_commands.c)
 * -------------------------------------------------------------- */

enum oncall_line { ONCALL_LINE_TALK, ONCALL_LINE_NOTE, ONCALL_LINE_BET, ONCALL_LINE_COMMAND };
/* What a line of somebody's is.  A line without a writer is a command, as if it were typed. */
enum oncall_line oncall_line_is(const struct oncall *oncall, const char *who, const char *text);
/* The line waits for its turn.  False: too many wait already. */
bool oncall_hear(struct oncall *oncall, const char *who, const char *text);
/* Runs the lines whose turn it is.  A look runs; a change is held until an empty line is typed. */
void oncall_heard_go_on(struct oncall *oncall);
uint32_t oncall_heard_waiting(const struct oncall *oncall);
void oncall_heard_drop(struct oncall *oncall);
/* Esc: the change that is asked about is left out, or the questions of `#` end.  False: nothing is
 * asked. */
bool oncall_leave_out(struct oncall *oncall);

/* --- bets (repair_predictions.c)
 * ---------------------------------------------------------------------------- */

enum oncall_outcome { ONCALL_OPEN, ONCALL_RIGHT, ONCALL_WRONG };
struct oncall_bet {
    char who[ONCALL_NAME_BYTES]; /* "": at the keyboard */
    uint32_t graph;              /* 1 to 4; 0: no idea */
    uint32_t said;               /* its command */
    enum oncall_outcome outcome; /* right: the graph was normal a minute after the change acted */
};
/* Those on the change that is asked about. */
uint32_t oncall_bets_open(const struct oncall *oncall, const struct oncall_bet **bets);
/* A bit for each graph that can be bet on now, the lowest for graph 1. */
unsigned oncall_bet_graphs(const struct oncall *oncall);

/* --- the retrospective (outcome_summary.c)
 * ------------------------------------------------------------- */

/* Who is to write this one of the three lines, or who did; "": nobody is named. */
const char *oncall_retro_writer(const struct oncall *oncall, uint32_t question);
/* The question that a line answers: that of its number ("2. the log"), of its writer, or the next
 * open one.  ONCALL_QUESTIONS: none is left. */
uint32_t oncall_retro_place(const struct oncall *oncall, const char *who, const char **words);
void oncall_retro_write_as(struct oncall *oncall, uint32_t question, const char *who,
                           const char *words);
/* How the night ended, in one sentence; once the ways are counted. */
void oncall_verdict_add(struct oncall *oncall, struct text *to);
/* Reads that sentence in a stored retrospective. Returns the minutes until it was resolved,
 * ONCALL_ESCALATED, or 0 if an earlier version stored it. */
#define ONCALL_ESCALATED (-1)
int oncall_outcome_read(const char *page);
/* Who saw the cause first, who typed how much, whose bets were right: a line each. */
void oncall_credits_add(struct oncall *oncall, struct text *to);
/* What the table and the alerts leave open: a line each. */
void oncall_remarks_add(struct oncall *oncall, struct text *to);

#endif
