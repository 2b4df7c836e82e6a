/* Matches a query against the drills. Authors' drills are found by their names and titles. */
#include "lab/app/search/drills.h"

#include <string.h>

#include "lab/app/search/cues.h"
#include "lab/app/search/match.h"

#define DRILL_TERM_WORDS     4 /* A longer query is a question, which a lesson may answer better. */
#define DRILL_PRACTICE       "drill|practice|hands-on|tutorial|runbook|실습|연습|런북|따라 하"
#define DRILL_NGINX          "nginx|엔진엑스"
#define DRILL_REDIS          "$redis"
#define DRILL_OTHER_PRODUCTS "MySQL|PostgreSQL|Kafka|Kubernetes|RabbitMQ|카프카|쿠버네티스"

static const char drill_jobs[] =
    "set up|setup|configure|enable|turn on|build|create|add|replace|promote|rejoin|"
    "구축|구성|설정|세팅|만들|켜|활성화|추가|교체|승격, "
    "$redis|$disk_copy+backup|back up|restore|백업|복원, " DRILL_PRACTICE;

static const struct {
    const char *id, *product, *cues;
} drill_subjects[] = {
    {"aof", DRILL_REDIS, "AOF|appendonly|append only|CONFIG REWRITE|persistence|영속"},
    {"backup", DRILL_REDIS, "backup|back up|restore|BGSAVE|dump.rdb|백업|복원, $redis|RDB+복구"},
    {"replica", DRILL_REDIS, "$replica|REPLICAOF|SLAVEOF|promote|승격, $redis+이중화"},
    {"sentinel", DRILL_REDIS,
     "$sentinel, automatic|자동+failover|페일오버, $redis+high availability|고가용성"},
    {"cluster", DRILL_REDIS, "$cluster"},
    {"upgrade", DRILL_NGINX,
     DRILL_NGINX
     "+WebSocket|웹소켓|Upgrade, proxy_read_timeout|worker_connections|worker_rlimit_nofile"},
    {"spare", DRILL_NGINX,
     DRILL_NGINX "+502|deploy|load balancing|배포|이중화|로드 밸런, proxy_connect_timeout|no live "
                 "upstreams|zero downtime|무중단 배포"},
    {"reuse", DRILL_NGINX,
     DRILL_NGINX
     "+keepalive|keep-alive|TIME_WAIT|reuse|재사용, proxy_http_version|prematurely closed"}};

enum drill_match search_match_drill(const struct drill_listing *drill, const char *typed)
{
    struct cue_text query;
    bool is_subject = match_count(typed, drill->id), has_subject = false;
    for (enum language language = 0; language < LANGUAGES; language++) {
        if (match_whole(drill->title[language], typed))
            return DRILL_MATCH_JOB;
        is_subject |= match_count(drill->title[language], typed) > 0;
    }
    cues_read_question(&query, typed);
    if (cues_match(&query, DRILL_OTHER_PRODUCTS))
        return DRILL_MATCH_NONE;
    const char *product = DRILL_REDIS;
    for (size_t i = 0; i < sizeof drill_subjects / sizeof *drill_subjects; i++) {
        if (strcmp(drill_subjects[i].id, drill->id) == 0)
            product = drill_subjects[i].product;
        if (!cues_match(&query, drill_subjects[i].cues))
            continue;
        has_subject = true;
        is_subject |= strcmp(drill_subjects[i].id, drill->id) == 0;
    }
    /* "Drills" lists them all, and "Redis drills" lists those of one product. */
    if (!has_subject && query.word_count == 1)
        is_subject |= cues_match(&query, DRILL_PRACTICE);
    else if (!has_subject)
        is_subject |= cues_match(&query, product) && cues_match(&query, "drill|hands-on|실습|연습");
    bool is_term = query.word_count <= DRILL_TERM_WORDS, is_job = cues_match(&query, drill_jobs);
    if (!is_subject || !(is_term || is_job))
        return DRILL_MATCH_NONE;
    bool asks_how = query.word_count <= 2 * DRILL_TERM_WORDS &&
                    cues_match(&query, "$how_to|어떻게") && !cues_match(&query, "$trouble");
    return is_job && (is_term || asks_how) ? DRILL_MATCH_JOB : DRILL_MATCH_SUBJECT;
}
