/* Stems English words and splits Korean ones. See tokens.h. */
#include "lab/modes/search/index/tokens.h"

#include <string.h>

#include "sim/engine/ascii.h"
#include "sim/engine/hash.h"

#define SYLLABLE_BYTES    3
#define MIN_STEM_BYTES    3
#define EXACT_WORD_WEIGHT 0.3f
#define WORD_PART_WEIGHT  0.5f
#define SYLLABLE_WEIGHT   0.5f

/* Each entry has a space on both sides. The Korean ones are question words and verb endings. */
static const char english_stop_words[] =
    " a about after an and are at be best better can do does for from how i if in is it me much "
    "must my of on or our see should the to use vs we what when which why will with you there "
    "that this have has get so us just really even any need way one all but not no t s than then "
    "they them into up out actually uses used using gets getting needs needed ";
static const char korean_stop_words[] =
    " 나요 어요 아요 해요 에요 예요 이요 까요 가요 네요 세요 려요 져요 와요 돼요 "
    "는데 한데 인데 니다 습니 합니 됩니 입니 하나 되나 하면 되면 려면 하려 하는 "
    "되는 해야 어야 아야 했는 됐는 었는 았는 했더 더니 했어 됐어 었어 았어 하고 "
    "해서 어서 하게 인가 은가 는지 는가 건가 을까 할까 뭔가 어떻 떻게 얼마 마나 "
    "무엇 오늘 시작 시에 작하 다들 몇 있나 있는 있을 없나 이유 방법 그냥 진짜 이거 이게 무슨 정도 "
    "아닌 닌가 "
    "괜찮 찮나 싶은 은데 싶어 아니 하죠 되죠 뭐죠 뭐예 뭐임 해도 어떤 언제 어디 "
    "우리 저희 왜 뭐 수 때 안 꼭 좀 잘 거 건 것 ";

static const char *const particles[] = {"에서는", "에서", "에게", "으로", "부터", "까지", "보다",
                                        "처럼",   "마다", "이나", "이랑", "은",   "는",   "이",
                                        "가",     "을",   "를",   "의",   "에",   "로",   "와",
                                        "과",     "도",   "만",   "랑"};
/* Few nouns have one syllable, so the 도 of 속도 is not taken for a particle. */
static const char short_nouns[] = " 락 풀 큐 키 힙 값 ";
/* Their last syllable is no particle. Without it, 재시도 would match 재시작. */
static const char nouns_with_particle_ending[] = " 재시도 리트라이 릴레이 게이트웨이 모듈로 ";

struct tokenizer {
    token_visitor *visit;
    void *user;
    uint64_t previous_stem; /* It is 0 at the start of a phrase. */
};

static bool is_listed(const char *list, const char *word, size_t length)
{
    char spaced[TOKEN_WORD_BYTES + 2] = " ";
    memcpy(spaced + 1, word, length);
    spaced[length + 1] = ' ';
    return memmem(list, strlen(list), spaced, length + 2) != NULL;
}

static bool ends_with(const char *word, size_t length, const char *suffix)
{
    size_t bytes = strlen(suffix);
    return length >= bytes && memcmp(word + length - bytes, suffix, bytes) == 0;
}

static void emit(const struct tokenizer *tokenizer, uint64_t hash, float weight)
{
    tokenizer->visit(tokenizer->user, (struct token){(uint32_t)(hash ^ hash >> 32), weight});
}

size_t tokens_stem(char *word, size_t length)
{
    static const char *const rules[][2] = {
        {"ies", "y"}, {"sses", "ss"}, {"ss", "ss"}, {"alived", "alived"},
        {"ing", ""},  {"ed", ""},     {"s", ""}};
    if (length == strlen("ids") && ends_with(word, length, "ids"))
        return strlen("id");
    for (size_t i = 0; i < sizeof rules / sizeof *rules; i++) {
        size_t suffix = strlen(rules[i][0]), replacement = strlen(rules[i][1]);
        if (length < suffix + MIN_STEM_BYTES || !ends_with(word, length, rules[i][0]))
            continue;
        memcpy(word + length - suffix, rules[i][1], replacement);
        length -= suffix - replacement;
        break;
    }
    if (length > MIN_STEM_BYTES && word[length - 1] == 'e')
        length--;
    if (length > MIN_STEM_BYTES && word[length - 1] == word[length - 2])
        length--;
    return length;
}

static void emit_english_word(struct tokenizer *tokenizer, const char *text, size_t length,
                              float weight)
{
    char word[TOKEN_WORD_BYTES] = "";
    for (size_t i = 0; i < length; i++)
        word[i] = ascii_lower(text[i]);
    if (is_listed(english_stop_words, word, length))
        return;
    emit(tokenizer, hash_add_bytes(~HASH_START, word, length), weight * EXACT_WORD_WEIGHT);
    length = tokens_stem(word, length);
    uint64_t stem = hash_add_bytes(HASH_START, word, length);
    emit(tokenizer, stem, weight);
    /* Without a separator in the hash, "keep alive" gives the same token as "keepalive". */
    if (tokenizer->previous_stem)
        emit(tokenizer, hash_add_bytes(tokenizer->previous_stem, word, length), 1);
    tokenizer->previous_stem = stem;
}

/* Returns the length of the "max" of maxThreads or the "8" of 8GB, or else of the whole word. */
static size_t measure_word_part(const char *word, size_t length)
{
    for (size_t i = 1; i < length; i++) {
        bool is_upper = word[i] != ascii_lower(word[i]);
        bool follows_lower = word[i - 1] >= 'a' && word[i - 1] <= 'z';
        if ((is_upper && follows_lower) ||
            (ascii_is_digit(word[i - 1]) && ascii_is_letter(word[i])))
            return i;
    }
    return length;
}

static void emit_word_parts(const struct tokenizer *tokenizer, const char *word, size_t length)
{
    if (measure_word_part(word, length) == length)
        return;
    for (size_t part; length; word += part, length -= part) {
        part = measure_word_part(word, length);
        emit_english_word(&(struct tokenizer){tokenizer->visit, tokenizer->user, 0}, word, part,
                          WORD_PART_WEIGHT);
    }
}

static size_t strip_particle(const char *word, size_t length)
{
    if (is_listed(nouns_with_particle_ending, word, length))
        return length;
    for (size_t i = 0; i < sizeof particles / sizeof *particles; i++) {
        if (!ends_with(word, length, particles[i]))
            continue;
        size_t rest = length - strlen(particles[i]);
        if (rest != SYLLABLE_BYTES || is_listed(short_nouns, word, rest))
            return rest;
    }
    return length;
}

static void emit_korean_word(struct tokenizer *tokenizer, const char *word, size_t length)
{
    const size_t pair = 2 * (size_t)SYLLABLE_BYTES;
    tokenizer->previous_stem = 0;
    length = strip_particle(word, length);
    if (!length || is_listed(korean_stop_words, word, length < pair ? length : pair))
        return;
    if (length == SYLLABLE_BYTES)
        emit(tokenizer, hash_add_bytes(HASH_START, word, length), SYLLABLE_WEIGHT);
    for (size_t i = 0; i + pair <= length; i += SYLLABLE_BYTES)
        if (!is_listed(korean_stop_words, word + i, pair))
            emit(tokenizer, hash_add_bytes(HASH_START, word + i, pair), 1);
}

static size_t measure_english_word(const char *text, size_t length)
{
    size_t end = 0;
    while (end < length && end < TOKEN_WORD_BYTES &&
           (ascii_is_letter(text[end]) || ascii_is_digit(text[end])))
        end++;
    return end;
}

/* The lead bytes 0xea to 0xed cover all Hangul syllables. */
static size_t measure_korean_word(const char *text, size_t length)
{
    size_t end = 0;
    while (end + SYLLABLE_BYTES <= length && end + SYLLABLE_BYTES <= TOKEN_WORD_BYTES &&
           (unsigned char)text[end] >= 0xea && (unsigned char)text[end] <= 0xed)
        end += SYLLABLE_BYTES;
    return end;
}

size_t tokens_measure_word(const char *text, size_t length)
{
    return measure_english_word(text, length) + measure_korean_word(text, length);
}

bool tokens_is_determiner(const char *word, size_t length)
{
    return length <= strlen("the") && is_listed(" a an the my our its ", word, length);
}

void tokens_visit(const char *text, size_t length, token_visitor *visit, void *user)
{
    struct tokenizer tokenizer = {visit, user, 0};
    for (const char *end = text + length; text < end;) {
        size_t rest = (size_t)(end - text);
        size_t english = measure_english_word(text, rest), korean = measure_korean_word(text, rest);
        const char *brace = *text == '{' ? memchr(text, '}', rest) : NULL;
        if (english) {
            emit_english_word(&tokenizer, text, english, 1);
            emit_word_parts(&tokenizer, text, english);
            text += english;
        } else if (korean) {
            emit_korean_word(&tokenizer, text, korean);
            text += korean;
        } else {
            if (strchr(".,?!|\n", *text))
                tokenizer.previous_stem = 0;
            text = brace ? brace + 1 : text + 1;
        }
    }
}

bool tokens_contain(const struct token_set *set, uint32_t hash)
{
    for (unsigned i = 0; i < set->count; i++)
        if (set->items[i].hash == hash)
            return true;
    return false;
}

static void add_to_set(void *user, struct token token)
{
    struct token_set *set = user;
    if (set->count < TOKEN_SET_MAX && !tokens_contain(set, token.hash))
        set->items[set->count++] = token;
}

void tokens_collect(struct token_set *set, const char *text, size_t length)
{
    set->count = 0;
    tokens_visit(text, length, add_to_set, set);
}
