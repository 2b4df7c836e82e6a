/* Formats the results of a brief's trials as sentences. */
#include "lab/course/brief/internal.h"

#include <stdio.h>
#include <stdlib.h>

#include "lab/output/price/price.h"
#include "sim/kafka/producing.h"
#include "sim/client/client.h"
#include "lab/base/words/verb_words.h"
#include "lab/session/snapshot/metric_name.h"
#include "sim/engine/ascii.h"

bool brief_say(const struct saying *saying, const char *en, const char *ko,
               const char *const arguments[4])
{
    size_t from = saying->to->used;
    text_add_template(saying->to, saying->language == LANGUAGE_KO ? ko : en, arguments);
    language_clean(saying->to, from);
    return false;
}

void brief_say_line(const struct saying *saying, uint32_t line)
{
    char number[16];
    snprintf(number, sizeof number, "%u", line);
    if (saying->file)
        SAY(saying, "{0}:{1}:1: ", "{0}:{1}:1: ", saying->file, number);
    else
        SAY(saying, "line {0}: ", "{0}번째 줄: ", number);
}

void brief_money_add(struct text *to, const struct brief *brief, uint64_t amount,
                     enum language language)
{
    money_add_amount(to, amount, brief_is_in_won(brief), language);
}

static void brief_warnings_add(struct text *to, const struct brief_result *result,
                               enum language language)
{
    if (result->unused_host[0])
        text_printf(to,
                    tr(language, " Host %s is unused: it runs nothing, but costs money.",
                       " %s 호스트는 아무것도 실행하지 않는데 비용이 듭니다."),
                    result->unused_host);
    if (result->oversized_heap[0])
        text_printf(
            to,
            tr(language,
               " The heap of %s exceeds the RAM of its host, so the kernel can kill it under load.",
               " %s 서버의 힙이 호스트의 RAM보다 커서 부하가 걸리면 커널이 종료할 수 있습니다."),
            result->oversized_heap);
}

void brief_sum_add(struct text *to, const struct brief *brief, const struct brief_result *result,
                   enum language language)
{
    char money[48] = "";
    brief_money_add(&TEXT(money), brief, result->cost, language);
    if (language == LANGUAGE_KO)
        text_printf(to, "요구 사항 %u개 중 %u개를 통과했습니다. ", result->of, result->held);
    else
        text_printf(to, "%u of %u requirements pass. ", result->held, result->of);
    if (result->too_large[0])
        text_printf(to,
                    tr(language, "Host %s is larger than every size in the price list.",
                       "%s 호스트의 사양이 요금표의 최대 사양을 넘습니다."),
                    result->too_large);
    else if (language == LANGUAGE_KO)
        text_printf(to, "비용은 호스트 %u대에 월 %s입니다.", result->machines, money);
    else
        text_printf(to, "The design costs %s a month for %u host%s.", money, result->machines,
                    result->machines == 1 ? "" : "s");
    brief_warnings_add(to, result, language);
}

void brief_budget_add(struct text *to, const struct brief *brief, enum language language)
{
    char money[48] = "";
    brief_money_add(&TEXT(money), brief, brief->budget, language);
    SAY(&((struct saying){to, language, NULL}), "At most {0} a month", "월 {0} 이하", money);
}

static void fault_add(struct text *to, const struct brief_run *run, enum language language)
{
    const struct verb_words *words = verb_event_words(run->fault);
    const char *past = words ? words->past.in[language] : "`{1} {0}`";
    /* The phrase continues a sentence, but keywords such as ALTER TABLE keep their capitals. */
    if (ascii_is_upper(past[0]) && !ascii_is_upper(past[1]))
        text_add_char(to, ascii_lower(*past++));
    TEXT_TEMPLATE(to, past, run->broken, run->fault);
}

void design_find_startup_error(const struct world *world, struct brief_result *result)
{
    for (uint32_t id = 0; (id = component_next(world, id, KIND_CLIENT)) != 0;) {
        if (!produce_is_wanted(world, id) ||
            producing_config_is_valid(parameter_get(world, id, CLIENT_TIMEOUT),
                                      parameter_get(world, id, CLIENT_LINGER)))
            continue;
        for (unsigned i = 0; i < LANGUAGES; i++)
            SAY(&((struct saying){&TEXT(result->unfit[i]), (enum language)i, NULL}),
                "Set {0}.timeout to its default of 2min. Kafka reports: \"{1}\" (30 s).",
                "{0}.timeout 값을 기본값 2min으로 바꾸세요. Kafka: \"{1}\" (30초).",
                component_at(world, id)->name, PRODUCING_UNFIT);
        return;
    }
}

const char *brief_failure_reason(const struct brief *brief, const struct brief_result *result,
                                 uint32_t need, enum language language)
{
    return result->unfit[language][0] ? result->unfit[language] : brief->needs[need].miss[language];
}

/* Rounds a duration to three significant digits, or to as many as are needed to distinguish it
 * from the limit. */
static void duration_add_apart(struct text *to, int64_t ns, int64_t limit_ns)
{
    int64_t step = 1;
    while (ns / step >= 1000)
        step *= 10;
    while (step > 1 && llabs(ns - limit_ns) <= step / 2)
        step /= 10;
    bool in_seconds = ns >= (int64_t)SECOND_NS;
    text_add_decimal(to, (ns + step / 2) / step * step, in_seconds ? 9 : 6);
    text_add(to, in_seconds ? " s" : " ms");
}

/* Appends the measured value, with extra digits if rounding would make a failing value look
 * equal to the limit. */
static void append_measured_value(struct text *to, const struct brief_need *need,
                                  const struct brief_finding *finding)
{
    char rounded[80] = "", rounded_limit[80] = "";
    struct value limit = finding->found;
    struct error error;
    value_add_screen(&TEXT(rounded), &finding->found);
    if (!finding->held &&
        language_number(need->value, (enum unit)limit.unit, &limit.number, &error) &&
        limit.number != finding->found.number)
        value_add_screen(&TEXT(rounded_limit), &limit);
    if (strcmp(rounded, rounded_limit) != 0)
        text_add(to, rounded);
    else if (limit.unit == UNIT_DURATION)
        duration_add_apart(to, finding->found.number, limit.number);
    else
        value_add_whole(to, &finding->found);
}

void brief_measured_add(struct text *to, const struct brief *brief,
                        const struct brief_result *result, uint32_t need, enum language language)
{
    if (result->needs[need].known)
        append_measured_value(to, &brief->needs[need], &result->needs[need]);
    else
        text_add(to, tr(language, "no value", "없음"));
}

/* A count has no unit, so its sentence names what was counted. For a sum of metrics, the first
 * matching row is used. */
static const struct subject {
    const char *metric, *en, *ko, *counter;
} subjects[] = {
    {"logged_out", "Sessions lost: {0}.", "세션 {0}건이 유실됐습니다.", "건"},
    {"unreachable", "Writes lost or unreadable: {0}.", "쓰기 {0}건이 유실됐거나 읽을 수 없습니다.",
     "건"},
    {"acked_lost", "Writes lost: {0}.", "쓰기 {0}건이 유실됐습니다.", "건"},
    {"lost", "Writes lost: {0}.", "쓰기 {0}건이 유실됐습니다.", "건"},
    {"failed", "Failed requests: {0}.", "요청 {0}건이 실패했습니다.", "건"},
    {"missed", "Messages missed: {0}.", "메시지 {0}건이 누락됐습니다.", "건"},
    {"connections", "Open connections: {0}.", "커넥션은 {0}개입니다.", "개"},
};

static const struct subject *subject_of(const struct brief_need *need)
{
    for (size_t i = 0; i < sizeof subjects / sizeof *subjects; i++) {
        char sum[COMMAND_BYTES], *rest = NULL;
        text_add(&TEXT_CLEARED(sum), need->metrics);
        for (char *term = strtok_r(sum, "+", &rest); term; term = strtok_r(NULL, "+", &rest)) {
            const struct metric_name metric = metric_name_of(term);
            if (strcmp(metric.name, subjects[i].metric) == 0)
                return &subjects[i];
        }
    }
    return NULL;
}

void brief_measured_cell_add(struct text *to, const struct brief *brief,
                             const struct brief_result *result, uint32_t need,
                             enum language language)
{
    const struct brief_finding *finding = &result->needs[need];
    const struct subject *subject = subject_of(&brief->needs[need]);
    char value[80] = "";
    struct text text = TEXT(value);
    brief_measured_add(&text, brief, result, need, language);
    bool korean = language == LANGUAGE_KO && finding->known;
    /* Rounding decides the unit of a duration, so only its printed form has the unit. */
    if (korean && text.used > 2 && strcmp(value + text.used - 2, " s") == 0)
        text_printf(to, "%.*s초", (int)text.used - 2, value);
    else if (korean && finding->found.unit == UNIT_COUNT)
        text_printf(to, "%s%s", value, subject ? subject->counter : "건");
    else
        text_add(to, value);
}

static void append_measurement_sentence(const struct saying *saying, const struct brief_need *need,
                                        bool known, const char *found)
{
    const struct subject *subject = known ? subject_of(need) : NULL;
    SAY(saying, subject ? subject->en : "Measured {0}.", subject ? subject->ko : "측정값: {0}.",
        found);
}

void brief_finding_add(struct text *to, const struct brief *brief,
                       const struct brief_result *result, uint32_t need, enum language language)
{
    const struct brief_finding *finding = &result->needs[need];
    const struct brief_run *run = &result->runs[finding->run];
    const struct saying saying = {to, language, NULL};
    char found[80] = "", since[32] = "", fault_time[32] = "", fault[2 * NAME_BYTES] = "";
    if (!finding->held && finding->since_ns == TIME_NEVER) {
        SAY(&saying, "The design has no {0} for this trial.",
            "설계에 이 테스트의 대상({0})이 없습니다.",
            brief->trials[brief->needs[need].trial].kind);
        return;
    }
    brief_measured_add(&TEXT(found), brief, result, need, language);
    append_measurement_sentence(&saying, &brief->needs[need], finding->known, found);
    if (finding->held)
        return;
    text_add_decimal(&TEXT(since), (int64_t)(finding->since_ns / MS_NS), 3);
    text_add_decimal(&TEXT(fault_time), (int64_t)(run->fault_ns / MS_NS), 3);
    fault_add(&TEXT(fault), run, language);
    /* If a requirement fails only at its last check, the time when the problem began is unknown. */
    if (finding->since_ns == brief->needs[need].when_ns)
        SAY(&saying, run->fault[0] ? " Checked at {0} s; {1} at {2} s." : " Checked at {0} s.",
            run->fault[0] ? " {0}초에 검사한 값입니다({2}초에 {1})." : " {0}초에 검사한 값입니다.",
            since, fault, fault_time);
    else if (!run->fault[0])
        SAY(&saying, " First detected at {0} s.", " {0}초에 처음 확인됐습니다.", since);
    else if (finding->since_ns < run->fault_ns)
        SAY(&saying, " First detected at {0} s, even before {1}.",
            " {1} 전인 {0}초에 처음 확인됐습니다.", since, fault);
    else
        SAY(&saying, " First detected at {0} s; {1} at {2} s.",
            " {0}초에 확인됐습니다({2}초에 {1}).", since, fault, fault_time);
}
