/*
 * Geospatial calculations as in Redis 7.0: 52-bit geohashes used as scores, distances on a sphere,
 * and the cells that cover a circle or a box.
 *
 * Degrees, lengths and scores are passed as the bit patterns of doubles (sim/redis/object/score.h).
 */
#ifndef SIM_REDIS_MATHS_GEOHASH_H
#define SIM_REDIS_MATHS_GEOHASH_H

#include <stdint.h>

#define GEOHASH_CELLS         9u
#define GEOHASH_STRING_LENGTH 11u

struct geohash_point {
    uint64_t longitude, latitude;
};
enum geohash_unit { GEOHASH_M, GEOHASH_KM, GEOHASH_FT, GEOHASH_MI, GEOHASH_UNITS };

struct geohash_shape {
    struct geohash_point center;
    uint64_t width, height; /* Nonnegative, in `unit`. For a circle, both are the radius. */
    enum geohash_unit unit;
    bool is_box;
};

/* The geohashes from `low` up to but excluding `high`. */
struct geohash_range {
    int64_t low, high;
};

/* Returns true if the point can be indexed, which excludes the poles. */
bool geohash_is_valid_point(struct geohash_point point);
int64_t geohash_hash(struct geohash_point point); /* The point must be valid. */
/* Returns the center of a score's cell. Every score maps to a point. */
struct geohash_point geohash_point_of(uint64_t score);
/* Writes the standard geohash, whose latitudes extend to 90 degrees. */
void geohash_to_string(struct geohash_point point, char out[GEOHASH_STRING_LENGTH]);

uint64_t geohash_distance_meters(struct geohash_point a, struct geohash_point b);
uint64_t geohash_in_unit(uint64_t meters, enum geohash_unit unit);
uint64_t geohash_ten_thousandths(uint64_t distance); /* Rounds to the nearest integer. */
int64_t geohash_score_to_integer(uint64_t score);    /* Truncates the score to an integer. */

/* Finds the cell of the shape's center and the neighbors that the shape reaches. Returns their
 * number. */
uint32_t geohash_cover(const struct geohash_shape *shape,
                       struct geohash_range ranges[GEOHASH_CELLS]);
/* Sets *meters to the distance from the shape's center. */
bool geohash_within(const struct geohash_shape *shape, struct geohash_point point,
                    uint64_t *meters);

#endif
