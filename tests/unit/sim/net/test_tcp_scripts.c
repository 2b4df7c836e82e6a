/*
 * Plays the files in tcp_scripts/ against one socket, in the manner of packetdrill. The script is
 * both the socket's program and its peer. What follows `=>` is what Linux did in that step, as
 * tcp_scripts/record saw it: the segments that it sent, and what changed in the socket.
 *
 *   < SEGMENT       The peer's segment arrives.
 *   wait MS         Time passes.
 *   timer MS        Nothing happens until exactly this much time has passed.
 *   open            The socket connects with an RTT of 100 ms.
 *   round           After 100 ms, the peer acknowledges each outstanding segment separately.
 *   counters        Shows the machine's counters that are not 0.
 *   connect, listen BACKLOG, unlisten, accept, write BYTES, stop-reading, shutdown, close, abort,
 *   option NAME VALUE, sysctl NAME VALUE
 *
 * A segment is `FLAGS FROM:TO ack=N sack=FROM:TO win=N`. Positions count from the first byte of
 * data, are omitted if 0, and `2m+10` means 2 MSS and 10 bytes. Consecutive full segments are shown
 * as one range, and a window is shown only in a SYN or if it is 0.
 */
/* Tier: first, tcp. */
#include <stdio.h>

#include "sim/net/tcp/tcp_rules.h"
#include "sim/net/wire.h"

#include "tests/unit/fixtures/tcp_fixture.h"

#define MSS ((int32_t)TCP_MSS_BYTES)

static const struct {
    char letter;
    uint16_t bit;
} flag_names[] = {{'S', SEGMENT_SYN}, {'F', SEGMENT_FIN}, {'R', SEGMENT_RST}, {'A', SEGMENT_ACK}};

/* The socket belongs to `client` whichever end it is. */
static struct script {
    unsigned end;
    uint32_t acked;
    unsigned state, cwnd, ssthresh; /* These are the values that were last shown. */
    struct segment last;            /* The range that begins at `last_offset` of the output. */
    size_t last_offset;
} script;

static char output_buffer[1024];
static struct text output;

/* --- What the socket does --------------------------------------------------------------------- */

static void begin_item(const char *words)
{
    text_printf(&output, "%s%s", output.used > 0 ? ", " : "", words);
}

static void show_position(const char *prefix, uint32_t seq)
{
    const int32_t position = (int32_t)(seq - 1);
    if (position < MSS)
        text_printf(&output, "%s%d", prefix, position);
    else if (position % MSS == 0)
        text_printf(&output, "%s%dm", prefix, position / MSS);
    else
        text_printf(&output, "%s%dm+%d", prefix, position / MSS, position % MSS);
}

static bool continues_range(const struct segment *range, const struct segment *next)
{
    return output.used > 0 && range->length > 0 && range->length % MSS == 0 &&
           next->length == MSS && next->seq == range->seq + range->length &&
           next->flags == range->flags && next->ack == range->ack;
}

static void show_segment(struct segment segment)
{
    const bool is_syn = (segment.flags & SEGMENT_SYN) != 0;
    if (continues_range(&script.last, &segment)) {
        segment.seq = script.last.seq;
        segment.length += script.last.length;
        output.used = script.last_offset;
    }
    script.last = segment;
    script.last_offset = output.used;
    begin_item("");
    for (size_t i = 0; i < sizeof flag_names / sizeof flag_names[0]; i++)
        if ((segment.flags & flag_names[i].bit) != 0)
            text_add_char(&output, flag_names[i].letter);
    if (segment.seq + is_syn != 1 || segment.length > 0)
        show_position(" ", segment.seq);
    if (segment.length > 0)
        show_position(":", segment.seq + segment.length);
    if ((segment.flags & SEGMENT_ACK) != 0 && segment.ack != 1)
        show_position(" ack=", segment.ack);
    const struct tcp_sacks *sacks = arena_at(&world->region, segment.sacks);
    for (uint32_t i = 0; segment.sacks != 0 && i < sacks->count; i++) {
        show_position(" sack=", sacks->blocks[i].from);
        show_position(":", sacks->blocks[i].to);
    }
    if (is_syn || segment.window == 0)
        text_printf(&output, " win=%u", segment.window);
}

static void show_number(const char *name, unsigned *shown, unsigned value)
{
    if (*shown == value)
        return;
    begin_item(name);
    text_printf(&output, "=%u", value);
    *shown = value;
}

static void show_changes(void)
{
    static const char *const errors[] = {[TCP_REFUSED] = "ECONNREFUSED",
                                         [TCP_TIMED_OUT] = "ETIMEDOUT",
                                         [TCP_RESET_BY_PEER] = "ECONNRESET"};
    const struct tcp_end *end = &tcp_at(world, connection)->ends[script.end];
    if (end->state != script.state)
        begin_item(end->state == TCP_CLOSED ? "CLOSED" : wire_state_name(end->state));
    if (end->state == TCP_ESTABLISHED) {
        show_number("cwnd", &script.cwnd, end->cwnd);
        show_number("ssthresh", &script.ssthresh, end->ssthresh);
    }
    if (peers[client].heard[SOCKET_CLOSED] != 0)
        begin_item("EOF");
    /* After the peer's FIN, read(2) keeps returning EOF instead of an error. */
    if (peers[client].failure != TCP_FINE && script.state != TCP_CLOSE_WAIT)
        begin_item(errors[peers[client].failure]);
    script.state = end->state;
    peers[client] = (struct peer){.never_accepts = true};
}

static void show_counters(void)
{
    static const char *const names[] = {"ActiveOpens", "PassiveOpens", "RetransSegs", "InSegs",
                                        "OutSegs",     "EstabResets",  "AttemptFails"};
    for (unsigned i = 0; i < sizeof names / sizeof names[0]; i++)
        show_number(names[i], &(unsigned){0}, (unsigned)tcp_count(world, left, i));
}

static void advance(uint64_t duration_ns)
{
    const uint64_t until_ns = world->now_ns + duration_ns;
    while (queue_next(&world->region, &world->queue) <= until_ns) {
        struct event event;
        struct segment segment;
        assert_true(queue_pop_until(&world->region, &world->queue, TIME_NEVER, &event));
        world->now_ns = event.time_ns;
        memcpy(&segment, &event.payload, sizeof segment);
        if (event_what(&event) == TCP_EVENT_SEGMENT && segment.to != script.end) {
            show_segment(segment);
            segment.epoch--; /* This drops the segment, so that only the script answers. */
            memcpy(&event.payload, &segment, sizeof segment);
        }
        tcp_event(world, &event);
    }
    world->now_ns = until_ns;
}

/* --- The peer --------------------------------------------------------------------------------- */

static uint32_t parse_position(const char *word)
{
    char *rest;
    const long number = strtol(word, &rest, 10);
    return (uint32_t)(*rest == 'm' ? number * MSS + strtol(rest + 1, NULL, 10) : number);
}

static struct tcp_range parse_range(const char *word)
{
    const char *colon = strchr(word, ':');
    return (struct tcp_range){parse_position(word) + 1,
                              parse_position(colon != NULL ? colon + 1 : word) + 1};
}

/* Reads the rest of the line from strtok. */
static struct segment parse_segment(const char *flags)
{
    const bool is_syn = flags[0] == 'S';
    struct segment segment = {.seq = !is_syn, .ack = 1, .window = is_syn ? 65160 : 260000};
    for (size_t i = 0; i < sizeof flag_names / sizeof flag_names[0]; i++)
        if (strchr(flags, flag_names[i].letter) != NULL)
            segment.flags |= flag_names[i].bit;
    for (const char *word; (word = strtok(NULL, " ")) != NULL;) {
        if (strncmp(word, "ack=", 4) == 0) {
            segment.ack = parse_position(word + 4) + 1;
        } else if (strncmp(word, "win=", 4) == 0) {
            segment.window = parse_position(word + 4);
        } else if (strncmp(word, "sack=", 5) == 0) {
            if (segment.sacks == 0)
                segment.sacks = arena_take(&world->region, sizeof(struct tcp_sacks));
            struct tcp_sacks *sacks = arena_at(&world->region, segment.sacks);
            sacks->blocks[sacks->count++] = parse_range(word + 5);
        } else {
            segment.seq = parse_range(word).from;
            segment.length = parse_range(word).to - segment.seq;
        }
    }
    return segment;
}

/* In both of these, the peer's end is closed but owned, which keeps the connection allocated. */
static void open_actively(void)
{
    connect_now();
    end_set(&tcp_at(world, connection)->ends[1], END_OWNED);
}

static void open_passively(void)
{
    script.end = 1;
    link_drop_next(world, right, left, PACKET_SYN, 1);
    connection = tcp_connect(world, server, client, NULL);
    tcp_end_gone(world, connection, 0);
}

static void inject(struct segment segment)
{
    if (connection == 0)
        open_passively();
    struct tcp_end *ends = tcp_at(world, connection)->ends;
    if ((segment.flags & SEGMENT_FIN) != 0) { /* A receiver finds the FIN at the sender's end. */
        end_set(&ends[!script.end], END_FIN);
        ends[!script.end].snd_end = segment.seq + segment.length + 1;
    }
    if (ends[script.end].flight != 0)
        mark_complete_messages(world, tcp_flight(world, &ends[script.end]), segment.ack);
    take_all(world, server, connection);
    script.acked = segment.ack;
    segment.connection = connection;
    segment.to = (uint16_t)script.end;
    struct payload payload;
    memcpy(&payload, &segment, sizeof payload);
    world_at(world, world->now_ns, world->network, TCP_EVENT_SEGMENT, &payload);
    tcp_at(world, connection)->in_flight++;
    advance(0);
}

static void acknowledge_round(void)
{
    advance(RTT);
    const uint32_t sent = tcp_at(world, connection)->ends[script.end].snd_nxt;
    for (uint32_t ack = script.acked + MSS; ack <= sent; ack += MSS)
        inject((struct segment){.flags = SEGMENT_ACK, .seq = 1, .ack = ack, .window = 260000});
}

/* --- Steps ------------------------------------------------------------------------------------ */

static void apply_setting(const char *name, uint64_t value)
{
    static const struct {
        const char *name;
        unsigned id;
        uint64_t unit; /* This is 0 for a sysctl. */
    } settings[] = {
        {"TCP_NODELAY", TCP_OPTION_NODELAY, 1},
        {"SO_KEEPALIVE", TCP_OPTION_KEEPALIVE, 1},
        {"TCP_KEEPIDLE", TCP_OPTION_KEEPIDLE, SECOND_NS},
        {"TCP_KEEPINTVL", TCP_OPTION_KEEPINTVL, SECOND_NS},
        {"TCP_KEEPCNT", TCP_OPTION_KEEPCNT, 1},
        {"TCP_USER_TIMEOUT", TCP_OPTION_USER_TIMEOUT, MS_NS},
        {"SO_LINGER", TCP_OPTION_LINGER0, 1},
        {"tcp_retries2", MACHINE_TCP_RETRIES2, 0},
        {"tcp_syn_retries", MACHINE_TCP_SYN_RETRIES, 0},
        {"tcp_syn_linear_timeouts", MACHINE_TCP_SYN_LINEAR_TIMEOUTS, 0},
        {"tcp_slow_start_after_idle", MACHINE_TCP_SLOW_START_AFTER_IDLE, 0},
    };
    size_t i = 0;
    while (strcmp(name, settings[i].name) != 0)
        assert_true(++i < sizeof settings / sizeof settings[0]);
    if (settings[i].unit == 0)
        parameter_put(world, left, settings[i].id, value);
    else
        tcp_set_option(world, connection, client, settings[i].id, value * settings[i].unit);
}

static void call_socket(const char *command, const char *argument)
{
    if (strcmp(command, "connect") == 0)
        open_actively();
    else if (strcmp(command, "listen") == 0)
        tcp_listen(world, client, parse_position(argument));
    else if (strcmp(command, "unlisten") == 0)
        tcp_unlisten(world, client);
    else if (strcmp(command, "accept") == 0)
        assert_int_equal(tcp_accept(world, client), connection);
    else if (strcmp(command, "write") == 0)
        ask(parse_position(argument));
    else if (strcmp(command, "stop-reading") == 0)
        tcp_set_reading(world, connection, client, false);
    else if (strcmp(command, "shutdown") == 0)
        tcp_shutdown(world, connection, client);
    else if (strcmp(command, "close") == 0)
        tcp_close(world, connection, client);
    else if (strcmp(command, "abort") == 0)
        tcp_abort(world, connection, client);
    else if (strcmp(command, "option") == 0 || strcmp(command, "sysctl") == 0)
        apply_setting(argument, parse_position(strtok(NULL, " ")));
    else
        fail_msg("unknown command: %s", command);
}

static void run_step(char *line)
{
    const char *command = strtok(line, " ");
    const char *argument = strtok(NULL, " ");
    output = TEXT_CLEARED(output_buffer);
    if (strcmp(command, "<") == 0) {
        inject(parse_segment(argument));
    } else if (strcmp(command, "open") == 0) {
        open_actively();
        advance(RTT);
        inject((struct segment){.flags = SEGMENT_SYN | SEGMENT_ACK, .ack = 1, .window = 65160});
        script.state = TCP_ESTABLISHED;
        text_clear(&output);
    } else if (strcmp(command, "wait") == 0) {
        advance(parse_position(argument) * MS_NS);
    } else if (strcmp(command, "timer") == 0) {
        advance(parse_position(argument) * MS_NS - 1);
        show_changes();
        if (output.used > 0)
            text_add(&output, " (too early)");
        advance(1);
    } else if (strcmp(command, "round") == 0) {
        acknowledge_round();
    } else if (strcmp(command, "counters") == 0) {
        show_counters();
    } else {
        call_socket(command, argument);
        advance(0);
    }
    show_changes();
    assert_true(tcp_memory_check(world, &output));
}

/* --- Files ------------------------------------------------------------------------------------ */

static void ignore_segment(void *, struct world *, const struct wire_segment *)
{
}

static void reset_case(void)
{
    expect_no_leaks();
    for (unsigned i = MACHINE_TCP_SYN_RETRIES; i <= MACHINE_TCP_SLOW_START_AFTER_IDLE; i++)
        parameter_put(world, left, i, parameter_get(world, right, i));
    *tcp_machine(world, left) = (struct tcp_machine){0};
    pass_ms(4 - time_ms(world) % 4); /* Each case begins on a tick. */
    script = (struct script){.cwnd = 10, .ssthresh = INT32_MAX};
    connection = 0;
}

/* Returns whether every step matched. The rest of a case is skipped after a difference. */
static bool play_file(const char *path)
{
    FILE *file = fopen(path, "r");
    assert_non_null(file);
    bool all_match = true, case_matches = true;
    char line[256];
    for (unsigned number = 1; fgets(line, sizeof line, file) != NULL; number++) {
        line[strcspn(line, "#\n")] = 0;
        if (strncmp(line, "case ", 5) == 0) {
            reset_case();
            case_matches = true;
        } else if (line[0] != 0 && case_matches) {
            char *arrow = strstr(line, "=> ");
            const char *expected = arrow != NULL ? arrow + 3 : "";
            if (arrow != NULL)
                *arrow = 0;
            run_step(line);
            if (strcmp(output_buffer, expected) == 0)
                continue;
            print_error("%s:%u: Linux `%s`, lab `%s`\n", path, number, expected, output_buffer);
            all_match = case_matches = false;
        }
    }
    fclose(file);
    reset_case();
    return all_match;
}

/* A wire listener turns the fast path off. The second pass also shows that no memory leaks. */
static void play_on_both_paths(const char *path)
{
    link_set(world, left, right, LINK_LATENCY, 0, true);
    link_set(world, left, right, LINK_BANDWIDTH, 1000000 * SECOND_NS, true);
    assert_true(play_file(path));
    const uint64_t allocated_bytes = world->region.arena_live;
    wire_listen(world, ignore_segment, NULL);
    assert_true(play_file(path));
    assert_int_equal(world->region.arena_live, allocated_bytes);
}

static void data_flows_as_on_linux(void **)
{
    play_on_both_paths(OUTAGE_SOURCE_DIR "/tests/unit/sim/net/tcp_scripts/transfer.txt");
}

static void connections_open_and_end_as_on_linux(void **)
{
    play_on_both_paths(OUTAGE_SOURCE_DIR "/tests/unit/sim/net/tcp_scripts/lifecycle.txt");
}

int main(void)
{
    const struct CMUnitTest tests[] = {TCP_TEST(data_flows_as_on_linux),
                                       TCP_TEST(connections_open_and_end_as_on_linux)};
    return cmocka_run_group_tests(tests, NULL, NULL);
}
