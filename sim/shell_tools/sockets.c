/*
 * Implements the tools for sockets and network interfaces: netstat of net-tools 2.10, and ss, nstat
 * and ip of iproute2 6.1.
 */
#include "sim/shell_tools/internal.h"

#include "sim/balancer/balancer.h"
#include "sim/balancer/nginx.h"
#include "sim/net/tcp/tcp_tell.h"
#include "sim/net/way.h"
#include "sim/shell_tools/programs.h"

struct socket_visitor {
    const struct world *world;
    ss_row_callback *visit;
    void *user;
};

static void filter_socket(void *user, const struct ss_row *row)
{
    const struct socket_visitor *visitor = user;
    uint64_t port = 0;
    shell_parse_number(row->words[SS_LOCAL_PORT], 65535, &port);
    if (port == 9100 && component_at(visitor->world, row->owner)->kind != KIND_MACHINE &&
        component_port(visitor->world, row->owner) != 9100) {
        /* The simulator numbers a monitor's ports per component, but here all connections go to
         * one exporter. */
        struct ss_row adjusted = *row;
        if (str_equals(row->words[SS_STATE], "LISTEN"))
            return;
        shell_parse_number(row->words[SS_PEER_PORT], 65535, &port);
        SAY(&TEXT(adjusted.words[SS_PEER_PORT]), "{}",
            N(32769 + (port + 2ull * row->owner) % 28000));
        visitor->visit(visitor->user, &adjusted);
        return;
    }
    if (!str_equals(row->words[SS_STATE], "LISTEN") ||
        probe_listens(visitor->world, row->owner, port))
        visitor->visit(visitor->user, row);
}

/* Visits the machine's sockets, adding those that no component connects to: sshd, the user's
 * login and a monitor's web port. */
static void for_each_socket(const struct shell_run *run, const char *filter, ss_row_callback *visit,
                            void *user)
{
    struct ss_row row = {{"LISTEN", "0", "4096", "0.0.0.0:", "9090", "0.0.0.0:", "*"}, 0};
    while ((row.owner = component_next(run->world, row.owner, KIND_MONITOR)) != 0)
        if (is_process_on_machine(run->world, row.owner, run->machine) &&
            component_at(run->world, row.owner)->up && (!filter || key_listed(filter, "listening")))
            visit(user, &row);
    tcp_each_socket(run->world, run->machine, filter, filter_socket,
                    &(struct socket_visitor){run->world, visit, user});
    row = (struct ss_row){{"LISTEN", "0", "128", "0.0.0.0:", "22", "0.0.0.0:", "*"}, run->machine};
    if (!filter || key_listed(filter, "listening"))
        visit(user, &row);
    row = (struct ss_row){{"ESTAB", "0", "0", "", "22", "10.0.0.254:", "51234"}, run->machine};
    SAY(&TEXT(row.words[SS_LOCAL]), "{a}:", N(tcp_address(run->world, run->machine)));
    if (!filter || key_listed(filter, "established"))
        visit(user, &row);
}

static bool is_sshd_socket(const struct world *world, const struct ss_row *row)
{
    return component_at(world, row->owner)->kind == KIND_MACHINE &&
           str_equals(row->words[SS_LOCAL_PORT], "22");
}

static bool is_login(const struct world *world, const struct ss_row *row)
{
    return is_sshd_socket(world, row) && str_equals(row->words[SS_STATE], "ESTAB");
}

/* The exporter serves all scrapes, whichever component they are about. */
static bool is_exporter_socket(const struct world *world, const struct ss_row *row)
{
    return component_at(world, row->owner)->kind == KIND_MACHINE ||
           (str_equals(row->words[SS_LOCAL_PORT], "9100") &&
            component_port(world, row->owner) != 9100);
}

static const char *owner_name(const struct world *world, const struct ss_row *row)
{
    return is_sshd_socket(world, row)       ? "sshd"
           : is_exporter_socket(world, row) ? "node_exporter"
                                            : shell_program_name(world, row->owner);
}

static uint32_t owner_pid(const struct world *world, const struct ss_row *row)
{
    if (balancer_is_nginx(world, row->owner) && !is_exporter_socket(world, row) &&
        !str_equals(row->words[SS_STATE], "LISTEN"))
        return nginx_worker_pid(world, row->owner, 0);
    return is_login(world, row)             ? shell_login_pid(world, row->owner)
           : is_sshd_socket(world, row)     ? SSHD_PID
           : is_exporter_socket(world, row) ? EXPORTER_PID
                                            : component_pid(world, row->owner);
}

struct open_socket_walk {
    const struct world *world;
    uint32_t pid;
    ss_row_callback *visit;
    void *user;
};

static void visit_open_socket(void *user, const struct ss_row *row)
{
    const struct open_socket_walk *walk = user;
    if (component_at(walk->world, row->owner)->up && owner_pid(walk->world, row) == walk->pid &&
        !str_equals(row->words[SS_STATE], "TIME-WAIT"))
        walk->visit(walk->user, row);
}

void shell_each_open_socket(const struct shell_run *run, uint32_t pid, ss_row_callback *visit,
                            void *user)
{
    for_each_socket(run, NULL, visit_open_socket,
                    &(struct open_socket_walk){run->world, pid, visit, user});
}

void shell_append_socket_state(struct text *text, const struct ss_row *row)
{
    const char *state = row->words[SS_STATE];
    for (state = str_equals(state, "ESTAB") ? "ESTABLISHED" : state; *state != 0; state++)
        if (*state != '-' || state[1] > '9') /* FIN-WAIT-1 becomes FIN_WAIT1. */
            text_add_char(text, (char)(*state == '-' ? '_' : *state));
}

struct netstat {
    const struct shell_run *run;
    struct shell_options options;
};

static void append_netstat_row(void *user, const struct ss_row *row)
{
    const struct netstat *netstat = user;
    const struct world *world = netstat->run->world;
    bool is_listening = str_equals(row->words[SS_STATE], "LISTEN");
    char local[48], peer[48], name[24], program[20];
    if (!netstat->options.values['a'] && is_listening != (netstat->options.values['l'] != NULL))
        return;
    SAY(&TEXT(local), "{}{}", W(row->words[SS_LOCAL]), W(row->words[SS_LOCAL_PORT]));
    SAY(&TEXT(peer), "{}{}", W(row->words[SS_PEER]), W(row->words[SS_PEER_PORT]));
    shell_append_socket_state(&TEXT(name), row);
    SAY(netstat->run->text, "tcp   {6} {6} {-23} {-23} {-11}", W(row->words[SS_RECV]),
        W(is_listening ? "0" : row->words[SS_SEND]), W(local), W(peer), W(name));
    bool has_owner = component_at(world, row->owner)->up && !str_equals(name, "TIME_WAIT");
    if (has_owner)
        SAY(&TEXT(program), "{}/{}", N(owner_pid(world, row)),
            W(is_login(world, row) ? "sshd: root@pts/0" : owner_name(world, row)));
    SAY(netstat->run->text, netstat->options.values['p'] ? " {-20}\n" : "\n",
        W(has_owner ? program : "-"));
}

bool shell_netstat(const struct shell_run *run)
{
    struct netstat netstat = {.run = run};
    const char *const *flags = netstat.options.values;
    if (!shell_parse_options(run->words, "antulp4", "", &netstat.options) ||
        netstat.options.operand_count)
        return false;
    SAY(run->text,
        "Active Internet connections ({})\n"
        "Proto Recv-Q Send-Q Local Address           Foreign Address         State      {}\n",
        W(flags['a']   ? "servers and established"
          : flags['l'] ? "only servers"
                       : "w/o servers"),
        W(flags['p'] ? " PID/Program name    " : ""));
    for_each_socket(run, NULL, append_netstat_row, &netstat);
    return true;
}

static const struct ss_row ss_header = {
    {"State", "Recv-Q", "Send-Q", "Local Address:", "Port", "Peer Address:", "Port"}, 0};

struct ss_table {
    char required[SS_COLUMNS][24]; /* A listed row has these values. "" matches any value. */
    const struct world *world;
    struct text *text;
    bool show_processes;
    size_t width[SS_COLUMNS];
    /* The simulator has no descriptors, so they are numbered in listing order. */
    unsigned next_fd;
    unsigned next_exporter_fd; /* The same for node_exporter. */
    unsigned first_column;     /* First column. A filter for one state omits the State column. */
};

static bool ss_is_listed(const struct ss_table *table, const struct ss_row *row)
{
    for (unsigned c = 0; c < SS_COLUMNS && row != &ss_header; c++)
        if (table->required[c][0] != 0 && !str_equals(table->required[c], row->words[c]))
            return false;
    return true;
}

/* Parses `state NAME`, `src|dst [ADDRESS][:PORT]` and `sport|dport = :PORT`, which must all hold.
 */
static bool ss_parse_filter(const struct shell_options *options, struct ss_table *table,
                            struct text *state)
{
    char expression[200], key[24], value[24];
    struct text text = TEXT_CLEARED(expression);
    for (unsigned i = 0; i < options->operand_count; i++)
        text_printf(&text, "%s ", options->operands[i]);

    for (const char *rest = expression; text_list_next(&rest, key, sizeof key);) {
        if (key_listed(key, "( ) and"))
            continue;
        do {
            if (!text_list_next(&rest, value, sizeof value))
                return false;
        } while (key_listed(value, "= == eq"));
        if (str_equals(key, "state") && state->used == 0) {
            text_add(state, value);
            continue;
        }
        if (!key_listed(key, "src dst sport dport") || value[strspn(value, "0123456789.:")] != 0)
            return false;

        const bool is_local = key[0] == 's';
        const size_t address_bytes = key_listed(key, "src dst") ? strcspn(value, ":") : 0;
        const char *port = value + address_bytes + (value[address_bytes] == ':');
        if (address_bytes != 0)
            text_printf(&TEXT(table->required[is_local ? SS_LOCAL : SS_PEER]),
                        "%.*s:", (int)address_bytes, value);
        if (*port != 0)
            text_add(&TEXT(table->required[is_local ? SS_LOCAL_PORT : SS_PEER_PORT]), port);
    }
    return !text.cut;
}

static void ss_measure_row(void *user, const struct ss_row *row)
{
    struct ss_table *table = user;
    if (!ss_is_listed(table, row))
        return;
    for (unsigned c = 0; c < SS_COLUMNS; c++)
        if (strlen(row->words[c]) > table->width[c])
            table->width[c] = strlen(row->words[c]);
}

static void ss_print_row(void *user, const struct ss_row *row)
{
    struct ss_table *table = user;
    if (!ss_is_listed(table, row))
        return;
    for (unsigned c = table->first_column; c < SS_COLUMNS; c++) {
        size_t padding = table->width[c] - strlen(row->words[c]);
        bool align_right = c == SS_LOCAL || c == SS_PEER;
        if (c > table->first_column && c != SS_LOCAL_PORT && c != SS_PEER_PORT)
            text_add_char(table->text, ' ');
        text_add_repeated(table->text, ' ', align_right ? padding : 0);
        text_add(table->text, row->words[c]);
        if (!align_right && (c + 1 < SS_COLUMNS || table->show_processes))
            text_add_repeated(table->text, ' ', padding);
    }
    if (table->show_processes && row == &ss_header)
        text_add(table->text, "Process");
    else if (table->show_processes && component_at(table->world, row->owner)->up &&
             !str_equals(row->words[SS_STATE], "TIME-WAIT"))
        SAY(table->text, " users:((\"{}\",pid={},fd={}))", W(owner_name(table->world, row)),
            N(owner_pid(table->world, row)),
            N(is_login(table->world, row)             ? 4
              : is_sshd_socket(table->world, row)     ? 3
              : is_exporter_socket(table->world, row) ? table->next_exporter_fd++
                                                      : table->next_fd++));
    text_add_char(table->text, '\n');
}

static void ss_count_row(void *user, const struct ss_row *)
{
    ++*(uint64_t *)user;
}

bool shell_ss(const struct shell_run *run)
{
    struct shell_options options;
    if (!shell_parse_options(run->words, "santulp4H", "", &options))
        return false;

    char state[24] = "";
    struct ss_table table = {.world = run->world,
                             .text = run->text,
                             .show_processes = options.values['p'] != NULL,
                             .next_fd = options.values['l'] ? 6 : 8,
                             .next_exporter_fd = 3};
    if (!ss_parse_filter(&options, &table, &TEXT(state)))
        return false;
    const bool has_state_filter = state[0] != 0;
    if (!has_state_filter && options.values['s']) {
        uint64_t listeners = 0;
        for_each_socket(run, "listening", ss_count_row, &listeners);
        tcp_ss_summary_add(run->world, run->machine, listeners, run->text);
        return true;
    }
    const char *filter = has_state_filter      ? state
                         : options.values['a'] ? NULL
                         : options.values['l'] ? "listening"
                                               : "established";
    table.first_column = has_state_filter ? SS_RECV : SS_STATE;
    ss_measure_row(&table, &ss_header);
    for_each_socket(run, filter, ss_measure_row, &table);
    if (!options.values['H'])
        ss_print_row(&table, &ss_header);
    for_each_socket(run, filter, ss_print_row, &table);
    return true;
}

bool shell_nstat(const struct shell_run *run)
{
    if (run->words->count == 1)
        tcp_nstat_add(run->world, run->machine, run->text);
    return run->words->count == 1;
}

static void append_traffic_row(struct text *text, const struct network_card_traffic *traffic)
{
    SAY(text, "    {10}{8}      0{8}       0       0 \n", N(traffic->bytes), N(traffic->packets),
        N(traffic->dropped));
}

static void append_traffic_rows(struct text *text, const struct network_card_traffic *in,
                                const struct network_card_traffic *out)
{
    text_add(text, "    RX:  bytes packets errors dropped  missed   mcast           \n");
    append_traffic_row(text, in);
    text_add(text, "    TX:  bytes packets errors dropped carrier collsns           \n");
    append_traffic_row(text, out);
}

static void append_interface(const struct shell_run *run, bool is_ethernet, bool show_addresses,
                             bool show_traffic)
{
    const struct world *world = run->world;
    const struct network_card_traffic *counters =
        machine_state_of(world, run->machine)->card.traffic;
    struct network_card_traffic loopback = {0};
    uint32_t loopback_path = way_find(world, run->machine, run->machine);
    uint32_t address = tcp_address(world, run->machine);
    if (loopback_path != 0)
        loopback = (struct network_card_traffic){way_at(world, loopback_path)->packets,
                                                 way_at(world, loopback_path)->bytes, 0};
    SAY(run->text, "{} {}group default qlen 1000\n    link/{}",
        W(is_ethernet
              ? "2: eth0: <BROADCAST,MULTICAST,UP,LOWER_UP> mtu 1500 qdisc fq_codel state UP"
              : "1: lo: <LOOPBACK,UP,LOWER_UP> mtu 65536 qdisc noqueue state UNKNOWN"),
        W(show_addresses ? "" : "mode DEFAULT "),
        W(is_ethernet ? "ether 02:00:0a:00:00:" : "loopback 00:00:00:00:00:"));
    text_add_hex(run->text, is_ethernet ? address & 255 : 0, 2);
    text_add(run->text, is_ethernet ? " brd ff:ff:ff:ff:ff:ff\n" : " brd 00:00:00:00:00:00\n");
    if (show_addresses)
        SAY(run->text, "    inet {a}/8 scope {}\n       valid_lft forever preferred_lft forever\n",
            N(is_ethernet ? address : 0x7f000001), W(is_ethernet ? "global eth0" : "host lo"));
    if (show_traffic)
        append_traffic_rows(run->text, is_ethernet ? &counters[NETWORK_CARD_IN] : &loopback,
                            is_ethernet ? &counters[NETWORK_CARD_OUT] : &loopback);
}

bool shell_ip(const struct shell_run *run)
{
    struct shell_options options;
    unsigned at = 1;
    if (!shell_parse_options(run->words, "s4", "", &options) || options.operand_count == 0)
        return false;
    bool show_addresses = key_listed(options.operands[0], "a addr address");
    while (at < options.operand_count && key_listed(options.operands[at], "show s list dev"))
        at++;
    if (at + 1 < options.operand_count ||
        (!show_addresses && !key_listed(options.operands[0], "l link")))
        return false;
    const char *device = at < options.operand_count ? options.operands[at] : NULL;
    if (device && !key_listed(device, "lo eth0"))
        SAY(run->text, "Device \"{}\" does not exist.\n", W(device));
    for (unsigned card = 0; card < 2; card++)
        if (!device || str_equals(device, card ? "eth0" : "lo"))
            append_interface(run, card, show_addresses, options.values['s'] != NULL);
    return true;
}
