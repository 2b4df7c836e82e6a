/* Implements the basic programs that every host has, such as whoami, hostname, cd, pwd and date. */
#include "lab/session/language/shell/internal.h"

#include <stdio.h>
#include <string.h>
#include <time.h>

#include "lab/base/words/words.h"
#include "sim/machine/machine.h"
#include "sim/net/tcp/tcp.h"

/* For the tools, every world starts at midnight on January 1, 2026. */
#define START_TIME_S 1767225600

static void append_date(struct text *text, uint64_t now_ns)
{
    char buffer[64];
    struct tm calendar;
    time_t now_s = (time_t)(START_TIME_S + now_ns / SECOND_NS);
    if (gmtime_r(&now_s, &calendar) &&
        strftime(buffer, sizeof buffer, "%a %b %e %T UTC %Y", &calendar))
        text_add(text, buffer);
}

const char *job_directory(const struct job *job)
{
    const struct shell *shell = job->shell;
    bool is_login_host = strcmp(shell->host, job_name(job, job->machine)) == 0 || !shell->host[0];
    return is_login_host && shell->directory[0] ? shell->directory : "/root";
}

static void run_cd(struct job *job)
{
    char path[sizeof job->shell->directory], name[NAME_BYTES];
    struct text text = TEXT(path);
    const char *to = job_word(job, 1), *at = to + (*to == '~');
    text_add(&text, *to == '/' ? "" : *to && *to != '~' ? job_directory(job) : "/root");
    text.used -= text.used == 1;
    for (size_t bytes; *(at += strspn(at, "/")); at += bytes) {
        bytes = strcspn(at, "/");
        snprintf(name, sizeof name, "/%.*s", (int)bytes, at);
        if (strcmp(name, "/..") == 0 && text.used)
            text.used = (size_t)(strrchr(path, '/') - path);
        path[text.used] = 0;
        text_add(&text, word_listed(name, "/. /..") ? "" : name);
    }
    text_add(&text, text.used ? "" : "/");
    if (text.cut ||
        !word_listed(path, "/ /root /home /tmp /opt /run /proc /usr /etc /etc/redis /var "
                           "/var/log /var/log/redis /var/lib /var/lib/redis")) {
        job_print(job, "bash: cd: {0}: No such file or directory", to, NULL);
        return;
    }
    if (!job->shell->host[0] || strcmp(job->shell->host, job_name(job, job->machine)) == 0)
        memcpy(job->shell->directory, path, sizeof path);
    job_print(job, "", NULL, NULL);
}

void job_add_default_path(struct job *job)
{
    struct command *words = &job->words;
    if (!job->machine || !word_listed(job_word(job, 0), "ls du") ||
        (words->count > 1 && job_word(job, words->count - 1u)[0] != '-'))
        return;
    const char *path = job_directory(job);
    if (strcmp(path, "/root") != 0)
        word_append(words, path, false);
}

/* Appends the output of `which`, `hostname` or `uname` with one argument. Returns false if that
 * form is not supported. */
static bool append_one_argument_output(struct text *text, const struct job *job)
{
    const char *name = job_word(job, 0), *word = job_word(job, 1);
    if (strcmp(name, "which") == 0) {
        if (shell_has_program(word) || basic_is_known(word))
            TEXT_TEMPLATE(text, "/usr/bin/{0}", word);
        return true;
    }
    if (strcmp(name, "hostname") == 0 && word_listed(word, "-I -i"))
        text_add_ip(text, tcp_address(job->world, job->machine));
    else if (strcmp(name, "uname") == 0 && word_listed(word, "-a -r"))
        TEXT_TEMPLATE(text,
                      word[1] == 'r' ? "6.1.0"
                                     : "Linux {0} 6.1.0 #1 SMP PREEMPT_DYNAMIC x86_64 GNU/Linux",
                      job_name(job, job->machine));
    return text->used > 0;
}

static bool append_basic_output(struct text *text, const struct job *job)
{
    static const char *const fixed_outputs[][2] = {{"whoami", "root"},
                                                   {"id", "uid=0(root) gid=0(root) groups=0(root)"},
                                                   {"uname", "Linux"},
                                                   {"clear", ""}};
    const char *name = job_word(job, 0);
    if (strcmp(name, "echo") == 0) {
        for (unsigned i = 1; i < job->words.count; i++) {
            text_printf(text, "%s%s", i > 1 ? " " : "", job_word(job, i));
        }
        return !strpbrk(text->at, "$>");
    }
    if (job->words.count > 1)
        return job->words.count == 2 && append_one_argument_output(text, job);
    for (size_t i = 0; i < sizeof fixed_outputs / sizeof *fixed_outputs; i++)
        if (strcmp(name, fixed_outputs[i][0]) == 0) {
            text_add(text, fixed_outputs[i][1]);
            return true;
        }
    if (strcmp(name, "hostname") == 0)
        text_add(text, job_name(job, job->machine));
    else if (strcmp(name, "pwd") == 0)
        text_add(text, job_directory(job));
    else if (strcmp(name, "nproc") == 0)
        text_add_u64(text, parameter_get(job->world, job->machine, MACHINE_CORES));
    else if (strcmp(name, "date") == 0)
        append_date(text, job->world->now_ns);
    return text->used > 0;
}

/* Debian always has these, so `command not found` would be wrong. */
bool basic_is_known(const char *program)
{
    return word_listed(program,
                       "whoami id uname clear echo hostname nproc date cd pwd which who last "
                       "find head wc less more vi nano awk sed sort rm mv cp touch mount "
                       "sysctl ulimit env history watch pidof lsblk lscpu sleep apt "
                       "reboot shutdown poweroff bash sh cut uniq tr tee xargs stat tar gzip zcat "
                       "zgrep diff chmod chown mkdir ln printf seq test export alias time timeout "
                       "nohup getent hostnamectl timedatectl apt-get dpkg crontab for while until "
                       "if do done then fi");
}

void run_basic(struct job *job)
{
    char output[1024];
    struct text text = TEXT_CLEARED(output);
    if (strcmp(job_word(job, 0), "cd") == 0) {
        run_cd(job);
        return;
    }
    if (append_basic_output(&text, job)) {
        shell_filter(job->shell, &text);
        job_print(job, "{0}", output, NULL);
        job->shell->failed = !text.used && strcmp(job_word(job, 0), "which") == 0;
        return;
    }
    text_clear(&text);
    append_program_list(&text, job->language);
    job_reject(job, "This use of `{0}` is not simulated.\n{1}",
               "`{0}` 명령은 이 형식으로 사용할 수 없습니다.\n{1}", job_word(job, 0), output);
}
