/*
 * What a sentinel does all the time: PING, INFO, hello; who is down for it, and who for many.
 *
 * sentinelSendPeriodicCommands, sentinelCheckSubjectivelyDown, sentinelCheckObjectivelyDown,
 * sentinelRefreshInstanceInfo, sentinelProcessHelloMessage of Redis 7.0 (sentinel.c); TRUTH
 * redis.sentinel-*.
 */
#include <string.h>

#include "sim/net/payload.h"
#include "sim/sentinel/sentinel_query.h"
#include "sim/machine/log.h"
#include "sim/redis/replication/repl.h"

#define HELLO_BYTES 190u /* PUBLISH __sentinel__:hello and eight words */

static uint64_t down_after(const struct world *world, uint32_t id)
{
    return parameter_get(world, id, SENTINEL_DOWN_AFTER);
}

/* --- words ------------------------------------------------------------------------------------ */

/* Appends " 10.0.0.1 6379". Applications get the address that they can reach. */
static void address_add(struct text *text, const struct world *world, uint32_t id,
                        uint32_t component, char separator, bool is_app)
{
    text_add_char(text, ' ');
    sentinel_ip_add(text, world, id, component, is_app);
    text_printf(text, "%c%u", separator, sentinel_port(world, component, is_app));
}

/* Describes an instance as sentinelEvent does. */
static void instance_describe(struct text *text, const struct world *world, uint32_t id,
                              const struct instance *instance, bool is_app)
{
    if ((instance->flags & SRI_MASTER) != 0) {
        text_add(text, "master ");
    } else {
        if ((instance->flags & SRI_SLAVE) != 0) {
            text_add(text, "slave");
            address_add(text, world, id, instance->component, ':', is_app);
        } else {
            text_printf(text, "sentinel %s", REPL_ID(instance->runid));
        }
        address_add(text, world, id, instance->component, ' ', is_app);
        text_add(text, " @ ");
    }
    text_add(text, parameter_text(world, id, SENTINEL_WATCH));
    address_add(text, world, id, sentinel_at(world, id)->master.component, ' ', is_app);
}

void sentinel_say_switch(struct world *world, uint32_t id, uint32_t from, uint32_t to)
{
    for (int is_app = 0; is_app < 2; is_app++) {
        char words[200];
        struct text line = TEXT(words);
        text_add(&line, parameter_text(world, id, SENTINEL_WATCH));
        address_add(&line, world, id, from, ' ', is_app);
        address_add(&line, world, id, to, ' ', is_app);
        if (is_app)
            callers_publish(world, id, "+switch-master", &line, 0);
        else
            log_printf_at(world, id, SEVERITY_WARN, "+switch-master %s", words);
    }
}

static void event_publish(struct world *world, uint32_t id, const char *event,
                          const struct instance *instance, const char *more)
{
    char words[300];
    struct text line = TEXT(words);
    instance_describe(&line, world, id, instance, true);
    text_add(&line, more);
    bool is_status = list_has("+sdown -sdown +role-change", event);
    callers_publish(world, id, event, &line,
                    is_status && (instance->flags & SRI_MASTER) != 0 ? RESP_EVENT_MASTER_STATUS
                                                                     : 0);
}

void sentinel_say(struct world *world, uint32_t id, enum log_severity severity, const char *event,
                  const struct instance *instance, const char *more)
{
    char words[300];
    instance_describe(&TEXT(words), world, id, instance, false);
    log_printf_at(world, id, severity, "%s %s%s", event, words, more);
    event_publish(world, id, event, instance, more);
}

void sentinel_say_words(struct world *world, uint32_t id, const char *event, const char *words)
{
    char buffer[150];
    struct text line = TEXT(buffer);
    log_printf_at(world, id, SEVERITY_WARN, "%s %s", event, words);
    text_add(&line, words);
    callers_publish(world, id, event, &line, 0);
}

static bool same_view(const struct sentinel_view *a, const struct sentinel_view *b)
{
    return a->master == b->master && a->belief == b->belief && a->vote == b->vote &&
           a->epoch == b->epoch;
}

/* The oldest goes when there is no room. */
static void view_keep(struct world *world, struct sentinel *sentinel,
                      const struct sentinel_view *now)
{
    uint32_t count = sentinel->views.count;
    struct sentinel_view *rows = count == 0 ? NULL : vector_at(&world->region, &sentinel->views, 0);
    if (count != 0 && same_view(&rows[count - 1], now))
        return;
    if (count == VIEWS_MOST) {
        for (uint32_t i = 0; i + 1 < count; i++)
            rows[i] = rows[i + 1];
        rows[count - 1] = *now;
        return;
    }
    struct sentinel_view *row = vector_push(&world->region, &sentinel->views, sizeof *row);
    if (row != NULL)
        *row = *now;
}

uint32_t sentinel_with(const struct world *world, uint64_t myid)
{
    for (uint32_t id = 0; myid != 0 && (id = component_next(world, id, KIND_SENTINEL)) != 0;)
        if (sentinel_at(world, id)->myid == myid)
            return id;
    return 0;
}

void view_note(struct world *world, uint32_t id)
{
    struct sentinel *sentinel = sentinel_at(world, id);
    uint32_t flags = sentinel->master.flags;
    const struct sentinel_view now = {.time_ns = world->now_ns,
                                      .master = sentinel_master(world, id),
                                      .belief = (flags & SRI_FAILOVER) != 0 ? BELIEF_FAILOVER
                                                : (flags & SRI_O_DOWN) != 0 ? BELIEF_ODOWN
                                                : (flags & SRI_S_DOWN) != 0 ? BELIEF_SDOWN
                                                                            : BELIEF_UP,
                                      .vote = sentinel_with(world, sentinel->master.leader),
                                      .epoch = (uint32_t)sentinel->master.leader_epoch};
    view_keep(world, sentinel, &now);
}

void view_end(struct world *world, uint32_t id)
{
    const struct sentinel *sentinel = sentinel_at(world, id);
    const struct sentinel_view now = {.time_ns = world->now_ns,
                                      .belief = BELIEF_NONE,
                                      .vote = sentinel_with(world, sentinel->master.leader),
                                      .epoch = (uint32_t)sentinel->master.leader_epoch};
    view_keep(world, sentinel_at(world, id), &now);
}

/* --- what is sent from time to time ----------------------------------------------------------- */

static void hello_send(struct world *world, uint32_t id, struct instance *instance)
{
    const struct sentinel *sentinel = sentinel_at(world, id);
    const struct message hello = {.bytes = HELLO_BYTES,
                                  .type = RESP_PUBLISH,
                                  .hello = {.sentinel = id,
                                            .master = sentinel_master(world, id),
                                            .epoch = (uint32_t)sentinel->epoch,
                                            .config_epoch = (uint32_t)sentinel->config_epoch,
                                            .id = sentinel->myid}};
    if (instance_say(world, id, instance, &hello))
        instance->last_pub = mstime(world);
}

void watch_force_hello(struct world *world, uint32_t id)
{
    struct sentinel *sentinel = sentinel_at(world, id);
    for (uint32_t i = 0; i < sentinel->slaves.count; i++)
        instance_at(world, &sentinel->slaves, i)->last_pub = 0;
    for (uint32_t i = 0; i < sentinel->sentinels.count; i++)
        instance_at(world, &sentinel->sentinels, i)->last_pub = 0;
    sentinel->master.last_pub = 0;
}

/* A replica is asked often while its master is down, or its link. */
static uint64_t info_period(const struct world *world, uint32_t id, const struct instance *instance)
{
    uint32_t master = sentinel_at(world, id)->master.flags;
    bool often = (instance->flags & SRI_SLAVE) != 0 &&
                 ((master & (SRI_O_DOWN | SRI_FAILOVER)) != 0 || instance->link_down_time != 0);
    return often ? PING_PERIOD : INFO_PERIOD;
}

void watch_periodic(struct world *world, uint32_t id, struct instance *instance)
{
    uint64_t now = mstime(world), period = down_after(world, id);
    const struct message info = {.bytes = 14, .type = RESP_INFO};
    if (instance->disconnected != 0 || instance->pending >= MAX_PENDING)
        return;
    period = period < PING_PERIOD ? period : PING_PERIOD;
    if ((instance->flags & SRI_SENTINEL) == 0 &&
        (instance->info_refresh == 0 ||
         now - instance->info_refresh > info_period(world, id, instance)))
        instance_say(world, id, instance, &info);
    if (now - instance->last_pong > period && now - instance->last_ping > period / 2)
        instance_ping(world, id, instance);
    if (now - instance->last_pub > PUBLISH_PERIOD)
        hello_send(world, id, instance);
}

/* --- down ------------------------------------------------------------------------------------- */

uint64_t sentinel_silence(const struct world *world, const struct instance *instance)
{
    if (instance->act_ping != 0)
        return mstime(world) - instance->act_ping;
    return instance->disconnected != 0 ? mstime(world) - instance->last_avail : 0;
}

static void links_check(struct world *world, uint32_t id, struct instance *instance)
{
    uint64_t now = mstime(world), half = down_after(world, id) / 2;
    if (instance->cc != 0 && now - instance->cc_conn > MIN_RECONNECT && instance->act_ping != 0 &&
        now - instance->act_ping > half && now - instance->last_pong > half) {
        tcp_close(world, instance->cc, id);
        instance->cc = instance->pending = 0;
        instance->disconnected = 1;
    }
    if (instance->pc != 0 && now - instance->pc_conn > MIN_RECONNECT &&
        now - instance->pc_activity > 3 * PUBLISH_PERIOD) {
        tcp_close(world, instance->pc, id);
        instance->pc = 0;
        instance->disconnected = 1;
    }
}

void watch_down(struct world *world, uint32_t id, struct instance *instance)
{
    uint64_t now = mstime(world), after = down_after(world, id);
    bool is_master = (instance->flags & SRI_MASTER) != 0;
    uint64_t elapsed = sentinel_silence(world, instance);
    links_check(world, id, instance);
    bool down = elapsed > after || (is_master && instance->role == SRI_SLAVE &&
                                    now - instance->role_time > after + 2 * INFO_PERIOD);
    if (down == ((instance->flags & SRI_S_DOWN) != 0))
        return;
    sentinel_say(world, id, SEVERITY_WARN, down ? "+sdown" : "-sdown", instance, "");
    trace(world, id, down ? TRACE_SDOWN : TRACE_SDOWN_ENDED, instance->component, 0);
    if (down)
        instance->s_down_since = now;
    instance->flags = (instance->flags ^ SRI_S_DOWN) & ~(uint32_t)SRI_SCRIPT_KILL_SENT;
    view_note(world, id);
}

void watch_odown(struct world *world, uint32_t id)
{
    struct sentinel *sentinel = sentinel_at(world, id);
    struct instance *master = &sentinel->master;
    uint64_t votes = 1, quorum = parameter_get(world, id, SENTINEL_QUORUM);
    for (uint32_t i = 0; i < sentinel->sentinels.count; i++)
        votes += (instance_at(world, &sentinel->sentinels, i)->flags & SRI_MASTER_DOWN) != 0;
    bool down = (master->flags & SRI_S_DOWN) != 0 && votes >= quorum;
    if (down == ((master->flags & SRI_O_DOWN) != 0))
        return;
    char detail[56];
    text_printf(&TEXT(detail), " #quorum %" PRIu64 "/%" PRIu64, votes, quorum);
    sentinel_say(world, id, SEVERITY_WARN, down ? "+odown" : "-odown", master, down ? detail : "");
    trace(world, id, down ? TRACE_ODOWN : TRACE_ODOWN_ENDED, master->component,
          votes << 32 | quorum);
    if (down)
        master->o_down_since = mstime(world);
    master->flags ^= SRI_O_DOWN;
    view_note(world, id);
}

/* --- INFO ------------------------------------------------------------------------------------- */

static void slave_found(struct world *world, uint32_t id, uint32_t component)
{
    struct sentinel *sentinel = sentinel_at(world, id);
    for (uint32_t i = 0; i < sentinel->slaves.count; i++)
        if (instance_at(world, &sentinel->slaves, i)->component == component)
            return;
    if (component == sentinel->master.component)
        return;
    struct instance *slave = vector_push(&world->region, &sentinel->slaves, sizeof *slave);
    if (slave == NULL)
        return;
    *slave = instance_of(world, component, SRI_SLAVE);
    sentinel_conf_flush(world, id);
    sentinel_say(world, id, SEVERITY_NOTICE, "+slave", slave, "");
}

static void role_heard(struct world *world, uint32_t id, struct instance *instance, uint32_t role)
{
    if (role == instance->role)
        return;
    instance->role = role;
    instance->role_time = mstime(world);
    if (role == SRI_SLAVE)
        instance->conf_change = mstime(world);
    /* Redis logs this event only at the verbose level. */
    event_publish(
        world, id,
        (instance->flags & (SRI_MASTER | SRI_SLAVE)) == role ? "+role-change" : "-role-change",
        instance,
        role == SRI_MASTER ? " new reported role is master" : " new reported role is slave");
}

static bool not_down_for(const struct world *world, const struct instance *instance, uint64_t ms)
{
    return instance->s_down_since == 0 || mstime(world) - instance->s_down_since > ms;
}

/* A replica says that it is a master: the one that was promoted, or one that came back. */
static void claims_master(struct world *world, uint32_t id, struct instance *slave)
{
    struct sentinel *sentinel = sentinel_at(world, id);
    uint64_t wait = 4 * PUBLISH_PERIOD;
    if ((slave->flags & SRI_PROMOTED) != 0 && sentinel->state == FAILOVER_WAIT_PROMOTION) {
        failover_promoted(world, id, slave);
    } else if ((slave->flags & SRI_PROMOTED) == 0 && failover_master_sane(world, id) &&
               not_down_for(world, slave, wait) && mstime(world) - slave->role_time > wait &&
               failover_send_slaveof(world, id, slave, sentinel->master.component)) {
        sentinel_say(world, id, SEVERITY_NOTICE, "+convert-to-slave", slave, "");
        trace(world, id, TRACE_CONVERTED, slave->component, sentinel->master.component);
    }
}

static void reconf_heard(struct world *world, uint32_t id, struct instance *slave)
{
    const struct sentinel *sentinel = sentinel_at(world, id);
    if ((slave->flags & SRI_RECONF_SENT) != 0 && slave->of == sentinel->promoted) {
        slave->flags = (slave->flags & ~(uint32_t)SRI_RECONF_SENT) | SRI_RECONF_INPROG;
        sentinel_say(world, id, SEVERITY_NOTICE, "+slave-reconf-inprog", slave, "");
    }
    if ((slave->flags & SRI_RECONF_INPROG) != 0 && slave->of_up != 0) {
        slave->flags = (slave->flags & ~(uint32_t)SRI_RECONF_INPROG) | SRI_RECONF_DONE;
        sentinel_say(world, id, SEVERITY_NOTICE, "+slave-reconf-done", slave, "");
    }
}

static void follows_another(struct world *world, uint32_t id, struct instance *slave)
{
    const struct sentinel *sentinel = sentinel_at(world, id);
    uint64_t wait = parameter_get(world, id, SENTINEL_FAILOVER_TIMEOUT);
    if (slave->of == sentinel->master.component || !failover_master_sane(world, id) ||
        !not_down_for(world, slave, wait) || mstime(world) - slave->conf_change <= wait)
        return;
    if (failover_send_slaveof(world, id, slave, sentinel->master.component))
        sentinel_say(world, id, SEVERITY_NOTICE, "+fix-slave-config", slave, "");
}

static void act_on_info(struct world *world, uint32_t id, struct instance *instance)
{
    if (sentinel_tilted(world, id) || (instance->flags & SRI_SLAVE) == 0)
        return;
    if (instance->role == SRI_MASTER) {
        claims_master(world, id, instance);
        return;
    }
    follows_another(world, id, instance);
    reconf_heard(world, id, instance);
}

static void head_heard(struct world *world, uint32_t id, struct instance *instance,
                       const struct message *head)
{
    bool slave = (head->info.state & RESP_INFO_IS_SLAVE) != 0;
    uint32_t of = head->info.master;
    if (instance->runid != 0 && instance->runid != head->info.runid)
        sentinel_say(world, id, SEVERITY_NOTICE, "+reboot", instance, "");
    instance->runid = head->info.runid;
    instance->link_down_time =
        head->info.link_down_s == UINT32_MAX ? -1000 : head->info.link_down_s * 1000ll;
    instance->info_refresh = mstime(world);
    if (slave) {
        if (instance->of != of)
            instance->conf_change = mstime(world);
        instance->of = of;
        instance->of_up = (head->info.state & RESP_INFO_LINK_UP) != 0;
        instance->priority = head->info.priority;
        instance->offset = head->info.offset;
    }
    role_heard(world, id, instance, slave ? SRI_SLAVE : SRI_MASTER);
    const uint32_t *replicas = payload_of(world, head);
    uint32_t count = replicas == NULL ? 0 : head->payload_bytes / (uint32_t)sizeof *replicas;
    for (uint32_t i = 0; i < count && (instance->flags & SRI_MASTER) != 0; i++)
        slave_found(world, id, replicas[i]);
}

void watch_info(struct world *world, uint32_t id, struct instance *instance,
                const struct message *message)
{
    if (message->type == RESP_INFO_HEAD)
        head_heard(world, id, instance, message);
    else
        act_on_info(world, id, instance);
}

/* --- hello ------------------------------------------------------------------------------------ */

/* The row of a sentinel that had this address under another id: it is gone. */
static struct instance *replaced(struct world *world, uint32_t id, uint32_t component)
{
    const struct sentinel *sentinel = sentinel_at(world, id);
    for (uint32_t i = 0; i < sentinel->sentinels.count; i++) {
        struct instance *other = instance_at(world, &sentinel->sentinels, i);
        if (other->component != component)
            continue;
        sentinel_say(world, id, SEVERITY_NOTICE, "+sentinel-invalid-addr", other, "");
        instance_close(world, id, other);
        return other;
    }
    return NULL;
}

static struct instance *sentinel_known(struct world *world, uint32_t id, uint32_t component,
                                       uint64_t runid)
{
    struct sentinel *sentinel = sentinel_at(world, id);
    for (uint32_t i = 0; i < sentinel->sentinels.count; i++) {
        struct instance *other = instance_at(world, &sentinel->sentinels, i);
        if (other->runid == runid && other->component == component)
            return other;
    }
    struct instance *other = replaced(world, id, component);
    if (other == NULL)
        other = vector_push(&world->region, &sentinel->sentinels, sizeof *other);
    if (other == NULL)
        return NULL;
    *other = instance_of(world, component, SRI_SENTINEL);
    other->runid = runid;
    sentinel_conf_flush(world, id);
    sentinel_say(world, id, SEVERITY_NOTICE, "+sentinel", other, "");
    return other;
}

void watch_hello(struct world *world, uint32_t id, const struct message *hello)
{
    struct sentinel *sentinel = sentinel_at(world, id);
    uint32_t from = hello->hello.sentinel, master = hello->hello.master;
    uint64_t config_epoch = hello->hello.config_epoch, epoch = hello->hello.epoch;
    if (sentinel->master.component == 0 || hello->hello.id == sentinel->myid ||
        component_at(world, from)->kind != KIND_SENTINEL)
        return;
    /* A hello is about one master name. With watch=, the name only says where to begin. */
    if (sentinel->is_named && sentinel_at(world, from)->is_named &&
        strcmp(parameter_text(world, id, SENTINEL_WATCH),
               parameter_text(world, from, SENTINEL_WATCH)) != 0)
        return;
    struct instance *other = sentinel_known(world, id, from, hello->hello.id);
    if (other == NULL)
        return;
    other->last_hello = mstime(world);
    if (epoch > sentinel->epoch)
        vote_enter_epoch(world, id, epoch);
    if (sentinel->config_epoch >= config_epoch)
        return;
    sentinel->config_epoch = config_epoch;
    if (master == sentinel->master.component)
        return;
    sentinel_say(world, id, SEVERITY_WARN, "+config-update-from", other, "");
    failover_switch(world, id, master);
}
