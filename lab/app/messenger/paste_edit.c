/* Picks, joins and corrects the lines of a pasted chat. See paste_edit.h. */
#include "lab/app/messenger/paste_edit.h"

#include <stdio.h>
#include <string.h>

#include "lab/app/model/screens.h"

#define NO_LINE    UINT32_MAX
#define PAGE_LINES 10

/* Returns the nearest earlier line of the same person, or NO_LINE. */
static uint32_t earlier_line(const struct paste_preview *preview, uint32_t line, bool only_used)
{
    int person = preview->entries[line].person;
    for (uint32_t i = line; person >= 0 && i-- > 0;)
        if (preview->entries[i].person == person && (preview->entries[i].is_accepted || !only_used))
            return i;
    return NO_LINE;
}

static void skip_line(struct chat_entry *entry, const char *reason)
{
    entry->is_accepted = false;
    snprintf(entry->summary, sizeof entry->summary, "%s", reason);
}

/* The later line receives the whole text. A join that fails is shown as unclear. */
static void join_lines(const struct model *model, const struct chat_reader *reader,
                       struct chat_entry *earlier, struct chat_entry *later)
{
    struct chat_entry joined = {
        .person = later->person, .picked = true, .is_continuation = true, .option = later->option};
    struct text text = TEXT(joined.text);
    text_printf(&text, "%s %s", earlier->text, later->text);
    memcpy(joined.name, later->name, sizeof joined.name);
    memcpy(joined.value, joined.text, sizeof joined.value);
    if (text.cut) {
        skip_line(later, tr(model->language, "too long to join", "너무 길어 합칠 수 없음"));
        return;
    }
    joined.is_accepted = reader->parse(model, &joined);
    *later = joined;
    skip_line(earlier, tr(model->language, "joined with the next", "뒤의 줄과 합침"));
    earlier->joined = true;
    earlier->unclear = false;
}

static void join_if_wanted(const struct model *model, struct paste_preview *preview, uint32_t line)
{
    enum chat_override join = preview->edits[line].join;
    uint32_t earlier = earlier_line(preview, line, join != CHAT_ON);
    struct chat_entry *entry = &preview->entries[line];
    if (earlier == NO_LINE || join == CHAT_OFF)
        return;
    if (join == CHAT_ON || (entry->is_accepted && preview->reader->is_continuation &&
                            preview->reader->is_continuation(model, entry->text)))
        join_lines(model, preview->reader, &preview->entries[earlier], entry);
}

void paste_edit_combine(const struct model *model, struct paste_preview *preview)
{
    for (uint32_t i = 0; !preview->reader->uses_every_line && i < preview->chat.count; i++) {
        struct chat_entry *entry = &preview->entries[i];
        join_if_wanted(model, preview, i);
        uint32_t earlier = earlier_line(preview, i, true);
        if (earlier == NO_LINE || (!entry->is_accepted && !entry->unclear))
            continue;
        if (preview->edits[earlier].use == CHAT_ON && preview->edits[i].use != CHAT_ON) {
            skip_line(entry, tr(model->language, "another line is used", "다른 줄을 사용함"));
            entry->unclear = false;
        } else {
            skip_line(&preview->entries[earlier],
                      tr(model->language, "replaced by a later line", "뒤의 줄로 대체됨"));
        }
    }
}

void paste_edit_select_first(struct paste_preview *preview)
{
    uint32_t used = NO_LINE;
    for (preview->selected = 0; preview->selected < preview->chat.count; preview->selected++) {
        const struct chat_entry *entry = &preview->entries[preview->selected];
        if (entry->unclear || (entry->option_count && !entry->is_accepted))
            return;
        if (used == NO_LINE && entry->is_accepted)
            used = preview->selected;
    }
    preview->selected = used == NO_LINE ? 0 : used;
}

bool paste_edit_can_join(const struct paste_preview *preview)
{
    return !preview->reader->uses_every_line &&
           earlier_line(preview, preview->selected, false) != NO_LINE;
}

/* Only one line of a person can be picked, so an earlier pick is undone. */
static void pick_selected(struct paste_preview *preview)
{
    const char *author = preview->chat.lines[preview->selected].name;
    for (uint32_t i = 0; author[0] && !preview->reader->uses_every_line && i < preview->chat.count;
         i++)
        if (preview->edits[i].use == CHAT_ON && strcmp(preview->chat.lines[i].name, author) == 0)
            preview->edits[i].use = CHAT_AUTO;
    preview->edits[preview->selected].use = CHAT_ON;
}

static void handle_correction_key(struct paste_preview *preview, const struct key *key)
{
    const char *text = preview->field.text + strspn(preview->field.text, " ");
    if (key->code == KEY_CODE_ENTER && text[0]) {
        struct chat_line *line = &preview->chat.lines[preview->selected];
        snprintf(line->text, sizeof line->text, "%s", text);
        preview->edits[preview->selected].has_option = false;
        pick_selected(preview);
    }
    if (key->code == KEY_CODE_ENTER || key->code == KEY_CODE_ESCAPE)
        preview->correcting = false;
    else
        field_key(&preview->field, key);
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

bool paste_edit_key(struct paste_preview *preview, const struct key *key)
{
    const struct chat_entry *entry = &preview->entries[preview->selected];
    uint32_t letter = key->code == KEY_CODE_TEXT && !preview->unknown_name[0] ? key->letter : 0;
    if (preview->correcting) {
        handle_correction_key(preview, key);
    } else if (selection_step(key)) {
        preview->selected =
            step_within(preview->selected, selection_step(key), preview->chat.count - 1);
    } else if (letter == ' ' && (entry->is_accepted || entry->joined)) {
        preview->edits[preview->selected].use = CHAT_OFF;
    } else if (letter == ' ') {
        pick_selected(preview);
    } else if (letter == 'j' && paste_edit_can_join(preview)) {
        preview->edits[preview->selected].join = entry->is_continuation ? CHAT_OFF : CHAT_ON;
    } else if (letter >= '0' && letter < '0' + entry->option_count) {
        preview->edits[preview->selected].has_option = true;
        preview->edits[preview->selected].option = letter - '0';
        pick_selected(preview);
    } else if (letter == 'c') {
        preview->correcting = true;
        field_set(&preview->field, preview->chat.lines[preview->selected].text);
    } else {
        return false;
    }
    return true;
}
