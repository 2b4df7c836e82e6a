/* Implements the basic programs that every host has, such as whoami, hostname, cd, pwd and date. */
#include "lab/session/language/shell/paths.h"

#include <stdio.h>
#include <string.h>
#include <time.h>

#include "lab/base/words/words.h"
#include "sim/machine/calendar.h"
#include "sim/machine/machine.h"
#include "sim/net/tcp/tcp.h"

void job_append_date(const struct job *job, const char *format, struct text *text)
{
    static const char fields[] = "aAbBdeFHjmMSTyY";
    char values[128];
    struct tm calendar;
    const time_t now_s = (time_t)(CALENDAR_START_S + job->world->now_ns / SECOND_NS);
    if (!gmtime_r(&now_s, &calendar) ||
        !strftime(values, sizeof values, "%a|%A|%b|%B|%d|%e|%F|%H|%j|%m|%M|%S|%T|%Y|%Y", &calendar))
        return;
    for (format += *format == '+'; *format; format++) {
        const char *field = *format == '%' && format[1] ? strchr(fields, format[1]) : NULL,
                   *value = values;
        if (field) {
            for (; field > fields; field--)
                value += strcspn(value, "|") + 1;
            value += *++format == 'y' ? 2 : 0;
            text_add_bytes(text, value, strcspn(value, "|"));
        } else if (strncmp(format, "%s", 2) == 0) {
            text_add_u64(text, (uint64_t)now_s);
            format++;
        } else {
            text_add_char(text, *format);
        }
    }
}

void shell_reset_environment(struct shell *shell)
{
    shell->directory[0] = 0;
    shell->file_limits[0] = shell->file_limits[1] = 0;
}

const char *job_directory(const struct job *job)
{
    const struct shell *shell = job->shell;
    bool is_login_host = strcmp(shell->host, job_name(job, job->machine)) == 0 || !shell->host[0];
    if (!is_login_host && shell->remote_machine == job->machine)
        return shell->remote_directory;
    return is_login_host && shell->directory[0] ? shell->directory : "/root";
}

/* Appends the output of `which`, `date`, `hostname` or `uname` with one argument. Returns false if
 * that form is not supported. */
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
    else if (strcmp(name, "date") == 0 && word[0] == '+')
        job_append_date(job, word, text);
    else if (strcmp(name, "uname") == 0 && word_listed(word, "-a -r"))
        TEXT_TEMPLATE(text,
                      word[1] == 'r' ? "6.1.0"
                                     : "Linux {0} 6.1.0 #1 SMP PREEMPT_DYNAMIC x86_64 GNU/Linux",
                      job_name(job, job->machine));
    return text->used > 0;
}

static bool append_basic_output(struct text *text, const struct job *job)
{
    static const char *const fixed_outputs[][2] = {
        {"whoami", "root"}, {"id", "uid=0(root) gid=0(root) groups=0(root)"}, {"uname", "Linux"}};
    const char *name = job_word(job, 0);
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
        job_append_date(job, "%a %b %e %T UTC %Y", text);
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

/* The kernel allows one process for each 256 KiB of memory. */
static void print_all_limits(struct job *job, uint32_t open_files)
{
    const uint64_t processes = parameter_get(job->world, job->machine, MACHINE_RAM) >> 18;
    struct text text = TEXT_CLEARED(job->shell->output);
    text_printf(&text,
                "core file size              (blocks, -c) 0\n"
                "data seg size               (kbytes, -d) unlimited\n"
                "file size                   (blocks, -f) unlimited\n"
                "pending signals                     (-i) %" PRIu64 "\n"
                "max memory size             (kbytes, -m) unlimited\n"
                "open files                          (-n) %u\n"
                "pipe size                (512 bytes, -p) 8\n"
                "stack size                  (kbytes, -s) 8192\n"
                "cpu time                   (seconds, -t) unlimited\n"
                "max user processes                  (-u) %" PRIu64 "\n"
                "virtual memory              (kbytes, -v) unlimited\n"
                "file locks                          (-x) unlimited\n",
                processes, open_files, processes);
    shell_filter(job->shell, &text);
    job->shell->action = SHELL_PRINT;
}

/* The limit belongs to the login shell, so it never reaches a service that systemd starts. */
static void run_ulimit(struct job *job)
{
    static const uint32_t defaults[2] = {1024, 1048576}; /* The hard limit is also fs.nr_open. */
    const char *option = job_word(job, 1), *value = job_word(job, 2);
    if (!word_listed(option, "-a -n -Sn -Hn") || job->words.count > 3) {
        job_suggest(job, "ulimit", "ulimit -a, ulimit -n|-Sn|-Hn [NUMBER]");
        return;
    }

    const bool is_login = strcmp(job->shell->host, job_name(job, job->machine)) == 0;
    uint32_t limits[2], number = UINT32_MAX;
    for (unsigned i = 0; i < 2; i++)
        limits[i] =
            is_login && job->shell->file_limits[i] != 0 ? job->shell->file_limits[i] : defaults[i];
    if (option[1] == 'a') {
        print_all_limits(job, limits[0]);
        return;
    }
    if (!*value) {
        char output[16];
        text_add_u64(&TEXT(output), limits[option[1] == 'H']);
        job_print(job, "{0}", output, NULL);
        job->shell->failed = false;
        return;
    }
    if (strcmp(value, "unlimited") != 0 && !word_parse_number(value, &number)) {
        job_print(job, "bash: ulimit: {0}: invalid number", value, NULL);
        return;
    }

    if (option[1] != 'H')
        limits[0] = number;
    if (option[1] != 'S')
        limits[1] = number;
    if (limits[0] > limits[1] || limits[1] > defaults[1]) {
        job_print(job, "bash: ulimit: open files: cannot modify limit: {0}",
                  limits[0] > limits[1] ? "Invalid argument" : "Operation not permitted", NULL);
        return;
    }
    if (is_login)
        memcpy(job->shell->file_limits, limits, sizeof limits);
    job_print(job, "", NULL, NULL);
}

void run_basic(struct job *job)
{
    char output[1024];
    struct text text = TEXT_CLEARED(output);
    if (strcmp(job_word(job, 0), "cd") == 0) {
        run_cd(job);
        return;
    }
    if (strcmp(job_word(job, 0), "ulimit") == 0) {
        run_ulimit(job);
        return;
    }
    if (append_basic_output(&text, job)) {
        shell_filter(job->shell, &text);
        job_print(job, "{0}", output, NULL);
        job->shell->failed = !text.used && strcmp(job_word(job, 0), "which") == 0;
        return;
    }
    text_clear(&text);
    job_append_program_list(job, &text);
    job_reject(job, "This use of `{0}` is not simulated.\n{1}",
               "`{0}` 명령은 이 형식으로 사용할 수 없습니다.\n{1}", job_word(job, 0), output);
}
