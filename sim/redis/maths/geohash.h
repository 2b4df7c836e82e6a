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

#define GLOBE_CELLS   9u
#define GLOBE_LETTERS 11u

struct globe_point {
    uint64_t longitude, latitude;
};
enum globe_unit { GLOBE_M, GLOBE_KM, GLOBE_FT, GLOBE_MI, GLOBE_UNITS };

struct globe_shape {
    struct globe_point middle;
    uint64_t width, height; /* in the unit, not negative; of a circle both are its radius */
    enum globe_unit unit;
    bool is_box;
};

/* Geohashes from `low` up to, and without, `high`. */
struct globe_range {
    int64_t low, high;
};

bool globe_has(struct globe_point point);     /* the poles are left out */
int64_t globe_hash(struct globe_point point); /* of a point that it has */
/* The middle of a score's cell.  Any score gives a point. */
struct globe_point globe_point_of(uint64_t score);
/* The usual geohash, whose latitudes go to 90 degrees. */
void globe_letters(struct globe_point point, char letters[GLOBE_LETTERS]);

uint64_t globe_meters(struct globe_point one, struct globe_point other);
uint64_t globe_in_unit(uint64_t meters, enum globe_unit unit);
uint64_t globe_ten_thousandths(uint64_t distance); /* a whole number, the nearest */
int64_t globe_whole(uint64_t score);               /* without its fraction */

/* The cell of the shape's middle and the neighbours that it reaches; returns how many. */
uint32_t globe_cover(const struct globe_shape *shape, struct globe_range ranges[GLOBE_CELLS]);
/* *meters: from its middle. */
bool globe_within(const struct globe_shape *shape, struct globe_point point, uint64_t *meters);

#endif
