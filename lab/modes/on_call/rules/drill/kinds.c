/* See kinds.h. */
#include "lab/modes/on_call/rules/drill/kinds.h"

#include "sim/balancer/nginx_files.h"
#include "sim/net/tcp/tcp_tell.h"
#include "sim/redis/config_file.h"
#include "sim/redis/store_state.h"
#include "sim/sentinel/sentinel_conf.h"
#include "sim/server/app/app.h"

static bool kinds_check_redis_files(struct world *world, uint32_t id)
{
    return config_file_is_valid(world, id);
}

static bool kinds_check_sentinel_files(struct world *world, uint32_t id)
{
    return sentinel_conf_is_valid(world, id);
}

static bool kinds_check_nginx_files(struct world *world, uint32_t id)
{
    const enum nginx_files_problem problem = nginx_files_find_problem(world, id);
    return problem != NGINX_FILES_INVALID && problem != NGINX_FILES_UNSUPPORTED;
}

static bool kinds_redis_is_busy(struct world *world, uint32_t id)
{
    if (!store_is_up(world, id))
        return false;

    const struct store *store = store_at(world, id);
    struct store_stream stream;
    store_stream_read(world, id, &stream);
    return child_active(world, id) || store->save_file || store->bgsave_scheduled ||
           store->rewrite_scheduled || store->loading != LOADING_NO || store->term ||
           store->exiting || stream.syncing;
}

/* A process that runs without listening is either starting or shutting down. */
static bool kinds_listener_is_busy(struct world *world, uint32_t id)
{
    return component_at(world, id)->up && !tcp_listens_at(world, id, app_listening_port(world, id));
}

const struct drill_kind drill_kinds[] = {
    {.kind = KIND_STORE,
     .picture = DRILL_PICTURE_REDIS,
     .tools = "redis-cli",
     .facts = {drill_backup_facts, drill_replication_facts, drill_cluster_facts},
     .has_valid_files = kinds_check_redis_files,
     .is_busy = kinds_redis_is_busy},
    {.kind = KIND_SENTINEL,
     .picture = DRILL_PICTURE_REDIS,
     .tools = "redis-cli",
     .has_valid_files = kinds_check_sentinel_files},
    {.kind = KIND_BALANCER,
     .picture = DRILL_PICTURE_WEB,
     .tools = "nginx, curl, ss",
     .facts = {drill_balancer_facts},
     .has_valid_files = kinds_check_nginx_files,
     .is_busy = kinds_listener_is_busy},
    {.kind = KIND_SERVER,
     .picture = DRILL_PICTURE_WEB,
     .tools = "curl, ss",
     .facts = {drill_server_facts, drill_app_facts},
     .has_valid_files = drill_app_has_valid_files,
     .is_busy = kinds_listener_is_busy},
    {.kind = KIND_MYSQL,
     .picture = DRILL_PICTURE_WEB,
     .tools = "mysql",
     .facts = {drill_sql_facts}},
    {.kind = KIND_NONE}};

const struct drill_kind *drill_kinds_find_main(const struct world *world)
{
    for (const struct drill_kind *row = drill_kinds; row->kind != KIND_NONE; row++)
        if (component_next(world, 0, row->kind) != 0)
            return row;
    return drill_kinds;
}

uint32_t drill_kinds_find_invalid(struct world *world)
{
    for (const struct drill_kind *row = drill_kinds; row->kind != KIND_NONE; row++)
        for (uint32_t id = 0; (id = component_next(world, id, row->kind)) != 0;)
            if (row->has_valid_files && !row->has_valid_files(world, id))
                return id;
    return 0;
}

bool drill_kinds_are_busy(struct world *world)
{
    for (const struct drill_kind *row = drill_kinds; row->kind != KIND_NONE; row++)
        for (uint32_t id = 0; (id = component_next(world, id, row->kind)) != 0;)
            if (row->is_busy && (component_at(world, id)->restart.timer || row->is_busy(world, id)))
                return true;
    return false;
}
