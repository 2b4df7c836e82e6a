/* The picture that follows from the parts: shops of 3 to 30 parts with faults, drawn at all sizes.
 * Nothing covers anything, no number is cut, and each dead part is named.
 *
 * test_parts [SHOPS]: so many.
 */
#include <ctype.h>

#include "tests/unit/fixtures/dice.h"
#include "tests/unit/fixtures/lab_fixture.h"

#include "lab/app/figures.h"
#include "lab/app/view/picture.h"

#define PARTS_MOST 30

static unsigned shops = 40;

/* --- a shop ----------------------------------------------------------------------------------- */

struct shop {
    char script[16384];
    size_t used;
    int parts;
};

static void say(struct shop *shop, const char *format, ...)
{
    va_list arguments;
    va_start(arguments, format);
    int length =
        vsnprintf(shop->script + shop->used, sizeof shop->script - shop->used, format, arguments);
    va_end(arguments);
    shop->used += (size_t)length;
    assert_true(shop->used < sizeof shop->script);
}

/* A part on a machine of its own. */
static void add(struct shop *shop, const char *kind, const char *name, const char *settings)
{
    if (shop->parts == PARTS_MOST)
        return;
    shop->parts++;
    say(shop, "machine m%d zone=%c\nadd %s %s on m%d %s\n", shop->parts, 'a' + shop->parts % 3,
        kind, name, shop->parts, settings);
}

struct name {
    char words[NAME_BYTES];
};

static struct name name_of(const char *words, int number)
{
    struct name name;
    snprintf(name.words, sizeof name.words, "%.20s-%d", words, number);
    return name;
}

/* Users, a balancer where there are several servers, a store with copies and sentinels. */
static void add_pages(struct shop *shop, struct dice *dice, int number)
{
    const struct name store = name_of("cache", number), lb = name_of("lb", number);
    char settings[400], servers[300] = "";
    int copies = (int)draw(dice, 3), count = 1 + (int)draw(dice, 6);
    add(shop, "store", store.words, "");
    snprintf(settings, sizeof settings, "replicaof=%s", store.words);
    for (int i = 1; i <= copies; i++)
        add(shop, "store", name_of(store.words, i).words, settings);
    snprintf(settings, sizeof settings, "watch=%s", store.words);
    for (int i = 1; i <= 3 && copies; i++)
        add(shop, "sentinel", name_of("s", number * 10 + i).words, settings);
    for (int i = 1; i <= count && shop->parts < PARTS_MOST - 2; i++) {
        const struct name server = name_of("web", number * 10 + i);
        snprintf(settings, sizeof settings, "service=1ms calls=%s calls_op=set", store.words);
        add(shop, "server", server.words, settings);
        snprintf(servers + strlen(servers), sizeof servers - strlen(servers), "%s%s",
                 i > 1 ? "," : "", server.words);
    }
    if (!servers[0])
        return;
    snprintf(settings, sizeof settings, "to=%s", servers);
    add(shop, "balancer", lb.words, settings);
    snprintf(settings, sizeof settings, "to=%s op=http rate=%u/s", lb.words, 10 + draw(dice, 300));
    add(shop, "client", name_of("users", number).words, settings);
}

static void add_mails(struct shop *shop, struct dice *dice, int number)
{
    const struct name queue = name_of("mq", number);
    char settings[400];
    add(shop, "rabbitmq", queue.words, "");
    snprintf(settings, sizeof settings, "to=%s op=publish rate=%u/s", queue.words,
             10 + draw(dice, 200));
    add(shop, "client", name_of("orders", number).words, settings);
    snprintf(settings, sizeof settings, "from=%s work=5ms", queue.words);
    for (unsigned i = 1 + draw(dice, 4); i > 0; i--)
        add(shop, "worker", name_of("mail", number * 10 + (int)i).words, settings);
}

static void shop_draw(struct shop *shop, struct dice *dice)
{
    memset(shop, 0, sizeof *shop);
    say(shop, "seed %u\n", 1 + draw(dice, 1000));
    int most = 3 + (int)draw(dice, PARTS_MOST - 3);
    for (int number = 1; shop->parts < most; number++)
        if (draw(dice, 3))
            add_pages(shop, dice, number);
        else
            add_mails(shop, dice, number);
}

/* --- what a picture has to hold --------------------------------------------------------------- */

struct seen {
    char rows[60][1024];
    int count;
};

/* The name, or web-1..4 for web-2. */
static bool names(const char *words, const char *name)
{
    size_t bytes = strlen(name), stem = bytes;
    while (stem > 0 && isdigit((unsigned char)name[stem - 1]))
        stem--;
    for (const char *at = words; (at = strstr(at, name)) != NULL; at += bytes)
        if (!isalnum((unsigned char)at[bytes]) && at[bytes] != '-' &&
            (at == words || !isalnum((unsigned char)at[-1])))
            return true;
    for (const char *at = words; stem < bytes && (at = strstr(at, "..")) != NULL; at += 2) {
        const char *first = at;
        while (first > words && isdigit((unsigned char)first[-1]))
            first--;
        if (first - words < (long)stem || strncmp(first - stem, name, stem) != 0)
            continue;
        if (atoi(name + stem) >= atoi(first) && atoi(name + stem) <= atoi(at + 2))
            return true;
    }
    return false;
}

static void fail_with(const struct seen *seen, const struct shop *shop, const char *what)
{
    for (int i = 0; i < seen->count; i++)
        print_message("|%s|\n", seen->rows[i]);
    fail_msg("%s\n%s", what, shop->script);
}

static void assert_dead_are_named(const struct seen *seen, const struct shop *shop,
                                  const struct stage *stage)
{
    const struct look *look = stage->looks[0];
    for (uint32_t i = 0; i < look->part_count; i++) {
        const struct part *part = &look->parts[i];
        bool named = catalog[part->kind]->role == ROLE_GROUND || !stage_state(stage, 0, part);
        for (int row = 0; row < seen->count && !named; row++)
            named = names(seen->rows[row], part->name);
        if (!named)
            fail_with(seen, shop, part->name);
    }
}

/* All numbers that the figures of the parts have, one after the other between blanks. */
struct numbers {
    char words[1 << 17];
    struct text text;
};

static void numbers_add(struct numbers *numbers, const char *words)
{
    for (const char *at = words; *at; at++)
        text_add_char(&numbers->text,
                      isdigit((unsigned char)*at) || *at == ',' || *at == '.' ? *at : ' ');
    text_add_char(&numbers->text, ' ');
}

static void numbers_take(struct numbers *numbers, const struct model *model)
{
    const struct look *look = &model->look;
    numbers->text = TEXT(numbers->words);
    text_clear(&numbers->text);
    numbers_add(numbers, " ");
    for (uint32_t i = 0; i < look->figure_count; i++) {
        char words[200];
        struct text text = TEXT(words);
        text_clear(&text);
        if (look->figures[i].known)
            figures_add_value(&text, model, &look->figures[i].value);
        numbers_add(numbers, words);
    }
    for (uint32_t i = 0; i < look->part_count; i++) {
        const struct part *part = &look->parts[i];
        char words[40];
        struct text text = TEXT(words);
        text_clear(&text);
        text_add_grouped(&text, (uint64_t)(look_number(look, part, "refused") +
                                           look_number(look, part, "timed_out")));
        text_add_char(&text, ' ');
        text_add_grouped(&text, look_setting(look, part, "maxThreads"));
        numbers_add(numbers, words);
        numbers_add(numbers, part->name);
    }
    assert_false(numbers->text.cut);
}

/* Each number on the picture is one of them, or counts parts. */
static void assert_numbers_are_whole(const struct seen *seen, const struct shop *shop,
                                     const struct numbers *numbers)
{
    for (int row = 0; row < seen->count; row++)
        for (const char *at = seen->rows[row]; *at;) {
            size_t bytes = strspn(at, "0123456789");
            while (bytes && strchr(",.", at[bytes]) && isdigit((unsigned char)at[bytes + 1]))
                bytes += 1 + strspn(at + bytes + 1, "0123456789");
            char token[80];
            snprintf(token, sizeof token, " %.*s ", (int)bytes, at);
            if (bytes && atoi(at) > PARTS_MOST && !strstr(numbers->words, token))
                fail_with(seen, shop, token);
            at += bytes ? bytes : 1;
        }
}

/* --- drawing ---------------------------------------------------------------------------------- */

static void picture_take(struct seen *seen, struct stage *stage, int rows, int columns)
{
    struct canvas canvas;
    assert_true(canvas_init(&canvas, rows, columns));
    picture_parts.draw(stage, 0, &canvas);
    seen->count = rows;
    for (int i = 0; i < rows; i++)
        canvas_row(&canvas, i, seen->rows[i], sizeof seen->rows[i]);
    canvas_release(&canvas);
}

static void command(struct lab *lab, const char *line)
{
    if (!model_command(&lab->model, line))
        fail_msg("%s: %s", line, lab->model.message);
    pass_all(lab);
}

/* Some die by themselves, some with their zone. */
static void break_some(struct lab *lab, struct dice *dice)
{
    char line[200];
    unsigned most = draw(dice, 3) ? 3 : 12;
    if (draw(dice, 4) == 0)
        command(lab, "power-cut zone=a");
    for (unsigned i = draw(dice, most); i > 0; i--) {
        const struct part *part = &lab->model.look.parts[draw(dice, lab->model.look.part_count)];
        if (catalog[part->kind]->role == ROLE_GROUND || !part->up)
            continue;
        snprintf(line, sizeof line, "kill %s", part->name);
        command(lab, line);
    }
    command(lab, "run 1s");
}

static void any_shop_is_told(void **state)
{
    (void)state;
    static const int sizes[][2] = {{5, 78},  {7, 78},   {9, 78},  {6, 37},
                                   {10, 58}, {12, 118}, {25, 198}};
    static struct shop shop;
    static struct stage stage;
    static struct seen seen;
    static struct numbers numbers;
    struct dice dice = {7};
    for (unsigned i = 0; i < shops; i++) {
        struct lab *lab = open_lab(draw(&dice, 3) ? LANGUAGE_EN : LANGUAGE_KO);
        shop_draw(&shop, &dice);
        if (!model_open_script(&lab->model, "shop.lab", shop.script, shop.used))
            fail_msg("%s\n%s", lab->model.message, shop.script);
        model_show(&lab->model, PLACE_WORLD);
        command(lab, "run 2s");
        for (int broken = 0; broken < 2; broken++) {
            if (broken)
                break_some(lab, &dice);
            numbers_take(&numbers, &lab->model);
            for (size_t k = 0; k < sizeof sizes / sizeof *sizes; k++) {
                stage_take(&stage, &lab->model);
                picture_take(&seen, &stage, sizes[k][0], sizes[k][1]);
                assert_dead_are_named(&seen, &shop, &stage);
                assert_numbers_are_whole(&seen, &shop, &numbers);
            }
        }
        close_lab(lab);
    }
}

/* --- what single pictures say ----------------------------------------------------------------- */

/* A balancer, two servers, a store with a copy. */
static const char chat[] =
    "seed 1\nmachine u\nmachine e\nmachine a\nmachine b\nmachine r\nmachine q\n"
    "add store cache on r repl-diskless-sync-delay=0\n"
    "add store copy on q replicaof=cache repl-diskless-sync-delay=0\n"
    "add server one on a service=1ms calls=cache calls_op=set\n"
    "add server two on b service=1ms calls=cache calls_op=set\n"
    "add balancer lb on e to=one,two\n"
    "add client users on u to=lb op=http rate=100/s arrival=constant\n";

static struct lab *open_chat(void)
{
    struct lab *lab = open_lab(LANGUAGE_EN);
    assert_true(model_open_script(&lab->model, "chat.lab", chat, strlen(chat)));
    model_show(&lab->model, PLACE_WORLD);
    command(lab, "run 3s");
    return lab;
}

static const struct seen *see(struct lab *lab, int rows, int columns)
{
    static struct stage stage;
    static struct seen seen;
    stage_take(&stage, &lab->model);
    picture_take(&seen, &stage, rows, columns);
    return &seen;
}

static bool says(struct lab *lab, const char *words)
{
    const struct seen *seen = see(lab, 12, 118);
    for (int i = 0; i < seen->count; i++)
        if (strstr(seen->rows[i], words))
            return true;
    return false;
}

static void assert_rows(const struct seen *seen, const char *const *rows)
{
    for (int i = 0; i < seen->count; i++)
        if (strcmp(seen->rows[i], rows[i]) != 0) {
            for (int k = 0; k < seen->count; k++)
                print_message("\"%s\",\n", seen->rows[k]);
            fail_msg("row %d is otherwise", i);
        }
}

static void red_spreads_from_what_is_dead(void **state)
{
    (void)state;
    struct lab *lab = open_chat();
    command(lab, "kill cache");
    command(lab, "run 2s");
    static const char *const rows[] = {
        "┌─ users ──────┐      ┌─ lb ─────────┐     ┌─ one ───────┐     ┌> cache ─────┐",
        "│ gets no OK   │──●──>│ gets no OK   │─┬──>│ no cache    │─┬●─x│ DEAD xxxxxx │",
        "│ 200 failed   │      │ 2/2 servers  │ │   │ 0/200       │ │   │ xxxxxxxxxxx │",
        "└──────────────┘      └──────────────┘ │   ├─ two ───────┤ │   ├─ copy ──────┤",
        "                                       └──>│ no cache    │─┘   │ replica     │",
        "                                           │ 0/200       │     │ keys 258    │",
        "                                           └─────────────┘     └─────────────┘"};
    assert_rows(see(lab, 7, 78), rows);
    close_lab(lab);
}

/* It may be a few cells: then it says less, and writes nowhere else. */
static void no_size_is_too_small(void **state)
{
    (void)state;
    struct lab *lab = open_chat();
    command(lab, "kill one");
    for (int rows = 1; rows <= 10; rows++)
        for (int columns = 1; columns <= 60; columns++)
            see(lab, rows, columns);
    see(lab, 60, 250);
    close_lab(lab);
}

/* The other one does its work: nobody lacks anything. */
static void who_has_another_one_lacks_nothing(void **state)
{
    (void)state;
    struct lab *lab = open_chat();
    command(lab, "kill one");
    command(lab, "run 10s");
    assert_true(says(lab, "1/2 servers"));
    assert_true(says(lab, "100/s"));
    assert_false(says(lab, "no one"));
    assert_false(says(lab, "gets no OK"));
    command(lab, "kill two");
    command(lab, "run 3s");
    assert_true(says(lab, "gets no OK"));
    close_lab(lab);
}

static void what_is_optional_is_not_missing(void **state)
{
    (void)state;
    struct lab *lab = open_chat();
    command(lab, "set one calls_optional=yes calls_timeout=50ms");
    command(lab, "kill cache");
    command(lab, "run 3s");
    assert_int_equal(
        look_number(&lab->model.look, look_part(&lab->model.look, "two"), "errors") > 0, 1);
    const struct seen *seen = see(lab, 12, 118);
    int lacking = 0;
    for (int i = 0; i < seen->count; i++)
        lacking += strstr(seen->rows[i], "no cache") != NULL;
    assert_int_equal(lacking, 1);
    close_lab(lab);
}

/* Until a copy is promoted, who asks for the master lacks it. */
static void a_promoted_copy_ends_it(void **state)
{
    (void)state;
    struct lab *lab = open_chat();
    for (int i = 1; i <= 3; i++) {
        char line[200];
        snprintf(line, sizeof line,
                 "add sentinel s%d on %c watch=cache down-after-milliseconds=1000", i,
                 "abe"[i - 1]);
        command(lab, line);
    }
    command(lab, "set one via=s1,s2,s3");
    command(lab, "set two via=s1,s2,s3");
    command(lab, "run 11s");
    assert_true(says(lab, "sentinel s1..3 master cache"));
    command(lab, "kill cache");
    command(lab, "run 900ms");
    assert_true(says(lab, "no cache"));
    command(lab, "run 15s");
    assert_false(says(lab, "no cache"));
    assert_true(says(lab, "sentinel s1..3 master copy"));
    assert_true(says(lab, "DEAD"));
    close_lab(lab);
}

static void who_asks_for_nothing_lacks_nothing(void **state)
{
    (void)state;
    struct lab *lab = open_chat();
    command(lab, "set users rate=0/s");
    command(lab, "run 5s");
    assert_false(says(lab, "gets no OK"));
    assert_false(says(lab, "●")); /* and nothing moves */
    command(lab, "set users rate=100/s");
    command(lab, "run 3s");
    assert_true(says(lab, "●"));
    close_lab(lab);
}

/* Each part that could be marked has a lane: what the users got without it, and who said so. */
static void a_question_about_components_takes_marks(void **state)
{
    (void)state;
    struct lab *lab = open_lab(LANGUAGE_EN);
    flow_open(&lab->model, lesson_numbered(lab, 12));
    assert_shows(lab, "1  [ ] lb");
    type(lab, "1");
    assert_hides(lab, "[ ] lb");
    press(lab, KEY_CODE_ENTER);
    pass_all(lab);
    assert_true(canvas_resize(&lab->canvas, 40, 120));
    assert_shows(lab, "Not quite");
    assert_shows(lab, "lb, cache");
    close_lab(lab);
}

int main(int count, char **words)
{
    if (count > 1)
        shops = (unsigned)strtoul(words[1], NULL, 10);
    const struct CMUnitTest tests[] = {cmocka_unit_test(any_shop_is_told),
                                       cmocka_unit_test(red_spreads_from_what_is_dead),
                                       cmocka_unit_test(no_size_is_too_small),
                                       cmocka_unit_test(who_has_another_one_lacks_nothing),
                                       cmocka_unit_test(what_is_optional_is_not_missing),
                                       cmocka_unit_test(a_promoted_copy_ends_it),
                                       cmocka_unit_test(who_asks_for_nothing_lacks_nothing),
                                       cmocka_unit_test(a_question_about_components_takes_marks)};
    return cmocka_run_group_tests(tests, NULL, NULL);
}
