/* Implements the logic of the screen for the user's real app. See serving.h. */
#include "lab/screens/serve/serving.h"

#include <stdio.h>
#include <string.h>

#include "lab/app/clock/drive.h"
#include "lab/app/snapshot/snapshot.h"
#include "lab/screens/serve/screen.h"
#include "lab/serve/serve.h"
#include "sim/machine/machine.h"
#include "sim/redis/store.h"
#include "lab/base/words/verb_words.h"
#include "lab/session/language/script.h"

/* --- The app and its keys --------------------------------------------------------------------- */

uint32_t serving_app(const struct model *model)
{
    return model->session ? external_app_find(model_world(model)) : 0;
}

const struct part *serving_store(const struct model *model)
{
    const struct part *app = look_part_id(&model->look, serving_app(model));
    const struct part *to = app ? look_part_id(&model->look, app->to) : NULL;
    for (uint32_t i = 0; i < model->look.part_count && !to; i++)
        if (model->look.parts[i].kind == KIND_STORE)
            to = &model->look.parts[i];
    return to;
}

enum serving_stage serving_stage(const struct model *model)
{
    uint32_t app = serving_app(model);
    const struct part *store = serving_store(model);
    if (!app || !store)
        return SERVING_WAITS;
    if (!store->up || store->paused || look_number(&model->look, store, "loading") ||
        external_app_connect_result(model_world(model), app, store->id) != APP_CONNECT_ACCEPTED)
        return SERVING_BROKEN;
    if (!external_app_logged_command(model_world(model), app, 0,
                                     &(struct external_app_logged_command){0}))
        return SERVING_WAITS;
    return serving_of(model)->pulled_ns ? SERVING_RECOVERED : SERVING_RUNS;
}

static void keys_since(const struct model *model, uint64_t since_ns, struct served_keys *keys)
{
    uint32_t app = serving_app(model);
    memset(keys, 0, sizeof *keys);
    if (!app)
        return;
    keys->counts =
        external_app_keys_since(model_world(model), app, since_ns, keys->rows, SERVING_KEYS);
    /* Deleted keys that may reappear are listed last. */
    keys->count = keys->counts.all + keys->counts.back;
    keys->count = keys->count < SERVING_KEYS ? keys->count : SERVING_KEYS;
}

/* After a fault, only that fault's losses count, not those of earlier faults. Esc dismisses the
 * list. */
void serving_keys(const struct model *model, struct served_keys *keys)
{
    uint64_t pulled_ns = serving_of(model)->pulled_ns;
    uint64_t seen_ns = serving_of(model)->seen_ns;
    if (seen_ns > model->look.now_ns) /* The clock was rewound. */
        seen_ns = 0;
    keys_since(model, pulled_ns ? pulled_ns - 1 : seen_ns, keys);
}

uint32_t serving_at_stake(const struct model *model)
{
    struct served_keys keys;
    keys_since(model, session_now(model->session), &keys);
    return keys.counts.all;
}

/* The fault keys act on the selection, which starts as the Redis that the app uses. */
void serving_show(struct model *model, uint64_t unused)
{
    const struct part *store = serving_store(model);
    (void)unused;
    if (store)
        snprintf(model->selected, sizeof model->selected, "%s", store->name);
    model->row = 0;
    model_show(model, PLACE_SERVED);
}

bool serving_open(struct model *model, const struct part *part)
{
    if (part->kind != KIND_GUEST)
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

void serving_step(struct model *model, int by)
{
    struct served_keys keys;
    serving_keys(model, &keys);
    model->row = step_within(model->row, by, keys.count ? keys.count - 1 : 0);
}

bool serving_handle_command(struct model *model, const char *line)
{
    if (strcmp(line, "serve") != 0)
        return false;
    const char *why_not = serve_unavailable_reason(model->language);
    if (!why_not && !model->hear)
        why_not =
            tr(model->language, "Ports can only be opened in the sandbox or with `outage serve`.",
               "포트는 샌드박스나 `outage serve`에서만 열 수 있습니다.");
    if (why_not)
        model_tell(model, "%s", why_not);
    serving_of(model)->wanted = !why_not && !model->ports_open;
    return true;
}

/* --- Faults ----------------------------------------------------------------------------------- */

/* Returns whether the line is a fault that interrupts the app's requests and may lose keys. A
 * full disk loses none, so it does not count. */
static bool is_fault(const char *line)
{
    struct script_line parsed;
    return script_parse_line(&parsed, line) &&
           verb_has(command_word(&parsed.whole, 0), VERB_INTERRUPTS);
}

bool serving_intercept_fault(struct model *model, const char *line)
{
    struct serving *serving = serving_of(model);
    if (serving->guessed || !serving_app(model) || !is_fault(line))
        return false;
    if (serving_at_stake(model) == 0)
        return false;
    snprintf(serving->line, sizeof serving->line, "%s", line);
    field_set(&model->field, "");
    if (model->screen != PLACE_SERVED)
        model_show(model, PLACE_SERVED);
    model->asking = FIELD_FAULT_GUESS;
    return true;
}

void serving_after_command(struct model *model, const char *line)
{
    if (line_is_command(line, "again")) /* The guess was about the first run. */
        serving_of(model)->skipped = true;
    if (!serving_app(model) || !is_fault(line))
        return;
    struct serving *serving = serving_of(model);
    struct served_keys keys;
    uint64_t now_ns = session_now(model->session);
    keys_since(model, now_ns, &keys);
    serving->keys = keys.counts.all;
    serving->faults += serving->guessed;
    serving->pulled_ns = now_ns + 1;
    /* Without data there is no result.  "Nothing was lost" would seem to cover later writes. */
    if (!keys.counts.all && !keys.counts.undelete) {
        serving->pulled_ns = 0;
        serving->seen_ns = now_ns;
    }
    model->row = 0;
}

/* --- Suggested actions ------------------------------------------------------------------------ */

static void row_add(const struct model *model, struct panel_row *rows, unsigned *count,
                    const char *verb, const char *name)
{
    const char *words = word_verb(model->language, verb);
    if (*count == PANEL_MAX || !verb_find(verb))
        return;
    struct panel_row *row = &rows[(*count)++];
    snprintf(row->words, sizeof row->words, "%s", words ? words : verb);
    snprintf(row->line, sizeof row->line, "%s %s", verb, name);
}

static void add_rerun_row(struct panel_row *rows, unsigned *count, const char *label,
                          const char *store, const char *change)
{
    struct panel_row *row = &rows[(*count)++];
    snprintf(row->words, sizeof row->words, "%s", label);
    snprintf(row->line, sizeof row->line, "again set %s %s", store, change);
}

/* With appendfsync always, there is no safer AOF setting left to try. */
bool serving_offers_rerun(const struct model *model)
{
    if (serving_stage(model) != SERVING_RECOVERED)
        return false;
    const struct world *world = model_world(model);
    const struct part *store = serving_store(model);
    return store->kind == KIND_STORE &&
           (!parameter_get(world, store->id, STORE_APPENDONLY) ||
            parameter_get(world, store->id, STORE_APPENDFSYNC) != FSYNC_ALWAYS);
}

unsigned serving_panel(const struct model *model, struct panel_row rows[PANEL_MAX])
{
    const struct part *store = serving_store(model);
    const struct part *machine = store ? look_part_id(&model->look, store->machine) : NULL;
    unsigned count = 0;
    if (!machine)
        return 0;
    if (!machine->up) {
        row_add(model, rows, &count, "power-on", machine->name);
    } else if (!store->up) {
        row_add(model, rows, &count, "start", store->name);
    } else if (store->paused) {
        row_add(model, rows, &count, "resume", store->name);
    } else if (serving_offers_rerun(model)) {
        if (!parameter_get(model_world(model), store->id, STORE_APPENDONLY))
            add_rerun_row(rows, &count, tr(model->language, "Rerun with AOF", "AOF로 재실행"),
                          store->name, "appendonly=yes");
        add_rerun_row(rows, &count,
                      tr(model->language, "Rerun with AOF + appendfsync always",
                         "AOF + appendfsync always로 재실행"),
                      store->name, "appendonly=yes appendfsync=always");
    } else {
        row_add(model, rows, &count, "kill", store->name);
        row_add(model, rows, &count, "power-cut", machine->name);
        row_add(model, rows, &count, "pause", store->name);
        const struct machine_state *state = component_state(model_world(model), machine->id);
        row_add(model, rows, &count, state->disk_filled ? "free-disk" : "fill-disk", machine->name);
    }
    return count;
}
