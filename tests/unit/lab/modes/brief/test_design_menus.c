/*
 * Tests that a brief accepts everything that its menus offer, and that the menus can build each of
 * its passing designs. No trial runs here, because `outage check` verifies those designs.
 */
/* Tier: ci, design, costly, slow, cost=10. */
#include "tests/unit/fixtures/design_screen_fixture.h"

#include "lab/app/open/open.h"
#include "lab/world_edit/plan.h"
#include "sim/route/route.h"

static void for_each_brief(void (*check)(struct lab *lab))
{
    for (uint32_t i = 0, count = 1; i < count; i++) {
        struct lab *lab = open_lab(LANGUAGE_EN);
        type(lab, (char[]){'d', (char)('1' + i), 0});
        const struct briefs *briefs = briefs_of(&lab->model);
        count = briefs->entries[briefs->count - 1].number;
        assert_true(count >= 7);
        enter(lab);
        enter(lab);
        check(lab);
        close_lab(lab);
    }
}

/* --- Every row works -------------------------------------------------------------------------- */

static void assert_rows_are_accepted(struct lab *lab)
{
    const struct menu *menu = menu_of(&lab->model);
    for (uint32_t i = 0; i < menu->count; i++) {
        menu_build_plan(&lab->model, &menu->rows[i]);
        if (menu->plan.refusal || !menu_brief_allows(&lab->model))
            fail_msg("%s refuses:\n%s", menu->design.brief->id, menu->plan.lines);
    }
}

/* Checks every host of each row of Add (key a), or every value of each row of Edit (key e). */
static void check_submenus(struct lab *lab, const char *key)
{
    static struct menu parent; /* Restoring it is much cheaper than Esc, which fills it again. */
    struct menu *menu = menu_of(&lab->model);
    type(lab, key);
    parent = *menu;
    for (uint32_t row = 0; row < parent.count; row++) {
        if (menu->rows[row].disabled || strcmp(menu->rows[row].label, "Other setting") == 0)
            continue;
        menu->cursor = row;
        enter(lab);
        assert_non_null(menu->parent);
        assert_rows_are_accepted(lab);
        *menu = parent;
    }
    type(lab, "q");
}

static void apply_each_addition(struct lab *lab, const char *keys)
{
    static struct menu saved_menu;
    struct menu *menu = menu_of(&lab->model);
    type(lab, keys);
    const struct screen *screen = lab->model.screen;
    saved_menu = *menu;
    type(lab, "q");
    for (uint32_t row = 0; row < saved_menu.count; row++) {
        if (saved_menu.rows[row].disabled) {
            assert_string_equal(saved_menu.rows[row].label, "None");
            continue;
        }
        model_show(&lab->model, screen);
        *menu = saved_menu;
        menu->cursor = row;
        enter(lab);
        if (menu->parent) {
            assert_rows_are_accepted(lab);
            enter(lab);
            check_submenus(lab, "a");
        }
        assert_int_equal(design_of(&lab->model)->undo_count, 1);
        type(lab, "u");
    }
}

static void check_menus(struct lab *lab)
{
    /* The component that is selected first has more to edit than "Other setting". */
    type(lab, "e");
    assert_true(menu_of(&lab->model)->count > 1);
    type(lab, "q");

    apply_each_addition(lab, "a");
    apply_each_addition(lab, "a]");
    const struct world *world = model_world(&lab->model);
    for (uint32_t id = 0; (id = component_next(world, id, KIND_NONE)) != 0;)
        if (component_is_process(world, id)) {
            tab_to(lab, name_of(world, id));
            check_submenus(lab, "e");
        }
}

static void no_row_is_refused(void **)
{
    for_each_brief(check_menus);
}

/* --- The passing designs ---------------------------------------------------------------------- */

static void remove_component(struct lab *lab, const char *name)
{
    tab_to(lab, name);
    press(lab, KEY_CODE_DELETE);
}

static void retry_forever(struct lab *lab, const char *client, const char *delay)
{
    change(lab, client, "retry", "unlimited");
    change(lab, client, "retry_delay", delay);
}

static void reconnect_gradually(struct lab *lab, const char *client)
{
    change(lab, "lb", "on_marked_down", "shutdown");
    change(lab, client, "backoff", "exponential");
    change(lab, client, "jitter", "full");
}

static void build_sessions(struct lab *lab, int design_number)
{
    add(lab, "Another web", "New host");
    add(lab, "Redis for sessions", design_number == 1 ? "New host" : "web-1");
    change(lab, "hub", "Persistence", "AOF + RDB");
    if (design_number == 2)
        change(lab, "lb", "Move", "web-1");
}

static void build_orders(struct lab *lab, int design_number)
{
    if (design_number == 1) {
        change(lab, "db", "Persistence", "AOF + RDB");
        change(lab, "db", "appendfsync", "always");
        add(lab, "Redis Sentinel", "New host");
        change(lab, "s1", "Move", "db-1");
        change(lab, "s2", "Move", "db-2-host");
        change(lab, "s3", "Size", "2 cores, 512");
        change(lab, "orders", "timeout", "2s");
    } else if (design_number == 2) {
        add(lab, "Kafka", "New host");
        change(lab, "k1", "min.insync.replicas", "2");
    } else {
        add(lab, "Quorum queue", "New host");
        change(lab, "q2", "Heartbeat", "5s");
        change(lab, "orders", "confirms", "yes");
    }
    if (design_number > 1) {
        remove_component(lab, "db");
        for (int i = 1; i <= 3; i++)
            change(lab, (char[]){design_number == 2 ? 'k' : 'q', (char)('0' + i), 0}, "Size",
                   "2 cores, 2");
    }
    retry_forever(lab, "orders", "500ms");
}

static void build_notifications(struct lab *lab, int design_number)
{
    if (design_number == 1)
        add(lab, "Worker", "New host");
    else
        change(lab, "sender", "Move", "mq-1");
    change(lab, "sender", "threads", design_number == 1 ? "50" : "100");
    change(lab, "sender", "ack", "after");
    change(lab, "mq", "Queue type", "Quorum");
    change(lab, "events", "confirms", "yes");
    retry_forever(lab, "events", "1s");
}

static void build_taxis(struct lab *lab, int design_number)
{
    if (design_number == 1) {
        change(lab, "map", "permessage-deflate", "no");
    } else {
        change(lab, "map", "stack", "webflux");
        change(lab, "map", "heap", "200m");
        change(lab, "map", "Size", "2 cores, 512");
    }
    add(lab, "Another web", "New host");
    if (design_number == 2)
        change(lab, "lb", "Move", "map-1");
    change(lab, "riders", "mode", "ws");
    retry_forever(lab, "riders", "1s");
    reconnect_gradually(lab, "riders");
}

static void build_sale(struct lab *lab, int design_number)
{
    if (design_number == 2)
        change(lab, "db", "Size", "2 cores, 1");
    add(lab, "Replica of db", "New host");
    change(lab, "db", "synchronous_standby_names", "db-2");
    if (design_number == 1) {
        add(lab, "Redis cache", "New host");
        change(lab, "cache", "Persistence", "None");
    } else {
        change(lab, "shop", "read_from", "db,db-2");
    }
}

static void build_coupons(struct lab *lab, int design_number)
{
    type(lab, "c");
    press(lab, KEY_CODE_DELETE);
    if (design_number == 1) {
        edit_code(lab, "begin", "Retry up to 3 times");
        edit_code(lab, "insert", "Add a unique key");
        edit_code(lab, "update", "Atomic UPDATE");
    } else {
        edit_code(lab, "select coupons", "Lock the row (FOR UPDATE)");
        edit_code(lab, "select coupons", "Check before locking, too");
    }
    press(lab, KEY_CODE_ESCAPE);
}

static void build_chat(struct lab *lab, int design_number)
{
    change(lab, "chat", "stack", "webflux");
    change(lab, "chat", "heap", "1g");
    change(lab, "chat", "Size", "2 cores, 2");
    add(lab, "Another web", "New host");
    add(lab, "Redis Pub/Sub", design_number == 1 ? "New host" : "edge-1");
    change(lab, "lb", "Size", "2 cores, 2");
    if (design_number == 1) {
        add(lab, "Another web", "New host");
    } else {
        change(lab, "lb", "ip_local_port_range", "1024");
    }
    reconnect_gradually(lab, "people");
}

static const struct {
    const char *brief;
    void (*build)(struct lab *lab, int design_number); /* Builds pass-NUMBER.lab. */
} builders[] = {{"shop-sessions", build_sessions},
                {"orders-never-lost", build_orders},
                {"notifications", build_notifications},
                {"live-taxis", build_taxis},
                {"sale-database", build_sale},
                {"first-come-coupons", build_coupons},
                {"chat-50000", build_chat}};

enum { MAX_COMPONENTS = 32, DESCRIPTION_BYTES = 8192 };

/* The menus choose their own names, so a component's kind stands for its name. */
static void describe_settings(struct text *out, const struct world *world, uint32_t id)
{
    const struct kind *kind = component_kind(world, id);
    text_printf(out, " %s", kind->name);
    for (unsigned i = 0; i < kind->parameter_count; i++) {
        char value[COMMAND_BYTES] = "", item[COMMAND_BYTES];
        setting_append(&TEXT(value), world, id, kind->parameters[i].name);
        text_printf(out, " %s=", kind->parameters[i].name);
        for (const char *list = value; text_list_next(&list, item, sizeof item);) {
            uint32_t referenced_id = component_find(world, item);
            text_printf(out, "%s,",
                        referenced_id ? component_kind(world, referenced_id)->name : item);
        }
    }
}

static void describe_host(struct text *out, const struct world *world, uint32_t host)
{
    describe_settings(out, world, host);
    for (enum kind_id kind = 1; kind < KIND_COUNT; kind++)
        for (uint32_t id = 0; (id = component_next(world, id, kind)) != 0;)
            if (component_at(world, id)->machine == host)
                text_printf(out, " runs %s", catalog[kind]->name);
}

static int compare_lines(const void *a, const void *b)
{
    return strcmp(a, b);
}

/* Writes one line for each component, with its settings, its host and its code, in sorted order. */
static void describe_world(char lines[MAX_COMPONENTS][DESCRIPTION_BYTES], const struct world *world)
{
    size_t count = 0;
    memset(lines, 0, MAX_COMPONENTS * sizeof *lines);
    for (uint32_t id = 0; (id = component_next(world, id, KIND_NONE)) != 0; count++) {
        assert_true(count < MAX_COMPONENTS);
        struct text line = TEXT(lines[count]);
        describe_settings(&line, world, id);
        if (component_at(world, id)->machine)
            describe_host(&line, world, component_at(world, id)->machine);
        if (is_kind(world, id, KIND_ROUTE))
            route_print(&line, world, route_definition_at(world, route_of(world, id)->definition),
                        "; ");
        assert_false(line.cut);
    }
    qsort(lines, count, sizeof *lines, compare_lines);
}

static void check_passing_designs(struct lab *lab)
{
    static char built[MAX_COMPONENTS][DESCRIPTION_BYTES],
        reference[MAX_COMPONENTS][DESCRIPTION_BYTES];
    const struct design *design = design_of(&lab->model);
    size_t builder = 0;
    while (strcmp(builders[builder].brief, design->brief->id) != 0)
        assert_true(++builder < sizeof builders / sizeof *builders);
    for (int design_number = 1;; design_number++) {
        char name[32];
        snprintf(name, sizeof name, "pass-%d.lab", design_number);
        char *file = brief_read_reference_design(design->brief, name);
        if (!file) {
            assert_true(design_number > 1);
            return;
        }
        builders[builder].build(lab, design_number);
        describe_world(built, model_world(&lab->model));
        assert_true(design_show(&lab->model, file));
        describe_world(reference, model_world(&lab->model));
        free(file);
        for (int i = 0; i < MAX_COMPONENTS; i++)
            if (strcmp(built[i], reference[i]) != 0)
                fail_msg("%s/%s has\n%s\nbut the menus built\n%s\n", design->brief->id, name,
                         reference[i], built[i]);
        while (design->undo_count)
            type(lab, "u");
    }
}

static void the_menus_build_every_passing_design(void **)
{
    for_each_brief(check_passing_designs);
}

int main(void)
{
    const struct CMUnitTest tests[] = {
        cmocka_unit_test(no_row_is_refused),
        cmocka_unit_test(the_menus_build_every_passing_design),
    };
    return cmocka_run_group_tests(tests, NULL, NULL);
}
