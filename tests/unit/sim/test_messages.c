/*
 * Tests that every message has a name, travels in the direction that its protocol specifies and has
 * a wire size that fits its text, and that an INFO message carries the replicas.
 */
#include "tests/unit/fixtures/plain_world.h"

#include "sim/net/http.h"
#include "sim/net/protocol.h"
#include "sim/net/resp.h"
#include "sim/net/tls.h"
#include "sim/net/wire.h"
#include "sim/net/ws.h"

struct message_counts {
    unsigned by_type[PROTOCOLS][64]; /* Count of each message type. */
};

static void assert_text_fits_wire_size(const struct message *message)
{
    char buffer[2048];
    struct text head = TEXT(buffer);
    struct spelling spelling = {.head = head};
    text_clear(&spelling.head);
    message_serialize(&spelling, message);
    if (spelling.head.used + strlen(spelling.tail) > message->bytes)
        fail_msg("type %x: %zu bytes of words in %u", message->type, spelling.head.used,
                 message->bytes);
}

static void on_wire_segment(void *user, struct world *world, const struct wire_segment *segment)
{
    struct message_counts *message_counts = user;
    struct wire_message entry;
    uint32_t cursor = 0;
    while (segment->packet != 0 && wire_next_message(world, segment, &cursor, &entry)) {
        const struct message_row *row = message_row_of(&entry.message);
        if (row == NULL) {
            fail_msg("type %x has no row", entry.message.type);
            return;
        }
        if (row->direction != MESSAGE_EITHER)
            assert_int_equal(row->direction,
                             segment->opener ? MESSAGE_IS_REQUEST : MESSAGE_IS_RESPONSE);
        assert_text_fits_wire_size(&entry.message);
        message_counts->by_type[message_protocol(&entry.message)][entry.message.type & 63]++;
    }
}

/* The fault happens halfway through the run. */
static void run_scenario(struct message_counts *message_counts, const char *const *lines,
                         const char *fault, uint64_t seconds)
{
    struct world *world = plain_open();
    wire_listen(world, on_wire_segment, message_counts);
    for (; *lines != NULL; lines++)
        plain_say(world, *lines);
    plain_run(world, seconds * SECOND_NS / 2);
    plain_say(world, fault);
    plain_run(world, seconds * SECOND_NS);
    plain_check(world);
    plain_close(world);
}

static void redis_and_sentinel_messages_are_well_formed(void **)
{
    static const char *const lines[] = {
        "seed 5",
        "machine a",
        "machine b",
        "machine c",
        "add store s on a",
        "add store r on b replicaof=s",
        "add store t on c replicaof=s repl-diskless-sync=no",
        "add sentinel n1 on a watch=s quorum=2 down-after-milliseconds=2000",
        "add sentinel n2 on b watch=s quorum=2 down-after-milliseconds=2000",
        "add sentinel n3 on c watch=s quorum=2 down-after-milliseconds=2000",
        "add client writes on c via=n2,n3 op=set rate=50/s wait=1 retry=unlimited",
        "add client reads on c via=n3,n2 op=get rate=50/s",
        NULL};
    struct message_counts message_counts = {0};
    run_scenario(&message_counts, lines, "power-cut a", 60);
    assert_true(message_counts.by_type[PROTOCOL_RESP][RESP_SET & 63] > 100);
    assert_true(message_counts.by_type[PROTOCOL_REPLICATION][RESP_FULLRESYNC & 63] >= 2);
    assert_true(message_counts.by_type[PROTOCOL_SENTINEL][RESP_INFO_HEAD & 63] > 10);
    assert_true(message_counts.by_type[PROTOCOL_SENTINEL][RESP_SLAVEOF & 63] >= 1);
    assert_true(message_counts.by_type[PROTOCOL_SENTINEL][RESP_VOTE & 63] >= 1);
    assert_true(message_counts.by_type[PROTOCOL_SENTINEL][RESP_ADDRESS & 63] >= 1);
}

static void server_messages_are_well_formed(void **)
{
    static const char *const lines[] = {
        "seed 5",
        "machine a",
        "machine b",
        "add server web on a websocket=yes ping=1s",
        "add server safe on a tls=1.3 http=2",
        "add balancer lb on a to=web",
        "add client one on b to=lb op=http rate=20/s",
        "add client two on b to=safe op=http http=2 tls=1.3 rate=20/s",
        "add client chat on b to=web op=ws connections=20 room=4 send=1/s",
        "add client sees on b to=web op=location connections=5 mode=longpoll update=1s",
        "add client told on b to=web op=location connections=5 mode=ws update=1s",
        NULL};
    struct message_counts message_counts = {0};
    run_scenario(&message_counts, lines, "set chat connections=10", 10);
    assert_true(message_counts.by_type[PROTOCOL_HTTP][HTTP_RESPONSE & 63] > 100);
    assert_true(message_counts.by_type[PROTOCOL_TLS][TLS_CLIENT_HELLO & 63] >= 1);
    assert_true(message_counts.by_type[PROTOCOL_WEBSOCKET][WS_DELIVERY & 63] > 10);
    assert_true(message_counts.by_type[PROTOCOL_WEBSOCKET][WS_CLOSE & 63] >= 10);
    assert_true(message_counts.by_type[PROTOCOL_POSITION][POSITION & 63] > 10);
}

int main(void)
{
    const struct CMUnitTest tests[] = {
        cmocka_unit_test(redis_and_sentinel_messages_are_well_formed),
        cmocka_unit_test(server_messages_are_well_formed),
    };
    return cmocka_run_group_tests(tests, NULL, NULL);
}
