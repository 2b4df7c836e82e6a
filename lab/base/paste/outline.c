/*
 * Notes mix questions with their answers, and an answer may contain questions too. Each line is
 * therefore ranked by how it is set off, and only the most prominent ones are kept. See outline.h.
 */
#include "lab/base/paste/outline.h"

#include <string.h>

#include "lab/base/paste/message_headers.h"
#include "lab/base/paste/questions.h"
#include "sim/engine/ascii.h"
#include "sim/engine/text.h"

enum prominence {
    PROMINENCE_NONE,
    PROMINENCE_ITEM,   /* A list item that is no question, as in an agenda of keywords. */
    PROMINENCE_NESTED, /* An indented question. */
    PROMINENCE_PLAIN,
    PROMINENCE_TITLE,  /* A heading, or a bold or numbered question. */
    PROMINENCE_MARKED, /* A quoted question, or one with a label such as "Q." */
    PROMINENCES
};

struct outline {
    struct chat *chat;
    bool is_collecting; /* Only the last pass adds lines. */
    enum prominence threshold;
    /* The members. Without a roster, each section may have another author. */
    struct outline_author {
        char name[CHAT_NAME_BYTES];
        enum prominence best;
    } authors[CHAT_ROSTER];
    struct outline_pass {
        unsigned counts[PROMINENCES], statements, timestamps;
        bool has_sections, has_markup, is_in_fence, is_in_roster, follows_owner;
        char owner[CHAT_NAME_BYTES];   /* The person whose section this is. */
        size_t owner_level;            /* The level of that heading, or 0 for another line. */
        char section[CHAT_NAME_BYTES]; /* The heading, unless it is or belongs to a question. */
        size_t question_level;         /* The level of the enclosing heading that asks, or 0. */
        struct chat_line quote;        /* The quoted lines that have been joined so far. */
    } pass;
};

static int outline_find_member(const struct chat *chat, const char *name)
{
    for (int similarity = 2; similarity > 0; similarity--)
        for (uint32_t i = 0; i < chat->roster_count; i++)
            if (chat_name_similarity(chat->roster[i], name) == similarity)
                return (int)i;
    return -1;
}

/* Spaces separate Korean names, but they also join the parts of an English one. */
static bool outline_add_members(struct chat *chat, const char *list)
{
    char names[CHAT_TEXT_BYTES] = "", name[CHAT_NAME_BYTES], *rest = NULL;
    bool has_name = false;
    for (struct text to = TEXT(names); *list;) {
        size_t skipped = *list == '(' ? strcspn(list, ")") : phrase_list_prefix("·| and", list);
        if (skipped || (*list == ' ' && (list[1] & 0x80)))
            text_add_char(&to, ',');
        else
            text_add_char(&to, *list);
        list += skipped ? skipped : 1;
    }
    for (char *at = names; (at = strtok_r(at, ",/;&@|)", &rest)) != NULL; at = NULL) {
        if (!question_read_name(name, at, strlen(at)))
            continue;
        has_name = true;
        chat_add_to_roster(chat, name);
    }
    return has_name;
}

/* Reads "Participants: A, B", or the same label with the names on the following lines. */
static bool outline_read_roster(struct outline *outline, const char *text, bool is_heading)
{
    size_t label =
        phrase_list_prefix("참여자|참석자|참가자|참여 인원|참석 인원|참석|참여|스터디원|멤버|"
                           "participants|attendees|attendance|present|members|people",
                           text);
    const char *names = text + label + strspn(text + label, " ");
    if (*names == '(' && strchr(names, ')'))
        names = strchr(names, ')') + 1;
    bool has_list = strchr(":|-@", *names) ||
                    (text[label] == ' ' && strchr(names, ',') && !outline->pass.has_sections);
    if (label && has_list && !question_is_asked(text)) {
        names += strspn(names, " :|-");
        outline->pass.has_sections = true;
        outline->pass.is_in_roster = !outline_add_members(outline->chat, names);
        return true;
    }
    bool is_roster = outline->pass.is_in_roster && !is_heading && !strpbrk(text, ":.") &&
                     !question_is_asked(text) && outline_add_members(outline->chat, text);
    outline->pass.is_in_roster = is_roster && !strchr(text, ',');
    return is_roster;
}

/* With a roster, only its members count. Otherwise a name must be set off, as in a heading. */
static bool outline_read_owner(struct outline *outline, const char *text, bool is_heading,
                               bool is_set_off)
{
    char name[CHAT_NAME_BYTES] = "";
    size_t label = phrase_list_prefix("질문자|asked by|questions from|question from", text);
    text += label + strspn(text + label, " :");
    /* The lab itself calls people A, B, C and D, and so do anonymous notes. */
    if (is_heading && text[0] >= 'A' && text[0] <= 'D' && !text[1])
        name[0] = text[0];
    else if (question_is_asked(text) || !question_read_name(name, text, strcspn(text, "(")))
        return false;
    if (outline->chat->roster_count ? outline_find_member(outline->chat, name) < 0
                                    : !label && !(is_set_off && question_is_likely_name(name)))
        return false;
    memcpy(outline->pass.owner, name, sizeof name);
    return true;
}

/* Returns NULL if the name is empty or if there are too many authors. */
static struct outline_author *outline_find_author(struct outline *outline, const char *name)
{
    for (size_t i = 0; name[0] && i < CHAT_ROSTER; i++) {
        struct outline_author *author = &outline->authors[i];
        if (!author->name[0])
            text_add(&TEXT(author->name), name);
        if (strcmp(author->name, name) == 0)
            return author;
    }
    return NULL;
}

static void outline_offer(struct outline *outline, struct chat_line *line, enum prominence rank)
{
    struct chat *chat = outline->chat;
    if (line->name[0] && outline_find_member(chat, line->name) < 0 &&
        (chat->roster_count || outline->pass.owner[0]))
        chat_line_move_name_into_text(line);
    const char *name = line->name[0] ? line->name : outline->pass.owner;
    int member = outline_find_member(chat, name);
    if (member >= 0)
        name = chat->roster[member];
    struct outline_author *author = NULL;
    if (member >= 0 || outline->pass.owner[0])
        author = outline_find_author(outline, name);
    else if (!chat->roster_count && outline->threshold == PROMINENCE_TITLE)
        author = outline_find_author(outline, outline->pass.section);

    bool is_kept = rank >= outline->threshold;
    outline->pass.counts[rank]++;
    outline->pass.statements += rank <= PROMINENCE_ITEM;
    outline->pass.follows_owner = false;
    /* Each member writes in a style of their own, so one who quotes nothing still has questions. */
    if (author && rank > PROMINENCE_ITEM && rank >= author->best) {
        author->best = rank;
        is_kept = true;
    }
    if (outline->is_collecting && is_kept)
        chat_add_message(chat, name, line->text);
}

static void outline_end_quote(struct outline *outline)
{
    struct chat_line *quote = &outline->pass.quote;
    bool is_asked = outline->pass.follows_owner || question_is_asked(quote->text);
    if (quote->text[0])
        outline_offer(outline, quote, is_asked ? PROMINENCE_MARKED : PROMINENCE_ITEM);
    quote->text[0] = 0;
}

/* A quoted question may be wrapped, or have a sentence of background before or after it. */
static void outline_add_quote(struct outline *outline, const struct chat_line *line)
{
    struct chat_line *quote = &outline->pass.quote;
    if (line->name[0] || (question_is_asked(quote->text) && question_is_asked(line->text) &&
                          strpbrk(quote->text, "?.")))
        outline_end_quote(outline);
    if (quote->text[0])
        chat_line_append(quote, line->text);
    else
        *quote = *line;
}

static enum prominence outline_rank(const char *raw, const char *text, bool is_indented)
{
    static const char not_questions[] = "A:|A.|A)|answer|답:|답변|→|what went|what did we|what "
                                        "we|what could|what's next|what next|any "
                                        "questions|무엇을 배웠";
    if (phrase_list_prefix(not_questions, text))
        return PROMINENCE_NONE;
    if (!question_is_asked(text))
        return !is_indented && strchr("-*+123456789", *raw) ? PROMINENCE_ITEM : PROMINENCE_NONE;
    /* The first level is usually the title of the whole document. */
    if (is_indented || phrase_list_prefix("# ", raw))
        return PROMINENCE_NESTED;
    if (ascii_is_digit(*raw) || phrase_list_prefix("#|**|- **|* **|<summary>|▶|▸", raw))
        return PROMINENCE_TITLE;
    return PROMINENCE_PLAIN;
}

static void outline_enter_section(struct outline_pass *pass, const char *heading, size_t level)
{
    if (pass->question_level && level > pass->question_level)
        return;

    pass->question_level = 0;
    pass->section[0] = 0;
    if (question_is_asked(heading))
        pass->question_level = level;
    else
        chat_copy_bounded(pass->section, sizeof pass->section, heading, strlen(heading));
}

static void outline_read_line(struct outline *outline, const char *raw, bool is_indented)
{
    struct outline_pass *pass = &outline->pass;
    struct chat_line line = {0};
    size_t level = raw[strspn(raw, "#")] == ' ' ? strspn(raw, "#") : 0;
    bool is_quote = raw[strspn(raw, "-* ")] == '>';
    bool is_labelled = question_strip_markup(&line, raw);
    bool is_answer = phrase_list_prefix("A: |A. |A) |answer:|답:|답변:|→", line.text) > 0;
    if (!is_quote || !line.text[0] || is_labelled || is_answer)
        outline_end_quote(outline);
    pass->has_sections |= level > 0;
    pass->has_markup |= is_quote || is_labelled || (is_indented && line.text[0]);
    if (!line.text[0] || outline_read_roster(outline, line.text, level > 0))
        return;
    if (level)
        outline_enter_section(pass, line.text, level);
    if (level && (!pass->owner_level || level <= pass->owner_level))
        pass->owner[0] = 0;
    bool is_set_off = level || phrase_list_prefix("**|- **|[|@", raw);
    if (!is_labelled && outline_read_owner(outline, line.text, level > 0, is_set_off)) {
        pass->owner_level = level;
        pass->follows_owner = pass->has_markup = true;
        return;
    }
    enum prominence rank = outline_rank(raw, line.text, is_indented);
    chat_line_tidy_question(&line);
    if (is_quote && !is_labelled && !is_answer)
        outline_add_quote(outline, &line);
    else if (line.text[0] && (rank || is_labelled || !level))
        outline_offer(outline, &line, is_labelled ? PROMINENCE_MARKED : rank);
}

static void outline_run_pass(struct outline *outline, const char *bytes, const char *end)
{
    char raw[CHAT_RAW_BYTES];
    size_t margin = SIZE_MAX; /* The whole text may be indented. */
    outline->pass = (struct outline_pass){0};
    while (bytes < end && !outline->chat->too_many) {
        size_t indent = 0;
        for (; bytes < end && (*bytes == ' ' || *bytes == '\t'); bytes++)
            indent += *bytes == '\t' ? 4 : 1;
        bytes = chat_read_normalized_line(bytes, end, raw);
        if (*raw && indent < margin)
            margin = indent;
        outline->pass.timestamps += *raw && message_header_parse(raw, NULL, 0).clock;
        if (phrase_list_prefix("```|~~~", raw) && !strstr(raw + 3, "```"))
            outline->pass.is_in_fence ^= true;
        else if (!outline->pass.is_in_fence && !phrase_list_prefix("<!--", raw))
            outline_read_line(outline, raw, *raw && indent > margin + 1);
    }
    outline_end_quote(outline);
}

static enum prominence outline_choose_threshold(const struct outline *outline)
{
    const struct outline_pass *pass = &outline->pass;
    enum prominence best = PROMINENCE_MARKED;
    while (best > PROMINENCE_ITEM && !pass->counts[best])
        best--;
    /* Without answers the text is a list of questions, and a single title sets no pattern. */
    if (best > PROMINENCE_PLAIN &&
        (!pass->statements || (best == PROMINENCE_TITLE && pass->counts[best] == 1)))
        return PROMINENCE_PLAIN;
    /* One quotation in an answer must not displace the questions in the headings. */
    if (!outline->chat->roster_count && pass->counts[PROMINENCE_MARKED] == 1 &&
        pass->counts[PROMINENCE_TITLE] > 1)
        return PROMINENCE_TITLE;
    return best;
}

bool outline_read(struct chat *chat, const char *bytes, size_t count)
{
    struct outline outline = {.chat = chat};
    const struct outline_pass *pass = &outline.pass;
    outline_run_pass(&outline, bytes, bytes + count);
    if (!pass->has_sections && (pass->timestamps || !pass->has_markup))
        return false;
    /* The roster is known now, even if it stands at the end. */
    memset(outline.authors, 0, sizeof outline.authors);
    outline_run_pass(&outline, bytes, bytes + count);
    outline.threshold = outline_choose_threshold(&outline);
    chat->has_only_topics = outline.threshold == PROMINENCE_ITEM;
    outline.is_collecting = true;
    outline_run_pass(&outline, bytes, bytes + count);
    return chat->count > 0;
}
