/* Reads a .properties text as Spring Boot's OriginTrackedPropertiesLoader does. */
#ifndef SIM_SERVER_APP_PROPERTIES_H
#define SIM_SERVER_APP_PROPERTIES_H

#include "sim/engine/text.h"

/* Start with `at` and the number of its line. */
struct properties_reader {
    const char *at, *line_start;
    uint32_t line;
};

/* Quotes and the spaces after a value are part of it, and a comment needs a line of its own. */
struct properties_entry {
    struct text name, value; /* The caller provides both. */
    uint32_t line, value_line, value_column;
    bool is_separator;       /* It is a line such as `#---`, which starts a new document. */
    bool has_unicode_escape; /* Such an escape is not decoded. */
};

/* Returns false at the end of the text. */
bool properties_read_next(struct properties_reader *reader, struct properties_entry *entry);

#endif
