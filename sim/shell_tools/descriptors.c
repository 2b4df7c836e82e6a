/* Shows the open files of a process, in /proc/PID/fd, /proc/PID/limits and lsof 4.95. */
#include "sim/shell_tools/internal.h"

#include "sim/balancer/balancer.h"
#include "sim/server/server.h"
#include "sim/shell_tools/file_tree.h"
#include "sim/shell_tools/services.h"

#define DESCRIPTOR_STANDARD_STREAMS 3u
#define SYSTEMD_HARD_NOFILE         524288u
#define REDIS_UNIT_NOFILE           65535u

#define LSOF_ITEMS_MAX 16u

/* One -c, one -i, or one number of a -p. */
struct lsof_item {
    char option;
    char value[NAME_BYTES]; /* For -i, it lists the ports, or is "" for all of them. */
    bool is_found;
};

/* lsof lists a file that any item matches. With -a, one item of each option must match. */
struct lsof_selection {
    struct lsof_item items[LSOF_ITEMS_MAX];
    unsigned count;
    const char *states; /* The list after -sTCP:, or NULL. It applies to every socket. */
};

/* The simulator has no descriptors, so the sockets are numbered in listing order after the
 * standard streams. */
struct descriptor_walk {
    const struct shell_run *run;
    const struct shell_options *options;
    struct process process;
    uint32_t next_fd;
    struct lsof_selection *selection;
    uint64_t rows, process_rows;
};

static uint64_t descriptor_inode(const struct descriptor_walk *walk, uint32_t fd)
{
    return 10000 + (uint64_t)walk->process.pid * 100 + fd;
}

/* --- /proc/PID -------------------------------------------------------------------------------- */

static void descriptor_append_link(struct descriptor_walk *walk)
{
    struct text *text = walk->run->text;
    const uint32_t fd = walk->next_fd++;
    if (!walk->options->values['l']) {
        text_printf(text, "%u\n", fd);
        return;
    }

    text_printf(text, "%s 1 %s %s 64", fd == 0 ? "lr-x------" : "lrwx------", walk->process.user,
                walk->process.user);
    shell_append_date(text, " %b %e %H:%M ", walk->run->world->now_ns);
    if (fd == 0)
        text_add(text, "0 -> /dev/null\n");
    else
        SAY(text, "{} -> socket:[{}]\n", N(fd), N(descriptor_inode(walk, fd)));
}

static void descriptor_visit_link(void *user, const struct ss_row *)
{
    descriptor_append_link(user);
}

bool descriptors_list(const struct shell_run *run, const struct shell_options *options)
{
    char path[FILE_PATH_BYTES];
    struct descriptor_walk walk = {.run = run, .options = options};
    file_tree_resolve(&TEXT(path), run->directory, options->operands[0]);
    const char *name = shell_process_of_path(run, path, &walk.process);
    if (name == NULL || !str_equals(name, "fd"))
        return false;

    if (options->values['l'])
        text_add(run->text, "total 0\n");
    if (walk.process.resident_kib == 0) /* A kernel thread has no files. */
        return true;
    while (walk.next_fd < DESCRIPTOR_STANDARD_STREAMS)
        descriptor_append_link(&walk);
    shell_each_open_socket(run, walk.process.pid, descriptor_visit_link, &walk);
    return true;
}

/* Returns the limit on open files that the simulator or the package sets, or 0 for the default. */
static uint64_t descriptor_limit(const struct world *world, const struct process *process)
{
    const uint32_t id = process->component;
    const unsigned kind = id != 0 ? component_at(world, id)->kind : KIND_NONE;
    if (kind == KIND_SERVER)
        return parameter_get(world, id, SERVER_NOFILE);
    if (kind == KIND_STORE || kind == KIND_SENTINEL)
        return REDIS_UNIT_NOFILE;
    if (kind != KIND_BALANCER)
        return 0;

    const uint64_t worker_limit = parameter_get(world, id, BALANCER_WORKER_RLIMIT_NOFILE);
    if (process->parent != 1 && worker_limit != 0)
        return worker_limit;
    return parameter_get(world, id, BALANCER_NOFILE);
}

void descriptors_append_limits(const struct shell_run *run, const struct process *process)
{
    static const char row[] = "{-25} {-20} {-20} {-10}\n";
    const uint64_t limit = descriptor_limit(run->world, process);
    const uint64_t tasks = parameter_get(run->world, run->machine, MACHINE_RAM) >> 18;
    /* A JVM and Node.js raise their soft limit to the hard one when they start. */
    const bool raises_own_limit =
        process->component != 0 && (shell_is_java_app(run->world, process->component) ||
                                    shell_is_node_app(run->world, process->component));
    struct shell_cell soft = N(limit), hard = N(limit);
    if (limit == UINT64_MAX) {
        soft = hard = (struct shell_cell)W("unlimited");
    } else if (limit == 0 || (limit == SYSTEMD_SOFT_NOFILE && !raises_own_limit)) {
        soft.number = SYSTEMD_SOFT_NOFILE;
        hard.number = SYSTEMD_HARD_NOFILE;
    }

    SAY(run->text, row, W("Limit"), W("Soft Limit"), W("Hard Limit"), W("Units"));
    SAY(run->text, row, W("Max cpu time"), W("unlimited"), W("unlimited"), W("seconds"));
    SAY(run->text, row, W("Max file size"), W("unlimited"), W("unlimited"), W("bytes"));
    SAY(run->text, row, W("Max stack size"), N(8 * MIB), W("unlimited"), W("bytes"));
    SAY(run->text, row, W("Max processes"), N(tasks), N(tasks), W("processes"));
    SAY(run->text, row, W("Max open files"), soft, hard, W("files"));
    SAY(run->text, row, W("Max address space"), W("unlimited"), W("unlimited"), W("bytes"));
}

/* --- lsof ------------------------------------------------------------------------------------- */

static void lsof_append_address(struct text *text, const char *address, const char *port)
{
    text_printf(text, "%s%s", str_equals(address, "0.0.0.0:") ? "*:" : address, port);
}

/* A state after ^ is excluded. */
static bool lsof_state_is_listed(const char *states, const char *state)
{
    char excluded[32];
    if (states == NULL)
        return true;
    text_printf(&TEXT(excluded), "^%s", state);
    if (states[0] == '^')
        return !key_listed(excluded, states);
    return key_listed(state, states);
}

static bool lsof_item_matches(const struct lsof_item *item, const struct process *process,
                              const struct ss_row *row)
{
    uint64_t pid = 0;
    if (item->option == 'c')
        return strncmp(process->name, item->value, strlen(item->value)) == 0;
    if (item->option == 'p')
        return shell_parse_number(item->value, UINT32_MAX, &pid) && pid == process->pid;
    return item->value[0] == 0 || key_listed(row->words[SS_LOCAL_PORT], item->value) ||
           key_listed(row->words[SS_PEER_PORT], item->value);
}

/* Returns true if the socket is listed, and then marks the items that it matches as found. */
static bool lsof_select(const struct descriptor_walk *walk, const struct ss_row *row)
{
    struct lsof_selection *selection = walk->selection;
    uint32_t given = 0, matched = 0; /* These have a bit for each option's letter. */
    for (unsigned i = 0; i < selection->count; i++) {
        const uint32_t bit = 1u << (selection->items[i].option - 'a');
        given |= bit;
        if (lsof_item_matches(&selection->items[i], &walk->process, row))
            matched |= bit;
    }
    if (matched != given && (matched == 0 || walk->options->values['a']))
        return false;

    for (unsigned i = 0; i < selection->count; i++)
        selection->items[i].is_found |=
            lsof_item_matches(&selection->items[i], &walk->process, row);
    return true;
}

static void lsof_visit_socket(void *user, const struct ss_row *row)
{
    struct descriptor_walk *walk = user;
    struct text *text = walk->run->text;
    const uint32_t fd = walk->next_fd++;
    char state[24];
    shell_append_socket_state(&TEXT(state), row);
    if (!lsof_state_is_listed(walk->selection->states, state) || !lsof_select(walk, row))
        return;

    const bool is_first = walk->rows++ == 0, is_first_of_process = walk->process_rows++ == 0;
    if (walk->options->values['t']) {
        if (is_first_of_process)
            text_printf(text, "%u\n", walk->process.pid);
        return;
    }
    if (is_first)
        text_add(text, "COMMAND     PID     USER    FD   TYPE  DEVICE SIZE/OFF NODE NAME\n");
    text_printf(text, "%-9.9s %5u %8s %5uu  IPv4 %7" PRIu64 "      0t0  TCP ", walk->process.name,
                walk->process.pid, walk->process.user, fd, descriptor_inode(walk, fd));
    lsof_append_address(text, row->words[SS_LOCAL], row->words[SS_LOCAL_PORT]);
    if (!str_equals(state, "LISTEN")) {
        text_add(text, "->");
        lsof_append_address(text, row->words[SS_PEER], row->words[SS_PEER_PORT]);
    }
    text_printf(text, " (%s)\n", state);
}

static bool lsof_add_item(struct lsof_selection *selection, char option, const char *value)
{
    if (selection->count == LSOF_ITEMS_MAX)
        return false;
    struct lsof_item *item = &selection->items[selection->count++];
    item->option = option;
    text_add(&TEXT(item->value), value);
    return true;
}

/* Reads the address after -i, which may be a word of its own: [4][TCP][:PORT,PORT]. */
static bool lsof_parse_address(const char *word, struct lsof_selection *selection)
{
    word += strspn(word, "4");
    word += strspn(word, "TCPtcp");
    word += *word == ':';
    return word[strspn(word, "0123456789,")] == 0 && lsof_add_item(selection, 'i', word);
}

static bool lsof_parse_pids(const char *list, struct lsof_selection *selection)
{
    char pid[16];
    if (list[0] == 0 || list[strspn(list, "0123456789,")] != 0)
        return false;
    while (text_list_next(&list, pid, sizeof pid))
        if (!lsof_add_item(selection, 'p', pid))
            return false;
    return true;
}

static bool lsof_parse_value(char option, const char *value, struct lsof_selection *selection)
{
    if (option == 's' && strchr(value, ':') != NULL) {
        selection->states = strchr(value, ':') + 1;
        return true;
    }
    if (option == 'c') /* Exclusions and regular expressions are not supported. */
        return strchr("^/", value[0]) == NULL && lsof_add_item(selection, 'c', value);
    if (option == 'p')
        return lsof_parse_pids(value, selection);
    return option == 'i' && lsof_parse_address(value, selection);
}

/* -i takes an optional value, which the shared parser does not allow. */
static bool lsof_parse(const struct command *words, struct shell_options *options,
                       struct lsof_selection *selection)
{
    for (unsigned i = 1; i < words->count; i++) {
        const char *at = command_word(words, i), *next = command_word(words, i + 1);
        if (*at++ != '-')
            return false;
        for (; *at != 0 && strchr("nPta", *at) != NULL; at++)
            options->values[(unsigned char)*at] = "";
        if (*at == 0)
            continue;

        const char *value = at + 1;
        if (*value == 0 && *next != 0 && *next != '-')
            value = command_word(words, ++i);
        if (!lsof_parse_value(*at, value, selection))
            return false;
    }
    return true;
}

/* Only sockets are listed, because the simulator does not track which files are open. */
bool shell_lsof(const struct shell_run *run)
{
    struct shell_options options = {0};
    struct lsof_selection selection = {0};
    struct descriptor_walk walk = {.run = run, .options = &options, .selection = &selection};
    if (!lsof_parse(run->words, &options, &selection))
        return false;

    while (shell_process_after(run, (struct process_order){0}, &walk.process)) {
        walk.next_fd = DESCRIPTOR_STANDARD_STREAMS;
        walk.process_rows = 0;
        shell_each_open_socket(run, walk.process.pid, lsof_visit_socket, &walk);
    }

    /* lsof fails if any item that it was asked for is missing. */
    run->error->exit_status = walk.rows == 0;
    for (unsigned i = 0; i < selection.count; i++)
        if (!selection.items[i].is_found)
            run->error->exit_status = 1;
    return true;
}
