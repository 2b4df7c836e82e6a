/*
 * Assigns each pasted line to a participant, asks about unknown names, and remembers both the names
 * and the lines.
 */
#include "lab/app/messenger/paste_preview.h"

#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#include "lab/app/messenger/paste_edit.h"
#include "lab/app/model/screens.h"
#include "lab/session/share/result_line.h"

#define MAX_CHAT_ALIASES 64
#define MARKS_KEPT       1024
#define TOPIC            "chat-name"

enum { NOBODY = -1, IGNORED = -2, UNKNOWN = -3 };

struct alias {
    /* An empty `person` means that the name is ignored. */
    char chat[CHAT_NAME_BYTES], person[CHAT_NAME_BYTES];
    bool forgotten;
};

struct chats {
    struct paste_preview step;
    /* Why a line is skipped regardless of its author, or "". */
    char why[CHAT_LINES][CHAT_TEXT_BYTES];
    bool understood[CHAT_LINES];
    struct alias aliases[MAX_CHAT_ALIASES];
    uint32_t alias_count;
    bool aliases_loaded;
    /* A ring of the fingerprints of accepted lines that have a timestamp. */
    uint64_t marks[MARKS_KEPT];
    uint32_t mark_count;
    uint64_t before[CHAT_LINES]; /* The fingerprints of all lines in the last accepted paste. */
    uint32_t before_count;
};

static struct chats *chats_of(const struct model *model)
{
    static const struct state_type type = {sizeof(struct chats)};
    return model_state(model, &type);
}

const struct chat_reader *paste_preview_reader(const struct model *model)
{
    return model->asking ? model->asking->chat : model->screen->chat;
}

const struct paste_preview *paste_preview_of(const struct model *model)
{
    return &chats_of(model)->step;
}

/* --- Names ------------------------------------------------------------------------------------ */

const char *chat_default_name(uint32_t person)
{
    static const char *const names[CHAT_PEOPLE] = {"A", "B", "C", "D"};
    return names[person % CHAT_PEOPLE];
}

static struct alias *alias_of(struct chats *chats, const char *name)
{
    for (uint32_t i = 0; i < chats->alias_count && i < MAX_CHAT_ALIASES; i++)
        if (chat_names_alike(chats->aliases[i].chat, name) == 2)
            return &chats->aliases[i];
    return NULL;
}

static void alias_set(struct chats *chats, const char *name, const char *person)
{
    struct alias *alias = alias_of(chats, name), fresh = {0};
    text_add(&TEXT(fresh.chat), name);
    text_add(&TEXT(fresh.person), person);
    *(alias ? alias : &chats->aliases[chats->alias_count++ % MAX_CHAT_ALIASES]) = fresh;
}

static void aliases_load(struct model *model)
{
    struct saved_result *kept = model->progress ? calloc(MAX_CHAT_ALIASES, sizeof *kept) : NULL;
    uint32_t count =
        kept ? progress_results(model->progress, TOPIC, NULL, kept, MAX_CHAT_ALIASES) : 0;
    for (count = count < MAX_CHAT_ALIASES ? count : MAX_CHAT_ALIASES; count-- > 0;)
        alias_set(chats_of(model), kept[count].name, kept[count].words);
    free(kept);
}

void paste_preview_remember(struct model *model, const char *name, const char *person)
{
    struct saved_result kept = {.topic = TOPIC, .subject = "chat"};
    alias_set(chats_of(model), name, person);
    if (!model->progress || !model->wall_ms || strlen(name) >= sizeof kept.name)
        return;
    text_add(&TEXT(kept.name), name);
    text_add(&TEXT(kept.words), person);
    progress_result(model->progress, &kept, model->wall_ms());
}

bool paste_preview_remembers(const struct model *model, const char *name)
{
    return alias_of(chats_of(model), name) != NULL;
}

static int find_person_by_name(const struct paste_preview *step, const char *name, int how)
{
    for (uint32_t i = 0; i < step->people_count; i++)
        if (chat_names_alike(step->people[i], name) == how)
            return (int)i;
    return NOBODY;
}

/* A person without a name may write as the letter that the screen shows. */
static int find_person_by_letter(const struct paste_preview *step, const char *name)
{
    static const char *const released[CHAT_PEOPLE] = {"가", "나", "다", "라"};
    for (uint32_t i = 0; i < step->people_count; i++)
        if (!step->people[i][0] &&
            (strcmp(name, chat_default_name(i)) == 0 || strcmp(name, released[i]) == 0))
            return (int)i;
    return NOBODY;
}

static bool has_room(const struct model *model, const struct paste_preview *step)
{
    const struct chat_reader *reader = step->reader;
    const char *names[CHAT_PEOPLE];
    bool open =
        reader->open ? reader->open(model) : !reader->people || !reader->people(model, names);
    return open && step->people_count < CHAT_PEOPLE;
}

/* Finds the participant with this name. A new name is given to an unnamed participant, or else
 * joins as a new one. */
static int person_of(const struct model *model, const char *name)
{
    struct chats *chats = chats_of(model);
    struct paste_preview *step = &chats->step;
    const struct alias *alias = alias_of(chats, name);
    int person = find_person_by_name(step, name, 2);
    if (person == NOBODY)
        person = find_person_by_letter(step, name);
    if (person == NOBODY && alias && !alias->forgotten)
        person = alias->person[0] ? find_person_by_name(step, alias->person, 2) : IGNORED;
    if (person != NOBODY)
        return person;
    uint32_t seat = 0;
    while (seat < step->people_count && step->people[seat][0])
        seat++;
    bool is_new = alias && !alias->forgotten && chat_names_alike(alias->person, name) == 2;
    if ((!is_new && find_person_by_name(step, name, 1) != NOBODY) ||
        (seat == step->people_count && !has_room(model, step)))
        return UNKNOWN;
    step->people_count += seat == step->people_count;
    snprintf(step->people[seat], CHAT_NAME_BYTES, "%s", name);
    return (int)seat;
}

static void ask_about_unknown_name(struct paste_preview *step, const char *name)
{
    int likely = find_person_by_name(step, name, 1);
    uint32_t count = 0;
    snprintf(step->unknown, sizeof step->unknown, "%s", name);
    step->likely = likely != NOBODY;
    if (step->likely)
        step->offered[count++] = (uint32_t)likely;
    for (uint32_t i = 0; i < step->people_count; i++)
        if ((int)i != likely)
            step->offered[count++] = i;
}

static void load_participants(const struct model *model, struct paste_preview *step)
{
    const char *names[CHAT_PEOPLE];
    step->people_count = step->reader->people ? step->reader->people(model, names) : 0;
    memset(step->people, 0, sizeof step->people);
    for (uint32_t i = 0; i < step->people_count; i++)
        text_add(&TEXT(step->people[i]), names[i]);
}

/* --- Lines ------------------------------------------------------------------------------------ */

static void skip_chat_line(struct chat_said *said, const char *why)
{
    said->taken = false;
    snprintf(said->shown, sizeof said->shown, "%s", why);
}

static bool interpret_preview_line(const struct model *model, struct chat_said *said, int person)
{
    const struct paste_preview *step = paste_preview_of(model);
    said->person = person;
    if (person >= 0)
        memcpy(said->name, step->people[person], sizeof said->name);
    memcpy(said->value, said->text, sizeof said->value);
    said->shown[0] = 0;
    said->unclear = false;
    return said->taken = step->reader->understands(model, said);
}

static void assign_named_line(const struct model *model, struct chat_said *said)
{
    struct paste_preview *step = &chats_of(model)->step;
    int person = person_of(model, said->name);
    if (person == IGNORED) {
        skip_chat_line(said, tr(model->language, "ignored name", "무시하는 이름"));
    } else if (person != UNKNOWN) {
        interpret_preview_line(model, said, person);
    } else {
        if (!step->unknown[0])
            ask_about_unknown_name(step, said->name);
        skip_chat_line(said, tr(model->language, "unknown name", "모르는 이름"));
    }
}

static bool has_answered(const struct paste_preview *step, uint32_t person)
{
    for (uint32_t i = 0; i < step->chat.count; i++)
        if (step->said[i].taken && step->said[i].person == (int)person)
            return true;
    return false;
}

/* Assigns answers without an author to the participants who have not answered, in order. */
static void assign_unnamed_lines(const struct model *model, struct paste_preview *step)
{
    uint32_t seat = 0;
    for (uint32_t i = 0; i < step->chat.count; i++) {
        struct chat_said *said = &step->said[i];
        if (!(said->taken || said->unclear) || said->person != NOBODY)
            continue;
        while (seat < step->people_count && has_answered(step, seat))
            seat++;
        if (seat == step->people_count && !has_room(model, step)) {
            skip_chat_line(said,
                           tr(model->language, "more lines than people", "인원보다 줄이 많음"));
            continue;
        }
        step->people_count += seat == step->people_count;
        interpret_preview_line(model, said, (int)seat++);
    }
}

static void assign_chat_lines(const struct model *model)
{
    struct chats *chats = chats_of(model);
    struct paste_preview *step = &chats->step;
    step->unknown[0] = 0;
    load_participants(model, step);
    for (uint32_t i = 0; i < step->chat.count; i++) {
        struct chat_said *said = &step->said[i];
        *said = (struct chat_said){.person = NOBODY, .picked = step->edits[i].use == CHAT_ON};
        memcpy(said->name, step->chat.lines[i].name, sizeof said->name);
        memcpy(said->text, step->chat.lines[i].text, sizeof said->text);
        if (step->edits[i].use == CHAT_OFF)
            skip_chat_line(said, tr(model->language, "skipped by you", "직접 제외함"));
        else if (chats->why[i][0] && !said->picked)
            skip_chat_line(said, chats->why[i]);
        else if (said->name[0])
            assign_named_line(model, said);
        else
            interpret_preview_line(model, said, NOBODY);
    }
    if (!step->reader->nameless)
        assign_unnamed_lines(model, step);
    for (uint32_t i = 0; i < step->chat.count; i++)
        chats->understood[i] = step->said[i].taken;
    paste_edit_combine(model, step);
}

/* Returns the number of leading lines that were already pasted. Without timestamps, identical
 * text may be a new answer, so lines count as repeated only if the paste starts with the end of
 * the previous one and continues beyond it. */
static uint32_t count_repeated_lines(const struct chats *chats)
{
    const struct chat *chat = &chats->step.chat;
    for (uint32_t count = chat->count - 1; count > 1; count--) {
        uint32_t same = 0;
        while (count <= chats->before_count && same < count &&
               chat->lines[same].mark == chats->before[chats->before_count - count + same])
            same++;
        if (same == count)
            return count;
    }
    return 0;
}

static bool was_taken(const struct chats *chats, const struct chat_line *line)
{
    for (uint32_t i = 0; line->timed && i < chats->mark_count && i < MARKS_KEPT; i++)
        if (chats->marks[i] == line->mark)
            return true;
    return false;
}

/* Marks the lines that are skipped regardless of their author. */
static void mark_skipped_lines(const struct model *model, struct chats *chats)
{
    const struct chat_reader *reader = chats->step.reader;
    uint32_t again = count_repeated_lines(chats);
    for (uint32_t i = 0; i < chats->step.chat.count; i++) {
        struct chat_line *line = &chats->step.chat.lines[i];
        struct text why = TEXT_CLEARED(chats->why[i]);
        if ((i < again && !line->timed) || was_taken(chats, line))
            text_add(&why, tr(model->language, "already pasted", "이미 붙여 넣은 줄"));
        else if (line->cut)
            text_add(&why, tr(model->language, "400 bytes or longer", "400바이트 이상"));
        else if (reader->unwrap && !reader->unwrap(model, line, &why))
            text_add(&why, chats->why[i][0] ? "" : "-");
        else if (!reader->talk && chat_is_small_talk(line->text) &&
                 !(reader->is_answer && reader->is_answer(model, line->text)))
            text_add(&why, tr(model->language, "small talk", "잡담"));
    }
}

/* --- The preview ------------------------------------------------------------------------------ */

/* Copies the accepted lines to `to`, which has room for all lines, and returns their number. */
static uint32_t collect_accepted_lines(const struct paste_preview *step, struct chat_said *to)
{
    uint32_t count = 0;
    for (uint32_t i = 0; i < step->chat.count; i++)
        if (step->said[i].taken)
            to[count++] = step->said[i];
    return count;
}

static void mark_taken(struct chats *chats)
{
    const struct chat *chat = &chats->step.chat;
    chats->before_count = chat->count;
    for (uint32_t i = 0; i < chat->count; i++) {
        chats->before[i] = chat->lines[i].mark;
        if (chats->understood[i] && chat->lines[i].timed)
            chats->marks[chats->mark_count++ % MARKS_KEPT] = chat->lines[i].mark;
    }
}

static void close_paste_preview(struct model *model)
{
    model->overlay = OVERLAY_NONE;
    model->scroll = 0;
}

static void take(struct model *model, bool by_enter)
{
    struct chats *chats = chats_of(model);
    const struct chat_reader *reader = chats->step.reader;
    struct chat_said *said = calloc(CHAT_LINES, sizeof *said);
    uint32_t count = said ? collect_accepted_lines(&chats->step, said) : 0;
    bool now = by_enter || (count && reader->at_once && reader->at_once(model, said, count));
    if (now)
        close_paste_preview(model);
    if (now && count) {
        mark_taken(chats);
        model->message[0] = 0;
        reader->take(model, said, count);
    }
    free(said);
}

static void show_paste_preview(struct model *model)
{
    assign_chat_lines(model);
    paste_edit_select_first(&chats_of(model)->step);
    model->overlay = OVERLAY_CHAT;
    model->scroll = 0;
    if (!paste_preview_of(model)->unknown[0])
        take(model, false);
}

/* Returns true if the paste is plain text for the field: one line, or lines that only one person
 * could have written. */
static bool is_plain_text_paste(const struct model *model, struct chats *chats)
{
    const struct paste_preview *step = &chats->step;
    const struct chat_line *first = &step->chat.lines[0];
    /* This may be prose with a colon, as in "Result: it is lost". */
    if (step->chat.count == 1 && first->name[0] && !first->timed)
        return step->people_count && step->people[0][0] && !has_room(model, step) &&
               !alias_of(chats, first->name) &&
               find_person_by_name(step, first->name, 2) == NOBODY &&
               find_person_by_name(step, first->name, 1) == NOBODY;
    for (uint32_t i = 0; i < step->chat.count; i++)
        if (step->chat.lines[i].name[0])
            return false;
    return step->chat.count == 1 ||
           (!step->reader->nameless && step->people_count < 2 && !has_room(model, step));
}

bool paste_preview_begin(struct model *model, const char *bytes, size_t count)
{
    const char *names[CHAT_PEOPLE + MAX_CHAT_ALIASES];
    uint32_t known = 0;
    struct chats *chats = chats_of(model);
    if (!chats->aliases_loaded) {
        chats->aliases_loaded = true;
        aliases_load(model);
    }
    struct paste_preview *step = &chats->step;
    step->reader = paste_preview_reader(model);
    step->correcting = false;
    memset(step->edits, 0, sizeof step->edits);
    load_participants(model, step);
    for (uint32_t i = 0; i < step->people_count; i++)
        names[known++] = step->people[i];
    for (uint32_t i = 0; step->people_count && i < chats->alias_count && i < MAX_CHAT_ALIASES; i++)
        names[known++] = chats->aliases[i].chat;
    char *joined = link_lines_joined(bytes, count);
    step->chat.splits_questions = step->reader->prepare_questions != NULL;
    chat_read(&step->chat, joined ? joined : bytes, count, names, known);
    bool printed = joined != NULL;
    free(joined);
    if (step->chat.too_many) {
        model_tell(model,
                   tr(model->language, "The limit is %d lines. Copy only the last few.",
                      "입력은 최대 %d줄입니다. 끝부분만 쓰세요."),
                   CHAT_LINES);
        return true;
    }
    if (step->reader->prepare_questions)
        step->reader->prepare_questions(model, &step->chat);
    if (step->chat.count == 0)
        return step->chat.notices > 0;
    mark_skipped_lines(model, chats);
    if (!printed && !step->reader->reads_single_line && is_plain_text_paste(model, chats))
        return false;
    show_paste_preview(model);
    return true;
}

/* Handles the answer about an unknown name: 0 ignores it, another digit picks a participant, and
 * Enter picks the likely one. */
static void answer_name(struct model *model, const struct key *key)
{
    const struct paste_preview *step = paste_preview_of(model);
    uint32_t digit = key->code == KEY_CODE_TEXT ? key->letter - '0' : step->likely ? 1 : UINT32_MAX;
    if (digit > step->people_count)
        return;
    const char *person = digit ? step->people[step->offered[digit - 1]] : "";
    paste_preview_remember(model, step->unknown, digit && !person[0] ? step->unknown : person);
    show_paste_preview(model);
}

static void ask_again(struct model *model)
{
    struct chats *chats = chats_of(model);
    for (uint32_t i = 0; i < chats->step.chat.count; i++) {
        struct alias *alias = alias_of(chats, chats->step.chat.lines[i].name);
        if (alias)
            alias->forgotten = true;
    }
    assign_chat_lines(model);
}

bool paste_preview_paste(struct model *model, const char *bytes, size_t count)
{
    struct paste_preview *step = &chats_of(model)->step;
    char line[FIELD_BYTES];
    if (model->overlay != OVERLAY_CHAT || !step->correcting)
        return false;
    const char *newline = memchr(bytes, '\n', count);
    count = newline ? (size_t)(newline - bytes) : count;
    snprintf(line, sizeof line, "%.*s", count < sizeof line ? (int)count : 0, bytes);
    field_insert(&step->field, line);
    return true;
}

bool paste_preview_key(struct model *model, const struct key *key)
{
    struct paste_preview *step = &chats_of(model)->step;
    bool text = key->code == KEY_CODE_TEXT;
    if (key->code == KEY_CODE_CONTROL)
        return step->correcting && field_key(&step->field, key);
    if (step->reader == paste_preview_reader(model) && paste_edit_key(step, key)) {
        assign_chat_lines(model);
        return true;
    }
    if (key->code == KEY_CODE_ESCAPE || step->reader != paste_preview_reader(model))
        close_paste_preview(model);
    else if (step->unknown[0] && (text || key->code == KEY_CODE_ENTER))
        answer_name(model, key);
    else if (key->code == KEY_CODE_ENTER)
        take(model, true);
    else if (text && (key->letter == 'e' || key->letter == 'n'))
        ask_again(model);
    return true;
}
