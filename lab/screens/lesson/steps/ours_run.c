/* The learner's own settings: the line to edit, its run beside the lesson's, the numbers counted so
 * far. */
#include "lab/screens/lesson/steps/ours_run.h"

#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#include "lab/app/drive.h"
#include "lab/app/figures.h"
#include "lab/screens/lesson/flow/aside.h"
#include "lab/screens/lesson/flow/flow.h"
#include "lab/screens/lesson/steps/screen.h"
#include "lab/screens/lesson/words.h"

struct own ours_offered(const struct model *model)
{
    return flow_active(model) ? own_of(flow_text(model), flow_of(model)->act) : (struct own){0};
}

struct own ours_open(const struct model *model)
{
    return own_of(flow_text(model), flow_of(model)->ours.act);
}

/* The act's script as it is: what the learner did in it is no part of it.  The caller frees its
 * script. */
static struct lesson_run run_of(const struct model *model)
{
    const struct lesson *lesson = flow_of(model)->lesson;
    return (struct lesson_run){.script =
                                   lesson_script(lesson, STEP_PREDICT, flow_of(model)->ours.act, 0),
                               .file = lesson->world_path,
                               .language = model->language};
}

static bool say_error(struct model *model, const struct error *error)
{
    struct text to = TEXT(model->message);
    text_clear(&to);
    error_add(&to, error, model->language);
    model->wrong = error->column;
    model->redraw = true;
    return false;
}

/* The lesson's own count. */
static bool was_counted(const struct model *model, const struct own *own, struct value *value)
{
    uint32_t at = own->question ? (uint32_t)(own->question - flow_text(model)->questions) : 0;
    if (!own->question || !flow_of(model)->counted_known[at])
        return false;
    *value = flow_of(model)->counted[at];
    return true;
}

bool ours_begin(struct model *model)
{
    struct ours *ours = &flow_of(model)->ours;
    struct own own = ours_offered(model);
    struct error error = {0};
    if (ours->line[0] && ours->act == flow_of(model)->act)
        return true;
    memset(ours, 0, sizeof *ours);
    ours->act = flow_of(model)->act;
    ours->known = was_counted(model, &own, &ours->value);
    struct lesson_run run = run_of(model);
    struct text line = TEXT(ours->line);
    bool begun = run.script && own.block && own_line(&run, &own, &line, &error);
    free((char *)run.script);
    return begun || say_error(model, &error);
}

static void try_keep(struct ours *ours, const struct value *value)
{
    if (ours->count == OURS_MAX) {
        memmove(ours->tries, ours->tries + 1, (OURS_MAX - 1) * sizeof *ours->tries);
        ours->count--;
    }
    struct ours_try *one = &ours->tries[ours->count++];
    snprintf(one->line, sizeof one->line, "%s", ours->counting);
    one->value = *value;
    ours->total++;
}

static void count_next(struct model *model);

static void count_ended(struct model *model, struct session *session)
{
    struct ours *ours = &flow_of(model)->ours;
    struct own own = ours_open(model);
    struct error error = {0};
    struct value value;
    if (!session)
        return;
    if (!own_counted(session, &own, &value, &error)) {
        say_error(model, &error);
    } else if (ours->known) {
        try_keep(ours, &value);
    } else {
        ours->known = true;
        ours->value = value;
        count_next(model);
    }
}

/* First the lesson's own line, where its count is not known. */
static void count_next(struct model *model)
{
    const struct ours *ours = &flow_of(model)->ours;
    struct own own = ours_open(model);
    struct lesson_run run = run_of(model);
    struct error error = {0};
    struct session *session =
        own_built(&run, &own, ours->known ? ours->counting : ours->line, &error);
    free((char *)run.script);
    if (session)
        aside_run(model, session, own.question ? own.question->answer : own.metric, count_ended);
    else
        say_error(model, &error);
}

bool ours_count(struct model *model, const char *line)
{
    struct ours *ours = &flow_of(model)->ours;
    uint32_t before = ours->total;
    snprintf(ours->counting, sizeof ours->counting, "%s", line);
    model->message[0] = 0;
    model->wrong = 0;
    model->redraw = true;
    count_next(model);
    return ours->total != before;
}

/* --- in words --------------------------------------------------------------------------------- */

void ours_value_add(struct text *to, const struct model *model, const struct value *value)
{
    const struct own own = ours_open(model);
    if (own.question)
        word_amount(to, model->language, value->number, own.question->unit);
    else
        value_add_screen(to, value);
}

const char *ours_words(const struct model *model)
{
    const struct own own = ours_open(model);
    return own.question ? own.question->words : metric_words(model, own.metric);
}

/* The lesson's line has the same words for the same part. */
static bool is_lessons(const struct model *model, const struct command *command, unsigned word)
{
    const char *line = flow_of(model)->ours.line;
    while (line) {
        char words[COMMAND_BYTES];
        struct command own;
        struct error error;
        line = own_command(line, words, sizeof words);
        if (!language_split(&own, words, 0, &error) ||
            strcmp(command_word(&own, 1), command_word(command, 1)) != 0)
            continue;
        for (unsigned i = 2; i < own.count; i++)
            if (strcmp(command_word(&own, i), command_word(command, word)) == 0)
                return true;
    }
    return false;
}

void ours_changed_add(struct text *to, const struct model *model, const char *line)
{
    size_t before = to->used;
    while (line) {
        char words[COMMAND_BYTES];
        struct command command;
        struct error error;
        line = own_command(line, words, sizeof words);
        if (!language_split(&command, words, 0, &error))
            continue;
        for (unsigned i = 2; i < command.count; i++) {
            if (is_lessons(model, &command, i))
                continue;
            text_add(to, to->used > before ? " " : "");
            text_add(to, command_word(&command, i));
        }
    }
    if (to->used == before)
        text_add(to, model_say(model, WORD_OURS_SAME));
}

/* --- keys ------------------------------------------------------------------------------------- */

void press_ours(struct model *model)
{
    uint32_t page = model->scroll;
    if (!ours_begin(model))
        return;
    const struct ours *ours = &flow_of(model)->ours;
    model_show(model, PLACE_OURS);
    flow_of(model)->ours.page = page;
    model->asking = FIELD_OURS;
    model->message[0] = 0;
    field_set(&model->field, ours->count ? ours->tries[ours->count - 1].line : ours->line);
}

static void press_ours_count(struct model *model)
{
    char line[LINE_BYTES];
    snprintf(line, sizeof line, "%s", model->field.text);
    if (line[strspn(line, " ;")])
        ours_count(model, line);
}

/* The explanation is at the page that was open. */
static void press_ours_leave(struct model *model)
{
    model->asking = FIELD_NONE;
    model->message[0] = 0;
    model->wrong = 0;
    model_back(model);
    model->scroll = flow_of(model)->ours.page;
}

/* The line as the lesson has it. */
static void press_ours_again(struct model *model)
{
    model->wrong = 0;
    model_tell(model, "%s", model_say(model, WORD_OURS_LESSONS));
    field_set(&model->field, flow_of(model)->ours.line);
}

static const struct action keys[] = {
    {"Enter", ON_LINE, {"count again", "다시 세기"}, .call = press_ours_count},
    {"Up", ON_LINE, {"the lesson's values", "강의 값으로"}, .call = press_ours_again},
    {"Esc", ON_LINE, {"back", "설명으로"}, .call = press_ours_leave},
    {0}};

const struct screen ours_field = {.keys = keys};
const struct screen ours_screen = {
    .name = "ours",
    .help = {"The lesson's run with your own numbers", "우리 숫자로 다시 돌린 강의의 실행"},
    .shows = SHOWS_WORK,
    .back = TO_BELOW,
    .draw = view_ours,
    .step = scroll_step};
