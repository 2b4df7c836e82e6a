/* Parses the operands of steps: terms, variables, components, items and outcomes. */
#include "sim/engine/ascii.h"

#include <stdckdint.h>

#include "sim/engine/need.h"
#include "sim/engine/str.h"
#include "sim/kafka/broker.h"
#include "sim/rabbitmq/broker.h"
#include "sim/route/parser.h"
#include "sim/route/syntax.h"

ROUTE_ERROR(LOG_NEEDS_WORDS,
            "write the text of `log` without double quotes, backslashes or control characters",
            "`log`의 내용은 큰따옴표, 백슬래시, 제어 문자 없이 쓰세요");
ROUTE_ERROR(NEEDS_SPACES, "operators need spaces around them; write `{0}`",
            "연산자 양쪽에는 공백이 필요합니다. `{0}`처럼 쓰세요");
ROUTE_ERROR(UNKNOWN_STEP, "unknown step `{0}`; `help route` lists the steps",
            "`{0}` 단계는 없습니다. `help route`에서 단계 목록을 확인하세요");
ROUTE_ERROR(MISSPELLED, "unknown step `{0}`; did you mean `{1}`?",
            "`{0}` 단계는 없습니다. 혹시 `{1}`인가요?");
const struct error_code ROUTE_UNASSIGNED[1] = {
    {.message = {{"no earlier step assigns the variable `{0}`",
                  "앞선 단계에서 `{0}` 변수에 값을 대입하지 않았습니다"}}}};
ROUTE_ERROR(BAD_VARIABLE,
            "`{0}` cannot be a variable; use up to 31 characters (a-z, 0-9, _) and avoid keywords",
            "`{0}` 이름은 변수로 쓸 수 없습니다. 키워드를 피해 a-z, 0-9, _로 최대 31자까지 쓰세요");
ROUTE_ERROR(TOO_MANY_VARIABLES, "a route can have at most 8 variables",
            "라우트의 변수는 최대 8개입니다");
ROUTE_ERROR(
    NO_ROW_VALUE,
    "`value` exists only in the VALUE or CONDITION of `update` and `delete`, and after the `where` "
    "of `select count`",
    "`value`는 `update`와 `delete`의 값이나 조건, `select count`의 `where`에만 쓸 수 있습니다");
ROUTE_ERROR(IS_LIST, "`{0}` is a list, but a number is required here",
            "`{0}` 값은 목록이지만 여기에는 숫자가 필요합니다");
ROUTE_ERROR(IS_NUMBER, "`{0}` is a number, but a list from `select TABLE limit N` is required here",
            "`{0}` 값은 숫자이지만 여기에는 `select TABLE limit N`으로 읽은 목록이 필요합니다");
ROUTE_ERROR(CHANGES_TYPE, "`{0}` cannot hold both a list and a number; use another variable",
            "`{0}` 변수에 목록과 숫자를 함께 담을 수 없습니다. 다른 변수를 쓰세요");
ROUTE_ERROR(CHANGES_LIST, "`for` is iterating over `{0}`, so this step cannot assign to it",
            "`for`가 순회 중인 `{0}` 변수에는 대입할 수 없습니다");
ROUTE_ERROR(BAD_ITEM,
            "invalid item `{0}`; write a word of up to 31 characters, as in stock or prices:key",
            "`{0}` 항목은 쓸 수 없습니다. stock이나 prices:key처럼 최대 31자의 단어로 쓰세요");
ROUTE_ERROR(NOT_A_TABLE, "`{0}` is of kind {1}, but a table is required",
            "`{0}`의 종류는 {1}입니다. 테이블을 지정하세요");
ROUTE_ERROR(NOT_A_QUEUE,
            "`{0}` is of kind {1}, but rabbitmq or kafka brokers of one cluster are required",
            "`{0}`의 종류는 {1}입니다. 같은 클러스터의 rabbitmq나 kafka 브로커를 지정하세요");
ROUTE_ERROR(NOT_A_SERVER,
            "`{0}` is of kind {1}, but one server or a balancer for servers is required",
            "`{0}`의 종류는 {1}입니다. 서버 하나 또는 서버 앞의 밸런서를 지정하세요");
ROUTE_ERROR(NOT_REDIS,
            "`{0}` ({1}) is not valid here; use one store, Sentinels, nodes of a cluster, or a "
            "mode=tcp balancer for stores",
            "`{0}`({1})은 여기에 쓸 수 없습니다. 스토어 하나, Sentinel 목록, 클러스터 노드 또는 "
            "스토어 앞의 mode=tcp 밸런서를 지정하세요");
ROUTE_ERROR(TOO_MANY_TARGETS, "a step can name at most 16 nodes",
            "한 단계에는 노드를 최대 16개까지 지정할 수 있습니다");
ROUTE_ERROR(IS_METRIC, "`{0}` is a metric of every route; choose another name for the outcome",
            "`{0}` 이름은 라우트의 기본 지표와 겹칩니다. 결과에 다른 이름을 지정하세요");
ROUTE_ERROR(
    IS_ERROR,
    "`{0}` is an error, but `return` indicates success; write `throw {0}` or use another name",
    "`{0}` 이름은 에러를 뜻하므로 정상 종료인 `return`에는 쓸 수 없습니다. `throw {0}` 또는 다른 "
    "이름을 쓰세요");
ROUTE_ERROR(NO_ELSE, "there is no `else`; write another `if` step with the opposite condition",
            "`else`는 없습니다. 반대 조건의 `if`를 별도의 줄에 쓰세요");
ROUTE_ERROR(ONE_COMPARISON,
            "a condition can have only one comparison and cannot use `{0}`; write one `if` per "
            "line, as in `if a != 1 return; if b == 2 STEP`",
            "조건에는 비교식을 하나만 쓸 수 있으며 `{0}` 연산자는 지원하지 않습니다. `if a != 1 "
            "return; if b == 2 STEP`처럼 줄마다 `if`를 하나씩 쓰세요");
const struct error_code ROUTE_NO_ARITHMETIC[1] = {
    {.message = {
         {"`{0}` cannot be used here; compute the value on an earlier line, as in `m = n + 1`",
          "여기에는 `{0}` 연산을 쓸 수 없습니다. `m = n + 1`처럼 앞 줄에서 먼저 계산하세요"}}}};
ROUTE_ERROR(NEGATED_TERM,
            "only a number can have a minus sign; compute `m = 0 - {1}` first and use `m`",
            "음수 부호는 숫자에만 붙일 수 있습니다. `m = 0 - {1}`처럼 먼저 계산한 뒤 `m`을 쓰세요");
ROUTE_ERROR(DURATION_IN_TERM,
            "a value has no unit, and `now` is in milliseconds; write {1} instead of `{0}`",
            "값에는 단위를 붙이지 않으며 `now`는 밀리초입니다. `{0}` 대신 {1}(으)로 쓰세요");
ROUTE_ERROR(
    FINER_THAN_NOW,
    "a value has no unit, and `now` is in milliseconds; round `{0}` to whole milliseconds",
    "값에는 단위를 붙이지 않으며 `now`는 밀리초입니다. `{0}` 대신 밀리초 단위의 정수를 쓰세요");
ROUTE_ERROR(UNIT_IN_TERM, "a value has no unit; write a whole number instead of `{0}`",
            "값에는 단위를 붙이지 않습니다. `{0}` 대신 정수를 쓰세요");
ROUTE_ERROR(ONE_TERM,
            "an item has only one term, but `{0}` has several; join words with dots, as in "
            "`rate.limit:user`, or combine numbers first, as in `k = user * 1000; k = k + t`",
            "항목에는 항을 하나만 쓸 수 있지만 `{0}`에는 여러 개가 있습니다. 단어는 "
            "`rate.limit:user`처럼 점으로 잇고, 숫자는 `k = user * 1000; k = k + t`처럼 먼저 "
            "합치세요");
ROUTE_ERROR(ZERO_DIVISOR, "division by zero; use another divisor",
            "0으로 나눌 수 없습니다. 다른 수로 나누세요");
ROUTE_ERROR(TOO_MANY_NAMES, "the routes of this world have used too many different names",
            "이 시나리오의 라우트에서 사용한 이름이 너무 많습니다");

static bool consists_of(const char *word, const char *letters)
{
    return word[0] != 0 && strlen(word) <= WORD_MAX && word[strspn(word, letters)] == 0;
}

bool parser_locate_error(const struct parser *p, const char *at)
{
    return draft_fail(p->draft, p->line, (size_t)(at - p->text));
}

bool parser_fail(const struct parser *p, const char *at, const struct error_code *code,
                 const char *detail)
{
    error_set(p->error, code, 0, at, detail);
    return parser_locate_error(p, at);
}

/* A minus between an operator and a digit belongs to the number, as in `n*-2`. */
static bool is_operator_char(const char *operators, const char *word, const char *c)
{
    return strchr(operators, *c) &&
           !(*c == '-' && c > word && strchr(operators, c[-1]) && ascii_is_digit(c[1]));
}

/* Reports an unexpected word. The usual cause is an operator without spaces. */
static bool parser_fail_word(const struct parser *p, const char *word,
                             const struct error_code *code, const char *detail)
{
    char spaced[2 * DRAFT_LINE_BYTES];
    struct text text = TEXT(spaced);
    const char *operators =
        code == BAD_ITEM || (code == UNKNOWN_STEP && !strchr(word, '=')) ? "=" : "<>=!+-*/%";
    if (word[0] == 0)
        return parser_fail(p, p->words[p->count - 1], ERROR_MISSING_WORD, p->usage);
    if (strcmp(word, "else") == 0)
        return parser_fail(p, word, NO_ELSE, NULL);
    for (const char *c = word; *c; c++) {
        if (c > word &&
            is_operator_char(operators, word, c) != is_operator_char(operators, word, c - 1))
            text_add_char(&text, ' ');
        text_add_char(&text, *c);
    }
    if (strcmp(spaced, word) == 0 ||
        (code == ERROR_EXTRA_WORD && word[strspn(word, LOWER "-")] == 0))
        return parser_fail(p, word, code, detail);
    error_set(p->error, NEEDS_SPACES, 0, spaced);
    return parser_locate_error(p, word);
}

bool parser_unexpected(const struct parser *p)
{
    return parser_fail_word(p, peek(p, 0), ERROR_EXTRA_WORD, p->usage);
}

bool parser_expect(struct parser *p, const char *word)
{
    return accept(p, word) || parser_unexpected(p);
}

static bool parse_name(struct parser *p, const char *word, name_id *name)
{
    uint32_t next = NAME_FIRST_CUSTOM + p->world->names.count;
    char *pending = p->draft->names;
    if ((*name = name_lookup(p->world, word)) != NAME_NONE)
        return true;
    for (; *pending && strcmp(pending, word) != 0; next++)
        pending += strlen(pending) + 1;
    memcpy(pending, word, strlen(word) + 1);
    *name = (name_id)next;
    return next < UINT16_MAX || parser_fail(p, word, TOO_MANY_NAMES, NULL);
}

enum step_type step_by_keyword(const char *word)
{
    for (unsigned type = 0; word[0] != 0 && type < STEP_TYPES; type++)
        if (!step_has_trait(type, TRAIT_OVERLOAD) && strcmp(step_syntax[type].keyword, word) == 0)
            return (enum step_type)type;
    return STEP_ABSENT;
}

bool parser_unknown_step(const struct parser *p)
{
    const char *best = NULL;
    unsigned distance = 99;
    for (unsigned i = 0; i < STEP_TYPES; i++)
        if (step_syntax[i].keyword[0] != 0)
            nearest_try(peek(p, 0), step_syntax[i].keyword, &best, &distance);
    return parser_fail_word(p, peek(p, 0), best ? MISSPELLED : UNKNOWN_STEP, best);
}

static enum term_type term_by_keyword(const char *word)
{
    for (unsigned type = TERM_NIL; word[0] && type <= TERM_VALUE; type++)
        if (strcmp(route_terms[type], word) == 0)
            return (enum term_type)type;
    return TERM_ABSENT;
}

/* --- Terms and variables ---------------------------------------------------------------------- */

bool parse_number(struct parser *p, const char *word, const char *digits, int64_t min, int64_t max,
                  int64_t *number)
{
    bool negative = digits[0] == '-', overflows = false;
    const char *magnitude = digits + negative;
    if (!strchr(DIGITS, *magnitude) || !*magnitude || magnitude[strspn(magnitude, DIGITS ",")]) {
        error_set(p->error, ERROR_BAD_VALUE, 0, digits, "whole number", "100");
        return parser_locate_error(p, word);
    }
    *number = 0;
    for (const char *c = magnitude; *c; c++)
        overflows |= *c != ',' && (ckd_mul(number, *number, 10) ||
                                   ckd_add(number, *number, negative ? '0' - *c : *c - '0'));
    if (!overflows && *number >= min && *number <= max)
        return true;
    error_set(p->error, ERROR_OUT_OF_RANGE, 0, digits);
    text_add_i64(&TEXT(p->error->arguments[1]), min);
    text_add_i64(&TEXT(p->error->arguments[2]), max);
    return parser_locate_error(p, word);
}

static unsigned find_variable(const struct parser *p, const char *word)
{
    const struct route_definition *definition = &p->draft->definition;
    unsigned i = 0;
    while (i < definition->variable_count &&
           strcmp(draft_name(p->draft, definition->variables[i]), word) != 0)
        i++;
    return i;
}

bool parser_has_variable(const struct parser *p, const char *word)
{
    return find_variable(p, word) < p->draft->definition.variable_count;
}

/* Returns false, with the error, if the word is a number with a unit, such as `1s` or `-4KiB`. */
static bool check_no_unit(const struct parser *p, const char *word)
{
    static const enum unit other_units[] = {UNIT_SIZE, UNIT_REDIS, UNIT_PERCENT, UNIT_RATE};
    const bool is_negative = word[0] == '-';
    const char *magnitude = word + is_negative;
    char milliseconds[24];
    uint64_t number;
    struct error ignored;
    if (magnitude[strspn(magnitude, DIGITS ",.")] == 0)
        return true;
    if (value_parse(magnitude, UNIT_DURATION, NULL, &number, &ignored)) {
        if (number % MS_NS != 0)
            return parser_fail(p, word, FINER_THAN_NOW, NULL);
        text_printf(&TEXT(milliseconds), "%s%" PRIu64, is_negative ? "-" : "",
                    (uint64_t)(number / MS_NS));
        return parser_fail(p, word, DURATION_IN_TERM, milliseconds);
    }
    for (size_t i = 0; i < sizeof other_units / sizeof *other_units; i++)
        if (value_parse(magnitude, other_units[i], NULL, &number, &ignored))
            return parser_fail(p, word, UNIT_IN_TERM, NULL);
    return true;
}

static bool parse_term_word(struct parser *p, const char *word, enum shape shape, bool has_row,
                            struct route_term *term)
{
    char digits[DRAFT_LINE_BYTES];
    const char *magnitude = word + (word[0] == '-');
    size_t bytes = strlen(word);
    unsigned variable = find_variable(p, word);
    bool parsed = true;
    term->type = term_by_keyword(word);
    if (variable < p->draft->definition.variable_count) {
        *term = (struct route_term){variable, TERM_VARIABLE, p->shapes[variable] == LIST_SHAPE};
    } else if (strncmp(word, "random(", 7) == 0 && word[bytes - 1] == ')') {
        term->type = TERM_RANDOM;
        text_printf(&TEXT(digits), "%.*s", (int)bytes - 8, word + 7);
        parsed = parse_number(p, word, digits, 1, INT64_MAX, &term->number);
    } else if (magnitude[0] && magnitude[strspn(magnitude, DIGITS ",")] == 0) {
        term->type = TERM_NUMBER;
        parsed = parse_number(p, word, word, INT64_MIN, INT64_MAX, &term->number);
    } else if (magnitude != word &&
               (term_by_keyword(magnitude) || strncmp(magnitude, "random(", 7) == 0 ||
                find_variable(p, magnitude) < p->draft->definition.variable_count)) {
        return parser_fail(p, word, NEGATED_TERM, magnitude);
    } else if (term->type == TERM_ABSENT) {
        return check_no_unit(p, word) &&
               parser_fail_word(p, word,
                                consists_of(word, LOWER DIGITS "_") &&
                                        !word_listed(word, "where for limit offset catch")
                                    ? ROUTE_UNASSIGNED
                                    : ERROR_EXTRA_WORD,
                                p->usage);
    }
    if (term->type == TERM_VALUE && !has_row)
        return parser_fail(p, word, NO_ROW_VALUE, NULL);
    return parsed && (shape == ANY_SHAPE || (shape == LIST_SHAPE) == (term->is_list != 0) ||
                      parser_fail(p, word, term->is_list ? IS_LIST : IS_NUMBER, NULL));
}

bool parse_term(struct parser *p, enum shape shape, bool has_row, struct route_term *term)
{
    const char *word = peek(p, 0);
    p->next += word[0] != 0;
    return parse_term_word(p, word, shape, has_row, term);
}

bool parse_increment(struct parser *p, const char *word, struct route_term *term)
{
    const char *magnitude = word + (word[0] == '-');
    if (magnitude[0] && strpbrk(magnitude + 1, "+-*/%"))
        return parser_fail(p, word, ROUTE_NO_ARITHMETIC, NULL);
    /* A word such as `1k` is more likely a mistyped number than an unassigned variable. */
    if (find_variable(p, magnitude) < p->draft->definition.variable_count ||
        strncmp(magnitude, "random(", 7) == 0 ||
        (consists_of(magnitude, LOWER DIGITS "_()") && !ascii_is_digit(magnitude[0])))
        return parse_term_word(p, word, NUMBER_SHAPE, false, term);
    term->type = TERM_NUMBER;
    return parse_number(p, word, word, INT64_MIN, INT64_MAX, &term->number);
}

static bool divides_by_zero(const struct route_expression *value)
{
    return (value->op == OPERATOR_DIVIDE || value->op == OPERATOR_REMAINDER) &&
           value->right.type == TERM_NUMBER && value->right.number == 0;
}

/* `and` and `or` are valid names for a variable that the step assigns. */
static bool accept_conjunction(struct parser *p)
{
    return strcmp(peek(p, 1), "=") != 0 &&
           (accept(p, "and") || accept(p, "or") || accept(p, "&&") || accept(p, "||"));
}

bool parse_expression(struct parser *p, bool is_condition, bool has_row,
                      struct route_expression *expression)
{
    unsigned last = is_condition ? OPERATOR_GREATER_EQUAL : OPERATOR_REMAINDER;
    if (!parse_term(p, ANY_SHAPE, has_row, &expression->left))
        return false;
    for (unsigned op = is_condition ? OPERATOR_EQUAL : OPERATOR_ADD; op <= last; op++)
        if (accept(p, route_operators[op])) {
            expression->op = op;
            return parse_term(p, ANY_SHAPE, has_row, &expression->right) &&
                   (!divides_by_zero(expression) ||
                    parser_fail(p, p->words[p->next - 1], ZERO_DIVISOR, NULL)) &&
                   (!is_condition || !accept_conjunction(p) ||
                    parser_fail(p, p->words[p->next - 1], ONE_COMPARISON, NULL));
        }
    p->expects_comparison = is_condition;
    if (is_condition)
        p->usage = "TERM ==|!=|<|<=|>|>= TERM";
    return !is_condition || parser_unexpected(p);
}

bool parser_assign(struct parser *p, const char *word, enum shape shape,
                   const struct route_line *line, uint8_t *variable)
{
    static const char keywords[] = " if for in catch where limit offset count nx random ";
    struct route_definition *definition = &p->draft->definition;
    char spaced[DRAFT_LINE_BYTES + 2];
    unsigned i = find_variable(p, word);
    text_printf(&TEXT(spaced), " %s ", word);
    /* A variable may be named `now`, `expire` or `log`, because released routes use those names. */
    const enum step_type step = step_by_keyword(word);
    if (!consists_of(word, LOWER DIGITS "_") || consists_of(word, DIGITS) ||
        strstr(keywords, spaced) ||
        (step != STEP_ABSENT && step != STEP_EXPIRE && step != STEP_LOG) ||
        (term_by_keyword(word) && term_by_keyword(word) != TERM_NOW))
        return parser_fail(p, word, BAD_VARIABLE, NULL);
    if (i == ROUTE_VARIABLES_MAX)
        return parser_fail(p, word, TOO_MANY_VARIABLES, NULL);
    if (line->list.type != TERM_ABSENT && line->list.number == i)
        return parser_fail(p, word, CHANGES_LIST, NULL);
    if (shape != ANY_SHAPE && p->shapes[i] != ANY_SHAPE && shape != p->shapes[i])
        return parser_fail(p, word, CHANGES_TYPE, NULL);
    p->shapes[i] = shape == ANY_SHAPE ? p->shapes[i] : shape;
    *variable = (uint8_t)(i + 1);
    definition->variable_count += i == definition->variable_count;
    return parse_name(p, word, &definition->variables[i]);
}

/* --- Components and items --------------------------------------------------------------------- */

/* Returns whether the component is valid for a step that needs `wanted`, alone or in a list. */
static bool is_valid_target(const struct world *world, uint32_t id, enum kind_id wanted,
                            bool in_list)
{
    unsigned kind = component_at(world, id)->kind;
    if (kind == KIND_BALANCER && !in_list && (wanted == KIND_STORE || wanted == KIND_SERVER)) {
        uint32_t backend = component_kind(world, id)->leads_to(world, id, 0);
        unsigned backend_kind = backend ? component_at(world, backend)->kind : KIND_NONE;
        return (backend_kind == wanted || backend_kind == KIND_BALANCER ||
                backend_kind == KIND_NONE) &&
               (wanted == KIND_SERVER || parameter_is_set_to(world, id, "mode", "tcp"));
    }
    if (wanted == KIND_STORE && kind == KIND_STORE)
        return !in_list || parameter_is_set_to(world, id, "cluster-enabled", "yes");
    if (wanted == KIND_STORE)
        return kind == KIND_SENTINEL;
    return wanted == KIND_KAFKA ? kind == wanted || kind == KIND_RABBITMQ
                                : kind == wanted && !in_list;
}

/* A list of brokers must belong to one cluster, as it must in a client's `to=`. */
static bool check_brokers(struct parser *p, uint32_t first, const char *list)
{
    bool is_kafka = component_at(p->world, first)->kind == KIND_KAFKA;
    return (is_kafka ? kafka_broker_check_names : broker_check_names)(p->world, list, 0,
                                                                      p->error) ||
           parser_locate_error(p, list);
}

bool parse_components(struct parser *p, enum kind_id wanted, const struct error_code *kind_error,
                      uint32_t *first)
{
    const char *list = peek(p, 0), *at = list;
    char name[DRAFT_LINE_BYTES];
    if (at_step_end(p))
        return parser_fail(p, p->words[p->next - 1], ERROR_MISSING_WORD, p->usage);
    p->next++;
    for (unsigned count = 0; count < TARGETS_MAX; count++, at += strlen(name) + 1) {
        text_printf(&TEXT(name), "%.*s", (int)strcspn(at, ","), at);
        uint32_t id = component_find(p->world, name);
        *first = count == 0 ? id : *first;
        if (id == 0) {
            const char *best = nearest_part(p->world, name, wanted);
            bool is_self = wanted == KIND_ROUTE && strcmp(name, p->draft->name) == 0;
            error_set(p->error,
                      is_self ? ROUTE_CALLS_ITSELF
                      : best  ? ERROR_UNKNOWN_NAME
                              : ERROR_NOTHING_NAMED,
                      0, name, best);
            return parser_locate_error(p, at);
        }
        if (!is_valid_target(p->world, id, wanted, strchr(list, ',') != NULL) ||
            component_kind(p->world, id) != component_kind(p->world, *first)) {
            error_set(p->error, kind_error, 0, name, component_kind(p->world, id)->name);
            return parser_locate_error(p, at);
        }
        if (at[strlen(name)] == 0)
            return wanted != KIND_KAFKA || check_brokers(p, *first, list);
    }
    return parser_fail(p, at, TOO_MANY_TARGETS, NULL);
}

bool parse_target(struct parser *p, enum kind_id wanted, struct route_step *step)
{
    const char *word = peek(p, 0);
    const struct error_code *kind_error = wanted == KIND_TABLE   ? NOT_A_TABLE
                                          : wanted == KIND_STORE ? NOT_REDIS
                                          : wanted == KIND_KAFKA ? NOT_A_QUEUE
                                                                 : NOT_A_SERVER;
    return parse_components(p, wanted, kind_error, &step->target) &&
           parse_name(p, word, wanted == KIND_TABLE ? &step->name : &step->targets);
}

bool parse_item(struct parser *p, struct route_step *step)
{
    const char *word = peek(p, 0);
    char *colon = word[0] ? strchr(p->text + (word - p->text), ':') : NULL;
    bool has_term = colon != NULL && colon != word && colon[1] != 0;
    if (has_term && strchr(colon + 1, ':') != NULL)
        return parser_fail(p, word, ONE_TERM, NULL);
    if (has_term)
        *colon = 0;
    if (!consists_of(word, LOWER "ABCDEFGHIJKLMNOPQRSTUVWXYZ" DIGITS "_-.{}"))
        return parser_fail_word(p, word, BAD_ITEM, NULL);
    p->next++;
    return parse_name(p, word, &step->name) &&
           (!has_term || parse_term_word(p, colon + 1, NUMBER_SHAPE, false, &step->key));
}

bool parse_outcome(struct parser *p, struct route_step *step)
{
    const char *word = peek(p, 0);
    step->name = NAME_OK;
    if (at_step_end(p))
        return step->type == STEP_RETURN ||
               parser_fail(p, p->words[p->next - 1], ERROR_MISSING_WORD, p->usage);
    p->next++;
    if (!consists_of(word, LOWER DIGITS "_-") || !strchr(LOWER, word[0]))
        return parser_fail(p, word, ERROR_BAD_NAME, NULL);
    if (!parse_name(p, word, &step->name))
        return false;
    if (step->type == STEP_RETURN && step->name >= NAME_TIMEOUT && step->name < NAME_ERROR)
        return parser_fail(p, word, IS_ERROR, NULL);
    bool is_builtin =
        step->name < NAME_ERROR && (step->name != NAME_OK || step->type == STEP_RETURN);
    return is_builtin || metric_find(catalog[KIND_ROUTE], word) < 0 ||
           parser_fail(p, word, IS_METRIC, NULL);
}

bool parse_log_words(struct parser *p, struct route_step *step)
{
    char words[DRAFT_LINE_BYTES];
    struct text text = TEXT_CLEARED(words);
    if (p->next + 2 > p->count)
        return parser_fail(p, p->words[p->count - 1], ERROR_MISSING_WORD, p->usage);

    for (; p->next < p->count; p->next++) {
        for (const char *at = peek(p, 0); *at != 0; at++)
            if (*at == '"' || *at == '\\' || (unsigned char)*at < ' ' || *at == 0x7f)
                return parser_fail(p, peek(p, 0), LOG_NEEDS_WORDS, NULL);
        if (text.used != 0)
            text_add_char(&text, ' ');
        text_add(&text, peek(p, 0));
    }
    return parse_name(p, words, &step->name);
}
