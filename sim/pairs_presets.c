/* Gives a component the defaults of the program that a choice such as stack= names. */
#include "sim/balancer/balancer.h"
#include "sim/pairs.h"
#include "sim/server/server.h"

/* Only Redisson has these two settings, and it uses a pool of connections. */
static void select_redisson(const struct kind *kind, struct pairs *pairs)
{
    static const char *const settings[] = {"retryAttempts", "readMode"};
    const int client = parameter_find(kind, "redis_client");
    for (size_t i = 0; i < sizeof settings / sizeof *settings && !pairs->given[client]; i++) {
        const int setting = parameter_find(kind, settings[i]);
        if (pairs->given[setting] && !pairs->unset[setting]) {
            pairs->given[client] = true;
            pairs->values[client] = 0;
        }
    }
}

/* nginx proxies TCP with its stream module, whose proxy_timeout is longer than that of HTTP. */
static void select_nginx_stream(struct pairs *pairs)
{
    if (pairs->given[BALANCER_PROGRAM] && pairs->values[BALANCER_PROGRAM] == BALANCER_NGINX &&
        pairs->given[BALANCER_MODE] && pairs->values[BALANCER_MODE] == BALANCER_TCP &&
        !pairs->given[BALANCER_TIMEOUT_SERVER]) {
        pairs->given[BALANCER_TIMEOUT_SERVER] = true;
        pairs->values[BALANCER_TIMEOUT_SERVER] = 600 * SECOND_NS;
    }
}

void pairs_preset(const struct kind *kind, struct pairs *pairs)
{
    if (kind == catalog[KIND_SERVER] || kind == catalog[KIND_WORKER])
        select_redisson(kind, pairs);
    if (kind == catalog[KIND_BALANCER])
        select_nginx_stream(pairs);
    for (const struct preset *row = kind->presets; row && row->choice != 0; row++) {
        if (!pairs->given[row->parameter] || pairs->values[row->parameter] != row->choice ||
            (pairs->given[row->sets] && !pairs->unset[row->sets]))
            continue;
        pairs->given[row->sets] = pairs->preset[row->sets] = true;
        pairs->unset[row->sets] = false;
        pairs->values[row->sets] = row->value;
    }
}

bool parameter_is_preset(const struct world *world, uint32_t id, unsigned parameter)
{
    for (const struct preset *row = component_kind(world, id)->presets; row && row->choice != 0;
         row++)
        if (row->sets == parameter &&
            row->value == parameter_get_configured(world, id, parameter) &&
            row->choice == parameter_get_configured(world, id, row->parameter))
            return true;
    return false;
}

/* Another server program does not undo what the user has chosen for the JVM or the application. */
static void keep_own_settings(const struct world *world, uint32_t id, struct pairs *pairs)
{
    const struct kind *kind = component_kind(world, id);
    for (unsigned i = 0; kind->outlives_preset && i < kind->parameter_count; i++)
        if (pairs->preset[i] && kind->outlives_preset(i) && parameter_is_written(world, id, i) &&
            !parameter_is_preset(world, id, i))
            pairs->given[i] = false;
}

/* Unsets the values that came from a choice that the pairs replace, so that one program does not
 * keep the defaults of another. A chat server must still accept its users' WebSockets. */
static void unset_replaced_presets(struct world *world, uint32_t id, struct pairs *pairs)
{
    const struct kind *kind = component_kind(world, id);
    for (const struct preset *row = kind->presets; row && row->choice != 0; row++) {
        if (!pairs->given[row->parameter] || pairs->given[row->sets] ||
            parameter_get_configured(world, id, row->parameter) != row->choice ||
            parameter_get_configured(world, id, row->sets) != row->value ||
            (kind == catalog[KIND_SERVER] && row->sets == SERVER_WEBSOCKET))
            continue;
        const struct parameter *parameter = &kind->parameters[row->sets];
        pairs->given[row->sets] = pairs->unset[row->sets] = true;
        parameter_parse(world, parameter, parameter->initial, &pairs->values[row->sets],
                        &(struct error){0});
    }
}

/* An unset parameter returns to the default of the component's program. */
static void restore_presets(const struct world *world, uint32_t id, struct pairs *pairs)
{
    for (const struct preset *row = component_kind(world, id)->presets; row && row->choice != 0;
         row++) {
        if (!pairs->unset[row->sets] || pairs->given[row->parameter] ||
            parameter_get_configured(world, id, row->parameter) != row->choice)
            continue;
        pairs->unset[row->sets] = false;
        pairs->values[row->sets] = row->value;
    }
}

void pairs_update_presets(struct world *world, uint32_t id, struct pairs *pairs)
{
    unset_replaced_presets(world, id, pairs);
    restore_presets(world, id, pairs);
    keep_own_settings(world, id, pairs);
}
