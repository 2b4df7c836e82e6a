/* Rounds measured figures. See approximate.h. */
#include "lab/output/report/approximate.h"

#include "lab/session/language/language.h"

int64_t experiment_round_to_digits(int64_t number, int digits)
{
    int64_t unit = 1;
    for (int64_t rest = number; rest > 0; rest /= 10)
        if (digits-- <= 0)
            unit *= 10;
    return (number + unit / 2) / unit * unit;
}

bool experiment_approximate_value(struct value *value)
{
    if (value->number <= 0 || unit_is_words((enum unit)value->unit))
        return false;
    const uint64_t seconds = value->unit == UNIT_DURATION ? (uint64_t)value->number / SECOND_NS : 0;
    value->number = experiment_round_to_digits(value->number, seconds >= 1 && seconds < 10 ? 1 : 2);
    return true;
}
