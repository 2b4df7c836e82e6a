/* The small programs that every machine has: who, where and when. */
#include "lab/language/shell/inside.h"

#include <string.h>
#include <time.h>

#include "sim/machine/machine.h"

#define FIRST_DAY_S 1767225600 /* the tools begin a world at midnight of January 1, 2026 */

static void date_add(struct text *text, uint64_t now_ns)
{
    char words[64];
    struct tm parts;
    time_t now_s = (time_t)(FIRST_DAY_S + now_ns / SECOND_NS);
    if (gmtime_r(&now_s, &parts) && strftime(words, sizeof words, "%a %b %e %T UTC %Y", &parts))
        text_add(text, words);
}

static bool basic_add(struct text *text, const struct job *job)
{
    static const char *const rows[][2] = {{"whoami", "root"},
                                          {"id", "uid=0(root) gid=0(root) groups=0(root)"},
                                          {"uname", "Linux"},
                                          {"clear", ""}};
    const char *name = job_word(job, 0);
    if (strcmp(name, "echo") == 0) {
        for (unsigned i = 1; i < job->words.count; i++) {
            text_add(text, i > 1 ? " " : "");
            text_add(text, job_word(job, i));
        }
        return !strpbrk(text->at, "$>");
    }
    if (job->words.count > 1)
        return false;
    for (size_t i = 0; i < sizeof rows / sizeof *rows; i++)
        if (strcmp(name, rows[i][0]) == 0) {
            text_add(text, rows[i][1]);
            return true;
        }
    if (strcmp(name, "hostname") == 0)
        text_add(text, job_name(job, job->machine));
    else if (strcmp(name, "nproc") == 0)
        text_add_u64(text, parameter_get(job->world, job->machine, MACHINE_CORES));
    else if (strcmp(name, "date") == 0)
        date_add(text, job->world->now_ns);
    return text->used > 0;
}

/* Debian always has these, so `command not found` would be wrong. */
bool basic_is_known(const char *program)
{
    return word_among(program,
                      "whoami id uname clear echo hostname nproc date cd pwd w who last du "
                      "find head wc less more vi nano awk sed sort rm mv cp touch mount "
                      "sysctl ulimit env history watch pgrep pidof lsblk lscpu sleep apt "
                      "reboot shutdown poweroff bash sh");
}

void run_basic(struct job *job)
{
    char words[1024];
    struct text text = TEXT(words);
    text_clear(&text);
    if (basic_add(&text, job)) {
        job_says(job, "{0}", words, NULL);
        return;
    }
    text_clear(&text);
    programs_add(&text, job->language);
    job_refuses(job, "A real machine has `{0}`, but the lab does not simulate this use of it.\n{1}",
                "실제 머신에는 `{0}` 명령이 있지만 여기서는 이렇게 쓸 수 없습니다.\n{1}",
                job_word(job, 0), words);
}
