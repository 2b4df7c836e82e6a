/* Runs the world that the capacity search shows in its picture. See preview_world.h. */
#include "lab/screens/limit/preview_world.h"

#include <stdlib.h>
#include <string.h>

#include "lab/app/clock/task.h"
#include "lab/world_edit/plan.h"
#include "lab/session/snapshot/metric_history.h"

#define SCRIPT_BYTES (1u << 20)
#define WARM_NS      (2 * SECOND_NS) /* Warm-up time, because rates cover the last second. */
/* The run is limited, because an overloaded world grows without bound. */
#define RUNS_NS (60 * SECOND_NS)

static bool hides_nothing(void *user, const char *metric)
{
    (void)user;
    (void)metric;
    return false;
}

static void look_now(struct preview_world *specimen)
{
    look_take(&specimen->look, session_variant(specimen->session, 0)->world, hides_nothing, NULL);
    specimen->ready = true;
}

static void on_sample(void *user, struct session *session)
{
    metric_history_sample(&((struct preview_world *)user)->look.tracks,
                          session_variant(session, 0)->world);
}

static struct session *session_at(struct preview_world *specimen, const struct limit_search *search,
                                  const struct limit_changes *fix)
{
    const struct session_options options = {.sample_ns = LOOK_SAMPLE_NS,
                                            .output = {.user = specimen, .sample = on_sample}};
    struct error error;
    struct text script = {malloc(SCRIPT_BYTES), SCRIPT_BYTES, 0, false};
    if (!script.at)
        return NULL;
    text_clear(&script);
    limit_script_add(&script, search, specimen->load, 0);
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

void preview_world_open(struct preview_world *specimen, const struct limit_search *search,
                        uint64_t load, const struct limit_changes *fix)
{
    if (load == specimen->load)
        return;
    preview_world_close(specimen);
    specimen->load = load;
    specimen->session = load ? session_at(specimen, search, fix) : NULL;
    if (!specimen->session)
        return;
    specimen->goal_ns =
        WARM_NS + connecting_ns(specimen->session, limit_result(search)->raised.part);
    specimen->end_ns = specimen->goal_ns + RUNS_NS;
}

void preview_world_close(struct preview_world *specimen)
{
    session_close(specimen->session);
    look_release(&specimen->look);
    memset(specimen, 0, sizeof *specimen);
}

bool preview_world_runs(const struct preview_world *specimen)
{
    return specimen->session && session_now(specimen->session) < specimen->end_ns;
}

bool preview_world_time(struct preview_world *specimen, uint64_t elapsed_ns)
{
    if (!preview_world_runs(specimen))
        return false;
    uint64_t now_ns = session_now(specimen->session), next_ns = now_ns + elapsed_ns;
    if (next_ns > specimen->goal_ns)
        specimen->goal_ns = next_ns < specimen->end_ns ? next_ns : specimen->end_ns;
    specimen->since_ns += elapsed_ns;
    if (specimen->since_ns < SECOND_NS / BEATS_PER_SECOND)
        return false;
    specimen->since_ns = 0;
    if (++specimen->beat % (BEATS_PER_SECOND / DRAWS_PER_SECOND) == 0 && specimen->ready)
        look_now(specimen);
    return true;
}

bool preview_world_work(struct preview_world *specimen)
{
    if (!preview_world_runs(specimen) || session_now(specimen->session) >= specimen->goal_ns)
        return false;
    session_advance(specimen->session, specimen->goal_ns, TASK_EVENTS);
    /* The session has failed, for example because the world reached a size limit. */
    if (session_state(specimen->session) == SESSION_FAILED)
        specimen->end_ns = 0;
    bool warm = session_now(specimen->session) >= specimen->goal_ns;
    if (!preview_world_runs(specimen) || (warm && !specimen->ready))
        look_now(specimen);
    return true;
}
