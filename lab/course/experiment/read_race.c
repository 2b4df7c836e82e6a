/* Reads the lines and options that only a stepper has. */
#include <string.h>

#include "lab/course/experiment/loader.h"

#define STEPPER_KEYS      "abehp"
#define STEPPER_SETTLE_NS SECOND_NS /* A longer time would let a stale key's TTL expire. */
#define MIN_WARM_UP_NS    SECOND_NS /* The connection pools fill in this time. */
#define MAX_WAIT_NS       (3600 * SECOND_NS)

static bool parse_request_letter(struct experiment_loader *loader, const char *word, int *side)
{
    *side = text_same_key(word, "A") ? 0 : text_same_key(word, "B") ? 1 : RACE_NO_SIDE;
    return *side != RACE_NO_SIDE || loader_fail_with_error(loader, ERROR_NOT_A_CHOICE, word, "A|B");
}

static bool read_optional_label(struct experiment_loader *loader, struct words *label)
{
    const struct command *command = &loader->command;
    return loader->word >= command->count || !command->words[loader->word].quoted ||
           loader_read_label(loader, label);
}

bool loader_read_request(struct experiment_loader *loader)
{
    struct experiment *experiment = loader->experiment;
    struct experiment_request request = {.line = loader->command.line};
    const char *side;
    if (!loader_check_list_capacity(loader, experiment->request_count, EXPERIMENT_REQUESTS,
                                    "request") ||
        !loader_read_word(loader, &side) || !parse_request_letter(loader, side, &request.side) ||
        !loader_read_name(loader, &request.process) || !loader_read_name(loader, &request.route) ||
        !read_optional_label(loader, &request.label))
        return false;
    request.is_retry = request.side == 1 && loader_accept_flag(loader, "retry");
    if (!loader_read_when_options(loader, &request.when))
        return false;
    experiment->requests[experiment->request_count++] = request;
    return loader_expect_end_of_line(loader);
}

bool loader_read_invariant(struct experiment_loader *loader)
{
    struct experiment *experiment = loader->experiment;
    struct experiment_invariant invariant = {0};
    struct command condition;
    char text[COMMAND_BYTES] = "";
    const char *metric;
    if (!loader_check_list_capacity(loader, experiment->invariant_count, RACE_INVARIANTS,
                                    "invariant") ||
        !read_optional_label(loader, &invariant.label) ||
        !loader_read_when_options(loader, &invariant.when) || !loader_read_word(loader, &metric))
        return false;
    command_tail(&condition, &loader->command, loader->word - 1);
    language_join(&TEXT(text), &condition);
    if (!loader_read_condition(loader, text, &invariant.condition))
        return false;
    invariant.probe = experiment_find_measured_metric(experiment, metric);
    experiment->invariants[experiment->invariant_count++] = invariant;
    return true;
}

bool loader_read_value_column(struct experiment_loader *loader)
{
    struct experiment *experiment = loader->experiment;
    struct experiment_column column;
    if (!loader_check_list_capacity(loader, experiment->column_count, EXPERIMENT_COLUMNS,
                                    "value-column") ||
        !loader_read_word(loader, &column.table) || !loader_read_name(loader, &column.name))
        return false;
    column.table = loader_copy_string(loader, column.table, strlen(column.table));
    experiment->columns[experiment->column_count++] = column;
    return loader_expect_end_of_line(loader);
}

bool loader_read_no_stalls(struct experiment_loader *loader)
{
    loader->experiment->has_no_stalls = true;
    return loader_expect_end_of_line(loader);
}

bool loader_read_move_options(struct experiment_loader *loader, struct experiment_action *action)
{
    for (const char *option;; loader->stepper_line = loader->command.line) {
        if ((option = loader_accept_option(loader, "during"))) {
            if (!parse_request_letter(loader, option, &action->during))
                return false;
        } else if ((option = loader_accept_option(loader, "if"))) {
            if (!loader_read_condition(loader, option, &action->condition))
                return false;
        } else if ((option = loader_accept_option(loader, "wait"))) {
            if (!value_parse(option, UNIT_DURATION, NULL, &action->wait_ns, &loader->error))
                return loader_fail_at_last_word(loader);
            if (!action->wait_ns || action->wait_ns > MAX_WAIT_NS) {
                error_set(&loader->error, ERROR_OUT_OF_RANGE, 0, option, "1ms", "1h");
                return loader_fail_at_last_word(loader);
            }
        } else {
            return true;
        }
    }
}

bool loader_read_tour_stop_options(struct experiment_loader *loader, struct experiment_stop *stop)
{
    for (const char *order;; loader->stepper_line = loader->command.line) {
        if ((order = loader_accept_option(loader, "play"))) {
            char letters[ORDER_BYTES];
            if (!experiment_parse_execution_order(loader->experiment, order, letters,
                                                  &loader->error))
                return loader_fail_at_last_word(loader);
            stop->order = loader_copy_string(loader, letters, strlen(letters));
        } else if (loader_accept_flag(loader, "challenge")) {
            stop->is_challenge = true;
        } else if (loader_accept_flag(loader, "safe")) {
            stop->is_safe = true;
        } else {
            return true;
        }
    }
}

bool experiment_parse_execution_order(const struct experiment *experiment, const char *word,
                                      char order[ORDER_BYTES], struct error *error)
{
    size_t length = strlen(word);
    for (size_t i = 0; i <= length && length <= ORDER_MAX_MOVES; i++) {
        order[i] = (char)(word[i] == 'A' || word[i] == 'B' ? word[i] - 'A' + 'a' : word[i]);
        if (i == length)
            return true;
        if (race_get_request_index(order[i]) == RACE_NO_SIDE && order[i] != RACE_STALL &&
            experiment_find_action(experiment, (const char[]){order[i], 0}) == EXPERIMENT_NONE)
            break;
    }
    return error_set(error, ERROR_RACE_ORDER, 0, word, GROUPED(ORDER_MAX_MOVES));
}

/* --- Validation ------------------------------------------------------------------------------- */

static bool fail_with_stepper_error(struct experiment_loader *loader, const struct error_code *id,
                                    const char *word, uint32_t line)
{
    error_set(&loader->error, id, 0, word, STEPPER_KEYS);
    return loader_fail_at_line(loader, line);
}

static bool check_stepper_features(struct experiment_loader *loader)
{
    const struct experiment *experiment = loader->experiment;
    for (int i = 0; i < experiment->action_count; i++)
        if (strchr(STEPPER_KEYS, experiment->actions[i].key[0]))
            return fail_with_stepper_error(loader, ERROR_EXPLORE_KEY, experiment->actions[i].key,
                                           experiment->actions[i].line);
    for (int i = 0; i < experiment->control_count; i++) {
        const struct experiment_control *control = &experiment->controls[i];
        if (control->values[control->value_count - 1].is_typed)
            return fail_with_stepper_error(loader, ERROR_RACE_UNSUPPORTED, "typed", control->line);
    }
    for (int i = 0; i < experiment->tour_count; i++)
        for (int k = 0; k < experiment->tours[i].stop_count; k++)
            if (experiment->tours[i].stops[k].plan.fault_count)
                return fail_with_stepper_error(loader, ERROR_RACE_UNSUPPORTED, "KEY@TIME",
                                               experiment->tours[i].stops[k].line);
    return true;
}

bool loader_finish_stepper(struct experiment_loader *loader)
{
    struct experiment *experiment = loader->experiment;
    uint32_t sides = 0;
    for (int i = 0; i < experiment->request_count; i++)
        sides |= bitset_of(experiment->requests[i].side);
    for (int side = 0; side < RACE_SIDES; side++)
        if (!bitset_contains(sides, side))
            return fail_with_stepper_error(loader, ERROR_RACE_MISSING,
                                           side ? "request B" : "request A", loader->stepper_line);
    if (!experiment->invariant_count)
        return fail_with_stepper_error(loader, ERROR_RACE_MISSING, "invariant",
                                       loader->stepper_line);
    if (!loader->has_settle)
        experiment->settle_ns = STEPPER_SETTLE_NS;
    if (experiment->warm_up_ns < MIN_WARM_UP_NS)
        experiment->warm_up_ns = MIN_WARM_UP_NS;
    return check_stepper_features(loader);
}
