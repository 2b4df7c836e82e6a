/* Follows each client's route, and a queue's consumer after it, to count their Redis commands. */
#include "lab/session/snapshot/fan_out.h"

#include "lab/session/snapshot/routes.h"
#include "sim/route/definition.h"
#include "sim/route/mix.h"
#include "sim/route/route.h"
#include "sim/sim.h"

static const struct route_definition *fan_out_get_route(const struct world *world, uint32_t route)
{
    return route_definition_at(world, route_of(world, route)->definition);
}

static bool fan_out_route_has_write(const struct route_definition *route)
{
    for (uint32_t i = 0; i < route->line_count; i++)
        if (step_has_trait(route->lines[i].step.type, TRAIT_WRITES))
            return true;
    return false;
}

/* Each line has its own mean, because an edit restarts the statistics of some lines only. */
static int64_t fan_out_count_commands(const struct route_definition *route, enum step_trait trait)
{
    uint64_t count = 0;
    for (const struct route_line *line = route->lines; line < route->lines + route->line_count;
         line++) {
        const struct route_line_stats *stats = &line->stats;
        if (stats->executions && step_class_of(line->step.type) == STEP_CLASS_REDIS &&
            step_has_trait(line->step.type, trait))
            count += line->iterator
                         ? (stats->iterations + stats->executions / 2) / stats->executions
                         : 1;
    }
    return (int64_t)count;
}

/* Adds the writes of the first consumer of the queue that the route publishes to. */
static void fan_out_add_consumer_writes(struct fan_out_traffic *posts, const struct world *world,
                                        const struct route_definition *route)
{
    for (uint32_t i = 0; i < route->line_count; i++) {
        const struct route_step *step = &route->lines[i].step;
        uint32_t queue = step->type == STEP_PUBLISH ? route_step_target(world, step) : 0;
        for (uint32_t id = 0; queue && (id = component_next(world, id, KIND_WORKER)) != 0;) {
            uint32_t job = code_next_route(world, id, 0);
            if (!job || component_kind(world, id)->leads_to(world, id, 0) != queue)
                continue;
            posts->queue = queue;
            posts->commands += fan_out_count_commands(fan_out_get_route(world, job), TRAIT_WRITES);
            return;
        }
    }
}

void measure_fan_out_traffic(struct look_fan_out *fan_out, const struct world *world)
{
    uint64_t max_runs[2] = {0};
    *fan_out = (struct look_fan_out){0};
    for (uint32_t id = 0; (id = component_next(world, id, KIND_CLIENT)) != 0;) {
        struct route_mix mix = route_mix_of(world, id);
        if (mix.count != 1) /* The rate of a mix is not the rate of any one route. */
            continue;
        const struct route_definition *route = fan_out_get_route(world, mix.routes[0]);
        bool writes = fan_out_route_has_write(route);
        struct fan_out_traffic *traffic = writes ? &fan_out->posts : &fan_out->reads;
        uint64_t runs = route->line_count ? route->lines[0].stats.executions : 0;
        if (traffic->client && runs <= max_runs[writes])
            continue;
        max_runs[writes] = runs;
        *traffic = (struct fan_out_traffic){
            .client = id,
            .commands = fan_out_count_commands(route, writes ? TRAIT_WRITES : TRAIT_READS)};
        fan_out_add_consumer_writes(traffic, world, route);
    }
}
