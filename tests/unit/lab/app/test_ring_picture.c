/* The picture `ring` and its snapshot, compared with where the balancer really sends requests. */
#include "tests/unit/fixtures/network_pictures.h"

#define LESSON 26

static int count_moved(const struct look *look, const char *only_to)
{
    const struct hash_owners *now = &look->ring.owners;
    const struct hash_owners *previous =
        ring_history_previous(&look->tracks.ring, now, look->now_ns);
    int moved = 0;
    for (int i = 0; previous && i < RING_SAMPLES; i++) {
        if (previous->servers[i] == now->servers[i])
            continue;
        moved++;
        if (only_to)
            assert_int_equal(now->servers[i], look_part(look, only_to)->id);
    }
    return moved;
}

static void a_new_server_moves_most_hashes_only_with_modulo(void **state)
{
    (void)state;
    struct lab *lab = open_at(LANGUAGE_EN, LESSON);
    assert_omits(lab, "keys");
    watch_until(lab, 9000);
    assert_draws(lab, "bcdabcdabcda");
    assert_omits(lab, "moved");
    /* So far, each server has the sessions of exactly the addresses that lead to it. */
    for (unsigned side = 0; side < STAGE_SIDES; side++) {
        const struct look *look = current_stage(lab)->looks[side];
        assert_int_equal(look->ring.server_count, 4);
        for (const struct ring_server *s = look->ring.servers; s < look->ring.servers + 4; s++)
            assert_int_equal(s->keys, look_number(look, look_part_id(look, s->id), "sessions"));
    }
    watch_until(lab, 15000);
    assert_int_equal(times_drawn(lab, "moved"), 2);
    assert_draws(lab, "202 keys");
    assert_int_equal(count_moved(current_stage(lab)->looks[0], NULL), RING_SAMPLES * 4 / 5);
    assert_in_range(count_moved(current_stage(lab)->looks[1], "e"), 15, 25);
    watch_until(lab, 8000);
    assert_omits(lab, "moved");
    close_lab(lab);
}

static void the_hot_key_is_marked_on_the_saturated_server(void **state)
{
    (void)state;
    struct lab *lab = open_at(LANGUAGE_EN, LESSON);
    skip_to_question(lab, 1);
    assert_omits(lab, "one key");
    watch_until(lab, 4000);
    assert_omits(lab, "one key");
    watch_until(lab, 15000);
    assert_int_equal(times_drawn(lab, "office: one key"), 2);
    assert_omits(lab, "moved");
    for (unsigned side = 0; side < STAGE_SIDES; side++) {
        const struct look *look = current_stage(lab)->looks[side];
        for (uint32_t i = 0; i < look->ring.server_count; i++) {
            const struct part *server = look_part_id(look, look->ring.servers[i].id);
            assert_int_equal(look_number(look, server, "queued") > 10,
                             server->id == look->ring.hot.server);
        }
    }
    /* The explanation quotes these points. */
    const struct look *six = current_stage(lab)->looks[1];
    for (int i = 0; i < RING_NEXT_POINTS; i++)
        assert_string_equal(look_part_id(six, six->ring.hot.next[i])->name, i == 0 ? "f" : "a");
    lab->model.language = LANGUAGE_KO;
    assert_draws(lab, "office: 키 하나");
    close_lab(lab);
}

int main(void)
{
    const struct CMUnitTest tests[] = {
        shipped_lessons_test(a_new_server_moves_most_hashes_only_with_modulo),
        shipped_lessons_test(the_hot_key_is_marked_on_the_saturated_server),
    };
    return cmocka_run_group_tests(tests, NULL, NULL);
}
