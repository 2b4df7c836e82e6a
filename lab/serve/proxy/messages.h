/* Declares the messages that the fault proxy's screen and its plain-text commands share. */
#ifndef LAB_SERVE_PROXY_MESSAGES_H
#define LAB_SERVE_PROXY_MESSAGES_H

#include "lab/serve/proxy/fault_proxy.h"

struct line_words {
    const char *verb;          /* The command that the user types. */
    const char *is[LANGUAGES]; /* The state's label, such as "FROZEN". */
    const char *app_sees[LANGUAGES];
};
const struct line_words *line_words(enum line_state state);

/* Returns a sentence that describes what the app currently experiences. */
const char *line_app_sees(const struct line_snapshot *look, enum language language);
const char *line_news_words(enum line_news news, enum language language);
const char *line_port_taken_words(enum language language);

/* A formatted duration, such as "250 ms" or "12.3 s". */
struct wait_words {
    char at[32];
};
struct wait_words wait_words(uint64_t time_ns, enum language language);

#endif
