/* What a shell on a machine says of its processes, memory, disk, kernel and network. */
#include "sim/machine_tools.h"

#include <string.h>

#include "sim/machine/cpu_use.h"
#include "sim/machine/machine.h"
#include "sim/net/tcp/tcp.h"
#include "sim/net/way.h"

#define MIB (1ull << 20)

static const struct machine_state *state_of(const struct world *world, uint32_t machine)
{
    return component_state(world, machine);
}

static uint64_t booted_ns(const struct world *world, uint32_t machine)
{
    return state_of(world, machine)->cpu.meter.start_ns;
}

/* --- columns ---------------------------------------------------------------------------------- */

static void right(struct text *text, unsigned width, const char *words)
{
    for (size_t i = strlen(words); i < width; i++)
        text_add_char(text, ' ');
    text_add(text, words);
}

static void right_u64(struct text *text, unsigned width, uint64_t number)
{
    char words[24];
    struct text cell = TEXT(words);
    text_clear(&cell);
    text_add_u64(&cell, number);
    right(text, width, words);
}

/* In tenths. */
static void right_tenths(struct text *text, unsigned width, uint64_t tenths)
{
    char words[24];
    struct text cell = TEXT(words);
    text_clear(&cell);
    text_add_u64(&cell, tenths / 10);
    text_add_char(&cell, '.');
    text_add_u64(&cell, tenths % 10);
    right(text, width, words);
}

/* A size in the largest unit of 1024 that it fills; below 10 with one digit more.  df rounds up,
 * free down. */
static void right_human(struct text *text, unsigned width, uint64_t bytes, bool up, const char *end)
{
    char words[24];
    struct text cell = TEXT(words);
    uint64_t unit = 1;
    unsigned power = 0;
    while (power < 5 && bytes / unit >= 1024) {
        unit *= 1024;
        power++;
    }
    uint64_t tenths = (bytes / unit * 10) + (bytes % unit * 10 + (up ? unit - 1 : 0)) / unit;
    text_clear(&cell);
    text_add_u64(&cell, up && tenths > 100 ? (tenths + 9) / 10 : tenths / 10);
    if (power != 0 && tenths < 100) {
        text_add_char(&cell, '.');
        text_add_u64(&cell, tenths % 10);
    }
    if (power != 0)
        text_add_char(&cell, "KMGTP"[power - 1]);
    text_add(&cell, power != 0 ? end : *end != 0 ? "B" : "");
    right(text, width, words);
}

/* --- memory ----------------------------------------------------------------------------------- */

struct ram {
    uint64_t total, used, cache, free;
};

/* The page cache keeps what was read or written, as far as the processes leave room. */
static struct ram ram_of(const struct world *world, uint32_t machine)
{
    struct ram ram = {.total = parameter_get(world, machine, MACHINE_RAM),
                      .used = memory_used(world, machine)};
    if (ram.used > ram.total)
        ram.used = ram.total;
    for (uint32_t file = 0; (file = file_next(world, machine, file)) != 0;)
        ram.cache += file_at(world, file)->length - file_cold(world, file);
    if (ram.cache > ram.total - ram.used)
        ram.cache = ram.total - ram.used;
    ram.free = ram.total - ram.used - ram.cache;
    return ram;
}

static void free_rows(const struct ram *ram, const char *option, struct text *text)
{
    const uint64_t cells[2][6] = {
        {ram->total, ram->used, ram->free, 0, ram->cache, ram->total - ram->used}, {0, 0, 0}};
    text_add(text, "               total        used        free      shared  buff/cache   "
                   "available\n");
    for (unsigned row = 0; row < 2; row++) {
        text_add(text, row == 0 ? "Mem:    " : "Swap:   ");
        for (unsigned i = 0; i < (row == 0 ? 6u : 3u); i++)
            if (strcmp(option, "-h") == 0)
                right_human(text, 12, cells[row][i], false, "i");
            else
                right_u64(text, 12, cells[row][i] / (*option == 0 ? 1024 : MIB));
        text_add_char(text, '\n');
    }
}

/* --- top -------------------------------------------------------------------------------------- */

/* Of one core, over the last whole second, in tenths of a percent. */
static uint64_t cpu_tenths(const struct world *world, uint32_t id)
{
    return process_cpu(world, id) / (PERCENT_ONE / 10);
}

static bool runs_on(const struct world *world, uint32_t id, uint32_t machine)
{
    const struct component *part = component_at(world, id);
    return part->machine == machine && id != machine && part->up &&
           component_kind(world, id)->process;
}

static void load_add(const struct world *world, uint32_t machine, struct text *text)
{
    const struct load_average load = machine_load(world, machine);
    for (unsigned i = 0; i < 3; i++) {
        uint64_t hundredths = (load.average[i] * 100 + 1024) / 2048;
        text_add(text, i == 0 ? "" : ", ");
        text_add_u64(text, hundredths / 100);
        text_add_char(text, '.');
        text_add_padded(text, hundredths % 100, 2);
    }
}

static void top_head(const struct world *world, uint32_t machine, struct text *text)
{
    uint64_t up_min = (world->now_ns - booted_ns(world, machine)) / (60 * SECOND_NS);
    text_add(text, "top - ");
    for (unsigned i = 0; i < 3; i++) {
        static const uint64_t units[] = {3600, 60, 1};
        text_add(text, i == 0 ? "" : ":");
        text_add_padded(text, world->now_ns / SECOND_NS / units[i] % (i == 0 ? 24 : 60), 2);
    }
    text_add(text, " up ");
    if (up_min >= 1440) {
        text_add_u64(text, up_min / 1440);
        text_add(text, up_min < 2880 ? " day, " : " days, ");
    }
    if (up_min % 1440 >= 60) {
        right_u64(text, 2, up_min / 60 % 24);
        text_add_char(text, ':');
        text_add_padded(text, up_min % 60, 2);
    } else {
        text_add_u64(text, up_min % 60);
        text_add(text, " min");
    }
    text_add(text, ",  0 users,  load average: ");
    load_add(world, machine, text);
}

/* What the processes got is theirs; what something else on the host took is stolen. */
static void top_cpu(const struct world *world, uint32_t machine, struct text *text)
{
    uint64_t cores = parameter_get(world, machine, MACHINE_CORES);
    uint64_t all = machine_cpu(world, machine) * 10 / PERCENT_ONE, user = 0;
    for (uint32_t id = 0; (id = component_next(world, id, KIND_NONE)) != 0;)
        user += runs_on(world, id, machine) ? cpu_tenths(world, id) : 0;
    user = state_of(world, machine)->cpu.burnt != 0 && user / cores < all ? user / cores : all;
    text_add(text, "%Cpu(s):");
    right_tenths(text, 5, user);
    text_add(text, " us,  0.0 sy,  0.0 ni,");
    right_tenths(text, 5, 1000 - all);
    text_add(text, " id,  0.0 wa,  0.0 hi,  0.0 si,");
    right_tenths(text, 5, all - user);
    text_add(text, " st \n");
}

static void top_memory(const struct ram *ram, struct text *text)
{
    text_add(text, "MiB Mem :");
    right_tenths(text, 9, ram->total * 10 / MIB);
    text_add(text, " total,");
    right_tenths(text, 9, ram->free * 10 / MIB);
    text_add(text, " free,");
    right_tenths(text, 9, ram->used * 10 / MIB);
    text_add(text, " used,");
    right_tenths(text, 9, ram->cache * 10 / MIB);
    text_add(text, " buff/cache     \nMiB Swap:      0.0 total,      0.0 free,      0.0 used.");
    right_tenths(text, 9, (ram->total - ram->used) * 10 / MIB);
    text_add(text, " avail Mem \n");
}

/* In KiB; what is too long for its column in g. */
static void right_size(struct text *text, unsigned width, uint64_t bytes)
{
    if (bytes >> 10 < (width > 6 ? 10000000 : 1000000)) {
        right_u64(text, width, bytes >> 10);
        return;
    }
    right_tenths(text, width - 1, bytes / 1024 * 10 / MIB);
    text_add_char(text, 'g');
}

static void top_row(const struct world *world, uint32_t id, struct text *text)
{
    const struct component *process = component_at(world, id);
    uint64_t bytes = memory_of(world, id), tenths = cpu_tenths(world, id);
    uint64_t ram = parameter_get(world, process->machine, MACHINE_RAM);
    uint64_t hundredths = process->cpu_ns / (10 * MS_NS);
    right_u64(text, 5, component_pid(world, id));
    text_add(text, " root      20   0 ");
    right_size(text, 7, bytes);
    text_add_char(text, ' ');
    right_size(text, 6, bytes);
    text_add(text, "      0 ");
    text_add(text, process->paused ? "T" : tenths >= 500 ? "R" : "S");
    text_add_char(text, ' ');
    right_tenths(text, 5, tenths);
    text_add_char(text, ' ');
    right_tenths(text, 5, bytes / 1024 * 1000 / (ram / 1024));
    text_add_char(text, ' ');
    right_u64(text, 3, hundredths / 6000);
    text_add_char(text, ':');
    text_add_padded(text, hundredths / 100 % 60, 2);
    text_add_char(text, '.');
    text_add_padded(text, hundredths % 100, 2);
    text_add_char(text, ' ');
    text_add(text, component_program(world, id));
    text_add_char(text, '\n');
}

/* The one behind `last` in the order of top: who uses most CPU first; 0 ends. */
static uint32_t next_process(const struct world *world, uint32_t machine, uint32_t last)
{
    uint64_t last_cpu = last == 0 ? UINT64_MAX : cpu_tenths(world, last);
    uint32_t best = 0;
    for (uint32_t id = 0; (id = component_next(world, id, KIND_NONE)) != 0;) {
        uint64_t cpu = cpu_tenths(world, id);
        bool behind = cpu < last_cpu || (cpu == last_cpu && id > last);
        if (runs_on(world, id, machine) && behind && (best == 0 || cpu > cpu_tenths(world, best)))
            best = id;
    }
    return best;
}

static void top(const struct world *world, uint32_t machine, struct text *text)
{
    const struct ram ram = ram_of(world, machine);
    uint64_t all = 0, running = 0, stopped = 0;
    for (uint32_t id = 0; (id = component_next(world, id, KIND_NONE)) != 0;)
        if (runs_on(world, id, machine)) {
            bool paused = component_at(world, id)->paused != 0;
            all++;
            stopped += paused;
            running += !paused && cpu_tenths(world, id) >= 500;
        }
    top_head(world, machine, text);
    text_add(text, "\nTasks:");
    right_u64(text, 4, all);
    text_add(text, " total,");
    right_u64(text, 4, running);
    text_add(text, " running,");
    right_u64(text, 4, all - running - stopped);
    text_add(text, " sleeping,");
    right_u64(text, 4, stopped);
    text_add(text, " stopped,   0 zombie\n");
    top_cpu(world, machine, text);
    top_memory(&ram, text);
    text_add(text,
             "\n  PID USER      PR  NI    VIRT    RES    SHR S  %CPU  %MEM     TIME+ COMMAND\n");
    for (uint32_t id = 0; (id = next_process(world, machine, id)) != 0;)
        top_row(world, id, text);
}

/* --- df, dmesg, ip -----------------------------------------------------------------------------
 */

static void df(const struct world *world, uint32_t machine, struct text *text)
{
    uint64_t size = parameter_get(world, machine, MACHINE_DISK_SIZE);
    uint64_t used = state_of(world, machine)->disk_used;
    uint64_t left = size > used ? size - used : 0;
    text_add(text, "Filesystem      Size  Used Avail Use% Mounted on\n/dev/vda1     ");
    right_human(text, 6, size, true, "");
    right_human(text, 6, used, true, "");
    right_human(text, 6, left, true, "");
    right_u64(text, 4,
              used + left == 0 ? 0
                               : (used / 1024 * 100 + (used + left) / 1024 - 1) /
                                     ((used + left) / 1024 + (used + left < 1024)));
    text_add(text, "% /\n");
}

/* The ring of the kernel begins with it. */
static void dmesg(const struct world *world, uint32_t machine, struct text *text)
{
    uint64_t boot_ns = booted_ns(world, machine);
    struct log_line line;
    for (uint32_t i = 0; component_log_line(world, machine, i, &line); i++) {
        if (line.time_ns < boot_ns)
            continue;
        for (unsigned again = 0; again < (line.again != 0 ? 2u : 1u); again++) {
            uint64_t at_ns = (again ? line.last_ns : line.time_ns) - boot_ns;
            text_add_char(text, '[');
            right_u64(text, 5, at_ns / SECOND_NS);
            text_add_char(text, '.');
            text_add_padded(text, at_ns % SECOND_NS / US_NS, 6);
            text_add(text, "] ");
            if (again)
                text_add_u64(text, line.again);
            text_add(text, again ? " callbacks suppressed" : line.words);
            text_add_char(text, '\n');
        }
    }
}

static void traffic_row(struct text *text, const struct card_traffic *traffic)
{
    text_add(text, "    ");
    right_u64(text, 10, traffic->bytes);
    right_u64(text, 8, traffic->packets);
    text_add(text, "      0");
    right_u64(text, 8, traffic->dropped);
    text_add(text, "       0       0 \n");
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

/* --- ls --------------------------------------------------------------------------------------- */

static bool file_before(const struct world *world, uint32_t a, uint32_t b)
{
    int order = strcmp(file_at(world, a)->name, file_at(world, b)->name);
    return order != 0 ? order < 0 : a < b;
}

/* The file behind `last` by name; 0 ends. */
static uint32_t next_file(const struct world *world, uint32_t machine, uint32_t last)
{
    uint32_t best = 0;
    for (uint32_t file = 0; (file = file_next(world, machine, file)) != 0;)
        if ((last == 0 || file_before(world, last, file)) &&
            (best == 0 || file_before(world, file, best)))
            best = file;
    return best;
}

/* The world begins at midnight of January 1. */
static void date_add(struct text *text, uint64_t time_ns)
{
    static const uint8_t days[] = {31, 28, 31, 30, 31, 30, 31, 31, 30, 31, 30, 31};
    uint64_t minute = time_ns / (60 * SECOND_NS), day = minute / 1440 % 365;
    size_t month = 0;
    while (day >= days[month])
        day -= days[month++];
    text_add_bytes(text, &"JanFebMarAprMayJunJulAugSepOctNovDec"[3 * month], 3);
    right_u64(text, 3, day + 1);
    text_add_char(text, ' ');
    text_add_padded(text, minute / 60 % 24, 2);
    text_add_char(text, ':');
    text_add_padded(text, minute % 60, 2);
}

static void size_add(struct text *text, unsigned width, uint64_t bytes, bool human)
{
    if (human)
        right_human(text, width, bytes, true, "");
    else
        right_u64(text, width, bytes);
}

/* All files of the machine as one directory; blocks are 4 KiB. */
static void ls(const struct world *world, uint32_t machine, bool human, struct text *text)
{
    uint64_t total = 0;
    size_t width = 1;
    for (uint32_t file = 0; (file = file_next(world, machine, file)) != 0;) {
        char words[24];
        struct text size = TEXT(words);
        text_clear(&size);
        size_add(&size, 0, file_at(world, file)->length, human);
        width = size.used > width ? size.used : width;
        total += (file_at(world, file)->length + 4095) / 4096 * 4096;
    }
    text_add(text, "total ");
    size_add(text, 0, human ? total : total / 1024, human);
    text_add_char(text, '\n');
    for (uint32_t file = 0; !text->cut && (file = next_file(world, machine, file)) != 0;) {
        text_add(text, "-rw-r--r-- 1 root root ");
        size_add(text, (unsigned)width, file_at(world, file)->length, human);
        text_add_char(text, ' ');
        date_add(text, file_at(world, file)->modified_ns);
        text_add_char(text, ' ');
        text_add(text, file_at(world, file)->name);
        text_add_char(text, '\n');
    }
}

/* --- words ---------------------------------------------------------------------------------- */

static bool said(const struct command *words, const char *line)
{
    for (unsigned i = 0; i < words->count; i++) {
        size_t bytes = strcspn(line, " ");
        const char *word = command_word(words, i);
        if (strlen(word) != bytes || strncmp(word, line, bytes) != 0)
            return false;
        line += bytes + (line[bytes] == ' ');
    }
    return *line == 0;
}

bool machine_tools_tell(const struct world *world, uint32_t machine, const struct command *words,
                        struct text *answer)
{
    const struct ram ram = ram_of(world, machine);
    if (said(words, "top") || said(words, "top -b") || said(words, "top -bn1") ||
        said(words, "top -b -n1") || said(words, "top -b -n 1"))
        top(world, machine, answer);
    else if (said(words, "free") || said(words, "free -m") || said(words, "free -h"))
        free_rows(&ram, words->count == 2 ? command_word(words, 1) : "", answer);
    else if (said(words, "df -h"))
        df(world, machine, answer);
    else if (said(words, "ls -l") || said(words, "ls -lh"))
        ls(world, machine, said(words, "ls -lh"), answer);
    else if (said(words, "dmesg"))
        dmesg(world, machine, answer);
    else if (said(words, "ip -s link"))
        ip_link(world, machine, answer);
    else
        return false;
    return true;
}
