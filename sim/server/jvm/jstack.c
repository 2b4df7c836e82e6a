/*
 * Prints a server's threads as jstack of OpenJDK 17 does. A stack has at most three frames: the
 * top one, the library that the thread is in, and the route as a method of the application.
 *
 * A thread that waits for a socket is RUNNABLE, because the JVM does not know that the kernel has
 * nothing for it.
 */
#include <string.h>

#include "sim/outbound/state.h"
#include "sim/pool/pool_state.h"
#include "sim/route/run_state.h"
#include "sim/server/server_state.h"
#include "sim/server/spring_log.h"
#include "sim/sql/table.h"

enum jstack_state { JSTACK_RUNNABLE, JSTACK_PARKED, JSTACK_TIMED_PARKED, JSTACK_SLEEPING };

struct jstack_frames {
    enum jstack_state state;
    const char *top, *library; /* Either may be NULL. */
};

struct jstack_dump {
    struct text *text;
    const struct world *world;
    uint32_t id;
    uint64_t totals[JSTACK_SLEEPING + 1];
};

#define JSTACK_READ "sun.nio.ch.SocketDispatcher.read0(Native Method)"
#define JSTACK_POLL "sun.nio.ch.Net.poll(Native Method)"

static const struct jstack_frames jstack_idle = {
    JSTACK_PARKED, "java.util.concurrent.LinkedBlockingQueue.take", NULL};
static const struct jstack_frames jstack_computing = {JSTACK_RUNNABLE, NULL, NULL};
static const struct jstack_frames jstack_reading = {JSTACK_RUNNABLE, JSTACK_READ, NULL};
static const struct jstack_frames jstack_borrowing = {
    JSTACK_TIMED_PARKED, "com.zaxxer.hikari.util.ConcurrentBag.borrow",
    "com.zaxxer.hikari.pool.HikariPool.getConnection"};

/* --- What a thread waits for ------------------------------------------------------------------ */

static struct jstack_frames jstack_database_frames(const struct world *world, uint32_t database)
{
    const char *driver = "com.mysql.cj.jdbc.ClientPreparedStatement.executeInternal";
    const unsigned kind = component_at(world, sql_resolve_database(world, database))->kind;
    if (kind == KIND_POSTGRES)
        driver = "org.postgresql.jdbc.PgStatement.execute";
    else if (kind == KIND_MARIADB)
        driver = "org.mariadb.jdbc.ClientPreparedStatement.executeInternal";
    return (struct jstack_frames){JSTACK_RUNNABLE, JSTACK_POLL, driver};
}

static struct jstack_frames jstack_redis_frames(const struct world *world, uint32_t id)
{
    if (parameter_get(world, id, SERVER_LETTUCE + LETTUCE_CLIENT) != 0)
        return (struct jstack_frames){JSTACK_TIMED_PARKED,
                                      "java.util.concurrent.CompletableFuture.get",
                                      "io.lettuce.core.protocol.AsyncCommand.await"};
    return (struct jstack_frames){JSTACK_RUNNABLE, JSTACK_POLL,
                                  "redis.clients.jedis.Protocol.read"};
}

/* Returns the frames of a thread that waits for the response of one of these components. */
static struct jstack_frames jstack_target_frames(const struct world *world, uint32_t id,
                                                 const char *names)
{
    const uint32_t target = component_named(world, names, 0);
    if (target == 0)
        return jstack_reading;
    if (pools_accepts_sql(world, target))
        return jstack_database_frames(world, target);
    if (call_names_are_redis(world, names, call_lookup_of(world, names, LOOKUP_DIRECT)))
        return jstack_redis_frames(world, id);

    const unsigned kind = component_at(world, target)->kind;
    if (kind == KIND_SERVER || kind == KIND_BALANCER)
        return (struct jstack_frames){JSTACK_RUNNABLE, JSTACK_POLL,
                                      "org.springframework.web.client.RestTemplate.doExecute"};
    return jstack_reading;
}

static struct jstack_frames jstack_call_frames(const struct world *world, uint32_t id,
                                               uint32_t call)
{
    if (call == 0)
        return jstack_reading;

    const uint32_t transaction = call_transaction(world, id, call);
    if (transaction != 0 && pool_call_at(world, id, transaction)->state == CALL_IS_WAITING)
        return jstack_borrowing;

    const uint32_t target = outgoing_call_at(world, id, call)->request.target;
    if (target == 0)
        return jstack_reading;
    return jstack_target_frames(world, id,
                                call_target_names(world, call_target_at(world, id, target)));
}

static struct jstack_frames jstack_run_frames(const struct world *world, const struct run *run)
{
    static const struct jstack_frames waits[RUN_WAITS_COUNT] = {
        [RUN_WAIT_LOCK] = {JSTACK_PARKED, "java.util.concurrent.locks.LockSupport.park", NULL},
        [RUN_WAIT_CACHE_FILL] = {JSTACK_PARKED, "java.util.concurrent.CompletableFuture.join",
                                 NULL},
        [RUN_WAIT_SLEEP] = {JSTACK_SLEEPING, "java.lang.Thread.sleep(Native Method)", NULL},
        [RUN_WAIT_RETRY] = {JSTACK_SLEEPING, "java.lang.Thread.sleep(Native Method)", NULL}};
    if (run->wait == RUN_WAIT_POOL)
        return jstack_borrowing;
    if (waits[run->wait].top != NULL)
        return waits[run->wait];
    if (run->uses_cpu || run->state != RUN_IS_WAITING)
        return jstack_computing;
    if (run->origin.route == 0)
        return jstack_call_frames(world, run->process,
                                  shorthand_call(world, run->process, run->index));

    const struct route_step *step = run_step(world, run);
    const uint32_t table = route_step_target(world, step);
    if (step_class_of(step->type) == STEP_CLASS_SQL &&
        component_at(world, table)->kind == KIND_TABLE)
        return jstack_target_frames(world, run->process, table_target(world, table));
    return jstack_target_frames(world, run->process, name_text(world, step->targets));
}

static struct jstack_frames jstack_job_frames(const struct world *world, uint32_t id,
                                              const struct job *job)
{
    switch (job->state) {
    case JOB_CALLS:
        if (job->run != 0)
            return jstack_run_frames(world, run_at(world, id, job->run));
        return jstack_call_frames(world, id, job->call);
    case JOB_AWAY:
        return jstack_reading;
    case JOB_WRITES:
        return (struct jstack_frames){JSTACK_RUNNABLE,
                                      "sun.nio.ch.FileDispatcherImpl.write0(Native Method)", NULL};
    case JOB_BLOCKED:
        return (struct jstack_frames){JSTACK_TIMED_PARKED,
                                      "java.util.concurrent.Semaphore.tryAcquire", NULL};
    default:
        return jstack_computing;
    }
}

/* --- Threads ---------------------------------------------------------------------------------- */

/* The frame of a route has the number of its current line. */
static void jstack_append_route(const struct jstack_dump *dump, const struct run *run)
{
    char class_name[NAME_BYTES], method[NAME_BYTES];
    spring_append_class_name(&TEXT_CLEARED(class_name), component_at(dump->world, dump->id)->name);
    spring_append_class_name(&TEXT_CLEARED(method),
                             component_at(dump->world, run->origin.route)->name);
    method[0] = component_at(dump->world, run->origin.route)->name[0];
    text_printf(dump->text, "\tat demo.%s.%s(%s.java:%u)\n", class_name, method, class_name,
                run->origin.line + 1u);
}

/* Returns the frames of a thread without a job. Tomcat's acceptor parks at maxConnections. */
static struct jstack_frames jstack_idle_frames(const struct world *world, uint32_t id,
                                               enum thread_group group)
{
    const struct server *server = server_of(world, id);
    if (group == THREADS_ACCEPTOR &&
        server->connections >= parameter_get(world, id, SERVER_MAX_CONNECTIONS))
        return (struct jstack_frames){
            JSTACK_PARKED, "org.apache.tomcat.util.threads.LimitLatch.countUpOrAwait", NULL};
    if (group == THREADS_ACCEPTOR)
        return (struct jstack_frames){JSTACK_RUNNABLE, "sun.nio.ch.Net.accept(Native Method)",
                                      NULL};
    if (group == THREADS_SCHEDULER)
        return (struct jstack_frames){
            JSTACK_TIMED_PARKED,
            "java.util.concurrent.ScheduledThreadPoolExecutor$DelayedWorkQueue.take", NULL};
    if (group == THREADS_REQUEST && server->loop_count != 0)
        return (struct jstack_frames){JSTACK_RUNNABLE, "sun.nio.ch.EPoll.wait(Native Method)",
                                      NULL};
    if (group == THREADS_REQUEST && parameter_get(world, id, SERVER_CONNECTION_THREADS) != 0)
        return (struct jstack_frames){
            JSTACK_RUNNABLE, "java.net.SocketInputStream.socketRead0(Native Method)", NULL};
    return jstack_idle;
}

static void jstack_append_header(struct text *text, const struct jvm_thread *thread,
                                 const char *priority, enum jstack_state state)
{
    text_printf(text, "\"%s\" %sos_prio=0 cpu=", thread->name, priority);
    text_add_fixed(text, (int64_t)(thread->cpu_ns / (10 * US_NS)), 2);
    text_printf(text, "ms nid=0x%x %s\n", thread->tid,
                state == JSTACK_RUNNABLE ? "runnable" : "waiting on condition");
}

static void jstack_add_java_thread(struct jstack_dump *dump, const struct jvm_thread *thread)
{
    static const char *const states[] = {"RUNNABLE", "WAITING (parking)", "TIMED_WAITING (parking)",
                                         "TIMED_WAITING (sleeping)"};
    const struct world *world = dump->world;
    const struct server *server = server_of(world, dump->id);
    struct jstack_frames frames = jstack_idle_frames(world, dump->id, thread->group);
    uint32_t run = 0;
    if (thread->job != 0) {
        run = job_at(world, server, thread->job)->run;
        frames = jstack_job_frames(world, dump->id, job_at(world, server, thread->job));
    } else if (thread->group == THREADS_SCHEDULER && server->runs.scheduled_run != 0) {
        run = server->runs.scheduled_run;
        frames = jstack_run_frames(world, run_at(world, dump->id, run));
    }

    dump->totals[frames.state]++;
    if (thread->tid == 0)
        return;

    jstack_append_header(dump->text, thread, "daemon prio=5 ", frames.state);
    text_printf(dump->text, "   java.lang.Thread.State: %s\n", states[frames.state]);
    if (frames.top != NULL)
        text_printf(dump->text, "\tat %s\n", frames.top);
    if (frames.library != NULL)
        text_printf(dump->text, "\tat %s\n", frames.library);
    if (run != 0 && run_at(world, dump->id, run)->origin.route != 0)
        jstack_append_route(dump, run_at(world, dump->id, run));
    else if (frames.top == NULL)
        text_add(dump->text, "\tat app.Handler.handle\n");
    text_add_char(dump->text, '\n');
}

/* The JVM's own threads have neither a stack nor a Java state. */
static void jstack_add_thread(void *user, const struct jvm_thread *thread)
{
    struct jstack_dump *dump = user;
    if (thread->group < THREADS_MARKER) {
        jstack_add_java_thread(dump, thread);
    } else if (thread->tid != 0) {
        jstack_append_header(dump->text, thread, "", JSTACK_RUNNABLE);
        text_add_char(dump->text, '\n');
    }
}

void jstack_append(struct text *text, const struct world *world, uint32_t id)
{
    struct jstack_dump dump = {.text = text, .world = world, .id = id};
    text_add(text,
             "Full thread dump OpenJDK 64-Bit Server VM (17.0.15+6 mixed mode, sharing):\n\n");
    threads_visit(world, id, jstack_add_thread, &dump);

    const uint64_t runnable = dump.totals[JSTACK_RUNNABLE], waiting = dump.totals[JSTACK_PARKED],
                   timed = dump.totals[JSTACK_TIMED_PARKED] + dump.totals[JSTACK_SLEEPING];
    text_printf(text,
                "%" PRIu64 " threads: %" PRIu64 " RUNNABLE, %" PRIu64 " WAITING, %" PRIu64
                " TIMED_WAITING\n",
                runnable + waiting + timed, runnable, waiting, timed);
}
