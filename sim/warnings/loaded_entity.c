/*
 * Detects stale locking reads: Hibernate locks an entity that is already in its persistence context
 * without refreshing it.
 */
#include "sim/warnings/loaded_entity.h"

#include "sim/ids.h"

static const struct error_code LOCKS_LOADED_ENTITY[1] = {
    {.message = {
         {"line {0} locks a row of {2} that line {1} has already loaded, so JPA would keep "
          "the old value; take the lock in the first read, or refresh the entity",
          "{1}번 줄에서 이미 읽은 {2} 행을 {0}번 줄에서 잠그므로 JPA에서는 이전 값이 그대로 "
          "쓰입니다. 처음 읽을 때 락을 걸거나 엔티티를 refresh하세요"}}}};

static const struct error_code KEPT_BY_OPEN_IN_VIEW[1] = {
    {.message = {
         {"line {0} gets the old value of {2}, because open-in-view keeps the entity that line {1} "
          "loaded; read the row only under the lock, or end line {0} with refresh",
          "OSIV가 {1}번 줄에서 읽은 {2} 엔티티를 유지하므로 {0}번 줄은 이전 값을 받습니다. 락을 "
          "잡은 뒤에만 읽거나 {0}번 줄 끝에 refresh를 붙이세요"}}}};

static bool step_loads_entities(const struct route_step *step)
{
    return step->type == STEP_SELECT && (step->flags & STEP_COUNT_ROWS) == 0;
}

static bool step_loads_list(const struct route_step *step)
{
    return step->limit != 0 || step->key.is_list;
}

static bool step_locks_entities(const struct route_step *step)
{
    return (step->flags & (STEP_FOR_UPDATE | STEP_FOR_SHARE)) != 0;
}

static bool has_open_in_view(const struct world *world, uint32_t process)
{
    if (process != 0)
        return parameter_is_set_to(world, process, "open-in-view", "yes");
    while ((process = component_next(world, process, KIND_SERVER)) != 0)
        if (parameter_is_set_to(world, process, "open-in-view", "yes"))
            return true;
    return false;
}

/* Returns the `begin` line of the transaction that owns the line's persistence context, or -1. With
 * open-in-view, the request owns it, except in a nested transaction. */
static int find_persistence_context(const struct route_definition *code, unsigned line,
                                    bool open_in_view)
{
    for (int i = (int)line - 1; i >= 0; i--)
        if (code->lines[i].step.type == STEP_BEGIN && code->lines[i].step.partner > line &&
            (!open_in_view || (code->lines[i].step.flags & STEP_REQUIRES_NEW) != 0))
            return i;
    return -1;
}

/* `key` is 1 in a race, and can be 1 in any world. */
static bool is_same_row(struct route_term a, struct route_term b)
{
    const struct route_term one = {.number = 1, .type = TERM_NUMBER};
    a = a.type == TERM_KEY ? one : a;
    b = b.type == TERM_KEY ? one : b;
    return a.type == b.type && a.number == b.number;
}

/* Returns the line that first reads the row of `line` in its context, which may be itself. A
 * list may contain any row. */
static unsigned find_first_entity_load(const struct route_definition *code, unsigned line,
                                       bool open_in_view)
{
    const struct route_step *step = &code->lines[line].step;
    const int begin = find_persistence_context(code, line, open_in_view);
    unsigned first = line;
    for (int i = (int)line - 1; (begin >= 0 || open_in_view) && i > begin; i--) {
        const struct route_step *earlier = &code->lines[i].step;
        if (step->key.type == TERM_VARIABLE && code->lines[i].variable == step->key.number + 1 &&
            !step_loads_list(earlier))
            break; /* Before this assignment, the key named another row. */
        if (!step_loads_entities(earlier) || earlier->name != step->name ||
            !(step_loads_list(earlier) || is_same_row(earlier->key, step->key)) ||
            find_persistence_context(code, (unsigned)i, open_in_view) != begin)
            continue;
        first = (unsigned)i;
        if ((earlier->flags & STEP_REFRESH) != 0)
            break;
    }
    return first;
}

static bool has_lock_between(const struct route_definition *code, unsigned first, unsigned line)
{
    for (unsigned i = first + 1; i < line; i++)
        if (code->lines[i].step.type == STEP_LOCK && code->lines[i].step.partner > line)
            return true;
    return false;
}

bool loaded_entity_find_warning(const struct world *world, uint32_t process,
                                const struct route_definition *code, unsigned line,
                                struct error *warning)
{
    const struct route_step *step = &code->lines[line].step;
    char locking[16] = "", plain[16] = "";
    if (code->lines[line].variable == 0 || !step_loads_entities(step) || step->limit != 0 ||
        (step->flags & STEP_REFRESH) != 0)
        return false;
    const bool open_in_view = has_open_in_view(world, process);
    const unsigned first = find_first_entity_load(code, line, open_in_view);
    const int begin = find_persistence_context(code, line, false);
    const bool is_same_transaction =
        begin >= 0 && begin == find_persistence_context(code, first, false);
    if (first == line || (is_same_transaction && step_locks_entities(&code->lines[first].step)) ||
        !(step_locks_entities(step) || (open_in_view && has_lock_between(code, first, line))))
        return false;
    text_printf(&TEXT(locking), "%u", line + 1);
    text_printf(&TEXT(plain), "%u", first + 1);
    error_set(warning,
              is_same_transaction && step_locks_entities(step) ? LOCKS_LOADED_ENTITY
                                                               : KEPT_BY_OPEN_IN_VIEW,
              0, locking, plain, name_text(world, step->name));
    return true;
}
