/*
 * Tests the layer between real apps and the simulation: parsing bytes into requests, and pacing
 * simulated time to the wall clock.
 */
/* Tier: first, serve, smoke. */
#include <setjmp.h>
#include <stdarg.h>
#include <stddef.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#include <cmocka.h>

#include "lab/tools/serve/pace.h"
#include "lab/tools/serve/resp_parser.h"
#include "sim/engine/text.h"
#include "sim/net/redis_string.h"

/* --- Parsing requests ------------------------------------------------------------------------- */

/* Appends one line for a parser result: the arguments separated by bars, an error, or "foreign". */
static void append_parse_result(struct text *text, const struct resp_parser *parser,
                                enum resp_parser_result result)
{
    const char *at = parser->packed_args;
    struct string argument;
    if (result == RESP_PARSER_HTTP)
        text_add(text, "foreign");
    else if (result == RESP_PARSER_ERROR)
        text_add(text, parser->error);
    while (result == RESP_PARSER_REQUEST &&
           string_next(&at, parser->packed_args + parser->bytes, &argument)) {
        text_add(text, at - argument.bytes - 1 == argument.at ? "|" : "?");
        text_add_bytes(text, argument.at, argument.bytes);
        assert_int_equal(argument.at[argument.bytes], 0);
    }
    text_add_char(text, '\n');
}

/* Parses the input as a first chunk of `first_chunk_bytes`, followed by chunks of `chunk_bytes`. */
static void parse_in_chunks(struct text *text, struct string input, size_t first_chunk_bytes,
                            size_t chunk_bytes)
{
    struct resp_parser parser = {0};
    enum resp_parser_result result = RESP_PARSER_MORE;
    text_clear(text);
    for (size_t from = 0; from < input.bytes && result < RESP_PARSER_ERROR;) {
        size_t to = from < first_chunk_bytes ? first_chunk_bytes : from + chunk_bytes;
        to = to < input.bytes ? to : input.bytes;
        char *chunk = malloc(to - from); /* An exact size lets a sanitizer catch overreads. */
        memcpy(chunk, input.at + from, to - from);
        const char *at = chunk, *end = chunk + (to - from);
        while ((result = resp_parser_next(&parser, &at, end)) != RESP_PARSER_MORE) {
            append_parse_result(text, &parser, result);
            if (result != RESP_PARSER_REQUEST)
                break;
        }
        free(chunk);
        from = to;
    }
    resp_parser_release(&parser);
}

#define SAID(words) {words, sizeof(words) - 1}

/* The expected results are those of Redis 7.0.15. */
static const struct {
    struct string input;
    const char *result;
} requests[] = {
    {SAID("*3\r\n$3\r\nSET\r\n$1\r\na\r\n$4\r\n\r\n\r\n\r\n*1\r\n$4\r\nPING\r\n"),
     "|SET|a|\r\n\r\n\n|PING\n"},
    {SAID("*2\r\n$3\r\nGET\r\n$0\r\n\r\nPING\r\n"), "|GET|\n|PING\n"},
    {SAID("PING\r\n\r\n\nset  a \"b c\\x41\\n\\\"\" 'it\\'s' \"\"\r\nget a\n"),
     "|PING\n|set|a|b cA\n\"|it's|\n|get|a\n"},
    /* After a first request the buffer has room, so a complete request takes the fast path. */
    {SAID("*1\r\n$1\r\na\r\n*2\r\n$10\r\n0123456789\r\n$0\r\n\r\n*1\r\n$01\r\nb\r\n"),
     "|a\n|0123456789|\nProtocol error: invalid bulk length\n"},
    {SAID("*1\r\n$1\r\na\r\n*1\r\n$4\r\nPOST\r\n"), "|a\nforeign\n"},
    {SAID("*0\r\n*-1\r\nping\r\n"), "|ping\n"},
    {SAID("se\"t a\" b\r\n"), "|set a|b\n"},
    {SAID("set \"a\"b\r\nping\r\n"), "Protocol error: unbalanced quotes in request\n"},
    {SAID("set 'a\r\n"), "Protocol error: unbalanced quotes in request\n"},
    {SAID("*x\r\n"), "Protocol error: invalid multibulk length\n"},
    {SAID("*3000000000\r\n"), "Protocol error: invalid multibulk length\n"},
    {SAID("*1\r\n:4\r\nPING\r\n"), "Protocol error: expected '$', got ':'\n"},
    {SAID("*1\r\n$-4\r\n"), "Protocol error: invalid bulk length\n"},
    {SAID("*1\r\n$536870913\r\n"), "Protocol error: invalid bulk length\n"},
    {SAID("GET / HTTP/1.1\r\nHost: 127.0.0.1:16379\r\n\r\n"), "|GET|/|HTTP/1.1\nforeign\n"},
    {SAID("POST / HTTP/1.1\r\nflushall\r\n"), "foreign\n"},
};

static void test_input_can_be_split_at_any_byte(void **)
{
    char output[1000];
    struct text text = TEXT(output);
    for (size_t i = 0; i < sizeof requests / sizeof *requests; i++) {
        struct string input = requests[i].input;
        parse_in_chunks(&text, input, 0, 1);
        assert_string_equal(output, requests[i].result);
        for (size_t first_chunk_bytes = 1; first_chunk_bytes <= input.bytes; first_chunk_bytes++) {
            parse_in_chunks(&text, input, first_chunk_bytes, input.bytes);
            assert_string_equal(output, requests[i].result);
        }
    }
}

/* Returns a SET with a value of `bytes` bytes, followed by a PING. */
static struct string make_large_set(uint32_t bytes)
{
    char head[64];
    int used = snprintf(head, sizeof head, "*3\r\n$3\r\nSET\r\n$1\r\na\r\n$%u\r\n", bytes);
    char *at = malloc((size_t)used + bytes + 20);
    memcpy(at, head, (size_t)used);
    memset(at + used, 'x', bytes);
    strcpy(at + used + bytes, "\r\n*1\r\n$4\r\nPING\r\n");
    return string_of(at);
}

/* The oversized request's error must be returned in order, and the next request must still be
 * parsed. */
static void test_an_oversized_request_gets_its_error_in_order(void **)
{
    static char output[REQUEST_BYTES_MAX + 100];
    struct text text = TEXT(output);
    struct string fits = make_large_set(REQUEST_BYTES_MAX - 20),
                  oversized = make_large_set(REQUEST_BYTES_MAX);
    parse_in_chunks(&text, fits, 0, 1000);
    assert_memory_equal(output, "|SET|a|xxx", 10);
    assert_string_equal(output + text.used - 8, "x\n|PING\n");
    parse_in_chunks(&text, oversized, 0, 1000);
    assert_string_equal(output, "|oversized-request\n|PING\n");
    free((char *)fits.at);
    free((char *)oversized.at);
}

/* An unterminated line, and arguments that are announced but never sent, must not exhaust
 * memory. */
static void test_announced_sizes_do_not_allocate_memory(void **)
{
    static char line[70000];
    static const char announcement[] = "*2147483647\r\n$536870912\r\nabc";
    const char *at = announcement;
    struct resp_parser parser = {0};
    memset(line, 'a', sizeof line);
    assert_int_equal(resp_parser_next(&parser, &at, announcement + sizeof announcement - 1),
                     RESP_PARSER_MORE);
    assert_true(parser.capacity < 1000);
    resp_parser_release(&parser);
    at = line;
    assert_int_equal(resp_parser_next(&parser, &at, line + sizeof line), RESP_PARSER_ERROR);
    assert_string_equal(parser.error, "Protocol error: too big inline request");
    resp_parser_release(&parser);
}

/* --- Pacing ----------------------------------------------------------------------------------- */

#define MS UINT64_C(1000000)

static void test_simulated_time_follows_the_wall_clock(void **)
{
    struct pace pace;
    pace_begin(&pace, 5000 * MS, 70 * MS);
    for (uint64_t ms = 0; ms <= 3000; ms += 100)
        assert_int_equal(pace_due_ns(&pace, (5000 + ms) * MS), (70 + ms) * MS);
    assert_int_equal(pace_speed(&pace), 100);
    assert_int_equal(pace_wall_ns(&pace, 4070 * MS), 9000 * MS);
}

/* A program that was suspended for a minute continues where it was. */
static void test_a_suspended_program_does_not_skip_time(void **)
{
    struct pace pace;
    pace_begin(&pace, 1000 * MS, 0);
    assert_int_equal(pace_due_ns(&pace, 1100 * MS), 100 * MS);
    assert_int_equal(pace_due_ns(&pace, 61100 * MS), 100 * MS + PACE_MAX_GAP_NS);
    assert_int_equal(pace_due_ns(&pace, 61150 * MS), 150 * MS + PACE_MAX_GAP_NS);
}

/* The computer can simulate only 40 ms in every 100 ms. */
static void test_a_slow_computer_falls_behind(void **)
{
    struct pace pace;
    uint64_t world_ns = 0;
    pace_begin(&pace, 0, 0);
    for (uint64_t ms = 100; ms <= 3000; ms += 100) {
        uint64_t due_ns = pace_due_ns(&pace, ms * MS);
        assert_int_equal(due_ns, world_ns + 100 * MS);
        world_ns += 40 * MS;
        pace_fell_behind(&pace, world_ns);
    }
    assert_int_equal(world_ns, 1200 * MS);
    assert_in_range(pace_speed(&pace), 35, 45);
}

int main(void)
{
    const struct CMUnitTest tests[] = {
        cmocka_unit_test(test_input_can_be_split_at_any_byte),
        cmocka_unit_test(test_an_oversized_request_gets_its_error_in_order),
        cmocka_unit_test(test_announced_sizes_do_not_allocate_memory),
        cmocka_unit_test(test_simulated_time_follows_the_wall_clock),
        cmocka_unit_test(test_a_suspended_program_does_not_skip_time),
        cmocka_unit_test(test_a_slow_computer_falls_behind),
    };
    return cmocka_run_group_tests(tests, NULL, NULL);
}
