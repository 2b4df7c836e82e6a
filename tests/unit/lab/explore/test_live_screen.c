/* Tests the charts, tabs, table and layout of Explore's live screen. */
#include "lab/app/explore/layout.h"
#include "tests/unit/fixtures/tiny_features.h"

#define SHOP                                                                                       \
    TINY_WORLD TINY_DISK TINY_CRASH                                                                \
        "measure orders.lost \"Lost\" red=\"orders.lost > 0\"\nsettle 1s\n"
#define WIDE_COLUMN                                                                                \
    "measure world.downtime \"Time in which no client got a response\"\n"                          \
    "measure world.dark \"Dark\"\n"
#define NO_CHARTS "plot lost none\nplot latency none\nplot capacity none\n"
#define AT_RISK   "strip cache.at_risk_power \"At risk\"\n"
#define TROUBLE                                                                                    \
    "trouble start down \"Down\" if=\"cache.up == 0\"\n"                                           \
    "trouble story x@500ms @1s\n"                                                                  \
    "trouble goal served=\"orders.throughput > 0\" within=2s for=1s\n"                             \
    "trouble measure orders.failed \"Failed\"\n"                                                   \
    "trouble fix start \"Start Redis again\" start cache\n"
#define SIX_ROWS                                                                                   \
    "control n \"Number\"\n"                                                                       \
    "value a \"A\"\nvalue b \"B\"\nvalue c \"C\"\nvalue d \"D\"\nvalue e \"E\"\nvalue f \"F\"\n"
/* Only the second row has a target for the fault. */
#define WITH_SPARE                                                                                 \
    "control spare \"Spare\"\nvalue no \"No\"\n"                                                   \
    "value yes \"Yes\" add store spare on app-1\n"                                                 \
    "action z \"Kill the spare\" kill spare\n"

enum size { PHONE = 38, USUAL = 78, LARGE = 118 }; /* The columns of the body. */

static struct panel panel;
static struct canvas sheet; /* It collects the drawings of one golden file. */
static int sheet_rows;

static int tear_down(void **state)
{
    canvas_release(&sheet);
    return tiny_close(state);
}

static struct rect take_area(enum size size, int rows)
{
    if (!sheet_rows) {
        canvas_release(&sheet);
        assert_true(canvas_init(&sheet, 64, LARGE + 2));
    }
    sheet.phone = size == PHONE;
    sheet.large = size == LARGE;
    sheet_rows += rows;
    assert_true(sheet_rows <= sheet.rows);
    return (struct rect){sheet_rows - rows, 1, rows, (int)size};
}

static void assert_sheet(const char *name)
{
    sheet.rows = sheet_rows;
    sheet_rows = 0;
    assert_golden_canvas(&sheet, name);
}

/* --- Charts and events ------------------------------------------------------------------------ */

/* Lists the charts, and then the strip. */
static const char *describe_charts(const char *source)
{
    static const char *const shapes[] = {
        [PANEL_SPIKES] = "spikes", [PANEL_LATENCY] = "latency", [PANEL_LEVEL] = "level"};
    struct panel_chart strip;
    tiny_open(source);
    explore_make_panel(&panel, tiny.model);
    struct text text = TEXT_CLEARED(tiny.text);
    for (int i = 0; i < panel.chart_count; i++)
        text_printf(&text, "%s %s, ", panel.charts[i].short_label.in[LANGUAGE_EN],
                    shapes[panel.charts[i].shape]);
    text_add(&text, live_chart_choose(&strip, tiny.explore, PLOT_STRIP)
                        ? strip.label.in[LANGUAGE_EN]
                        : "none");
    return tiny.text;
}

static void the_last_plot_line_that_applies_replaces_a_chart(void **state)
{
    (void)state;
    assert_string_equal(describe_charts(SHOP "plot capacity none\nplot lost none when=disk:aof\n"),
                        "Lost spikes, p99 latency, Latency p99");
    assert_string_equal(describe_charts(SHOP NO_CHARTS
                                        "plot lost orders.sent \"A\"\nplot latency orders.sent "
                                        "\"B\"\nplot capacity orders.sent \"C\"\n" AT_RISK),
                        "A spikes, B latency, C level, At risk");
    assert_string_equal(
        describe_charts("world \"Empty\"\nmachine a\n" ONE_ROW "measure a.cpu \"CPU\"\n"), "none");
}

static struct panel_sample read_sample(int chart, uint32_t index)
{
    return panel.runs[0].read(panel.runs, &panel.charts[chart], index);
}

static void a_chart_reads_its_metric_and_takes_the_unit_from_any_row(void **state)
{
    (void)state;
    tiny_open(SHOP WITH_SPARE
              "plot lost spare.used_memory \"Memory\"\nplot capacity orders.sent \"Sent\" of=70\n",
              "x@600ms @700ms", "spare");
    explore_make_panel(&panel, tiny.model);
    assert_int_equal(panel.run_count, 2);
    assert_int_equal(panel.runs[0].baseline_ns, 600 * MS_NS);
    assert_int_equal(panel.charts[0].unit, UNIT_SIZE);
    assert_int_equal(read_sample(1, 0).limit, 0);
    assert_int_equal(read_sample(2, 0).value, 5);
    assert_int_equal(read_sample(2, 1).value, 7);
    assert_int_equal(read_sample(2, 1).limit, 70);
    assert_int_equal(live_chart_find_max_at_risk(tiny.explore), 0);
    tiny_press("Down");
    tiny_seek(500);
    tiny.player->pace.speed = 2;
    explore_make_panel(&panel, tiny.model);
    assert_int_equal(panel.charts[0].unit, UNIT_SIZE);
    assert_int_equal(panel.runs[0].baseline_ns, 0);
    assert_int_equal(panel.speed, 2000);
    tiny.player->pace.max_step_ns = LIVE_TICK_NS;
    explore_make_panel(&panel, tiny.model);
    assert_int_equal(panel.speed, 0);
}

static void writes_are_at_risk_only_while_the_system_is_up(void **state)
{
    (void)state;
    tiny_open(SHOP AT_RISK, "x@1200ms @2s");
    assert_int_equal(live_chart_find_max_at_risk(tiny.explore), 10);
    tiny_send_key("R");
    assert_int_equal(live_chart_find_max_at_risk(tiny.explore), 0);
}

static const char *describe_events(void)
{
    static const char *const kinds[] = {[PANEL_FIX] = "fix",
                                        [PANEL_FAULT] = "fault",
                                        [PANEL_CHANGE] = "change",
                                        [PANEL_REPAIR] = "repair",
                                        [PANEL_NOTE] = "note"};
    struct text text = TEXT_CLEARED(tiny.text);
    explore_make_panel(&panel, tiny.model);
    for (int i = 0; i < panel.event_count; i++)
        text_printf(&text, "%s%s: %s", i ? ", " : "", kinds[panel.events[i].kind],
                    panel.events[i].label);
    return tiny.text;
}

static void the_timeline_has_the_faults_that_have_happened(void **state)
{
    (void)state;
    tiny_open(SHOP WITH_SPARE WITH_LOAD, "high@0s x@0s r@100ms z@200ms r@300ms usual@400ms x@1s");
    tiny_seek(500);
    assert_string_equal(
        describe_events(),
        "fault: Crash, change: Usual load, change: Kill the spare (skipped), repair: Repair");
}

static void a_fix_is_marked_once_it_is_chosen(void **state)
{
    (void)state;
    tiny_open(SHOP "plot lost orders.lost \"A\"\nplot capacity orders.sent \"B\"\n" TROUBLE
                   "trouble chart capacity\n",
              "x@100ms start@200ms x@300ms @400ms", "fixes");
    assert_string_equal(describe_events(), "fix: Your fix, fault: Crash, fault: Crash");
    assert_int_equal(panel.run_count, 1);
    panel.plot_columns = 30;
    assert_int_equal(explore_choose_story_chart(tiny.explore, &panel), 2);
    tiny.explore->experiment->troubles[0].chart = PLOT_LATENCY;
    assert_int_equal(explore_choose_story_chart(tiny.explore, &panel), 1);
    tiny_press("Enter");
    assert_has(describe_events(), "fix: Do nothing, fix: Your fix");
}

static void an_earlier_choice_to_wait_stays_marked_during_the_next_choice(void **state)
{
    (void)state;
    tiny_open(SHOP TROUBLE, "x@100ms nothing@200ms @2300ms", "fixes");
    assert_string_equal(describe_events(), "fix: Do nothing, fault: Crash");
}

static void snapshots_are_marked_only_beside_writes_at_risk(void **state)
{
    (void)state;
    tiny_open(SHOP "set cache save=\"1 1\"\nstrip cache.at_risk_power \"At risk\" when=disk:aof\n",
              "@2500ms");
    assert_string_equal(describe_events(), "");
    tiny_press("Down");
    assert_string_equal(describe_events(), "note: Snapshot");
    tiny.player->rows[0]->recording.snapshot->events[0].what = TRACE_OOM_KILL;
    assert_has(describe_events(), "fault: Out of memory");
}

/* --- Tabs ------------------------------------------------------------------------------------- */

/* A phone's targets include the rows above and below. */
static void draw_tabs(enum size size, int columns, int rows)
{
    struct rect area = take_area(size, size == PHONE ? 3 : rows);
    explore_draw_tabs(tiny.model, &sheet,
                      (struct rect){area.row + (size == PHONE), 1, rows, columns});
}

static void tabs_shrink_their_gaps_and_then_scroll(void **state)
{
    (void)state;
    tiny_open(TINY_WORLD
              "control log \"Log\"\nvalue off \"Off\" real=\"appendonly no\"\n" TINY_DISK WITH_SIZE
                  ONE_ROW TINY_LOST,
              .skips_first_frame = true);
    draw_tabs(LARGE, 70, 2);
    draw_tabs(LARGE, 43, 2);
    draw_tabs(USUAL, 57, 1);
    draw_tabs(USUAL, 56, 1);
    draw_tabs(USUAL, 40, 1);
    draw_tabs(LARGE, 39, 1);
    draw_tabs(USUAL, 15, 2);
    draw_tabs(PHONE, PHONE, 1);
    tiny_send_key("->");
    draw_tabs(USUAL, 27, 1);
    draw_tabs(USUAL, 26, 2);
    draw_tabs(USUAL, 7, 1);
    draw_tabs(PHONE, PHONE, 1);
    tiny_open(STOCK_RACE ONE_ROW SIX_ROWS, .skips_first_frame = true);
    draw_tabs(PHONE, PHONE, 1);
    assert_sheet("live-tabs");
}

static void a_trouble_adds_a_button_or_replaces_the_tabs(void **state)
{
    (void)state;
    tiny_open(SHOP TROUBLE, "x@100ms @200ms");
    draw_tabs(USUAL, 30, 1);
    draw_tabs(PHONE, PHONE, 1);
    tiny_press("R F");
    skip_to_result();
    draw_tabs(PHONE, PHONE, 1);
    draw_tabs(USUAL, 30, 2);
    assert_sheet("live-tabs-trouble");
}

static bool shows_real_syntax(void)
{
    draw_tabs(USUAL, USUAL, 1);
    sheet_rows = 0;
    canvas_row(&sheet, 0, tiny.text, sizeof tiny.text);
    return strstr(tiny.text, "appendonly") != NULL;
}

static void the_real_syntax_is_omitted_in_a_tour_and_after_edits(void **state)
{
    (void)state;
    tiny_open(TINY_WORLD "control disk \"Disk\"\nvalue none \"None\" real=\"appendonly no\"\nvalue "
                         "aof \"AOF\"\n" TINY_CRASH TINY_LOST WITH_TOUR,
              .skips_first_frame = true);
    for (int i = 3; i > 0; i--) {
        tiny.explore->position.uses_edits = i & 1;
        tiny.explore->experiment->controls[0].changes_code = i & 2;
        assert_int_equal(shows_real_syntax(), i != 3);
    }
    explore_go_to_tour_stop(tiny.model, 1);
    assert_false(shows_real_syntax());
    tiny_open(TINY_WORLD
              "control disk \"Disk\"\nvalue none \"None\" real=\"appendonly no\"\n" ONE_ROW
              "also when=disk:none set cache appendonly=yes\n" TINY_LOST,
              .skips_first_frame = true);
    assert_false(shows_real_syntax());
}

/* --- The table -------------------------------------------------------------------------------- */

static void draw_table(enum size size, int rows)
{
    const struct rect area = take_area(size, rows);
    const struct explore_columns columns = explore_lay_out_columns(tiny.model, &sheet, area);
    explore_draw_table(tiny.model, &sheet, area, &columns);
}

static void a_table_pads_its_rows_if_there_is_room(void **state)
{
    (void)state;
    tiny_open(SHOP "measure orders.acked \"Orders\" before\n" AT_RISK, "x@1s");
    tiny_seek(900);
    draw_table(USUAL, 5);
    tiny_seek(2000);
    draw_table(LARGE, 6);
    draw_table(PHONE, 7);
    draw_table(PHONE, 5);
    draw_table(PHONE, 3);
    tiny_press("Down");
    draw_table(LARGE, 5);
    take_area(LARGE, 1);
    assert_sheet("live-table");
}

static void a_low_table_scrolls_around_the_selected_row(void **state)
{
    (void)state;
    tiny_open(SHOP SIX_ROWS, .compared = "n", .skips_first_frame = true);
    draw_table(USUAL, 3);
    tiny_press("Down Down Down");
    draw_table(USUAL, 4);
    tiny_press("Down Down");
    draw_table(USUAL, 3);
    assert_sheet("live-table-scrolled");
}

static void a_row_says_why_it_has_no_figures(void **state)
{
    (void)state;
    tiny_open(SHOP WITH_BROKEN "value old \"An unlisted and very long label\" unlisted\n"
                               "typed 1..9 set orders rate={}/s\n",
              .compared = "build");
    draw_table(USUAL, 4);
    explore_choose_value(tiny.model, 2);
    tiny_press("Up Up");
    draw_table(USUAL, 5);
    draw_table(LARGE, 5);
    draw_table(PHONE, 5);
    tiny_open(SHOP, .hidden.measures = 1);
    draw_table(USUAL, 3);
    assert_sheet("live-table-states");
}

static void a_row_marks_a_fault_that_only_it_has_skipped(void **state)
{
    (void)state;
    tiny_open(SHOP WITH_SPARE, "z@1s r@2s @2s", "spare");
    draw_table(USUAL, 3);
    tiny_press("Down");
    draw_table(USUAL, 3);
    draw_table(USUAL, 2);
    draw_table(PHONE, 3);
    tiny_open(SHOP WITH_SPARE, "z@100ms @200ms");
    draw_table(USUAL, 3);
    assert_sheet("live-table-skipped");
}

static void wide_columns_take_their_room_from_the_strips(void **state)
{
    (void)state;
    tiny_open(SHOP
              "measure world.downtime \"Downtime of the shop\"\n"
              "measure orders.sent \"Sent\" instead if=\"orders.sent > 10\" \"over ten orders\"\n",
              "x@500ms @1s");
    draw_table(USUAL, 3);
    draw_table(PHONE, 3);
    tiny_seek(1100);
    draw_table(USUAL, 3);
    draw_table(LARGE, 3);
    assert_sheet("live-table-wide");
}

static void a_table_of_fixes_has_a_title_and_verdicts(void **state)
{
    (void)state;
    tiny_open(SHOP TROUBLE, .compared = "fixes");
    draw_table(USUAL, 3);
    draw_table(PHONE, 3);
    tiny_press("Down Enter Enter");
    draw_table(USUAL, 3);
    draw_table(PHONE, 3);
    tiny_press("Enter C");
    draw_table(USUAL, 2);
    assert_sheet("live-table-fixes");
}

static void without_a_timeline_the_rows_have_bars(void **state)
{
    (void)state;
    tiny_open(CLIP_SITE WITH_SPARE, "@350ms");
    draw_table(USUAL, 3);
    draw_table(PHONE, 7);
    tiny_seek(0);
    draw_table(USUAL, 3);
    tiny_open(CLIP_SITE WITH_SPARE, "z@100ms @350ms", "spare");
    draw_table(USUAL, 3);
    tiny_open(CLIP_SITE WITH_BROKEN, "@350ms", "build");
    draw_table(USUAL, 3);
    assert_sheet("live-table-bars");
}

static void a_bar_is_red_if_its_metric_is_harmful_or_its_figure_is_red(void **state)
{
    (void)state;
    static const char source[] = CLIP_SITE
        "measure visitor.failed \"Failed\"\n"
        "measure visitor.sent \"Sent\" red=\"visitor.sent > 0\" blank=\"visitor.acked == 1\"\n";
    tiny_open(source, "x@0s @350ms", .hidden.measures = 5);
    draw_table(USUAL, 3);
    tiny_open(source, "@350ms", .hidden.measures = 3);
    draw_table(USUAL, 3);
    assert_sheet("live-table-red-bars");
}

static void a_very_wide_column_leaves_no_room_for_bars(void **state)
{
    (void)state;
    tiny_open(CLIP_SITE WIDE_COLUMN, "@350ms");
    draw_table(USUAL, 3);
    tiny_open(SHOP WIDE_COLUMN, "@500ms");
    draw_table(USUAL, 3);
    assert_sheet("live-table-crowded");
}

/* --- Layout ----------------------------------------------------------------------------------- */

/* A row is p (the picture's Redis), c (charts and axis), t (tabs), the index of a value, b (the
 * main button), # (other text) or a dot (empty). */
static char classify_row(const struct canvas *canvas, int row)
{
    char letter = '.';
    for (int column = 0; column < canvas->columns; column++) {
        const struct spot spot = canvas_spot_at(canvas, row, column);
        if (spot.kind == SPOT_TIME)
            return 'c';
        if (spot_is(spot, spot_key("Enter")))
            return 'b';
        if (spot.kind == SPOT_ITEM && spot.value >= EXPLORE_FIRST_COMPONENT)
            return 'p';
        if (spot.kind == SPOT_ITEM && spot.value >= EXPLORE_FIRST_VALUE)
            return (char)('0' + spot.value - EXPLORE_FIRST_VALUE);
        if (spot.kind == SPOT_ITEM && spot.value >= EXPLORE_FIRST_TAB)
            return 't';
        if (canvas->cells[row * canvas->columns + column].bytes[0] != ' ')
            letter = '#';
    }
    return letter;
}

/* Adds one line to the sheet, with a letter for each row of a body of this height. */
static void outline(enum size size, int rows, bool has_buttons)
{
    struct canvas canvas;
    struct text text = TEXT_CLEARED(tiny.text);
    assert_true(canvas_init(&canvas, rows, (int)size + 2));
    canvas.large = size == LARGE;
    explore_draw_run(tiny.model, &canvas, (struct rect){0, 1, rows, (int)size}, has_buttons);
    text_printf(&text, "%dx%d ", (int)size, rows);
    for (int row = 0; row < rows; row++)
        text_add_char(&text, classify_row(&canvas, row));
    canvas_release(&canvas);
    ui_text(&sheet, take_area(size, 1).row, 0, 0, STYLE_TEXT, tiny.text);
}

static void outline_heights(int step)
{
    for (int rows = 15; rows < 28; rows += step)
        outline(USUAL, rows, true);
    for (int rows = 20; rows < 45; rows += 2 * step)
        outline(PHONE, rows, true);
    for (int rows = 28; rows < 58; rows += 2 * step + 1)
        outline(LARGE, rows, true);
}

static void sections_give_up_rows_in_a_fixed_order(void **state)
{
    (void)state;
    tiny_open(SHOP);
    outline_heights(2);
    outline(USUAL, 48, true);
    outline(USUAL, 48, false);
    outline(PHONE, 56, true);
    assert_sheet("live-layout");
}

static void fixes_and_clips_have_their_own_layouts(void **state)
{
    (void)state;
    tiny_open(SHOP TROUBLE, .compared = "fixes");
    outline_heights(6);
    tiny_open(CLIP_SITE, "@350ms");
    outline_heights(6);
    assert_sheet("live-layout-modes");
}

static void a_tour_reserves_the_rows_of_its_last_stop(void **state)
{
    (void)state;
    tiny_open(SHOP SIX_ROWS
              "value g \"G\" unlisted\n"
              "tour start t\ntour stop \"A.\"\ntour button \"B\" x@1s\ntour stop \"C.\"\n"
              "tour button \"D\" n=b\ntour stop \"E.\"\n",
              .starts_tour = true, .hidden.values[1] = 4);
    for (int stop = 0; stop < 3; stop++) {
        explore_go_to_tour_stop(tiny.model, stop);
        finish_frame(tiny.lab);
        outline(USUAL, 30, true);
    }
    tiny_open(SHOP "tour start t\ntour stop \"A.\"\ntour button \"B\" disk=aof\ntour stop \"C.\"\n",
              .starts_tour = true);
    outline(USUAL, 30, true);
    tiny_open(SHOP
              "tour start t x@0s\ntour stop \"A.\"\ntour button \"B\" disk=aof\ntour stop \"C.\"\n",
              .starts_tour = true);
    outline(USUAL, 30, true);
    assert_sheet("live-layout-tour");
}

static const char *format_caption(int columns, bool is_phone)
{
    explore_format_caption(&TEXT_CLEARED(tiny.text), tiny.model,
                           &(struct canvas){.phone = is_phone}, columns);
    return tiny.text;
}

static void the_detail_has_its_own_line_if_the_caption_stays_low(void **state)
{
    (void)state;
    tiny_open(SHOP "headline when=disk:aof \"Safe.\"\nheadline \"All is well. For now.\"\n",
              .skips_first_frame = true);
    assert_memory_equal(format_caption(12, false), UI_MUTED(""), 2);
    tiny_seek(1000);
    assert_string_equal(format_caption(12, false), UI_STRONG("All is well.") "\nFor now.");
    assert_string_equal(format_caption(11, false), UI_STRONG("All is well.") " For now.");
    assert_string_equal(format_caption(6, true), UI_STRONG("All is well.") "\nFor now.");
    assert_string_equal(format_caption(5, true), UI_STRONG("All is well.") " For now.");
    tiny_press("Down");
    assert_string_equal(format_caption(12, false), UI_STRONG("Safe."));
}

static void the_charts_fill_a_wide_screen_but_the_picture_is_centered(void **state)
{
    (void)state;
    tiny_open(SHOP, "x@2s @3s", .columns = 140, .rows = 40);
    tiny_assert_screen("live-140x40");
}

static void a_phone_has_one_button_and_a_menu(void **state)
{
    (void)state;
    tiny_open(SHOP, "x@2s @3s", .language = LANGUAGE_KO, .columns = 40, .rows = 33);
    tiny_assert_screen("live-40x33-ko");
}

static bool preview_shows(const char *text)
{
    struct canvas *canvas = &tiny.lab->canvas;
    bool is_shown = false;
    canvas_clear(canvas);
    explore_draw_preview(tiny.model, canvas);
    for (int row = 0; row < canvas->rows; row++) {
        canvas_row(canvas, row, tiny.text, sizeof tiny.text);
        is_shown |= strstr(tiny.text, text) != NULL;
    }
    return is_shown;
}

static void a_preview_has_only_the_picture_or_the_requests(void **state)
{
    (void)state;
    tiny_open(SHOP, .skips_first_frame = true);
    assert_false(preview_shows("Redis"));
    view_render(tiny.model, &tiny.lab->canvas);
    finish_frame(tiny.lab);
    assert_true(preview_shows("Redis"));
    assert_false(preview_shows("Disk"));
    tiny_open(STOCK_RACE ONE_ROW);
    assert_true(preview_shows("SELECT"));
}

static void the_buttons_make_way_for_a_typed_number(void **state)
{
    (void)state;
    tiny_open(SHOP WITH_RATE, .compared = "rate");
    tiny_press("Down");
    assert_true(tiny.model->asking);
    outline(USUAL, 21, true);
    sheet_rows = 0;
    assert_lacks(tiny.text, "b");
}

static void the_only_chart_that_fits_is_the_worst_one(void **state)
{
    (void)state;
    tiny_open(SHOP, "@500ms");
    const struct rect body = {0, 1, 21, USUAL};
    assert_int_equal(explore_lay_out_columns(tiny.model, &tiny.lab->canvas, body).panel.story_chart,
                     2);
}

int main(void)
{
    const struct CMUnitTest tests[] = {
        cmocka_unit_test(the_last_plot_line_that_applies_replaces_a_chart),
        cmocka_unit_test(a_chart_reads_its_metric_and_takes_the_unit_from_any_row),
        cmocka_unit_test(writes_are_at_risk_only_while_the_system_is_up),
        cmocka_unit_test(the_timeline_has_the_faults_that_have_happened),
        cmocka_unit_test(a_fix_is_marked_once_it_is_chosen),
        cmocka_unit_test(an_earlier_choice_to_wait_stays_marked_during_the_next_choice),
        cmocka_unit_test(snapshots_are_marked_only_beside_writes_at_risk),
        cmocka_unit_test(tabs_shrink_their_gaps_and_then_scroll),
        cmocka_unit_test(a_trouble_adds_a_button_or_replaces_the_tabs),
        cmocka_unit_test(the_real_syntax_is_omitted_in_a_tour_and_after_edits),
        cmocka_unit_test(a_table_pads_its_rows_if_there_is_room),
        cmocka_unit_test(a_low_table_scrolls_around_the_selected_row),
        cmocka_unit_test(a_row_says_why_it_has_no_figures),
        cmocka_unit_test(a_row_marks_a_fault_that_only_it_has_skipped),
        cmocka_unit_test(wide_columns_take_their_room_from_the_strips),
        cmocka_unit_test(a_table_of_fixes_has_a_title_and_verdicts),
        cmocka_unit_test(without_a_timeline_the_rows_have_bars),
        cmocka_unit_test(a_bar_is_red_if_its_metric_is_harmful_or_its_figure_is_red),
        cmocka_unit_test(a_very_wide_column_leaves_no_room_for_bars),
        cmocka_unit_test(sections_give_up_rows_in_a_fixed_order),
        cmocka_unit_test(fixes_and_clips_have_their_own_layouts),
        cmocka_unit_test(a_tour_reserves_the_rows_of_its_last_stop),
        cmocka_unit_test(the_detail_has_its_own_line_if_the_caption_stays_low),
        cmocka_unit_test(the_charts_fill_a_wide_screen_but_the_picture_is_centered),
        cmocka_unit_test(a_phone_has_one_button_and_a_menu),
        cmocka_unit_test(a_preview_has_only_the_picture_or_the_requests),
        cmocka_unit_test(the_buttons_make_way_for_a_typed_number),
        cmocka_unit_test(the_only_chart_that_fits_is_the_worst_one),
    };
    return cmocka_run_group_tests(tests, NULL, tear_down);
}
