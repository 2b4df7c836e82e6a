/* The clock of a meeting, in the rule below the title: it says how late it is, and what to leave
 * out. */
#include "lab/app/view/draw.h"

#include <stdio.h>

#include "lab/screens/lesson/meeting/meeting.h"
#include "lab/screens/lesson/words.h"

void draw_minutes(struct text *to, uint64_t time_ms)
{
    text_add_u64(to, time_ms / MINUTE_MS);
    text_add_char(to, ':');
    text_add_padded(to, time_ms % MINUTE_MS / 1000, 2);
}

static int draw_part(struct canvas *canvas, int column, enum style style, const char *words)
{
    column = canvas_write(canvas, 1, column, 0, STYLE_DIM, " ");
    column = canvas_write(canvas, 1, column, 0, style, words);
    return canvas_write(canvas, 1, column, 0, STYLE_DIM, " ") + 1;
}

static const char *minutes_of(uint64_t time_ms, char to[static 24])
{
    struct text text = {.at = to, .bytes = 24};
    text_clear(&text);
    draw_minutes(&text, time_ms);
    return to;
}

/* {0} how late the question is, {1} the last question, {2} when the meeting ends. */
static void add_advice(const struct model *model, const struct meeting_clock *clock,
                       struct text *to)
{
    static const struct words advice[] = {
        [ADVICE_NONE] = {{"", ""}},
        [ADVICE_STILL_FITS] = {{"{0} late, but it still fits", "{0} 늦었지만 아직 괜찮습니다"}},
        [ADVICE_NO_SECOND] = {{"late: skip second guesses (Esc)",
                               "두 번째 예측은 건너뛰세요 (Esc)"}},
        [ADVICE_FEWER] = {{"stop after question {1}: ends {2}", "질문 {1}까지만 하면 {2}에 끝"}},
        [ADVICE_RUSH] = {{"late: Enter runs to the end", "Enter로 끝까지 돌리세요"}},
        [ADVICE_FIRST_PAGE] = {{"late: read one page, then ]", "첫 쪽만 읽고 ]를 누르세요"}},
        [ADVICE_ALOUD] = {{"late: just say them aloud", "문장은 말로만 하세요"}}};
    char late[24], last[12], end[24];
    snprintf(last, sizeof last, "%u", clock->last);
    text_clear(to);
    text_add_template(to, model_say(model, &advice[clock->advice]),
                      (const char *const[4]){minutes_of(clock->late_ms, late), last,
                                             minutes_of(clock->end_ms, end)});
}

/* The total and the advice always have their room; then the question, then its phase. */
void draw_meeting_clock(const struct model *model, struct canvas *canvas)
{
    struct meeting_clock clock;
    char which[40], question[80], phase[80], total[80], advice[120], time[24];
    if (!meeting_of(model)->on)
        return;
    meeting_clock(model, &clock);
    snprintf(which, sizeof which, model_say(model, WORD_QUESTION_OF), meeting_of(model)->at + 1,
             meeting_of(model)->lesson_count);
    snprintf(question, sizeof question, "%s: %s", which, minutes_of(clock.question_ms, time));
    snprintf(phase, sizeof phase, model_say(model, WORD_UNTIL),
             model_say(model, WORDS_OF_PHASE + clock.phase), minutes_of(clock.phase_end_ms, time));
    snprintf(total, sizeof total, "%s %s/%u:00", model_say(model, WORD_IN_ALL),
             minutes_of(clock.meeting_ms, time), MEETING_MINUTES);
    struct text said = TEXT(advice);
    add_advice(model, &clock, &said);
    int room = canvas->columns - MARGIN - canvas_width(total) - canvas_width(advice) - 5;
    int column = MARGIN;
    if (canvas_width(which) + 3 <= room)
        column = draw_part(canvas, column, STYLE_PLAIN,
                           canvas_width(question) + 3 <= room ? question : which);
    if (canvas_width(question) + canvas_width(phase) + 6 <= room)
        column = draw_part(canvas, column, STYLE_STRONG, phase);
    column = draw_part(canvas, column, STYLE_PLAIN, total);
    if (advice[0])
        draw_part(canvas, column, clock.advice == ADVICE_STILL_FITS ? STYLE_DIM : STYLE_RISK,
                  advice);
}
