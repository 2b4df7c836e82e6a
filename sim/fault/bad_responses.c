/*
 * Implements the faults that make a running server return errors (`fail-answers`) or respond late
 * (`slow-answers`).
 */
#include "sim/fault/fault.h"

#include <string.h>

#include "sim/server/server.h"

/* The single KEY=VALUE option that a command accepts. */
struct option {
    const char *key; /* including the = */
    enum unit unit;
    uint64_t minimum, maximum;
    const char *minimum_text, *maximum_text;
    uint64_t default_value; /* the default, or 0 if the option is required */
};

struct response_fault {
    uint32_t server; /* 0 if the server was removed before the fault ended */
    uint64_t fraction, value;
};

static bool parse_response_fault_option(const struct command *command, unsigned arg_index,
                                        const struct option *option, uint64_t *value,
                                        struct error *error)
{
    const char *value_text = command_word(command, arg_index) + strlen(option->key);
    if (!value_parse(value_text, option->unit, NULL, value, error)) {
        error->word = (uint16_t)arg_index;
        return false;
    }
    return (*value >= option->minimum && *value <= option->maximum) ||
           error_set(error, ERROR_OUT_OF_RANGE, (uint16_t)arg_index, value_text,
                     option->minimum_text, option->maximum_text);
}

/* Parses NAME SHARE [KEY=VALUE] [for D] and schedules the end of the fault. */
static bool parse_response_fault(struct world *world, const struct command *command,
                                 const struct option *option, struct response_fault *response_fault,
                                 struct error *error)
{
    const char *name = command_word(command, 1);
    uint32_t id = component_find(world, name);
    *response_fault = (struct response_fault){.value = option->default_value};
    if (fault_if_needed(command) && (id == 0 || component_at(world, id)->kind != KIND_SERVER))
        return true;
    if (!need_count(command, 3, 6, fault_usage(command), error) ||
        need_component(world, command, 1, error) == 0)
        return false;
    if (component_at(world, id)->kind != KIND_SERVER)
        return error_set(error, ERROR_ANSWERS_NO_SERVER, 1, name, component_kind(world, id)->name);
    if (!need_value(command, 2, UNIT_PERCENT, NULL, &response_fault->fraction, error))
        return false;
    if (response_fault->fraction > 100 * PERCENT_ONE)
        return error_set(error, ERROR_OUT_OF_RANGE, 2, command_word(command, 2), "0%", "100%");
    response_fault->server = id;
    bool has_option = strncmp(command_word(command, 3), option->key, strlen(option->key)) == 0;
    if (has_option &&
        !parse_response_fault_option(command, 3, option, &response_fault->value, error))
        return false;
    if (response_fault->value == 0 && response_fault->fraction != 0)
        return error_set(error, ERROR_MISSING_WORD, 2, command_word(command, 2),
                         fault_usage(command));
    if (fault_if_needed(command))
        return true;
    uint64_t duration_ns;
    struct command end;
    command_of(&end, command_word(command, 0), name, "0%", "if-needed", (const char *)NULL);
    return fault_duration(command, has_option ? 4 : 3, "for", &duration_ns, error) &&
           fault_end_after(world, duration_ns, &end, error);
}

bool fault_fail_answers(struct world *world, const struct command *command, struct text *,
                        struct error *error)
{
    static const struct option status = {"status=", UNIT_COUNT, 400, 599, "400", "599", 500};
    struct response_fault response_fault;
    if (!parse_response_fault(world, command, &status, &response_fault, error))
        return false;
    if (response_fault.server == 0)
        return true;
    server_fail_answers(world, response_fault.server, response_fault.fraction,
                        response_fault.value);
    trace(world, response_fault.server,
          response_fault.fraction != 0 ? TRACE_ANSWERS_FAIL : TRACE_ANSWERS_WELL,
          response_fault.fraction, response_fault.value);
    return true;
}

bool fault_slow_answers(struct world *world, const struct command *command, struct text *,
                        struct error *error)
{
    static const struct option delay_option = {"by=", UNIT_DURATION, 1, 86400 * SECOND_NS,
                                               "1ns", "1d",          0};
    struct response_fault response_fault;
    if (!parse_response_fault(world, command, &delay_option, &response_fault, error))
        return false;
    if (response_fault.server == 0)
        return true;
    server_slow_answers(world, response_fault.server, response_fault.fraction,
                        response_fault.value);
    trace(world, response_fault.server,
          response_fault.fraction != 0 ? TRACE_ANSWERS_SLOW : TRACE_ANSWERS_PROMPT,
          response_fault.fraction, response_fault.value);
    return true;
}
