/* Implements the connectivity tools: ping (iputils), nc (OpenBSD's), dig 9.18 and ssh 9.2. */
#include "sim/shell_tools/internal.h"

#include "sim/shell_tools/tools.h"

#define PING_LINGER_NS     (10 * SECOND_NS) /* How long ping waits for its last reply. */
#define PING_COUNT_DEFAULT 4u /* The default count. The real ping runs until Ctrl-C. */
#define PING_COUNT_MAX     1000u

struct ping_stats {
    uint64_t sent, received, errors, min_us, max_us, sum_us, sum_of_squares;
};

static uint64_t integer_square_root(uint64_t square)
{
    uint64_t root = 0;
    for (uint64_t bit = 1ull << 31; bit != 0; bit >>= 1)
        root += (root + bit) * (root + bit) <= square ? bit : 0;
    return root;
}

static void append_ping_statistics(struct text *text, const char *name,
                                   const struct ping_stats *stats, uint64_t interval_ns)
{
    uint64_t lost = (stats->sent - stats->received) * 1000000 / stats->sent;
    lost += (stats->sent - stats->received) * 1000000 % stats->sent * 2 >= stats->sent;
    SAY(text, "\n--- {} ping statistics ---\n{} packets transmitted, {} received, ", W(name),
        N(stats->sent), N(stats->received));
    if (stats->errors != 0)
        SAY(text, "+{} errors, ", N(stats->errors));
    text_add_decimal(text, (int64_t)lost, 4);
    SAY(text, "% packet loss, time {}ms\n", N((stats->sent - 1) * interval_ns / MS_NS));
    if (stats->received != 0) {
        uint64_t mean_us = stats->sum_us / stats->received;
        SAY(text, "rtt min/avg/max/mdev = {.3}/{.3}/{.3}/{.3} ms\n", N(stats->min_us), N(mean_us),
            N(stats->max_us),
            N(integer_square_root(stats->sum_of_squares / stats->received - mean_us * mean_us)));
    } else if (stats->errors > 1) {
        SAY(text, "pipe {}\n", N(stats->errors < 3 ? stats->errors : 3));
    }
}

/* Records a reply and prints its time with three significant digits, as ping does. */
static void append_ping_reply(struct text *text, struct ping_stats *stats, const char *from,
                              uint64_t us)
{
    stats->min_us = stats->received++ == 0 || us < stats->min_us ? us : stats->min_us;
    stats->max_us = us > stats->max_us ? us : stats->max_us;
    stats->sum_us += us;
    stats->sum_of_squares += us * us;
    SAY(text, "64 bytes from {}: icmp_seq={} ttl=64 time=", W(from), N(stats->sent));
    if (us >= 99950)
        SAY(text, "{} ms\n", N((us + 500) / 1000));
    else if (us >= 9995)
        SAY(text, "{.1} ms\n", N((us + 50) / 100));
    else
        SAY(text, us >= 1000 ? "{.2} ms\n" : "{.3} ms\n", N(us >= 1000 ? (us + 5) / 10 : us));
}

bool shell_ping(const struct shell_run *run)
{
    struct shell_options options;
    struct shell_host host;
    struct probe probe = probe_begin(run);
    struct ping_stats stats = {0};
    uint64_t count = PING_COUNT_DEFAULT, interval_ns = SECOND_NS, rtt_ns;
    uint64_t linger_ns = PING_LINGER_NS;
    char from[2 * NAME_BYTES], discarded[1];
    if (!shell_parse_options(run->words, "c:i:W:w:nq4", "", &options) ||
        options.operand_count != 1 ||
        !shell_parse_number(options.values['c'], PING_COUNT_MAX, &count) || count == 0 ||
        !shell_parse_seconds(options.values['i'], &interval_ns) ||
        !shell_parse_seconds(options.values['W'], &linger_ns))
        return false;
    const char *name = options.operands[0];
    if (!probe_resolve(run->world, run->machine, name, &host)) {
        SAY(run->text, "ping: {}: Name or service not known\n", W(name));
        return error_exit(run->error, 2);
    }
    bool numeric = options.values['n'] || name[strspn(name, "0123456789.")] == 0;
    struct text *lines = options.values['q'] ? &TEXT(discarded) : run->text;
    SAY(&TEXT(from), numeric ? "{a}" : "{} ({a})", {numeric ? NULL : name, host.address},
        N(host.address));
    SAY(run->text, "PING {} ({a}) 56(84) bytes of data.\n", W(name), N(host.address));
    while (stats.sent < count) {
        enum probe_result result = probe_echo(&probe, run->machine, host.machine, &rtt_ns);
        uint32_t own_address = tcp_address(run->world, run->machine);
        stats.sent++;
        stats.errors += result == PROBE_NO_ROUTE;
        run->error->elapsed_ns = (stats.sent - 1) * interval_ns;
        run->error->elapsed_ns += result == PROBE_OPEN ? rtt_ns : linger_ns;
        if (result == PROBE_OPEN)
            append_ping_reply(lines, &stats, from, rtt_ns / US_NS);
        if (result != PROBE_NO_ROUTE)
            continue;
        SAY(lines, numeric ? "From {a}" : "From {a} ({a})", N(own_address), N(own_address));
        SAY(lines, " icmp_seq={} Destination Host Unreachable\n", N(stats.sent));
    }
    text_add(run->text, options.values['c'] ? "" : "^C");
    append_ping_statistics(run->text, name, &stats, interval_ns);
    run->error->exit_status = stats.received == 0;
    return true;
}

/* Returns a port's name in /etc/services. */
static const char *service_name(uint64_t port)
{
    static const struct {
        uint16_t port;
        const char *name;
    } services[] = {{22, "ssh"},    {80, "http"},         {3306, "mysql"},
                    {5672, "amqp"}, {5432, "postgresql"}, {6379, "redis"}};
    for (size_t i = 0; i < sizeof services / sizeof *services; i++)
        if (services[i].port == port)
            return services[i].name;
    return "*";
}

/* The output is always verbose (-v), so that the result is visible without `echo $?`. */
bool shell_nc(const struct shell_run *run)
{
    struct shell_options options;
    struct shell_host host;
    struct probe probe = probe_begin(run);
    uint64_t port = 0, max_wait_ns = TIME_NEVER;
    uint32_t id;
    char host_label[2 * NAME_BYTES];
    if (!shell_parse_options(run->words, "zvn4w:", "", &options) || options.operand_count != 2 ||
        !shell_parse_number(options.operands[1], 65535, &port) ||
        !shell_parse_seconds(options.values['w'], &max_wait_ns))
        return false;
    const char *name = options.operands[0];
    if (!probe_resolve(run->world, run->machine, name, &host)) {
        SAY(run->text, "nc: getaddrinfo for host \"{}\" port {}: Name or service not known\n",
            W(name), N(port));
        return error_exit(run->error, 1);
    }
    enum probe_result result = probe_connect(&probe, run->machine, &host, port, max_wait_ns, &id);
    run->error->elapsed_ns = probe.elapsed_ns;
    SAY(&TEXT(host_label), name[strspn(name, "0123456789.")] ? "{} ({a})" : "{}", W(name),
        N(host.address));
    if (result == PROBE_OPEN)
        SAY(run->text, "Connection to {} {} port [tcp/{}] succeeded!\n", W(host_label), N(port),
            W(service_name(port)));
    else if (probe.elapsed_ns >= max_wait_ns)
        SAY(run->text, "nc: connect to {} port {} (tcp) timed out: Operation now in progress\n",
            W(host_label), N(port));
    else
        SAY(run->text, "nc: connect to {} port {} (tcp) failed: {}\n", W(host_label), N(port),
            W(probe_strerror(result)));
    run->error->exit_status = result != PROBE_OPEN;
    return true;
}

/* Only the connection is simulated, so the session ends at once, as after Ctrl-] and `quit`. */
bool shell_telnet(const struct shell_run *run)
{
    struct shell_host host;
    struct probe probe = probe_begin(run);
    uint64_t port = 0;
    uint32_t id;
    const char *name = command_word(run->words, 1);
    if (run->words->count != 3 || !shell_parse_number(command_word(run->words, 2), 65535, &port))
        return false;
    if (!probe_resolve(run->world, run->machine, name, &host)) {
        SAY(run->text, "Server lookup failure:  {}:{}, Name or service not known\n", W(name),
            N(port));
        return error_exit(run->error, 1);
    }

    SAY(run->text, "Trying {a}...\n", N(host.address));
    const enum probe_result result =
        probe_connect(&probe, run->machine, &host, port, TIME_NEVER, &id);
    run->error->elapsed_ns = probe.elapsed_ns;
    if (result != PROBE_OPEN) {
        text_printf(run->text, "telnet: Unable to connect to remote host: %s\n",
                    probe_strerror(result));
        return error_exit(run->error, 1);
    }
    text_printf(run->text, "Connected to %s.\nEscape character is '^]'.\nConnection closed.\n",
                name);
    return true;
}

bool shell_dig(const struct shell_run *run)
{
    const char *name = NULL;
    bool is_short = false;
    struct shell_host host;
    struct probe probe = probe_begin(run);
    for (unsigned i = 1; i < run->words->count; i++) {
        const char *word = command_word(run->words, i);
        if (str_equals(word, "+short"))
            is_short = true;
        else if (name == NULL && strchr("+-@", *word) == NULL)
            name = word;
        else if (!key_listed(word, "A"))
            return false;
    }
    if (name == NULL)
        return false;
    bool known = probe_resolve(run->world, run->machine, name, &host) &&
                 name[strspn(name, "0123456789.")] != 0;
    const char *tabs = &"\t\t\t"[strlen(name) < 7 ? 0 : strlen(name) < 15 ? 1 : 2];
    if (is_short) {
        SAY(run->text, known ? "{a}\n" : "", N(host.address));
        return true;
    }
    SAY(run->text,
        "\n; <<>> DiG 9.18.49-1~deb12u3-Debian <<>> {}\n;; global options: +cmd\n;; Got answer:\n"
        ";; ->>HEADER<<- opcode: QUERY, status: {}, id: {}\n"
        ";; flags: qr {}rd ra; QUERY: 1, ANSWER: {}, AUTHORITY: 0, ADDITIONAL: 1\n\n"
        ";; OPT PSEUDOSECTION:\n; EDNS: version: 0, flags:; udp: 1232\n"
        ";; QUESTION SECTION:\n;{}.{}\tIN\tA\n\n",
        W(name), W(known ? "NOERROR" : "NXDOMAIN"), N(stream_below(&probe.random, 65536)),
        W(known ? "aa " : ""), N(known), W(name), W(tabs));
    if (known)
        SAY(run->text, ";; ANSWER SECTION:\n{}.{}0\tIN\tA\t{a}\n\n", W(name), W(tabs),
            N(host.address));
    text_add(run->text, ";; Query time: 0 msec\n;; SERVER: 127.0.0.1#53(127.0.0.1) (UDP)\n");
    shell_append_date(run->text, ";; WHEN: %a %b %d %H:%M:%S UTC %Y\n", run->world->now_ns);
    SAY(run->text, ";; MSG SIZE  rcvd: {}\n", N(strlen(name) + (known ? 45 : 29)));
    return true;
}

/* Without a command, this runs uptime on the host. */
bool shell_ssh(const struct shell_run *run)
{
    struct shell_host host;
    struct probe probe = probe_begin(run);
    struct command command;
    uint32_t id;
    unsigned at = 1;
    while (*command_word(run->words, at) == '-')
        at += key_listed(command_word(run->words, at), "-o -i -l") ? 2 : 1;
    if (at >= run->words->count)
        return false;
    const char *name = command_word(run->words, at);
    name = strchr(name, '@') ? strchr(name, '@') + 1 : name;
    if (!probe_resolve(run->world, run->machine, name, &host)) {
        SAY(run->text, "ssh: Could not resolve hostname {}: Name or service not known\n", W(name));
        return error_exit(run->error, 255);
    }
    enum probe_result result = probe_connect(&probe, run->machine, &host, 22, TIME_NEVER, &id);
    if (result != PROBE_OPEN) {
        SAY(run->text, "ssh: connect to host {} port 22: {}\n", W(name), W(probe_strerror(result)));
        return error_exit(run->error, 255);
    }
    if (at + 1 == run->words->count)
        command_of(&command, "uptime", NULL);
    else
        command_tail(&command, run->words, at + 1);
    if (str_equals(command_word(&command, 0), "ssh"))
        return false; /* Only one hop is supported. */
    if (tools_tell(run->world, host.machine, &command, run->text, run->error))
        return true;
    run->error->word = (uint16_t)(run->error->word + at + 1);
    return false;
}
