/* Chooses the metrics for a run's chart, and samples and stores their values. */
#include "lab/output/export/run_chart_state.h"
#include "lab/base/files/alloc.h"

#include <stdlib.h>
#include <string.h>

struct run_chart *run_chart_open(enum language language)
{
    struct run_chart *chart = xcalloc(1, sizeof *chart);
    chart->language = language;
    chart->width_ns = RUN_CHART_STEP_NS;
    return chart;
}

static void tracks_free(struct chart_track **tracks)
{
    for (uint32_t i = 0; i < CHART_ROWS; i++) {
        free(tracks[i]);
        tracks[i] = NULL;
    }
}

void run_chart_close(struct run_chart *chart)
{
    if (!chart)
        return;
    tracks_free(chart->base);
    for (uint32_t i = 0; i < VARIANTS_MAX; i++)
        tracks_free(chart->lanes[i]);
    free(chart);
}

uint64_t run_chart_share_samples(struct run_chart *chart, uint64_t interval_ns)
{
    uint64_t min_divisor = (interval_ns + RUN_CHART_MAX_STEP_NS - 1) / RUN_CHART_MAX_STEP_NS;
    chart->has_shared_interval = true;
    for (uint64_t divisor = min_divisor; divisor && divisor < min_divisor + 1000; divisor++)
        if (interval_ns % divisor == 0)
            return interval_ns / divisor;
    return interval_ns;
}

/* --- Choosing the metrics --------------------------------------------------------------------- */

/* Adds a row for a watched metric, such as "orders.acked", or "blue:orders.acked" for one
 * variant only. */
static void add_watched_row(struct run_chart *chart, const char *name)
{
    struct chart_row *row = &chart->rows[chart->row_count++];
    size_t prefix_bytes = strcspn(name, ":.");
    bool has_variant = name[prefix_bytes] == ':' && prefix_bytes < sizeof row->only_variant;
    struct text variant_text = TEXT(row->only_variant);
    if (has_variant)
        text_add_bytes(&variant_text, name, prefix_bytes);
    text_add(&TEXT(row->metrics[0]), has_variant ? name + prefix_bytes + 1 : name);
    text_add(&TEXT(row->label), name);
}

static void add_component_chart_row(struct run_chart *chart, const char *component,
                                    const struct over_time *default_metric)
{
    struct chart_row *row = &chart->rows[chart->row_count++];
    size_t first_bytes = strcspn(default_metric->metric, "+");
    text_printf(&TEXT(row->label), "%s: %s", component, default_metric->words[chart->language]);
    for (unsigned i = 0; i < 2 && (i == 0 || default_metric->metric[first_bytes]); i++) {
        struct text metric = TEXT(row->metrics[i]);
        text_printf(&metric, "%s.", component);
        if (i == 0)
            text_add_bytes(&metric, default_metric->metric, first_bytes);
        else
            text_add(&metric, default_metric->metric + first_bytes + 1);
    }
}

/* Adds the first default metric of each component, then the second of each, and so on.
 * `select_clients` selects either the clients or all other components. */
static void add_component_chart_rows(struct run_chart *chart, const struct world *world,
                                     bool select_clients)
{
    bool has_more = true;
    for (unsigned i = 0; has_more; i++) {
        has_more = false;
        for (uint32_t id = 0; (id = component_next(world, id, KIND_NONE)) != 0;) {
            const struct kind *kind = component_kind(world, id);
            const struct over_time *rows = kind->over_time;
            unsigned count = 0;
            while (rows && count <= i && rows[count].metric)
                count++;
            if (count <= i || (kind->role == ROLE_USER) != select_clients)
                continue;
            if (chart->row_count == CHART_ROWS)
                return;
            add_component_chart_row(chart, component_at(world, id)->name, &rows[i]);
            has_more = true;
        }
    }
}

static void rows_choose(struct run_chart *chart, struct session *session)
{
    const struct world *world = session_variant(session, 0)->world;
    while (chart->watched_count < session_watched(session) && chart->row_count < CHART_ROWS &&
           chart->row_count == chart->watched_count)
        add_watched_row(chart, session_watched_name(session, chart->watched_count++));
    if (chart->row_count)
        return;
    add_component_chart_rows(chart, world, true);
    add_component_chart_rows(chart, world, false);
}

/* --- Sampling values -------------------------------------------------------------------------- */

static enum unit display_unit(enum unit unit)
{
    return unit == UNIT_REDIS || unit == UNIT_JVM ? UNIT_SIZE : unit;
}

/* Returns false if the component does not currently exist or has no value. */
static bool row_read(struct run_chart *chart, struct chart_row *row, struct world *world,
                     int64_t *sum)
{
    bool has_value = false;
    *sum = 0;
    for (unsigned i = 0; i < 2 && row->metrics[i][0]; i++) {
        struct metric_ref reference;
        struct error error;
        struct value value;
        if (!world_metric(world, row->metrics[i], &reference, &error))
            continue;
        const struct metric *metric = world_metric_row(world, reference);
        if (!row->is_resolved) {
            row->is_rate = !chart->watched_count && metric->type == METRIC_COUNTER;
            row->unit = row->is_rate ? UNIT_PER_SECOND : display_unit(metric->unit);
            row->sense = metric->sense;
            row->description = !chart->watched_count            ? NULL
                               : chart->language == LANGUAGE_KO ? metric->ko
                                                                : metric->en;
            row->is_resolved = true;
        }
        if (row->unit == UNIT_TEXT || row->unit == UNIT_CHOICE ||
            !world_read(world, reference, &value))
            continue;
        *sum += value.number;
        has_value = true;
    }
    return has_value;
}

/* Computes a counter's rate over the last second. Returns false if less than 0.1 s has passed
 * since the previous rate sample, or if there is less than 0.5 s of history. */
static bool rate_compute(struct chart_track *track, uint64_t now_ns, int64_t count, int64_t *rate)
{
    uint32_t last = (track->rate_sample_count + CHART_RATE_SAMPLES - 1) % CHART_RATE_SAMPLES;
    if (track->rate_sample_count && now_ns < track->times_ns[last] + SECOND_NS / 10)
        return false;
    if (track->rate_sample_count &&
        count < track->counts[last]) /* The counter was reset by a restart. */
        memset(track->counts, 0, sizeof track->counts);
    uint32_t at = track->rate_sample_count++ % CHART_RATE_SAMPLES;
    track->counts[at] = count;
    track->times_ns[at] = now_ns;
    uint32_t first = track->rate_sample_count > CHART_RATE_SAMPLES
                         ? track->rate_sample_count % CHART_RATE_SAMPLES
                         : 0;
    uint64_t span_ns = now_ns - track->times_ns[first];
    if (span_ns < SECOND_NS / 2)
        return false;
    double per_second =
        (double)(count - track->counts[first]) * (double)SECOND_NS / (double)span_ns;
    *rate = (int64_t)(per_second + 0.5);
    return true;
}

static struct chart_track *track_open(void)
{
    struct chart_track *track = calloc(1, sizeof *track);
    for (uint32_t i = 0; track && i < CHART_SLOTS; i++)
        track->slots[i] = SLOT_EMPTY;
    return track;
}

static void slot_add(struct slot *slot, int64_t value)
{
    if (slot->min > slot->max)
        *slot = (struct slot){value, value};
    slot->min = value < slot->min ? value : slot->min;
    slot->max = value > slot->max ? value : slot->max;
}

static void track_sample(struct run_chart *chart, struct chart_track **track, struct chart_row *row,
                         struct world *world)
{
    int64_t value;
    bool has_value = row_read(chart, row, world, &value);
    if (!has_value && !*track)
        return;
    if (!*track && !(*track = track_open()))
        return;
    uint64_t now_ns = world->now_ns;
    struct slot *slot = &(*track)->slots[now_ns ? (now_ns - 1) / chart->width_ns : 0];
    if (!has_value) {
        if (slot->min > slot->max)
            *slot = SLOT_NO_VALUE;
        (*track)->rate_sample_count = 0;
        return;
    }
    if (!row->is_rate || rate_compute(*track, now_ns, value, &value))
        slot_add(slot, value);
}

/* --- Downsampling long runs ------------------------------------------------------------------- */

static void track_widen(struct chart_track *track)
{
    for (uint32_t i = 0; track && i < CHART_SLOTS; i++) {
        struct slot merged = SLOT_EMPTY;
        for (uint32_t k = 2 * i; k < 2 * i + 2 && k < CHART_SLOTS; k++) {
            const struct slot *slot = &track->slots[k];
            if (slot->min <= slot->max) {
                slot_add(&merged, slot->min);
                slot_add(&merged, slot->max);
            } else if (merged.min > merged.max && slot->max == 0) {
                merged = SLOT_NO_VALUE;
            }
        }
        track->slots[i] = merged;
    }
}

/* Merges each pair of slots and doubles the sampling interval, up to its maximum. */
static void double_slot_width(struct run_chart *chart, struct session *session)
{
    for (uint32_t i = 0; i < CHART_ROWS; i++) {
        track_widen(chart->base[i]);
        for (uint32_t lane = 0; lane < VARIANTS_MAX; lane++)
            track_widen(chart->lanes[lane][i]);
    }
    chart->width_ns *= 2;
    if (!chart->has_shared_interval)
        session_sample_each(session, chart->width_ns < RUN_CHART_MAX_STEP_NS
                                         ? chart->width_ns
                                         : RUN_CHART_MAX_STEP_NS);
}

/* --- Variants --------------------------------------------------------------------------------- */

/* A variant starts with a copy of the samples from before the fork. */
static void lane_open(struct run_chart *chart)
{
    struct chart_track **lane = chart->lanes[chart->lane_count++];
    for (uint32_t i = 0; i < CHART_ROWS; i++)
        if (chart->base[i] && (lane[i] = malloc(sizeof *lane[i])))
            memcpy(lane[i], chart->base[i], sizeof *lane[i]);
}

/* Ends a fork. The chart continues from the one remaining variant, or otherwise from the samples
 * before the fork. */
static void lanes_join(struct run_chart *chart)
{
    if (chart->lane_count == 1) {
        tracks_free(chart->base);
        memcpy(chart->base, chart->lanes[0], sizeof chart->base);
        memset(chart->lanes[0], 0, sizeof chart->lanes[0]);
    }
    for (uint32_t i = 0; i < chart->lane_count; i++)
        tracks_free(chart->lanes[i]);
    chart->lane_count = 0;
    for (uint32_t i = 0; i < chart->mark_count; i++)
        chart->marks[i].variants = 0;
}

void run_chart_on_variant_closed(struct run_chart *chart, int variant)
{
    uint32_t from = (uint32_t)variant;
    chart_marks_remove_variant(chart, variant);
    if (from >= chart->lane_count)
        return;
    tracks_free(chart->lanes[from]);
    chart->lane_count--;
    memmove(chart->lanes[from], chart->lanes[from + 1],
            (chart->lane_count - from) * sizeof *chart->lanes);
    memset(chart->lanes[chart->lane_count], 0, sizeof *chart->lanes);
}

/* --- Session callbacks ------------------------------------------------------------------------ */

void run_chart_sample(struct run_chart *chart, struct session *session)
{
    bool forked = session_forked(session);
    if (!forked && chart->lane_count)
        lanes_join(chart);
    while (forked && chart->lane_count < session_variants(session))
        lane_open(chart);
    while (session_now(session) > chart->width_ns * CHART_SLOTS)
        double_slot_width(chart, session);
    rows_choose(chart, session);
    for (uint32_t i = 0; i < session_variants(session); i++) {
        const struct variant *variant = session_variant(session, i);
        for (uint32_t row = 0; row < chart->row_count; row++) {
            const char *only_variant = chart->rows[row].only_variant;
            if (!only_variant[0] || strcmp(only_variant, variant->name) == 0)
                track_sample(chart, forked ? &chart->lanes[i][row] : &chart->base[row],
                             &chart->rows[row], variant->world);
        }
    }
}

/* Discards the samples after `now_ns`. The slot that contains that time is discarded entirely,
 * which loses less than a pixel. */
static void tracks_truncate(const struct run_chart *chart, struct chart_track **tracks,
                            uint64_t now_ns)
{
    uint64_t kept_slots = now_ns / chart->width_ns;
    for (uint32_t i = 0; i < CHART_ROWS; i++) {
        if (!tracks[i])
            continue;
        tracks[i]->rate_sample_count = 0;
        for (uint64_t k = kept_slots; k < CHART_SLOTS; k++)
            tracks[i]->slots[k] = SLOT_EMPTY;
    }
}

void run_chart_on_rewind(struct run_chart *chart, int variant, const struct world *world)
{
    if (variant < 0 && chart->lane_count)
        lanes_join(chart);
    if (variant < 0)
        tracks_truncate(chart, chart->base, world->now_ns);
    else if ((uint32_t)variant < chart->lane_count)
        tracks_truncate(chart, chart->lanes[variant], world->now_ns);
    chart_marks_rewind(chart, world);
}
