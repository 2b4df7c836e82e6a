/* Sentences for what the boxes do not say: each rule looks at one part. */
#include "lab/screens/world/why.h"

#include <string.h>

#include "lab/session/snapshot/tracks.h"
#include "sim/net/sql.h"

#define QUIET_NS (2 * SECOND_NS) /* so long a world runs before it is told what never happens */

static const char *text_of(const struct look *look, const struct part *part, const char *metric)
{
    const struct figure *figure = look_figure_of(look, part, metric);
    return figure && figure->known && !figure->hidden ? figure->value.words : "";
}

static bool runs(const struct stage *stage, const struct part *part)
{
    return part && !stage_is_dead(stage, 0, part);
}

/* It runs, copies nobody, and has the data of this store. */
static bool is_master(const struct stage *stage, const struct part *part, const struct part *store)
{
    return part->family == store->family && runs(stage, part) &&
           !text_of(stage->looks[0], part, "replicaof")[0];
}

/* The store that a part sends to now. */
static const struct part *store_asked(const struct look *look, const struct part *part)
{
    for (uint32_t i = 0; i < look->call_count; i++) {
        const struct look_call *call = &look->calls[i];
        const struct part *to = call->from == part->id ? look_part_id(look, call->to) : NULL;
        if (to && call->used && !call->copies && to->kind == KIND_STORE)
            return to;
    }
    return NULL;
}

/* The Sentinels of a store and its replicas, as `via` takes them; whom those that run follow. */
static const char *sentinels_of(struct stage *stage, const struct part *store,
                                const struct part **master)
{
    const struct look *look = stage->looks[0];
    const char *names = "";
    for (uint32_t i = 0; i < look->part_count; i++) {
        const struct part *part = &look->parts[i];
        const struct part *its =
            part->kind == KIND_SENTINEL ? look_part(look, text_of(look, part, "master")) : NULL;
        if (!its || its->family != store->family)
            continue;
        names = stage_print(stage, "%s%s%s", names, names[0] ? "," : "", part->name);
        if (runs(stage, part) && (!*master || *master == store))
            *master = its;
    }
    return names;
}

static const char *asks_the_old_master(struct stage *stage, const struct part *part)
{
    const struct look *look = stage->looks[0];
    const struct part *store = runs(stage, part) ? store_asked(look, part) : NULL, *master = NULL;
    if (!store || part->kind == KIND_SENTINEL || parameter_find(catalog[part->kind], "via") < 0 ||
        look_setting(look, part, "via"))
        return NULL;
    const char *sentinels = sentinels_of(stage, store, &master);
    for (uint32_t i = 0; i < look->part_count && !sentinels[0] && !runs(stage, store); i++)
        if (is_master(stage, &look->parts[i], store))
            return stage_print(
                stage,
                tr(stage->model->language,
                   "%s still asks %s; the master is %s.  To follow it: set %s %s=%s",
                   "%s의 요청은 아직 %s에 갑니다. 마스터는 %s입니다.  따라가려면: set %s %s=%s"),
                part->name, store->name, look->parts[i].name, part->name,
                part_is_user(part) ? "to" : "calls", look->parts[i].name);
    if (!master || master == store)
        return NULL;
    return stage_print(
        stage,
        tr(stage->model->language,
           "%s still asks %s; the master is %s.  To follow the Sentinels: set %s via=%s",
           "%s의 요청은 아직 %s에 갑니다. 마스터는 %s입니다.  Sentinel을 따르려면: set %s via=%s"),
        part->name, store->name, master->name, part->name, sentinels);
}

static const char *does_not_take_over(struct stage *stage, const struct part *part)
{
    const struct look *look = stage->looks[0];
    const struct part *master = look_part(look, text_of(look, part, "replicaof")), *any = NULL;
    if (!runs(stage, part) || !master || runs(stage, master) ||
        look_number(look, part, "cluster_slots_ok") || sentinels_of(stage, part, &any)[0])
        return NULL;
    for (uint32_t i = 0; i < look->part_count; i++)
        if (is_master(stage, &look->parts[i], part))
            return NULL; /* one was promoted by hand */
    return stage_print(
        stage,
        tr(stage->model->language,
           "A replica does not take over without Sentinels.  By hand: tell %s REPLICAOF NO ONE",
           "Sentinel이 없으면 레플리카는 승격되지 않습니다.  직접 하려면: tell %s REPLICAOF NO "
           "ONE"),
        part->name);
}

/* When it had read its files last; NULL: it was never started again. */
static const struct news *last_start(const struct stage *stage, const struct part *part)
{
    const struct model *model = stage->model;
    for (uint32_t i = model->news_count; i-- > 0;)
        if (model->news[i].what == TRACE_READY && strcmp(model->news[i].who, part->name) == 0 &&
            stage_has_news(stage, 0, &model->news[i]))
            return &model->news[i];
    return NULL;
}

/* A master that starts again with less than its replica has makes the replica copy all anew. */
static const char *threw_keys_away(struct stage *stage, const struct part *part)
{
    const struct look *look = stage->looks[0];
    const struct part *master = look_part(look, text_of(look, part, "replicaof"));
    const struct news *start =
        runs(stage, part) && runs(stage, master) ? last_start(stage, master) : NULL;
    struct track track;
    int64_t had;
    if (!start || !track_named(look, part, "keys", &track) ||
        !track_mean(&track, 0, start->time_ns, &had) || had <= (int64_t)start->number)
        return NULL;
    const char *keys = stage_count(stage, had - (int64_t)start->number);
    if (strcmp(text_of(look, part, "master_link_status"), "up") != 0)
        return look_number(look, part, "keys") != had
                   ? NULL
                   : stage_print(stage,
                                 tr(stage->model->language,
                                    "%s still has %s keys that %s lost, until it copies %s again",
                                    "%s에는 키 %s개가 더 있습니다. %s에서는 사라진 키이고, %s에서 "
                                    "다시 복제하면 지워집니다"),
                                 part->name, keys, master->name, master->name);
    if (!look_number(look, master, "sync_full"))
        return NULL;
    if (stage->model->language == LANGUAGE_KO)
        return stage_print(stage, "%s: %s%s에 맞추느라 키 %s개를 버렸습니다", part->name,
                           start->number ? "" : "비어 있는 ", master->name, keys);
    return stage_print(stage, "%s threw away %s keys to match %s%s", part->name, keys,
                       start->number ? "" : "the empty ", master->name);
}

static const char *has_no_thread(struct stage *stage, const struct part *part)
{
    const struct look *look = stage->looks[0];
    int64_t threads = (int64_t)look_setting(look, part, "maxThreads");
    int64_t waiting = look_number(look, part, "queued");
    const struct part *store = store_asked(look, part);
    if (part->kind != KIND_SERVER || !runs(stage, part) || !part->full || part->hides ||
        waiting <= threads || look_number(look, part, "threads_busy") < threads ||
        (store && !runs(stage, store)) || look_number(look, part, "pool_pending"))
        return NULL;
    if (look_number(look, part, "pool_pending") > threads / 2) /* more threads would wait, too */
        return stage_print(stage,
                           tr(stage->model->language,
                              "the threads of %s wait for a connection to its database",
                              "%s의 스레드가 DB 커넥션을 기다립니다"),
                           part->name);
    return stage_print(
        stage,
        tr(stage->model->language,
           "%s has no free thread, and requests wait for one.  More: set %s maxThreads=%lld",
           "%s의 스레드가 모두 사용 중이라 요청이 기다립니다.  늘리려면: set %s maxThreads=%lld"),
        part->name, part->name, (long long)threads * 4);
}

static const char *only_reads(struct stage *stage, const struct part *part)
{
    const struct look *look = stage->looks[0];
    const struct part *store = part->kind == KIND_SERVER ? store_asked(look, part) : NULL;
    if (!runs(stage, store) || look->now_ns < QUIET_NS || store->kept.acked ||
        look_number(look, store, "keys") || !look_number(look, store, "keyspace_misses") ||
        !look_number(look, part, "calls") || look_setting(look, part, "sessions") ||
        look_setting(look, part, "cache") || look_number(look, part, "pool_active") ||
        look_number(look, part, "pool_idle"))
        return NULL;
    return stage_print(
        stage,
        tr(stage->model->language,
           "%s only reads, so %s has no keys.  To write: set %s calls_op=set",
           "%s의 요청은 읽기뿐이라 %s에 키가 없습니다.  쓰려면: set %s calls_op=set"),
        part->name, store->name, part->name);
}

/* --- databases -------------------------------------------------------------------------------- */

static bool is_primary(const struct stage *stage, const struct part *part)
{
    return runs(stage, part) && sql_is_database(part->kind) &&
           strcmp(text_of(stage->looks[0], part, "role"), "primary") == 0;
}

/* A primary of the same data that runs, or else a standby that does; NULL: neither. */
static const struct part *database_left(const struct stage *stage, const struct part *database)
{
    const struct look *look = stage->looks[0];
    const struct part *found = NULL;
    for (const struct part *part = look->parts; part < look->parts + look->part_count; part++)
        if (part->family == database->family && runs(stage, part) &&
            (!found || is_primary(stage, part)))
            found = part;
    return found;
}

/* The database, or the pgbouncer, that a part sends to. */
static const struct part *database_asked(const struct look *look, const struct part *part)
{
    for (uint32_t i = 0; i < look->call_count; i++) {
        const struct look_call *call = &look->calls[i];
        const struct part *to = call->from == part->id ? look_part_id(look, call->to) : NULL;
        if (to && call->used && !call->copies && sql_is_spoken(to->kind))
            return to;
    }
    return NULL;
}

static const char *database_is_gone(struct stage *stage, const struct part *part)
{
    const struct part *asked = runs(stage, part) ? database_asked(stage->looks[0], part) : NULL;
    const struct part *left = asked && !runs(stage, asked) ? database_left(stage, asked) : NULL;
    if (!left)
        return NULL;
    if (!is_primary(stage, left))
        return stage_print(stage,
                           tr(stage->model->language,
                              "A replica of a database does not take over.  By hand: promote %s",
                              "DB 레플리카는 스스로 승격되지 않습니다.  직접 하려면: promote %s"),
                           left->name);
    return stage_print(
        stage,
        tr(stage->model->language,
           "%s still asks %s; the primary is %s.  To follow it, change the name: set %s %s=...",
           "%s의 요청은 아직 %s에 갑니다. 프라이머리는 %s입니다.  이름을 바꿔 주세요: set %s "
           "%s=..."),
        part->name, asked->name, left->name, part->name,
        part_is_user(part) || part->kind == KIND_PGBOUNCER ? "to" : "calls");
}

static const char *waits_for_a_lock(struct stage *stage, const struct part *part)
{
    const struct look *look = stage->looks[0];
    if (!sql_is_database(part->kind) || !runs(stage, part) || part->hides ||
        look_number(look, part, "waiting") < 2)
        return NULL;
    return stage_print(
        stage,
        tr(stage->model->language, "%s sessions of %s wait for a lock.  Who has it: tell %s %s",
           "세션 %s개가 %s에서 락을 기다립니다.  누가 잡았는지: tell %s %s"),
        stage_count(stage, look_number(look, part, "waiting")), part->name, part->name,
        part->kind == KIND_POSTGRES ? "SELECT * FROM pg_stat_activity" : "SHOW PROCESSLIST");
}

static const char *has_no_connection(struct stage *stage, const struct part *part)
{
    const struct look *look = stage->looks[0];
    int64_t pending = look_number(look, part, "pool_pending");
    int64_t active = look_number(look, part, "pool_active");
    if (!runs(stage, part) || part->hides || active == 0 || pending <= active)
        return NULL;
    return stage_print(stage,
                       tr(stage->model->language,
                          "%s: all %s connections of the pool are in use, and %s requests wait",
                          "%s: 풀의 커넥션 %s개가 모두 사용 중이라 요청 %s건이 기다립니다"),
                       part->name, stage_count(stage, active), stage_count(stage, pending));
}

/* --- cures ------------------------------------------------------------------------------------ */

static const char *breaker_is_open(struct stage *stage, const struct part *part)
{
    const struct look *look = stage->looks[0];
    if (!runs(stage, part) || part->hides ||
        strcmp(text_of(look, part, "breaker_state"), "open") != 0)
        return NULL;
    return stage_print(stage,
                       tr(stage->model->language,
                          "The circuit breaker of %s is open: calls fail at once, %s so far",
                          "%s의 서킷 브레이커가 열려 호출이 바로 실패합니다. 지금까지 %s건"),
                       part->name, stage_count(stage, look_number(look, part, "not_permitted")));
}

/* Its users get nothing, and they retry what it has not even begun. */
static const char *is_in_a_storm(struct stage *stage, const struct part *part)
{
    const struct look *look = stage->looks[0];
    const struct part *user = look_user(look);
    if (part->kind != KIND_SERVER || !runs(stage, part) || part->hides || stage->model->guide ||
        !user || user->hides || !user->dark || !look_number(look, user, "retries") ||
        !look_number(look, part, "useless") || !look_number(look, part, "queued"))
        return NULL;
    return stage_print(stage,
                       tr(stage->model->language,
                          "%s has answered %s requests after their callers gave up.  Cures: h",
                          "%s의 응답 %s건은 호출한 쪽이 포기한 뒤에 나갔습니다.  대책: h"),
                       part->name, stage_count(stage, look_number(look, part, "useless")));
}

/* The advice behind two blanks gets a row of its own where one is too short: a command stays whole.
 */
static const char *broken(struct stage *stage, const char *words, int columns)
{
    const char *advice = strstr(words, "  ");
    if (!advice || canvas_width(words) <= columns)
        return words;
    return stage_print(stage, "%.*s\n%s", (int)(advice - words), words, advice + 2);
}

int why_take(struct stage *stage, int columns, struct phrase lines[WHY_MOST])
{
    static const struct {
        const char *(*say)(struct stage *stage, const struct part *part);
        enum style style;
    } rules[] = {{asks_the_old_master, STYLE_RISK}, {does_not_take_over, STYLE_RISK},
                 {threw_keys_away, STYLE_GONE},     {database_is_gone, STYLE_RISK},
                 {waits_for_a_lock, STYLE_RISK},    {has_no_connection, STYLE_RISK},
                 {breaker_is_open, STYLE_RISK},     {is_in_a_storm, STYLE_RISK},
                 {has_no_thread, STYLE_RISK},       {only_reads, STYLE_PLAIN}};
    const struct look *look = stage->looks[0];
    int count = 0;
    for (size_t k = 0; k < sizeof rules / sizeof *rules && count < WHY_MOST; k++) {
        const char *words = NULL;
        for (uint32_t i = 0; i < look->part_count && !words; i++) /* one part stands for its like */
            words = rules[k].say(stage, &look->parts[i]);
        if (words)
            lines[count++] = (struct phrase){broken(stage, words, columns), rules[k].style};
    }
    return count;
}
