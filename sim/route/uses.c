/*
 * Analyzes the dependencies of routes: their call graph, and the components that they keep from
 * being removed.
 */
#include "sim/engine/need.h"
#include "sim/route/draft.h"

const struct error_code ROUTE_CALLS_ITSELF[1] = {
    {.message = {{"the route `{0}` would call itself, directly or through other routes",
                  "`{0}` 라우트가 직접 또는 다른 라우트를 거쳐 자신을 호출하게 됩니다"}}}};
const struct error_code NOT_A_ROUTE[1] = {
    {.message = {{"`{0}` is of kind {1}, but one route is required",
                  "`{0}`의 종류는 {1}입니다. 라우트 하나를 지정하세요"}}}};

uint32_t need_route(struct world *world, const struct command *command, uint16_t argument,
                    struct error *error)
{
    uint32_t id = need_component(world, command, argument, error);
    if (id == 0 || component_at(world, id)->kind == KIND_ROUTE)
        return id;
    return error_set(error, NOT_A_ROUTE, argument, command_word(command, argument),
                     component_kind(world, id)->name);
}

/* A depth-first search through the routes that calls reach. */
struct search {
    const struct world *world;
    uint32_t goal; /* The search stops at this route. */
    /* It also stops at a call without a route that reaches this server or balancer. */
    uint32_t server;
    uint32_t found;       /* The route that contains that call. */
    struct route *caller; /* If set, each route gets the failures of the routes that it calls. */
    bool visited[ROUTES_MAX];
};

static bool search_call(struct search *search, const struct route_step *step);

static bool search_route(struct search *search, uint32_t id)
{
    if (id == 0 || component_at(search->world, id)->kind != KIND_ROUTE || id == search->goal)
        return id != 0 && id == search->goal;
    struct route *route = route_of(search->world, id), *caller = search->caller;
    const struct route_definition *definition =
        route_definition_at(search->world, route->definition);
    bool is_new = !search->visited[route->slot], found = false;
    search->visited[route->slot] = true;
    search->caller = caller ? route : NULL;
    for (unsigned i = 0; is_new && !found && i < 2 * definition->line_count; i++)
        found = search_call(search, definition_step(definition, i));
    search->caller = caller;
    if (found && search->found == 0)
        search->found = id;
    for (unsigned i = 0; caller && i < route->outcome_count; i++)
        if (route->thrown >> i & 1)
            route_outcome_add(caller, route->outcome_names[i], true);
    return found;
}

/* A call without a route runs the `route=` of each server that it can reach. */
static bool search_target(struct search *search, uint32_t id, unsigned depth)
{
    const struct world *world = search->world;
    const struct kind *kind = id != 0 ? component_kind(world, id) : NULL;
    uint32_t backend;
    if (id != 0 && id == search->server)
        return true;
    if (kind == catalog[KIND_SERVER]) {
        unsigned parameter_index = (unsigned)parameter_find(kind, "route");
        return search_route(search,
                            component_find(world, parameter_text(world, id, parameter_index)));
    }
    for (uint32_t i = 0; kind == catalog[KIND_BALANCER] && depth < BALANCER_HOPS_MAX &&
                         (backend = kind->leads_to(world, id, i)) != 0;
         i++)
        if (search_target(search, backend, depth + 1))
            return true;
    return false;
}

static bool search_call(struct search *search, const struct route_step *step)
{
    return step->type == STEP_CALL &&
           (step->route ? search_route(search, step->route)
                        : search_target(search, route_step_target(search->world, step), 0));
}

bool call_reaches(const struct world *world, const struct route_step *step, uint32_t route)
{
    return search_call(&(struct search){.world = world, .goal = route}, step);
}

bool route_check_default(const struct world *world, uint32_t server, const char *route,
                         struct error *error)
{
    return !search_route(&(struct search){.world = world, .server = server},
                         component_find(world, route)) ||
           error_set(error, ROUTE_CALLS_ITSELF, 0, route);
}

bool route_check_backends(const struct world *world, uint32_t balancer, const char *backends,
                          struct error *error)
{
    struct search search = {.world = world, .server = balancer};
    char name[NAME_BYTES];
    while (search.found == 0 && text_list_next(&backends, name, sizeof name))
        search_target(&search, component_find(world, name), 0);
    return search.found == 0 ||
           error_set(error, ROUTE_CALLS_ITSELF, 0, component_at(world, search.found)->name);
}

void routes_inherit_outcomes(struct world *world)
{
    struct route root = {0};
    struct search search = {.world = world, .caller = &root};
    for (uint32_t id = 0; (id = component_next(world, id, KIND_ROUTE)) != 0;)
        search_route(&search, id);
}

bool call_may_throw(const struct world *world, const struct route_step *call, name_id error)
{
    for (uint32_t id = 0;
         call->type == STEP_CALL && (id = component_next(world, id, KIND_ROUTE)) != 0;) {
        const struct route *route = route_of(world, id);
        unsigned i = route_outcome_find(route, error);
        if ((call->route == 0 || call->route == id) && i < route->outcome_count &&
            (route->thrown >> i & 1))
            return true;
    }
    return false;
}

/* Older definitions count too, because requests in progress still run them. */
static bool route_uses(const struct world *world, uint32_t route, uint32_t id)
{
    for (ref at = route_of(world, route)->definition; at != 0;) {
        const struct route_definition *definition = route_definition_at(world, at);
        for (unsigned i = 0; i < 2 * definition->line_count; i++)
            if (definition_step(definition, i)->target == id ||
                definition_step(definition, i)->route == id)
                return true;
        if (route == id && (definition->references > 1 || definition->previous != 0))
            return true;
        at = definition->previous;
    }
    return false;
}

/* The parameter may be a mix, such as browse:90%,buy:10%. The file's value counts too, because a
 * restart loads it. */
static bool parameter_refers_to(const struct world *world, uint32_t dependent,
                                const char *parameter, const char *name)
{
    const struct component *component = component_at(world, dependent);
    int parameter_index = parameter_find(component_kind(world, dependent), parameter);
    char item[NAME_BYTES];
    for (unsigned in_file = 0; parameter_index >= 0 && in_file < 2; in_file++) {
        const uint64_t *values =
            arena_at(&world->region, in_file ? component->file : component->running);
        for (const char *list = string_at(world, (ref)values[parameter_index]);
             text_list_next(&list, item, sizeof item);) {
            item[strcspn(item, ":")] = 0;
            if (strcmp(item, name) == 0)
                return true;
        }
    }
    return false;
}

uint32_t route_user(const struct world *world, uint32_t id)
{
    const struct component *used = component_at(world, id);
    if (used->kind != KIND_ROUTE && used->kind != KIND_TABLE)
        return 0;
    for (uint32_t dependent = 0; (dependent = component_next(world, dependent, KIND_NONE)) != 0;)
        if (component_at(world, dependent)->kind == KIND_ROUTE
                ? route_uses(world, dependent, id)
                : parameter_refers_to(world, dependent, "route", used->name) ||
                      parameter_refers_to(world, dependent, "history", used->name) ||
                      parameter_refers_to(world, dependent, "history_route", used->name) ||
                      parameter_refers_to(world, dependent, "scheduled", used->name))
            return dependent;
    return 0;
}
