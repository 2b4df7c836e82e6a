/* Runs the world that the capacity search shows in its picture. See preview_world.h. */
#include "lab/screens/limit/preview_world.h"

#include <stdlib.h>
#include <string.h>

#include "lab/app/clock/task.h"
#include "lab/world_edit/plan.h"
#include "lab/session/snapshot/metric_history.h"

#define SCRIPT_BYTES (1u << 20)
#define PREVIEW_WARM_UP_NS                                                                         \
    (2 * SECOND_NS) /* Rates cover the last second, so the world warms up. */
/* The run is limited, because an overloaded world grows without bound. */
#define PREVIEW_MAX_RUN_NS (60 * SECOND_NS)

static bool hides_nothing(void *user, const char *metric)
{
    (void)user;
    (void)metric;
    return false;
}

static void take_preview_snapshot(struct preview_world *preview)
{
    look_take(&preview->look, session_variant(preview->session, 0)->world, hides_nothing, NULL);
    preview->ready = true;
}

static void on_sample(void *user, struct session *session)
{
    metric_history_sample(&((struct preview_world *)user)->look.tracks,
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
    limit_script_add(&script, search, preview->load, 0);
    for (uint32_t i = 0; fix && i < fix->count; i++) {
        text_printf(&script, "set %s", fix->list[i].part);
        pair_add(&script, fix->list[i].key, fix->list[i].value);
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
static uint64_t connecting_ns(struct session *session, const char *client)
{
    struct look *look = calloc(1, sizeof *look);
    if (!look)
        return 0;
    look_take(look, session_variant(session, 0)->world, hides_nothing, NULL);
    const struct part *part = look_part(look, client);
    uint64_t rate = part && part->stays ? look_setting(look, part, "connect_rate") / RATE_ONE : 0;
    uint64_t seconds = rate ? look_setting(look, part, "connections") / rate : 0;
    look_release(look);
    free(look);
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
    preview->goal_ns =
        PREVIEW_WARM_UP_NS + connecting_ns(preview->session, limit_result(search)->raised.part);
    preview->end_ns = preview->goal_ns + PREVIEW_MAX_RUN_NS;
}

void preview_world_close(struct preview_world *preview)
{
    session_close(preview->session);
    look_release(&preview->look);
    memset(preview, 0, sizeof *preview);
}

bool preview_world_runs(const struct preview_world *preview)
{
    return preview->session && session_now(preview->session) < preview->end_ns;
}

bool preview_world_time(struct preview_world *preview, uint64_t elapsed_ns)
{
    if (!preview_world_runs(preview))
        return false;
    uint64_t now_ns = session_now(preview->session), next_ns = now_ns + elapsed_ns;
    if (next_ns > preview->goal_ns)
        preview->goal_ns = next_ns < preview->end_ns ? next_ns : preview->end_ns;
    preview->since_ns += elapsed_ns;
    if (preview->since_ns < SECOND_NS / BEATS_PER_SECOND)
        return false;
    preview->since_ns = 0;
    if (++preview->beat % (BEATS_PER_SECOND / DRAWS_PER_SECOND) == 0 && preview->ready)
        take_preview_snapshot(preview);
    return true;
}

bool preview_world_work(struct preview_world *preview)
{
    if (!preview_world_runs(preview) || session_now(preview->session) >= preview->goal_ns)
        return false;
    session_advance(preview->session, preview->goal_ns, TASK_EVENTS);
    /* The session has failed, for example because the world reached a size limit. */
    if (session_state(preview->session) == SESSION_FAILED)
        preview->end_ns = 0;
    bool warm = session_now(preview->session) >= preview->goal_ns;
    if (!preview_world_runs(preview) || (warm && !preview->ready))
        take_preview_snapshot(preview);
    return true;
}
