/* Refuses the programs that are not simulated, and names the nearest supported command. */
#include "lab/session/language/shell/internal.h"

#include <string.h>

#include "lab/base/words/keyboard.h"
#include "lab/base/words/words.h"

/* {0} in a command is the unit of the host's first process. */
static const struct program_alternative {
    const char *programs, *command;
    bool is_lab_command;
} program_alternatives[] = {
    {"nvim emacs ed view code gedit", "nano FILE, vi FILE", false},
    {"redis-server", "systemctl start redis-server", false},
    {"nohup java mysqld mysqld_safe", "systemctl start {0}", false},
    {"redis-sentinel", "systemctl start redis-sentinel", false},
    {"apt apt-get dpkg yum dnf brew snap make", "systemctl status {0}", false},
    {"reboot shutdown poweroff halt", "systemctl restart|stop {0}", false},
    {"redis valkey-cli", "redis-cli", false},
    {"redis-trib redis-trib.rb", "redis-cli --cluster help", false},
    {"redis-benchmark", "redis-cli SET KEY VALUE", false},
    {"cmp", "diff FILE FILE", false},
    {"stat file tree", "ls -l FILE", false},
    {"rsync sftp ftp aws", "scp FILE HOST:DIRECTORY", false},
    {"dd tar gzip zip", "cp FILE COPY, scp FILE HOST:DIRECTORY", false},
    {"chgrp", "chown USER:GROUP FILE", false},
    {"truncate", "cp FILE COPY, rm FILE, echo 'LINE' >> FILE", false},
    {"lscpu", "nproc", false},
    {"lsblk mount fdisk", "df -h", false},
    {"swapon", "free -h", false},
    {"zcat zgrep", "grep PATTERN FILE", false},
    {"nmap ufw iptables firewall-cmd", "nc -zv HOST PORT", false},
    {"nslookup host getent", "dig +short HOST", false},
    {"ifconfig", "ip a", false},
    {"wget", "curl URL", false},
    {"man", "help", false},
    {"while until", "sleep 5; COMMAND", false},
    {"if [ [[", "COMMAND && COMMAND", false},
    {"for do done", "for n in 1 2 3; do ssh HOST-$n COMMAND; done", false},
    {"xargs", "COMMAND $(pgrep NAME), find PATH -delete", false},
    {"jmap jstat jinfo", "jcmd PID GC.heap_info, jstack PID, jps -v", false},
    {"pg_dump mysqldump", "dump NAME to=HOST", true},
    {"pg_restore", "restore NAME from=dump on=HOST", true}};

/* Debian does not install these, so bash's own error comes before the advice. */
static const char *const uninstalled_programs[][2] = {{"htop atop glances", "top"},
                                                      {"iotop", "iostat -x"},
                                                      {"ncdu", "du -h -d 1 PATH | sort -h"},
                                                      {"wscat websocat", "curl -i URL"},
                                                      {"traceroute mtr", "ping HOST"}};

static const struct program_alternative *find_program_alternative(const char *name)
{
    for (size_t i = 0; i < sizeof program_alternatives / sizeof *program_alternatives; i++)
        if (word_listed(name, program_alternatives[i].programs))
            return &program_alternatives[i];
    return NULL;
}

bool program_has_alternative(const char *name)
{
    return find_program_alternative(name) != NULL;
}

void job_suggest(struct job *job, const char *refused, const char *command)
{
    job_reject(job, "`{0}` is not simulated. Use: {1}",
               "`{0}` 명령은 지원하지 않습니다. 대신 사용할 명령: {1}", refused, command);
}

/* Suggests a client for a Redis command or an SQL statement that was typed into bash. Returns false
 * if the system has no such server. */
static bool suggest_client(struct job *job)
{
    char typed[200], line[300];
    const char *name = job_word(job, 0);
    language_join(&TEXT_CLEARED(typed), &job->words);
    if (job_find_kind(job, "mysql mariadb") && word_starts_sql(name)) {
        struct text text = TEXT(line);
        text_printf(&text, "mysql -e \"%s\"", typed);
        language_clean(&text, 0);
        job_reject(job, "`{0}` is SQL, but this is the shell. Use: {1}",
                   "`{0}` 구문은 SQL인데 지금은 셸입니다. 다음과 같이 입력하세요: {1}", name, line);
        return true;
    }

    const bool is_local = job_find_kind(job, "store sentinel") != 0;
    if (!word_is_redis_command(name) || (!is_local && !component_next(job->world, 0, KIND_STORE)))
        return false;
    struct text text = TEXT(line);
    text_printf(&text, "redis-cli %s%s%s", is_local ? "" : "-h HOST ",
                text_same_key(name, "sentinel") ? "-p 26379 " : "", typed);
    language_clean(&text, 0);
    job_reject(job, "`{0}` is a Redis command, but this is the shell. Use: {1}",
               "`{0}` 명령은 Redis 명령인데 지금은 셸입니다. 다음과 같이 입력하세요: {1}", name,
               line);
    return true;
}

static bool print_version(struct job *job)
{
    static const char *const versions[][2] = {
        {"redis-server", "Redis server v=7.0.15 sha=00000000:0 malloc=jemalloc-5.3.0 bits=64 "
                         "build=ae4d7c971a948f0"},
        {"java",
         "openjdk version \"17.0.15\" 2025-04-15\n"
         "OpenJDK Runtime Environment (build 17.0.15+6-Debian-1deb12u1)\n"
         "OpenJDK 64-Bit Server VM (build 17.0.15+6-Debian-1deb12u1, mixed mode, sharing)"}};
    for (size_t i = 0; i < sizeof versions / sizeof *versions; i++) {
        if (strcmp(job_word(job, 0), versions[i][0]) != 0 ||
            !word_listed(job_word(job, 1), "-v -version --version"))
            continue;
        job_print(job, versions[i][1], NULL, NULL);
        job->shell->failed = false;
        return true;
    }
    return false;
}

static void print_command_not_found(struct job *job)
{
    char advice[600];
    struct text text = TEXT_CLEARED(advice);
    const char *name = job_word(job, 0), *nearest = program_nearest(name);
    for (size_t i = 0; i < sizeof uninstalled_programs / sizeof *uninstalled_programs; i++)
        if (word_listed(name, uninstalled_programs[i][0]))
            TEXT_TEMPLATE(&text, tr(job->language, "Use: {0}", "대신 사용할 명령: {0}"),
                          uninstalled_programs[i][1]);
    if (!text.used && nearest)
        TEXT_TEMPLATE(&text, tr(job->language, "Did you mean `{0}`?", "`{0}` 명령을 찾으시나요?"),
                      nearest);
    if (!text.used)
        job_append_program_list(job, &text);

    job_print(job, "bash: {0}: command not found\n{1}", name, advice);
    job->shell->exit_status = 127;
    job->shell->filter_count = 0;
    if (job->shell->rejects_lab_commands)
        job->shell->action = SHELL_REJECT;
}

void run_unknown_program(struct job *job)
{
    char advice[600];
    const char *name = job_word(job, 0);
    const struct program_alternative *alternative = find_program_alternative(name);
    if (print_version(job))
        return;

    if (strcmp(job_word(job, job->words.count - 1u), "--sentinel") == 0)
        alternative = find_program_alternative("redis-sentinel");
    if (alternative && !(alternative->is_lab_command && job->shell->rejects_lab_commands)) {
        TEXT_TEMPLATE(&TEXT_CLEARED(advice), alternative->command, job_main_unit(job));
        job_suggest(job, name, advice);
    } else if (strcmp(name, "set") == 0 && strspn(job_word(job, 1), "-+")) {
        job_reject(job, "Shell options are not simulated. To stop at the first failure, use: {0}",
                   "셸 옵션은 지원하지 않습니다. 실패하면 멈추도록 다음과 같이 쓰세요: {0}",
                   "COMMAND && COMMAND", NULL);
    } else if (keyboard_append_latin(&TEXT_CLEARED(advice), name)) {
        job_reject(job, "Korean input is on. In English, those keys spell `{0}`",
                   "한글 입력 상태입니다. 같은 키를 영문으로 입력하면 `{0}`입니다", advice, NULL);
    } else if (strchr(name, '=')) {
        job_reject(job, "Variables are not supported. Type the value itself",
                   "변수는 지원하지 않습니다. 값을 직접 입력하세요", NULL, NULL);
    } else if (!suggest_client(job)) {
        print_command_not_found(job);
    }
}
