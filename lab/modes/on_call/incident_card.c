/* See incident_card.h. */
#include "lab/modes/on_call/incident_card.h"

#include "lab/modes/on_call/drill/advanced/advanced.h"

/* A phone's card has no graph, and one height for every incident so that the list stays put. */
static int incident_card_draw_narrow(const struct model *model, struct canvas *canvas,
                                     struct rect body, const struct incident_card *card)
{
    enum { TEXT_ROWS = 5, LINK_COLUMNS = 10 };
    body.rows = TEXT_ROWS + TAP_ROWS + 2;
    const struct rect inside =
        ui_frame(canvas, body, 1, &(struct ui_frame){card->title, card->tag, .border = STYLE_YOU});
    ui_paragraph(canvas, (struct rect){inside.row, inside.column, TEXT_ROWS, inside.columns}, 0,
                 STYLE_TEXT, card->text);

    const int row = inside.row + TEXT_ROWS + 1;
    const int column =
        ui_button(canvas, row, inside.column,
                  &(struct ui_button){"Enter", card->button, .primary = true, .padded = true,
                                      .columns = inside.columns - LINK_COLUMNS - 1});
    ui_button(canvas, row, column + 1,
              &(struct ui_button){"y", tr(model->language, "Link", "링크"), .padded = true,
                                  .columns = LINK_COLUMNS});
    return body.row + body.rows;
}

int incident_card_draw(const struct model *model, struct canvas *canvas, struct rect body,
                       const struct incident_card *card)
{
    if (canvas->phone)
        return incident_card_draw_narrow(model, canvas, body, card);

    int large = canvas->large, graph_columns = large ? 43 : 28,
        columns = body.columns - graph_columns - (large ? 12 : 7);
    int text_rows = ui_min(ui_paragraph_rows(columns, card->text), 8);
    body.rows = ui_max(text_rows + 1 + 4 * large, large ? 10 : 6) + 2;
    struct rect inside = ui_frame(canvas, body, 1 + 2 * large,
                                  &(struct ui_frame){card->title, card->tag, .border = STYLE_YOU});
    int row = inside.row + inside.rows - 1 - 2 * large;
    ui_paragraph(canvas, (struct rect){inside.row + large, inside.column, text_rows, columns}, 0,
                 STYLE_TEXT, card->text);
    int column =
        ui_button(canvas, row, inside.column,
                  &(struct ui_button){"Enter", card->button, .primary = true, .padded = large});
    ui_button(canvas, row, column + 1 + large,
              &(struct ui_button){
                  "y",
                  large ? tr(model->language, "Copy a link for the group", "모임에 보낼 링크 복사")
                        : tr(model->language, "Copy a link", "링크 복사"),
                  .padded = large});
    if (card->preview && oncall_stage(drill_console(card->preview)) == ONCALL_RINGING)
        graph_cards_draw_paging(canvas,
                                (struct rect){inside.row + large,
                                              inside.column + inside.columns - graph_columns,
                                              inside.rows - large, graph_columns},
                                drill_console(card->preview), model->language);
    return body.row + body.rows;
}
