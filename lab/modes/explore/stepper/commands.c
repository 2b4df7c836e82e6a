/* Prints a route's steps as the commands that they send. See listing.h. */
#include <string.h>

#include "lab/modes/explore/stepper/listing.h"
#include "lab/session/snapshot/route_command.h"
#include "sim/route/route.h"

const struct route_definition *listing_get_route_definition(const struct race_run *run, int side)
{
    const struct world *world = race_get_world(run);
    return route_definition_at(world, route_of(world, run->race->requests[side].route)->definition);
}

const char *listing_get_column_name(const struct experiment *experiment, const char *table)
{
    for (int i = 0; i < experiment->column_count; i++)
        if (strcmp(experiment->columns[i].table, table) == 0)
            return experiment->columns[i].name;
    return "value";
}

static const char *name_experiment_column(const void *experiment, const char *table)
{
    return listing_get_column_name(experiment, table);
}

static struct command_printer make_printer(struct text *to, const struct experiment *experiment,
                                           const struct race_run *run, int side)
{
    return (struct command_printer){.to = to,
                                    .world = race_get_world(run),
                                    .code = listing_get_route_definition(run, side),
                                    .name_column = name_experiment_column,
                                    .user = experiment};
}

void listing_append_command(struct text *to, const struct experiment *experiment,
                            const struct race_run *run, const struct order_step *step)
{
    const struct command_printer printer = make_printer(to, experiment, run, step->side);
    const struct route_line *line = &printer.code->lines[step->line];
    route_command_append_step(&printer, step->in_handler ? &line->handler : &line->step,
                              step->is_rollback);
}

void listing_append_code_line(struct text *to, const struct experiment *experiment,
                              const struct race_run *run, int side, unsigned index,
                              bool is_rollback)
{
    const struct command_printer printer = make_printer(to, experiment, run, side);
    route_command_append_line(&printer, index, is_rollback);
}
