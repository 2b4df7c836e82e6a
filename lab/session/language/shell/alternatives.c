/* Refuses the programs that are not simulated, and names the nearest supported command. */
#include "lab/session/language/shell/internal.h"

#include <string.h>

#include "lab/base/words/keyboard.h"
#include "lab/base/words/words.h"

static const struct program_alternative {
    const char *programs, *command;
    bool is_lab_command;
} program_alternatives[] = {
    {"nvim emacs ed view code gedit", "nano FILE, vi FILE", false},
    {"redis-server nohup", "systemctl start redis-server", false},
    {"redis-sentinel", "systemctl start redis-sentinel", false},
    {"apt apt-get dpkg yum dnf brew snap make", "systemctl status redis-server", false},
    {"reboot shutdown poweroff halt", "systemctl restart|stop NAME, pkill -9 NAME", false},
    {"redis valkey-cli", "redis-cli", false},
    {"redis-trib redis-trib.rb", "redis-cli --cluster help", false},
    {"redis-benchmark", "redis-cli SET KEY VALUE", false},
    {"cmp", "diff FILE FILE", false},
    {"stat file tree", "ls -l FILE", false},
    {"rsync sftp ftp aws", "scp FILE HOST:DIRECTORY", false},
    {"ln dd tar gzip zip", "cp FILE COPY, chown redis:redis COPY", false},
    {"chgrp", "chown USER:GROUP FILE", false},
    {"truncate", "cp FILE COPY, rm FILE, echo 'LINE' >> FILE", false},
    {"crontab", "redis-cli BGSAVE", false},
    {"telnet nmap ufw iptables firewall-cmd", "nc -zv HOST PORT", false},
    {"nslookup host getent", "dig +short HOST", false},
    {"ifconfig", "ip a", false},
    {"wget", "curl URL", false},
    {"man", "help", false},
    {"while until", "sleep 5; COMMAND", false},
    {"if [ [[", "COMMAND && COMMAND", false},
    {"for do done xargs", "for n in 1 2 3; do ssh HOST-$n COMMAND; done", false},
    {"jmap jstat jcmd", "tell NAME jcmd GC.heap_info", true},
    {"pg_dump mysqldump", "dump NAME to=HOST", true},
    {"pg_restore", "restore NAME from=dump on=HOST", true}};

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

/* Suggests redis-cli for a Redis command that was typed into bash. */
static void suggest_redis_cli(struct job *job)
{
    char line[200];
    struct text text = TEXT(line);
    text_add(&text,
             text_same_key(job_word(job, 0), "sentinel") ? "redis-cli -p 26379 " : "redis-cli ");
    language_join(&text, &job->words);
    language_clean(&text, 0);
    job_reject(job, "`{0}` is a Redis command, but this is the shell. Use: {1}",
               "`{0}` 명령은 Redis 명령인데 지금은 셸입니다. 다음과 같이 입력하세요: {1}",
               job_word(job, 0), line);
}

void run_unknown_program(struct job *job)
{
    char advice[600];
    const char *name = job_word(job, 0), *nearest = program_nearest(name);
    const struct program_alternative *alternative = find_program_alternative(name);
    if (strcmp(name, "redis-server") == 0 && word_listed(job_word(job, 1), "-v --version")) {
        job_print(job,
                  "Redis server v=7.0.15 sha=00000000:0 malloc=jemalloc-5.3.0 bits=64 "
                  "build=ae4d7c971a948f0",
                  NULL, NULL);
        job->shell->failed = false;
        return;
    }
    if (strcmp(job_word(job, job->words.count - 1u), "--sentinel") == 0)
        alternative = find_program_alternative("redis-sentinel");
    if (alternative && !(alternative->is_lab_command && job->shell->rejects_lab_commands)) {
        job_suggest(job, name, alternative->command);
    } else if (strcmp(name, "set") == 0 && strspn(job_word(job, 1), "-+")) {
        job_reject(job, "Shell options are not simulated. To stop at the first failure, use: {0}",
                   "셸 옵션은 지원하지 않습니다. 실패하면 멈추도록 다음과 같이 쓰세요: {0}",
                   "COMMAND && COMMAND", NULL);
    } else if (keyboard_append_latin(&TEXT_CLEARED(advice), name)) {
        job_reject(job, "Korean input is on. In English, those keys spell `{0}`",
                   "한글 입력 상태입니다. 같은 키를 영문으로 입력하면 `{0}`입니다", advice, NULL);
    } else if (word_is_redis_command(name)) {
        suggest_redis_cli(job);
    } else if (strchr(name, '=')) {
        job_reject(job, "Variables are not supported. Type the value itself",
                   "변수는 지원하지 않습니다. 값을 직접 입력하세요", NULL, NULL);
    } else {
        if (nearest)
            TEXT_TEMPLATE(&TEXT(advice),
                          tr(job->language, "Did you mean `{0}`?", "`{0}` 명령을 찾으시나요?"),
                          nearest);
        else
            append_program_list(&TEXT(advice), job->language);
        job_print(job, "bash: {0}: command not found\n{1}", name, advice);
        job->shell->exit_status = 127;
        job->shell->filter_count = 0;
        if (job->shell->rejects_lab_commands)
            job->shell->action = SHELL_REJECT;
    }
}
