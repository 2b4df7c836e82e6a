/*
 * What the lines of a redis.conf were found to be: each one, and why it is in the world or is not.
 */
#ifndef LAB_IMPORT_SETTINGS_INSIDE_H
#define LAB_IMPORT_SETTINGS_INSIDE_H

#include "lab/import/formats/redis/settings.h"
#include "lab/session/session.h"
#include "sim/redis/config.h"

#define SETTING_BYTES 64
#define RULES_BYTES   800

enum about {
#define ABOUT(id, en, ko) ABOUT_##id,
#include "lab/import/formats/redis/directives.def"
    ABOUT_COUNT
};

/* Why a line is not in the world; TAKEN: it is, NEAREST: with another value. */
enum fate {
    FATE_TAKEN,
    FATE_NEAREST,
    FATE_READ, /* it includes a file, whose lines are here */
    FATE_DEFAULT,
    FATE_REPLACED,
    FATE_ABOUT,
    FATE_UNKNOWN,
    FATE_PLACEHOLDER,
    FATE_MISSING /* the file that it includes */
};

/* One line; there may be a million of them. */
struct entry {
    uint32_t line, by; /* by: the entry that replaced it */
    uint16_t file;     /* of settings->files */
    uint8_t fate, about;
    int16_t row;       /* of the store's table; -1 none */
    char *own;         /* words of the file that are kept for it, or NULL */
    const char *name;  /* as it is written, in lower case */
    const char *other; /* UNKNOWN: the nearest name, or NULL; MISSING: the path */
};

/* What the lines of one setting come to. */
struct setting {
    uint32_t lines;       /* so many entries make it: 0 none */
    uint32_t first, last; /* the first and the last one */
    bool is_default;
    char typed[SETTING_BYTES]; /* of a value that is not simulated */
    char words[RULES_BYTES];   /* as it is set */
};

struct settings {
    struct import *import;
    const char *name, *machine; /* of the store */
    struct session *session;
    struct entry *entries;
    uint32_t count, room;
    char **files; /* what was read: the first one is the import's */
    uint32_t file_count, file, depth;
    uint32_t guesses;    /* how often a nearest name was looked for */
    uint32_t known;      /* lines whose name Redis knows */
    char directory[256]; /* The value of the last `dir`, or "". */
    bool are_all;
    bool save_is_read; /* a file had a `save` */
    bool save_is_over; /* each `save` begins anew */
    struct setting rows[STORE_PARAMETERS];
    uint32_t limit_lines[OUTPUT_CLASSES]; /* the entry that set each class, + 1 */
    char limits[OUTPUT_CLASSES][SETTING_BYTES];
};

/* A line that has found its place among the entries. */
struct directive {
    const struct command *command;
    struct entry *entry;
    uint32_t index; /* of the entry */
};

/* --- settings_value.c: what a value does ------------------------------------------------------ */
/* False: Redis refuses it, and import_wrong was called. */
bool setting_take(struct settings *settings, const struct directive *directive);
void setting_judge_default(struct settings *settings, int row);

/* --- settings_file.c -------------------------------------------------------------------------- */
uint32_t settings_file_add(struct settings *settings, const char *path); /* its place */
void include_take(struct settings *settings, const struct directive *directive);

/* --- settings.c ------------------------------------------------------------------------------- */
/* A copy of words of the file that is safe in a comment, for entry->own. */
char *setting_keep(const char *words);
struct entry *setting_entry(struct settings *settings); /* room for one more, behind the last */
bool setting_wrong(struct settings *settings, const struct command *command, struct error *error);

/* --- settings_output.c --------------------------------------------------------------------------
 */
/* Tells import_left and import_changed why each line is not in the world as it is written. */
void settings_left(const struct settings *settings);

#endif
