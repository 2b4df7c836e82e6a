/* Implements the commands that define and change routes: `route`, `edit` and `break`. */
#include "sim/engine/need.h"
#include "sim/ledger/anomalies.h"
#include "sim/parts.h"
#include "sim/route/draft.h"
#include "sim/route/print.h"
#include "sim/route/line_identity.h"
#include "sim/route/syntax.h"

ROUTE_ERROR(TOO_MANY_ROUTES, "at most 256 routes can be defined",
            "시나리오의 라우트는 최대 256개입니다");
ROUTE_ERROR(NO_SUCH_LINE, "`{0}` matches no line of {1}; `show {1}` lists its lines",
            "{1} 라우트에 `{0}`에 해당하는 줄이 없습니다. `show {1}` 명령으로 줄을 확인하세요");
ROUTE_ERROR(SEVERAL_LINES,
            "`{0}` matches {2} lines of {1}; quote more of the step, or use its line number",
            "{1} 라우트에 `{0}`에 해당하는 줄이 {2}개 있습니다. 따옴표 안에 단어를 더 쓰거나 줄 "
            "번호를 지정하세요");

static bool need_line(const struct world *world, uint32_t id, const struct command *command,
                      uint16_t argument, unsigned *line, struct error *error)
{
    const struct route_definition *definition =
        route_definition_at(world, route_of(world, id)->definition);
    const char *selector = command_word(command, argument);
    uint64_t number = 0;
    unsigned matches;
    if (value_parse(selector, UNIT_COUNT, NULL, &number, error)) {
        *line = (unsigned)number - 1;
        matches = number >= 1 && number <= definition->line_count;
    } else {
        matches = route_match_lines(world, definition, selector, line);
    }
    return matches == 1 || error_set(error, matches ? SEVERAL_LINES : NO_SUCH_LINE, argument,
                                     selector, component_at(world, id)->name, GROUPED(matches));
}

/* Returns the index of the word in "a|b|c", or -1 with the error. */
static int need_choice(const struct command *command, unsigned argument, const char *choices,
                       struct error *error)
{
    uint64_t choice;
    return need_value(command, argument, UNIT_CHOICE, choices, &choice, error) ? (int)choice : -1;
}

/* Keeps a line as it was typed, but with single spaces. */
static ref store_text(struct world *world, const char *typed)
{
    char line[DRAFT_LINE_BYTES];
    struct text text = TEXT(line);
    for (const char *c = typed; *c; c++)
        if (!strchr(BLANKS, *c) || !strchr(BLANKS, c[1]))
            text_add_bytes(&text, strchr(BLANKS, *c) ? " " : c, 1);
    return text.used ? string_take(world, line) : 0;
}

/* Makes a compiled draft the route's definition. */
static bool install_draft(struct world *world, uint32_t id, struct draft *draft)
{
    struct route *route = route_of(world, id);
    struct route_definition *definition = &draft->definition;
    for (const char *name = draft->names; *name; name += strlen(name) + 1)
        name_intern(world, name);
    for (unsigned i = 0; i < definition->line_count; i++) {
        definition->lines[i].text = store_text(world, draft->lines[i].text);
        definition->lines[i].stats = draft->lines[i].stats;
    }
    if (route->definition != 0)
        route_sites_inherit(world, definition, route_definition_at(world, route->definition));
    definition->route = id;
    definition->previous = route->definition;
    ref stored = world->region.full ? 0 : route_definition_store(world, definition);
    if (stored == 0) {
        if (route->definition == 0)
            component_remove(world, id);
        return need_room(world, draft->error);
    }
    route->definition = stored;
    route_definition_release(world, definition->previous);
    route->pending_break = (struct route_break){0};
    for (unsigned i = 0; i < 2 * definition->line_count; i++) {
        const struct route_step *step = definition_step(definition, i);
        uint32_t table = component_find(world, name_text(world, step->name));
        if (step_has_trait(step->type, TRAIT_ENDS_RUN))
            route_outcome_add(route, step->name, step->type == STEP_THROW);
        if (step->type == STEP_GET && step->key.type != TERM_ABSENT && table != 0 &&
            component_at(world, table)->kind == KIND_TABLE)
            route->observes_staleness = 1;
    }
    anomaly_reset_lines(world, id);
    if (draft->id != 0)
        trace(world, id, TRACE_ROUTE_CHANGED, definition->line_count, 0);
    return true;
}

/* Returns the new route, or 0 with the error. */
static uint32_t add_route(struct world *world, const struct command *command, struct error *error)
{
    bool is_slot_used[ROUTES_MAX + 1] = {false};
    uint32_t slot = 0;
    for (uint32_t other = 0; (other = component_next(world, other, KIND_ROUTE)) != 0;)
        is_slot_used[route_of(world, other)->slot] = true;
    while (is_slot_used[slot])
        slot++;
    if (slot == ROUTES_MAX)
        return error_set(error, TOO_MANY_ROUTES, 1, NULL);
    uint32_t id = build(world, KIND_ROUTE, 0, command, 1, command->count, error);
    if (id != 0) {
        route_of(world, id)->slot = slot;
        world->has_routes = 1;
        requests_track(world);
    }
    return id;
}

bool act_route(struct world *world, const struct command *command, struct text *,
               struct error *error)
{
    struct draft draft = {.world = world, .error = error, .name = command_word(command, 1)};
    if (!need_count(command, 3, 3, "route NAME \"STEP; STEP\"", error))
        return false;
    draft.id = component_find(world, draft.name);
    if (draft.id != 0 && component_at(world, draft.id)->kind != KIND_ROUTE)
        return error_set(error, ERROR_NAME_TAKEN, 1, draft.name);
    if (!draft_insert(&draft, 0, command_word(command, 2), 2) || !draft_compile(&draft))
        return false;
    uint32_t id = draft.id ? draft.id : add_route(world, command, error);
    return id != 0 && install_draft(world, id, &draft);
}

enum edit_action { EDIT_MOVE, EDIT_ADD, EDIT_REPLACE, EDIT_REMOVE };

/* Reads `before LINE` or `after LINE`.  Without them, the position is the end. */
static bool need_position(const struct draft *draft, const struct command *command,
                          unsigned *position)
{
    *position = draft->count;
    if (command->count == 4)
        return true;
    int is_after = need_choice(command, 4, "before|after", draft->error);
    if (is_after < 0 || !need_line(draft->world, draft->id, command, 5, position, draft->error))
        return false;
    *position += (unsigned)is_after;
    return true;
}

static void remove_line(struct draft *draft, unsigned line)
{
    memmove(&draft->lines[line], &draft->lines[line + 1],
            (--draft->count - line) * sizeof draft->lines[0]);
    draft->lines[draft->count] = (struct draft_line){0};
}

static bool edit_lines(struct draft *draft, const struct route_definition *old,
                       enum edit_action action, const struct command *command)
{
    unsigned line = 0, position;
    if (action != EDIT_ADD && !need_line(draft->world, draft->id, command, 3, &line, draft->error))
        return false;
    if (action == EDIT_REMOVE || action == EDIT_REPLACE) {
        const struct route_step *step = &old->lines[line].step;
        if (action == EDIT_REMOVE && (step->type == STEP_BEGIN || step->type == STEP_LOCK))
            remove_line(draft, step->partner);
        remove_line(draft, line);
        return action == EDIT_REMOVE || draft_insert(draft, line, command_word(command, 4), 4);
    }
    if (!need_position(draft, command, &position))
        return false;
    if (action == EDIT_ADD)
        return draft_insert(draft, position, command_word(command, 3), 3);
    struct draft_line moved = draft->lines[line];
    remove_line(draft, line);
    position -= position > line;
    memmove(&draft->lines[position + 1], &draft->lines[position],
            (draft->count++ - position) * sizeof moved);
    draft->lines[position] = moved;
    return true;
}

bool act_edit(struct world *world, const struct command *command, struct text *,
              struct error *error)
{
    static const struct {
        const char *usage;
        unsigned word_count;
    } forms[] = {{"edit ROUTE move LINE before|after LINE", 6},
                 {"edit ROUTE add \"STEPS\" [before|after LINE]", 6},
                 {"edit ROUTE replace LINE \"STEPS\"", 5},
                 {"edit ROUTE remove LINE", 4}};
    struct draft draft = {.world = world, .error = error, .name = command_word(command, 1)};
    if (!need_count(command, 3, COMMAND_WORDS, "edit ROUTE move|add|replace|remove ...", error) ||
        (draft.id = need_route(world, command, 1, error)) == 0)
        return false;
    int action = need_choice(command, 2, "move|add|replace|remove", error);
    if (action < 0)
        return false;
    unsigned word_count = action == EDIT_ADD && command->count == 4 ? 4 : forms[action].word_count;
    if (!need_count(command, word_count, word_count, forms[action].usage, error))
        return false;
    const struct route_definition *old =
        route_definition_at(world, route_of(world, draft.id)->definition);
    for (; draft.count < old->line_count; draft.count++) {
        struct draft_line *line = &draft.lines[draft.count];
        *line = (struct draft_line){.argument = 3, .stats = old->lines[draft.count].stats};
        route_print_line(&TEXT(line->text), world, old, draft.count);
    }
    return edit_lines(&draft, old, (enum edit_action)action, command) && draft_compile(&draft) &&
           install_draft(world, draft.id, &draft);
}

bool act_break(struct world *world, const struct command *command, struct text *,
               struct error *error)
{
    static const char usage[] = "break ROUTE LINE kill|pause [for 5s]|sleep 200ms";
    struct route_break pending = {0};
    unsigned line = 0;
    uint32_t id =
        need_count(command, 4, 6, usage, error) ? need_route(world, command, 1, error) : 0;
    if (id == 0 || !need_line(world, id, command, 2, &line, error))
        return false;
    int fault = (int)ROUTE_FAULT_KILL + need_choice(command, 3, "kill|pause|sleep", error);
    unsigned word_count = fault == ROUTE_FAULT_SLEEP                         ? 5
                          : fault == ROUTE_FAULT_PAUSE && command->count > 4 ? 6
                                                                             : 4;
    if (fault == ROUTE_FAULT_NONE ||
        (word_count == 6 && need_choice(command, 4, "for", error) < 0) ||
        !need_count(command, word_count, word_count, usage, error))
        return false;
    if (word_count > 4 &&
        !parameter_parse(world, &step_options[OPTION_TIMEOUT],
                         command_word(command, word_count - 1), &pending.duration_ns, error)) {
        error->word = (uint16_t)(word_count - 1);
        return false;
    }
    pending.fault = (uint32_t)fault;
    pending.line = line;
    route_of(world, id)->pending_break = pending;
    trace(world, id, TRACE_ROUTE_ARMED, line + 1, 0);
    return true;
}
