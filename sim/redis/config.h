/* Parses and formats a Redis server's settings for CONFIG GET and CONFIG SET. */
#ifndef SIM_REDIS_CONFIG_H
#define SIM_REDIS_CONFIG_H

#include "sim/redis/store_state.h"

/* --- config_value.c: parsing and formatting values -------------------------------------------- */
/* Parses a size such as 100, 64kb or 1gb. An empty string is 0, as in Redis (memtoull). */
bool config_parse_memory(const char *input, uint64_t *bytes);
/* Parses a setting's value. On failure, returns false and writes Redis's error message to
 * `error`. */
bool config_value(struct world *world, uint32_t id, unsigned index, const char *input,
                  uint64_t *value, struct text *error);
/* Gets the minimum and maximum that Redis accepts for a numeric setting. */
void config_limits(unsigned index, int64_t *min, uint64_t *max);
/* Appends a size in redis.conf format, using the largest exact unit, for example 64mb. */
void config_append_memory(struct text *text, uint64_t bytes);
/* Appends the value as CONFIG GET shows it. */
void config_value_add(struct text *text, struct world *world, uint32_t id, unsigned index);

/* --- output_limit.c --------------------------------------------------------------------------- */
#define OUTPUT_LIMITS_BYTES 240
/* Applies `input` to the current limits and writes the new limits to `result`. Returns NULL or
 * Redis's error text. */
const char *output_limits_change(const struct world *world, uint32_t id, const char *input,
                                 char result[OUTPUT_LIMITS_BYTES]);

#endif
