/* Computes square roots, sines and arcsines in double-double arithmetic (Dekker). */

#include "sim/redis/maths/elementary.h"

/* Represents high + low, where `low` holds the bits that do not fit into `high`. */
struct pair {
    double high, low;
};

static const struct pair half_pi = {0x1.921fb54442d18p+0, 0x1.1a62633145c07p-54};

static struct pair exact_sum(double a, double b)
{
    double sum = a + b, b_part = sum - a;
    return (struct pair){sum, (a - (sum - b_part)) + (b - b_part)};
}

static double upper_half(double x)
{
    double spread = x * (0x1p27 + 1);
    return spread - (spread - x);
}

static struct pair exact_product(double a, double b)
{
    double a1 = upper_half(a), a2 = a - a1, b1 = upper_half(b), b2 = b - b1, product = a * b;
    return (struct pair){product, a1 * b1 - product + a1 * b2 + a2 * b1 + a2 * b2};
}

static struct pair pair_add(struct pair a, struct pair b)
{
    struct pair sum = exact_sum(a.high, b.high);
    return exact_sum(sum.high, sum.low + a.low + b.low);
}

static struct pair pair_multiply(struct pair a, struct pair b)
{
    struct pair product = exact_product(a.high, b.high);
    return exact_sum(product.high, product.low + a.high * b.low + a.low * b.high);
}

static struct pair single(double x)
{
    return (struct pair){x, 0};
}

static struct pair quotient(double a, double b)
{
    struct pair product = exact_product(a / b, b);
    return (struct pair){a / b, (a - product.high - product.low) / b};
}

/* Halving the exponent gives an estimate within 6%, and each Newton step doubles the correct
 * digits. */
static struct pair root(double x)
{
    if (x == 0 || x + x == x)
        return single(x);
    double y = double_of_bits((bits_of_double(x) + bits_of_double(1)) / 2);
    for (int step = 0; step < 4; step++)
        y = (y + x / y) / 2;
    struct pair square = exact_product(y, y);
    return exact_sum(y, (x - square.high - square.low) / (2 * y));
}

double square_root(double x)
{
    return x > 0x1p1000 ? root(x / 0x1p100).high * 0x1p50 : root(x).high;
}

enum series { COSINE, SINE, ARC_SINE };

/* Evaluates 1 + c1 x^2 (1 + c2 x^2 (...)) from the inside out. Only the outer terms need pairs. */
static struct pair series_sum(enum series series, struct pair x)
{
    bool is_arc_sine = series == ARC_SINE;
    struct pair square = pair_multiply(x, x), sum = single(1);
    for (int k = is_arc_sine ? 32 : 11; k > 0; k--) {
        double numerator = is_arc_sine ? (2 * k - 1) * (2 * k - 1) : -1;
        double denominator = 2 * k * (series == COSINE ? 2 * k - 1 : 2 * k + 1);
        if (k > (is_arc_sine ? 6 : 4))
            sum.high = 1 + numerator / denominator * square.high * sum.high;
        else
            sum = pair_add(
                single(1),
                pair_multiply(pair_multiply(quotient(numerator, denominator), square), sum));
    }
    return series == COSINE ? sum : pair_multiply(x, sum);
}

/* Returns sin(x + quarters * pi / 2). */
static double sine_with_quarter_turns(double x, unsigned quarters)
{
    int turns = (int)(x / half_pi.high + (x < 0 ? -0.5 : 0.5));
    struct pair reduced = pair_add(pair_add(single(x), exact_product(-turns, half_pi.high)),
                                   exact_product(-turns, half_pi.low));
    quarters += (unsigned)turns;
    double value = series_sum(quarters % 2 == 0 ? SINE : COSINE, reduced).high;
    return quarters % 4 < 2 ? value : -value;
}

double sine(double x)
{
    return sine_with_quarter_turns(x, 0);
}

double cosine(double x)
{
    return sine_with_quarter_turns(x, 1);
}

/* The series converges slowly near 1, so this uses asin x = pi / 2 - 2 asin sqrt((1 - x) / 2). */
double arc_sine(double x)
{
    if (x <= 0.5)
        return series_sum(ARC_SINE, single(x)).high;
    struct pair half = series_sum(ARC_SINE, root(x < 1 ? (1 - x) / 2 : 0));
    return pair_add(half_pi, pair_multiply(single(-2), half)).high;
}
