/* Reads what a drill's picture shows from the world, without changing it. See scene.h. */
#include "lab/modes/on_call/drill/scene.h"

#include <string.h>

#include "sim/redis/cluster_view.h"
#include "sim/redis/config_file.h"
#include "sim/redis/persistence/aof_files.h"
#include "sim/redis/persistence/data_files.h"
#include "sim/redis/replication/repl.h"
#include "sim/redis/store.h"
#include "sim/sentinel/sentinel.h"

#define SCENE_MIN_KEY_SCALE 1200

/* The scale changes rarely, because the dots would otherwise become fewer while keys arrive. */
static void scene_fit_scale(struct drill_scene *scene, int64_t keys)
{
    while (scene->key_scale < keys)
        scene->key_scale *= 2;
}

void scene_append_keys(struct text *to, int64_t keys, enum language language)
{
    const char *english =
        keys == 1 ? UI_STRONG("%s") UI_MUTED(" key") : UI_STRONG("%s") UI_MUTED(" keys");
    text_printf(to, tr(language, english, UI_MUTED("키 ") UI_STRONG("%s") UI_MUTED("개")),
                GROUPED((uint64_t)keys));
}

const char *scene_get_role(const struct scene_host *host, enum language language)
{
    if (!host->has_power || (!host->is_up && host->is_member))
        return tr(language, UI_BAD_BOLD("DOWN"), UI_BAD_BOLD("다운"));
    if (!host->is_up)
        return tr(language, UI_WARN_BOLD("stopped"), UI_WARN_BOLD("중지됨"));
    return host->master ? tr(language, UI_MUTED("replica"), UI_MUTED("레플리카"))
                        : tr(language, UI_STRONG("master"), UI_STRONG("마스터"));
}

/* Returns the first component of the kind on the machine, or 0. */
static uint32_t scene_find_process(const struct world *world, uint32_t machine, enum kind_id kind)
{
    uint32_t id = component_next(world, 0, kind);
    while (id && component_at(world, id)->machine != machine)
        id = component_next(world, id, kind);
    return id;
}

static const char *scene_get_host_name(const struct world *world, uint32_t id)
{
    return id ? component_at(world, component_at(world, id)->machine)->name : "";
}

static struct scene_host *scene_find_host(struct drill_scene *scene, uint32_t store)
{
    for (int i = 0; store && i < scene->host_count; i++)
        if (scene->hosts[i].store == store)
            return &scene->hosts[i];
    return NULL;
}

static void scene_add_file(struct scene_host *host, const char *name, int64_t keys)
{
    struct scene_file *file = &host->files[host->file_count++];
    text_add(&TEXT(file->name), name);
    file->keys = keys;
}

/* A live AOF has what the memory has. Otherwise only its base states a number of keys. */
static int64_t scene_count_aof_keys(const struct scene_host *host, struct world *world)
{
    const uint64_t *mark = file_at(world, manifest_file(world, host->store))->mark;
    uint32_t base = file_find(world, host->store, AOF_BASE_NAME(mark));
    uint32_t increment = store_file(world, host->store, "aof");
    if (host->is_up && store_logged(world, host->store, false))
        return host->keys;
    if (!base || (increment && file_at(world, increment)->length))
        return SCENE_FILE_UNUSED;
    return (int64_t)file_at(world, base)->mark[SNAPSHOT_KEYS];
}

static void scene_read_files(struct scene_host *host, struct world *world)
{
    struct snapshot_summary dump = {0}, copy = machine_best_snapshot(world, host->machine);
    if (host->store)
        dump = store_dump_summary(world, host->store);
    if (host->is_up && metric_by_name(world, host->store, "aof_rewrite_in_progress"))
        scene_add_file(host, "appendonlydir", SCENE_FILE_WRITING);
    else if (host->store && manifest_file(world, host->store))
        scene_add_file(host, "appendonlydir", scene_count_aof_keys(host, world));
    if (host->is_up && metric_by_name(world, host->store, "rdb_bgsave_in_progress"))
        scene_add_file(host, "dump.rdb", SCENE_FILE_WRITING);
    else if (dump.file)
        scene_add_file(host, "dump.rdb", (int64_t)dump.keys);
    if (!copy.file || host->store)
        return;
    char path[256] = "";
    file_append_path(&TEXT(path), world, copy.file);
    const char *slash = strrchr(path, '/');
    scene_add_file(host, slash ? slash + 1 : path, (int64_t)copy.keys);
}

static void scene_read_server(struct drill_scene *scene, struct scene_host *host,
                              struct world *world)
{
    struct store_stream stream;
    uint32_t id = host->store;
    store_stream_read(world, id, &stream);
    host->is_up = component_at(world, id)->up;
    host->has_aof = parameter_get(world, id, STORE_APPENDONLY);
    host->file_has_aof = config_file_value(world, id, STORE_APPENDONLY);
    uint32_t file_master = config_file_master(world, id);
    text_add(&TEXT(host->file_master), scene_get_host_name(world, file_master));
    host->file_master_port = file_master ? component_port(world, file_master) : 0;
    if (is_cluster_node(world, id))
        host->is_member =
            host->is_up ? cluster_known_nodes(world, id) > 1 : cluster_count_listing(world, id) > 0;
    if (!host->is_up)
        return;
    host->master = scene_find_host(scene, stream.master);
    host->is_synced = stream.link_up;
    /* A master already lists a replica while it delays the snapshot. */
    host->is_syncing = stream.syncing || (stream.listed && component_at(world, stream.master)->up);
    host->keys = metric_by_name(world, id, "keys");
    if (scene->subject == SCENE_PERSISTENCE)
        host->at_risk = (int64_t)store_at_risk(world, id, STAGE_KILL);
    scene_fit_scale(scene, host->keys);
}

static void scene_read_sentinel(struct scene_sentinel *to, struct world *world, uint32_t id)
{
    static const char *const alarms[] = {
        [BELIEF_SDOWN] = "+sdown", [BELIEF_ODOWN] = "+odown", [BELIEF_FAILOVER] = "failover"};
    to->exists = id != 0;
    to->is_up = id && component_at(world, id)->up;
    if (!to->is_up)
        return;
    text_add(&TEXT(to->master), scene_get_host_name(world, sentinel_master(world, id)));
    if (sentinel_views(world, id))
        to->alarm = alarms[sentinel_view(world, id, sentinel_views(world, id) - 1).belief];
    to->peers = (unsigned)metric_by_name(world, id, "sentinels") - 1;
    to->quorum = (unsigned)parameter_get(world, id, SENTINEL_QUORUM);
    to->down_after_ms = parameter_get(world, id, SENTINEL_DOWN_AFTER);
}

static void scene_read_slots(struct drill_scene *scene, const struct world *world)
{
    struct cluster_master_info masters[SCENE_HOSTS];
    unsigned count = cluster_list_masters(world, masters, SCENE_HOSTS);
    for (unsigned i = 0; i < count && i < SCENE_HOSTS; i++) {
        struct scene_host *host = scene_find_host(scene, masters[i].node);
        if (host) {
            host->slots = masters[i].slots;
            host->is_serving = masters[i].serving;
        }
    }
}

/* The first client is the app, but the writes of all clients count. */
static void scene_read_clients(struct drill_scene *scene, struct world *world)
{
    uint32_t app = component_next(world, 0, KIND_CLIENT);
    if (!app)
        return;
    struct scene_host *target =
        scene_find_host(scene, component_find(world, parameter_text_by_name(world, app, "to")));
    if (target)
        target->has_app = true;
    for (uint32_t id = app; id; id = component_next(world, id, KIND_CLIENT))
        scene->written += metric_by_name(world, id, "acked");
    scene_fit_scale(scene, scene->written);
}

/* A host that runs nothing can only hold files, so a world that has one is about persistence. */
static void scene_list_hosts(struct drill_scene *scene, const struct world *world)
{
    bool has_file_host = false;
    uint32_t first = component_next(world, 0, KIND_STORE);
    if (first && is_cluster_node(world, first))
        scene->subject = SCENE_CLUSTER;
    else if (component_next(world, 0, KIND_SENTINEL))
        scene->subject = SCENE_SENTINEL;
    for (uint32_t id = component_next(world, 0, KIND_MACHINE);
         id && scene->host_count < SCENE_HOSTS; id = component_next(world, id, KIND_MACHINE)) {
        uint32_t store = scene_find_process(world, id, KIND_STORE);
        if (!store && !scene_find_process(world, id, KIND_SENTINEL) &&
            (scene->subject != SCENE_PERSISTENCE || scene_find_process(world, id, KIND_CLIENT)))
            continue;
        struct scene_host *host = &scene->hosts[scene->host_count++];
        *host = (struct scene_host){.machine = id, .store = store};
        host->has_power = component_at(world, id)->up;
        text_add(&TEXT(host->name), component_at(world, id)->name);
        has_file_host |= !store;
    }
    if (scene->subject == SCENE_PERSISTENCE && scene->host_count > 1 && !has_file_host)
        scene->subject = SCENE_REPLICATION;
}

static void scene_read_redis(struct drill_scene *scene, struct world *world)
{
    scene->key_scale = SCENE_MIN_KEY_SCALE;
    scene_list_hosts(scene, world);
    scene_read_clients(scene, world);
    for (struct scene_host *host = scene->hosts; host < scene->hosts + scene->host_count; host++) {
        if (host->store)
            scene_read_server(scene, host, world);
        if (scene->subject == SCENE_PERSISTENCE)
            scene_read_files(host, world);
        scene_read_sentinel(&host->sentinel, world,
                            scene_find_process(world, host->machine, KIND_SENTINEL));
    }
    scene_read_slots(scene, world);
}

static const struct {
    void (*read)(struct drill_scene *scene, struct world *world);
    int (*draw)(const struct drill_scene *scene, struct ui_graph *graph, struct canvas *canvas,
                struct rect area);
} scene_pictures[] = {[DRILL_PICTURE_REDIS] = {scene_read_redis, scene_draw_redis},
                      [DRILL_PICTURE_WEB] = {scene_read_web, scene_draw_web}};

void scene_read(struct drill_scene *scene, struct world *world)
{
    *scene = (struct drill_scene){.picture = drill_kinds_find_main(world)->picture,
                                  .language = scene->language,
                                  .beat = scene->beat};
    scene_pictures[scene->picture].read(scene, world);
}

int scene_draw(const struct drill_scene *scene, struct canvas *canvas, struct rect area)
{
    static struct ui_graph graph; /* It is too large for the page's stack. */
    graph.count = 0;
    graph.max_gap = area.columns;
    graph.beat = scene->beat;
    return scene_pictures[scene->picture].draw(scene, &graph, canvas, area);
}
