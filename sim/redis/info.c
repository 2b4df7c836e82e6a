/*
 * INFO: the sections and fields of the real one (7.0.15) in its order and its form, as far as they
 * mean something here.
 */
#include <string.h>

#include "sim/machine/calendar.h"
#include "sim/net/payload.h"
#include "sim/machine/cpu_use.h"
#include "sim/redis/commands/scripts.h"
#include "sim/redis/commands/tracking.h"
#include "sim/redis/session_keys.h"

void info_field(struct text *text, const char *name, uint64_t number)
{
    text_printf(text, "%s:%" PRIu64 "\n", name, number);
}

void info_words_field(struct text *text, const char *name, const char *words)
{
    text_printf(text, "%s:%s\n", name, words);
}

/* 939.20K 1.09M, as bytesToHuman */
static void human_field(struct text *text, const char *name, uint64_t bytes)
{
    static const char letters[] = "BKMGT";
    unsigned power = 0;
    uint64_t unit = 1;
    while (power < 4 && bytes / unit >= 1024) {
        unit *= 1024;
        power++;
    }
    text_printf(text, "%s:", name);
    if (power == 0)
        text_add_u64(text, bytes);
    else
        text_add_fixed(text, (int64_t)(bytes / (unit / 1024) * 100 / 1024), 2);
    text_printf(text, "%c\n", letters[power]);
}

/* -1 when there is none. */
static void seconds_field(struct text *text, const char *name, uint64_t seconds)
{
    text_printf(text, "%s:%" PRId64 "\n", name, (int64_t)seconds);
}

/* part / whole with two decimals, times `factor`. */
static void share_field(struct text *text, const char *name, uint64_t part, uint64_t whole,
                        uint64_t factor, const char *unit)
{
    text_printf(text, "%s:", name);
    text_add_fixed(text, whole == 0 ? 0 : (int64_t)((part * 100 * factor + whole / 2) / whole), 2);
    text_printf(text, "%s\n", unit);
}

static void server_add(struct world *world, uint32_t id, struct text *text)
{
    const struct store *store = store_at(world, id);
    uint64_t up_s = clock_s(world) - store->started_ns / SECOND_NS;
    text_add(text, "# Server\n");
    info_words_field(text, "redis_version", "7.0.15");
    info_words_field(text, "redis_mode", store->cluster != 0 ? "cluster" : "standalone");
    info_field(text, "process_id", store->pid);
    info_words_field(text, "run_id", REPL_ID(store->runid));
    info_field(text, "tcp_port", component_port(world, id));
    info_field(text, "server_time_usec", world->date_ms * 1000 + world->now_ns / US_NS);
    info_field(text, "uptime_in_seconds", up_s);
    info_field(text, "uptime_in_days", up_s / 86400);
    info_field(text, "hz", 10);
    info_field(text, "configured_hz", 10);
    info_field(text, "lru_clock", clock_s(world) & 0xffffff);
    info_words_field(text, "config_file", parameter_text(world, id, STORE_CONFIG_FILE));
}

static void clients_add(const struct query *query, struct text *text)
{
    struct world *world = query->world;
    uint32_t id = query->id;
    const struct store *store = store_at(world, id);
    uint64_t output = 0; /* the largest now; Redis looks back eight seconds */
    uint64_t input = 0;  /* a query buffer has one size, until its client is idle */
    for (uint32_t i = 0; i < store->clients.count; i++) {
        const struct store_client *client = vector_at(&world->region, &store->clients, i);
        input = clock_s(world) - client->heard_s <= 8 ? 20480 : input;
        output = client->output > output ? client->output : output;
    }
    text_add(text, "# Clients\n");
    /* `tell` has no connection, and counts as the redis-cli that asks. */
    info_field(text, "connected_clients", store->connected + (query->visitor->connection == 0));
    if (store->cluster == 0)
        info_field(text, "cluster_connections", 0);
    info_field(text, "maxclients", parameter_get(world, id, STORE_MAXCLIENTS));
    info_field(text, "client_recent_max_input_buffer", input);
    info_field(text, "client_recent_max_output_buffer", output);
    info_field(text, "blocked_clients",
               (uint64_t)store_at(world, id)->held.count + store_at(world, id)->repl.waiters.count +
                   store_at(world, id)->visitors.waiting.count);
    info_field(text, "tracking_clients", tracking_counts(world, id).clients);
    info_field(text, "clients_in_timeout_table",
               store->repl.waiters.count + store->visitors.waiting.count);
}

static void memory_add(struct world *world, uint32_t id, struct text *text)
{
    const struct store *store = store_at(world, id);
    uint64_t used = used_memory(world, id), rss = memory_of_process(world, id);
    uint64_t peak = store->peak_memory > used ? store->peak_memory : used;
    uint64_t ram = parameter_get(world, component_at(world, id)->machine, MACHINE_RAM);
    uint64_t most = parameter_get(world, id, STORE_MAXMEMORY);
    char policy[40] = "";
    parameter_add(&TEXT(policy), world, &store_parameters[STORE_MAXMEMORY_POLICY],
                  parameter_get(world, id, STORE_MAXMEMORY_POLICY));
    text_add(text, "# Memory\n");
    info_field(text, "used_memory", used);
    human_field(text, "used_memory_human", used);
    info_field(text, "used_memory_rss", rss);
    human_field(text, "used_memory_rss_human", rss);
    info_field(text, "used_memory_peak", peak);
    human_field(text, "used_memory_peak_human", peak);
    share_field(text, "used_memory_peak_perc", used, peak, 100, "%");
    info_field(text, "total_system_memory", ram);
    human_field(text, "total_system_memory_human", ram);
    info_field(text, "used_memory_scripts_eval", store->tools.script_bytes);
    info_field(text, "number_of_cached_scripts", scripts_count(world, id));
    info_field(text, "maxmemory", most);
    human_field(text, "maxmemory_human", most);
    info_words_field(text, "maxmemory_policy", policy);
    share_field(text, "mem_fragmentation_ratio", rss, used, 1, "");
    info_field(text, "mem_fragmentation_bytes", rss - used);
    info_field(text, "mem_not_counted_for_evict", memory_not_evicted(world, id));
    info_field(text, "mem_total_replication_buffers", repl_buffer_bytes(world, id));
    info_field(text, "mem_clients_normal", store->output_bytes);
    info_field(text, "mem_aof_buffer", store->aof.buffer_bytes);
}

/* The child's work, as it reports it to its parent. */
static void fork_add(struct world *world, uint32_t id, struct text *text)
{
    const struct child *child = &store_at(world, id)->children[0];
    uint64_t keys = child->bytes == 0 ? 0 : child->written * child->keys / child->bytes;
    info_field(text, "current_cow_peak", cow_peak(world, id));
    info_field(text, "current_cow_size", cow_bytes(world, id));
    share_field(text, "current_fork_perc", keys, child->keys, 100, "");
    info_field(text, "current_save_keys_processed", keys);
    info_field(text, "current_save_keys_total", child->keys);
}

static void rdb_add(struct world *world, uint32_t id, struct text *text)
{
    const struct store *store = store_at(world, id);
    const struct child *child = &store->children[0];
    bool saves = child_saves(world, id);
    info_field(text, "rdb_changes_since_last_save", store->dirty);
    info_field(text, "rdb_bgsave_in_progress", saves);
    info_field(text, "rdb_last_save_time", calendar_start_s(world) + store->lastsave_s);
    info_words_field(text, "rdb_last_bgsave_status", store->bgsave_failed != 0 ? "err" : "ok");
    seconds_field(text, "rdb_last_bgsave_time_sec", store->bgsave_seconds);
    seconds_field(text, "rdb_current_bgsave_time_sec",
                  saves ? clock_s(world) - child->started_ns / SECOND_NS : SECONDS_NONE);
    info_field(text, "rdb_saves", store->rdb_save_attempts);
    info_field(text, "rdb_last_cow_size", store->rdb_cow);
    info_field(text, "rdb_last_load_keys_expired", store->load_expired);
    info_field(text, "rdb_last_load_keys_loaded", store->load_keys);
}

static void aof_add(struct world *world, uint32_t id, struct text *text)
{
    const struct store *store = store_at(world, id);
    const struct aof *aof = &store->aof;
    const struct child *child = &store->children[0];
    info_field(text, "aof_enabled", aof->state != AOF_OFF);
    info_field(text, "aof_rewrite_in_progress", rewrite_runs(world, id));
    info_field(text, "aof_rewrite_scheduled", store->rewrite_scheduled);
    seconds_field(text, "aof_last_rewrite_time_sec", store->rewrite_seconds);
    seconds_field(text, "aof_current_rewrite_time_sec",
                  child->type == CHILD_AOF ? clock_s(world) - child->started_ns / SECOND_NS
                                           : SECONDS_NONE);
    info_words_field(text, "aof_last_bgrewrite_status", aof->rewrite_status != 0 ? "err" : "ok");
    info_field(text, "aof_rewrites", store->rewrites);
    info_field(text, "aof_rewrites_consecutive_failures", aof->failures);
    info_words_field(text, "aof_last_write_status",
                     aof->write_error != 0 || aof->bio_error != 0 ? "err" : "ok");
    info_field(text, "aof_last_cow_size", store->aof_cow);
    if (aof->state == AOF_OFF)
        return;
    info_field(text, "aof_current_size", aof->current_size);
    info_field(text, "aof_base_size", aof->base_size);
    info_field(text, "aof_pending_rewrite", store->rewrite_scheduled);
    info_field(text, "aof_buffer_length", aof->buffer_bytes);
    info_field(text, "aof_pending_bio_fsync", aof->fsync_runs);
    info_field(text, "aof_delayed_fsync", aof->delayed);
}

static void loading_add(struct world *world, uint32_t id, struct text *text)
{
    const struct load *load = &store_at(world, id)->load;
    info_field(text, "loading_start_time", load->started_ns / SECOND_NS);
    info_field(text, "loading_total_bytes", load->bytes);
    info_field(text, "loading_loaded_bytes", load->read_bytes);
    share_field(text, "loading_loaded_perc", load->read_bytes, load->bytes, 100, "");
}

static void persistence_add(struct world *world, uint32_t id, struct text *text)
{
    bool loading = store_at(world, id)->loading != LOADING_NO;
    text_add(text, "# Persistence\n");
    info_field(text, "loading", loading);
    fork_add(world, id, text);
    rdb_add(world, id, text);
    aof_add(world, id, text);
    if (loading)
        loading_add(world, id, text);
}

/* trackInstantaneousMetric */
void info_sample(struct world *world, uint32_t id)
{
    struct store *store = store_at(world, id);
    const uint64_t now[FLOWS] = {store->commands, store->net_in, store->net_out};
    for (unsigned i = 0; i < FLOWS; i++) {
        struct flow_samples *flow = &store->tools.flows[i];
        uint64_t ms = (world->now_ns - flow->before_ns) / MS_NS;
        uint64_t more = now[i] > flow->before ? now[i] - flow->before : 0;
        flow->a_second[store->tools.flow_next] = ms == 0 ? 0 : more * 1000 / ms;
        flow->before = now[i];
        flow->before_ns = world->now_ns;
    }
    store->tools.flow_next = (store->tools.flow_next + 1) % FLOW_SAMPLES;
}

static uint64_t flow_of(const struct store *store, enum flow flow)
{
    uint64_t sum = 0;
    for (unsigned i = 0; i < FLOW_SAMPLES; i++)
        sum += store->tools.flows[flow].a_second[i];
    return sum / FLOW_SAMPLES;
}

static void stats_add(struct world *world, uint32_t id, struct text *text)
{
    const struct store *store = store_at(world, id);
    text_add(text, "# Stats\n");
    info_field(text, "total_connections_received", store->connections_received);
    info_field(text, "total_commands_processed", store->commands);
    info_field(text, "instantaneous_ops_per_sec", flow_of(store, FLOW_COMMANDS));
    info_field(text, "total_net_input_bytes", store->net_in);
    info_field(text, "total_net_output_bytes", store->net_out);
    share_field(text, "instantaneous_input_kbps", flow_of(store, FLOW_INPUT), 1024, 1, "");
    share_field(text, "instantaneous_output_kbps", flow_of(store, FLOW_OUTPUT), 1024, 1, "");
    info_field(text, "rejected_connections", store->rejected);
    info_field(text, "sync_full", store->repl.sync_full);
    info_field(text, "sync_partial_ok", store->repl.partial_ok);
    info_field(text, "sync_partial_err", store->repl.partial_err);
    info_field(text, "expired_keys", store->expired);
    info_field(text, "evicted_keys", store->evicted);
    info_field(text, "keyspace_hits", store->hits);
    info_field(text, "keyspace_misses", store->misses);
    info_field(text, "latest_fork_usec", store->fork_usec);
    info_field(text, "total_forks", store->forks);
    info_field(text, "tracking_total_keys", tracking_counts(world, id).keys);
    info_field(text, "tracking_total_items", tracking_counts(world, id).items);
    info_field(text, "tracking_total_prefixes", tracking_counts(world, id).prefixes);
    info_field(text, "total_error_replies", store->tools.calls.error_replies);
}

/* System time and the children's time are not simulated. */
static void cpu_add(struct world *world, uint32_t id, struct text *text)
{
    text_add(text, "# CPU\nused_cpu_sys:0.000000\nused_cpu_user:");
    text_add_fixed(text, (int64_t)(process_cpu_time_ns(world, id) / US_NS), 6);
    text_add_char(text, '\n');
}

static void keyspace_add(struct world *world, uint32_t id, struct text *text)
{
    const struct keyspace *keys = &store_at(world, id)->keys;
    uint64_t now_ms = world->now_ns / MS_NS, left_ms[DATABASES] = {0};
    left_ms[0] = session_keys_sum_rowless_ttl_ms(world, keys);
    for (uint32_t i = 0; keys->expires > 0 && i < keys->extras.count; i++) {
        const struct key_extra *extra = vector_at(&world->region, &keys->extras, i);
        if (extra->expire_ms > now_ms)
            left_ms[key_database(world, extra->key)] += extra->expire_ms - now_ms;
    }
    text_add(text, "# Keyspace\n");
    for (uint32_t i = 0; i < DATABASES; i++) {
        struct database_count count = database_count(keys, i);
        if (count.keys == 0)
            continue;
        text_printf(text, "db%u:keys=%u,expires=%u,avg_ttl=%" PRIu64 "\n", i, count.keys,
                    count.expires, count.expires == 0 ? 0 : left_ms[i] / count.expires);
    }
}

static void nodes_add(struct world *world, uint32_t id, struct text *text)
{
    text_add(text, "# Cluster\n");
    info_field(text, "cluster_enabled", store_at(world, id)->cluster != 0);
}

static const struct {
    const char *name;
    void (*add)(struct world *world, uint32_t id, struct text *text); /* NULL: who asks matters */
} sections[] = {{"server", server_add},
                {"clients", NULL},
                {"memory", memory_add},
                {"persistence", persistence_add},
                {"stats", stats_add},
                {"replication", NULL},
                {"cpu", cpu_add},
                {"commandstats", calls_commands_add},
                {"errorstats", calls_errors_add},
                {"cluster", nodes_add},
                {"keyspace", keyspace_add}};

#define SECTION_BYTES 32768u /* replication: a line for each replica */

static bool is_asked(const struct query *query, const char *section)
{
    bool usual = strcmp(section, "commandstats") != 0, all = usual && query->count == 1;
    for (uint32_t i = 1; i < query->count && !all; i++)
        all = query_is(query, i, section) || query_is(query, i, "all") ||
              query_is(query, i, "everything") || (usual && query_is(query, i, "default"));
    return all;
}

void reply_info_lines(struct reply *reply, const char *lines)
{
    for (const char *end; (end = strchr(lines, '\n')) != NULL; lines = end + 1) {
        reply_raw(reply, lines, (uint32_t)(end - lines));
        reply_raw(reply, "\r\n", 2);
    }
}

void redis_info(struct query *query)
{
    struct message scratch = {0};
    char *lines = payload_write(query->world, &scratch, SECTION_BYTES);
    struct text text = {.at = lines, .bytes = SECTION_BYTES};
    uint32_t begun = query->reply->used;
    for (unsigned i = 0; lines != NULL && i < sizeof sections / sizeof sections[0]; i++) {
        if (!is_asked(query, sections[i].name))
            continue;
        text_clear(&text);
        text_add(&text, query->reply->used > begun ? "\n" : "");
        if (sections[i].add != NULL)
            sections[i].add(query->world, query->id, &text);
        else if (strcmp(sections[i].name, "clients") == 0)
            clients_add(query, &text);
        else
            repl_info_add(query, &text);
        reply_info_lines(query->reply, lines);
    }
    reply_verbatim_end(query->reply, begun);
}
