/*
 * Tests every caller against every target: the pairing works, or a message says what to do instead.
 */
/* Tier: ci, exhaustive, slow. */

#include "tests/unit/fixtures/command_line.h"

#define REDIS "add store r on b\n"
#define NODES                                                                                      \
    "add store n1 on b cluster-enabled=yes\nadd store n2 on c cluster-enabled=yes\n"               \
    "add store n3 on d cluster-enabled=yes\ncluster create n1,n2,n3\n"
#define SERVER   "add server s on b\n"
#define POSTGRES "add postgres p on b\n"

static const struct {
    const char *names, *lines;
} targets[] = {
    {"r", REDIS},
    {"s1,s2,s3", REDIS "add sentinel s1 on b watch=r\nadd sentinel s2 on c watch=r\n"
                       "add sentinel s3 on d watch=r\n"},
    {"n1,n2,n3", NODES},
    {"n1", NODES},
    {"s", SERVER},
    {"lb", SERVER "add balancer lb on c to=s\n"},
    {"lb", REDIS "add balancer lb on c to=r mode=tcp\n"},
    {"p", POSTGRES},
    {"m", "add mysql m on b\n"},
    {"m", "add mariadb m on b\n"},
    {"pb", POSTGRES "add pgbouncer pb on c to=p\n"},
    {"ep", POSTGRES "add endpoint ep on c to=p\n"},
    {"q", "add rabbitmq q on b\n"},
    {"k", "add kafka k on b\n"},
};
#define TARGETS (sizeof targets / sizeof *targets)

#define USERS  "\nadd client u on a to=x rate=20/s"
#define SERVED "expect u.acked > 20\nexpect u.failed == 0"
#define CHAT                                                                                       \
    "add server y on e websocket=yes bus=$t\nadd balancer front on a to=x,y\n"                     \
    "add client u on a to=front op=ws connections=4 room=4 send=0/s\nat 1s set u send=5/s"

/* One letter per target, in the order above: o works, w is accepted with a warning, r is refused.
 */
static const struct {
    const char *lines, *expectations, *outcomes;
} callers[] = {
    {"add client u on a to=$t rate=20/s", SERVED, "orrwoooooooooo"},
    {"add client u on a to=$t rate=20/s op=get", SERVED, "orrwrworrrrrrr"},
    {"add client u on a to=$t rate=20/s op=http", SERVED, "rrrroowrrrrrrr"},
    {"add client u on a to=$t rate=20/s op=publish", SERVED, "rrrrrwwrrrrror"},
    {"add client u on a via=$t rate=20/s", SERVED, "rooorrrrrrrrrr"},
    {"add server x on a via=$t" USERS, SERVED "\nexpect x.calls > 20", "rooorrrrrrrrrr"},
    {"add server x on a calls=$t" USERS, SERVED "\nexpect x.calls > 20", "orwwoooooooorr"},
    {"add server x on a calls_at_start=$t" USERS " start=1s", SERVED, "orwwoooooooorr"},
    {"add postgres db on e\nadd server x on a calls=db calls_keys=5 cache=$t" USERS,
     SERVED "\nexpect x.cache_hits > 20", "oooorrorrrrrrr"},
    {"add server x on a sessions=$t" USERS, SERVED "\nexpect u.logged_out == 0", "oooorrorrrrrrr"},
    {"add server x on a websocket=yes bus=$t\n" CHAT,
     "expect u.deliveries > 40\nexpect u.missed == 0", "oooorrrrrrrroo"},
    {"add server x on a publish=$t" USERS, "expect x.bus_sent > 20", "wwwwrrrrrrrroo"},
    {"add server x on a bus=$t" USERS, "expect x.bus_sent > 20", "wwwwrrrrrrrrww"},
    {"add rabbitmq in on e\nadd worker w on a from=in calls=$t\nadd client u on a to=in rate=20/s",
     "expect w.done > 20\nexpect w.calls_failed == 0", "orrwoooooooorr"},
    {"add worker w on a from=$t\nadd client u on a to=$t rate=20/s", "expect w.done > 20",
     "rrrrrrrrrrrroo"},
    {"add balancer x on a to=$t" USERS, SERVED, "rrrrorrrrrrrrr"},
    {"add balancer x on a mode=tcp to=$t" USERS, SERVED, "orwworrrrrrrrr"},
    {"add pgbouncer x on a to=$t" USERS, SERVED, "rrrrrrrorrrorr"},
    {"add endpoint x on a to=$t" USERS, SERVED, "rrrrrrrooorrrr"},
    {"add hpa h on a target=$t minReplicas=2\nadd balancer x on a to=$t" USERS, SERVED,
     "rrrrorrrrrrrrr"},
};

/* A message must say what to specify, use or set, or that the pairing is not supported yet. */
static bool message_suggests_a_fix(void)
{
    static const char *const hints[] = {"specify", "use ",     "via=",  "no way", "only",
                                        "must be", "can call", "takes", "e.g."};
    for (size_t i = 0; i < sizeof hints / sizeof *hints; i++)
        if (strstr(output, hints[i]))
            return true;
    return false;
}

static char outcome(size_t caller, size_t target)
{
    int status = sh("t=%s; printf '%%s' \"machine a\nmachine b\nmachine c\nmachine d\nmachine e\n"
                    "%s%s\nrun 5s\n%s\" | $O run --quiet - 2>&1",
                    targets[target].names, targets[target].lines, callers[caller].lines,
                    callers[caller].expectations);
    if (status == 0 && !output[0])
        return 'o';
    if ((status == 2 || strstr(output, "warning: ")) && message_suggests_a_fix())
        return status == 2 ? 'r' : 'w';
    print_error("%s\nwith %s: %s", callers[caller].lines, targets[target].names, output);
    return '!';
}

static void each_pairing_works_or_explains_itself(void **)
{
    unsigned mismatches = 0;
    for (size_t caller = 0; caller < sizeof callers / sizeof *callers; caller++) {
        char found[TARGETS + 1] = "";
        for (size_t target = 0; target < TARGETS; target++)
            found[target] = outcome(caller, target);
        if (strcmp(found, callers[caller].outcomes) == 0)
            continue;
        print_error("caller %zu: expected %s, found %s\n", caller, callers[caller].outcomes, found);
        mismatches++;
    }
    assert_int_equal(mismatches, 0);
}

int main(void)
{
    const struct CMUnitTest tests[] = {cmocka_unit_test(each_pairing_works_or_explains_itself)};
    return cmocka_run_group_tests(tests, folder_make, folder_remove);
}
