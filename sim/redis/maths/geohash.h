/*
 * Places on the earth as Redis 7.0 computes with them: geohashes of 52 bits as scores, distances on
 * a sphere, and the cells that cover a circle or a box.
 *
 * Degrees, lengths and scores are the bits of doubles (sim/redis/object/score.h).
 */
#ifndef SIM_REDIS_MATHS_GEOHASH_H
#define SIM_REDIS_MATHS_GEOHASH_H

#include <stdbool.h>
#include <stdint.h>

#define GEOHASH_CELLS   9u
#define GEOHASH_LETTERS 11u

struct geohash_point {
    uint64_t longitude, latitude;
};
enum geohash_unit { GEOHASH_M, GEOHASH_KM, GEOHASH_FT, GEOHASH_MI, GEOHASH_UNITS };

struct geohash_shape {
    struct geohash_point middle;
    uint64_t width, height; /* in the unit, not negative; of a circle both are its radius */
    enum geohash_unit unit;
    bool is_box;
};

/* Geohashes from `low` up to, and without, `high`. */
struct geohash_range {
    int64_t low, high;
};

bool geohash_has(struct geohash_point point);     /* the poles are left out */
int64_t geohash_hash(struct geohash_point point); /* of a point that it has */
/* The middle of a score's cell.  Any score gives a point. */
struct geohash_point geohash_point_of(uint64_t score);
/* The usual geohash, whose latitudes go to 90 degrees. */
void geohash_letters(struct geohash_point point, char letters[GEOHASH_LETTERS]);

uint64_t geohash_meters(struct geohash_point one, struct geohash_point other);
uint64_t geohash_in_unit(uint64_t meters, enum geohash_unit unit);
uint64_t geohash_ten_thousandths(uint64_t distance); /* a whole number, the nearest */
int64_t geohash_whole(uint64_t score);               /* without its fraction */

/* The cell of the shape's middle and the neighbours that it reaches; returns how many. */
uint32_t geohash_cover(const struct geohash_shape *shape,
                       struct geohash_range ranges[GEOHASH_CELLS]);
/* *meters: from its middle. */
bool geohash_within(const struct geohash_shape *shape, struct geohash_point point,
                    uint64_t *meters);

#endif
