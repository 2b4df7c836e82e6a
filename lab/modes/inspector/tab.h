/* Declares the interface of the inspector's tabs, and the state and helpers that they share. */
#ifndef LAB_MODES_INSPECTOR_TAB_H
#define LAB_MODES_INSPECTOR_TAB_H

#include "lab/app/code/editor.h"
#include "lab/app/input/keys.h"
#include "lab/pictures/endpoints.h"
#include "lab/app/view/race_replay.h"
#include "lab/app/view/live.h"
#include "lab/output/report/life.h"
#include "lab/modes/inspector/screen.h"
#include "lab/tui/ui/chart.h"
#include "lab/tui/ui/table.h"

struct tab {
    const char *label[LANGUAGES];
    bool (*applies)(const struct model *model, const struct part *component);
    void (*open)(struct model *model, const struct part *part); /* May be NULL. */
    void (*draw)(struct frame_context *frame, struct canvas *canvas, struct rect area,
                 const struct part *part);
    void (*step)(struct model *model, int delta); /* If it is NULL, the tab scrolls. */
    bool pauses_clock; /* It shows single events, so it stops the clock and has no fault bar. */
    /* It hides individual values itself. Other tabs stay empty while any value is hidden. */
    bool masks_values;
    bool edits_code; /* Its keys edit code, so it has no fault bar. */
};

extern const struct tab overview_tab, threads_tab, queue_tab, partitions_tab, delivery_tab,
    packets_tab, trace_tab, replication_tab, code_tab, collision_tab;
extern const struct action overview_keys[], queue_keys[], delivery_keys[], packets_keys[],
    trace_keys[], collision_keys[];

struct inspector {
    enum inspector_tab tab;
    enum inspector_tab traced_from; /* Esc returns to this tab from a trace, unless it is 0. */
    bool should_resume; /* A tab paused the clock, which resumes when the user leaves that tab. */
    uint32_t cursor;    /* The selected setting or message. */
    uint32_t saved_scroll, saved_variant; /* Saved to restore the underlying screen. */
    char saved_selection[NAME_BYTES];

    uint64_t write, typed_number; /* The traced write, and the number typed in the field. */
    uint64_t traced_ns;
    bool has_trace;
    struct write_trace trace;
    struct collision_view collisions;
};

static inline struct inspector *inspector_of(const struct model *model)
{
    return screen_state(model, &inspector_screen);
}

/* A component may have been removed since the last snapshot. */
static inline bool still_exists(const struct model *model, const struct part *component)
{
    return component && component_at(model_world(model), component->id)->kind == component->kind;
}

/* Returns NULL if the selected component does not exist. */
static inline const struct part *inspected(const struct model *model)
{
    const struct part *component = look_part(&model->look, model->selected);
    return still_exists(model, component) ? component : NULL;
}

/* A lesson's questions depend on its run, so the run can be inspected but not changed. */
bool inspector_can_change(const struct model *model);
bool code_tab_is_open(const struct model *model);
void inspector_trace(struct model *model, uint64_t write);
/* Traces a write, or the component's last acknowledged one if `write` is 0. */
void trace_load(struct model *model, uint64_t write);

/* --- layout.c --------------------------------------------------------------------------------- */

/* These draw at the top of the area and remove the rows that they used. */
void draw_caption(struct canvas *canvas, struct rect *area, const char *headline,
                  const char *detail);
void draw_table(struct canvas *canvas, struct rect *area, const struct ui_table *table);
/* Draws text at the bottom of the area, and removes its rows. */
void draw_footnote(struct canvas *canvas, struct rect *area, const char *text);
/* Draws the last minute of a metric as a chart, if the area is tall enough. */
void draw_history(struct frame_context *frame, struct canvas *canvas, struct rect area,
                  const char *title, struct ui_series series, uint64_t step_ns);

const char *styled(struct frame_context *frame, enum style style, const char *text);
/* Joins two texts, of which the first may be NULL. */
const char *join_texts(struct frame_context *frame, const char *first, const char *separator,
                       const char *next);
const char *component_label(const struct frame_context *frame, uint32_t component);
const char *figure_text(struct frame_context *frame, const struct part *component,
                        const char *metric);

#define HISTORY_SAMPLES 120
/* Fills `values` with the last minute of a track, and returns them as a series. */
struct track;
struct ui_series track_series(const struct look *snapshot, const struct track *track,
                              int64_t values[HISTORY_SAMPLES]);
/* Computes how much a metric in the kind's `over_time` grew in the last second. Returns false if
 * that is unknown. */
bool metric_rate(const struct look *snapshot, const struct part *component, const char *metric,
                 int64_t *per_second);

#define MAX_LIMITS 12
/* Fills a meter for each of the component's limits, or for the main ones, and returns the count. */
int limits_read(struct frame_context *frame, const struct part *component, bool include_all,
                struct ui_meter meters[MAX_LIMITS]);

/* Draws a Redis Cluster.  Returns false if the component is not in one. */
bool cluster_draw(struct frame_context *frame, struct canvas *canvas, struct rect area,
                  const struct part *component);
void packets_draw(struct frame_context *frame, struct canvas *canvas, struct rect area,
                  const struct part *component);

#endif
