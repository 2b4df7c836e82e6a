/* The table of single points of failure, for people. */
#include "lab/output/report/spof.h"

#include "sim/engine/text_table.h"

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
static void taken_out_add(struct text *text, const struct spof_part *part, uint64_t failed,
                          enum language language)
{
    text_add(text, tr(language, "out after ", ""));
    seconds_add(text, part->out_after_ns);
    text_printf(text, tr(language, ", requests failed: %s", " 뒤 빠지고, 실패한 요청 %s건"),
                GROUPED(failed));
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

static const char *uncalled_words(enum spof_use use, enum language language)
{
    if (use == SPOF_CALLED_AT_START)
        return tr(language, "called only when others start", "다른 부품이 시작할 때만 호출합니다");
    if (use == SPOF_BEHIND_QUEUE)
        return tr(language, "behind a queue: no client waits for it",
                  "큐 뒤에 있어 클라이언트는 기다리지 않습니다");
    if (use == SPOF_COPY_NOT_CALLED)
        return tr(language, "a copy: not called here", "복제본이고, 요청이 오지 않습니다");
    return tr(language, "not called here", "여기서는 요청이 오지 않습니다");
}

static void survived_add(struct text *text, const struct spof *spof, const struct spof_part *part,
                         enum language language)
{
    uint64_t failed = part->refused + part->timed_out;
    if (part->cut_off) {
        clients_add(text, spof, part->cut_off);
        bool several = (part->cut_off & (part->cut_off - 1)) != 0;
        text_add(text,
                 tr(language, several ? " get no answer any more" : " gets no answer any more",
                    ": 더는 응답을 받지 못합니다"));
    } else if (part->calls_failed) { /* servers answer, but their calls to this part fail */
        text_printf(text,
                    tr(language, "answered, but servers' calls fail: %s",
                       "응답은 오지만 서버의 호출이 실패: %s건"),
                    GROUPED(part->calls_failed));
    } else if (part->recovered_after_ns == 0 && part->out_after_ns != TIME_NEVER) {
        taken_out_add(text, part, failed, language);
    } else if (part->recovered_after_ns == 0 && failed == 0) {
        text_add(text, part->use != SPOF_CALLED
                           ? uncalled_words(part->use, language)
                           : tr(language, "nobody noticed", "아무도 몰랐습니다"));
    } else if (part->recovered_after_ns == 0) {
        text_printf(text,
                    tr(language, "the others go on; requests failed: %s",
                       "나머지는 답을 받고, 실패한 요청 %s건"),
                    GROUPED(failed));
    } else if (part->recovered_after_ns == TIME_NEVER) {
        text_add(text, tr(language, "unsteady to the end", "끝까지 흔들렸습니다"));
    } else {
        text_add(text, tr(language, "answers were back after ", "답이 돌아오기까지 "));
        seconds_add(text, part->recovered_after_ns);
    }
}

/* {0} the other, {1} how many. */
static const char *reason_of(const struct spof_part *part, enum language language)
{
    switch (part->reason) {
    case SPOF_ASKED_ALONE:
        return tr(language, "{0}: no other address", "{0}: 연결할 곳이 여기뿐입니다");
    case SPOF_NO_SUCCESSOR:
        return tr(language, "nobody promotes its copy {0}", "사본 {0}: 승격할 심판이 없습니다");
    case SPOF_STANDS_ON:
        return tr(language, "{1} parts stand on it", "그 위에 부품 {1}개가 함께 있습니다");
    case SPOF_ONLY_WAY:
        return tr(language, "there is no other way", "다른 길이 없습니다");
    case SPOF_BUS:
        return tr(language, "without it {0} brings no message to a room",
                  "{0}: 이것 없이는 방에 메시지가 가지 않습니다");
    default:
        return tr(language, "who calls it cannot answer without it",
                  "부르는 쪽이 이것 없이 답하지 못합니다");
    }
}

void spof_why(struct text *text, const struct spof *spof, const struct spof_part *part,
              enum language language)
{
    char number[24];
    text_add_u64(&TEXT(number), part->residents);
    const char *const arguments[4] = {part->other, number, NULL, NULL};
    if (spof->client_count == 0)
        text_add(text, uncalled_words(SPOF_NOT_CALLED, language));
    else if (part->spof)
        text_add_template(text, reason_of(part, language), arguments);
    else
        survived_add(text, spof, part, language);
}

void spof_sum(struct text *text, const struct spof *spof, enum language language)
{
    if (spof->spofs) {
        text_printf(text, tr(language, "SPOF %u", "SPOF %u개"), spof->spofs);
        for (uint32_t i = 0, named = 0; i < spof->count; i++)
            if (spof->parts[i].spof)
                text_printf(text, "%s%s", named++ ? ", " : ": ", spof->parts[i].name);
    } else if (spof->client_count == 0) {
        text_add(
            text,
            tr(language,
               "There is no client, so nothing can fail; add one, or use import --with-client",
               "클라이언트가 없어 알 수 없습니다. 하나 추가하거나 import --with-client를 쓰세요"));
    } else if (spof->cut_off) {
        text_add(text, tr(language, "No part stops it all, but one alone cuts off ",
                          "전체를 멈추는 부품은 없지만, 부품 하나로 끊기는 클라이언트: "));
        clients_add(text, spof, spof->cut_off);
    } else {
        text_add(text,
                 tr(language, "No part stops it all", "혼자서 전체를 멈추는 부품은 없습니다"));
    }
}

void spof_warning(struct text *text, const struct spof *spof, enum language language)
{
    if (!spof->faults)
        return;
    text_add(text, tr(language, "Careful: the run has its own faults while this is counted (",
                      "주의: 재는 동안 이 세계의 장애도 일어납니다 ("));
    clock_add(text, spof->first_fault_ns, 1);
    text_printf(text, " %s", spof->first_fault);
    if (spof->faults > 1)
        text_printf(text, tr(language, ", +%u", " 외 %u개"), spof->faults - 1);
    text_add(text, ")");
}

/* --- the table -------------------------------------------------------------------------------- */

static void append_share(struct text_table *table, uint64_t share)
{
    if (share == SPOF_UNKNOWN)
        text_add_char(text_table_cell(table), '-');
    else
        percent_add(text_table_cell(table), share);
}

/* A single client gets no column, because it would repeat the total. */
static uint32_t client_columns(const struct spof *spof)
{
    return spof->client_count > 1 ? spof->client_count : 0;
}

static void append_rows(struct text_table *table, const void *user)
{
    const struct spof *spof = user;
    enum language language = table->language;
    text_add(text_table_cell(table), tr(language, "part", "부품"));
    text_add(text_table_cell(table), "SPOF");
    text_add(text_table_cell(table), tr(language, "answered", "가용성"));
    for (uint32_t i = 0; i < client_columns(spof); i++)
        text_add(text_table_cell(table), spof->clients[i]);
    text_table_heading(table, tr(language, "lost\tunreachable\twhy", "유실\t응답 없음\t무슨 일이"));
    for (const struct spof_part *part = spof->parts; part < spof->parts + spof->count; part++) {
        text_add(text_table_cell(table), part->name);
        text_add(text_table_cell(table), part->spof ? "SPOF" : "-");
        append_share(table, part->availability);
        for (uint32_t i = 0; i < client_columns(spof); i++)
            append_share(table, part->answered[i]);
        text_add_grouped(text_table_cell(table), (uint64_t)part->acked_lost);
        text_add_grouped(text_table_cell(table), (uint64_t)part->unreachable);
        spof_why(text_table_cell(table), spof, part, language);
        text_table_end_row(table);
    }
}

void spof_report(const struct spof *spof, struct text *text, enum language language)
{
    struct text_table table = text_table_begin(text, language);
    TEXT_TABLE_COLUMNS(&table, {.width = 15, .fit = true}, {.width = 5}, {.width = 8, .fit = true});
    table.columns[4 + client_columns(spof)].width = 11; /* The title is "unreachable". */
    text_table_fit(&table, append_rows, spof);
    append_rows(&table, spof);
    spof_sum(text, spof, language);
    text_add(text, tr(language, "\neach part taken away at ", "\n각 부품을 "));
    clock_add(text, spof->taken_ns, 1);
    text_add(text, tr(language, "; counted ", "에 빼고, "));
    seconds_add(text, spof->settle_ns);
    text_add(text, tr(language, " later for 30 s. With nothing taken away ",
                      " 뒤부터 30 s 동안 셌습니다. 아무것도 빼지 않으면 "));
    percent_add(text, spof->untouched);
    text_add(text, tr(language, ".\n", "입니다.\n"));
    spof_warning(text, spof, language);
    text_add(text, spof->faults ? "\n" : "");
    text_table_end(&table);
}
