/* Implements find. Its actions run as one `rm` or `ls` of the files that it has found. */
#include "lab/session/language/shell/paths.h"

#include <fnmatch.h>
#include <string.h>

#include "lab/base/words/words.h"
#include "sim/machine/calendar.h"
#include "sim/shell_tools/file_tree.h"

#define FIND_TESTS_MAX 8

/* A test such as -size +100M or -mtime -3. */
struct find_range {
    bool is_size;
    char sign;
    uint32_t count;
    uint64_t unit; /* In bytes or nanoseconds. */
};

struct find_search {
    const char *name; /* NULL matches any name. */
    bool ignore_case;
    char type;
    uint32_t min_depth, max_depth;
    struct find_range ranges[FIND_TESTS_MAX];
    uint32_t range_count;
    struct command action; /* The command that receives the paths. It has no words for -print. */
};

static bool find_parse_range(const char *test, const char *value, struct find_search *search)
{
    static const char units[] = "ckMG";
    if (search->range_count == FIND_TESTS_MAX)
        return false;

    struct find_range *range = &search->ranges[search->range_count++];
    if (*value == '+' || *value == '-')
        range->sign = *value++;
    char digits[16];
    const char *suffix = value + strspn(value, "0123456789");
    text_add_bytes(&TEXT_CLEARED(digits), value, (size_t)(suffix - value));

    range->is_size = strcmp(test, "-size") == 0;
    if (!range->is_size)
        range->unit = strcmp(test, "-mtime") == 0 ? CALENDAR_DAY_NS : 60 * SECOND_NS;
    else if (*suffix && strchr(units, *suffix))
        range->unit = 1ull << 10 * (strchr(units, *suffix++) - units);
    else
        range->unit = 512;
    return !*suffix && word_parse_number(digits, &range->count);
}

/* Reads `-exec PROGRAM OPTIONS... {} ;`, which must end the command. */
static bool find_parse_exec(const struct job *job, unsigned at, struct command *action)
{
    const unsigned end = job->words.count - 2u;
    if (at >= end || !word_listed(job_word(job, at), "rm ls du") ||
        strcmp(job_word(job, end), "{}") != 0 || !word_listed(job_word(job, end + 1), "; +"))
        return false;
    for (; at < end; at++)
        command_append(action, job_word(job, at), false);
    return true;
}

static bool find_parse_test(const char *test, const char *value, struct find_search *search)
{
    if (word_listed(test, "-name -iname") && *value && !search->name) {
        search->name = value;
        search->ignore_case = test[1] == 'i';
        return true;
    }
    if (strcmp(test, "-type") == 0) {
        search->type = *value;
        return word_listed(value, "f d");
    }
    if (word_listed(test, "-size -mtime -mmin"))
        return find_parse_range(test, value, search);
    if (strcmp(test, "-mindepth") == 0)
        return word_parse_number(value, &search->min_depth);
    return strcmp(test, "-maxdepth") == 0 && word_parse_number(value, &search->max_depth);
}

static bool find_parse(const struct job *job, unsigned at, struct find_search *search)
{
    for (; at < job->words.count; at++) {
        const char *word = job_word(job, at);
        /* An action before a test would act on files that the test excludes. */
        if (strcmp(word, "-delete") == 0) {
            command_of(&search->action, "rm", (const char *)NULL);
            return at + 1 == job->words.count;
        }
        if (strcmp(word, "-exec") == 0)
            return find_parse_exec(job, at + 1, &search->action);
        if (!word_listed(word, "-print -xdev") &&
            !find_parse_test(word, job_word(job, ++at), search))
            return false;
    }
    return true;
}

/* find rounds a size up to whole units, and an age in days down. */
static bool find_is_in_range(const struct find_range *range, struct file_size size, int64_t age_ns)
{
    const int64_t unit = (int64_t)range->unit;
    int64_t count = ((int64_t)size.bytes + unit - 1) / unit;
    if (!range->is_size)
        count = age_ns / unit;
    if (!range->is_size && unit != CALENDAR_DAY_NS && range->sign != '-')
        count = (age_ns + unit - 1) / unit;

    if (range->sign == '+')
        return count > range->count;
    return range->sign == '-' ? count < range->count : count == range->count;
}

static bool find_matches(const struct job *job, const struct find_search *search,
                         const struct tree_entry *entry, const char *relative)
{
    uint32_t depth = 0;
    for (; *relative; relative++)
        depth += *relative == '/';
    if (depth < search->min_depth || depth > search->max_depth ||
        (search->type && tree_entry_is_directory(entry) != (search->type == 'd')) ||
        (search->type && entry->attributes.format == DATA_LINK) ||
        (search->name && fnmatch(search->name, strrchr(entry->path, '/') + 1,
                                 search->ignore_case ? FNM_CASEFOLD : 0) != 0))
        return false;

    const struct file_size size =
        file_tree_measure((struct file_tree){job->world, job->machine}, entry);
    for (uint32_t i = 0; i < search->range_count; i++)
        if (!find_is_in_range(&search->ranges[i], size,
                              (int64_t)job->world->now_ns - size.modified_ns))
            return false;
    return true;
}

static void find_finish(struct job *job, struct find_search *search, struct text *paths)
{
    if (search->action.count == 0 || paths->used == 0) {
        shell_filter(job->shell, paths);
        job_print(job, "{0}", paths->at, NULL);
        job->shell->failed = false;
        return;
    }

    bool fits = !paths->cut;
    char *state = NULL;
    for (char *path = strtok_r(paths->at, "\n", &state); path; path = strtok_r(NULL, "\n", &state))
        fits = fits && command_append(&search->action, path, false);
    job->words = search->action;
    if (fits)
        run_file_tool(job);
    else
        job_reject(job, "`find` has found too many files for one command. Narrow the search",
                   "`find`가 찾은 파일이 너무 많습니다. 검색 범위를 좁히세요", NULL, NULL);
}

void run_find(struct job *job)
{
    if (!job->machine) {
        run_tool(job);
        return;
    }

    const struct file_tree tree = {job->world, job->machine};
    const bool has_path = job->words.count > 1 && job_word(job, 1)[0] != '-';
    const char *start = has_path ? job_word(job, 1) : ".";
    const struct tree_entry root = file_tree_find(tree, job_directory(job), start);
    struct find_search search = {.max_depth = UINT32_MAX};
    if (root.source == TREE_NONE) {
        job_print(job, "find: '{0}': No such file or directory", start, NULL);
        job->shell->filter_count = 0;
        return;
    }
    if (!find_parse(job, 1u + has_path, &search) ||
        word_listed(root.path, "/bin /boot /dev /lib /proc /sbin /sys /usr")) {
        job_reject(job, "`find` searches only configuration files, logs and data: {0}",
                   "`find`는 설정 파일, 로그, 데이터 파일만 검색합니다: {0}",
                   "find PATH [-name PATTERN] [-type f|d] [-size +100M] [-mtime +N] [-maxdepth N] "
                   "[-delete|-exec rm|ls|du {} +]",
                   NULL);
        return;
    }

    char lines[sizeof job->shell->output];
    struct text text = TEXT_CLEARED(lines);
    for (struct tree_entry entry = {0}; !text.cut && file_tree_next(tree, NULL, &entry);) {
        if (!file_tree_contains(root.path, entry.path))
            continue;
        const char *relative = entry.path + (root.path[1] ? strlen(root.path) : !entry.path[1]);
        if (!find_matches(job, &search, &entry, relative))
            continue;
        if (*relative)
            file_tree_join(&text, start, relative + 1);
        text_printf(&text, "%s\n", *relative ? "" : start);
    }
    find_finish(job, &search, &text);
}
