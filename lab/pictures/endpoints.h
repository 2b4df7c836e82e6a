/* Helpers shared by the pictures of clients, servers and their connections. */
#ifndef LAB_PICTURES_ENDPOINTS_H
#define LAB_PICTURES_ENDPOINTS_H

#include <string.h>

#include "lab/app/history/ladders.h"
#include "lab/pictures/map/map.h"
#include "lab/pictures/picture.h"
#include "lab/tui/ui/diagram.h"

/* These need a variable named `frame`.  PRINT is frame_context_print() with a format in each
 * language. */
#define SAY(en, ko)        tr(frame->model->language, en, ko)
#define PRINT(en, ko, ...) frame_context_print(frame, SAY(en, ko), __VA_ARGS__)

/* Two boxes and a wire need this width.  A narrower picture is a list of rows. */
#define ENDPOINTS_MIN_COLUMNS 30

/* A client, the component that it calls, and their hosts. */
struct endpoints {
    const struct look *snapshot;
    const struct part *client, *server, *client_host, *server_host;
};
/* Uses the last client, because a question adds its own to those of the lesson. Returns false if
 * no client calls anything. */
bool endpoints_find(const struct look *snapshot, struct endpoints *endpoints);
/* The same, but draws the default picture if there are none. */
bool endpoints_find_or_draw_map(struct frame_context *frame, unsigned side, struct canvas *canvas,
                                struct endpoints *endpoints);

/* Whether a request is in flight or was answered in the last second, so a wire does not blink. */
bool endpoints_are_busy(const struct endpoints *endpoints);

/* Returns the packets that were captured in a case, or NULL before the first one. */
const struct ladder_side *endpoints_capture(const struct frame_context *frame, unsigned side);

/* Returns a box with its `name` in views.def, and its host as the tag. It is red and names its
 * state while the process is down. */
struct ui_box endpoint_box(const struct frame_context *frame, unsigned side,
                           const struct part *component, const char *name, const char *title);
/* Draws the app and the server before a guess, with `unknown` as the app's line. */
void endpoints_draw_question(struct frame_context *frame, unsigned side, struct canvas *canvas,
                             const struct endpoints *endpoints, const char *unknown);
/* Writes a label and, at the right end, its value.  The value stays if only one of them fits. */
void draw_labeled_row(struct canvas *canvas, int row, const char *label, const char *value);

/* Draws dots into the extra rows of a box of ui_chain().  Unlike a box's own dots, the grid ends at
 * the capacity, so that a resource that is used up has no free dots. */
void draw_limit_dots(struct frame_context *frame, struct canvas *canvas, const struct ui_node *node,
                     struct ui_dots dots);

/* Returns a count in bold, or `?` while it is hidden.  Zero is never amber or red. */
const char *metric_text(struct frame_context *frame, const struct look *snapshot,
                        const struct part *component, const char *metric, enum style style);
/* The same as a whole line, which Fix can compare (frame_context_amount). */
const char *metric_amount(struct frame_context *frame, const struct look *snapshot,
                          const struct part *component, const char *metric, enum style style,
                          const char *en, const char *ko);
const char *styled_count(struct frame_context *frame, int64_t count, enum style style);

/* Converts nanoseconds to the unit of the question. */
int64_t question_time(const struct frame_context *frame, int64_t time_ns);

/* Whether the server's thread limit is that of STOMP's handlers, and not that of Tomcat. */
static inline bool has_handler_thread_limit(const struct look *snapshot)
{
    const char *setting = snapshot->walls.threads_setting;
    return setting && strcmp(setting, "inbound_threads") == 0;
}

#define MAX_CHAT_SERVERS 4
/* Finds the servers that accept WebSockets.  Returns 0 if there are more than MAX_CHAT_SERVERS. */
int find_chat_servers(const struct look *snapshot, const struct part *servers[MAX_CHAT_SERVERS]);
/* Returns the Kafka, RabbitMQ or Redis that the server uses, or NULL.  The server may be NULL. */
const struct part *find_chat_broker(const struct look *snapshot, const struct part *server);
struct ui_box make_chat_broker_box(const struct frame_context *frame, unsigned side,
                                   const struct part *broker);

#endif
