/*
 * Extracts answers from informal chat messages. It recognizes small talk, ignores filler words and
 * matches similar names.
 */
#include "lab/base/paste/answers.h"

#include <stdio.h>
#include <string.h>
#include <strings.h>
#include <unistr.h>

#define MAX_ANSWER_WORDS 12
/* With more surrounding words, the message discusses a number rather than answering with it. */
#define MAX_EXTRA_WORDS 4
#define COUNT(list)     (sizeof(list) / sizeof *(list))

static bool is_in_list(const char *word, size_t bytes, const char *const *list, size_t count)
{
    for (size_t i = 0; i < count; i++)
        if (strlen(list[i]) == bytes && strncasecmp(word, list[i], bytes) == 0)
            return true;
    return false;
}

/* Returns whether the code point is a letter or digit of any script. Punctuation, emoji and lone
 * Hangul letters, as in ㅋㅋ, are not. */
static bool is_letter_or_digit_code(ucs4_t code_point)
{
    if (code_point < 0x80)
        return (code_point >= '0' && code_point <= '9') ||
               ((code_point | 0x20) >= 'a' && (code_point | 0x20) <= 'z');
    return (code_point < 0x2000 && code_point != 0xb7) ||
           (code_point >= 0x3040 && code_point < 0x3131) ||
           (code_point > 0x318e && code_point < 0xd800);
}

/* Strips non-word characters from both ends, but keeps % and a number's minus sign or decimal
 * point. */
static void trim_non_word_characters(char *text)
{
    size_t first = 0, end = 0;
    for (size_t at = 0, length = strlen(text); at < length;) {
        ucs4_t code_point;
        size_t bytes = (size_t)u8_mbtouc(&code_point, (const uint8_t *)text + at, length - at);
        bool starts_number =
            (code_point == '-' || code_point == '.') && text[at + 1] >= '0' && text[at + 1] <= '9';
        if (is_letter_or_digit_code(code_point) || code_point == '%' || starts_number) {
            first = end ? first : at;
            end = at + bytes;
        }
        at += bytes;
    }
    memmove(text, text + first, end - first);
    text[end - first] = 0;
}

bool chat_is_small_talk(const char *text)
{
    static const char *const small_talk[] = {"ok",
                                             "okay",
                                             "lol",
                                             "haha",
                                             "hahaha",
                                             "hmm",
                                             "wow",
                                             "yes",
                                             "yeah",
                                             "wait",
                                             "thanks",
                                             "hi",
                                             "hello",
                                             "네",
                                             "넵",
                                             "넹",
                                             "응",
                                             "음",
                                             "흠",
                                             "오",
                                             "와",
                                             "헐",
                                             "아",
                                             "하하",
                                             "잠깐",
                                             "잠깐만",
                                             "잠깐만요",
                                             "잠시만요",
                                             "안녕하세요",
                                             "감사합니다",
                                             "사진",
                                             "이모티콘",
                                             "Photo",
                                             "Emoticons",
                                             "edited",
                                             "수정됨",
                                             "삭제된 메시지입니다"};
    char word[CHAT_TEXT_BYTES];
    snprintf(word, sizeof word, "%s", text);
    trim_non_word_characters(word);
    return !word[0] || is_in_list(word, strlen(word), small_talk, COUNT(small_talk));
}

static void normalize_chat_name(char to[CHAT_NAME_BYTES], const char *name)
{
    size_t used = 0;
    for (; *name && used + 1 < CHAT_NAME_BYTES; name++)
        if (*name != ' ')
            to[used++] = (char)(*name >= 'A' && *name <= 'Z' ? *name | 0x20 : *name);
    to[used] = 0;
}

int chat_name_similarity(const char *name, const char *other)
{
    char a[CHAT_NAME_BYTES], b[CHAT_NAME_BYTES];
    normalize_chat_name(a, name);
    normalize_chat_name(b, other);
    if (a[0] && strcmp(a, b) == 0)
        return 2;
    return strlen(a) > 2 && strlen(b) > 2 && (strstr(a, b) || strstr(b, a));
}

/* Removes one suffix. Returns false if the text has none. */
static bool strip_answer_suffix(char *text)
{
    static const char *const endings[] = {"입니다", "이에요", "예요", "이요",     "요",      "쯤",
                                          "정도",   "이상",   "으로", "로",       "일듯",    "인듯",
                                          "일",     "이",     "ish",  "죠",       "은",      "는",
                                          "에",     "이라고", "일걸", "일것같아", "일거같아"};
    size_t length = strlen(text);
    for (size_t i = 0; i < COUNT(endings); i++) {
        size_t bytes = strlen(endings[i]);
        if (length > bytes && strcmp(text + length - bytes, endings[i]) == 0) {
            text[length - bytes] = 0;
            trim_non_word_characters(text);
            return true;
        }
    }
    return false;
}

static bool span_is_answer(const char *from, const char *end, chat_answer_predicate *is_answer,
                           void *user, char *to)
{
    snprintf(to, CHAT_TEXT_BYTES, "%.*s", (int)(end - from), from);
    trim_non_word_characters(to);
    if (strncmp(to, "약", strlen("약")) == 0 || strncmp(to, "한", strlen("한")) == 0)
        memmove(to, to + strlen("약"), strlen(to) - strlen("약") + 1);
    do {
        if (to[0] && to[0] != ' ' && is_answer(user, to))
            return true;
    } while (strip_answer_suffix(to));
    return false;
}

bool chat_extract_answer(const char *text, chat_answer_predicate *is_answer, void *user,
                         char to[CHAT_TEXT_BYTES])
{
    static const char *const correction_words[] = {"아니", "말고",     "정정",
                                                   "no",   "actually", "sorry"};
    const char *starts[MAX_ANSWER_WORDS], *ends[MAX_ANSWER_WORDS];
    char span[CHAT_TEXT_BYTES];
    unsigned count = 0, found = 0, extra_words = 0;
    for (const char *at = text; *(at += strspn(at, " ")); count++) {
        if (count == MAX_ANSWER_WORDS)
            return false;
        starts[count] = at;
        ends[count] = at += strcspn(at, " ");
    }
    for (unsigned first = 0; first < count;) {
        unsigned end = count;
        while (end > first && !span_is_answer(starts[first], ends[end - 1], is_answer, user, span))
            end--;
        if (end > first) {
            memcpy(to, span, strlen(span) + 1);
            found++;
            first = end;
            continue;
        }
        if (is_in_list(starts[first], strcspn(starts[first], " ,.!"), correction_words,
                       COUNT(correction_words)))
            found = 0;
        extra_words++;
        first++;
    }
    return found == 1 && extra_words <= MAX_EXTRA_WORDS;
}

/* Returns the index of the choice that the word names, or -1. */
static int choice_of(const char *word, int count)
{
    int index = word[0] >= '1' && word[0] <= '9' ? word[0] - '1' : (word[0] | 0x20) - 'a';
    return index >= 0 && index < count && (!word[1] || strcmp(word + 1, "번") == 0) ? index : -1;
}

static bool accepts_choice(void *user, const char *words)
{
    return choice_of(words, *(const int *)user) >= 0;
}

/* With Korean input on, the keys a to f type these letters.  Two in a row ("ㅠㅠ") are an emoticon.
 * Returns -1 if the text is not one such letter, with at most a polite ending. */
static int hangul_choice(const char *text)
{
    static const char *const letters[] = {"ㅁ", "ㅠ", "ㅊ", "ㅇ", "ㄷ", "ㄹ"};
    static const char *const endings[] = {"", "요", "번", "번이요", "입니다"};
    for (size_t i = 0; i < COUNT(letters); i++) {
        if (strncmp(text, letters[i], strlen(letters[i])) != 0)
            continue;
        const char *rest = text + strlen(letters[i]);
        size_t length = strcspn(rest, "?!.");
        if (!rest[length + strspn(rest + length, "?!.")] &&
            is_in_list(rest, length, endings, COUNT(endings)))
            return (int)i;
    }
    return -1;
}

bool chat_keeps_guess(const char *text)
{
    static const char *const subjects[] = {"저는 ", "전 ", "저도 ", "나는 ",  "난 ", "나도 ",
                                           "그냥 ", "I ",  "I'll ", "still ", "the "};
    static const char *const phrases[] = {
        "그대로",   "그대로 갑니다", "그대로 갈게", "유지",          "유지합니다",
        "유지할게", "동일",          "동일합니다",  "안 바꿈",       "안 바꿀게",
        "안 바꿔",  "same",          "keep",        "keep it",       "keep mine",
        "stay",     "unchanged",     "no change",   "same as before"};
    char words[CHAT_TEXT_BYTES];
    for (size_t i = 0; i < COUNT(subjects); i++)
        if (strncasecmp(text, subjects[i], strlen(subjects[i])) == 0)
            text += strlen(subjects[i]);
    snprintf(words, sizeof words, "%s", text);
    trim_non_word_characters(words);
    do {
        if (is_in_list(words, strlen(words), phrases, COUNT(phrases)))
            return true;
    } while (strip_answer_suffix(words));
    return false;
}

int chat_parse_choice(const char *text, int count)
{
    char word[CHAT_TEXT_BYTES];
    int typed = hangul_choice(text);
    if (typed >= 0)
        return typed < count ? typed : -1;
    const char *article = strncasecmp(text, "a ", 2) == 0 ? text : strstr(text, " a ");
    if (article && (article[2 + (article != text)] | 0x20) >= 'a' &&
        (article[2 + (article != text)] | 0x20) <= 'z')
        return -1; /* The "a" is an article, as in "wait a second". */
    return chat_extract_answer(text, accepts_choice, &count, word) ? choice_of(word, count) : -1;
}

void chat_split_leading_name(struct chat_line *line, chat_answer_predicate *is_answer, void *user)
{
    static const char *const non_name_words[] = {
        "한",       "약",    "대략",     "대충", "아마", "저는", "전",   "나는",  "난",
        "저도",     "나도",  "아니",     "그럼", "그냥", "답은", "정정", "about", "around",
        "roughly",  "maybe", "probably", "like", "just", "only", "over", "under", "no",
        "actually", "sorry", "say",      "my",   "it's", "I'd",  "I'll"};
    char word[CHAT_TEXT_BYTES], answer[CHAT_TEXT_BYTES];
    size_t bytes = strcspn(line->text, " ");
    if (line->name[0] || !line->text[bytes] || bytes < 2 || bytes >= CHAT_NAME_BYTES)
        return;
    memcpy(word, line->text, bytes);
    word[bytes] = 0;
    if (strpbrk(word, "0123456789,") ||
        is_in_list(word, bytes, non_name_words, COUNT(non_name_words)) ||
        chat_is_small_talk(word) || is_answer(user, word) ||
        !chat_extract_answer(line->text + bytes, is_answer, user, answer))
        return;
    memcpy(line->name, word, bytes + 1);
    memmove(line->text, line->text + bytes + 1, strlen(line->text + bytes));
}
