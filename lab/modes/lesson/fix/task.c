/* Formats the task of the Fix step: its goal sentence, and the facts and hints that `h` shows. */
#include <string.h>

#include "lab/modes/lesson/fix/fix.h"
#include "lab/modes/lesson/flow/prose_words.h"

/* Fills `prose` with the paragraphs of the Fix step, and returns the length of their first
 * sentence. */
static size_t format_task_prose(char prose[PROSE_BYTES], const struct model *model)
{
    char written[PROSE_BYTES] = "";
    lesson_facts(&TEXT(written), flow_text(model), STEP_VARY, 0);
    prose_format(&(struct text){prose, PROSE_BYTES, 0, false}, model,
                 written[0] ? written
                            : tr(model->language, "Find a change that meets every goal.",
                                 "모든 목표를 달성하는 대응책을 찾아보세요."));
    return lesson_sentence_length(prose);
}

void fix_add_goal(struct text *out, const struct model *model)
{
    char prose[PROSE_BYTES] = "";
    size_t length = format_task_prose(prose, model);
    text_printf(out, "%.*s", (int)length, prose);
}

const char *fix_hint(const struct model *model, uint32_t index)
{
    const struct lesson_text *text = flow_text(model);
    for (uint32_t i = 0; i < text->block_count[STEP_VARY]; i++)
        if (text->blocks[STEP_VARY][i].kind == BLOCK_HINT && index-- == 0)
            return text->blocks[STEP_VARY][i].words;
    return NULL;
}

void fix_add_hints(struct text *out, const struct model *model)
{
    const struct fix *fix = fix_of(model);
    enum language language = model->language;
    char prose[PROSE_BYTES] = "";
    const char *facts = prose + format_task_prose(prose, model);
    facts += strspn(facts, " \n");
    text_printf(out, "%s%s", facts, facts[0] ? "\n" : "");
    for (uint32_t i = 0; i < fix->hints_shown && fix_hint(model, i); i++) {
        prose_format(out, model, fix_hint(model, i));
        text_add(out, "\n");
    }
    text_add(out, fix_hint(model, fix->hints_shown)
                      ? tr(language, UI_MUTED("Press ") UI_YOU("h") UI_MUTED(" for another hint."),
                           UI_YOU("h") UI_MUTED(" 키를 누르면 다음 힌트가 나옵니다."))
                      : tr(language, UI_MUTED("Press ") UI_YOU("h") UI_MUTED(" to see a solution."),
                           UI_YOU("h") UI_MUTED(" 키를 누르면 모범 답안을 실행합니다.")));
}

void fix_draw_scrolling_text(const struct model *model, struct canvas *canvas, struct rect area,
                             const char *text)
{
    int lines = ui_paragraph_rows(area.columns, text);
    bool scrolls = lines > area.rows && area.rows > 1;
    area.rows -= scrolls;
    int first = ui_max(0, ui_min((int)model->scroll, lines - area.rows));
    ui_paragraph(canvas, area, first, STYLE_TEXT, text);
    canvas_scrolls(canvas, lines, area.rows);
    if (!scrolls)
        return;
    bool at_end = first + area.rows >= lines;
    const char *key = at_end ? "PgUp" : "PgDn";
    int end = ui_printf(canvas, area.row + area.rows, area.column, 0, STYLE_MUTED,
                        UI_YOU("%s") " %s", canvas->phone ? (at_end ? "↑" : "↓") : key,
                        at_end ? tr(model->language, "back", "앞으로")
                               : tr(model->language, "more", "더 보기"));
    canvas_spot(canvas, area.row + area.rows, area.column, 1, end - area.column, spot_key(key));
}
