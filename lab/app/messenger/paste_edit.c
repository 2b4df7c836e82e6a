/* Picks, joins and corrects the lines of a pasted chat. See paste_edit.h. */
#include "lab/app/messenger/paste_edit.h"

#include <stdio.h>
#include <string.h>

#include "lab/app/model/screens.h"

#define NO_LINE    UINT32_MAX
#define PAGE_LINES 10

/* Returns the nearest earlier line of the same person, or NO_LINE. */
static uint32_t earlier_line(const struct paste_preview *step, uint32_t line, bool only_used)
{
    int person = step->said[line].person;
    for (uint32_t i = line; person >= 0 && i-- > 0;)
        if (step->said[i].person == person && (step->said[i].taken || !only_used))
            return i;
    return NO_LINE;
}

static void skip_line(struct chat_said *said, const char *reason)
{
    said->taken = false;
    snprintf(said->shown, sizeof said->shown, "%s", reason);
}

/* The later line receives the whole text. A join that fails is shown as unclear. */
static void join_lines(const struct model *model, const struct chat_reader *reader,
                       struct chat_said *earlier, struct chat_said *later)
{
    struct chat_said both = {.person = later->person, .picked = true, .continues = true};
    struct text text = TEXT(both.text);
    text_printf(&text, "%s %s", earlier->text, later->text);
    memcpy(both.name, later->name, sizeof both.name);
    memcpy(both.value, both.text, sizeof both.value);
    if (text.cut) {
        skip_line(later, tr(model->language, "too long to join", "너무 길어 합칠 수 없음"));
        return;
    }
    both.taken = reader->understands(model, &both);
    *later = both;
    skip_line(earlier, tr(model->language, "joined with the next", "뒤의 줄과 합침"));
    earlier->joined = true;
    earlier->unclear = false;
}

static void join_if_wanted(const struct model *model, struct paste_preview *step, uint32_t line)
{
    enum chat_override join = step->edits[line].join;
    uint32_t earlier = earlier_line(step, line, join != CHAT_ON);
    struct chat_said *said = &step->said[line];
    if (earlier == NO_LINE || join == CHAT_OFF)
        return;
    if (join == CHAT_ON ||
        (said->taken && step->reader->continues && step->reader->continues(model, said->text)))
        join_lines(model, step->reader, &step->said[earlier], said);
}

void paste_edit_combine(const struct model *model, struct paste_preview *step)
{
    for (uint32_t i = 0; !step->reader->every && i < step->chat.count; i++) {
        struct chat_said *said = &step->said[i];
        join_if_wanted(model, step, i);
        uint32_t earlier = earlier_line(step, i, true);
        if (earlier == NO_LINE || (!said->taken && !said->unclear))
            continue;
        if (step->edits[earlier].use == CHAT_ON && step->edits[i].use != CHAT_ON) {
            skip_line(said, tr(model->language, "another line is used", "다른 줄을 사용함"));
            said->unclear = false;
        } else {
            skip_line(&step->said[earlier],
                      tr(model->language, "replaced by a later line", "뒤의 줄로 대체됨"));
        }
    }
}

void paste_edit_select_first(struct paste_preview *step)
{
    uint32_t used = NO_LINE;
    for (step->selected = 0; step->selected < step->chat.count; step->selected++) {
        if (step->said[step->selected].unclear)
            return;
        if (used == NO_LINE && step->said[step->selected].taken)
            used = step->selected;
    }
    step->selected = used == NO_LINE ? 0 : used;
}

bool paste_edit_can_join(const struct paste_preview *step)
{
    return !step->reader->every && earlier_line(step, step->selected, false) != NO_LINE;
}

/* Only one line of a person can be picked, so an earlier pick is undone. */
static void pick_selected(struct paste_preview *step)
{
    const char *writer = step->chat.lines[step->selected].name;
    for (uint32_t i = 0; writer[0] && !step->reader->every && i < step->chat.count; i++)
        if (step->edits[i].use == CHAT_ON && strcmp(step->chat.lines[i].name, writer) == 0)
            step->edits[i].use = CHAT_AUTO;
    step->edits[step->selected].use = CHAT_ON;
}

static void correction_key(struct paste_preview *step, const struct key *key)
{
    const char *text = step->field.text + strspn(step->field.text, " ");
    if (key->code == KEY_CODE_ENTER && text[0]) {
        struct chat_line *line = &step->chat.lines[step->selected];
        snprintf(line->text, sizeof line->text, "%s", text);
        pick_selected(step);
    }
    if (key->code == KEY_CODE_ENTER || key->code == KEY_CODE_ESCAPE)
        step->correcting = false;
    else
        field_key(&step->field, key);
}

static int selection_step(const struct key *key)
{
    switch (key->code) {
    case KEY_CODE_UP:
        return -1;
    case KEY_CODE_DOWN:
        return 1;
    case KEY_CODE_PAGE_UP:
        return -PAGE_LINES;
    case KEY_CODE_PAGE_DOWN:
        return PAGE_LINES;
    case KEY_CODE_HOME:
        return -CHAT_LINES;
    case KEY_CODE_END:
        return CHAT_LINES;
    default:
        return 0;
    }
}

bool paste_edit_key(struct paste_preview *step, const struct key *key)
{
    const struct chat_said *said = &step->said[step->selected];
    uint32_t letter = key->code == KEY_CODE_TEXT && !step->unknown[0] ? key->letter : 0;
    if (step->correcting) {
        correction_key(step, key);
    } else if (selection_step(key)) {
        step->selected = step_within(step->selected, selection_step(key), step->chat.count - 1);
    } else if (letter == ' ' && (said->taken || said->joined)) {
        step->edits[step->selected].use = CHAT_OFF;
    } else if (letter == ' ') {
        pick_selected(step);
    } else if (letter == 'j' && paste_edit_can_join(step)) {
        step->edits[step->selected].join = said->continues ? CHAT_OFF : CHAT_ON;
    } else if (letter == 'c') {
        step->correcting = true;
        field_set(&step->field, step->chat.lines[step->selected].text);
    } else {
        return false;
    }
    return true;
}
