/* The steps of a lesson as screens, and their keys. */
#include "lab/screens/lesson/steps/screen.h"

#include <stdio.h>
#include <string.h>

#include "lab/app/drive.h"
#include "lab/app/keys.h"
#include "lab/app/twins.h"
#include "lab/screens/lesson/flow/flow.h"
#include "lab/screens/lesson/steps/live.h"
#include "lab/screens/lesson/meeting/meeting.h"
#include "lab/screens/lesson/steps/ours_run.h"
#include "lab/screens/lesson/words.h"

/* --- what keys do ----------------------------------------------------------------------------- */

/* An Enter too many would jump over what the lesson is for. */
static void say_not_tried(struct model *model)
{
    flow_of(model)->leaving = true;
    model_tell(model, "%s", model_say(model, WORD_NOT_TRIED));
}

/* Enter: what is meant to be done next (see action_words); `]` the next step in any case. */
static bool press_next(struct model *model, const struct key *key)
{
    uint64_t failed_ns;
    bool enter = key->code == KEY_CODE_ENTER;
    if (enter && !flow_of(model)->script.running && flow_over_meanwhile(model))
        return true;
    if (enter && meeting_waits_for_call(model))
        meeting_called(model);
    else if (enter && model->screen == PLACE_EXPLAIN && model->scroll < model->scroll_most)
        model->scroll++;
    else if (enter && model->screen == PLACE_VARY && flow_of(model)->looking)
        flow_again(model, true);
    else if (enter && model->screen == PLACE_VARY && !flow_of(model)->passed &&
             flow_failure(model, &failed_ns))
        flow_see_failure(model);
    else if (enter && flow_waits_for_run(model))
        flow_finish(model);
    else if (enter && model->screen == PLACE_VARY && !flow_of(model)->tried &&
             !flow_of(model)->leaving)
        say_not_tried(model);
    else
        flow_next(model);
    return true;
}

static void press_reveal(struct model *model)
{
    if (flow_of(model)->tried || flow_of(model)->hints)
        flow_reveal(model);
    else
        model_tell(model, "%s", model_say(model, WORD_TRY_FIRST));
}

void press_situation(struct model *model)
{
    model->overlay = OVERLAY_SITUATION;
    model->scroll = 0;
}

static void press_undo(struct model *model)
{
    if (flow_of(model)->change_count)
        flow_undo(model);
    else
        model_tell(model, "%s", model_say(model, WORD_NOTHING_TO_UNDO));
}

static const char *next_words(const struct model *model, uint32_t scroll_most)
{
    (void)scroll_most;
    if (model->screen == PLACE_WORK)
        return model_say(model, WORD_TO_HOME);
    if (model->screen == PLACE_BRIEF && meeting_of(model)->on && flow_meeting_act(model))
        return model_say(model, WORDS_OF_STEP + STEP_PREDICT);
    if (model->screen == PLACE_WATCH && !flow_of(model)->script.done)
        return model_say(model, WORD_TO_THE_END);
    if (model->screen == PLACE_EXPLAIN && meeting_of(model)->on)
        return model_say(model, WORD_SENTENCE_EACH);
    return model_say(model, WORDS_OF_STEP + flow_of(model)->step + 1);
}

/* Enter does what is meant to be done next: not always the next step. */
static const char *enter_words(const struct model *model, uint32_t scroll_most)
{
    uint64_t failed_ns;
    const struct flow *flow = flow_of(model);
    if (meeting_waits_for_call(model))
        return model_say(model, WORD_NOW_CALLED);
    if (model->screen == PLACE_EXPLAIN && model->scroll < scroll_most)
        return model_say(model, WORD_MORE_PAGES);
    if (model->screen == PLACE_EXPLAIN && flow_act_after(model) != UINT32_MAX)
        return model_say(model, WORDS_OF_STEP + STEP_PREDICT);
    if (model->screen == PLACE_VARY && flow->looking)
        return model_say(model, WORD_CHANGE_AGAIN);
    if (flow_waits_for_run(model))
        return model_say(model, WORD_TO_THE_END);
    if (model->screen == PLACE_VARY && !flow->passed && flow_failure(model, &failed_ns))
        return model_say(model, WORD_TO_FAILURE);
    return next_words(model, scroll_most);
}

static void press_present(struct model *model)
{
    lessons_of(model)->present = !lessons_of(model)->present;
    model->clear = true;
}

static enum listing present_listed(const struct model *model)
{
    return flow_is_live(model) ? IN_HELP : IF_ROOM;
}

/* After a run Space begins the next one. */
static void play_vary(struct model *model)
{
    if (flow_of(model)->tried && !flow_of(model)->looking && !drive_moving(&model->drive))
        flow_again(model, true);
    keys_play(model);
}

static void watch_again(struct model *model)
{
    flow_step(model, STEP_WATCH);
}

static void vary_again(struct model *model)
{
    flow_again(model, true);
}

static bool has_changes(const struct model *model)
{
    return flow_of(model)->change_count > 0;
}

static bool offers_ours(const struct model *model)
{
    return ours_offered(model).block != NULL;
}

/* A lesson's own picture has no frame for the selected part. */
static bool shows_selected(const struct model *model)
{
    return !flow_is_live(model) || !flow_view(model) || flow_shows_server(model);
}

static enum listing situation_listed(const struct model *model)
{
    bool over = model->screen == PLACE_BRIEF || model->screen == PLACE_SENTENCE ||
                model->screen->shows & SHOWS_DETAIL;
    return over ? IN_HELP : model->screen == PLACE_VARY ? IF_ROOM : ON_LINE;
}

/* --- what the app asks of a step -------------------------------------------------------------- */

static unsigned of_step(const struct model *model, struct panel_row rows[PANEL_MAX])
{
    const struct lesson_text *text = flow_text(model);
    unsigned count = 0;
    enum lesson_step step = flow_of(model)->step;
    for (uint32_t i = 0; i < text->block_count[step] && count < PANEL_MAX; i++) {
        const struct block *block = &text->blocks[step][i];
        struct command command;
        struct error error;
        if (block->kind != BLOCK_COMMAND || !flow_shows(model, step, block) ||
            !language_split(&command, block->words, 0, &error))
            continue;
        struct text line = TEXT(rows[count].line);
        language_join(&line, &command);
        const char *remark = strstr(block->words, "# ");
        const char *words =
            remark ? remark + 2 : word_verb(model->language, command_word(&command, 0));
        snprintf(rows[count].words, sizeof rows[count].words, "%s", words ? words : "");
        count++;
    }
    return count;
}

/* What the file forked is compared in Watch; before and after it the first one is the world. */
static bool compares(const struct model *model)
{
    return model->screen == PLACE_WATCH ? !flow_shows_ladder(model)
                                        : !session_fork_of_file(model->session);
}

unsigned lesson_records(const struct model *model)
{
    static const char *const names[] = {"ladder", "stairs", "time-wait"};
    const char *view = flow_view(model);
    for (size_t i = 0; view && i < sizeof names / sizeof *names; i++)
        if (strcmp(view, names[i]) == 0)
            return RECORDS_WIRE;
    return 0;
}

static void open_lesson(struct model *model, uint64_t which)
{
    flow_open(model, (uint32_t)which);
}

static void open_shown(struct model *model, uint64_t which)
{
    flow_show(model, (uint32_t)which);
}

/* The lesson's run stands right before its first fault, and the hand does that.  Who has guessed
 * already goes on where they were. */
static void open_by_plug(struct model *model, uint64_t which)
{
    char line[LINE_BYTES];
    struct text fault = TEXT(line);
    flow_open(model, (uint32_t)which);
    if (!flow_open_question(model) || flow_of(model)->act || flow_of(model)->locked[0])
        return;
    if (model->drive.halt_ns != TIME_NEVER)
        session_advance(model->session, model->drive.halt_ns, 0);
    text_clear(&fault);
    language_join(&fault, &flow_text(model)->questions[0].fault);
    model->home.pulled = flow_guards(model, line);
    model_look(model);
}

/* Only a way in: it is never the open screen. */
const struct screen plug_screen = {.name = "plug", .open = open_by_plug};

/* --- the rows --------------------------------------------------------------------------------- */

static const struct action enter_keys[] = {
    {"Enter", ON_LINE, {"next", "다음"}, .act = press_next, .says = enter_words}, {0}};

static const struct action step_keys[] = {
    {.also = list_keys},
    {.also = page_keys},
    {"P",
     IF_ROOM,
     {"present", "크게 보기"},
     .call = press_present,
     .second = 'p',
     .listed = present_listed},
    {"[", IN_HELP, {"back a step", "이전 단계"}, .call = flow_previous},
    {"]", IN_HELP, {"next", "다음"}, .act = press_next, .says = next_words},
    {0}};

static const struct action erase_keys[] = {
    {"Backspace", IN_HELP, {"back a step", "이전 단계"}, .call = flow_previous}, {0}};
static const struct action previous_keys[] = {
    {"<-", ON_LINE, {"back a step", "이전 단계"}, .call = flow_previous},
    {.also = erase_keys},
    {0}};
static const struct action ours_keys[] = {
    {"o", ON_LINE, {"our numbers", "우리 숫자로"}, .call = press_ours, .here = offers_ours}, {0}};

static const struct action part_keys[] = {
    {.also = panel_keys},
    {.also = tab_keys, .line = IF_ROOM, .here = shows_selected},
    {"i", IN_HELP, {"inside", "속 보기"}, .call = keys_inside},
    {.also = prompt_keys, .line = IF_ROOM},
    {0}};

static const struct action brief_keys[] = {
    {.also = enter_keys},
    {"3", ON_LINE, {"I know this: skip to guess", "아는 내용: 바로 예측으로"}, .call = flow_know},
    {.also = clock_keys},
    {.also = tab_keys, .line = IN_HELP, .here = shows_selected},
    {.also = prompt_keys, .line = IF_ROOM},
    {.also = erase_keys},
    {.also = step_keys},
    {0}};

static const struct action try_keys[] = {
    {.also = enter_keys},  {.also = clock_keys}, {.also = fault_keys},
    {.also = cursor_keys}, {.also = part_keys},  {.also = erase_keys},
    {.also = step_keys},   {.also = fork_keys},  {0}};

static const struct action predict_keys[] = {
    {.also = enter_keys}, {.also = previous_keys}, {.also = step_keys}, {0}};

static const struct action watch_keys[] = {
    {.also = enter_keys},
    {.also = play_keys},
    {"<-", ON_LINE, {"see it again", "다시 보기"}, .call = keys_back, .useful = keys_can_go_back},
    {.also = seek_keys},
    {.also = mark_keys},
    {.also = twins_keys},
    {",",
     IF_ROOM,
     {"slow through the fault", "장애 순간을 느리게"},
     .call = keys_slow,
     .second = 'z'},
    {.also = cursor_keys},
    {.also = part_keys},
    {.also = erase_keys},
    {.also = step_keys},
    {.also = fork_keys},
    {0}};

static const struct action explain_keys[] = {
    {.also = enter_keys}, {"<-", ON_LINE, {"see it again", "다시 보기"}, .call = flow_previous},
    {.also = ours_keys},  {.also = erase_keys},
    {.also = step_keys},  {0}};

static const struct action vary_keys[] = {
    {.also = enter_keys},
    {"Space", ON_LINE, {"run", "진행"}, .call = play_vary, .says = keys_play_words},
    {.also = speed_keys},
    {.also = back_keys},
    {.also = seek_keys, .line = IN_HELP},
    {.also = mark_keys},
    {.also = fault_keys},
    {"0",
     IN_HELP,
     {"undo the last change", "마지막 변경 되돌리기"},
     .call = press_undo,
     .useful = has_changes},
    {"Backspace",
     IN_HELP,
     {"undo the last change", "마지막 변경 되돌리기"},
     .call = press_undo,
     .useful = has_changes},
    {.also = hint_keys},
    {"v", IF_ROOM, {"show a way", "해법 하나 보기"}, .call = press_reveal},
    {.also = part_keys},
    {.also = step_keys},
    {.also = fork_keys},
    {0}};

static const struct action work_keys[] = {
    {.also = enter_keys}, {.also = previous_keys}, {.also = ours_keys}, {.also = step_keys}, {0}};

/* On the steps, and on what opens over them. */
static const struct action offers[] = {{"b",
                                        ON_LINE,
                                        {"the situation", "상황 다시 보기"},
                                        .call = press_situation,
                                        .here = flow_active,
                                        .listed = situation_listed},
                                       {0}};

#define A_STEP  .back = TO_HOME, .lines = plain_lesson
#define A_WORLD (SHOWS_PARTS | SHOWS_CLOCK | SHOWS_WORK)

const struct screen brief_screen = {.name = "lesson",
                                    .bytes = sizeof(struct lessons_state),
                                    .help = {"The situation", "상황"},
                                    A_STEP,
                                    .shows = SHOWS_CLOCK | SHOWS_WORK,
                                    .draw = view_live,
                                    .keys = brief_keys,
                                    .offers = offers,
                                    .step = map_step,
                                    .open = open_lesson,
                                    .records = lesson_records,
                                    .listener = &lesson_listener};
const struct screen try_screen = {
    .name = "try",
    .help = {"Break it, and see what happens", "부숴 보고 결과를 봅니다"},
    A_STEP,
    .shows = A_WORLD,
    .draw = view_live,
    .keys = try_keys,
    .step = map_step,
    .panel = of_step,
    .records = lesson_records,
    .compares = compares};
const struct screen predict_screen = {.name = "predict",
                                      .help = {"A guess before the fault", "장애 전에 하는 예측"},
                                      A_STEP,
                                      .shows = SHOWS_WORK,
                                      .draw = view_live,
                                      .keys = predict_keys,
                                      .step = scroll_step,
                                      .records = lesson_records};
const struct screen watch_screen = {
    .name = "watch",
    .help = {"The fault, as it happens", "장애를 그대로 지켜봅니다"},
    A_STEP,
    .shows = A_WORLD,
    .draw = view_live,
    .keys = watch_keys,
    .step = map_step,
    .panel = of_step,
    .again = watch_again,
    .open = open_shown,
    .back_ns = SECOND_NS,
    .records = lesson_records,
    .compares = compares};
const struct screen explain_screen = {
    .name = "explain",
    .help = {"Your guess, the counted number, and why", "예측과 실제 숫자, 그 이유"},
    A_STEP,
    .shows = A_WORLD | SHOWS_PAGES,
    .draw = view_explain,
    .records = lesson_records,
    .keys = explain_keys,
    .step = scroll_step};
const struct screen vary_screen = {
    .name = "vary",
    .help = {"Change settings until the goals hold", "목표를 이룰 때까지 설정을 바꿉니다"},
    A_STEP,
    .shows = A_WORLD,
    .draw = view_vary,
    .keys = vary_keys,
    .step = scroll_step,
    .panel = of_step,
    .again = vary_again,
    .records = lesson_records,
    .compares = compares};
const struct screen work_screen = {
    .name = "work",
    .help = {"Commands for work tomorrow", "내일 회사에서 해 볼 명령"},
    A_STEP,
    .shows = SHOWS_WORK,
    .draw = view_work,
    .keys = work_keys,
    .step = scroll_step};
