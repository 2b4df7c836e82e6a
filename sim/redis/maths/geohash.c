/*
 * Computes geohashes and distances. The operations are in the same order as in Redis, because the
 * order determines the last digit.
 */
#include "sim/redis/maths/elementary.h"
#include "sim/redis/maths/geohash.h"

#define LONGITUDE_MAX 180.0
#define LATITUDE_MAX  85.05112878
#define STEPS         26u /* Bits per coordinate. */
#define RADIAN        (3.14159265358979323846 / 180)
#define EARTH_METERS  6372797.560856 /* The radius. */
#define MERCATOR_MAX  20037726.37

static const double unit_meters[GEOHASH_UNITS] = {1, 1000, 0.3048, 1609.34};

static double magnitude(double x)
{
    return x < 0 ? -x : x;
}

/* --- Cells, where each step halves the longitude and latitude ranges -------------------------- */

struct cell {
    uint32_t x, y, steps;
};

static uint32_t slice_of(uint64_t degrees, double max, uint32_t steps)
{
    return (uint32_t)((double_of_bits(degrees) + max) / (2 * max) * (1u << steps));
}

static double slice_begin(uint32_t slice, double max, uint32_t steps)
{
    return -max + (double)slice / (1u << steps) * (2 * max);
}

static uint64_t slice_center(uint32_t slice, double max)
{
    double center = (slice_begin(slice, max, STEPS) + slice_begin(slice + 1, max, STEPS)) / 2;
    return bits_of_double(center > max ? max : center);
}

static struct cell cell_of(struct geohash_point point, double latitude_max, uint32_t steps)
{
    return (struct cell){slice_of(point.longitude, LONGITUDE_MAX, steps),
                         slice_of(point.latitude, latitude_max, steps), steps};
}

/* Interleaves the bits of both coordinates. */
static int64_t cell_hash(struct cell cell)
{
    int64_t hash = 0;
    for (uint32_t bit = STEPS + 1; bit-- > 0;)
        hash = hash << 2 | (cell.x >> bit & 1) << 1 | (cell.y >> bit & 1);
    return hash;
}

static struct cell neighbor_cell(struct cell cell, int east, int north)
{
    uint32_t mask = (1u << cell.steps) - 1;
    cell.x = east == 0 ? cell.x : (cell.x + (uint32_t)east) & mask;
    cell.y = north == 0 ? cell.y : (cell.y + (uint32_t)north) & mask;
    return cell;
}

bool geohash_is_valid_point(struct geohash_point point)
{
    return magnitude(double_of_bits(point.longitude)) <= LONGITUDE_MAX &&
           magnitude(double_of_bits(point.latitude)) <= LATITUDE_MAX;
}

int64_t geohash_hash(struct geohash_point point)
{
    return cell_hash(cell_of(point, LATITUDE_MAX, STEPS));
}

/* ZADD can store any score, so one that is not a geohash is converted as x86-64 does it. */
int64_t geohash_score_to_integer(uint64_t score)
{
    double number = double_of_bits(score);
    if (number >= 0x1p63)
        return number >= 0x1p64 ? 0 : (int64_t)(uint64_t)number;
    return number < -0x1p63 ? INT64_MIN : (int64_t)number;
}

struct geohash_point geohash_point_of(uint64_t score)
{
    uint64_t hash = (uint64_t)geohash_score_to_integer(score);
    uint32_t x = 0, y = 0;
    for (uint32_t bit = 0; bit < 32; bit++, hash >>= 2) {
        x |= (uint32_t)(hash >> 1 & 1) << bit;
        y |= (uint32_t)(hash & 1) << bit;
    }
    return (struct geohash_point){slice_center(x, LONGITUDE_MAX), slice_center(y, LATITUDE_MAX)};
}

void geohash_to_string(struct geohash_point point, char out[GEOHASH_STRING_LENGTH])
{
    int64_t hash = cell_hash(cell_of(point, 90, STEPS));
    for (uint32_t i = 0; i + 1 < GEOHASH_STRING_LENGTH; i++)
        out[i] = "0123456789bcdefghjkmnpqrstuvwxyz"[hash >> (2 * STEPS - 5 - 5 * i) & 31];
    out[GEOHASH_STRING_LENGTH - 1] = '0';
}

/* --- Distances -------------------------------------------------------------------------------- */

static double radians(uint64_t degrees)
{
    return double_of_bits(degrees) * RADIAN;
}

static double meters_north(struct geohash_point a, struct geohash_point b)
{
    return EARTH_METERS * magnitude(radians(b.latitude) - radians(a.latitude));
}

/* The haversine formula. */
static double meters_between(struct geohash_point a, struct geohash_point b)
{
    double from = radians(a.latitude), to = radians(b.latitude);
    double east = sine((radians(b.longitude) - radians(a.longitude)) / 2);
    if (east == 0)
        return meters_north(a, b);
    double north = sine((to - from) / 2);
    return 2 * EARTH_METERS *
           arc_sine(square_root(north * north + cosine(from) * cosine(to) * east * east));
}

uint64_t geohash_distance_meters(struct geohash_point a, struct geohash_point b)
{
    return bits_of_double(meters_between(a, b));
}

uint64_t geohash_in_unit(uint64_t meters, enum geohash_unit unit)
{
    return bits_of_double(double_of_bits(meters) / unit_meters[unit]);
}

/* A double of at least 2^52 has no fraction, so the addition rounds to an integer. */
uint64_t geohash_ten_thousandths(uint64_t distance)
{
    return (uint64_t)(double_of_bits(distance) * 10000 + 0x1p52) - (1ull << 52);
}

bool geohash_within(const struct geohash_shape *shape, struct geohash_point point, uint64_t *meters)
{
    double width = double_of_bits(shape->width) * unit_meters[shape->unit];
    double height = double_of_bits(shape->height) * unit_meters[shape->unit];
    const struct geohash_point same_latitude = {shape->center.longitude, point.latitude};
    if (shape->is_box && (meters_north(point, shape->center) > height / 2 ||
                          meters_between(point, same_latitude) > width / 2))
        return false;
    *meters = geohash_distance_meters(shape->center, point);
    return shape->is_box || double_of_bits(*meters) <= width;
}

/* --- The cells of a search -------------------------------------------------------------------- */

struct bounds {
    double west, east, south, north;
};

/* Returns the distance from the center to an edge, in the shape's unit. */
static double half_extent(const struct geohash_shape *shape, uint64_t size)
{
    return double_of_bits(size) / (shape->is_box ? 2 : 1);
}

/* Chooses cells about as large as the shape. Cells get narrow toward the poles, so larger ones
 * are used there. */
static uint32_t steps_for(const struct geohash_shape *shape)
{
    double x = half_extent(shape, shape->width), y = half_extent(shape, shape->height);
    double meters = (shape->is_box ? square_root(x * x + y * y) : x) * unit_meters[shape->unit];
    double latitude = magnitude(double_of_bits(shape->center.latitude));
    int steps = -1 - (latitude > 66) - (latitude > 80);
    for (; meters < MERCATOR_MAX && steps < (int)STEPS; steps++)
        meters *= 2;
    return steps < 1 ? 1 : (uint32_t)steps;
}

/* A shape spans the most degrees of longitude at the edge nearer to a pole. */
static struct bounds shape_bounds(const struct geohash_shape *shape)
{
    double x = double_of_bits(shape->center.longitude), y = double_of_bits(shape->center.latitude);
    double unit = unit_meters[shape->unit];
    double latitude_delta = unit * half_extent(shape, shape->height) / EARTH_METERS / RADIAN;
    double longitude_delta = unit * half_extent(shape, shape->width) / EARTH_METERS /
                             cosine((y < 0 ? y - latitude_delta : y + latitude_delta) * RADIAN) /
                             RADIAN;
    return (struct bounds){x - longitude_delta, x + longitude_delta, y - latitude_delta,
                           y + latitude_delta};
}

/* Returns the bounds from the first cell to the second. */
static struct bounds cells_bounds(struct cell low, struct cell high)
{
    return (struct bounds){slice_begin(low.x, LONGITUDE_MAX, low.steps),
                           slice_begin(high.x + 1, LONGITUDE_MAX, low.steps),
                           slice_begin(low.y, LATITUDE_MAX, low.steps),
                           slice_begin(high.y + 1, LATITUDE_MAX, low.steps)};
}

uint32_t geohash_cover(const struct geohash_shape *shape,
                       struct geohash_range ranges[GEOHASH_CELLS])
{
    /* East and north offsets. An unsorted reply lists its members in this order. */
    static const int moves[GEOHASH_CELLS][2] = {{0, 0}, {0, 1},  {0, -1}, {1, 0},  {-1, 0},
                                                {1, 1}, {-1, 1}, {1, -1}, {-1, -1}};
    struct cell cell = cell_of(shape->center, LATITUDE_MAX, steps_for(shape));
    struct bounds wanted = {0};
    if (cell.steps > 1) {
        struct bounds neighborhood =
            cells_bounds(neighbor_cell(cell, -1, -1), neighbor_cell(cell, 1, 1));
        wanted = shape_bounds(shape);
        if (neighborhood.north < wanted.north || neighborhood.south > wanted.south ||
            neighborhood.east < wanted.east || neighborhood.west > wanted.west)
            cell = cell_of(shape->center, LATITUDE_MAX, cell.steps - 1);
    }
    struct bounds center_bounds = cells_bounds(cell, cell);
    uint32_t count = 0, shift = 2 * (STEPS - cell.steps);
    for (uint32_t i = 0; i < GEOHASH_CELLS; i++) {
        int east = moves[i][0], north = moves[i][1];
        bool is_outside = (north < 0 && center_bounds.south < wanted.south) ||
                          (north > 0 && center_bounds.north > wanted.north) ||
                          (east < 0 && center_bounds.west < wanted.west) ||
                          (east > 0 && center_bounds.east > wanted.east);
        int64_t hash = cell_hash(neighbor_cell(cell, east, north));
        /* After wrapping around the earth, two neighbors can be the same cell. */
        if ((is_outside && cell.steps > 1) || (count > 1 && ranges[count - 1].low == hash << shift))
            continue;
        ranges[count++] = (struct geohash_range){hash << shift, (hash + 1) << shift};
    }
    return count;
}
