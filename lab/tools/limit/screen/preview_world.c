/* Runs the world that the capacity search shows in its picture. See preview_world.h. */
#include "lab/tools/limit/screen/preview_world.h"

#include <stdlib.h>
#include <string.h>

#include "lab/app/clock/task.h"
#include "lab/world_edit/plan.h"
#include "lab/session/snapshot/metric_history.h"

#define SCRIPT_BYTES (1u << 20)
#define PREVIEW_WARM_UP_NS                                                                         \
    (2 * SECOND_NS) /* Rates cover the last second, so the world warms up.                         \
                     */
/* The run is limited, because an overloaded world grows without bound. */
#define PREVIEW_MAX_RUN_NS (60 * SECOND_NS)

static bool never_hidden(void *, const char *)
{
    return false;
}

static void take_preview_snapshot(struct preview_world *preview)
{
    look_take(&preview->snapshot, session_variant(preview->session, 0)->world, never_hidden, NULL);
    preview->ready = true;
}

static void on_sample(void *user, struct session *session)
{
    metric_history_sample(&((struct preview_world *)user)->snapshot.tracks,
                          session_variant(session, 0)->world);
}

static struct session *open_preview_session(struct preview_world *preview,
                                            const struct limit_search *search,
                                            const struct limit_changes *fix)
{
    const struct session_options options = {.sample_ns = LOOK_SAMPLE_NS,
                                            .output = {.user = preview, .sample = on_sample}};
    struct error error;
    struct text script = {malloc(SCRIPT_BYTES), SCRIPT_BYTES, 0, false};
    if (!script.at)
        return NULL;
    text_clear(&script);
    limit_append_script(&script, search, preview->load, 0);
    for (uint32_t i = 0; fix && i < fix->count; i++) {
        text_printf(&script, "set %s", fix->list[i].component);
        pair_append(&script, fix->list[i].key, fix->list[i].value);
        text_add_char(&script, '\n');
    }
    struct session *session =
        script.cut ? NULL : session_open(script.at, script.used, &options, &error);
    free(script.at);
    if (session && session_build(session) == SESSION_FAILED) {
        session_close(session);
        return NULL;
    }
    return session;
}

/* Returns how long the client's users take to connect. */
static uint64_t connect_duration_ns(struct session *session, const char *client)
{
    struct look *snapshot = calloc(1, sizeof *snapshot);
    if (!snapshot)
        return 0;
    look_take(snapshot, session_variant(session, 0)->world, never_hidden, NULL);
    const struct part *component = look_part(snapshot, client);
    uint64_t rate = component && component->stays
                        ? look_setting(snapshot, component, "connect_rate") / RATE_ONE
                        : 0;
    uint64_t seconds = rate ? look_setting(snapshot, component, "connections") / rate : 0;
    look_release(snapshot);
    free(snapshot);
    return seconds * SECOND_NS;
}

void preview_world_open(struct preview_world *preview, const struct limit_search *search,
                        uint64_t load, const struct limit_changes *fix)
{
    if (load == preview->load)
        return;
    preview_world_close(preview);
    preview->load = load;
    preview->session = load ? open_preview_session(preview, search, fix) : NULL;
    if (!preview->session)
        return;
    preview->target_ns =
        PREVIEW_WARM_UP_NS +
        connect_duration_ns(preview->session, limit_result(search)->load_setting.component);
    preview->end_ns = preview->target_ns + PREVIEW_MAX_RUN_NS;
}

void preview_world_close(struct preview_world *preview)
{
    session_close(preview->session);
    look_release(&preview->snapshot);
    memset(preview, 0, sizeof *preview);
}

bool preview_world_is_running(const struct preview_world *preview)
{
    return preview->session && session_now(preview->session) < preview->end_ns;
}

bool preview_world_tick(struct preview_world *preview, uint64_t elapsed_ns)
{
    if (!preview_world_is_running(preview))
        return false;
    uint64_t now_ns = session_now(preview->session), next_ns = now_ns + elapsed_ns;
    if (next_ns > preview->target_ns)
        preview->target_ns = next_ns < preview->end_ns ? next_ns : preview->end_ns;
    preview->since_beat_ns += elapsed_ns;
    if (preview->since_beat_ns < SECOND_NS / BEATS_PER_SECOND)
        return false;
    preview->since_beat_ns = 0;
    if (++preview->beat % (BEATS_PER_SECOND / DRAWS_PER_SECOND) == 0 && preview->ready)
        take_preview_snapshot(preview);
    return true;
}

bool preview_world_work(struct preview_world *preview)
{
    if (!preview_world_is_running(preview) || session_now(preview->session) >= preview->target_ns)
        return false;
    session_advance(preview->session, preview->target_ns, TASK_EVENTS);
    /* The session has failed, for example because the world reached a size limit. */
    if (session_state(preview->session) == SESSION_FAILED)
        preview->end_ns = 0;
    bool warm = session_now(preview->session) >= preview->target_ns;
    if (!preview_world_is_running(preview) || (warm && !preview->ready))
        take_preview_snapshot(preview);
    return true;
}
