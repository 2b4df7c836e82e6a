/*
 * Implements the tools for sockets and network interfaces: netstat of net-tools 2.10, and ss, nstat
 * and ip of iproute2 6.1.
 */
#include "sim/shell_tools/internal.h"

#include "sim/net/tcp/tcp_tell.h"
#include "sim/net/way.h"

struct sockets {
    const struct world *world;
    ss_row_callback *visit;
    void *user;
};

static void socket_pass(void *user, const struct ss_row *row)
{
    const struct sockets *sockets = user;
    uint64_t port = 0;
    shell_number(row->words[SS_LOCAL_PORT], 65535, &port);
    if (port == 9100 && component_at(sockets->world, row->owner)->kind != KIND_MACHINE &&
        component_port(sockets->world, row->owner) != 9100) {
        /* The simulator numbers a monitor's ports per component, but here all connections go to
         * one exporter. */
        struct ss_row own = *row;
        if (is_word(row->words[SS_STATE], "LISTEN"))
            return;
        shell_number(row->words[SS_PEER_PORT], 65535, &port);
        SAY(&TEXT(own.words[SS_PEER_PORT]), "{}", N(32769 + (port + 2ull * row->owner) % 28000));
        sockets->visit(sockets->user, &own);
        return;
    }
    if (!is_word(row->words[SS_STATE], "LISTEN") || probe_listens(sockets->world, row->owner, port))
        sockets->visit(sockets->user, row);
}

/* Visits the machine's sockets, adding those that no component connects to: sshd, the user's
 * login and a monitor's web port. */
static void sockets_each(const struct shell_run *run, const char *filter, ss_row_callback *visit,
                         void *user)
{
    struct ss_row row = {{"LISTEN", "0", "4096", "0.0.0.0:", "9090", "0.0.0.0:", "*"}, 0};
    while ((row.owner = component_next(run->world, row.owner, KIND_MONITOR)) != 0)
        if (is_process_on_machine(run->world, row.owner, run->machine) &&
            component_at(run->world, row.owner)->up &&
            (!filter || shell_among(filter, "listening")))
            visit(user, &row);
    tcp_each_socket(run->world, run->machine, filter, socket_pass,
                    &(struct sockets){run->world, visit, user});
    row = (struct ss_row){{"LISTEN", "0", "128", "0.0.0.0:", "22", "0.0.0.0:", "*"}, run->machine};
    if (!filter || shell_among(filter, "listening"))
        visit(user, &row);
    row = (struct ss_row){{"ESTAB", "0", "0", "", "22", "10.0.0.254:", "51234"}, run->machine};
    SAY(&TEXT(row.words[SS_LOCAL]), "{a}:", N(tcp_address(run->world, run->machine)));
    if (!filter || shell_among(filter, "established"))
        visit(user, &row);
}

static bool is_sshd_socket(const struct world *world, const struct ss_row *row)
{
    return component_at(world, row->owner)->kind == KIND_MACHINE &&
           is_word(row->words[SS_LOCAL_PORT], "22");
}

static bool is_login(const struct world *world, const struct ss_row *row)
{
    return is_sshd_socket(world, row) && is_word(row->words[SS_STATE], "ESTAB");
}

/* The exporter serves all scrapes, whichever component they are about. */
static bool is_exporter_socket(const struct world *world, const struct ss_row *row)
{
    return component_at(world, row->owner)->kind == KIND_MACHINE ||
           (is_word(row->words[SS_LOCAL_PORT], "9100") &&
            component_port(world, row->owner) != 9100);
}

static const char *owner_name(const struct world *world, const struct ss_row *row)
{
    return is_sshd_socket(world, row)       ? "sshd"
           : is_exporter_socket(world, row) ? "node_exporter"
                                            : component_program(world, row->owner);
}

static uint32_t owner_pid(const struct world *world, const struct ss_row *row)
{
    return is_login(world, row)             ? shell_login_pid(world, row->owner)
           : is_sshd_socket(world, row)     ? SSHD_PID
           : is_exporter_socket(world, row) ? EXPORTER_PID
                                            : component_pid(world, row->owner);
}

struct netstat {
    const struct shell_run *run;
    struct shell_options options;
};

static void netstat_row(void *user, const struct ss_row *row)
{
    const struct netstat *netstat = user;
    const struct world *world = netstat->run->world;
    const char *state = row->words[SS_STATE];
    bool listens = is_word(state, "LISTEN");
    char local[48], peer[48], name[24], program[20];
    if (!netstat->options.of['a'] && listens != (netstat->options.of['l'] != NULL))
        return;
    SAY(&TEXT(local), "{}{}", W(row->words[SS_LOCAL]), W(row->words[SS_LOCAL_PORT]));
    SAY(&TEXT(peer), "{}{}", W(row->words[SS_PEER]), W(row->words[SS_PEER_PORT]));
    struct text text = TEXT(name);
    for (state = is_word(state, "ESTAB") ? "ESTABLISHED" : state; *state != 0; state++)
        if (*state != '-' || state[1] > '9') /* FIN-WAIT-1 becomes FIN_WAIT1. */
            text_add_char(&text, (char)(*state == '-' ? '_' : *state));
    SAY(netstat->run->text, "tcp   {6} {6} {-23} {-23} {-11}", W(row->words[SS_RECV]),
        W(listens ? "0" : row->words[SS_SEND]), W(local), W(peer), W(name));
    bool owned = component_at(world, row->owner)->up && !is_word(name, "TIME_WAIT");
    if (owned)
        SAY(&TEXT(program), "{}/{}", N(owner_pid(world, row)),
            W(is_login(world, row) ? "sshd: root@pts/0" : owner_name(world, row)));
    SAY(netstat->run->text, netstat->options.of['p'] ? " {-20}\n" : "\n", W(owned ? program : "-"));
}

bool shell_netstat(const struct shell_run *run)
{
    struct netstat netstat = {.run = run};
    const char *const *of = netstat.options.of;
    if (!shell_options_read(run->words, "antulp4", "", &netstat.options) || netstat.options.count)
        return false;
    SAY(run->text,
        "Active Internet connections ({})\n"
        "Proto Recv-Q Send-Q Local Address           Foreign Address         State      {}\n",
        W(of['a']   ? "servers and established"
          : of['l'] ? "only servers"
                    : "w/o servers"),
        W(of['p'] ? " PID/Program name    " : ""));
    sockets_each(run, NULL, netstat_row, &netstat);
    return true;
}

static const struct ss_row ss_head = {
    {"State", "Recv-Q", "Send-Q", "Local Address:", "Port", "Peer Address:", "Port"}, 0};

struct ss_table {
    const struct world *world;
    struct text *text;
    bool processes;
    size_t width[SS_COLUMNS];
    /* The simulator has no descriptors, so they are numbered in listing order. */
    unsigned descriptor;
    unsigned exporters; /* The same for node_exporter. */
    unsigned first;     /* First column. A filter for one state omits the State column. */
};

static void ss_measure_row(void *user, const struct ss_row *row)
{
    struct ss_table *table = user;
    for (unsigned c = 0; c < SS_COLUMNS; c++)
        if (strlen(row->words[c]) > table->width[c])
            table->width[c] = strlen(row->words[c]);
}

static void ss_print_row(void *user, const struct ss_row *row)
{
    struct ss_table *table = user;
    for (unsigned c = table->first; c < SS_COLUMNS; c++) {
        size_t missing = table->width[c] - strlen(row->words[c]);
        bool right = c == SS_LOCAL || c == SS_PEER;
        if (c > table->first && c != SS_LOCAL_PORT && c != SS_PEER_PORT)
            text_add_char(table->text, ' ');
        text_add_repeated(table->text, ' ', right ? missing : 0);
        text_add(table->text, row->words[c]);
        if (!right && (c + 1 < SS_COLUMNS || table->processes))
            text_add_repeated(table->text, ' ', missing);
    }
    if (table->processes && row == &ss_head)
        text_add(table->text, "Process");
    else if (table->processes && component_at(table->world, row->owner)->up &&
             !is_word(row->words[SS_STATE], "TIME-WAIT"))
        SAY(table->text, " users:((\"{}\",pid={},fd={}))", W(owner_name(table->world, row)),
            N(owner_pid(table->world, row)),
            N(is_login(table->world, row)             ? 4
              : is_sshd_socket(table->world, row)     ? 3
              : is_exporter_socket(table->world, row) ? table->exporters++
                                                      : table->descriptor++));
    text_add_char(table->text, '\n');
}

static void ss_count_row(void *user, const struct ss_row *row)
{
    (void)row;
    ++*(uint64_t *)user;
}

bool shell_ss(const struct shell_run *run)
{
    struct shell_options options;
    if (!shell_options_read(run->words, "santulp4", "", &options))
        return false;
    bool has_state_filter = options.count == 2 && is_word(options.rest[0], "state");
    if (!has_state_filter && options.count != 0)
        return false;
    if (!has_state_filter && options.of['s']) {
        uint64_t listeners = 0;
        sockets_each(run, "listening", ss_count_row, &listeners);
        tcp_ss_summary_add(run->world, run->machine, listeners, run->text);
        return true;
    }
    const char *filter = has_state_filter  ? options.rest[1]
                         : options.of['a'] ? NULL
                         : options.of['l'] ? "listening"
                                           : "established";
    struct ss_table table = {.world = run->world,
                             .text = run->text,
                             .processes = options.of['p'] != NULL,
                             .descriptor = options.of['l'] ? 6 : 8,
                             .exporters = 3,
                             .first = has_state_filter ? SS_RECV : SS_STATE};
    ss_measure_row(&table, &ss_head);
    sockets_each(run, filter, ss_measure_row, &table);
    ss_print_row(&table, &ss_head);
    sockets_each(run, filter, ss_print_row, &table);
    return true;
}

bool shell_nstat(const struct shell_run *run)
{
    if (run->words->count == 1)
        tcp_nstat_add(run->world, run->machine, run->text);
    return run->words->count == 1;
}

static void traffic_row(struct text *text, const struct network_card_traffic *traffic)
{
    SAY(text, "    {10}{8}      0{8}       0       0 \n", N(traffic->bytes), N(traffic->packets),
        N(traffic->dropped));
}

static void traffic_rows(struct text *text, const struct network_card_traffic *in,
                         const struct network_card_traffic *out)
{
    text_add(text, "    RX:  bytes packets errors dropped  missed   mcast           \n");
    traffic_row(text, in);
    text_add(text, "    TX:  bytes packets errors dropped carrier collsns           \n");
    traffic_row(text, out);
}

static void link_add(const struct shell_run *run, bool card, bool addresses, bool traffic)
{
    const struct world *world = run->world;
    const struct network_card_traffic *both = state_of(world, run->machine)->card.traffic;
    struct network_card_traffic loopback = {0};
    uint32_t own = way_find(world, run->machine, run->machine);
    uint32_t address = tcp_address(world, run->machine);
    if (own != 0)
        loopback = (struct network_card_traffic){way_at(world, own)->packets,
                                                 way_at(world, own)->bytes, 0};
    SAY(run->text, "{} {}group default qlen 1000\n    link/{}",
        W(card ? "2: eth0: <BROADCAST,MULTICAST,UP,LOWER_UP> mtu 1500 qdisc fq_codel state UP"
               : "1: lo: <LOOPBACK,UP,LOWER_UP> mtu 65536 qdisc noqueue state UNKNOWN"),
        W(addresses ? "" : "mode DEFAULT "),
        W(card ? "ether 02:00:0a:00:00:" : "loopback 00:00:00:00:00:"));
    text_add_hex(run->text, card ? address & 255 : 0, 2);
    text_add(run->text, card ? " brd ff:ff:ff:ff:ff:ff\n" : " brd 00:00:00:00:00:00\n");
    if (addresses)
        SAY(run->text, "    inet {a}/8 scope {}\n       valid_lft forever preferred_lft forever\n",
            N(card ? address : 0x7f000001), W(card ? "global eth0" : "host lo"));
    if (traffic)
        traffic_rows(run->text, card ? &both[NETWORK_CARD_IN] : &loopback,
                     card ? &both[NETWORK_CARD_OUT] : &loopback);
}

bool shell_ip(const struct shell_run *run)
{
    struct shell_options options;
    unsigned at = 1;
    if (!shell_options_read(run->words, "s4", "", &options) || options.count == 0)
        return false;
    bool addresses = shell_among(options.rest[0], "a addr address");
    while (at < options.count && shell_among(options.rest[at], "show s list dev"))
        at++;
    if (at + 1 < options.count || (!addresses && !shell_among(options.rest[0], "l link")))
        return false;
    const char *only = at < options.count ? options.rest[at] : NULL;
    if (only && !shell_among(only, "lo eth0"))
        SAY(run->text, "Device \"{}\" does not exist.\n", W(only));
    for (unsigned card = 0; card < 2; card++)
        if (!only || is_word(only, card ? "eth0" : "lo"))
            link_add(run, card, addresses, options.of['s'] != NULL);
    return true;
}
