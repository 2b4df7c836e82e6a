/* Refuses passwords, TLS and cron, which the simulated hosts do not have, and says so. */
#include "lab/session/language/shell/internal.h"

#include <string.h>

#include "lab/base/words/words.h"

static const struct scope_topic {
    const char *programs, *options, *settings;
    struct words reason;
} scope_topics[] = {
    {"passwd chpasswd htpasswd",
     "--askpass --user",
     "requirepass masterauth masteruser auth-pass auth-user",
     {{"Passwords are not simulated, and no server here needs one. Skip this step, but not on a "
       "real server",
       "비밀번호는 시뮬레이션하지 않으며, 여기의 서버에는 필요 없습니다. 이 단계는 실제 서버에서만 "
       "진행하세요"}}},
    {"openssl certbot",
     "--tls --cacert --cert --key",
     "tls-port tls-cert-file tls-key-file tls-ca-cert-file tls-replication tls-cluster",
     {{"Setting up TLS and certificates is not simulated. Skip this step, but not on a real server",
       "TLS와 인증서 설정은 시뮬레이션하지 않습니다. 이 단계는 실제 서버에서만 진행하세요"}}},
    {"crontab cron anacron",
     "",
     "",
     {{"cron is not simulated, so no job runs by itself. Run a job's command yourself",
       "cron은 시뮬레이션하지 않으므로 작업이 저절로 실행되지 않습니다. 예약할 명령은 직접 "
       "실행하세요"}}},
    {.programs = NULL}};

static bool scope_refuse(struct job *job, const struct scope_topic *topic)
{
    job_reject(job, topic->reason.in[LANGUAGE_EN], topic->reason.in[LANGUAGE_KO], NULL, NULL);
    return true;
}

bool scope_refuse_program(struct job *job)
{
    if (strcmp(job_word(job, 0), "crontab") == 0 && strcmp(job_word(job, 1), "-l") == 0) {
        job_print(job, "no crontab for root", NULL, NULL);
        return true;
    }

    const bool is_redis_cli = strcmp(job_word(job, 0), "redis-cli") == 0;
    for (const struct scope_topic *topic = scope_topics; topic->programs; topic++) {
        if (word_listed(job_word(job, 0), topic->programs))
            return scope_refuse(job, topic);
        for (unsigned i = 1; is_redis_cli && i < job->words.count; i++)
            if (job_word(job, i)[0] == '-' && word_listed(job_word(job, i), topic->options))
                return scope_refuse(job, topic);
    }
    return false;
}

bool scope_refuse_redis_command(struct job *job)
{
    if (text_same_key(job_word(job, 0), "monitor")) {
        job_suggest(job, "redis-cli MONITOR", "redis-cli INFO commandstats");
        return true;
    }

    const bool is_sentinel = text_same_key(job_word(job, 0), "sentinel");
    if (!text_same_key(job_word(job, 1), "set") ||
        !(is_sentinel || text_same_key(job_word(job, 0), "config")))
        return false;

    /* An empty value turns the feature off, which it already is. */
    for (unsigned i = 2 + is_sentinel; i + 1 < job->words.count; i += 2) {
        char name[NAME_BYTES];
        text_add_lower(&TEXT_CLEARED(name), job_word(job, i));
        for (const struct scope_topic *topic = scope_topics; topic->programs; topic++)
            if (*name && job_word(job, i + 1)[0] && word_listed(name, topic->settings))
                return scope_refuse(job, topic);
    }
    return false;
}
