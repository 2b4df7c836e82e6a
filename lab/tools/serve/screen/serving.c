/* Implements the logic of the screen for the user's real app. See serving.h. */
#include "lab/tools/serve/screen/serving.h"

#include <stdio.h>
#include <string.h>

#include "lab/app/building/panel.h"
#include "lab/app/clock/drive.h"
#include "lab/app/snapshot/snapshot.h"
#include "lab/tools/serve/screen/screen.h"
#include "lab/tools/serve/serve.h"
#include "sim/machine/machine.h"
#include "sim/redis/store.h"
#include "lab/session/language/script.h"

/* --- The app and its keys --------------------------------------------------------------------- */

uint32_t serving_app(const struct model *model)
{
    return model->session ? external_app_find(model_world(model)) : 0;
}

const struct part *serving_redis(const struct model *model)
{
    const struct part *app = look_part_id(&model->look, serving_app(model));
    const struct part *target = app ? look_part_id(&model->look, app->to) : NULL;
    for (uint32_t i = 0; i < model->look.part_count && !target; i++)
        if (model->look.parts[i].kind == KIND_STORE)
            target = &model->look.parts[i];
    return target;
}

enum serving_stage serving_stage(const struct model *model)
{
    uint32_t app = serving_app(model);
    const struct part *redis = serving_redis(model);
    if (!app || !redis)
        return SERVING_WAITING;
    if (!redis->up || redis->paused || look_number(&model->look, redis, "loading") ||
        external_app_connect_result(model_world(model), app, redis->id) != APP_CONNECT_ACCEPTED)
        return SERVING_DOWN;
    if (!external_app_logged_command(model_world(model), app, 0,
                                     &(struct external_app_logged_command){0}))
        return SERVING_WAITING;
    return serving_of(model)->fault_ns ? SERVING_RECOVERED : SERVING_RUNNING;
}

static void collect_keys_since(const struct model *model, uint64_t since_ns,
                               struct served_keys *keys)
{
    uint32_t app = serving_app(model);
    memset(keys, 0, sizeof *keys);
    if (!app)
        return;
    keys->counts =
        external_app_keys_since(model_world(model), app, since_ns, keys->rows, SERVING_KEYS);
    /* Deleted keys that may reappear are listed last. */
    keys->count = keys->counts.total + keys->counts.resurrected;
    keys->count = keys->count < SERVING_KEYS ? keys->count : SERVING_KEYS;
}

/* After a fault, only that fault's losses count, not those of earlier faults. Esc dismisses the
 * list. */
void serving_keys(const struct model *model, struct served_keys *keys)
{
    uint64_t fault_ns = serving_of(model)->fault_ns;
    uint64_t dismissed_ns = serving_of(model)->dismissed_ns;
    if (dismissed_ns > model->look.now_ns) /* The clock was rewound. */
        dismissed_ns = 0;
    collect_keys_since(model, fault_ns ? fault_ns - 1 : dismissed_ns, keys);
}

uint32_t serving_key_count(const struct model *model)
{
    struct served_keys keys;
    collect_keys_since(model, session_now(model->session), &keys);
    return keys.counts.total;
}

/* The fault keys act on the selection, which starts as the Redis that the app uses. */
void serving_show(struct model *model, uint64_t)
{
    const struct part *redis = serving_redis(model);
    if (redis)
        snprintf(model->selected, sizeof model->selected, "%s", redis->name);
    model->row = 0;
    model_show(model, PLACE_SERVED);
}

bool serving_open(struct model *model, const struct part *component)
{
    if (component->kind != KIND_GUEST)
        return false;
    serving_show(model, 0);
    return true;
}

void serving_begin(struct model *model)
{
    model->ports_open = true;
    model_look(model);
    serving_show(model, 0);
    drive_play(model, true);
}

void serving_reset(struct model *model)
{
    if (model->ports_open && model->stop_serving)
        model->stop_serving(model->host);
    model->ports_open = false;
    memset(serving_of(model), 0, sizeof *serving_of(model));
}

void serving_step(struct model *model, int delta)
{
    struct served_keys keys;
    serving_keys(model, &keys);
    model->row = step_within(model->row, delta, keys.count ? keys.count - 1 : 0);
}

bool serving_handle_command(struct model *model, const char *line)
{
    if (strcmp(line, "serve") != 0)
        return false;
    const char *reason = serve_unavailable_reason(model->language);
    if (!reason && !model->hear)
        reason =
            tr(model->language, "Ports can only be opened in the sandbox or with `outage serve`.",
               "포트는 샌드박스나 `outage serve`에서만 열 수 있습니다.");
    if (reason)
        model_tell(model, "%s", reason);
    serving_of(model)->wanted = !reason && !model->ports_open;
    return true;
}

/* --- Faults ----------------------------------------------------------------------------------- */

/* Returns whether the line is a fault that interrupts the app's requests and may lose keys. A
 * full disk loses none, so it does not count. */
static bool is_fault(const char *line)
{
    struct script_line parsed;
    return script_parse_line(&parsed, line) &&
           verb_has_flags(command_word(&parsed.whole, 0), VERB_INTERRUPTS);
}

bool serving_intercept_fault(struct model *model, const char *line)
{
    struct serving *serving = serving_of(model);
    if (serving->guessed || !serving_app(model) || !is_fault(line))
        return false;
    if (serving_key_count(model) == 0)
        return false;
    snprintf(serving->pending_fault, sizeof serving->pending_fault, "%s", line);
    field_set(&model->field, "");
    if (model->screen != PLACE_SERVED)
        model_show(model, PLACE_SERVED);
    model->asking = FIELD_FAULT_GUESS;
    return true;
}

void serving_after_command(struct model *model, const char *line)
{
    if (line_is_command(line, "again")) /* The guess was about the first run. */
        serving_of(model)->guess_skipped = true;
    if (!serving_app(model) || !is_fault(line))
        return;
    struct serving *serving = serving_of(model);
    struct served_keys keys;
    uint64_t now_ns = session_now(model->session);
    collect_keys_since(model, now_ns, &keys);
    serving->keys_before_fault = keys.counts.total;
    serving->fault_count += serving->guessed;
    serving->fault_ns = now_ns + 1;
    /* Without data there is no result.  "Nothing was lost" would seem to cover later writes. */
    if (!keys.counts.total && !keys.counts.deletes_at_risk) {
        serving->fault_ns = 0;
        serving->dismissed_ns = now_ns;
    }
    model->row = 0;
}

/* --- Suggested actions ------------------------------------------------------------------------ */

static void add_rerun_row(struct panel_row *rows, unsigned *count, const char *label,
                          const char *redis, const char *change)
{
    struct panel_row *row = &rows[(*count)++];
    snprintf(row->words, sizeof row->words, "%s", label);
    snprintf(row->line, sizeof row->line, "again set %s %s", redis, change);
}

/* With appendfsync always, there is no safer AOF setting left to try. */
bool serving_can_rerun(const struct model *model)
{
    if (serving_stage(model) != SERVING_RECOVERED)
        return false;
    const struct world *world = model_world(model);
    const struct part *redis = serving_redis(model);
    return redis->kind == KIND_STORE &&
           (!parameter_get(world, redis->id, STORE_APPENDONLY) ||
            parameter_get(world, redis->id, STORE_APPENDFSYNC) != FSYNC_ALWAYS);
}

unsigned serving_panel(const struct model *model, struct panel_row rows[PANEL_MAX])
{
    const struct part *redis = serving_redis(model);
    const struct part *machine = redis ? look_part_id(&model->look, redis->machine) : NULL;
    unsigned count = 0;
    if (!machine)
        return 0;
    if (!machine->up) {
        panel_add_row(model, rows, &count,
                      look_is_booting(&model->look, machine) ? "power-cut" : "power-on",
                      machine->name);
    } else if (!redis->up) {
        panel_add_row(model, rows, &count, "start", redis->name);
    } else if (redis->paused) {
        panel_add_row(model, rows, &count, "resume", redis->name);
    } else if (serving_can_rerun(model)) {
        if (!parameter_get(model_world(model), redis->id, STORE_APPENDONLY))
            add_rerun_row(rows, &count, tr(model->language, "Rerun with AOF", "AOF로 재실행"),
                          redis->name, "appendonly=yes");
        add_rerun_row(rows, &count,
                      tr(model->language, "Rerun with AOF + appendfsync always",
                         "AOF + appendfsync always로 재실행"),
                      redis->name, "appendonly=yes appendfsync=always");
    } else {
        panel_add_row(model, rows, &count, "kill", redis->name);
        panel_add_row(model, rows, &count, "power-cut", machine->name);
        panel_add_row(model, rows, &count, "pause", redis->name);
        const struct machine_state *state = component_state(model_world(model), machine->id);
        panel_add_row(model, rows, &count, state->disk_filled ? "free-disk" : "fill-disk",
                      machine->name);
    }
    return count;
}
