/*
 * Matches a chat message against a list of choices.
 *
 * Every match narrows the candidates and is erased from the message. The remaining words must be
 * particles or fillers, because any other word may reverse the meaning.
 */
#include "lab/base/paste/choices.h"

#include <stdio.h>
#include <string.h>
#include <unistr.h>

#include "lab/base/paste/quantities.h"
#include "sim/engine/ascii.h"
#include "sim/engine/str.h"

#define SYLLABLE_BYTES ((size_t)3)
#define CIRCLED_ONE    0x2460
#define MAX_LEFTOVERS  2 /* The number of unknown words allowed when a choice is named in full. */
#define MAX_SUFFIXES   6 /* The limit keeps the search short for a word of repeated syllables. */

/* Each vocabulary is a list of words with a space after each. */
static const char suffixes[] =
    "번 번째 이랑 랑 하고 과 와 도 요 이 가 은 는 을 를 만 으로 로 에서 에 의 입니다 예요 인 일 임 "
    "듯 것 거 같아 같다 같네 같음 같습니다 할 될 한 된 함 됨 해 돼 합니다 됩니다 하 되 겠 습니다 "
    "어 죠 네 다 지 질 짐 쪽 때문 정도 쯤 용 여 게 데 고 라고 명 건 개 회 ";
static const char fillers[] =
    "저 전 제 난 나는 나도 아마 그냥 그럼 그리고 또 답 정답 생각 예상 당연히 역시 무조건 약 맞 "
    "맞아 갈 갑니다 봅니다 음 흠 아 넵 추가 정정 둘 날 i m d ll s t think guess say the a an it is "
    "will be would maybe probably about and also too plus my go with for of to in on pick choose "
    "number option ";
static const char pleasantries[] =
    "네 넵 넹 예 옙 응 아 오 와 음 자 저 전 그럼 이제 다음 질문 문제 가시죠 가요 갑시다 가자 갈까 "
    "가시 넘어가 넘어가시 넘어갑시다 넘어갈 넘어갈까 좋아 좋습니다 좋 굿 오케이 감사 고맙 수고 "
    "고생 하셨 수고하셨 고생하셨 많으셨 모두 다들 동의 동감 맞아 맞 그렇 그렇군 그러게 알겠 "
    "확인 확인했 했 썼 보냈 올렸 완료 끝 잠시 잠깐 재밌 신기 대박 화장실 다녀올 ok okay yes yeah "
    "sure next one question please let lets s us go move on sounds looks good great nice cool "
    "thanks thank you all everyone agreed agree same me too done ready got it lol brb i am m ";
static const char question_words[] = "뭐 뭔 뭔가 왜 무슨 어디 what why which how ";
static const char amount_words[] =
    "대략 대충 한 around roughly like orders requests users connections messages writes keys ";
static const char alternatives[] = "or 나 이나 또는 혹은 아니면 ";
static const char corrections[] = "아니 정정 수정 actually sorry correction ";

/* A message in lower case, with all punctuation replaced by spaces. */
struct phrase {
    char text[CHAT_TEXT_BYTES];
};

/* A comma that does not group digits becomes `comma`. */
static struct phrase normalize(const char *message, char comma)
{
    struct phrase phrase = {{0}};
    size_t used = 0;
    for (const char *at = message; *at && used + (3 * SYLLABLE_BYTES) < sizeof phrase.text;) {
        ucs4_t code_point = 0;
        size_t bytes = (size_t)u8_mbtouc(&code_point, (const uint8_t *)at, strlen(at));
        bool in_number = at > message && ascii_is_digit(at[-1]) && ascii_is_digit(at[1]);
        if (code_point >= CIRCLED_ONE && code_point < CIRCLED_ONE + 9) {
            phrase.text[used++] = ' ';
            phrase.text[used++] = (char)('1' + code_point - CIRCLED_ONE);
        } else if (str_after_prefix(at, "전부")) { /* A choice may use either word for "all". */
            bytes = strlen("모두");
            used += (size_t)snprintf(phrase.text + used, sizeof phrase.text - used, "모두");
        } else if (at > message && str_after_prefix(at, "번째")) { /* "첫번째" is two words. */
            bytes = strlen("번째");
            used += (size_t)snprintf(phrase.text + used, sizeof phrase.text - used, "%s번째",
                                     ascii_is_digit(at[-1]) || at[-1] == ' ' ? "" : " ");
        } else if (code_point >= 0xac00 && code_point <= 0xd7a3) {
            memcpy(phrase.text + used, at, bytes);
            used += bytes;
        } else if (code_point < 0x80 &&
                   (ascii_is_alnum((char)code_point) || (code_point == '.' && in_number))) {
            phrase.text[used++] = ascii_lower((char)code_point);
        } else if (code_point != ',' || !in_number || strspn(at + 1, "0123456789") != 3) {
            phrase.text[used++] = (char)(code_point == ',' ? comma : ' ');
        }
        at += bytes;
    }
    return phrase;
}

/* Copies the next word and advances the cursor. Returns false at the end. */
static bool next_word(const char **cursor, struct phrase *word)
{
    *cursor += strspn(*cursor, " ,");
    size_t bytes = strcspn(*cursor, " ,");
    memcpy(word->text, *cursor, bytes);
    word->text[bytes] = 0;
    *cursor += bytes;
    return bytes > 0;
}

/* Returns whether the text is empty or consists of particles and endings. */
static bool is_suffix(const char *text)
{
    uint64_t starts = 1; /* Bit n is set if a chain of suffixes ends before syllable n. */
    size_t syllables = strlen(text) / SYLLABLE_BYTES;
    if (strlen(text) % SYLLABLE_BYTES || syllables > (size_t)2 * MAX_SUFFIXES)
        return false;
    for (size_t i = 0; i < syllables; i++) {
        for (const char *at = suffixes; (starts >> i & 1) && *at; at += strcspn(at, " ") + 1) {
            size_t bytes = strcspn(at, " ");
            if (strncmp(text + (i * SYLLABLE_BYTES), at, bytes) == 0)
                starts |= UINT64_C(1) << (i + (bytes / SYLLABLE_BYTES));
        }
    }
    return starts >> syllables & 1;
}

static bool is_listed(const char *word, const char *vocabulary, bool with_suffix)
{
    for (const char *at = vocabulary; *at; at += strcspn(at, " ") + 1) {
        size_t bytes = strcspn(at, " ");
        if (strncmp(word, at, bytes) == 0 && (with_suffix ? is_suffix(word + bytes) : !word[bytes]))
            return true;
    }
    return false;
}

static bool has_word(const char *text, const char *vocabulary, bool with_suffix)
{
    struct phrase word;
    while (next_word(&text, &word))
        if (is_listed(word.text, vocabulary, with_suffix))
            return true;
    return false;
}

static bool is_filler(const char *word)
{
    return is_suffix(word) || is_listed(word, fillers, true);
}

static bool is_negation(const char *word)
{
    static const char *const parts[] = {"않",   "없",   "아니", "아닌", "아닐", "아님",
                                        "아닙", "아냐", "말고", "빼고", "제외"};
    for (size_t i = 0; i < sizeof parts / sizeof *parts; i++)
        if (strstr(word, parts[i]))
            return true;
    const char *inner = strstr(word, "안");
    inner = inner ? inner : strstr(word, "못");
    /* "t" is what remains of "won't". "안전" is not a negation, unlike "실패안할듯". */
    return (inner && is_suffix(inner + SYLLABLE_BYTES)) ||
           is_listed(word, "no not t never none nothing cannot except without dont wont ", false);
}

static unsigned count_negations(const char *text)
{
    struct phrase word;
    unsigned count = 0;
    while (next_word(&text, &word))
        count += is_negation(word.text);
    return count;
}

/* Erases everything up to the last correction that is followed by more content, as in "1번 말고
 * 2번". */
static void apply_corrections(struct phrase *phrase)
{
    static const char *const markers[] = {"말고",  "아니고", "아니라",   "아니 ",
                                          "정정 ", "sorry ", "actually "};
    for (size_t i = 0; i < sizeof markers / sizeof *markers; i++) {
        for (char *at = phrase->text; (at = strstr(at, markers[i])) != NULL;) {
            at += strlen(markers[i]);
            const char *rest = at;
            struct phrase word;
            bool has_more = false;
            while (next_word(&rest, &word))
                has_more = has_more || !is_suffix(word.text);
            if (has_more)
                memset(phrase->text, ' ', (size_t)(at - phrase->text));
        }
    }
}

/* "것 같은데" means "I think", and must not be taken for the "같은" (same) of a choice. */
static void erase_hedges(struct phrase *phrase)
{
    static const char *const hedges[] = {"것 같", "것같", "거 같", "거같", "같은데"};
    for (size_t i = 0; i < sizeof hedges / sizeof *hedges; i++) {
        for (char *at = phrase->text; (at = strstr(at, hedges[i])) != NULL;) {
            size_t bytes = strlen(hedges[i]);
            memset(at, ' ', bytes + strcspn(at + bytes, " ,"));
        }
    }
}

/* Returns the bytes of an English inflection that ends a word here, or 0. */
static size_t inflection_bytes(const char *at)
{
    struct phrase rest;
    size_t bytes = strspn(at, "abcdefghijklmnopqrstuvwxyz");
    snprintf(rest.text, sizeof rest.text, "%.*s", (int)bytes, at);
    return is_listed(rest.text, "s es d ed ing ", false) ? bytes : 0;
}

/* Returns the length of the needle at `at` if spaces are ignored, or 0 if it is not there. */
static size_t match_at(const char *text, const char *at, const char *needle)
{
    const char *end = at;
    size_t matched = 0;
    char before = (char)(at > text ? at[-1] : ' ');
    for (; *(needle += strspn(needle, " ")); needle++, end++, matched++) {
        end += matched ? strspn(end, " ") : 0;
        if (*end != *needle)
            return 0;
    }
    if (!matched || (ascii_is_lower(*at) && ascii_is_lower(before)) ||
        (ascii_is_digit(*at) && (ascii_is_digit(before) || before == '.')))
        return 0;
    end += ascii_is_lower(end[-1]) ? inflection_bytes(end) : 0;
    if ((ascii_is_lower(end[-1]) && ascii_is_lower(*end)) ||
        (ascii_is_digit(end[-1]) && (ascii_is_digit(*end) || *end == '.')))
        return 0;
    /* A single syllable occurs inside many words, so it must stand alone. */
    if (matched == SYLLABLE_BYTES && (*at & 0x80)) {
        struct phrase rest;
        snprintf(rest.text, sizeof rest.text, "%.*s", (int)strcspn(end, " ,"), end);
        if (before != ' ' || !(is_suffix(rest.text) || is_listed(rest.text, alternatives, false)))
            return 0;
    }
    return (size_t)(end - at);
}

/* Returns whether the needle occurred. */
static bool erase(struct phrase *phrase, const char *needle)
{
    bool found = false;
    for (char *at = phrase->text; *at; at++) {
        size_t bytes = match_at(phrase->text, at, needle);
        memset(at, ' ', bytes);
        found = found || bytes;
    }
    return found;
}

/* Cuts a choice's word to its stem. Returns false if it is too common to name a choice. */
static bool to_stem(char *word)
{
    size_t bytes = strlen(word);
    if (is_filler(word) || is_negation(word))
        return false;
    if (ascii_is_digit(word[0])) {
        word[strspn(word, "0123456789.")] = 0;
        return word[1] != 0;
    }
    size_t min_bytes = ascii_is_lower(word[0]) ? 2 : 2 * SYLLABLE_BYTES;
    if (is_listed(word + (bytes < SYLLABLE_BYTES ? bytes : SYLLABLE_BYTES), "이 을 은 이나 ",
                  false))
        min_bytes = strcmp(word, "같은") == 0 ? min_bytes : SYLLABLE_BYTES;
    for (size_t end = min_bytes; end < bytes; end++) {
        bool inflected = end >= 4 && inflection_bytes(word + end) == bytes - end;
        if (inflected || is_suffix(word + end) || is_listed(word + end, alternatives, false)) {
            word[end] = 0;
            break;
        }
    }
    return bytes > 1;
}

/* Returns the index that "2", "2번도요" or "b요" stands for, or -1. */
static int label_index(const char *word, unsigned count, bool letters)
{
    size_t digits = strspn(word, "0123456789");
    unsigned number = 0;
    if (letters && word[0] > 'a' && word[0] < (char)('a' + count) && is_suffix(word + 1))
        return word[0] -
               'a'; /* A lone "a" may be the article, which chat_parse_choice() decides. */
    for (size_t i = 0; i < digits && digits <= 2; i++)
        number = (number * 10) + (unsigned)(word[i] - '0');
    /* A counter makes it an amount: "2명". */
    if (!number || number > count || !is_suffix(word + digits) ||
        is_listed(word + digits, "명 건 개 회 만 ", true))
        return -1;
    return (int)number - 1;
}

struct reading {
    struct phrase rest; /* The message without the parts that have been matched. */
    struct phrase choices[CHAT_MAX_CHOICES];
    unsigned count;
    uint32_t named;      /* The choices that are named in full or by their label. */
    uint32_t candidates; /* The choices that have every word that was matched. */
    bool by_word, by_text;
    unsigned leftovers;
};

static void begin_choice_matching(struct reading *matcher, const char *const *choices,
                                  unsigned count)
{
    matcher->count = count < CHAT_MAX_CHOICES ? count : CHAT_MAX_CHOICES;
    matcher->candidates = (UINT32_C(1) << matcher->count) - 1;
    for (unsigned i = 0; i < matcher->count; i++)
        matcher->choices[i] = normalize(choices[i], ' ');
    erase_hedges(&matcher->rest);
}

/* Longer texts go first, so that "cache-2" is not read as "cache". */
static void match_texts(struct reading *matcher)
{
    for (size_t bytes = CHAT_TEXT_BYTES; bytes-- > 1;) {
        for (unsigned i = 0; i < matcher->count; i++) {
            const char *text = matcher->choices[i].text;
            if (strlen(text) != bytes)
                continue;
            text += str_after_prefix(text, "약 ") || str_after_prefix(text, "about ")
                        ? strcspn(text, " ")
                        : 0;
            struct phrase rest = matcher->rest;
            if (!erase(&rest, text))
                continue;
            matcher->named |= UINT32_C(1) << i;
            matcher->by_text = true;
            /* A choice such as "2" stays in the message, where it may also be a label. */
            if (label_index(text, matcher->count, false) < 0)
                matcher->rest = rest;
        }
    }
}

static void match_words(struct reading *matcher)
{
    struct phrase word;
    for (unsigned i = 0; i < matcher->count; i++) {
        for (const char *cursor = matcher->choices[i].text; next_word(&cursor, &word);) {
            if (!to_stem(word.text) || !erase(&matcher->rest, word.text))
                continue;
            matcher->by_word = true;
            for (unsigned other = 0; other < matcher->count; other++) {
                struct phrase choice = matcher->choices[other];
                if (other != i && !erase(&choice, word.text))
                    matcher->candidates &= ~(UINT32_C(1) << other);
            }
        }
    }
}

/* Splits "1번이랑4번" before each number that follows a syllable. */
static void match_labels(struct reading *matcher, bool letters)
{
    struct phrase word;
    for (const char *cursor = matcher->rest.text; next_word(&cursor, &word);) {
        for (size_t i = 1; word.text[i]; i++) {
            if (ascii_is_digit(word.text[i]) && (word.text[i - 1] & 0x80)) {
                cursor -= strlen(word.text + i);
                word.text[i] = 0;
                break;
            }
        }
        int index = label_index(word.text, matcher->count, letters);
        if (index >= 0)
            matcher->named |= UINT32_C(1) << (unsigned)index;
        else
            matcher->leftovers += !is_filler(word.text) && !is_negation(word.text);
    }
}

/* "첫 번째만" and "only the first" rule out a choice that has all of another's words and more. */
static uint32_t find_shortest_choice(const struct reading *matcher, uint32_t candidates)
{
    uint32_t shortest = candidates;
    for (unsigned i = 0; i < matcher->count; i++) {
        for (unsigned other = 0; other < matcher->count && candidates >> i & 1; other++) {
            struct phrase longer = matcher->choices[other], word;
            bool has_all = strlen(longer.text) > strlen(matcher->choices[i].text);
            for (const char *cursor = matcher->choices[i].text; next_word(&cursor, &word);)
                has_all = has_all && strstr(longer.text, word.text);
            shortest &= ~((uint32_t)has_all << other);
        }
    }
    return shortest;
}

/* The amounts in a phrase. "Tens to hundreds" and "100~200건" span from the least to the greatest.
 */
struct phrase_amounts {
    struct quantity span;
    bool has_count, has_unit;
    unsigned other_words;
};

static struct phrase_amounts read_phrase_amounts(const char *text)
{
    struct phrase_amounts amounts = {.span = {INT64_MAX, 0}};
    while (*(text += strspn(text, " "))) {
        struct phrase word;
        struct quantity quantity;
        const char *rest = quantity_read(text, &quantity);
        /* Before a number, "한" means "about". */
        if (str_after_prefix(text, "한 ") &&
            quantity_read(text + strlen("한 "), &(struct quantity){0}))
            rest = NULL;
        if (rest && quantity_has_unit(rest)) {
            amounts.has_unit = true;
            text = rest;
            next_word(&text, &word);
            continue;
        }

        if (rest)
            snprintf(word.text, sizeof word.text, "%.*s", (int)strcspn(rest, " "), rest);
        if (rest && (rest[-1] == ' ' || is_suffix(word.text))) {
            amounts.has_count = true;
            if (quantity.min < amounts.span.min)
                amounts.span.min = quantity.min;
            if (quantity.max > amounts.span.max)
                amounts.span.max = quantity.max;
            text = rest;
            continue;
        }

        next_word(&text, &word);
        amounts.other_words += !is_filler(word.text) && !is_negation(word.text) &&
                               !is_listed(word.text, amount_words, false);
    }
    return amounts;
}

/* A message that is only an amount selects the choice that includes it. If the choices have amounts
 * but none includes this one, the message is still a guess, so it is unclear. */
static enum chat_match match_choice_by_amount(const struct reading *matcher, bool is_doubtful,
                                              unsigned *index)
{
    const struct phrase_amounts guess = read_phrase_amounts(matcher->rest.text);
    if (guess.other_words || !(guess.has_count || guess.has_unit))
        return CHAT_NO_MATCH;

    unsigned counted = 0;
    unsigned including = 0;
    for (unsigned i = 0; i < matcher->count; i++) {
        const struct phrase_amounts choice = read_phrase_amounts(matcher->choices[i].text);
        counted += choice.has_count || choice.has_unit;
        if (choice.has_count && choice.span.min <= guess.span.min &&
            guess.span.max <= choice.span.max) {
            *index = i;
            including++;
        }
    }

    if (!counted && !guess.has_unit)
        return CHAT_NO_MATCH;
    if (is_doubtful || guess.has_unit || counted < 2 || including != 1)
        return CHAT_UNCLEAR;
    return CHAT_MATCH;
}

bool chat_means_all(const char *message)
{
    struct phrase phrase = normalize(message, ' ');
    return !count_negations(phrase.text) && !has_word(phrase.text, question_words, true) &&
           (has_word(phrase.text, "모두 몽땅 all everything ", true) ||
            has_word(phrase.text, "다 ", false)) &&
           !has_word(phrase.text, "거의 almost nearly 살아 safe survive survives kept saved ",
                     true) &&
           !strstr(phrase.text, "남") && !strstr(phrase.text, "저장") &&
           !strstr(phrase.text, "고생") && !strstr(phrase.text, "수고") &&
           !has_word(phrase.text, "thanks thank hi hello ", false);
}

bool chat_means_none(const char *message)
{
    struct phrase phrase = normalize(message, ' ');
    return has_word(phrase.text, "하나도 전혀 none nothing zero ", false) &&
           !has_word(phrase.text, "몰라 left remains survives ", true) &&
           !strstr(phrase.text, "남") && !strstr(phrase.text, "모르");
}

enum chat_match chat_match_choice(const char *message, const char *const *choices, unsigned count,
                                  unsigned *index)
{
    struct reading matcher = {.rest = normalize(message, ' ')};
    if (has_word(matcher.rest.text, question_words, true))
        return CHAT_NO_MATCH;
    apply_corrections(&matcher.rest);
    begin_choice_matching(&matcher, choices, count);
    unsigned negations = count_negations(matcher.rest.text);
    match_texts(&matcher);
    match_words(&matcher);
    match_labels(&matcher, true);
    int letter =
        matcher.named || matcher.by_word ? -1 : chat_parse_choice(message, (int)matcher.count);
    matcher.named |= letter >= 0 ? UINT32_C(1) << (unsigned)letter : 0;
    if (!matcher.named && !matcher.by_word)
        return match_choice_by_amount(&matcher, negations || strchr(message, '%'), index);
    uint32_t found = matcher.named ? matcher.named : matcher.candidates;
    if (!matcher.named && found &&
        (strstr(matcher.rest.text, "만") || has_word(matcher.rest.text, "only just ", false)))
        found = find_shortest_choice(&matcher, found);
    if (!(found & matcher.candidates) || (found & (found - 1)))
        return CHAT_UNCLEAR;
    for (*index = 0; !(found >> *index & 1);)
        ++*index;
    const char *choice = matcher.choices[*index].text;
    unsigned expected = matcher.by_text || matcher.by_word ? count_negations(choice) : 0;
    bool undecided = has_word(matcher.rest.text, alternatives, false) &&
                     (matcher.named || strstr(matcher.rest.text, "아니면"));
    return negations != expected || undecided ||
                   matcher.leftovers > (matcher.named ? MAX_LEFTOVERS : 0)
               ? CHAT_UNCLEAR
               : CHAT_MATCH;
}

enum chat_match chat_match_components(const char *message, const char *const *names, unsigned count,
                                      int64_t *bits)
{
    static const char *const aliases[][2] = {{"lb", "로드밸런서"}, {"lb", "load balancer"},
                                             {"lb", "엘비"},       {"cache", "캐시"},
                                             {"db", "디비"},       {"redis", "레디스"}};
    struct reading matcher = {.rest = normalize(message, ',')};
    if (has_word(matcher.rest.text, question_words, true))
        return CHAT_NO_MATCH;
    begin_choice_matching(&matcher, names, count);
    bool negated = count_negations(matcher.rest.text) > 0;
    match_texts(&matcher);
    /* "캐시 2" may be cache-2, so a name in Hangul counts only in a message without numbers. */
    bool has_numbers = strpbrk(matcher.rest.text, "0123456789") != NULL;
    for (size_t k = 0; !has_numbers && k < sizeof aliases / sizeof *aliases; k++)
        for (unsigned i = 0; i < matcher.count; i++)
            if (strcmp(names[i], aliases[k][0]) == 0 && erase(&matcher.rest, aliases[k][1]))
                matcher.named |= UINT32_C(1) << i;
    match_labels(&matcher, false);
    *bits = matcher.named;
    if (!matcher.named)
        return CHAT_NO_MATCH;
    return negated || matcher.leftovers ? CHAT_UNCLEAR : CHAT_MATCH;
}

bool chat_is_addition(const char *message)
{
    const struct phrase phrase = normalize(message, ' ');
    struct phrase word;
    for (const char *cursor = phrase.text; next_word(&cursor, &word);) {
        const char *also_particle = strstr(word.text, "도");
        if (is_listed(word.text, "also too plus 그리고 또 추가 ", true) ||
            (also_particle && is_suffix(also_particle) &&
             !is_listed(word.text, "저도 나도 아마도 ", true)))
            return true;
    }
    return str_after_prefix(phrase.text, "and ") || message[0] == '+';
}

bool chat_is_correction(const char *message)
{
    const struct phrase phrase = normalize(message, ' ');
    const char *cursor = phrase.text;
    struct phrase word;
    return next_word(&cursor, &word) && is_listed(word.text, corrections, false);
}

bool chat_is_negated(const char *message)
{
    struct phrase phrase = normalize(message, ' ');
    apply_corrections(&phrase);
    erase(&phrase, "no"); /* Before a number it is a correction: "40k, no, 50k". */
    return count_negations(phrase.text) > 0;
}

bool chat_is_pleasantry(const char *message)
{
    const struct phrase phrase = normalize(message, ' ');
    struct phrase word;
    bool any = false;
    for (const char *cursor = phrase.text; next_word(&cursor, &word); any = true)
        if (!is_listed(word.text, pleasantries, true) && !is_suffix(word.text))
            return false;
    return any;
}

bool chat_is_unfinished(const char *message)
{
    static const char *const endings[] = {",",    "고",   "서",  "면",   "는데",     "지만", "니까",
                                          "는",   "은",   "을",  "를",   "라도",     "해도", "어도",
                                          " and", " but", " so", " the", " because", " that"};
    size_t bytes = strlen(message);
    for (size_t i = 0; i < sizeof endings / sizeof *endings; i++)
        if (bytes > strlen(endings[i]) &&
            strcmp(message + bytes - strlen(endings[i]), endings[i]) == 0)
            return true;
    return false;
}
