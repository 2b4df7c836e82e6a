/* The table of single points of failure, for people. */
#include "lab/output/report/spof.h"

#include <string.h>

#define NAME_CELLS  16
#define SHARE_CELLS 9
#define TELL_CELLS  12

static void pad(struct text *text, size_t at, size_t cells)
{
    do
        text_add_char(text, ' ');
    while (text->used - at < cells);
}

static void percent_add(struct text *text, uint64_t percent)
{
    text_add_decimal(text, (int64_t)(percent / 100), 1);
    text_add(text, " %");
}

/* "4.3 s": to a tenth, as it was looked at. */
static void seconds_add(struct text *text, uint64_t duration_ns)
{
    text_add_fixed(text, (int64_t)(duration_ns / (100 * MS_NS)), 1);
    text_add(text, " s");
}

/* "out after 5.5 s, requests failed: 1" */
static void taken_out_add(struct text *text, const struct spof_part *part, uint64_t failed, bool ko)
{
    text_add(text, ko ? "" : "out after ");
    seconds_add(text, part->out_after_ns);
    text_add(text, ko ? " 뒤 빠지고, 실패한 요청 " : ", requests failed: ");
    text_add_grouped(text, failed);
    text_add(text, ko ? "건" : "");
}

/* "batch, orders" */
static void clients_add(struct text *text, const struct spof *spof, uint32_t which)
{
    size_t before = text->used;
    for (uint32_t i = 0; i < spof->client_count; i++) {
        if (!(which & 1u << i))
            continue;
        text_add(text, text->used > before ? ", " : "");
        text_add(text, spof->clients[i]);
    }
}

static const char *uncalled_words(enum spof_use use, bool ko)
{
    if (use == SPOF_CALLED_AT_START)
        return ko ? "다른 부품이 시작할 때만 호출합니다" : "called only when others start";
    if (use == SPOF_BEHIND_QUEUE)
        return ko ? "큐 뒤에 있어 클라이언트는 기다리지 않습니다"
                  : "behind a queue: no client waits for it";
    if (use == SPOF_COPY_NOT_CALLED)
        return ko ? "복제본이고, 요청이 오지 않습니다" : "a copy: not called here";
    return ko ? "여기서는 요청이 오지 않습니다" : "not called here";
}

static void survived_add(struct text *text, const struct spof *spof, const struct spof_part *part,
                         bool ko)
{
    uint64_t failed = part->refused + part->timed_out;
    if (part->cut_off) {
        clients_add(text, spof, part->cut_off);
        bool several = (part->cut_off & (part->cut_off - 1)) != 0;
        text_add(text, ko        ? ": 더는 응답을 받지 못합니다"
                       : several ? " get no answer any more"
                                 : " gets no answer any more");
    } else if (part->calls_failed) { /* servers answer, but their calls to this part fail */
        text_add(text,
                 ko ? "응답은 오지만 서버의 호출이 실패: " : "answered, but servers' calls fail: ");
        text_add_grouped(text, part->calls_failed);
        text_add(text, ko ? "건" : "");
    } else if (part->recovered_after_ns == 0 && part->out_after_ns != TIME_NEVER) {
        taken_out_add(text, part, failed, ko);
    } else if (part->recovered_after_ns == 0 && failed == 0) {
        text_add(text, part->use != SPOF_CALLED ? uncalled_words(part->use, ko)
                       : ko                     ? "아무도 몰랐습니다"
                                                : "nobody noticed");
    } else if (part->recovered_after_ns == 0) {
        text_add(text,
                 ko ? "나머지는 답을 받고, 실패한 요청 " : "the others go on; requests failed: ");
        text_add_grouped(text, failed);
        text_add(text, ko ? "건" : "");
    } else if (part->recovered_after_ns == TIME_NEVER) {
        text_add(text, ko ? "끝까지 흔들렸습니다" : "unsteady to the end");
    } else {
        text_add(text, ko ? "답이 돌아오기까지 " : "answers were back after ");
        seconds_add(text, part->recovered_after_ns);
    }
}

/* {0} the other, {1} how many. */
static const char *reason_of(const struct spof_part *part, bool ko)
{
    switch (part->reason) {
    case SPOF_ASKED_ALONE:
        return ko ? "{0}: 연결할 곳이 여기뿐입니다" : "{0}: no other address";
    case SPOF_NO_SUCCESSOR:
        return ko ? "사본 {0}: 승격할 심판이 없습니다" : "nobody promotes its copy {0}";
    case SPOF_STANDS_ON:
        return ko ? "그 위에 부품 {1}개가 함께 있습니다" : "{1} parts stand on it";
    case SPOF_ONLY_WAY:
        return ko ? "다른 길이 없습니다" : "there is no other way";
    case SPOF_BUS:
        return ko ? "{0}: 이것 없이는 방에 메시지가 가지 않습니다"
                  : "without it {0} brings no message to a room";
    default:
        return ko ? "부르는 쪽이 이것 없이 답하지 못합니다"
                  : "who calls it cannot answer without it";
    }
}

void spof_why(struct text *text, const struct spof *spof, const struct spof_part *part,
              enum language language)
{
    bool ko = language == LANGUAGE_KO;
    char number[24];
    struct text residents = TEXT(number);
    text_clear(&residents);
    text_add_u64(&residents, part->residents);
    const char *const arguments[4] = {part->other, number, NULL, NULL};
    if (spof->client_count == 0)
        text_add(text, uncalled_words(SPOF_NOT_CALLED, ko));
    else if (part->spof)
        text_add_template(text, reason_of(part, ko), arguments);
    else
        survived_add(text, spof, part, ko);
}

void spof_sum(struct text *text, const struct spof *spof, enum language language)
{
    bool ko = language == LANGUAGE_KO;
    if (spof->spofs) {
        text_add(text, "SPOF ");
        text_add_u64(text, spof->spofs);
        text_add(text, ko ? "개" : "");
        for (uint32_t i = 0, named = 0; i < spof->count; i++) {
            if (!spof->parts[i].spof)
                continue;
            text_add(text, named++ ? ", " : ": ");
            text_add(text, spof->parts[i].name);
        }
    } else if (spof->client_count == 0) {
        text_add(
            text,
            ko ? "클라이언트가 없어 알 수 없습니다. 하나 추가하거나 import --with-client를 쓰세요"
               : "There is no client, so nothing can fail; add one, or use import --with-client");
    } else if (spof->cut_off) {
        text_add(text, ko ? "전체를 멈추는 부품은 없지만, 부품 하나로 끊기는 클라이언트: "
                          : "No part stops it all, but one alone cuts off ");
        clients_add(text, spof, spof->cut_off);
    } else {
        text_add(text, ko ? "혼자서 전체를 멈추는 부품은 없습니다" : "No part stops it all");
    }
}

void spof_warning(struct text *text, const struct spof *spof, enum language language)
{
    bool ko = language == LANGUAGE_KO;
    if (!spof->faults)
        return;
    text_add(text, ko ? "주의: 재는 동안 이 세계의 장애도 일어납니다 ("
                      : "Careful: the run has its own faults while this is counted (");
    clock_add(text, spof->first_fault_ns, 1);
    text_add_char(text, ' ');
    text_add(text, spof->first_fault);
    if (spof->faults > 1) {
        text_add(text, ko ? " 외 " : ", +");
        text_add_u64(text, spof->faults - 1);
        text_add(text, ko ? "개" : "");
    }
    text_add(text, ")");
}

/* --- the table -------------------------------------------------------------------------------- */

/* A column is as wide as its longest name needs. */
static size_t cells_for(const char *name, size_t least)
{
    return strlen(name) < least ? least : strlen(name) + 1;
}

static size_t name_cells(const struct spof *spof)
{
    size_t cells = NAME_CELLS;
    for (uint32_t i = 0; i < spof->count; i++)
        cells = cells_for(spof->parts[i].name, cells);
    return cells;
}

static void share_add(struct text *text, uint64_t share, size_t cells)
{
    size_t at = text->used;
    if (share == SPOF_UNKNOWN)
        text_add_char(text, '-');
    else
        percent_add(text, share);
    pad(text, at, cells);
}

static void number_add(struct text *text, int64_t number, size_t cells)
{
    size_t at = text->used;
    text_add_grouped(text, (uint64_t)number);
    pad(text, at, cells);
}

static void part_add(struct text *text, const struct spof *spof, const struct spof_part *part,
                     size_t cells, bool ko)
{
    size_t at = text->used;
    text_add(text, part->name);
    pad(text, at, cells);
    at = text->used;
    text_add(text, part->spof ? "SPOF" : "-");
    pad(text, at, 6);
    share_add(text, part->availability, SHARE_CELLS);
    for (uint32_t i = 0; spof->client_count > 1 && i < spof->client_count; i++)
        share_add(text, part->answered[i], cells_for(spof->clients[i], SHARE_CELLS));
    number_add(text, part->acked_lost, SHARE_CELLS);
    number_add(text, part->unreachable, TELL_CELLS);
    spof_why(text, spof, part, ko ? LANGUAGE_KO : LANGUAGE_EN);
    text_add_char(text, '\n');
}

/* Each client has a column where there are several. */
static void head_add(struct text *text, const struct spof *spof, bool ko)
{
    text_add(text, ko ? "부품" : "part");
    pad(text, text->used, name_cells(spof) - 4);
    text_add(text, ko ? "SPOF  가용성   " : "SPOF  answered ");
    for (uint32_t i = 0; spof->client_count > 1 && i < spof->client_count; i++) {
        size_t at = text->used;
        text_add(text, spof->clients[i]);
        pad(text, at, cells_for(spof->clients[i], SHARE_CELLS));
    }
    text_add(text, ko ? "유실     응답 없음   무슨 일이\n" : "lost     unreachable why\n");
}

void spof_report(const struct spof *spof, struct text *text, enum language language)
{
    bool ko = language == LANGUAGE_KO;
    size_t cells = name_cells(spof);
    head_add(text, spof, ko);
    for (uint32_t i = 0; i < spof->count; i++)
        part_add(text, spof, &spof->parts[i], cells, ko);
    spof_sum(text, spof, language);
    text_add(text, ko ? "\n각 부품을 " : "\neach part taken away at ");
    clock_add(text, spof->taken_ns, 1);
    text_add(text, ko ? "에 빼고, " : "; counted ");
    seconds_add(text, spof->settle_ns);
    text_add(text, ko ? " 뒤부터 30 s 동안 셌습니다. 아무것도 빼지 않으면 "
                      : " later for 30 s. With nothing taken away ");
    percent_add(text, spof->untouched);
    text_add(text, ko ? "입니다.\n" : ".\n");
    spof_warning(text, spof, language);
    text_add(text, spof->faults ? "\n" : "");
}
