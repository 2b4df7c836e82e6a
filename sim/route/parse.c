/* Parses the lines of a route into steps. */
#include "sim/engine/need.h"
#include "sim/net/slot_map.h"
#include "sim/route/parser.h"
#include "sim/route/syntax.h"
#include "sim/sql/table.h"

ROUTE_ERROR(UNKNOWN_OPTION, "this `{1}` has no option `{0}`; `help route` lists the options",
            "이 `{1}` 단계에는 `{0}` 옵션이 없습니다. `help route`에서 옵션 목록을 확인하세요");
ROUTE_ERROR(OPTION_TWICE, "the option `{0}` is given twice", "`{0}` 옵션이 두 번 지정되었습니다");
ROUTE_ERROR(
    NEEDS_REDIS, "`{0}` applies only to a lock in Redis; write `lock ITEM in REDIS {0}=...`",
    "`{0}` 옵션은 Redis 락에만 쓸 수 있습니다. `lock ITEM in REDIS {0}=...` 형식으로 쓰세요");
ROUTE_ERROR(EXPIRE_NEEDS_TTL, "`expire` needs a duration, as in `expire REDIS ITEM 60s`",
            "`expire`에는 만료 시간이 필요합니다. `expire REDIS ITEM 60s`처럼 쓰세요");
ROUTE_ERROR(NEEDS_TTL, "`jitter` varies the TTL, so it needs `ttl`",
            "`jitter`는 TTL을 바꾸므로 `ttl`과 함께 써야 합니다");
ROUTE_ERROR(PIPELINE_NEEDS_FOR,
            "`pipeline=yes` sends the commands of a loop together, so the step must follow `for "
            "NAME in LIST`",
            "`pipeline=yes`는 반복문의 명령을 한꺼번에 보내므로 `for NAME in LIST` 바로 뒤의 "
            "단계에만 쓸 수 있습니다");
ROUTE_ERROR(PIPELINE_UNSUPPORTED, "`pipeline=yes` is not supported with {1}",
            "{1}에는 `pipeline=yes`를 지원하지 않습니다");
ROUTE_ERROR(
    PIPELINE_CACHED_ROW,
    "`pipeline=yes` is not supported for cached rows; give the key another name than the table "
    "`{1}`",
    "캐시된 행에는 `pipeline=yes`를 지원하지 않습니다. 키에 `{1}` 테이블과 다른 이름을 붙이세요");
ROUTE_ERROR(NO_RESULT, "`{0}` has no result to assign", "`{0}` 단계에는 대입할 결과가 없습니다");
ROUTE_ERROR(NOT_AFTER, "`{0}` cannot follow `{1}`; give it a line of its own",
            "`{0}` 단계는 `{1}` 뒤에 올 수 없습니다. 별도의 줄에 쓰세요");
ROUTE_ERROR(UNKNOWN_ERROR,
            "unknown error `{0}`; use timeout, lock-timeout, duplicate-key, deadlock, conflict, "
            "refused, error, or a name that the called route throws",
            "`{0}` 에러는 없습니다. timeout, lock-timeout, duplicate-key, deadlock, conflict, "
            "refused, error 또는 호출한 라우트가 throw하는 이름을 지정하세요");
ROUTE_ERROR(MISSPELLED_OPTION, "unknown option `{0}`; did you mean `{1}`?",
            "`{0}` 옵션은 없습니다. 혹시 `{1}`인가요?");
ROUTE_ERROR(
    NEEDS_POSTGRES,
    "only PostgreSQL has `for no key update`; on MySQL and MariaDB, write `for update`",
    "`for no key update`는 PostgreSQL에만 있습니다. MySQL과 MariaDB에서는 `for update`를 쓰세요");
ROUTE_ERROR(WHOLE_SECONDS,
            "`GET_LOCK` takes its timeout in whole seconds; write it as in `wait=3s`",
            "`GET_LOCK`의 타임아웃은 초 단위 정수입니다. `wait=3s`처럼 쓰세요");
ROUTE_ERROR(WHERE_NEEDS_COUNT,
            "only `select count` has `where`; write `select count TABLE [KEY] where CONDITION`, or "
            "read the row and test it with `if`",
            "`where`는 `select count`에만 쓸 수 있습니다. `select count TABLE [KEY] where "
            "CONDITION`으로 쓰거나, 행을 읽은 뒤 `if`로 검사하세요");
ROUTE_ERROR(NEEDS_LIMIT,
            "`skip locked` needs `limit`; write `select TABLE limit N for update skip locked`",
            "`skip locked`에는 `limit`이 필요합니다. `select TABLE limit N for update skip "
            "locked`처럼 쓰세요");
const struct error_code ROUTE_NOT_SQL[1] = {
    {.message = {{"columns and `from` are not supported; write `select TABLE KEY`, `select TABLE "
                  "limit N` or "
                  "`select count TABLE`",
                  "컬럼과 `from`은 지원하지 않습니다. `select TABLE KEY`, `select TABLE limit N`, "
                  "`select count TABLE` 중 하나로 쓰세요"}}}};
ROUTE_ERROR(STEP_ON_NEXT_LINE,
            "missing step after `{0}`; a route has no blocks, so write `{1}` on one line",
            "`{0}` 뒤에 단계가 없습니다. 라우트에는 블록이 없으므로 `{1}` 형식으로 한 줄에 쓰세요");
ROUTE_ERROR(NO_COMMIT, "`{0}` needs the `commit` of the outermost transaction before it",
            "`{0}` 앞에는 가장 바깥쪽 트랜잭션의 `commit`이 있어야 합니다");
ROUTE_ERROR(LISTENER_JOINS,
            "a listener cannot join the committed transaction; write `{0} requires-new`",
            "리스너는 이미 커밋된 트랜잭션에 참여할 수 없습니다. `{0} requires-new`로 쓰세요");

/* --- Steps ------------------------------------------------------------------------------------ */

static bool parse_no_key(struct parser *p, struct route_step *step)
{
    if (!accept(p, "no"))
        return true;
    const uint32_t db = step->target != 0 ? table_database(p->world, step->target) : 0;
    if (db != 0 && component_at(p->world, db)->kind != KIND_POSTGRES)
        return parser_fail(p, p->words[p->next - 1], NEEDS_POSTGRES, NULL);
    step->flags |= STEP_NO_KEY;
    return parser_expect(p, "key");
}

static bool parse_locking_clause(struct parser *p, struct route_step *step)
{
    if (!accept(p, "for"))
        return true;
    step->flags |= accept(p, "share") ? STEP_FOR_SHARE : STEP_FOR_UPDATE;
    if ((step->flags & STEP_FOR_UPDATE) != 0 &&
        !(parse_no_key(p, step) && parser_expect(p, "update")))
        return false;
    if (!accept(p, "skip"))
        return true;
    if (step->limit == 0)
        return parser_fail(p, p->words[p->next - 1], NEEDS_LIMIT, NULL);
    step->flags |= STEP_SKIP_LOCKED;
    return parser_expect(p, "locked");
}

static bool parse_count(struct parser *p, struct route_step *step)
{
    p->usage = "select count TABLE [KEY] [where CONDITION] [for share|for [no key] update]";
    step->flags = STEP_COUNT_ROWS;
    if (!parse_target(p, KIND_TABLE, step))
        return false;
    const bool has_key =
        !at_step_end(p) && strcmp(peek(p, 0), "where") != 0 && strcmp(peek(p, 0), "for") != 0;
    return (!has_key || parse_term(p, NUMBER_SHAPE, false, &step->key)) &&
           (!accept(p, "where") || parse_expression(p, true, true, &step->where)) &&
           parse_locking_clause(p, step);
}

static bool parse_select(struct parser *p, struct route_step *step)
{
    int64_t limit = 0;
    if (strchr(peek(p, 0), '*') ||
        (strcmp(peek(p, 1), "from") == 0 && !component_find(p->world, peek(p, 0))))
        return parser_fail(p, peek(p, 0), ROUTE_NOT_SQL, NULL);
    if (accept(p, "count"))
        return parse_count(p, step);
    if (!parse_target(p, KIND_TABLE, step))
        return false;
    if (accept(p, "limit")) {
        p->usage =
            "select TABLE limit N [offset TERM] [for share|for [no key] update [skip locked]]";
        const char *word = peek(p, 0);
        if (word[0] == 0 || !parse_number(p, word, word, 1, ROUTE_LIMIT_MAX, &limit))
            return word[0] == 0 && parser_unexpected(p);
        p->next++;
        step->limit = (uint16_t)limit;
    }
    if ((!limit || accept(p, "offset")) &&
        !parse_term(p, limit ? NUMBER_SHAPE : ANY_SHAPE, false, &step->key))
        return false;
    if (strcmp(peek(p, 0), "where") == 0)
        return parser_fail(p, peek(p, 0), WHERE_NEEDS_COUNT, NULL);
    if (!parse_locking_clause(p, step))
        return false;
    if (!limit && accept(p, "refresh"))
        step->flags |= STEP_REFRESH;
    return true;
}

static bool parse_write(struct parser *p, struct route_step *step)
{
    bool inserts = step->type == STEP_INSERT, deletes = step->type == STEP_DELETE;
    if (!parse_target(p, KIND_TABLE, step))
        return false;
    bool has_key = !inserts || !(at_step_end(p) || strcmp(peek(p, 0), "=") == 0);
    if (has_key && !parse_term(p, deletes ? ANY_SHAPE : NUMBER_SHAPE, false, &step->key))
        return false;
    if (inserts)
        return !accept(p, "=") || parse_expression(p, false, false, &step->value);
    return (deletes || (parser_expect(p, "=") && parse_expression(p, false, true, &step->value))) &&
           (!accept(p, "where") || parse_expression(p, true, true, &step->where));
}

static bool parse_option_value(struct parser *p, const char *value, enum step_option option,
                               struct route_step *step)
{
    uint64_t number = 0;
    if (option == OPTION_BY && !parse_increment(p, value, &step->value.left))
        return false;
    if (option != OPTION_BY &&
        !parameter_parse(NULL, &step_options[option], value, &number, p->error))
        return parser_locate_error(p, value);
    step_set_option(step, option, number);
    p->next++;
    return true;
}

static bool parse_lock_target(struct parser *p, struct route_step *step)
{
    const uint32_t id = component_find(p->world, peek(p, 0));
    if (id == 0 || !sql_is_spoken(component_at(p->world, id)->kind))
        return parse_target(p, KIND_STORE, step);
    step->flags = STEP_IN_DATABASE;
    return parse_target(p, (enum kind_id)component_at(p->world, id)->kind, step);
}

static bool parse_operands(struct parser *p, struct route_step *step)
{
    switch ((enum step_type)step->type) {
    case STEP_BEGIN:
        step->flags = accept(p, "requires-new") ? STEP_REQUIRES_NEW : 0;
        if (accept(p, "read-only"))
            step->flags |= STEP_READ_ONLY;
        return true;
    case STEP_SELECT:
        return parse_select(p, step);
    case STEP_INSERT:
    case STEP_UPDATE:
    case STEP_DELETE:
        return parse_write(p, step);
    case STEP_SET:
        return parse_target(p, KIND_STORE, step) && parse_item(p, step) && parser_expect(p, "=") &&
               parse_expression(p, false, false, &step->value);
    case STEP_EXPIRE: /* The duration may also be written as `ttl=`, as it is for `set`. */
        return parse_target(p, KIND_STORE, step) && parse_item(p, step) &&
               (at_step_end(p) || strcmp(peek(p, 0), "nx") == 0 ||
                parse_option_value(p, peek(p, 0), OPTION_TTL, step));
    case STEP_GET:
    case STEP_INCR:
    case STEP_DEL:
    case STEP_PUBLISH:
        return parse_target(p, step->type == STEP_PUBLISH ? KIND_KAFKA : KIND_STORE, step) &&
               parse_item(p, step);
    case STEP_LOCK:
    case STEP_UNLOCK:
        return parse_item(p, step) &&
               (step->type == STEP_UNLOCK || !accept(p, "in") || parse_lock_target(p, step));
    case STEP_CALL:
        return parse_target(p, KIND_SERVER, step) &&
               (at_step_end(p) || parse_components(p, KIND_ROUTE, NOT_A_ROUTE, &step->route));
    case STEP_CPU:
    case STEP_SLEEP:
        return p->next < p->count ? parse_option_value(p, peek(p, 0), OPTION_TIME, step)
                                  : parser_unexpected(p);
    case STEP_RETURN:
    case STEP_THROW:
        return parse_outcome(p, step);
    case STEP_LOG:
        return parse_log_words(p, step);
    case STEP_COMMIT:
    case STEP_ABSENT:
    case STEP_ASSIGN: /* An assignment has no keyword, so parse_assignment reads it. */
    case STEP_TYPES:
        break;
    }
    return true;
}

static bool parse_option(struct parser *p, struct route_step *step)
{
    bool is_local = step->type == STEP_LOCK && step->target == 0;
    unsigned accepted = step_syntax[step->type].options, distance = 99;
    char *key = p->text + (peek(p, 0) - p->text), *value = strchr(key, '=');
    const char *best = NULL;
    *value++ = 0;
    for (unsigned i = 0; i < STEP_OPTIONS; i++) {
        if (!(accepted >> i & 1))
            continue;
        nearest_try(key, step_options[i].name, &best, &distance);
        if (!text_same_key(step_options[i].name, key))
            continue;
        if (i != OPTION_WAIT &&
            (is_local || ((step->flags & STEP_IN_DATABASE) != 0 && i != OPTION_TIMEOUT)))
            return parser_fail(p, key, NEEDS_REDIS, NULL);
        return step_has_option(step, i) ? parser_fail(p, key, OPTION_TWICE, NULL)
                                        : parse_option_value(p, value, i, step);
    }
    return parser_fail(p, key, best ? MISSPELLED_OPTION : UNKNOWN_OPTION,
                       best ? best : step_syntax[step->type].keyword);
}

/* Checks the options that depend on each other. `word` is the step's keyword. */
static bool check_options(const struct parser *p, const char *word, const char *preceding_keyword,
                          const struct route_step *step)
{
    if (step->type == STEP_EXPIRE && !step_has_option(step, OPTION_TTL))
        return parser_fail(p, word, EXPIRE_NEEDS_TTL, NULL);
    if (step_has_option(step, OPTION_JITTER) && !step_has_option(step, OPTION_TTL))
        return parser_fail(p, word, NEEDS_TTL, NULL);
    if ((step->flags & STEP_IN_DATABASE) != 0 &&
        step_option(step, OPTION_WAIT, 0) % SECOND_NS != 0 &&
        component_at(p->world, sql_resolve_database(p->world, step->target))->kind == KIND_MYSQL)
        return parser_fail(p, word, WHOLE_SECONDS, NULL);
    if (!step_is_pipelined(step))
        return true;
    if (preceding_keyword == NULL || strcmp(preceding_keyword, "for") != 0)
        return parser_fail(p, word, PIPELINE_NEEDS_FOR, NULL);
    const char *item = draft_name(p->draft, step->name);
    const uint32_t table = component_find(p->world, item);
    if (step_option(step, OPTION_SYNC, 0) != 0)
        return parser_fail(p, word, PIPELINE_UNSUPPORTED, "`sync=yes`");
    if (step->key.type != TERM_ABSENT && table != 0 &&
        component_at(p->world, table)->kind == KIND_TABLE)
        return parser_fail(p, word, PIPELINE_CACHED_ROW, item);
    return !slots_via_is_cluster(p->world, draft_name(p->draft, step->targets)) ||
           parser_fail(p, word, PIPELINE_UNSUPPORTED, "Redis Cluster");
}

/* `preceding_keyword` is the keyword before the step, or NULL. */
static bool parse_step(struct parser *p, const char *preceding_keyword, struct route_step *step)
{
    const char *word = peek(p, 0);
    unsigned type = step_by_keyword(word);
    if (type == STEP_ABSENT)
        return parser_unknown_step(p);
    bool is_lock = step_class_of(type) == STEP_CLASS_LOCK;
    if (preceding_keyword && (type == STEP_BEGIN || type == STEP_COMMIT ||
                              (is_lock && strcmp(preceding_keyword, "if") != 0)))
        return parser_fail(p, word, NOT_AFTER, preceding_keyword);
    p->next++;
    uint32_t target = component_find(p->world, peek(p, 0));
    if (type == STEP_DELETE && (target ? component_at(p->world, target)->kind != KIND_TABLE
                                       : strchr(peek(p, 0), ',') != NULL))
        type = STEP_DEL;
    step->type = (uint8_t)type;
    p->usage = step_syntax[type].usage;
    if (!parse_operands(p, step))
        return false;
    for (;;) {
        if ((type == STEP_SET || type == STEP_EXPIRE) && accept(p, "nx"))
            step->flags |= STEP_NX;
        else if (!is_option(peek(p, 0)))
            return check_options(p, word, preceding_keyword, step);
        else if (!parse_option(p, step))
            return false;
    }
}

/* --- Lines ------------------------------------------------------------------------------------ */

static bool parse_assignment(struct parser *p, const char *preceding_keyword,
                             struct route_line *line)
{
    const char *variable = peek(p, 0), *word = peek(p, 2);
    struct route_step *step = &line->step;
    p->next += 2;
    p->usage = step_syntax[STEP_ASSIGN].usage;
    /* A misspelled step is followed by an operand, whereas a value is followed by an operator. */
    const bool is_variable =
        parser_has_variable(p, word) && peek(p, 1)[strspn(peek(p, 1), "+-*/%")] == 0;
    if ((step_by_keyword(word) && !is_variable) ||
        (strchr(LOWER, word[0]) && component_find(p->world, peek(p, 1)))) {
        if (!parse_step(p, preceding_keyword, step))
            return false;
    } else {
        step->type = STEP_ASSIGN;
        if (!parse_expression(p, false, false, &step->value))
            return false;
    }
    if (!step_has_trait(step->type, TRAIT_RESULT))
        return parser_fail(p, word, NO_RESULT, NULL);
    bool is_nil = step->type == STEP_ASSIGN && step->value.left.type == TERM_NIL && !step->value.op;
    return parser_assign(p, variable,
                         step->limit ? LIST_SHAPE
                         : is_nil    ? ANY_SHAPE
                                     : NUMBER_SHAPE,
                         line, &line->variable);
}

static bool parse_catch(struct parser *p, struct route_line *line)
{
    const char *word = peek(p, 0);
    p->usage = "catch ERROR [STEP]";
    line->caught_error = name_lookup(p->world, word);
    if (word[0] == 0)
        return parser_unexpected(p);
    if ((line->caught_error < NAME_TIMEOUT || line->caught_error > NAME_ERROR) &&
        !call_may_throw(p->world, &line->step, line->caught_error))
        return parser_fail(p, word, UNKNOWN_ERROR, NULL);
    if (++p->next == p->count)
        return true;
    p->draft->lines[p->line].handler_offset = (uint8_t)(peek(p, 0) - p->text);
    return parse_step(p, "catch", &line->handler);
}

static bool parse_line(struct parser *p, struct route_line *line)
{
    const char *preceding_keyword = NULL;
    if (accept(p, "after-commit")) {
        line->listener = LISTENER_WRITTEN;
        p->usage = "after-commit STEP";
    }
    bool assigns = strcmp(peek(p, 1), "=") == 0;
    if (!assigns && accept(p, "if")) {
        preceding_keyword = "if";
        p->usage = "if CONDITION STEP";
        if (!parse_expression(p, true, false, &line->condition))
            return false;
    } else if (!assigns && accept(p, "for")) {
        const char *iterator = peek(p, 0);
        preceding_keyword = "for";
        p->usage = "for NAME in LIST STEP";
        p->next += p->next < p->count;
        if (!parser_expect(p, "in") || !parse_term(p, LIST_SHAPE, false, &line->list) ||
            !parser_assign(p, iterator, NUMBER_SHAPE, line, &line->iterator))
            return false;
    }
    if (p->next == p->count)
        return parser_fail(p, p->words[p->count - 1], STEP_ON_NEXT_LINE, p->usage);
    p->draft->lines[p->line].step_offset = (uint8_t)(peek(p, 0) - p->text);
    if (strcmp(peek(p, 1), "=") == 0 ? !parse_assignment(p, preceding_keyword, line)
                                     : !parse_step(p, preceding_keyword, &line->step))
        return false;
    return (!accept(p, "catch") || parse_catch(p, line)) &&
           (p->next == p->count || parser_unexpected(p));
}

/* A listener extends from the outermost `commit` to its last line. Outside a transaction,
 * `requires-new` would mean nothing unless it is in a listener, so it needs no `after-commit`. */
static bool mark_listeners(struct draft *draft)
{
    struct route_line *lines = draft->definition.lines;
    unsigned depth = 0, first = 0; /* `first` is the line after that commit, or 0. */
    bool is_plain = false;         /* The outermost `begin` has no `requires-new`. */
    for (unsigned i = 0; i < draft->count; i++) {
        const struct route_step *step = &lines[i].step;
        const bool opens = depth == 0 && step->type == STEP_BEGIN;
        const bool requires_new = opens && (step->flags & STEP_REQUIRES_NEW) != 0;
        const bool is_written = lines[i].listener == LISTENER_WRITTEN;
        if (is_written && (first == 0 || opens != requires_new)) {
            error_set(draft->error, first == 0 ? NO_COMMIT : LISTENER_JOINS, 0,
                      first == 0 ? "after-commit" : "begin");
            return draft_fail(draft, i, first == 0 ? 0 : draft->lines[i].step_offset);
        }
        if (first != 0 && (is_written || depth != 0 || (requires_new && is_plain))) {
            for (unsigned k = first; k <= i; k++)
                if (lines[k].listener == LISTENER_NONE)
                    lines[k].listener = LISTENER_IMPLIED;
        } else if (opens) {
            first = 0;
            is_plain = !requires_new;
        }
        depth += step->type == STEP_BEGIN;
        if (step->type == STEP_COMMIT && depth != 0 && --depth == 0 && first == 0)
            first = i + 1;
    }
    return true;
}

void parser_split(struct parser *p)
{
    memcpy(p->text, p->draft->lines[p->line].text, sizeof p->text);
    p->count = p->next = 0;
    for (char *at = p->text; *at;) {
        p->words[p->count++] = at;
        at += strcspn(at, BLANKS);
        size_t blanks = strspn(at, BLANKS);
        memset(at, 0, blanks);
        at += blanks;
    }
}

bool draft_parse(struct draft *draft)
{
    struct parser p = {.draft = draft, .world = draft->world, .error = draft->error};
    for (; p.line < draft->count; p.line++) {
        parser_split(&p);
        if (!parse_line(&p, &draft->definition.lines[p.line])) {
            parser_explain(&p);
            return false;
        }
    }
    draft->definition.line_count = draft->count;
    return mark_listeners(draft);
}
