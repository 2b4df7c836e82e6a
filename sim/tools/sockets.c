/* Sockets and the network card: netstat of net-tools 2.10; ss, nstat and ip of iproute2 6.1. */
#include "sim/tools/inside.h"

#include "sim/net/tcp/tcp_tell.h"
#include "sim/net/way.h"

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
        if (*state != '-' || state[1] > '9') /* FIN-WAIT-1 is FIN_WAIT1 */
            text_add_char(&text, (char)(*state == '-' ? '_' : *state));
    SAY(netstat->run->text, "tcp   {6} {6} {-23} {-23} {-11}", W(row->words[SS_RECV]),
        W(listens ? "0" : row->words[SS_SEND]), W(local), W(peer), W(name));
    bool owned = component_at(world, row->owner)->up && !is_word(name, "TIME_WAIT");
    if (owned)
        SAY(&TEXT(program), "{}/{}", N(component_pid(world, row->owner)),
            W(component_program(world, row->owner)));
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
    tcp_each_socket(run->world, run->machine, NULL, netstat_row, &netstat);
    return true;
}

/* -p adds nothing: netstat -p names the processes. */
bool shell_ss(const struct shell_run *run)
{
    struct shell_options options;
    if (!shell_options_read(run->words, "santulp4", "", &options))
        return false;
    if (options.count == 2 && is_word(options.rest[0], "state"))
        tcp_ss_add(run->world, run->machine, options.rest[1], false, run->text);
    else if (options.count != 0)
        return false;
    else if (options.of['s'])
        tcp_ss_summary_add(run->world, run->machine, run->text);
    else
        tcp_ss_add(run->world, run->machine,
                   options.of['a']   ? NULL
                   : options.of['l'] ? "listening"
                                     : "established",
                   true, run->text);
    return true;
}

bool shell_nstat(const struct shell_run *run)
{
    if (run->words->count == 1)
        tcp_nstat_add(run->world, run->machine, run->text);
    return run->words->count == 1;
}

static void traffic_row(struct text *text, const struct card_traffic *traffic)
{
    SAY(text, "    {10}{8}      0{8}       0       0 \n", N(traffic->bytes), N(traffic->packets),
        N(traffic->dropped));
}

static void traffic_rows(struct text *text, const struct card_traffic *in,
                         const struct card_traffic *out)
{
    text_add(text, "    RX:  bytes packets errors dropped  missed   mcast           \n");
    traffic_row(text, in);
    text_add(text, "    TX:  bytes packets errors dropped carrier collsns           \n");
    traffic_row(text, out);
}

static void ip_link(const struct world *world, uint32_t machine, struct text *text)
{
    const struct card_traffic *card = state_of(world, machine)->card.traffic;
    struct card_traffic loopback = {0};
    uint32_t own = way_find(world, machine, machine);
    if (own != 0)
        loopback = (struct card_traffic){way_at(world, own)->packets, way_at(world, own)->bytes, 0};
    text_add(text,
             "1: lo: <LOOPBACK,UP,LOWER_UP> mtu 65536 qdisc noqueue state UNKNOWN mode DEFAULT "
             "group default qlen 1000\n    link/loopback 00:00:00:00:00:00 brd "
             "00:00:00:00:00:00\n");
    traffic_rows(text, &loopback, &loopback);
    text_add(text,
             "2: eth0: <BROADCAST,MULTICAST,UP,LOWER_UP> mtu 1500 qdisc fq_codel state UP mode "
             "DEFAULT group default qlen 1000\n    link/ether 02:00:0a:00:00:");
    text_add_hex(text, tcp_address(world, machine) & 255, 2);
    text_add(text, " brd ff:ff:ff:ff:ff:ff\n");
    traffic_rows(text, &card[CARD_IN], &card[CARD_OUT]);
}

bool shell_ip(const struct shell_run *run)
{
    bool known = run->words->count == 3 && is_word(command_word(run->words, 1), "-s") &&
                 is_word(command_word(run->words, 2), "link");
    if (known)
        ip_link(run->world, run->machine, run->text);
    return known;
}
