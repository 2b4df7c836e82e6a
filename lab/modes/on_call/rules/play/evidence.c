/* See evidence.h. */
#include "lab/modes/on_call/rules/play/evidence.h"

#include <assert.h>
#include <string.h>

static const struct {
    enum incident_tone tone;
    struct words format; /* It may have a %u for the finding's `percent`. */
} evidence_labels[] = {
    [LABEL_NOT_CHECKED] = {INCIDENT_TONE_UNKNOWN, {{"not checked", "확인 전"}}},
    [LABEL_HOST_UP] = {INCIDENT_TONE_NORMAL, {{"host is up", "접속 가능"}}},
    [LABEL_HOST_DOWN] = {INCIDENT_TONE_BAD, {{"down", "다운"}}},
    [LABEL_RUNNING] = {INCIDENT_TONE_NORMAL, {{"running", "실행 중"}}},
    [LABEL_STARTED] = {INCIDENT_TONE_NORMAL, {{"started", "시작함"}}},
    [LABEL_NOT_LISTENING] = {INCIDENT_TONE_WARNING, {{"not ready", "준비 안 됨"}}},
    [LABEL_RESTARTING] = {INCIDENT_TONE_BAD, {{"restarting", "재시작 대기"}}},
    [LABEL_STOPPED] = {INCIDENT_TONE_BAD, {{"stopped", "중지됨"}}},
    [LABEL_RESPONDS] = {INCIDENT_TONE_NORMAL, {{"responds", "응답함"}}},
    [LABEL_REFUSES] = {INCIDENT_TONE_BAD, {{"port closed", "포트 닫힘"}}},
    [LABEL_NO_REPLY] = {INCIDENT_TONE_BAD, {{"no reply", "응답 없음"}}},
    [LABEL_NO_ERRORS] = {INCIDENT_TONE_NORMAL, {{"no new errors", "새 에러 없음"}}},
    [LABEL_HAS_WARNINGS] = {INCIDENT_TONE_WARNING, {{"has warnings", "경고 로그"}}},
    [LABEL_HAS_ERRORS] = {INCIDENT_TONE_WARNING, {{"has errors", "에러 로그"}}},
    [LABEL_DISK] = {INCIDENT_TONE_NORMAL, {{"disk %u%% used", "디스크 %u%%"}}},
    [LABEL_DISK_HIGH] = {INCIDENT_TONE_WARNING, {{"disk %u%% used", "디스크 %u%%"}}},
    [LABEL_WAS_KILLED] = {INCIDENT_TONE_BAD, {{"OOM kill", "OOM 강제 종료"}}}};

/* Returns the program's entry or the first free one, or else EVIDENCE_PROGRAMS_MAX. */
static size_t evidence_find_index(const struct evidence *evidence, uint32_t id)
{
    size_t index = 0;
    while (index < EVIDENCE_PROGRAMS_MAX && evidence->programs[index].id &&
           evidence->programs[index].id != id)
        index++;
    return index;
}

const struct evidence_program *evidence_get(const struct evidence *evidence, uint32_t id)
{
    static const struct evidence_program unknown;
    const size_t index = evidence_find_index(evidence, id);
    if (index == EVIDENCE_PROGRAMS_MAX)
        return &unknown;
    return &evidence->programs[index];
}

struct evidence_program *evidence_need(struct evidence *evidence, uint32_t id)
{
    const size_t index = evidence_find_index(evidence, id);
    assert(id != 0);
    if (index == EVIDENCE_PROGRAMS_MAX)
        return NULL;

    evidence->programs[index].id = id;
    return &evidence->programs[index];
}

void evidence_forget_findings(struct evidence *evidence, const struct world *world,
                              uint32_t machine)
{
    for (size_t i = 0; i < EVIDENCE_PROGRAMS_MAX && evidence->programs[i].id; i++)
        if (!machine || component_at(world, evidence->programs[i].id)->machine == machine)
            evidence->programs[i].finding = (struct evidence_finding){0};
}

bool evidence_has_seen(const struct evidence *evidence, uint32_t id, enum evidence_kind kind)
{
    return evidence_get(evidence, id)->seen_kinds >> kind & 1;
}

enum incident_tone evidence_get_tone(enum evidence_label label)
{
    return evidence_labels[label].tone;
}

enum incident_tone evidence_append_finding(struct text *to, const struct evidence *evidence,
                                           uint32_t id, enum language language)
{
    const struct evidence_finding *finding = &evidence_get(evidence, id)->finding;
    text_printf(to, evidence_labels[finding->label].format.in[language], finding->percent);
    return evidence_get_tone(finding->label);
}

void evidence_append_probed_host(struct text *to, const char *argument)
{
    const char *scheme_end = strstr(argument, "://");
    if (scheme_end)
        argument = scheme_end + strlen("://");
    text_add_bytes(to, argument, strcspn(argument, ":/"));
}
