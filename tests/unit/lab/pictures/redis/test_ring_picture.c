/* Tests the picture `ring` and its snapshot against where the balancer really sends requests. */
#include "tests/unit/fixtures/status_fixture.h"

#include <stdlib.h>
#include <string.h>

#include "lab/pictures/picture.h"
#include "lab/session/snapshot/metric_history.h"

#define SERVER(name) "machine " name "-1; add server " name " on " name "-1 sessions=memory;"
#define BALANCER                                                                                   \
    SERVER("v") SERVER("w") SERVER("x") SERVER("y") SERVER("z") "add balancer lb on b to=v,w,x,y "
#define USERS "; add client users on a to=lb people=1000 rate=1000/s arrival=constant"

static struct model model;
static struct frame_context frame;
static struct sampled_world run;
static char screen[16384];

static void run_until(uint64_t ms)
{
    for (uint64_t at = (run.world->now_ns / MS_NS) + 500; at <= ms; at += 500) {
        sampled_run_until(&run, at);
        metric_history_sample(&model.look.tracks, run.world);
    }
    look_take(&model.look, run.world, NULL, NULL);
    frame = (struct frame_context){.model = &model, .looks = {&model.look}, .sides = 1};
}

static int close_world(void **)
{
    look_release(&model.look);
    sampled_close(&run);
    run = (struct sampled_world){0};
    memset(&model, 0, sizeof model);
    return 0;
}

/* Leaves the text in `screen`, and fails if anything is cut. */
static void draw(int columns, int rows)
{
    struct canvas canvas;
    struct text text = TEXT(screen);
    assert_true(canvas_init(&canvas, rows, columns));
    frame_context_rewind(&frame, 0);
    picture_ring.draw(&frame, 0, &canvas);
    for (int row = 0; row < rows; row++) {
        char line[1024];
        canvas_row(&canvas, row, line, sizeof line);
        text_printf(&text, "%s\n", line);
    }
    for (int i = 0; i < rows * columns; i++)
        if (canvas.cells[i].flaw)
            fail_msg("cut at %dx%d:\n%s", columns, rows, screen);
    canvas_release(&canvas);
}

/* Ends with the English picture of a 120x40 screen. */
static void draw_every_size(void)
{
    for (int language = 0; language < LANGUAGES; language++) {
        model.language = (enum language)language;
        for (int columns = 18; columns <= 200; columns += 7)
            for (int rows = 2; rows <= 10; rows++)
                draw(columns, rows);
    }
    model.language = LANGUAGE_EN;
    draw(114, 9);
}

static const struct hash_owners *previous_owners(void)
{
    return ring_history_previous(&model.look.tracks.ring, &model.look.ring.owners,
                                 model.look.now_ns);
}

static struct ring_share share_of(uint32_t index)
{
    return ring_count_share(&model.look.ring.owners, previous_owners(), index);
}

static int64_t number_of(const char *name, const char *metric)
{
    return look_number(&model.look, look_part(&model.look, name), metric);
}

static void add_fifth_server(void)
{
    static const char *const names[] = {"v", "w", "x", "y"};
    run_until(2000);
    assert_null(previous_owners());
    for (uint32_t i = 0; i < 4; i++)
        assert_int_equal(share_of(i).users, number_of(names[i], "sessions"));
    sampled_run_commands(&run, "set lb to=v,w,x,y,z");
    /* The users return in random order, so it takes many requests until each one has been back. */
    sampled_run_commands(&run, "set users rate=5000/s");
    run_until(4500);
    int64_t moved = 0;
    for (uint32_t i = 0; i < 5; i++)
        moved += share_of(i).moved_in;
    assert_int_equal(moved, number_of("users", "logged_out"));
    draw_every_size();
}

static void modulo_moves_users_between_the_old_servers(void **)
{
    sampled_run_commands(&run, BALANCER "policy=source" USERS);
    add_fifth_server();
    assert_non_null(strstr(screen, "server v   0              5             10"));
    assert_non_null(strstr(screen, "50 stayed  150 moved in"));
    assert_null(strstr(screen, "hash ring"));
}

static void a_ring_moves_users_only_to_the_new_server(void **)
{
    sampled_run_commands(&run, BALANCER "policy=consistent" USERS);
    add_fifth_server();
    const struct look_ring *ring = &model.look.ring;
    int moved = 0, points = 0;
    for (int i = 0; i < RING_SAMPLES; i++) {
        bool is_new = ring->owners.samples[i] == look_part(&model.look, "z")->id;
        assert_int_equal(ring->owners.samples[i] != previous_owners()->samples[i], is_new);
        moved += is_new;
        points += is_new && ring->has_point[i];
    }
    assert_in_range(points, 3, moved / 2);
    assert_non_null(strstr(screen, " 0 stayed  202 moved in"));
    assert_non_null(strstr(screen, "hash ring"));
    draw(76, 5);
    assert_non_null(strstr(screen, "hash ring"));
    frame.unanswered = true;
    draw(114, 9);
    assert_null(strstr(screen, "virtual node"));
}

static void a_crashed_server_gives_its_users_to_the_others(void **)
{
    sampled_run_commands(&run, BALANCER "policy=consistent inter=500ms fall=1" USERS);
    run_until(2000);
    sampled_run_commands(&run, "kill y");
    run_until(3000);
    assert_int_equal(share_of(3).users, 0);
    assert_int_equal(share_of(0).moved_in + share_of(1).moved_in + share_of(2).moved_in, 298);
    draw_every_size();
    assert_non_null(strstr(screen, "DOWN"));
    assert_non_null(strstr(screen, "╌╌"));
}

static void the_hot_key_is_marked_on_the_server_that_gets_its_requests(void **)
{
    sampled_run_commands(&run, BALANCER
                         "policy=consistent; add client office on c to=lb op=http rate=0/s");
    run_until(1000);
    draw(114, 9);
    assert_null(strstr(screen, "office"));
    sampled_run_commands(&run, "set office rate=300/s arrival=constant");
    run_until(3000);
    draw_every_size();
    assert_non_null(strstr(screen, "▼ office: one IP, one hash"));
    /* Two rows have room for only one server, which must be the busy one. */
    for (int rows = 2; rows <= 9; rows++) {
        draw(78, rows);
        const char *mark = strstr(screen, "■");
        assert_non_null(mark);
        const char *rate = strchr(mark, '\n') - strlen("300/s");
        assert_in_range(strtol(rate, NULL, 10), 295, 305);
    }
}

static void explore_follows_one_hash_to_its_server(void **)
{
    sampled_run_commands(&run, BALANCER "policy=consistent" USERS);
    run_until(2000);
    draw(114, 9);
    assert_null(strstr(screen, "one user's hash"));
    frame.exploring = true;
    draw_every_size();
    assert_non_null(strstr(screen, "▼ one user's hash"));
    const char *row = strstr(screen, "■");
    assert_non_null(row);
    while (row[-1] != '\n')
        row--;
    const struct part *owner =
        look_part_id(&model.look, model.look.ring.owners.samples[RING_SAMPLES / 2]);
    assert_int_equal(strstr(row, "server ")[strlen("server ")], owner->name[0]);
}

static void an_even_load_does_not_hide_missing_sessions(void **)
{
    sampled_run_commands(&run, BALANCER
                         "policy=roundrobin; add client users on a to=lb people=7 rate=100/s");
    run_until(2000);
    draw_every_size();
    assert_non_null(strstr(screen, "requests found no session"));
    close_world(NULL);
    sampled_run_commands(&run,
                         BALANCER "policy=cookie; add client users on a to=lb people=7 rate=100/s");
    run_until(2000);
    draw_every_size();
    assert_null(strstr(screen, "no session"));
}

int main(void)
{
    const struct CMUnitTest tests[] = {
        cmocka_unit_test_teardown(modulo_moves_users_between_the_old_servers, close_world),
        cmocka_unit_test_teardown(a_ring_moves_users_only_to_the_new_server, close_world),
        cmocka_unit_test_teardown(a_crashed_server_gives_its_users_to_the_others, close_world),
        cmocka_unit_test_teardown(the_hot_key_is_marked_on_the_server_that_gets_its_requests,
                                  close_world),
        cmocka_unit_test_teardown(explore_follows_one_hash_to_its_server, close_world),
        cmocka_unit_test_teardown(an_even_load_does_not_hide_missing_sessions, close_world),
    };
    return cmocka_run_group_tests(tests, NULL, NULL);
}
