/*
 * The kind `machine`: its row in the catalog, its life and its power.
 */
#include "sim/machine/inside.h"

struct disk_model {
    uint64_t bandwidth, fsync_ns;
};

/* In the order of the choices of `disk`. */
static const struct disk_model disk_models[] = {
    {500000000, MS_NS},        /* ssd */
    {120000000, 10 * MS_NS},   /* hdd */
    {2000000000, 100 * US_NS}, /* nvme */
};

/* --- life ----------------------------------------------------------------------------------- */

static void machine_init(struct world *world, uint32_t id)
{
    struct machine_state *machine = machine_at(world, id);
    struct stream stream = stream_of(world->seed, component_at(world, id)->name, "writeback");

    component_at(world, id)->up = 1;
    machine->flusher_phase_ns = stream_next(&stream);
    meter_start(&machine->cpu.meter, world->now_ns);
    meter_start(&machine->disk.meter, world->now_ns);
    commit_start(world, id);
    cpu_set_cores(world, id, (uint32_t)parameter_get(world, id, MACHINE_CORES));
    cpu_set_speed(world, id, (uint32_t)parameter_get(world, id, MACHINE_CPU_SPEED));
    card_changed(world, id);
}

static void machine_event(struct world *world, uint32_t id, const struct event *event)
{
    switch (event_what(event)) {
    case MACHINE_WORK_DUE:
        cpu_due(world, id, event->payload.u32[0]);
        break;
    case MACHINE_DISK_DUE:
        disk_due(world, id);
        break;
    case MACHINE_FLUSHER:
        file_flusher_due(world, id);
        break;
    case MACHINE_KILLER:
        memory_killer_due(world, id);
        break;
    case MACHINE_COMMIT_DUE:
        commit_due(world, id);
        break;
    case MACHINE_BULK_DUE:
        others_bulk_due(world, id);
        break;
    case MACHINE_SYNC_DUE:
        others_sync_due(world, id);
        break;
    default:
        break;
    }
}

static void machine_changed(struct world *world, uint32_t id, unsigned parameter)
{
    const uint64_t value = parameter_get(world, id, parameter);

    switch (parameter) {
    case MACHINE_CORES:
        cpu_set_cores(world, id, (uint32_t)value);
        break;
    case MACHINE_CPU_SPEED:
        cpu_set_speed(world, id, (uint32_t)value);
        break;
    case MACHINE_RAM:
        memory_check(world, id);
        break;
    case MACHINE_DISK:
        parameter_put(world, id, MACHINE_DISK_BANDWIDTH, disk_models[value].bandwidth);
        parameter_put(world, id, MACHINE_FSYNC, disk_models[value].fsync_ns);
        break;
    case MACHINE_DIRTY_WRITEBACK:
        file_flusher_renew(world, id);
        break;
    case MACHINE_BANDWIDTH:
    case MACHINE_BASELINE_BANDWIDTH:
    case MACHINE_NETWORK_CREDIT:
    case MACHINE_NETWORK_QUEUE:
        card_changed(world, id);
        break;
    default:
        break;
    }
}

void machine_power_off(struct world *world, uint32_t machine)
{
    component_at(world, machine)->up = 0;
    component_at(world, machine)->stopped_ns = world->now_ns;
    cpu_lost(world, machine);
    memory_lost(world, machine);
    disk_lost(world, machine);
    file_lost(world, machine);
}

void machine_power_on(struct world *world, uint32_t machine)
{
    component_at(world, machine)->up = 1;
}

void machine_destroy_disk(struct world *world, uint32_t machine)
{
    struct machine_state *state = machine_at(world, machine);

    disk_lost(world, machine);
    file_remove_all(world, machine);
    disk_free_fill(world, machine);
    state->disk.fails = state->disk.full_told = 0;
}

static void machine_removed(struct world *world, uint32_t id)
{
    if (machine_at(world, id)->cpu.cores == 0)
        return; /* it was never begun: its parameters were wrong */
    machine_power_off(world, id);
    machine_destroy_disk(world, id);
    card_removed(world, id);
}

/* --- parameters that hang together ------------------------------------------------------------ */

/* Two ports, the first not after the last. */
static bool port_range_valid(const char *words)
{
    uint64_t ports[2] = {0, 0};
    unsigned count = 0;
    while (*words != '\0') {
        if (count == 2 || *words < '0' || *words > '9')
            return false;
        while (*words >= '0' && *words <= '9' && ports[count] < 65536)
            ports[count] = ports[count] * 10 + (uint64_t)(*words++ - '0');
        count++;
        while (*words == ' ' || *words == '\t')
            words++;
    }
    return count == 2 && ports[0] >= 1 && ports[0] <= ports[1] && ports[1] < 65536;
}

static bool machine_check(struct world *world, uint32_t id, const uint64_t *values,
                          struct error *error)
{
    (void)id;
    const char *range = string_at(world, (ref)values[MACHINE_IP_LOCAL_PORT_RANGE]);
    return port_range_valid(range) ||
           error_set(error, ERROR_BAD_VALUE, MACHINE_IP_LOCAL_PORT_RANGE, range, "range of ports",
                     "ip_local_port_range=\"32768 60999\"", NULL);
}

/* --- metrics -------------------------------------------------------------------------------- */

uint64_t machine_cpu(const struct world *world, uint32_t machine)
{
    return meter_last_second(&machine_at(world, machine)->cpu.meter, world->now_ns);
}

static bool read_cpu(struct world *world, uint32_t id, struct value *value)
{
    value->number = (int64_t)machine_cpu(world, id);
    return true;
}

static bool read_ram_used(struct world *world, uint32_t id, struct value *value)
{
    value->number = (int64_t)memory_used(world, id);
    return true;
}

static bool read_disk_busy(struct world *world, uint32_t id, struct value *value)
{
    value->number = (int64_t)meter_last_second(&machine_at(world, id)->disk.meter, world->now_ns);
    return true;
}

static bool read_up(struct world *world, uint32_t id, struct value *value)
{
    value->number = component_at(world, id)->up;
    return true;
}

/* Only a card with a limit has these. */
static bool read_card(const struct world *world, uint32_t id, uint64_t number, struct value *value)
{
    value->number = (int64_t)number;
    return machine_at(world, id)->card.lines != 0;
}

static bool read_busy_out(struct world *world, uint32_t id, struct value *value)
{
    return read_card(world, id, card_use(world, id, CARD_OUT).busy, value);
}

static bool read_busy_in(struct world *world, uint32_t id, struct value *value)
{
    return read_card(world, id, card_use(world, id, CARD_IN).busy, value);
}

static bool read_credit_out(struct world *world, uint32_t id, struct value *value)
{
    return read_card(world, id, card_use(world, id, CARD_OUT).credit, value) &&
           parameter_get(world, id, MACHINE_BASELINE_BANDWIDTH) != 0;
}

static bool read_credit_in(struct world *world, uint32_t id, struct value *value)
{
    return read_card(world, id, card_use(world, id, CARD_IN).credit, value) &&
           parameter_get(world, id, MACHINE_BASELINE_BANDWIDTH) != 0;
}

static bool read_exceeded_out(struct world *world, uint32_t id, struct value *value)
{
    return read_card(world, id, card_use(world, id, CARD_OUT).delayed, value);
}

static bool read_exceeded_in(struct world *world, uint32_t id, struct value *value)
{
    return read_card(world, id, card_use(world, id, CARD_IN).delayed, value);
}

#define STATE(member) (uint32_t) offsetof(struct machine_state, member), NULL

static const struct metric metrics[] = {
    {"cpu", UNIT_PERCENT, METRIC_GAUGE, 0, read_cpu, "use of all cores over the last second",
     "지난 1초 동안 모든 코어의 사용률"},
    {"ram_used", UNIT_SIZE, METRIC_GAUGE, 0, read_ram_used,
     "memory of the processes, and of the kernel for their sockets (3.75 KB an end and what waits "
     "in it); the page cache does not count",
     "프로세스들과, 커널이 소켓에 쓰는 메모리(한쪽 끝에 3.75 KB와 쌓인 바이트); 페이지 캐시는 "
     "빼고"},
    {"page_cache_dirty", UNIT_SIZE, METRIC_GAUGE, STATE(page_cache_dirty),
     "bytes that were written and are not on the disk yet", "썼지만 아직 디스크에 없는 바이트"},
    {"disk_used", UNIT_SIZE, METRIC_GAUGE, STATE(disk_used), "space that is taken on the disk",
     "디스크에서 쓰고 있는 공간"},
    {"disk_written", UNIT_SIZE, METRIC_COUNTER, STATE(disk_written),
     "bytes the disk has written since the start", "처음부터 디스크가 쓴 바이트"},
    {"disk_busy", UNIT_PERCENT, METRIC_GAUGE, 0, read_disk_busy,
     "how much of the last second the disk was at work", "지난 1초 가운데 디스크가 일한 비율"},
    {"up", UNIT_COUNT, METRIC_GAUGE, 0, read_up, "1 while it has power", "전원이 들어와 있으면 1"},
    {"oom_kills", UNIT_COUNT, METRIC_COUNTER, STATE(oom_kills),
     "processes that the kernel killed because memory was out",
     "메모리가 모자라 커널이 죽인 프로세스 수"},
    /* Of /proc/net/snmp, by its names. */
    {"tcp_active_opens", UNIT_COUNT, METRIC_COUNTER, STATE(tcp[0]),
     "connections it began (a SYN was sent)", "이 서버가 먼저 연 연결 수(SYN을 보냄)"},
    {"tcp_passive_opens", UNIT_COUNT, METRIC_COUNTER, STATE(tcp[1]),
     "connections it took (a SYN came)", "받아서 연 연결 수(SYN을 받음)"},
    {"tcp_retrans_segs", UNIT_COUNT, METRIC_COUNTER, STATE(tcp[2]), "segments that were sent again",
     "다시 보낸 세그먼트 수"},
    {"tcp_in_segs", UNIT_COUNT, METRIC_COUNTER, STATE(tcp[3]), "segments that came",
     "받은 세그먼트 수"},
    {"tcp_out_segs", UNIT_COUNT, METRIC_COUNTER, STATE(tcp[4]),
     "segments that were sent, without those sent again", "보낸 세그먼트 수(다시 보낸 것은 빼고)"},
    {"tcp_estab_resets", UNIT_COUNT, METRIC_COUNTER, STATE(tcp[5]),
     "connections that a reset ended", "RST로 끊긴 연결 수"},
    {"tcp_attempt_fails", UNIT_COUNT, METRIC_COUNTER, STATE(tcp[6]),
     "connections that it began and that were never made", "열려고 했지만 이루어지지 않은 연결 수"},
    {"tcp_listen_overflows", UNIT_COUNT, METRIC_COUNTER, STATE(tcp[7]),
     "how often a listener's accept queue was full", "accept 큐가 가득 찼던 횟수"},
    {"tcp_listen_drops", UNIT_COUNT, METRIC_COUNTER, STATE(tcp[8]),
     "SYNs and ACKs to a listener that were dropped", "리스너에게 왔지만 버려진 SYN과 ACK 수"},
    {"tcp_timeouts", UNIT_COUNT, METRIC_COUNTER, STATE(tcp[9]), "retransmission time-outs",
     "재전송 타이머가 다 된 횟수"},
    {"tcp_established", UNIT_COUNT, METRIC_GAUGE, STATE(tcp_established),
     "connections that stand now", "지금 이어져 있는 연결 수"},
    {"tcp_time_wait", UNIT_COUNT, METRIC_GAUGE, STATE(tcp_time_wait),
     "connections in TIME_WAIT now: closed here first, less than 60 s ago",
     "지금 TIME_WAIT인 연결 수: 이쪽에서 먼저 닫은 지 60초가 안 된 것"},
    /* The network card: what node_exporter calls node_network_..._total; the loopback is none. */
    {"network_transmit_bytes", UNIT_SIZE, METRIC_COUNTER, STATE(card.traffic[CARD_OUT].bytes),
     "bytes sent to other machines, with their IP and TCP headers",
     "다른 머신으로 보낸 바이트, IP와 TCP 헤더도 셉니다"},
    {"network_receive_bytes", UNIT_SIZE, METRIC_COUNTER, STATE(card.traffic[CARD_IN].bytes),
     "bytes received from other machines", "다른 머신에서 받은 바이트"},
    {"network_transmit_packets", UNIT_COUNT, METRIC_COUNTER, STATE(card.traffic[CARD_OUT].packets),
     "packets sent to other machines", "다른 머신으로 보낸 패킷 수"},
    {"network_receive_packets", UNIT_COUNT, METRIC_COUNTER, STATE(card.traffic[CARD_IN].packets),
     "packets received from other machines", "다른 머신에서 받은 패킷 수"},
    {"network_transmit_drop", UNIT_COUNT, METRIC_COUNTER, STATE(card.traffic[CARD_OUT].dropped),
     "packets dropped on the way out: network-queue was full",
     "network-queue가 가득 차 보내지 못하고 버린 패킷 수"},
    {"network_receive_drop", UNIT_COUNT, METRIC_COUNTER, STATE(card.traffic[CARD_IN].dropped),
     "packets dropped on the way in: network-queue was full",
     "network-queue가 가득 차 받지 못하고 버린 패킷 수"},
    {"network_transmit_busy", UNIT_PERCENT, METRIC_GAUGE, 0, read_busy_out,
     "how much of the last second the network card was sending",
     "지난 1초 가운데 네트워크 카드가 보내고 있던 비율"},
    {"network_receive_busy", UNIT_PERCENT, METRIC_GAUGE, 0, read_busy_in,
     "how much of the last second the network card was receiving",
     "지난 1초 가운데 네트워크 카드가 받고 있던 비율"},
    {"network_transmit_credit", UNIT_SIZE, METRIC_GAUGE, 0, read_credit_out,
     "network-credit that is left for sending", "보내는 쪽에 남은 network-credit"},
    {"network_receive_credit", UNIT_SIZE, METRIC_GAUGE, 0, read_credit_in,
     "network-credit that is left for receiving", "받는 쪽에 남은 network-credit"},
    {"bw_out_allowance_exceeded", UNIT_COUNT, METRIC_COUNTER, 0, read_exceeded_out,
     "as ethtool -S on EC2: packets that waited or were dropped since the machine sent more than "
     "it may",
     "EC2의 ethtool -S에 나오는 값: 보내는 대역폭을 넘겨 기다리거나 버려진 패킷 수"},
    {"bw_in_allowance_exceeded", UNIT_COUNT, METRIC_COUNTER, 0, read_exceeded_in,
     "the same for what it receives", "받는 대역폭을 넘겨 기다리거나 버려진 패킷 수"},
};

/* --- parameters ----------------------------------------------------------------------------- */

#define HOUR_NS (3600 * SECOND_NS)
#define TIB     (1ull << 40)

static const struct parameter parameters[] = {
    [MACHINE_CORES] = {"cores", UNIT_COUNT, 1, 1024, "2", NULL, true, "how many cores it has",
                       "코어 수"},
    [MACHINE_RAM] = {"ram", UNIT_SIZE, 1 << 20, 64 * TIB, "4GiB", NULL, true,
                     "memory for processes; past it the kernel kills the largest",
                     "프로세스가 쓸 메모리; 넘으면 커널이 가장 큰 프로세스를 죽입니다"},
    [MACHINE_DISK] = {"disk", UNIT_CHOICE, 0, 0, "ssd", "ssd|hdd|nvme", true,
                      "ssd is 500 MB/s with an fsync of 1 ms, hdd 120 MB/s and 10 ms, nvme 2 GB/s "
                      "and 0.1 ms; sets disk-bandwidth and fsync",
                      "ssd는 500 MB/s에 fsync 1 ms, hdd는 120 MB/s에 10 ms, nvme는 2 GB/s에 0.1 "
                      "ms; disk-bandwidth와 fsync를 함께 정합니다"},
    [MACHINE_DISK_BANDWIDTH] = {"disk-bandwidth", UNIT_SIZE, 1000, TIB, "500MB", NULL, true,
                                "bytes that the disk moves in a second",
                                "디스크가 1초에 옮기는 바이트"},
    [MACHINE_FSYNC] = {"fsync", UNIT_DURATION, 0, HOUR_NS, "1ms", NULL, true,
                       "time of an fsync besides its bytes",
                       "fsync 한 번에 바이트를 쓰는 시간 말고 더 걸리는 시간"},
    [MACHINE_DISK_SPEED] = {"disk-speed", UNIT_PERCENT, PERCENT_ONE / 10, SHARE_ALL, "100%", NULL,
                            true, "10% makes everything on the disk ten times slower",
                            "10%면 디스크의 모든 일이 열 배 느려집니다"},
    [MACHINE_DISK_SIZE] = {"disk-size", UNIT_SIZE, 0, 1024 * TIB, "100GB", NULL, true,
                           "space on the disk", "디스크의 크기"},
    [MACHINE_DIRTY_EXPIRE] =
        {"dirty_expire", UNIT_DURATION, 0, 24 * HOUR_NS, "30s", NULL, true,
         "vm.dirty_expire_centisecs: the kernel writes a file to the disk when "
         "it holds bytes older than this",
         "vm.dirty_expire_centisecs: 이보다 오래된 바이트가 있는 파일을 커널이 "
         "디스크에 씁니다"},
    [MACHINE_DIRTY_WRITEBACK] = {"dirty_writeback", UNIT_DURATION, 10 * MS_NS, 24 * HOUR_NS, "5s",
                                 NULL, true,
                                 "vm.dirty_writeback_centisecs: how often the kernel looks for "
                                 "such files",
                                 "vm.dirty_writeback_centisecs: 커널이 그런 파일을 찾아보는 간격"},
    [MACHINE_ZONE] = {"zone", UNIT_TEXT, 0, 0, "", NULL, true,
                      "where it stands: power-cut zone=a takes all machines of it",
                      "서버가 있는 구역; power-cut zone=a는 그 구역의 전원을 모두 끊습니다"},
    [MACHINE_TCP_SYN_RETRIES] = {"tcp_syn_retries", UNIT_COUNT, 1, 127, "6", NULL, true,
                                 "how often a SYN is sent again before connect fails",
                                 "연결을 포기하기까지 SYN을 다시 보내는 횟수"},
    [MACHINE_TCP_RETRIES2] = {"tcp_retries2", UNIT_COUNT, 0, 255, "15", NULL, true,
                              "how often data is sent again before the connection is given up",
                              "연결을 끊기까지 데이터를 다시 보내는 횟수"},
    [MACHINE_TCP_SYN_LINEAR_TIMEOUTS] =
        {"tcp_syn_linear_timeouts", UNIT_COUNT, 0, 127, "0", NULL, true,
         "how many SYNs are sent again one second apart before the wait doubles; kernels since "
         "6.5 have 4",
         "기다리는 시간이 두 배씩 늘기 전에 1초 간격으로 다시 보내는 SYN 수; 커널 6.5부터는 4"},
    [MACHINE_TCP_ABORT_ON_OVERFLOW] =
        {"tcp_abort_on_overflow", UNIT_BOOLEAN, 0, 0, "no", NULL, true,
         "answers with a reset when the accept queue is full as the handshake ends",
         "핸드셰이크가 끝날 때 accept 큐가 가득 차 있으면 RST로 답합니다"},
    [MACHINE_TCP_SLOW_START_AFTER_IDLE] = {"tcp_slow_start_after_idle", UNIT_BOOLEAN, 0, 0, "yes",
                                           NULL, true,
                                           "halves the congestion window for each RTO of silence",
                                           "조용히 지난 RTO마다 혼잡 윈도를 반으로 줄입니다"},
    [MACHINE_TCP_TW_REUSE] =
        {"tcp_tw_reuse", UNIT_COUNT, 0, 2, "2", NULL, true,
         "takes a port in TIME_WAIT again after one second: 0 never, 1 always, 2 over the loopback",
         "TIME_WAIT인 포트를 1초 뒤에 다시 씁니다: 0 안 함, 1 항상, 2 루프백에서만"},
    [MACHINE_IP_LOCAL_PORT_RANGE] = {"ip_local_port_range", UNIT_TEXT, 0, 0, "32768 60999", NULL,
                                     true, "first and last port of the connections that it opens",
                                     "먼저 여는 연결이 쓰는 첫 포트와 마지막 포트"},
    [MACHINE_SOMAXCONN] = {"somaxconn", UNIT_COUNT, 0, 65535, "4096", NULL, true,
                           "the largest backlog a listener gets",
                           "리스너가 받을 수 있는 가장 큰 백로그"},
    [MACHINE_TCP_RMEM] = {"tcp_rmem", UNIT_SIZE, 4096, 1 << 30, "8MiB", NULL, true,
                          "largest receive window; 128 KiB while the program does not read. "
                          "Linux has 3MiB: half of the third number of net.ipv4.tcp_rmem",
                          "가장 큰 수신 윈도; 프로그램이 읽지 않으면 128 KiB. Linux에서는 "
                          "net.ipv4.tcp_rmem 세 번째 값의 절반인 3MiB입니다"},
    [MACHINE_TCP_WMEM] = {"tcp_wmem", UNIT_SIZE, 4096, 1 << 30, "4MiB", NULL, true,
                          "what a socket takes from its program before it is acknowledged",
                          "ACK를 받기 전까지 소켓이 프로그램에게서 받아 두는 바이트"},
    [MACHINE_FLUSH] = {"flush", UNIT_PERCENT, 0, SHARE_ALL, "25%", NULL, true,
                       "how much of an fsync is the flush of the disk's cache; the rest are three "
                       "writes one after the other: data, inodes, commit. While the inodes are "
                       "written, write(2) to the file waits",
                       "fsync 시간 가운데 디스크 캐시를 비우는 몫; 나머지는 데이터, inode, 커밋을 "
                       "차례로 쓰는 시간입니다. inode를 쓰는 동안 그 파일에는 write(2)도 "
                       "기다립니다"},
    [MACHINE_DISK_QUEUE] = {"disk-queue", UNIT_COUNT, 1, 1024, "32", NULL, true,
                            "how many writes of 1 MiB the disk takes at once from a bulk write; a "
                            "cloud disk often takes 256, and what comes later waits behind them",
                            "대량 쓰기에서 디스크가 한꺼번에 받아 두는 1 MiB 쓰기 수; 클라우드 "
                            "디스크는 256인 경우가 많고, 나중에 온 쓰기는 그 뒤에서 기다립니다"},
    [MACHINE_DIRTY_BYTES] = {"dirty_bytes", UNIT_SIZE, 0, 64 * TIB, "0", NULL, true,
                             "vm.dirty_bytes: how much a bulk write may leave in the page cache "
                             "before it is slowed down; 0: 20% of the free memory",
                             "vm.dirty_bytes: 대량 쓰기가 페이지 캐시에 쌓을 수 있는 크기; 넘으면 "
                             "쓰기가 느려집니다. 0이면 남은 메모리의 20%"},
    [MACHINE_OVERCOMMIT_MEMORY] =
        {"overcommit_memory", UNIT_COUNT, 0, 2, "0", NULL, true,
         "vm.overcommit_memory: with 2 processes get half of ram at most, and a fork counts twice; "
         "0 and 1 never refuse one (before Linux 5.2, 0 could)",
         "vm.overcommit_memory: 2면 프로세스에 ram의 절반까지만 주고 fork는 두 배로 칩니다; 0과 "
         "1은 fork를 거절하지 않습니다(Linux 5.2 전에는 0도 거절할 수 있었음)"},
    [MACHINE_TCP_MAX_TW_BUCKETS] =
        {"tcp_max_tw_buckets", UNIT_COUNT, 0, 100000000, "auto", "auto=0", true,
         "connections in TIME_WAIT at most; past it a close frees its port at once. auto: by the "
         "memory, 16,384 with 4 GiB, 32,768 with 8 GiB",
         "TIME_WAIT인 연결 수의 상한; 넘으면 닫을 때 포트를 바로 돌려줍니다. auto면 메모리에 "
         "따라 4 GiB에 16,384개, 8 GiB에 32,768개입니다"},
    [MACHINE_SUBNET] =
        {"subnet", UNIT_TEXT, 0, 0, "", NULL, true,
         "machines with the same name here, or with none in one zone, are neighbours: connecting "
         "to "
         "one without power fails after 3 s (EHOSTUNREACH), but half a minute later if they had "
         "talked (ARP). Other names: a router lies between, and tcp_syn_retries decides",
         "이름이 같거나, 같은 zone에서 둘 다 이름이 없으면 이웃입니다: 전원이 나간 이웃에 연결하면 "
         "3초 만에 실패합니다(EHOSTUNREACH). 통신하던 사이면 30초쯤 뒤부터입니다(ARP). 이름이 "
         "다르면 사이에 라우터가 있어 tcp_syn_retries까지 기다립니다"},
    [MACHINE_BANDWIDTH] =
        {"bandwidth", UNIT_BANDWIDTH, 1000, 1000 * SECOND_NS, "unlimited", "unlimited=max", true,
         "bits a second of its network card, each way; all its links share them",
         "네트워크 카드가 초당 주고받는 비트 수, 방향마다 따로; 이 머신의 모든 링크가 나눠 씁니다"},
    [MACHINE_BASELINE_BANDWIDTH] =
        {"baseline-bandwidth", UNIT_BANDWIDTH, 1000, 1000 * SECOND_NS, "none", "none=0", true,
         "what a cloud guarantees of bandwidth for good; faster traffic spends network-credit, and "
         "without credit this is the limit",
         "클라우드가 계속 보장하는 대역폭; 이보다 빠르면 network-credit을 쓰고, 크레딧이 떨어지면 "
         "이 속도로 제한됩니다"},
    [MACHINE_NETWORK_CREDIT] =
        {"network-credit", UNIT_SIZE, 0, 64 * TIB, "1GB", NULL, true,
         "bytes that it may move beyond baseline-bandwidth, each way; unused baseline fills them "
         "up "
         "again",
         "baseline-bandwidth를 넘겨 주고받을 수 있는 바이트, 방향마다 따로; 기준 대역폭을 덜 쓰는 "
         "동안 다시 쌓입니다"},
    [MACHINE_NETWORK_QUEUE] =
        {"network-queue", UNIT_COUNT, 0, 1000000, "1000", NULL, true,
         "packets that may wait for the network card, each way; the next one is dropped",
         "네트워크 카드를 기다릴 수 있는 패킷 수, 방향마다 따로; 넘치는 패킷은 버려집니다"},
    [MACHINE_CPU_SPEED] =
        {"cpu-speed", UNIT_PERCENT, SHARE_ALL / CPU_SLOWEST_TIMES, 10 * SHARE_ALL, "100%", NULL,
         true, "speed of its cores: at 50% all work takes twice the CPU time, at 200% half",
         "코어의 속도: 50%면 모든 일에 CPU 시간이 두 배, 200%면 절반 듭니다"},
};

_Static_assert(sizeof parameters / sizeof *parameters == MACHINE_PARAMETERS,
               "the enum is the order of the rows");

#define FULL (95 * PERCENT_ONE)

/* What goes through its network card waits. */
static bool machine_is_full(const struct world *world, uint32_t id)
{
    return machine_at(world, id)->card.lines != 0 && (card_use(world, id, CARD_OUT).busy >= FULL ||
                                                      card_use(world, id, CARD_IN).busy >= FULL);
}

/* Of machines whose card has a limit: the others have no such figures. */
static const struct over_time over_time[] = {
    {"network_transmit_busy", {"network out in use", "네트워크 송신 사용률"}},
    {"network_transmit_credit", {"network credit left", "남은 네트워크 크레딧"}},
    {"network_receive_busy", {"network in in use", "네트워크 수신 사용률"}},
    {NULL, {NULL, NULL}}};

const struct kind machine_kind = {
    .tells = &machine_offers[1],
    .tool = machine_tool,
    .program = "shell", /* `help shell` lists its tools */
    .name = "machine",
    .role = ROLE_GROUND,
    .taken_by = "power-cut",
    .en = "a server: cores, memory, page cache, disk and power",
    .ko = "서버 한 대: 코어, 메모리, 페이지 캐시, 디스크, 전원",
    .state_bytes = sizeof(struct machine_state),
    .parameter_count = MACHINE_PARAMETERS,
    .metric_count = sizeof metrics / sizeof *metrics,
    .parameters = parameters,
    .resources = machine_resources,
    .metrics = metrics,
    .check = machine_check,
    .init = machine_init,
    .event = machine_event,
    .changed = machine_changed,
    .removed = machine_removed,
    .is_full = machine_is_full,
    .over_time = over_time,
};
