/* Declares the messages that the fault proxy's screen and its plain-text commands share. */
#ifndef LAB_TOOLS_SERVE_PROXY_MESSAGES_H
#define LAB_TOOLS_SERVE_PROXY_MESSAGES_H

#include "lab/tools/serve/proxy/fault_proxy.h"

struct endpoint_state_text {
    const char *verb;             /* The command that the user types. */
    const char *label[LANGUAGES]; /* The state's label, such as "FROZEN". */
    const char *app_effect[LANGUAGES];
};
const struct endpoint_state_text *endpoint_state_text(enum line_state state);

/* Returns a sentence that describes what the app currently experiences. */
const char *endpoint_describe_effect(const struct endpoint_snapshot *snapshot,
                                     enum language language);
const char *proxy_event_message(enum proxy_event event, enum language language);
const char *proxy_port_taken_message(enum language language);

/* A formatted duration, such as "250 ms" or "12.3 s". */
struct duration_text {
    char text[32];
};
struct duration_text duration_text(uint64_t time_ns, enum language language);

#endif
