/* Implements ps of procps 4.0: its common formats, -o, -p, -C and --sort. */
#include "sim/shell_tools/internal.h"

/* The parsed arguments. */
struct listing {
    char columns[160];
    const char *pids, *names; /* Comma-separated lists, or NULL for no filter. */
    struct process_order order;
    bool all, bsd_format, user_format, full_format, no_header;
};

/* clang-format off */
enum column { PID, PPID, USER, UID, CPU, C, MEM, VSZ, RSS, TTY, STAT, START, STIME, TIME, BSDTIME,
              ETIME, COMM, UCMD, ARGS, CMD, COLUMNS };
/* clang-format on */
static const struct {
    const char *names, *header, *format;
} columns[COLUMNS] = {{"pid", "PID", "{7}"},
                      {"ppid", "PPID", "{7}"},
                      {"user euser", "USER", "{-8}"},
                      {"uid_hack", "UID", "{-8}"},
                      {"%cpu pcpu", "%CPU", "{4.1}"},
                      {"c", "C", "{2}"},
                      {"%mem pmem", "%MEM", "{4.1}"},
                      {"vsz vsize", "VSZ", "{6}"},
                      {"rss rsz", "RSS", "{5}"},
                      {"tty tname tt", "TTY", "{-8}"},
                      {"stat", "STAT", "{-4}"},
                      {"start_time bsdstart", "START", "{5}"},
                      {"stime", "STIME", "{5}"},
                      {"time cputime", "TIME", "{8}"},
                      {"bsdtime", "TIME", "{6}"},
                      {"etime", "ELAPSED", "{11}"},
                      {"comm", "COMMAND", "{-15}"},
                      {"ucmd", "CMD", "{-15}"},
                      {"args command", "COMMAND", "{-27}"},
                      {"cmd", "CMD", "{-27}"}};

/* Reads the next item of a comma-separated list. Returns false at the end. */
static bool next_list_item(const char **list, char *word, size_t capacity)
{
    size_t bytes = strcspn(*list, ",");
    struct text text = {.at = word, .bytes = capacity};
    if (**list == 0)
        return false;
    text_clear(&text);
    text_add_bytes(&text, *list, bytes);
    *list += bytes + ((*list)[bytes] == ',');
    return true;
}

/* A trailing =, as in `pid=`, selects the column without its header. */
static enum column column_of(char *name)
{
    unsigned i = 0;
    name[strcspn(name, "=")] = 0;
    while (i < COLUMNS && !key_listed(name, columns[i].names))
        i++;
    return (enum column)i;
}

static void append_cell(const struct shell_run *run, const struct process *p, enum column column)
{
    uint64_t seconds =
        (column == ETIME ? run->world->now_ns - p->started_ns : p->cpu_ns) / SECOND_NS;
    char clock[32];
    if (column == START || column == STIME)
        shell_append_date(&TEXT(clock), "%H:%M", p->started_ns);
    else if (column == BSDTIME || (column == ETIME && seconds < 3600))
        SAY(&TEXT(clock), column == ETIME ? "{02}:{02}" : "{}:{02}", N(seconds / 60),
            N(seconds % 60));
    else
        SAY(&TEXT(clock), "{02}:{02}:{02}", N(seconds / 3600), N(seconds / 60 % 60),
            N(seconds % 60));
    const struct shell_cell cells[COLUMNS] = {N(p->pid),
                                              N(p->parent),
                                              W(p->user),
                                              W(p->user),
                                              N(p->lifetime_cpu_tenths),
                                              N(p->lifetime_cpu_tenths / 10),
                                              N(shell_memory_tenths(run, p)),
                                              N(p->virtual_kib),
                                              N(p->resident_kib),
                                              W(p->has_terminal ? "pts/0" : "?"),
                                              W(p->state),
                                              W(clock),
                                              W(clock),
                                              W(clock),
                                              W(clock),
                                              W(clock),
                                              W(p->name),
                                              W(p->name),
                                              W(p->command_line),
                                              W(p->command_line)};
    shell_format(run->text, columns[column].format, &cells[column]);
}

/* Appends the row of a process, or the header if `process` is NULL. */
static void row_add(const struct shell_run *run, const char *list, const struct process *process)
{
    struct text *text = run->text;
    for (char name[24]; next_list_item(&list, name, sizeof name);) {
        enum column column = column_of(name);
        if (process != NULL)
            append_cell(run, process, column);
        else
            SAY(text, columns[column].format, W(columns[column].header));
        text_add_char(text, ' ');
    }
    while (!text->cut && text->at[text->used - 1] == ' ')
        text->at[--text->used] = 0;
    text_add_char(text, '\n');
}

static bool parse_sort_order(const char *word, struct process_order *order)
{
    char name[24] = "";
    order->descending = *word == '-';
    word += *word == '-' || *word == '+';
    next_list_item(&word, name, sizeof name);
    enum column column = column_of(name);
    order->key = column == CPU || column == C                      ? BY_LIFETIME_CPU
                 : column == MEM || column == RSS || column == VSZ ? BY_MEMORY
                 : column == TIME                                  ? BY_TIME
                 : column == START || column == STIME              ? BY_START
                                                                   : BY_PID;
    return order->key != BY_PID || column == PID;
}

/* Parses one group of option letters, with or without a dash. Advances *i if an option takes the
 * next argument. */
static bool parse_option_letters(const struct command *args, unsigned *i, struct listing *listing)
{
    const char *at = command_word(args, *i);
    bool bsd = *at != '-' || strchr(at, 'x') != NULL;
    listing->bsd_format |= bsd;
    for (at += *at == '-'; *at != 0 && !strchr("opC", *at); at++) {
        if (!strchr("aAexufwwH", *at))
            return false;
        listing->all |= strchr("Aex", *at) != NULL;
        listing->user_format |= *at == 'u';
        listing->full_format |= *at == 'f' && !bsd;
    }
    if (*at == 0)
        return true;
    const char *value = at[1] != 0 ? at + 1 : command_word(args, ++*i);
    size_t used = strlen(listing->columns);
    if (*at != 'o')
        *(*at == 'p' ? &listing->pids : &listing->names) = value;
    else if (used + strlen(value) + 2 > sizeof listing->columns)
        return false;
    else
        SAY((&(struct text){.at = listing->columns + used,
                            .bytes = sizeof listing->columns - used}),
            used != 0 ? ",{}" : "{}", W(value));
    return *value != 0;
}

static bool parse_ps_arguments(const struct command *args, struct listing *listing)
{
    for (unsigned i = 1; i < args->count; i++) {
        const char *word = command_word(args, i);
        if (strncmp(word, "--sort", 6) == 0) {
            if (!parse_sort_order(word[6] == '=' ? word + 7 : command_word(args, ++i),
                                  &listing->order))
                return false;
        } else if (key_listed(word, "--no-headers --no-heading")) {
            listing->no_header = true;
        } else if (!parse_option_letters(args, &i, listing)) {
            return false;
        }
    }
    const char *list = listing->columns;
    listing->no_header |= *list != 0 && list[strlen(list) - 1] == '=';
    for (char name[24]; next_list_item(&list, name, sizeof name);)
        if (column_of(name) == COLUMNS)
            return false;
    return true;
}

static bool is_listed(const char *list, const char *word)
{
    for (char item[NAME_BYTES]; list != NULL && next_list_item(&list, item, sizeof item);)
        if (str_equals(item, word))
            return true;
    return false;
}

bool shell_ps(const struct shell_run *run)
{
    struct listing listing = {0};
    if (!parse_ps_arguments(run->words, &listing))
        return false;
    const char *list = listing.columns[0] ? listing.columns
                       : listing.user_format
                           ? "user,pid,%cpu,%mem,vsz,rss,tty,stat,start_time,bsdtime,args"
                       : listing.full_format ? "uid_hack,pid,ppid,c,stime,tty,time,cmd"
                       : listing.bsd_format  ? "pid,tty,stat,bsdtime,args"
                                             : "pid,tty,time,ucmd";
    if (!listing.no_header)
        row_add(run, list, NULL);
    for (struct process process = {0}; shell_process_after(run, listing.order, &process);) {
        char pid[16];
        text_add_u64(&TEXT(pid), process.pid);
        if (listing.all || is_listed(listing.pids, pid) || is_listed(listing.names, process.name) ||
            (!listing.pids && !listing.names && process.has_terminal))
            row_add(run, list, &process);
    }
    return true;
}
