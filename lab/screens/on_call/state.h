/* What the screens of a call keep. */
#ifndef LAB_SCREENS_ON_CALL_STATE_H
#define LAB_SCREENS_ON_CALL_STATE_H

#include "lab/app/screens.h"
#include "lab/course/incident/play/group.h"
#include "lab/course/incident/play/retro.h"
#include "lab/course/incident/play/shelf.h"

#define ONCALL_OFFERS_MAX 64

/* On call (on_call.h). */
struct on_call {
    struct oncall *oncall;          /* NULL: none is open */
    struct oncall_offer *offers;    /* the list: the sentences of the pages */
    bool played[ONCALL_OFFERS_MAX]; /* each of them, before */
    uint32_t offer_count, cursor;
    enum oncall_stage stage; /* that is shown */
    enum oncall_role role;   /* of three people, the one that is pointed out */
    uint32_t said;           /* so much was said when it was looked at last */
    bool leaving;            /* Esc was pressed, when so much was said */
    uint32_t leaving_said;
    bool counted;       /* the ways */
    struct look *truth; /* all parts as they were before the first repair; NULL: not shown yet */
    uint64_t started_ms;
    bool betting;              /* on the number of the second run */
    char ahead[LINE_BYTES];    /* typed while a command was under way; "" nothing */
    struct oncall_group group; /* between two calls */
    bool of_meeting;           /* its names are those of the last meeting */
    struct {
        char who[ONCALL_NAME_BYTES];
        int64_t failed;
    } guesses[ONCALL_GROUP_MOST]; /* everybody's bet on the second run */
    uint32_t guess_count;
    bool opened;        /* of the retrospective: more than its first page */
    uint32_t number;    /* of an incident: its first digit, while a second may follow */
    uint64_t number_ns; /* so long it waits for that */
};

extern const struct screen calls_screen;

static inline struct on_call *on_call_of(const struct model *model)
{
    return screen_state(model, &calls_screen);
}

#endif
