/*
 * Detects likely mistakes in routes. A mistake that spans several lines is reported on the first.
 */
#include "lab/session/route_warnings.h"

#include <limits.h>
#include <stdlib.h>
#include <string.h>

#include "lab/session/language/text_file.h"
#include "lab/session/session_state.h"
#include "lab/session/language/script.h"
#include "sim/route/route.h"
#include "sim/sql/table.h"
#include "sim/warnings/loaded_entity.h"

/* A step of a route.  `index` counts steps and handlers, as definition_step does. */
struct step_context {
    const struct session *session;
    const struct world *world;
    const struct route_definition *definition;
    const struct route_step *step;
    unsigned index;
    enum language language;
};

typedef bool step_test(const struct world *world, const struct route_step *step,
                       const void *argument);

static const struct route_definition *current_definition(const struct world *world, uint32_t route)
{
    return route_definition_at(world, route_of(world, route)->definition);
}

static bool any_step_before(const struct world *world, const struct route_definition *definition,
                            unsigned end, step_test *test, const void *argument)
{
    for (unsigned i = 0; i < end; i++)
        if (test(world, definition_step(definition, i), argument))
            return true;
    return false;
}

static bool any_step(const struct world *world, step_test *test, const void *argument)
{
    for (uint32_t id = 0; (id = component_next(world, id, KIND_ROUTE)) != 0;) {
        const struct route_definition *definition = current_definition(world, id);
        if (any_step_before(world, definition, 2 * definition->line_count, test, argument))
            return true;
    }
    return false;
}

/* --- Use of key 0 ----------------------------------------------------------------------------- */

static bool uses_key_zero(const struct world *world, const struct route_step *step,
                          const void *table)
{
    return step_is_sql(step) && step->limit == 0 && step->key.type == TERM_NUMBER &&
           step->key.number == 0 && route_step_target(world, step) == *(const uint32_t *)table;
}

static bool may_insert_key_zero(const struct world *world, const struct route_step *step,
                                const void *table)
{
    return step->type == STEP_INSERT &&
           route_step_target(world, step) == *(const uint32_t *)table &&
           (uses_key_zero(world, step, table) || step->key.type == TERM_VARIABLE ||
            step->key.type == TERM_NIL);
}

bool append_key_zero_warning(const struct world *world, uint32_t table, struct text *text,
                             enum language language)
{
    if (table == 0 || component_at(world, table)->kind != KIND_TABLE ||
        any_step(world, may_insert_key_zero, &table))
        return false;
    text_printf(text,
                tr(language, "the keys of %s start at 1, so key 0 matches no row; use key 1",
                   "%s 테이블의 키는 1부터 시작하므로 키가 0인 행은 없습니다. 키 1을 쓰세요"),
                component_at(world, table)->name);
    return true;
}

static bool warn_key_zero(const struct step_context *context, struct text *text)
{
    const uint32_t table = route_step_target(context->world, context->step);
    return uses_key_zero(context->world, context->step, &table) &&
           !any_step_before(context->world, context->definition, context->index, uses_key_zero,
                            &table) &&
           append_key_zero_warning(context->world, table, text, context->language);
}

/* --- A lock that is also a key ---------------------------------------------------------------- */

/* Returns whether `step` is a Redis command on the key that the lock takes. */
static bool uses_key_of(const struct world *world, const struct route_step *step,
                        const void *argument)
{
    const struct route_step *lock = argument;
    const struct route_term *a = &step->key, *b = &lock->key;
    const bool differ =
        (a->type == TERM_ABSENT) != (b->type == TERM_ABSENT) ||
        (a->type == TERM_NUMBER && b->type == TERM_NUMBER && a->number != b->number);
    return step_class_of(step->type) == STEP_CLASS_REDIS && step->name == lock->name && !differ &&
           route_step_target(world, step) == route_step_target(world, lock);
}

/* A SET with options such as PX is left alone, because it imitates another holder of the lock. */
static bool file_sets_key(const struct step_context *context, const char *key)
{
    const char *redis = component_at(context->world, context->step->target)->name;
    for (uint32_t i = 0; context->step->key.type == TERM_ABSENT && i < context->session->line_count;
         i++) {
        const struct command_packed *line = context->session->lines[i];
        if (line->count == 5 && strcmp(command_packed_word(line, 0), "tell") == 0 &&
            strcmp(command_packed_word(line, 1), redis) == 0 &&
            text_same_key(command_packed_word(line, 2), "set") &&
            strcmp(command_packed_word(line, 3), key) == 0)
            return true;
    }
    return false;
}

static bool warn_lock_is_key(const struct step_context *context, struct text *text)
{
    if (context->step->type != STEP_LOCK || context->step->target == 0)
        return false;
    const char *item = name_text(context->world, context->step->name);
    if (!any_step(context->world, uses_key_of, context->step) && !file_sets_key(context, item))
        return false;
    TEXT_TEMPLATE(text,
                  tr(context->language,
                     "`{0}` is both a lock and a key in Redis, so its value blocks the lock and "
                     "the lock's token is read as data; name the lock `{0}-lock`",
                     "`{0}` 이름을 Redis의 락과 키에 함께 쓰고 있어, 값이 있으면 락을 얻지 못하고 "
                     "락의 토큰이 데이터로 읽힙니다. 락 이름을 `{0}-lock`으로 바꾸세요"),
                  item);
    return true;
}

/* --- Other mistakes in a step ----------------------------------------------------------------- */

static bool warn_returns_variable(const struct step_context *context, struct text *text)
{
    for (unsigned i = 0;
         context->step->type == STEP_RETURN && i < context->definition->variable_count; i++) {
        if (context->definition->variables[i] != context->step->name ||
            context->step->name == NAME_OK)
            continue;
        TEXT_TEMPLATE(text,
                      tr(context->language,
                         "`return {0}` counts an outcome named {0} and does not return the "
                         "variable; write `return`, or give the outcome another name",
                         "`return {0}` 단계는 변수의 값을 반환하지 않고 {0} 이름의 결과로 "
                         "집계됩니다. `return`만 쓰거나 결과에 다른 이름을 지정하세요"),
                      name_text(context->world, context->step->name));
        return true;
    }
    return false;
}

/* Returns the database of the statement's innermost transaction if the statement uses another. */
static uint32_t find_bypassed_database(const struct step_context *context, unsigned index,
                                       unsigned *begin)
{
    const struct route_step *step = definition_step(context->definition, index);
    const uint32_t table = step_is_sql(step) ? route_step_target(context->world, step) : 0;
    for (*begin = index / 2; table != 0 && (*begin)-- > 0;) {
        const struct route_step *opener = &context->definition->lines[*begin].step;
        if (opener->type != STEP_BEGIN || opener->partner <= index / 2)
            continue;
        const uint32_t first = route_step_target(context->world, opener);
        const uint32_t statement_database = table_database(context->world, table);
        const uint32_t database = first != 0 ? table_database(context->world, first) : 0;
        return statement_database != 0 && statement_database != database ? database : 0;
    }
    return 0;
}

static bool warn_second_database(const struct step_context *context, struct text *text)
{
    unsigned begin, other;
    const uint32_t database = find_bypassed_database(context, context->index, &begin);
    if (database == 0)
        return false;
    for (unsigned i = 2 * begin; i < context->index; i++)
        if (find_bypassed_database(context, i, &other) != 0 && other == begin)
            return false;
    const uint32_t statement_database =
        table_database(context->world, route_step_target(context->world, context->step));
    TEXT_TEMPLATE(text,
                  tr(context->language,
                     "the transaction is on {0}, where its first statement goes, so statements "
                     "on {1} autocommit and are not rolled back; move them out of the transaction",
                     "트랜잭션은 첫 쿼리가 가는 {0}에서 열리므로 {1}의 쿼리는 자동 커밋되고 "
                     "롤백되지 않습니다. 이 쿼리를 트랜잭션 밖으로 옮기세요"),
                  component_at(context->world, database)->name,
                  component_at(context->world, statement_database)->name);
    return true;
}

static bool warn_indented(const struct step_context *context, struct text *text)
{
    const struct route_line *line = &context->definition->lines[context->index / 2],
                            *above = line - 1;
    const bool loops = above->list.type != TERM_ABSENT;
    if (!loops && (above->condition.left.type == TERM_ABSENT ||
                   memcmp(&above->condition, &line->condition, sizeof line->condition) == 0))
        return false;
    TEXT_TEMPLATE(text,
                  tr(context->language,
                     "the `{0}` above does not apply to this indented line, because a route has "
                     "no blocks; repeat the `{0}` on this line, or remove the indentation",
                     "라우트에는 블록이 없으므로 들여 써도 윗줄의 `{0}` 구문이 이 줄에는 적용되지 "
                     "않습니다. 이 줄에도 `{0}` 구문을 쓰거나 들여쓰기를 없애세요"),
                  loops ? "for" : "if");
    return true;
}

/* --- Unused routes ---------------------------------------------------------------------------- */

static bool mentions(const char *word, const char *name)
{
    static const char separators[] = " \n=,:;/?";
    for (size_t bytes; *(word += strspn(word, separators)); word += bytes) {
        bytes = strcspn(word, separators);
        if (bytes == strlen(name) && memcmp(word, name, bytes) == 0)
            return true;
    }
    return false;
}

/* Returns whether the command could make something run the route, as `route=`, `call` and `curl`
 * do. */
static bool may_use(const struct command_packed *line, const char *name)
{
    for (unsigned i = 1; i < line->count; i++) {
        const char *word = command_packed_word(line, i);
        if (strcmp(word, name) != 0 && strpbrk(word, " =/") && mentions(word, name))
            return true;
    }
    return false;
}

/* The options and later questions of a lesson are in the text next to its world. */
static bool lesson_uses(const char *file, const char *name)
{
    char path[PATH_MAX];
    const char *base = file && strrchr(file, '/') ? strrchr(file, '/') + 1 : file;
    if (!base || strcmp(base, "world.lab") != 0)
        return false;
    text_printf(&TEXT(path), "%.*sen.md", (int)(base - file), file);
    char *lesson = text_file_read(path, &(size_t){0}, &(struct error){0});
    const bool uses = lesson && mentions(lesson, name);
    free(lesson);
    return uses;
}

/* Explore sends the requests that a `request` line names. */
static bool is_named_by_request(const char *script, const char *name)
{
    struct script_line line;
    for (struct script_cursor cursor = {.rest = script}; script_next_line(&cursor, &line);)
        if (script_line_is(&line, "request") && strcmp(command_word(&line.command, 3), name) == 0)
            return true;
    return false;
}

static bool is_unused(const struct session *session, const struct world *world, uint32_t id)
{
    const char *name = component_at(world, id)->name;
    /* In a shared run, the recorded actions may use the route. */
    if (session->made_with[0] || route_user(world, id) != 0)
        return false;
    /* A sweep of `route=` leaves a different route unused in each of its runs. */
    for (const char *const *set = session->options.sets; set && *set; set++)
        if (strstr(*set, "route") || strstr(*set, "scheduled"))
            return false;
    for (uint32_t i = 0; i < session->line_count; i++) {
        const struct command_packed *line = session->lines[i];
        const char *verb = command_packed_word(line, 0);
        const bool is_own =
            strcmp(verb, "route") == 0 && strcmp(command_packed_word(line, 1), name) == 0;
        if (!is_own && !word_listed(verb, "world expect goal") && may_use(line, name))
            return false;
    }
    return !is_named_by_request(session->script, name) && !lesson_uses(session->options.file, name);
}

enum route_rule route_append_warning(const struct session *session,
                                     const struct touched_setting *touched, struct text *text)
{
    const struct world *world = session->variants[touched->variant].world;
    const char *name = component_at(world, touched->id)->name;
    struct step_context context = {.session = session,
                                   .world = world,
                                   .definition = current_definition(world, touched->id),
                                   .index = 2 * touched->parameter,
                                   .language = session->options.language};
    text_printf(text, "%s: ", name);
    if (touched->parameter == ROUTE_LINES_MAX && is_unused(session, world, touched->id)) {
        text_printf(text,
                    tr(context.language,
                       "nothing runs this route; add route=%s to a client, a server or a worker",
                       "이 라우트를 실행하는 곳이 없습니다. 클라이언트, 서버, 워커 중 하나에 "
                       "route=%s 설정을 추가하세요"),
                    name);
        return ROUTE_RULE_UNUSED;
    }
    if (touched->parameter >= context.definition->line_count)
        return ROUTE_RULE_NONE;
    if (touched->is_indented && warn_indented(&context, text))
        return ROUTE_RULE_INDENTED;
    for (; context.index / 2 == touched->parameter; context.index++) {
        context.step = definition_step(context.definition, context.index);
        if (warn_returns_variable(&context, text))
            return ROUTE_RULE_RETURNS_VARIABLE;
        if (warn_key_zero(&context, text))
            return ROUTE_RULE_KEY_ZERO;
        if (warn_lock_is_key(&context, text))
            return ROUTE_RULE_LOCK_IS_KEY;
        if (warn_second_database(&context, text))
            return ROUTE_RULE_SECOND_DATABASE;
    }
    struct error warning;
    if (loaded_entity_find_warning(world, 0, context.definition, touched->parameter, &warning)) {
        error_add(text, &warning, context.language);
        return ROUTE_RULE_LOADED_ENTITY;
    }
    return ROUTE_RULE_NONE;
}
