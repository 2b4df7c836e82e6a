/* Formats the result of a capacity search as sentences. */
#include <string.h>

#include "lab/search/limit/limit.h"

/* The English singular, the English plural, and Korean. {0} is the number, {1} the component and
 * {2} the setting. */
static const char *const load_words[][3] = {
    [LIMIT_REQUESTS] = {"1 request/s", "{0} requests/s", "초당 요청 {0}건"},
    [LIMIT_WRITES] = {"1 write/s", "{0} writes/s", "초당 쓰기 {0}건"},
    [LIMIT_MESSAGES] = {"1 message/s", "{0} messages/s", "초당 메시지 {0}건"},
    [LIMIT_USERS] = {"1 user", "{0} users", "동시 접속자 {0}명"},
    [LIMIT_CONNECTIONS] = {"1 connection", "{0} connections", "커넥션 {0}개"},
    [LIMIT_EACH_SENDS] = {"1 message/s per user", "{0} messages/s per user",
                          "사용자별 초당 메시지 {0}건"},
    [LIMIT_OTHER] = {"{1}.{2}={0}", "{1}.{2}={0}", "{1}.{2}={0}"}};

/* {0} is the load, {1} the reason and {2} the load generator's machine. */
static const char *const answer_words[][LANGUAGES] = {
    [LIMIT_FOUND] = {"The limit is about {0}.", "한계는 {0}입니다."},
    [LIMIT_NEVER_PASSES] = {"The system misses its goal even at {0}: {1}.",
                            "{0}에서도 목표를 충족하지 못합니다: {1}."},
    [LIMIT_NEVER_FAILS] = {"No limit was found up to {0}.",
                           "{0}까지 올려도 한계에 도달하지 않았습니다."},
    [LIMIT_NO_PORTS] =
        {"No limit was found up to {0}, where the load generator on {2} ran out of ports. Set "
         "people=N on the client, or add a second client on another host (for op=ws, with "
         "join=crowd).",
         "{0}까지 한계에 도달하지 않았지만 부하 생성기({2})의 포트가 고갈됐습니다. 클라이언트에 "
         "people=N을 설정하거나 다른 호스트에 클라이언트를 추가하세요(op=ws라면 join=crowd 사용)."},
    [LIMIT_FAILED] = {"The simulation failed: {1}.", "시뮬레이션에 실패했습니다: {1}."}};

uint64_t limit_round_down(uint64_t load)
{
    uint64_t unit = 1;
    while (load / unit >= 1000)
        unit *= 10;
    return load / unit * unit; /* A higher load was not tested. */
}

static void load_add(struct text *text, const struct limit_raised *raised, const char *before,
                     uint64_t load, enum language language)
{
    char number[48];
    struct text words = TEXT_CLEARED(number);
    text_add(raised->unit == LIMIT_OTHER ? text : &words, before);
    if (raised->unit == LIMIT_OTHER && raised->kept_as != UNIT_COUNT)
        value_add_exact(&words, load * raised->one, raised->kept_as, NULL);
    else
        text_add_grouped(&words, load);
    TEXT_TEMPLATE(text, load_words[raised->unit][language == LANGUAGE_KO ? 2 : load != 1], number,
                  raised->part, raised->key);
}

void limit_load_add(struct text *text, const struct limit_raised *raised, uint64_t load,
                    enum language language)
{
    load_add(text, raised, "", load, language);
}

void limit_answer_add(struct text *text, const struct limit_result *result, enum language language)
{
    char load[200], reason[512];
    struct text words = TEXT_CLEARED(load), why = TEXT_CLEARED(reason);
    bool found = result->outcome == LIMIT_FOUND;
    load_add(&words, &result->raised, found && language == LANGUAGE_KO ? "약 " : "",
             found           ? limit_round_down(result->limit)
             : result->limit ? result->limit
                             : 1,
             language);
    bool named = found && result->wall_count && result->walls[0].words[language][0];
    if (result->outcome == LIMIT_FAILED)
        error_add(&why, &result->error, language);
    else if (named)
        text_add(&why, result->walls[0].words[language]);
    else if (result->retest.judged.count)
        goals_broken_add(&why, &result->goals, result->retest.judged.broken, language);
    else if (result->broke.count)
        goals_broken_add(&why, &result->goals, &result->broke.broken[0], language);
    const char *format = answer_words[result->outcome][language];
    if (found && growth_runs_out_soon(&result->forecast))
        format = tr(language, "The limit is about {0}, but only for a short burst.",
                    "한계는 {0}이지만, 이 부하는 잠시만 버틸 수 있습니다.");
    TEXT_TEMPLATE(text, format, load, reason, result->generator);
    if (found && result->stage > LIMIT_DIAGNOSING && reason[0])
        text_printf(text,
                    named ? tr(language, " Bottleneck: %s.", " 병목은 %s입니다.")
                          : tr(language, " Above that, %s.", " 이를 넘으면 %s."),
                    reason);
    limit_caveats_append(text, result, language);
}

void limit_evidence_append(struct text *text, const struct limit_result *result,
                           enum language language)
{
    char length[64];
    struct text words = TEXT_CLEARED(length);
    if (result->min_run_ns != result->max_run_ns) {
        unsigned tenths = (unsigned)(result->min_run_ns % SECOND_NS / (100 * MS_NS));
        text_add_grouped(&words, result->min_run_ns / SECOND_NS);
        if (tenths)
            text_printf(&words, ".%u", tenths);
        text_add(&words, tr(language, " to ", "~"));
    }
    text_add_grouped(&words, result->max_run_ns / SECOND_NS);
    TEXT_TEMPLATE(text,
                  result->seeds == 1 ? tr(language, "This load passed one run of {1} s.",
                                          "{1}초 동안 1회 실행해 통과했습니다.")
                                     : tr(language, "All {0} runs of {1} s passed.",
                                          "{1}초씩 {0}회 모두 통과했습니다."),
                  GROUPED(result->seeds), length);
}

void limit_caveats_append(struct text *text, const struct limit_result *result,
                          enum language language)
{
    if (!result->limit)
        return;
    text_add_char(text, ' ');
    limit_evidence_append(text, result, language);
    if (result->raised.unit == LIMIT_USERS)
        text_add(text, tr(language,
                          " Measuring began after the users had connected, so a reconnect storm "
                          "was not tested.",
                          " 접속이 끝난 뒤부터 측정했으므로 재접속 폭주는 검증하지 않았습니다."));
    if (result->forecast.is_fork_at_risk)
        text_add(
            text,
            tr(language,
               " Redis has no memory for a second copy of its data, which a snapshot or an AOF "
               "rewrite can need.",
               " Redis에는 스냅샷이나 AOF 재작성 중에 데이터를 한 벌 더 둘 메모리가 없습니다."));
    if (!result->forecast.resource)
        return;
    text_add_char(text, ' ');
    growth_forecast_append(text, &result->forecast, language);
}

void limit_changes_add(struct text *text, const struct limit_changes *changes)
{
    for (uint32_t i = 0; i < changes->count; i++) {
        const struct limit_change *change = &changes->list[i];
        if (i == 0 || strcmp(change->part, changes->list[i - 1].part) != 0)
            text_printf(text, "%s%s", i ? "; set " : "set ", change->part);
        const char *quote = strchr(change->value, ' ') && change->value[0] != '"' ? "\"" : "";
        const char *const words[] = {" ", change->key, "=", quote, change->value, quote};
        for (size_t k = 0; k < sizeof words / sizeof *words; k++)
            text_add(text, words[k]);
    }
}
