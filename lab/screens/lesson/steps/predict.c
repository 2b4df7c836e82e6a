/* Where people give their guess: a field each, or the parts that they may mark. */
#include "lab/app/figures.h"
#include "lab/course/lesson/run.h"
#include "lab/screens/lesson/flow/flow.h"
#include "lab/screens/lesson/steps/guesses.h"
#include "lab/screens/lesson/words.h"
#include "lab/app/view/draw.h"

#define TYPED_CELLS 16

/* Not locked yet: as it was typed, for all to see; what is locked is shown when all are. */
static int draw_typed(const struct model *model, struct canvas *canvas, int row, int column,
                      uint32_t person)
{
    const struct field *field = &flow_of(model)->guesses[flow_of(model)->question][person].field;
    return canvas_write(canvas, row, column, column + TYPED_CELLS, STYLE_DIM,
                        field->used ? field->text : "-");
}

void guesses_people_draw(const struct model *model, struct canvas *canvas, int row)
{
    const struct flow *flow = flow_of(model);
    int column = MARGIN + 2;
    for (uint32_t i = 0; i < flow->people; i++) {
        const struct guess *guess = &flow->guesses[flow->question][i];
        bool mine = i == flow->person && model->asking == FIELD_GUESS;
        column = canvas_write(canvas, row, column, 0, STYLE_STRONG, person_name(model, i)) + 2;
        if (guess->locked) {
            column =
                canvas_write(canvas, row, column, 0, STYLE_SAFE, model_say(model, WORD_LOCKED)) + 4;
        } else if (mine) {
            char understood[120];
            struct text read = TEXT(understood);
            if (flow_on_map(model)) {
                column = canvas_write(canvas, row, column, 0, STYLE_STRONG,
                                      guess->field.used ? guess->field.text : "-") +
                         4;
                continue;
            }
            canvas_write(canvas, row, column, 0, STYLE_ACTION, ">");
            draw_field(canvas, row, column + 2, &guess->field);
            column = canvas->cursor_column + 2;
            if (flow_understood(model, flow->question, i, &read))
                column = canvas_print(canvas, row, column, 0, STYLE_STRONG, "= %s", understood);
            column += 4;
        } else {
            column = draw_typed(model, canvas, row, column, i) + 4;
        }
    }
}

/* What may be marked, one a row, with its digit; the map above shows where it stands. */
int draw_choice_of_marks(const struct model *model, struct canvas *canvas, int row, int end)
{
    const struct flow *flow = flow_of(model);
    const struct guess *guess = &flow->guesses[flow->question][flow->person];
    const char *names[LESSON_MARKS];
    unsigned count = flow_marks(model, flow->question, names);
    int rows = (int)(count + 1) / 2;
    int64_t bits = 0;
    lesson_marks_read(guess->field.text, names, count, &bits);
    for (unsigned i = 0; i < count; i++) {
        int at = row + (int)i % rows, column = (int)i < rows ? MARGIN + 2 : RIGHT_COLUMN;
        bool marked = (bits >> i & 1) != 0 && !guess->locked;
        if (at >= end)
            continue;
        if (i == flow->mark && model->asking == FIELD_GUESS)
            canvas_write(canvas, at, column - 2, 0, STYLE_ACTION, ">");
        canvas_print(canvas, at, column, 0, STYLE_ACTION, i < 9 ? "%u" : " ", i + 1);
        canvas_write(canvas, at, column + 2, column + 22, marked ? STYLE_STRONG : STYLE_PLAIN,
                     names[i]);
        if (marked)
            canvas_print(canvas, at, column + 23, 0, STYLE_RISK, "[%s]",
                         model_say(model, WORD_MARKED));
        canvas_spot(canvas, at, column, 1, 22, spot_part(names[i]));
    }
    return rows < end - row ? rows : end - row;
}
