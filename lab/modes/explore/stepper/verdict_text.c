/* Describes a search's verdict, what it tested and what it left out. */
#include <inttypes.h>
#include <string.h>

#include "lab/base/words/markdown.h"
#include "lab/modes/explore/stepper/stepper.h"

const char *stepper_get_verdict_label(const struct order_counts *counts, enum language language)
{
    return counts->needs_only_retry
               ? tr(language, "data is safe, needs a retry", "데이터 안전, 재시도 필요")
               : verdict_get_label(counts->verdict, language);
}

void stepper_append_warning(struct text *to, const struct race_scope *scope, enum language language)
{
    text_printf(to, tr(language, "In %s, ", "%s "), scope->warned_route);
    error_add(to, &scope->warning, language);
    text_add(to, ".");
}

void stepper_append_screen_note(struct text *to, const struct explore *explore,
                                enum language language)
{
    const struct order_row *row = stepper_find_row(explore, stepper_get_selected_row(explore));
    if (!order_row_has_verdict(row))
        return;
    const struct race_scope *scope = &row->counts.scope;
    if (row->counts.verdict == RACE_INCONCLUSIVE)
        verdict_append_gap(to, scope, verdict_find_first_gap(scope), language);
    else if (scope->warning.id)
        stepper_append_warning(to, scope, language);
    else if (row->counts.verdict == RACE_SAFE && scope->has_unreached_write)
        verdict_append_unreached_lines(to, scope, language);
}

static void append_verdict_reasons(struct text *to, const struct order_counts *counts,
                                   enum language language)
{
    if (counts->verdict == RACE_SAFE)
        text_add(to, tr(language, " Every order of these two requests keeps the invariant.",
                        " 두 요청의 모든 실행 순서에서 불변 조건이 지켜집니다."));
    if (counts->verdict == RACE_SAFE && counts->scope.has_excused_order)
        text_add(to,
                 tr(language,
                    " The exception is a request that does not get its lock and changes nothing.",
                    " 락을 얻지 못해 아무것도 바꾸지 않고 끝난 요청은 예외로 봅니다."));
    if (counts->violations)
        text_add(to, tr(language, " The invariant can break.", " 불변 조건이 깨질 수 있습니다."));
    if (counts->needs_only_retry)
        text_add(to, tr(language,
                        " The database ends a deadlock by rolling one request back, and every "
                        "order keeps the invariant.",
                        " 데드락이 나면 데이터베이스가 한 요청을 롤백하며, 모든 순서에서 불변 "
                        "조건이 지켜집니다."));
    else if (counts->scope.has_violating_deadlock)
        text_add(to,
                 tr(language, " A deadlock can occur, and the invariant does not hold afterward.",
                    " 데드락이 생길 수 있고, 그러면 불변 조건이 지켜지지 않습니다."));
    else if (counts->deadlocks)
        text_add(to, tr(language, " A deadlock can occur.", " 데드락이 생길 수 있습니다."));
    if (counts->needs_only_retry && !counts->scope.has_failed_victim)
        text_add(to, tr(language, " This code already handles the rollback.",
                        " 이 코드는 롤백을 이미 처리합니다."));
    if (counts->verdict == RACE_SAFE || counts->needs_only_retry)
        verdict_append_unreached_lines(to, &counts->scope, language);
    if (counts->verdict == RACE_SAFE && counts->scope.has_untested_deadline)
        text_add(to, tr(language, " This assumes that time passes only through the file's actions.",
                        " 파일에 적힌 동작으로만 시간이 흐른다고 가정한 결과입니다."));
    else if ((counts->verdict == RACE_SAFE || counts->needs_only_retry) &&
             counts->scope.has_untested_ttl)
        text_add(to, tr(language, " This assumes that no request stalls until a key expires.",
                        " 키가 만료될 때까지 멈추는 요청은 없다고 가정한 결과입니다."));
    for (enum race_gap_kind kind = 0; kind < RACE_GAP_KINDS; kind++) {
        if (counts->verdict != RACE_INCONCLUSIVE || !counts->scope.gaps[kind].is_found)
            continue;
        text_add(to, " ");
        verdict_append_gap(to, &counts->scope, kind, language);
    }
}

static void append_tested_requests(struct text *to, const struct race_scope *scope,
                                   enum language language)
{
    for (int side = 0; side < RACE_SIDES; side++) {
        const struct race_subject *subject = &scope->subjects[side];
        if (!subject->user && !subject->row_count)
            continue;
        text_printf(to, "%s%c (", to->used ? ", " : tr(language, "Tested: ", "검사한 요청: "),
                    'A' + side);
        if (subject->user)
            text_printf(to, "user %" PRIu64, subject->user);
        for (int i = 0; i < subject->row_count; i++)
            text_printf(to, "%s%s #%" PRId64, i || subject->user ? ", " : "",
                        subject->rows[i].table, subject->rows[i].key);
        text_add(to, subject->has_more_rows ? ", ...)" : ")");
    }
}

static void append_verdict_line(struct text *to, const char *line, bool is_markdown)
{
    if (!line[0])
        return;
    if (is_markdown) {
        text_add(to, "- ");
        markdown_escape(to, line, MARKDOWN_BLOCK);
    } else {
        text_add(to, line);
    }
    text_add(to, "\n");
}

void stepper_append_verdicts(struct text *to, const struct explore *explore, bool is_markdown,
                             enum language language)
{
    int rows[STEPPER_ROWS], count = stepper_list_rows(explore, rows);
    const struct order_row *selected = stepper_find_row(explore, stepper_get_selected_row(explore));
    char line[EXPLORE_TEXT_BYTES] = "";
    if (order_row_has_verdict(selected))
        append_tested_requests(&TEXT(line), &selected->counts.scope, language);
    append_verdict_line(to, line, is_markdown);
    for (int i = 0; i < count; i++) {
        const struct order_row *row = stepper_find_row(explore, rows[i]);
        if (!order_row_has_verdict(row))
            continue;
        struct text text = TEXT_CLEARED(line);
        text_add(&text, tr(language, "Verdict", "판정"));
        if (count > 1) {
            char label[EXPLORE_LABEL_BYTES] = "";
            stepper_append_row_label(&TEXT(label), explore, rows[i], language);
            text_add(&text, tr(language, " (", "("));
            lesson_plain(&text, label, label + strlen(label));
            text_add(&text, ")");
        }
        text_printf(&text, ": %s.", stepper_get_verdict_label(&row->counts, language));
        append_verdict_reasons(&text, &row->counts, language);
        append_verdict_line(to, line, is_markdown);
        if (!row->counts.scope.warning.id)
            continue;
        text = TEXT_CLEARED(line);
        text_add(&text, tr(language, "Warning: ", "경고: "));
        stepper_append_warning(&text, &row->counts.scope, language);
        append_verdict_line(to, line, is_markdown);
    }
}
