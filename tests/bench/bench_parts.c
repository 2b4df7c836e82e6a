/*
 * Worlds of many parts: the CPU time of an event among 1,000 stores beside one among 10.
 *
 * Each store has a machine, and a client on another.  Building the world and its first second, in
 * which the connections are opened, do not count.
 */
#include <string.h>

#include "bench_common.h"
#include "lab/session/session.h"

enum { FEW = 10, MANY = 1000, PAIR_BYTES = 256, TRIES = 5 };
#define WRITES 300000 /* that are timed, in both worlds */
#define RATE   100    /* of each client, a second */
#define GOAL   1.5

static double cpu_seconds(void)
{
    struct timespec now;
    clock_gettime(CLOCK_PROCESS_CPUTIME_ID, &now);
    return (double)now.tv_sec + (double)now.tv_nsec * 1e-9;
}

static const char *script_of(unsigned stores)
{
    static char script[(MANY + 1) * PAIR_BYTES];
    char *end = script + snprintf(script, PAIR_BYTES, "seed 1\nnetwork latency=0.5ms\n");
    for (unsigned i = 0; i < stores; i++)
        end += snprintf(end, PAIR_BYTES,
                        "machine r%u\nmachine a%u\n"
                        "add store s%u on r%u save=\"\" appendonly=yes\n"
                        "add client c%u on a%u to=s%u op=set rate=%d/s connections=5\n",
                        i, i, i, i, i, i, i, RATE);
    return script;
}

static double event_ns(unsigned stores)
{
    const char *script = script_of(stores);
    struct session_options options = {0};
    struct error error;
    struct session *session = session_open(script, strlen(script), &options, &error);
    if (!session || session_build(session) == SESSION_FAILED) {
        fputs("a world could not be built\n", stderr);
        exit(1);
    }
    session_advance(session, SECOND_NS, 0);
    uint64_t events = session_variant(session, 0)->world->events;
    double start = cpu_seconds();
    session_advance(session, SECOND_NS + WRITES / RATE / stores * SECOND_NS, 0);
    double seconds = cpu_seconds() - start;
    events = session_variant(session, 0)->world->events - events;
    session_close(session);
    return seconds / (double)events * 1e9;
}

int main(void)
{
    double few[TRIES], many[TRIES];
    for (int i = 0; i < TRIES; i++) {
        few[i] = event_ns(FEW);
        many[i] = event_ns(MANY);
    }
    qsort(few, TRIES, sizeof *few, compare_doubles);
    qsort(many, TRIES, sizeof *many, compare_doubles);
    double ratio = many[TRIES / 2] / few[TRIES / 2];
    printf("an event among %d stores %.0f ns, among %d stores %.0f ns: %.2f times (goal %.1f)\n",
           FEW, few[TRIES / 2], MANY, many[TRIES / 2], ratio, GOAL);
    keep_goal("an event among 1,000 stores", ratio, "of one among 10", AT_MOST, GOAL);
    return 0;
}
