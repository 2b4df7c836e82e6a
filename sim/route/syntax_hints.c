/*
 * Explains syntax errors that come from writing Java, SQL or redis-cli syntax in a route.
 *
 * These checks run only after a line has failed to parse, so they never change what is accepted.
 */
#include "sim/engine/ascii.h"
#include "sim/engine/str.h"
#include "sim/route/parser.h"
#include "sim/route/syntax.h"

ROUTE_ERROR(HINT_COMMENT, "only `#` starts a comment, so `{0}` is read as code",
            "주석은 `#`으로만 시작하므로 `{0}` 부분을 코드로 읽었습니다");
ROUTE_ERROR(HINT_DASH, "`{0}` has a typographic dash; type the minus sign `-` instead",
            "`{0}`의 대시는 빼기 기호가 아닙니다. `-`로 다시 입력하세요");
ROUTE_ERROR(HINT_BRACES,
            "a route has no braces or blocks; repeat `if CONDITION STEP` on each conditional line",
            "라우트에는 중괄호와 블록이 없습니다. 조건이 필요한 줄마다 `if CONDITION STEP`으로 "
            "쓰세요");
ROUTE_ERROR(HINT_PARENTHESES,
            "conditions and values have no parentheses; write them as in `if n <= 0 return`",
            "조건과 값에는 괄호를 쓰지 않습니다. `if n <= 0 return`처럼 쓰세요");
ROUTE_ERROR(HINT_STRING, "a route has no strings; write numbers and names without quotes",
            "라우트에는 문자열이 없습니다. 숫자와 이름은 따옴표 없이 쓰세요");
ROUTE_ERROR(HINT_CAPITALS, "keywords are lowercase; did you mean `{1}`?",
            "키워드는 소문자로 씁니다. 혹시 `{1}`인가요?");
ROUTE_ERROR(HINT_OTHER_NAME, "a route has no `{0}`; write `{1}` instead",
            "라우트에는 `{0}` 구문이 없습니다. 대신 `{1}` 형식으로 쓰세요");
ROUTE_ERROR(HINT_ROLLBACK,
            "there is no `{0}` step; `throw NAME` fails the request and rolls the transaction back",
            "`{0}` 단계는 없습니다. `throw NAME`으로 요청을 실패시키면 트랜잭션이 롤백됩니다");
ROUTE_ERROR(HINT_ANNOTATION,
            "a route has no annotations; write the steps that `{0}` stands for (see `help route`)",
            "라우트에는 애너테이션이 없습니다. `{0}`의 동작을 단계로 쓰세요(`help route` 참고)");
ROUTE_ERROR(HINT_TYPE, "variables have no declared type; remove `{0}`",
            "변수에는 타입을 선언하지 않습니다. `{0}` 부분을 지우세요");
ROUTE_ERROR(HINT_COMPOUND,
            "there is no `++`, `--`, `+=` or `-=`; write the whole assignment, as in `{1}`",
            "`++`, `--`, `+=`, `-=` 연산자는 없습니다. `{1}`처럼 대입식을 모두 쓰세요");
ROUTE_ERROR(HINT_OPERATOR, "`{0}` is not supported; the arithmetic operators are +, -, *, / and %",
            "`{0}` 연산은 지원하지 않습니다. 산술 연산자는 +, -, *, /, %입니다");
ROUTE_ERROR(HINT_COMPARISON, "`{0}` is not a comparison operator; write `{1}`",
            "`{0}` 기호는 비교 연산자가 아닙니다. `{1}` 연산자를 쓰세요");
ROUTE_ERROR(HINT_SQL, "a step is not an SQL statement; write `{1}`",
            "단계는 SQL 문법을 쓰지 않습니다. `{1}` 형식으로 쓰세요");
ROUTE_ERROR(HINT_COLUMN,
            "no earlier step assigns the variable `{0}`; if you mean a column, write `value`, "
            "which is a row's only column",
            "앞선 단계에서 `{0}` 변수에 값을 대입하지 않았습니다. 컬럼을 뜻했다면 행의 유일한 "
            "컬럼인 `value`를 쓰세요");
ROUTE_ERROR(HINT_NO_REDIS, "the step needs the name of a Redis before the key `{0}`; write `{1}`",
            "`{0}` 키 앞에 Redis의 이름이 필요합니다. `{1}` 형식으로 쓰세요");
ROUTE_ERROR(HINT_REDIS_CLI, "a step does not use the syntax of redis-cli; write `{1}`",
            "단계는 redis-cli 문법을 쓰지 않습니다. `{1}` 형식으로 쓰세요");
ROUTE_ERROR(HINT_OUTCOME,
            "`{1}` takes the name of an outcome, not a status code, a value or an exception; write "
            "it as in `{1} sold-out`",
            "`{1}` 뒤에는 상태 코드, 값, 예외가 아니라 결과의 이름을 씁니다. `{1} sold-out`처럼 "
            "쓰세요");

/* Words that start a statement in another language, and the steps that do the same. */
static const struct {
    const char *keywords, *step;
} foreign_steps[] = {
    {"@transactional start transaction", "begin"},
    {"synchronized", "lock ITEM"},
    {"try catch finally", "STEP catch ERROR [STEP]"},
    {"while foreach", "for NAME in LIST STEP"},
    {"thread.sleep", "sleep DURATION"},
    {"decr decrby", "incr REDIS ITEM by=-1"},
    {"incrby", "incr REDIS ITEM by=N"},
    {"setnx", "set REDIS ITEM = VALUE nx"},
    {"setex psetex", "set REDIS ITEM = VALUE ttl=10s"},
    {"pexpire expireat pexpireat", "expire REDIS ITEM 10s"},
    {"del", "delete REDIS ITEM"},
};

/* Returns whether the list contains the word, ignoring case. A Java call is compared up to its
 * parenthesis. */
static bool is_among(const char *word, const char *list)
{
    char lower[DRAFT_LINE_BYTES];
    text_add_lower(&TEXT_CLEARED(lower), word);
    return lower[0] && span_listed(lower, 1 + strcspn(lower + 1, "("), list);
}

static bool has_later_word(const struct parser *p, const char *list)
{
    for (unsigned i = p->next + 1; i < p->count; i++)
        if (is_among(p->words[i], list))
            return true;
    return false;
}

/* Each of the following functions returns false if it has replaced the error. */

static bool check_punctuation(const struct parser *p, const char *word)
{
    const struct error_code *code = NULL;
    if (strstr(word, "//") || strstr(word, "/*") || strncmp(word, "--", 2) == 0)
        code = HINT_COMMENT;
    else if (strstr(word, "\xE2\x80\x93") || strstr(word, "\xE2\x80\x94") ||
             strstr(word, "\xE2\x88\x92"))
        code = HINT_DASH;
    else if (word[0] == '{' || word[0] == '}')
        code = HINT_BRACES;
    else if (word[0] == '\'' || word[0] == '"')
        code = HINT_STRING;
    return !code || parser_fail(p, word, code, NULL);
}

/* `p->next` is the step's first word, which is not a keyword. */
static bool check_keyword(const struct parser *p)
{
    const char *word = peek(p, 0);
    for (size_t i = 0; i < sizeof foreign_steps / sizeof *foreign_steps; i++)
        if (is_among(word, foreign_steps[i].keywords))
            return parser_fail(p, word, HINT_OTHER_NAME, foreign_steps[i].step);
    if (is_among(word, "rollback"))
        return parser_fail(p, word, HINT_ROLLBACK, NULL);
    if (word[0] == '@')
        return parser_fail(p, word, HINT_ANNOTATION, NULL);
    if (is_among(word, "int long integer var val final let const boolean string") &&
        peek(p, 1)[0] != 0 && strcmp(peek(p, 1), "=") != 0)
        return parser_fail(p, word, HINT_TYPE, NULL);
    return true;
}

/* `p->next` is the step's first word, and `word` is the word that failed. */
static bool check_step(const struct parser *p, const char *word)
{
    char keyword[DRAFT_LINE_BYTES];
    text_add_lower(&TEXT_CLEARED(keyword), peek(p, 0));
    const enum step_type type = step_by_keyword(keyword);
    const bool names_component = component_find(p->world, peek(p, 1)) != 0;
    const bool is_count = type == STEP_SELECT && is_among(peek(p, 1), "count");
    const char *usage = step_syntax[type].usage;
    if (type == STEP_ABSENT)
        return word != peek(p, 0) || check_keyword(p);
    if (type == STEP_SELECT && has_later_word(p, "from"))
        return parser_fail(p, word, ROUTE_NOT_SQL, NULL);
    if (step_has_trait(type, TRAIT_STATEMENT) &&
        ((!names_component && is_among(peek(p, 1), "into from")) ||
         (is_among(peek(p, 2), "set where") && !is_count) || is_among(word, "values")))
        return parser_fail(p, word, HINT_SQL, usage);
    if (step_class_of(type) == STEP_CLASS_REDIS && !names_component && word == peek(p, 1) &&
        (is_among(peek(p, 2), "= catch") ||
         (type == STEP_EXPIRE && ascii_is_digit(peek(p, 2)[0])) || !peek(p, 2)[0] ||
         is_option(peek(p, 2))))
        return parser_fail(p, word, HINT_NO_REDIS, usage);
    if (type == STEP_SET && names_component && word > peek(p, 1) &&
        p->error->id == ERROR_EXTRA_WORD && (word == peek(p, 3) || is_among(word, "ex px xx")))
        return parser_fail(p, word, HINT_REDIS_CLI, "set REDIS ITEM = VALUE [nx] [ttl=10s]");
    if (step_has_trait(type, TRAIT_ENDS_RUN) && p->next + 1 < p->count &&
        ((is_among(peek(p, 1), "new") && word == peek(p, 2)) ||
         (word == peek(p, 1) && (ascii_is_digit(word[0]) || strpbrk(word, "(.")))))
        return parser_fail(p, peek(p, 1), HINT_OUTCOME, keyword);
    if ((type == STEP_UPDATE || type == STEP_DELETE || is_count) &&
        p->error->id == ROUTE_UNASSIGNED && p->next + 3 < p->count && word > peek(p, 3) &&
        !is_among(word, "null none"))
        return parser_fail(p, word, HINT_COLUMN, NULL);
    return true;
}

static bool check_operators(const struct parser *p, const char *word)
{
    const bool is_update = is_among(peek(p, 0), "update");
    if (strstr(word, "++") || strstr(word, "--") || strstr(word, "+=") || strstr(word, "-=") ||
        (word == peek(p, 0) && is_among(peek(p, 1), "+= -= ++")))
        return parser_fail(p, word, HINT_COMPOUND,
                           is_update ? "update TABLE KEY = value - 1" : "n = n - 1");
    if (is_among(word == peek(p, 0) ? peek(p, 1) : word, "*= /= %="))
        return parser_fail(p, word == peek(p, 0) ? peek(p, 1) : word, HINT_OTHER_NAME,
                           is_update ? "update TABLE KEY = value * 2" : "n = n * 2");
    if (word[0] == '(' || (strchr(word, '(') && is_among(word, "if for")))
        return parser_fail(p, word, HINT_PARENTHESES, NULL);
    if (p->expects_comparison && is_among(word, "= === is <>"))
        return parser_fail(p, word, HINT_COMPARISON, word[0] == '<' ? "!=" : "==");
    if (p->error->id != ERROR_EXTRA_WORD)
        return true;
    if (is_among(word, "** ^ & | << >> >>> mod div"))
        return parser_fail(p, word, HINT_OPERATOR, NULL);
    return !is_among(word, "+ - * / %") || parser_fail(p, word, ROUTE_NO_ARITHMETIC, NULL);
}

static bool check_word(const struct parser *p, const char *word)
{
    char lower[DRAFT_LINE_BYTES];
    if (p->error->id != ERROR_EXTRA_WORD && p->error->id != ROUTE_UNASSIGNED)
        return true;
    if (is_among(word, "null none"))
        return parser_fail(p, word, HINT_OTHER_NAME, "nil");
    if (is_among(word, "now current_timestamp system.currenttimemillis instant.now") &&
        strcmp(word, "now") != 0)
        return parser_fail(p, word, HINT_OTHER_NAME, "now");
    if (is_among(word, "true false"))
        return parser_fail(p, word, HINT_OTHER_NAME, is_among(word, "true") ? "1" : "0");
    text_add_lower(&TEXT_CLEARED(lower), word);
    const bool is_keyword =
        step_by_keyword(lower) != STEP_ABSENT ||
        is_among(word, "for share where limit offset skip locked nx in catch nil value");
    return strcmp(lower, word) == 0 || !is_keyword || parser_fail(p, word, HINT_CAPITALS, lower);
}

void parser_explain(struct parser *p)
{
    const struct draft_line *line = &p->draft->lines[p->line];
    if (!line->is_from_command || p->error->id == ERROR_MISSING_WORD)
        return;
    const char *at = p->text + (p->error->byte - line->byte);
    const char *step = p->text + (line->handler_offset ? line->handler_offset : line->step_offset);
    unsigned failed_index = 0;
    parser_split(p); /* Parsing has split options and items in place. */
    while (failed_index + 1 < p->count && p->words[failed_index + 1] <= at)
        failed_index++;
    while (p->next + 1 < p->count && p->words[p->next] < step)
        p->next++;
    if (peek(p, 0)[0] == '@') /* An annotation's arguments may look like an assignment. */
        failed_index = p->next;
    if (strcmp(peek(p, 1), "=") == 0 && failed_index >= p->next + 2)
        p->next += 2;
    const char *word = p->words[failed_index];
    if (check_punctuation(p, word) && check_step(p, word) && check_operators(p, word))
        check_word(p, word);
}
