/*
 * A pasted chat on its way to a screen: whose each line is, what is taken and what is left out.
 * The step lies over the screen until Enter takes it or Esc drops it.
 *
 * A field, or a screen while no field is open, reads chats by naming a reader in its `chat`.
 */
#ifndef LAB_APP_CHAT_STEP_H
#define LAB_APP_CHAT_STEP_H

#include "lab/app/model/model.h"
#include "lab/base/paste/chat.h"

#define CHAT_PEOPLE 4

/* A line of the chat, and what becomes of it. */
struct chat_said {
    int person;                  /* of `people`, or behind them one who joins; -1: nobody's */
    char name[CHAT_NAME_BYTES];  /* the person's, else the chat's; may be "" */
    char text[CHAT_TEXT_BYTES];  /* as written */
    char value[CHAT_TEXT_BYTES]; /* the reader's: what it made of the text; at first the text */
    char shown[CHAT_TEXT_BYTES]; /* the reader's: "42,000 orders", or why it is left out */
    bool taken;
    bool unclear;   /* The reader sets it for an answer that it could misread. */
    bool picked;    /* The user wants this line, even if it looks like small talk. */
    bool joined;    /* A later line holds this line's text as well. */
    bool continues; /* Its text begins with that of an earlier line. */
};

enum chat_override { CHAT_AUTO, CHAT_ON, CHAT_OFF };

/* What the user has decided about a line in the preview. */
struct chat_edit {
    enum chat_override use, join;
};

struct chat_reader {
    /* Who is there; how many.  NULL: nobody is known. */
    uint32_t (*people)(const struct model *model, const char *names[CHAT_PEOPLE]);
    /* True: a new name joins the people while there is room, and nobody is asked.  NULL: only
     * where nobody is known. */
    bool (*open)(const struct model *model);
    /* May be NULL.  With it, each question gets a line of its own, which this may then edit. */
    void (*prepare_questions)(const struct model *model, struct chat *chat);
    /* May be NULL.  Before names are looked at: a line that the lab itself printed for the chat may
     * change its name and text.  False leaves it out, for the reason in `why`. */
    bool (*unwrap)(const struct model *model, struct chat_line *line, struct text *why);
    /* False leaves the line out.  It may write `value` and `shown`. */
    bool (*understands)(const struct model *model, struct chat_said *said);
    /* May be NULL.  True: these lines change nothing, and are taken without Enter. */
    bool (*at_once)(const struct model *model, const struct chat_said *said, uint32_t count);
    /* The lines that are taken, in the chat's order; at least one. */
    void (*take)(struct model *model, const struct chat_said *said, uint32_t count);
    /* May be NULL.  Returns true for an answer that looks like small talk, such as "ㅠ" for b. */
    bool (*is_answer)(const struct model *model, const char *text);
    /* May be NULL.  Returns true if a line extends the person's earlier one, not replaces it. */
    bool (*continues)(const struct model *model, const char *text);
    /* The overlay's heading above what was read, and its button.  Both have a default. */
    struct words heading, button;
    bool every;    /* each line counts; else a person's later line replaces the earlier one */
    bool nameless; /* lines without a writer are nobody's; else the people's, in order */
    bool reads_single_line; /* No field is open that could take a line without a writer. */
    bool talk;              /* small talk goes to `understands` too */
};

/* What is shown. */
struct paste_preview {
    const struct chat_reader *reader;
    struct chat chat;
    struct chat_said said[CHAT_LINES]; /* one for each line of the chat */
    char people[CHAT_PEOPLE][CHAT_NAME_BYTES];
    uint32_t people_count;
    char unknown[CHAT_NAME_BYTES]; /* the name that is asked for; "" none */
    uint32_t offered[CHAT_PEOPLE]; /* the people, the most likely first */
    bool likely;                   /* the first one has nearly that name */
    struct chat_edit edits[CHAT_LINES];
    uint32_t selected;
    bool correcting; /* The selected line is being edited in `field`. */
    struct field field;
};

const struct chat_reader *
paste_preview_reader(const struct model *model); /* NULL: none reads now */
/* False: it is one line without a writer, and so plain text for the field. */
bool paste_preview_begin(struct model *model, const char *bytes, size_t count);
const struct paste_preview *
paste_preview_of(const struct model *model); /* while OVERLAY_CHAT is shown */
bool paste_preview_key(struct model *model, const struct key *key); /* false: it may scroll */
/* Returns whether a line is being corrected, which then receives the pasted text. */
bool paste_preview_paste(struct model *model, const char *bytes, size_t count);
/* Within `take`: from now on this name of the chat is that person; "" ignores it. */
void paste_preview_remember(struct model *model, const char *name, const char *person);
bool paste_preview_remembers(const struct model *model, const char *name);
/* What a person without a name is called: A, B, C or D. */
const char *chat_default_name(uint32_t person);

#endif
