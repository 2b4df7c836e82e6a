/*
 * Draws random systems with faults at random sizes, and checks that nothing is truncated, the
 * selection is visible, and the caption fits.
 */
/* Tier: ci, exhaustive. */
#include "tests/unit/fixtures/dice.h"
#include "tests/unit/fixtures/lab_fixture.h"

#include "lab/app/commands/command.h"
#include "lab/app/view/caption.h"
#include "lab/pictures/map/map.h"

#define PARTS_MAX 30

/* --- Generating a system ---------------------------------------------------------------------- */

struct shop {
    char script[16384];
    size_t used;
    int component_count;
};

static void append_script_line(struct shop *shop, const char *format, ...)
{
    va_list arguments;
    va_start(arguments, format);
    int length =
        vsnprintf(shop->script + shop->used, sizeof shop->script - shop->used, format, arguments);
    va_end(arguments);
    shop->used += (size_t)length;
    assert_true(shop->used < sizeof shop->script);
}

/* Adds a component on its own machine. */
static void add(struct shop *shop, const char *kind, const char *name, const char *settings)
{
    if (shop->component_count == PARTS_MAX)
        return;
    shop->component_count++;
    append_script_line(shop, "machine m%d zone=%c\nadd %s %s on m%d %s\n", shop->component_count,
                       'a' + shop->component_count % 3, kind, name, shop->component_count,
                       settings);
}

struct name {
    char text[NAME_BYTES];
};

static struct name name_of(const char *text, int number)
{
    struct name name;
    snprintf(name.text, sizeof name.text, "%.20s-%d", text, number);
    return name;
}

/* Adds a client, a balancer if there are several servers, and Redis with replicas and Sentinels. */
static void add_web_tier(struct shop *shop, struct dice *dice, int number)
{
    const struct name redis = name_of("cache", number), lb = name_of("lb", number);
    char settings[400], servers[300] = "";
    int replicas = (int)draw(dice, 3), count = 1 + (int)draw(dice, 6);
    add(shop, "store", redis.text, "");
    snprintf(settings, sizeof settings, "replicaof=%s", redis.text);
    for (int i = 1; i <= replicas; i++)
        add(shop, "store", name_of(redis.text, i).text, settings);
    snprintf(settings, sizeof settings, "watch=%s", redis.text);
    for (int i = 1; i <= 3 && replicas; i++)
        add(shop, "sentinel", name_of("s", number * 10 + i).text, settings);
    for (int i = 1; i <= count && shop->component_count < PARTS_MAX - 2; i++) {
        const struct name server = name_of("web", number * 10 + i);
        snprintf(settings, sizeof settings, "service=1ms calls=%s calls_op=set", redis.text);
        add(shop, "server", server.text, settings);
        snprintf(servers + strlen(servers), sizeof servers - strlen(servers), "%s%s",
                 i > 1 ? "," : "", server.text);
    }
    if (!servers[0])
        return;
    snprintf(settings, sizeof settings, "to=%s", servers);
    add(shop, "balancer", lb.text, settings);
    snprintf(settings, sizeof settings, "to=%s op=http rate=%u/s", lb.text, 10 + draw(dice, 300));
    add(shop, "client", name_of("users", number).text, settings);
}

static void add_queue_tier(struct shop *shop, struct dice *dice, int number)
{
    const struct name queue = name_of("mq", number);
    char settings[400];
    add(shop, "rabbitmq", queue.text, "");
    snprintf(settings, sizeof settings, "to=%s op=publish rate=%u/s", queue.text,
             10 + draw(dice, 200));
    add(shop, "client", name_of("orders", number).text, settings);
    snprintf(settings, sizeof settings, "from=%s work=5ms", queue.text);
    for (unsigned i = 1 + draw(dice, 4); i > 0; i--)
        add(shop, "worker", name_of("mail", number * 10 + (int)i).text, settings);
}

static void generate_shop(struct shop *shop, struct dice *dice)
{
    memset(shop, 0, sizeof *shop);
    append_script_line(shop, "seed %u\n", 1 + draw(dice, 1000));
    int max_count = 3 + (int)draw(dice, PARTS_MAX - 3);
    for (int number = 1; shop->component_count < max_count; number++)
        if (draw(dice, 3))
            add_web_tier(shop, dice, number);
        else
            add_queue_tier(shop, dice, number);
}

/* --- Drawing ---------------------------------------------------------------------------------- */

static void command(struct lab *lab, const char *line)
{
    if (!model_command(&lab->model, line))
        fail_msg("%s: %s", line, lab->model.message);
    pass_all(lab);
}

/* Some components fail individually, and some with their zone. */
static void inject_random_faults(struct lab *lab, struct dice *dice)
{
    char line[200];
    unsigned max_count = draw(dice, 3) ? 3 : 12;
    if (draw(dice, 4) == 0)
        command(lab, "power-cut zone=a");
    for (unsigned i = draw(dice, max_count); i > 0; i--) {
        const struct part *component =
            &lab->model.look.parts[draw(dice, lab->model.look.part_count)];
        if (catalog[component->kind]->role == ROLE_GROUND || !component->up)
            continue;
        snprintf(line, sizeof line, "kill %s", component->name);
        command(lab, line);
    }
    command(lab, "run 1s");
}

static void check_size(struct lab *lab, int rows, int columns, const char *selected)
{
    static struct frame_context frame;
    static char screen[65536];
    const struct map_options options = {.selected = selected, .hosts = rows % 2};
    struct canvas canvas;
    frame_context_init(&frame, &lab->model);
    assert_true(canvas_init(&canvas, rows, columns));
    canvas.large = columns >= 114;
    assert_in_range(map_height(&frame, columns, rows, &options), 1, rows);
    map_show(&frame, &canvas, ui_whole(&canvas), &options);
    bool cut = false, clickable = false;
    screen[0] = 0;
    for (int row = 0; row < rows; row++) {
        canvas_row(&canvas, row, screen + strlen(screen), 2048);
        strcat(screen, "\n");
        for (int column = 0; column < columns; column++) {
            cut = cut || canvas.cells[row * columns + column].flaw;
            clickable =
                clickable || spot_is(canvas_spot_at(&canvas, row, column), spot_part(selected));
        }
    }
    if (cut || (columns >= 24 && (!clickable || !strstr(screen, selected))))
        fail_msg("%s at %dx%d:\n%s", cut ? "cut" : selected, columns, rows, screen);
    struct system_caption caption = caption_of_system(&frame, 0, columns, true);
    assert_true(ui_width(caption.headline) <= columns && ui_width(caption.detail) <= columns);
    assert_true(columns < 78 || caption.headline[0]);
    canvas_release(&canvas);
}

static void check_sizes(struct lab *lab, struct dice *dice, int count)
{
    const struct look *snapshot = &lab->model.look;
    while (count > 0) {
        const struct part *component = &snapshot->parts[draw(dice, snapshot->part_count)];
        if (catalog[component->kind]->role == ROLE_GROUND)
            continue;
        lab->model.language = count-- % 2 ? LANGUAGE_EN : LANGUAGE_KO;
        int rows = 1 + (int)draw(dice, 24);
        check_size(lab, rows, 1 + (int)draw(dice, 200), component->name);
    }
}

static struct lab *open_shop(const struct shop *shop)
{
    struct lab *lab = open_lab(LANGUAGE_EN);
    if (!model_open_script(&lab->model, "shop.lab", shop->script, shop->used))
        fail_msg("%s\n%s", lab->model.message, shop->script);
    model_show(&lab->model, PLACE_WORLD);
    command(lab, "run 1s");
    return lab;
}

static void any_system_fits_any_size(void **)
{
    static struct shop shop;
    struct dice dice = {7};
    for (unsigned i = 0; i < 20; i++) {
        generate_shop(&shop, &dice);
        struct lab *lab = open_shop(&shop);
        check_sizes(lab, &dice, 8);
        inject_random_faults(lab, &dice);
        check_sizes(lab, &dice, 16);
        close_lab(lab);
    }
}

static void the_selection_is_visible_among_250_components(void **)
{
    static struct shop shop;
    struct dice dice = {3};
    append_script_line(
        &shop,
        "machine m\nadd rabbitmq mq on m\nadd client orders on m to=mq op=publish rate=9/s\n");
    for (int i = 0; i < 150; i++)
        append_script_line(&shop, "add worker mail-%d on m from=mq\n", i);
    for (int i = 0; i < 49; i++)
        append_script_line(&shop, "add store s%d on m\nadd client c%d on m to=s%d rate=1/s\n", i, i,
                           i);
    struct lab *lab = open_shop(&shop);
    command(lab, "kill mail-77");
    check_size(lab, 9, 114, "mail-149");
    check_sizes(lab, &dice, 6);
    close_lab(lab);
}

int main(void)
{
    const struct CMUnitTest tests[] = {
        cmocka_unit_test(any_system_fits_any_size),
        cmocka_unit_test(the_selection_is_visible_among_250_components)};
    return cmocka_run_group_tests(tests, NULL, NULL);
}
