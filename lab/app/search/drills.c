/* Matches a query against the drills. Authors' drills are found by their names and titles. */
#include "lab/app/search/drills.h"

#include <string.h>

#include "lab/app/search/cues.h"
#include "lab/app/search/match.h"

#define DRILL_TERM_WORDS     4 /* A longer query is a question, which a lesson may answer better. */
#define DRILL_PRACTICE       "drill|practice|hands-on|tutorial|runbook|실습|연습|런북|따라 하"
#define DRILL_OTHER_PRODUCTS "MySQL|PostgreSQL|Kafka|Kubernetes|RabbitMQ|카프카|쿠버네티스"

static const char drill_jobs[] =
    "set up|setup|configure|enable|turn on|build|create|add|replace|promote|rejoin|"
    "구축|구성|설정|세팅|만들|켜|활성화|추가|교체|승격, "
    "$redis|$disk_copy+backup|back up|restore|백업|복원, " DRILL_PRACTICE;

static const struct {
    const char *id, *cues;
} drill_subjects[] = {
    {"aof", "AOF|appendonly|append only|CONFIG REWRITE|persistence|영속"},
    {"backup", "backup|back up|restore|BGSAVE|dump.rdb|백업|복원, $redis|RDB+복구"},
    {"replica", "$replica|REPLICAOF|SLAVEOF|promote|승격, $redis+이중화"},
    {"sentinel", "$sentinel, automatic|자동+failover|페일오버, $redis+high availability|고가용성"},
    {"cluster", "$cluster"}};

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
    for (size_t i = 0; i < sizeof drill_subjects / sizeof *drill_subjects; i++) {
        if (!cues_match(&query, drill_subjects[i].cues))
            continue;
        has_subject = true;
        is_subject |= strcmp(drill_subjects[i].id, drill->id) == 0;
    }
    /* "Redis drills" lists them all. */
    is_subject |= !has_subject &&
                  cues_match(&query, query.word_count == 1 ? DRILL_PRACTICE
                                                           : "$redis+drill|hands-on|실습|연습");
    bool is_term = query.word_count <= DRILL_TERM_WORDS, is_job = cues_match(&query, drill_jobs);
    if (!is_subject || !(is_term || is_job))
        return DRILL_MATCH_NONE;
    bool asks_how = query.word_count <= 2 * DRILL_TERM_WORDS &&
                    cues_match(&query, "$how_to|어떻게") && !cues_match(&query, "$trouble");
    return is_job && (is_term || asks_how) ? DRILL_MATCH_JOB : DRILL_MATCH_SUBJECT;
}
