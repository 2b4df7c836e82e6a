/*
 * The internal state of a redis.conf import, which records for each line whether it was imported
 * and why.
 */
#ifndef LAB_TOOLS_IMPORT_FORMATS_REDIS_SETTINGS_INTERNAL_H
#define LAB_TOOLS_IMPORT_FORMATS_REDIS_SETTINGS_INTERNAL_H

#include "lab/session/session.h"
#include "lab/tools/import/formats/redis/settings.h"
#include "sim/redis/config.h"

#define SETTING_BYTES 64
#define RULES_BYTES   800

enum omission {
#define ABOUT(id, en, ko) ABOUT_##id,
#include "lab/tools/import/formats/redis/directives.def"
    ABOUT_COUNT
};

/* The outcome of a line. LINE_IMPORTED means that it was imported, and LINE_CLAMPED that it was
 * imported with the nearest supported value. The others give the reason why it is not in the
 * world. */
enum line_outcome {
    LINE_IMPORTED,
    LINE_CLAMPED,
    LINE_INCLUDED, /* It includes a file, whose lines were read. */
    LINE_IS_DEFAULT,
    LINE_REPLACED,
    LINE_NOT_SIMULATED,
    LINE_UNKNOWN_NAME,
    LINE_PLACEHOLDER,
    LINE_FILE_MISSING /* The file that it includes was not found. */
};

/* One line. A file may have a million of them. */
struct entry {
    uint32_t line,
        replaced_by; /* `replaced_by` is the index of the entry that replaced this one. */
    uint16_t file;   /* An index into settings->files. */
    uint8_t outcome, omission;
    int16_t row;      /* An index into the Redis parameter table, or -1. */
    char *owned_text; /* An owned copy of text from the file, or NULL. */
    const char *name; /* As written, in lower case. */
    /* For LINE_UNKNOWN_NAME, the most similar name or NULL. For LINE_FILE_MISSING, the path. */
    const char *detail;
};

/* The combined result of all lines for one setting. */
struct setting {
    uint32_t lines;       /* The number of entries that contribute to it. */
    uint32_t first, last; /* The first and the last of those entries. */
    bool is_default;
    char original[SETTING_BYTES]; /* The text of a value that is not simulated. */
    char value[RULES_BYTES];      /* The value as it is set. */
};

struct settings {
    struct import *import;
    const char *name, *machine; /* The Redis server's name and host. */
    struct session *session;
    struct entry *entries;
    uint32_t count, capacity;
    char **files; /* The files that were read, starting with the import's own. */
    uint32_t file_count, file, depth;
    uint32_t suggestion_count; /* The number of searches for a similar name. */
    uint32_t known_count;      /* The number of lines whose name Redis knows. */
    unsigned long port;        /* The value of the last `port`, or 0. */
    bool has_other_port;       /* It listens for TLS, or `port` is 0 or a placeholder. */
    char directory[256];       /* The value of the last `dir`, or "". */
    bool is_complete_dump;
    bool has_save_line; /* A file has had a `save` line. */
    bool save_replaces; /* Each `save` line replaces the earlier rules instead of adding to them. */
    struct setting rows[STORE_PARAMETERS];
    uint32_t limit_lines[OUTPUT_CLASSES]; /* The index + 1 of the entry that set each class. */
    char limits[OUTPUT_CLASSES][SETTING_BYTES];
};

/* A line that has been added to the entries. */
struct directive {
    const struct command *command;
    struct entry *entry;
    uint32_t index; /* The index of the entry. */
};

/* --- settings_value.c: applying values -------------------------------------------------------- */
/* Returns false after reporting an error if Redis would reject the value. */
bool setting_apply(struct settings *settings, const struct directive *directive);
void setting_detect_default(struct settings *settings, int row);

/* --- settings_file.c -------------------------------------------------------------------------- */
/* Returns the file's index. */
uint32_t settings_file_add(struct settings *settings, const char *path);
void settings_parse_include(struct settings *settings, const struct directive *directive);

/* --- settings.c ------------------------------------------------------------------------------- */
/* Returns a copy of text from the file that is safe to put in a comment, for entry->owned_text. */
char *setting_copy_text(const char *text);
/* Makes room for one more entry, and returns it. */
struct entry *setting_reserve_entry(struct settings *settings);
bool setting_report_error(struct settings *settings, const struct command *command,
                          struct error *error);

/* --- settings_output.c --------------------------------------------------------------------------
 */
/* Reports each line that was not imported as written, through import_skip_line or
 * import_note_changed_line. */
void settings_report_skipped(const struct settings *settings);

#endif
