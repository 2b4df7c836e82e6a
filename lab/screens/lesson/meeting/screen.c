/* A meeting's screens and their keys: choosing, sentences, notes. */
#include "lab/screens/lesson/meeting/chat.h"
#include "lab/screens/lesson/steps/screen.h"

#include <stdlib.h>
#include <string.h>

#include "lab/app/home.h"
#include "lab/app/keys.h"
#include "lab/screens/lesson/meeting/meeting.h"
#include "lab/screens/lesson/words.h"
#include "lab/screens/lesson/meeting/guest.h"

static void press_tick(struct model *model)
{
    uint32_t which;
    if (meeting_row(model, meeting_of(model)->choosing.cursor, &which) == ROW_LESSON)
        meeting_toggle(model, which);
}

static bool press_question(struct model *model, const struct key *key)
{
    uint32_t place;
    if (!home_numbered(model, key->letter - '0', &place))
        return false;
    meeting_toggle(model, place);
    return true;
}

static void press_numbered(struct model *model)
{
    const char *words = model->field.text;
    uint32_t place;
    bool number = model->field.used <= 6 && !words[strspn(words, "0123456789 ")];
    model->asking = FIELD_NONE;
    if (number && home_numbered(model, (uint32_t)strtoul(words, NULL, 10), &place))
        meeting_toggle(model, place);
    else
        model_tell(model, "%s", model_say(model, WORD_NO_SUCH_NUMBER));
}

static const struct action numbering_keys[] = {
    {"Enter", ON_LINE, {"in or out", "넣고 빼기"}, .call = press_numbered},
    {"Esc", ON_LINE, {"leave it", "그만두기"}, .call = keys_leave_field},
    {0}};
static const struct screen number_field = {.keys = numbering_keys,
                                           .stands = FIELD_IN_PROMPT,
                                           .label = {"number of the lesson", "강의 번호"}};

static void ask_number(struct model *model)
{
    model->asking = &number_field;
    model->message[0] = 0;
    field_clear(&model->field);
}

static bool has_more_questions(const struct model *model)
{
    return meeting_of(model)->at + 1 < meeting_of(model)->lesson_count;
}

static bool is_kept(const struct model *model)
{
    return meeting_of(model)->number != 0;
}

static void press_closed(struct model *model)
{
    if (model->scroll < model->scroll_most)
        model->scroll++;
    else
        model_home(model);
}

static const char *closed_words(const struct model *model, uint32_t scroll_most)
{
    return model->scroll < scroll_most ? model_say(model, WORD_MORE_PAGES) : NULL;
}

static void press_said(struct model *model)
{
    if (!meeting_said(model))
        model->asking = FIELD_NONE;
}

static void leave_sentence(struct model *model)
{
    meeting_keep(model);
    model->asking = FIELD_NONE;
}

static void type_name(struct model *model, struct field *field, const struct key *key)
{
    field_key(field, key);
    meeting_name_fits(model);
}

/* The figures that will be noted stand in the message: they stay. */
static void type_note(struct model *model, struct field *field, const struct key *key)
{
    struct text figures = TEXT(model->message);
    field_key(field, key);
    notes_figures(model, &figures);
}

static bool is_on(const struct model *model)
{
    return meeting_of(model)->on;
}

static const char *pick_words(const struct model *model, uint32_t scroll_most)
{
    (void)scroll_most;
    return model_say(model, meeting_pick_words(model));
}

static const char *next_words(const struct model *model, uint32_t scroll_most)
{
    (void)scroll_most;
    return meeting_of(model)->at + 1 >= meeting_of(model)->lesson_count
               ? model_say(model, WORD_END_MEETING)
               : NULL;
}

static uint64_t cursor(const struct model *model)
{
    return meeting_of(model)->choosing.cursor;
}

static void open_meeting(struct model *model, uint64_t which)
{
    (void)which;
    meeting_open(model);
}

const struct action note_keys[] = {{"Ctrl-N",
                                    IF_ROOM,
                                    {"note it", "회고에 담기"},
                                    .call = notes_open,
                                    .here = meeting_is_half_done},
                                   {.also = meeting_link_keys},
                                   {0}};
const struct action other_person_keys[] = {
    {"Tab", ON_LINE, {"next person", "다음 사람"}, .call = meeting_other, .here = is_on}, {0}};

static const struct action name_keys[] = {
    {"Enter", ON_LINE, {"next person", "다음 사람"}, .call = meeting_named},
    {"Tab", IN_HELP, {"next person", "다음 사람"}, .call = meeting_named},
    {"Esc", ON_LINE, {"leave it", "그만두기"}, .call = keys_leave_field},
    {0}};
const struct screen name_field = {.keys = name_keys, .chat = &names_reader, .type = type_name};

static const struct action noting_keys[] = {
    {"Enter", ON_LINE, {"note it", "회고에 담기"}, .call = notes_take},
    {"Esc", ON_LINE, {"leave it", "그만두기"}, .call = notes_leave},
    {0}};
const struct screen note_field = {.keys = noting_keys,
                                  .stands = FIELD_IN_PROMPT,
                                  .label = {"a line of your own", "덧붙일 말"},
                                  .type = type_note};

static const struct action saying_keys[] = {
    {"Enter", ON_LINE, {"next person", "다음 사람"}, .call = press_said},
    {.also = other_person_keys, .line = IN_HELP},
    {.also = note_keys},
    {"Esc", ON_LINE, {"leave it", "그만두기"}, .call = leave_sentence},
    {0}};
const struct screen sentence_field = {.keys = saying_keys, .chat = &sentences_reader};

static const struct action meeting_keys[] = {
    {"Enter", ON_LINE, {"choose", "고르기"}, .call = meeting_enter, .says = pick_words},
    {"1-9", ON_LINE, {"choose", "고르기"}, .act = press_question},
    {"0", ON_LINE, {"10 and up", "10번부터"}, .call = ask_number},
    {"Space", IN_HELP, {"in or out", "넣고 빼기"}, .call = press_tick},
    {"+", ON_LINE, {"person", "사람"}, .step = meeting_people, .by = 1, .second = '='},
    {"-", ON_LINE, {"person", "사람"}, .step = meeting_people, .by = -1, .second = '_'},
    {.also = list_keys},
    {.also = page_keys},
    {.also = escape_keys},
    {0}};
static const struct action offers[] = {
    {"g", IN_HELP, {"Meeting", "모임"}, .call = meeting_open, .on = SHOWS_LESSONS},
    {"n",
     IF_ROOM,
     {"note it", "회고에 담기"},
     .call = notes_open,
     .on = SHOWS_WORK,
     .here = meeting_is_half_done},
    {"n",
     IN_HELP,
     {"note it", "회고에 담기"},
     .call = notes_open,
     .on = SHOWS_LESSONS,
     .here = meeting_is_half_done},
    {0}};
static const struct listener listener = {.ticks = meeting_ticks, .tick = meeting_tick};

const struct screen meeting_screen = {
    .name = "meeting",
    .help = {"Who takes part, and which questions", "참가자와 질문을 고릅니다"},
    .back = TO_HOME,
    .draw = view_meeting,
    .keys = meeting_keys,
    .chat = &names_reader,
    .offers = offers,
    .step = meeting_step,
    .cursor = cursor,
    .open = open_meeting,
    .listener = &listener};

static const struct action sentence_keys[] = {
    {"Enter", ON_LINE, {"next question", "다음 질문"}, .call = meeting_next, .says = next_words},
    {"Tab", ON_LINE, {"write again", "고쳐 쓰기"}, .call = meeting_other, .here = is_on},
    {"e",
     ON_LINE,
     {"end here", "여기서 끝내기"},
     .call = meeting_end_here,
     .here = has_more_questions},
    {0}};
const struct screen sentence_screen = {
    .name = "sentence",
    .help = {"One sentence from each person", "한 사람씩 한 문장"},
    .shows = SHOWS_WORK,
    .back = TO_HOME,
    .draw = view_sentence,
    .records = lesson_records,
    .keys = sentence_keys,
    .step = scroll_step};

static const struct action closed_keys[] = {{"Enter",
                                             ON_LINE,
                                             {"done, back home", "마치고 처음 화면으로"},
                                             .call = press_closed,
                                             .says = closed_words},
                                            {"3",
                                             ON_LINE,
                                             {"save as Markdown", "Markdown으로 저장"},
                                             .call = meeting_save,
                                             .second = 'w',
                                             .here = is_kept},
                                            {.also = list_keys},
                                            {0}};
const struct screen closed_screen = {.name = "closed",
                                     .help = {"The meeting is over", "모임이 끝났습니다"},
                                     .back = TO_HOME,
                                     .shows = SHOWS_PAGES,
                                     .draw = view_closed,
                                     .keys = closed_keys,
                                     .step = scroll_step};
