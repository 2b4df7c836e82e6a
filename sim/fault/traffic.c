/* Parses and runs the traffic commands `spike`, `day` and `rush`. */
#include "sim/fault/fault.h"

#include <string.h>

#include "sim/client/client.h"
#include "sim/client/traffic_shape.h"

#define SPIKE_FACTOR_MAX (1000 * FACTOR_ONE)
#define RUSH_COUNT_MAX   1000000

/* A duration option after the positional arguments: `key D` or `key=D`. */
struct option {
    const char *key;
    uint64_t *value_ns;
    uint64_t min_ns, max_ns;
};

static bool check_range(uint64_t value, uint64_t min_value, uint64_t max_value, enum unit unit,
                        const struct command *command, unsigned arg_index, struct error *error)
{
    char from[40], to[40];
    if (value >= min_value && value <= max_value)
        return true;
    value_add_exact(&TEXT(from), min_value, unit, NULL);
    value_add_exact(&TEXT(to), max_value, unit, NULL);
    return error_set(error, ERROR_OUT_OF_RANGE, (uint16_t)arg_index,
                     command_word(command, arg_index), from, to);
}

/* The options end with a NULL key. */
static bool parse_duration_options(const struct command *command, unsigned arg_index,
                                   const struct option *options, struct error *error)
{
    for (; arg_index < command->count; arg_index++) {
        const char *argument = command_word(command, arg_index);
        size_t bytes = strcspn(argument, "=");
        const struct option *option = options;
        while (option->key &&
               (strlen(option->key) != bytes || strncmp(option->key, argument, bytes) != 0))
            option++;
        if (option->key == NULL)
            return error_set(error, ERROR_EXTRA_WORD, (uint16_t)arg_index, argument,
                             fault_usage(command));
        if (argument[bytes] == 0 &&
            !need_count(command, arg_index + 2, COMMAND_WORDS, fault_usage(command), error))
            return false;
        arg_index += argument[bytes] == 0;
        argument = argument[bytes] == 0 ? command_word(command, arg_index) : argument + bytes + 1;
        if (!value_parse(argument, UNIT_DURATION, NULL, option->value_ns, error)) {
            error->word = (uint16_t)arg_index;
            return false;
        }
        if (!check_range(*option->value_ns, option->min_ns, option->max_ns, UNIT_DURATION, command,
                         arg_index, error))
            return false;
    }
    return true;
}

static uint32_t need_client(struct world *world, const struct command *command, unsigned min_words,
                            struct error *error)
{
    if (!need_count(command, min_words, min_words + 4, fault_usage(command), error))
        return 0;
    uint32_t id = need_component(world, command, 1, error);
    if (id == 0 || component_at(world, id)->kind == KIND_CLIENT)
        return id;
    error_set(error, ERROR_SHAPE_NO_CLIENT, 1, component_at(world, id)->name,
              component_kind(world, id)->name);
    return 0;
}

static bool need_factor(const struct world *world, uint32_t id, const struct command *command,
                        uint64_t *factor, struct error *error)
{
    const char *argument = command_word(command, 2);
    char max_value[40] = "";
    uint64_t base_value;
    const struct parameter *parameter =
        &client_parameters[traffic_shape_spike_parameter(world, id, &base_value)];
    if (argument[0] != 'x' || !value_parse(argument + 1, UNIT_FACTOR, NULL, factor, error) ||
        *factor > SPIKE_FACTOR_MAX)
        return error_set(error, ERROR_SHAPE_NO_FACTOR, 2, argument);
    if (*factor <= FACTOR_ONE || base_value <= parameter->maximum * FACTOR_ONE / *factor)
        return true;
    value_add_exact(&TEXT(max_value), parameter->maximum, parameter->unit, NULL);
    return error_set(error, ERROR_SHAPE_TOO_MUCH, 2, argument, parameter->name, max_value);
}

bool fault_spike(struct world *world, const struct command *command, struct text *,
                 struct error *error)
{
    struct spike spike = {0};
    const struct option options[] = {{"for", &spike.hold_ns, 1, 365 * TRAFFIC_SHAPE_DAY_NS},
                                     {"rise", &spike.rise_ns, 0, 365 * TRAFFIC_SHAPE_DAY_NS},
                                     {NULL, NULL, 0, 0}};
    struct command end;
    if (fault_if_needed(command)) {
        uint32_t client_id = component_find(world, command_word(command, 1));
        if (client_id != 0)
            traffic_shape_spike_end(world, client_id);
        return true;
    }
    uint32_t id = need_client(world, command, 3, error);
    if (id == 0 || !need_factor(world, id, command, &spike.factor, error) ||
        !parse_duration_options(command, 3, options, error))
        return false;
    uint64_t end_ns = spike.hold_ns == 0 ? 0 : spike.hold_ns + 2 * spike.rise_ns;
    command_of(&end, "spike", component_at(world, id)->name, "x1", "if-needed", (const char *)NULL);
    if (!fault_end_after(world, spike.factor == FACTOR_ONE ? spike.rise_ns : end_ns, &end, error))
        return false;
    if (spike.factor != FACTOR_ONE || spike.rise_ns != 0)
        return traffic_shape_spike(world, id, &spike) || need_room(world, error);
    traffic_shape_spike_end(world, id);
    return true;
}

bool fault_day(struct world *world, const struct command *command, struct text *,
               struct error *error)
{
    struct day day = {.period_ns = TRAFFIC_SHAPE_DAY_NS, .peak_ns = TRAFFIC_SHAPE_DAY_NS / 24 * 21};
    const struct option options[] = {
        {"over", &day.period_ns, SECOND_NS, 365 * TRAFFIC_SHAPE_DAY_NS},
        {"peak", &day.peak_ns, 0, TRAFFIC_SHAPE_DAY_NS},
        {NULL, NULL, 0, 0}};
    uint32_t id = need_client(world, command, 4, error);
    if (id == 0)
        return false;
    uint64_t op = parameter_get(world, id, CLIENT_OP);
    if (op == CLIENT_OP_LOCATION)
        return error_set(error, ERROR_SHAPE_CROWD, 1, command_word(command, 1));
    unsigned parameter = op == CLIENT_OP_WS ? CLIENT_SEND : CLIENT_RATE;
    uint64_t max_value = client_parameters[parameter].maximum;
    return need_value(command, 2, UNIT_RATE, NULL, &day.low, error) &&
           need_value(command, 3, UNIT_RATE, NULL, &day.high, error) &&
           check_range(day.low, 0, max_value, UNIT_RATE, command, 2, error) &&
           check_range(day.high, day.low, max_value, UNIT_RATE, command, 3, error) &&
           parse_duration_options(command, 4, options, error) &&
           (traffic_shape_day(world, id, parameter, &day) || need_room(world, error));
}

bool fault_rush(struct world *world, const struct command *command, struct text *,
                struct error *error)
{
    uint64_t count, within_ns = SECOND_NS;
    const struct option options[] = {{"within", &within_ns, 0, 365 * TRAFFIC_SHAPE_DAY_NS},
                                     {NULL, NULL, 0, 0}};
    uint32_t id = need_client(world, command, 3, error);
    if (id == 0 || !need_value(command, 2, UNIT_COUNT, NULL, &count, error) ||
        !check_range(count, 1, RUSH_COUNT_MAX, UNIT_COUNT, command, 2, error) ||
        !parse_duration_options(command, 3, options, error))
        return false;
    const struct client *client = client_of(world, id);
    /* Users arrive at connect_rate, so `within` remains an error for them. */
    if (component_at(world, id)->up && client->is_crowd && command->count == 3) {
        traffic_shape_add_users(world, id, (uint32_t)count);
        return true;
    }
    const struct error_code *code = !component_at(world, id)->up ? ERROR_NOT_UP
                                    : client->nowhere            ? ERROR_SHAPE_NOWHERE
                                    : client->is_crowd           ? ERROR_SHAPE_CROWD
                                                                 : ERROR_NONE;
    if (code != ERROR_NONE)
        return error_set(error, code, 1, command_word(command, 1));
    traffic_shape_rush(world, id, (uint32_t)count, within_ns);
    return true;
}
