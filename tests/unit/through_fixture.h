/* The plug between sockets of the test's own, on a clock that the test moves. */
#ifndef TESTS_UNIT_THROUGH_FIXTURE_H
#define TESTS_UNIT_THROUGH_FIXTURE_H

#include <setjmp.h>
#include <stdarg.h>
#include <stddef.h>
#include <stdint.h>
#include <cmocka.h>
#include <errno.h>
#include <netinet/in.h>
#include <netinet/tcp.h>
#include <poll.h>
#include <stdio.h>
#include <string.h>
#include <sys/socket.h>
#include <unistd.h>

#include "lab/serve/proxy/through.h"

struct rig {
    struct through *through;
    int server; /* bound; it listens unless a test says otherwise */
    uint16_t server_port, port;
    unsigned news[NEWS_NO_ROOM + 1];
    struct line_look look;
};

/* Both ends of one connection. */
struct ends {
    int app, server;
};

static uint64_t test_now_ns = 1000 * THROUGH_SECOND;

static inline uint64_t test_clock(void)
{
    return test_now_ns;
}

static inline void on_rig_news(void *user, uint32_t line, enum line_news news)
{
    (void)line;
    ((struct rig *)user)->news[news]++;
}

static inline int bound_socket(uint16_t *port)
{
    struct sockaddr_in at = {.sin_family = AF_INET, .sin_addr.s_addr = htonl(INADDR_LOOPBACK)};
    socklen_t bytes = sizeof at;
    int bound = socket(AF_INET, SOCK_STREAM | SOCK_NONBLOCK, 0);
    assert_int_equal(bind(bound, (struct sockaddr *)&at, bytes), 0);
    assert_int_equal(getsockname(bound, (struct sockaddr *)&at, &bytes), 0);
    *port = ntohs(at.sin_port);
    return bound;
}

static inline const struct line_look *look_at(struct rig *rig)
{
    through_look(rig->through, 0, &rig->look);
    return &rig->look;
}

static inline void rig_open(struct rig *rig, bool listens)
{
    struct targets targets = {0};
    char words[40];
    uint16_t failed;
    *rig = (struct rig){0};
    rig->server = bound_socket(&rig->server_port);
    assert_true(!listens || listen(rig->server, 128) == 0);
    snprintf(words, sizeof words, "db=127.0.0.1:%u", rig->server_port);
    assert_int_equal(targets_add(&targets, words), TARGET_OK);
    rig->through =
        through_open(&targets, &(struct through_options){0, test_clock, on_rig_news, rig}, &failed);
    assert_non_null(rig->through);
    rig->port = look_at(rig)->port;
}

static inline void rig_close(struct rig *rig)
{
    through_close(rig->through);
    close(rig->server);
}

static inline bool is_ready(int socket, short events)
{
    return poll(&(struct pollfd){socket, events, 0}, 1, 0) > 0;
}

/* The plug runs until this holds; the test's time limit ends it if it never does. */
#define TURN_UNTIL(rig, holds)                                                                     \
    while (!(holds))                                                                               \
    through_turn((rig)->through)

static inline void time_goes(struct rig *rig, uint64_t ms)
{
    test_now_ns += ms * THROUGH_MS;
    for (int i = 0; i < 8; i++)
        through_turn(rig->through);
}

static inline void app_connect(const struct rig *rig, int app)
{
    const int on = 1;
    struct sockaddr_in at = {.sin_family = AF_INET,
                             .sin_port = htons(rig->port),
                             .sin_addr.s_addr = htonl(INADDR_LOOPBACK)};
    setsockopt(app, IPPROTO_TCP, TCP_NODELAY, &on, sizeof on);
    assert_true(connect(app, (struct sockaddr *)&at, sizeof at) == 0 || errno == EINPROGRESS);
}

static inline int app_open(const struct rig *rig)
{
    int app = socket(AF_INET, SOCK_STREAM | SOCK_NONBLOCK, 0);
    app_connect(rig, app);
    return app;
}

static inline int server_accept(struct rig *rig)
{
    const int on = 1;
    TURN_UNTIL(rig, is_ready(rig->server, POLLIN));
    int server = accept4(rig->server, NULL, NULL, SOCK_NONBLOCK);
    assert_true(server >= 0);
    setsockopt(server, IPPROTO_TCP, TCP_NODELAY, &on, sizeof on);
    return server;
}

static inline struct ends ends_open(struct rig *rig)
{
    int app = app_open(rig);
    struct ends ends = {app, server_accept(rig)};
    time_goes(rig, 0);
    return ends;
}

static inline void ends_close(struct ends ends)
{
    close(ends.app);
    close(ends.server);
}

/* The plug has read it when this returns. */
static inline void put(struct rig *rig, int from, const char *words)
{
    assert_int_equal(send(from, words, strlen(words), MSG_NOSIGNAL), strlen(words));
    time_goes(rig, 0);
}

/* "": the other side closed. */
static inline void assert_gets(struct rig *rig, int socket, const char *words)
{
    char got[64] = "";
    size_t used = 0;
    do {
        TURN_UNTIL(rig, is_ready(socket, POLLIN));
        ssize_t bytes = recv(socket, got + used, sizeof got - 1 - used, 0);
        assert_true(words[0] ? bytes > 0 : bytes == 0);
        used += (size_t)bytes;
    } while (used < strlen(words));
    assert_string_equal(got, words);
}

static inline void assert_fails(struct rig *rig, int socket, int reason)
{
    char byte;
    TURN_UNTIL(rig, is_ready(socket, POLLIN));
    assert_int_equal(recv(socket, &byte, 1, 0), -1);
    assert_int_equal(errno, reason);
}

static inline void assert_quiet(struct rig *rig, int socket)
{
    time_goes(rig, 0);
    assert_false(is_ready(socket, POLLIN));
}

#endif
