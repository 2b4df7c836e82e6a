/* Tests each rule for the commands of a typed fix, on both sides of its boundary, without a run. */
#include "tests/unit/fixtures/fix_skeleton.h"

#define FAULT_NS  (10 * SECOND_NS)
#define ADDITIONS "add store copy on app-1 && add store third on app-1 && add mysql db on app-1"

#define REACTION    "at 15s tell copy REPLICAOF NO ONE"
#define PREPARATION "at 5s tell cache BGSAVE"
#define PERIODIC    "every 3s tell cache BGSAVE"

struct rule_case {
    char *option; /* The commands of the lesson's only option, or NULL. */
    const char *typed;
    enum shortcut expected;
};

/* The scenario raises the load at 2 s, and its fault hits `cache` at 10 s. */
static void assert_cases(const struct rule_case *cases, size_t count)
{
    static struct fix_table table = {
        .fixed = {"orders.timeout db.wait_timeout", "redis-1"},
        .events = {{.time_ns = 2 * SECOND_NS, .target = "orders", .is_load = true},
                   {.time_ns = FAULT_NS, .target = "cache", .is_fault = true}},
        .event_count = 2};
    struct lab *lab = open_fix(1, 80, 24);
    struct session *session = table_build(table_of(lab), &(struct change){.custom = ADDITIONS});
    assert_non_null(session);

    unsigned wrong_count = 0;
    for (const struct rule_case *row = cases; row < cases + count; row++) {
        char culprit[FIX_NAME_BYTES] = "";
        table.sources[0] = row->option;
        const enum shortcut found = command_rules_check(&table, session_variant(session, 0)->world,
                                                        row->typed, &TEXT(culprit));
        if (found == row->expected && (found == SHORTCUT_NONE) == !culprit[0])
            continue;
        print_message("%s: shortcut %d (%s), not %d\n", row->typed, found, culprit, row->expected);
        wrong_count++;
    }

    session_close(session);
    close_lab(lab);
    assert_int_equal(wrong_count, 0);
}

static void only_settings_are_free_at_the_start(void **)
{
    static const struct rule_case cases[] = {
        {NULL, "set cache appendonly=yes && machine spare", SHORTCUT_NONE},
        {NULL, "print cache.keys", SHORTCUT_NONE},
        {NULL, "tell cache config set appendonly yes", SHORTCUT_NONE},
        {NULL, "tell copy REPLICAOF cache", SHORTCUT_NONE},
        {NULL, "tell cache FLUSHALL", SHORTCUT_SCENARIO},
        {NULL, "tell db SET GLOBAL max_connections=5", SHORTCUT_NONE},
        {NULL, "tell db DELETE FROM orders", SHORTCUT_SCENARIO},
        {NULL, "restart cache", SHORTCUT_NONE},
        {NULL, "restart cache after 5s", SHORTCUT_SCENARIO},
        {NULL, "idle: set cache appendonly=yes", SHORTCUT_SCENARIO},
        {NULL, "machine spare && stop cache", SHORTCUT_SCENARIO}};
    assert_cases(cases, sizeof cases / sizeof *cases);
}

static void a_command_needs_the_timing_of_an_option(void **)
{
    static const struct rule_case cases[] = {
        {REACTION, "at 15s tell copy replicaof no one", SHORTCUT_NONE},
        {REACTION, "at 20s tell copy REPLICAOF NO ONE", SHORTCUT_NONE},
        {REACTION, "at 14999ms tell copy REPLICAOF NO ONE", SHORTCUT_UNJUDGED},
        {REACTION, "at 11s tell copy REPLICAOF NO ONE", SHORTCUT_UNJUDGED},
        {REACTION, "at 10999ms tell copy REPLICAOF NO ONE", SHORTCUT_TIMING},
        {REACTION, "at 9s tell copy REPLICAOF NO ONE", SHORTCUT_TIMING},
        {REACTION, "every 20s tell copy REPLICAOF NO ONE", SHORTCUT_UNJUDGED},
        {REACTION " && at 12s start cache", "at 12s tell copy REPLICAOF NO ONE", SHORTCUT_NONE},
        {PREPARATION, "at 9999ms tell cache BGSAVE", SHORTCUT_NONE},
        {PREPARATION, "at 10s tell cache BGSAVE", SHORTCUT_TIMING},
        {PREPARATION, "every 4s tell cache BGSAVE", SHORTCUT_UNJUDGED},
        {PERIODIC, "every 4s tell cache BGSAVE", SHORTCUT_NONE},
        {PERIODIC, "at 4s tell cache BGSAVE", SHORTCUT_TIMING},
        {"tell cache SET k 1", "tell cache SET k 2", SHORTCUT_NONE},
        {"tell cache SET k 1", "at 4s tell cache SET k 2", SHORTCUT_TIMING},
        {"at 15s alter-table db", "at 10001ms alter-table db", SHORTCUT_NONE},
        {"at 15s alter-table db", "at 10s alter-table db", SHORTCUT_TIMING}};
    assert_cases(cases, sizeof cases / sizeof *cases);
}

static void a_command_needs_the_action_and_the_target_of_an_option(void **)
{
    static const struct rule_case cases[] = {
        {REACTION, "at 20s tell copy FLUSHALL", SHORTCUT_UNJUDGED},
        {REACTION, "at 20s stop copy", SHORTCUT_UNJUDGED},
        {REACTION, "at 20s tell third REPLICAOF NO ONE", SHORTCUT_NONE},
        {REACTION, "at 20s tell cache REPLICAOF NO ONE", SHORTCUT_UNJUDGED},
        {REACTION, "idle: at 20s tell copy REPLICAOF NO ONE", SHORTCUT_UNJUDGED},
        {PREPARATION, "at 6s tell copy BGSAVE", SHORTCUT_TIMING},
        {"at 15s set orders to=copy", "at 20s set orders to=third", SHORTCUT_NONE},
        {"at 15s set orders to=copy", "at 20s set orders to=copy retry=1", SHORTCUT_UNJUDGED},
        {"at 15s start spare", "at 20s start mine", SHORTCUT_NONE},
        {"at 15s start spare", "at 20s start cache", SHORTCUT_UNJUDGED},
        {"at 15s start cache", "at 20s start mine", SHORTCUT_UNJUDGED},
        {"at 15s alter-table db", "at 20s alter-table db other", SHORTCUT_UNJUDGED}};
    assert_cases(cases, sizeof cases / sizeof *cases);
}

static void a_fixed_line_protects_only_what_it_names(void **)
{
    static const struct rule_case cases[] = {
        {NULL, "set orders retry=1 timeout=2s", SHORTCUT_FIXED},
        {NULL, "set orders retry=1", SHORTCUT_NONE},
        {NULL, "remove orders", SHORTCUT_FIXED},
        {NULL, "remove third", SHORTCUT_NONE},
        {NULL, "set redis-1 cores=3", SHORTCUT_FIXED},
        {NULL, "set redis-10 cores=3", SHORTCUT_NONE},
        {NULL, "tell db \"SET GLOBAL wait_timeout=4\"", SHORTCUT_FIXED},
        {NULL, "tell db \"SET GLOBAL lock_wait_timeout=4\"", SHORTCUT_NONE},
        {"set orders timeout=2s", "set orders timeout=2s", SHORTCUT_NONE}};
    assert_cases(cases, sizeof cases / sizeof *cases);
}

int main(void)
{
    const struct CMUnitTest tests[] = {
        cmocka_unit_test(only_settings_are_free_at_the_start),
        cmocka_unit_test(a_command_needs_the_timing_of_an_option),
        cmocka_unit_test(a_command_needs_the_action_and_the_target_of_an_option),
        cmocka_unit_test(a_fixed_line_protects_only_what_it_names)};
    return cmocka_run_group_tests(tests, open_folder, close_folder);
}
