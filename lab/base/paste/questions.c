/* Removes the markup around pasted questions. See questions.h. */
#include "lab/base/paste/questions.h"

#include <string.h>
#include <strings.h>

#include "lab/base/paste/message_headers.h"
#include "lab/base/words/utf8.h"
#include "sim/engine/ascii.h"
#include "sim/engine/text.h"

#define ELLIPSIS "..."

size_t phrase_list_prefix(const char *list, const char *text)
{
    for (size_t length; *list; list += length + (list[length] == '|')) {
        length = strcspn(list, "|");
        if (strncasecmp(text, list, length) == 0 &&
            !(ascii_is_letter(list[length - 1]) && ascii_is_letter(text[length])))
            return length;
    }
    return 0;
}

/* "궁금합니다" asks, whereas "궁금했던 점" is a heading or reports an earlier question. */
static bool question_starts_with_curiosity(const char *text)
{
    static const char phrases[] = "궁금합|궁금해|궁금했|궁금하|궁금함|알고 싶|질문드립|질문 드립|"
                                  "지 모르겠|지 잘 모르겠|지 헷갈|지 의문";
    static const char remarks[] = "궁금했던|궁금하던|궁금했는데|궁금해서|궁금하신|궁금하시|"
                                  "궁금하면|알고 싶은 점|알고 싶은 것|알고 싶었던";
    return phrase_list_prefix(phrases, text) && !phrase_list_prefix(remarks, text);
}

bool question_is_asked(const char *text)
{
    static const char openings[] =
        "how do|how does|how can|how many|how much|how long|how should|how is|how to|what is|what "
        "are|what's|what does|what happens|what if|why do|why does|why is|why are|why not|when "
        "should|when do|when is|should we|should I|can we|can I|do we|does|is it|is there|I "
        "wonder|I was wondering|I'm curious|I'd like to know|explain|how would|how are|why would|"
        "why can't|what about|what should|which is better|is a|is the|are there|can a|could we|"
        "would it|I am curious|I’m curious|I'm wondering|I am wondering|I don't understand why|"
        "I don't understand how|I'm not sure why|I'm not sure how|I'm not sure whether";
    static const char endings[] =
        "나요|인가요|은가요|한가요|뭔가요|건가요|른가요|까요|을까|할까|될까|"
        "일까|는가|인가|뭐예요|뭐죠|습니까|합니까|입니까|는지|은지|을지|할지|한지|뭔지|무엇인지|"
        "건지|뭘까|될지";
    for (const char *at = text; *at; at++) {
        /* The question mark of a URL or of an SQL parameter asks nothing. */
        if (*at == '?' && at > text && !ascii_is_alnum(at[1]) && !strchr("=(", at[-1]) &&
            !(at > text + 1 && at[-1] == ' ' && strchr("=,<>", at[-2])))
            return true;
        if ((unsigned char)*at < 0xe0)
            continue;
        size_t ending = phrase_list_prefix(endings, at);
        if ((ending && at > text && strchr(".~", at[ending]) &&
             (at[-1] != ' ' || ending > strlen("인가"))) ||
            phrase_list_prefix("？", at) || question_starts_with_curiosity(at))
            return true;
    }
    return phrase_list_prefix(openings, text) > 0;
}

bool question_is_statement(const char *text)
{
    enum { MAX_TOPIC_WORDS = 7 };
    unsigned word_count = 1;
    for (const char *at = text; *at; at++) {
        const size_t ending = phrase_list_prefix(".|!|다|어요|아요|해요|네요|였음|했음|있음", at);
        if (ending && !at[ending])
            return true;
        word_count += *at == ' ';
    }
    return word_count > MAX_TOPIC_WORDS;
}

/* Returns whether the text only says that somebody asked, unlike the "'s pool" of "Tomcat's pool".
 */
static bool is_name_suffix(const char *text, const char *end)
{
    static const char words[] =
        "님|의|께서|이|질문|사항|내용|정리|'s|’s|questions|question|notes|asked|asks";
    if (!phrase_list_prefix("님|의 질문| 질문|'s|’s| asked| asks", text))
        return false;

    while (text < end) {
        size_t length = phrase_list_prefix(words, text);
        const bool is_hangul = (unsigned char)*text >= 0xea && (unsigned char)*text <= 0xed;
        if (!length && (ascii_is_letter(*text) || is_hangul))
            return false;
        text += length ? length : 1;
    }
    return true;
}

bool question_read_name(char name[CHAT_NAME_BYTES], const char *text, size_t length)
{
    static const char sections[] =
        "Q|question|questions|answer|answers|notes|note|summary|agenda|topic|topics|discussion|"
        "next|"
        "chapter|week|date|action|keep|problem|try|todo|references|review|retrospective|study|"
        "meeting|open|background|conclusion|takeaways|질문|답변|정리|요약|회고|주제|토론|논의|내용|"
        "결론|참고|"
        "다음|안건|목차|개요|배경|소감|기타|일시|장소|문제|이슈|궁금|이번|오늘|공통|추가|장점|단점|"
        "이유";
    const char *end = text + length, *at;
    while (text < end && strchr(" @[(*_", *text))
        text++;
    for (at = text; at < end && !is_name_suffix(at, end);)
        at++;
    while (at > text && strchr(" :])*_", at[-1]))
        at--;
    if (!may_be_author_name(text, at) || phrase_list_prefix(sections, text))
        return false;
    memcpy(name, text, (size_t)(at - text));
    name[at - text] = 0;
    return true;
}

/* A Korean name has two or three syllables, and an English one has capitalized words. */
bool question_is_likely_name(const char *name)
{
    bool is_korean = (*name & 0x80) != 0;
    for (const char *at = name; *at; at++) {
        bool fits = at == name || at[-1] == ' ' ? ascii_is_upper(*at)
                                                : ascii_is_lower(*at) || strchr(" -", *at);
        if (is_korean ? !(*at & 0x80) : !fits)
            return false;
    }
    return !is_korean || strlen(name) == strlen("민수") || strlen(name) == strlen("김민수");
}

/* Returns the length of a marker such as "- ", "[x] ", "1. " or an emoji, but not of the number of
 * "4 GB". */
static size_t marker_length(const char *text)
{
    const unsigned char *bytes = (const unsigned char *)text;
    size_t number = strspn(text, "(0123456789");
    size_t box = phrase_list_prefix("[ ]|[x]|[]|•|·|\xef\xb8\x8f", text);
    if (box)
        return box;
    if (bytes[0] == 0xf0 || (bytes[0] == 0xe2 && bytes[1] >= 0x91))
        return strnlen(text, bytes[0] == 0xf0 ? 4 : 3);
    if (number && (text[number] == '.' || text[number] == ')') && !ascii_is_digit(text[number + 1]))
        return number + 1;
    return strspn(text, "-*+#>: ");
}

static size_t question_label_length(const char *text)
{
    size_t word = phrase_list_prefix("question|Q|질문|[Q|[질문", text);
    size_t length = word + strspn(text + word, " 0123456789");
    return word && text[length] && strchr(".:)]", text[length]) ? length + 1 : 0;
}

bool question_strip_markup(struct chat_line *line, const char *raw)
{
    char plain[CHAT_RAW_BYTES] = "";
    const char *start = plain;
    bool is_labelled = false;
    const char *link_end = strstr(raw, "](http");
    for (struct text to = TEXT(plain); *raw;) {
        size_t skipped = strchr("*`<", *raw)
                             ? phrase_list_prefix("**|`|<summary>|</summary>|<details>|</details>|"
                                                  "<aside>|</aside>|<b>|</b>|<br>|<i>|</i>|"
                                                  "<em>|</em>|<strong>|</strong>|<u>|</u>",
                                                  raw)
                             : 0;
        if (raw == link_end) {
            skipped = strcspn(raw, ")");
            skipped += raw[skipped] == ')';
            link_end = strstr(raw + skipped, "](http");
        }
        if (!skipped && !(*raw == '[' && raw + 1 + strcspn(raw + 1, "[]") == link_end))
            text_add_char(&to, *raw);
        raw += skipped ? skipped : 1;
    }
    for (size_t length = 1; length; start += length) {
        length = question_label_length(start);
        is_labelled |= length > 0;
        length = length ? length : marker_length(start);
    }
    line->truncated |= !chat_copy_bounded(line->text, sizeof line->text, start, strlen(start));
    return is_labelled;
}

static bool take_asker(struct chat_line *line, const char *text, size_t length)
{
    char name[CHAT_NAME_BYTES] = "";
    if (line->name[0] || !question_read_name(name, text, length) ||
        !question_is_likely_name(name) || question_is_asked(name))
        return false;
    memcpy(line->name, name, sizeof name);
    return true;
}

/* Returns the cell of a table's row that has a question mark, or else the longest one. */
static char *pick_table_cell(struct chat_line *line)
{
    char *best = line->text + strlen(line->text), *rest = NULL;
    bool is_asked = strchr(line->text, '?') != NULL;
    for (char *cell = strtok_r(line->text, "|", &rest); cell; cell = strtok_r(NULL, "|", &rest)) {
        if (is_asked && !strchr(cell, '?'))
            take_asker(line, cell, strlen(cell));
        if (!strchr(best, '?') && (strchr(cell, '?') || strlen(cell) > strlen(best)))
            best = cell;
    }
    return best;
}

/* Reads "Mina: Why?", "[Mina] Why?", "Mina - Why?", "Why? (Mina)" and "Why? - Mina", and returns
 * the question. */
static char *split_asker(struct chat_line *line)
{
    char *text = line->text, *tail = strrchr(text, '?');
    for (char *at = text; *at && *at != '?' && at < text + CHAT_NAME_BYTES; at++) {
        size_t separator = phrase_list_prefix(": |] |) | - | — | – ", at);
        if (separator && question_is_asked(at + separator) &&
            !phrase_list_prefix("Connection:", text) && take_asker(line, text, (size_t)(at - text)))
            return at + separator;
    }
    size_t separator =
        tail ? phrase_list_prefix("? (asked by |? (by |? (|?(|? [|? - |? — |? – |? @|? by ", tail)
             : 0;
    if (separator && take_asker(line, tail + separator, strlen(tail + separator)))
        tail[1] = 0;
    return text;
}

static void end_at_last_sentence(char text[CHAT_TEXT_BYTES])
{
    size_t end = strlen(text);
    while (end > 1 && !(text[end - 1] == ' ' && strchr(".?!", text[end - 2])))
        end--;
    if (end > 1) {
        text[end - 1] = 0;
        return;
    }
    end = utf8_character_start(text, strnlen(text, CHAT_TEXT_BYTES - sizeof ELLIPSIS));
    memcpy(text + end, ELLIPSIS, sizeof ELLIPSIS);
}

void chat_line_tidy_question(struct chat_line *line)
{
    char *text = line->text;
    question_strip_markup(line, *text == '|' ? pick_table_cell(line) : text);
    question_strip_markup(line, split_asker(line));
    size_t length = strlen(text);
    while (length && (text[length - 1] == ' ' || text[length - 1] == '|'))
        length--;
    line->text[length] = 0;
    if (line->truncated)
        end_at_last_sentence(line->text);
    line->truncated = false;
}

void chat_line_move_name_into_text(struct chat_line *line)
{
    char joined[CHAT_TEXT_BYTES] = "";
    struct text text = TEXT(joined);
    text_add(&text, line->name);
    text_add(&text, ": ");
    text_add(&text, line->text);
    memcpy(line->text, joined, sizeof joined);
    line->truncated |= text.cut;
    line->name[0] = 0;
}

void chat_line_append(struct chat_line *line, const char *text)
{
    size_t used = strlen(line->text), length = strlen(text);
    if (used + 1 + length >= sizeof line->text)
        return;
    line->text[used] = ' ';
    memcpy(line->text + used + 1, text, length + 1);
}
