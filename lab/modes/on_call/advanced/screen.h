/*
 * Declares the on-call screens and their state: the list, the page, the console and the
 * retrospective.
 */
#ifndef LAB_MODES_ON_CALL_ADVANCED_SCREEN_H
#define LAB_MODES_ON_CALL_ADVANCED_SCREEN_H

#include "lab/app/model/screens.h"
#include "lab/modes/on_call/rules/picture.h"
#include "lab/modes/on_call/rules/play/group.h"
#include "lab/modes/on_call/rules/play/retro.h"
#include "lab/modes/on_call/rules/play/incident_list.h"

#define ONCALL_INCIDENTS_MAX 64
#define KNOWN_COMPONENTS_MAX 48

enum retro_step { RETRO_RESULT, RETRO_CAUSE, RETRO_TIMELINE, RETRO_QUESTIONS, RETRO_STEPS };

struct on_call {
    struct oncall_listing *incidents;
    /* The result of oncall_outcome_read() for each incident's latest attempt. */
    int outcomes[ONCALL_INCIDENTS_MAX];
    bool played[ONCALL_INCIDENTS_MAX];
    uint32_t incident_count, cursor, typed_number;
    struct oncall *preview;  /* The selected incident, which runs until its page. */
    uint32_t preview_number; /* The index of the previewed incident, plus 1. */

    struct oncall *oncall;   /* NULL if no incident is open. */
    enum oncall_stage stage; /* The stage that the screen currently shows. */
    uint64_t started_ms;
    uint32_t transcript_count; /* The number of transcript entries that the screen has processed. */
    uint32_t
        leave_warned_at; /* `transcript_count` + 1 at the time when Esc asked for confirmation. */
    char typeahead[LINE_BYTES]; /* A line that was typed while a command was running. */
    int scroll;                 /* Lines from the document's anchor. Drawing keeps it in range. */
    int clicked_link;           /* The link that was clicked. See LINK_COMMAND. */
    int first_choice; /* The index + 1 of the first choice shown after a click on "more", or 0. */
    bool is_choosing; /* The line was begun with a click, so the console offers its next words. */
    char components[KNOWN_COMPONENTS_MAX][NAME_BYTES]; /* The names that have been on the screen. */
    uint32_t component_count;
    struct incident_picture picture;

    enum retro_step step;
    bool responses_simulated;     /* The other responses have been simulated. */
    struct look *system_snapshot; /* The whole system before the first change, or NULL. */
    bool is_predicting;           /* The field asks how many requests the retry will fail. */
    struct {
        char author[ONCALL_NAME_BYTES];
        int64_t failed;
    } guesses[ONCALL_GROUP_MAX];
    uint32_t guess_count;
    struct oncall_group group; /* The group is kept from one incident to the next. */
    bool group_from_meeting;   /* The group's names come from the last meeting. */
};

extern const struct screen incident_list_screen, phone_screen, call_screen, retro_screen;
extern const struct screen console_field, retro_field;
#define FIELD_CONSOLE       (&console_field)
#define FIELD_RETRO         (&retro_field)
#define PLACE_INCIDENT_LIST (&incident_list_screen)
#define PLACE_PAGER         (&phone_screen)
#define PLACE_CONSOLE       (&call_screen)
#define PLACE_RETRO         (&retro_screen)

extern const struct chat_reader console_chat, retro_chat, result_line_reader;
extern const struct action result_line_keys[];

static inline struct on_call *on_call_of(const struct model *model)
{
    return screen_state(model, &incident_list_screen);
}

#endif
