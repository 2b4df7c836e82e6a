/*
 * Helpers shared by the GEO commands. A function that returns false has already replied with an
 * error.
 */
#ifndef SIM_REDIS_COMMANDS_GEO_H
#define SIM_REDIS_COMMANDS_GEO_H

#include "sim/redis/maths/geohash.h"
#include "sim/redis/commands/zsets.h"

/* Parses a longitude and a latitude, starting at argument `i`. */
bool geo_parse_point(struct query *query, uint32_t i, struct geohash_point *point);
bool geo_parse_unit(struct query *query, uint32_t i, enum geohash_unit *unit);
void reply_point(struct reply *reply, struct geohash_point point);
void reply_distance(struct reply *reply, uint64_t meters, enum geohash_unit unit);

#endif
