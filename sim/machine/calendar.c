/* Formats and parses the dates that the simulated hosts show. */
#include "sim/machine/calendar.h"

#include <string.h>

#define DATE_FIRST_YEAR 1970
#define DATE_LAST_YEAR  2200
#define DATE_START_DAY  (CALENDAR_START_S / 86400)

static int64_t date_month_days(int64_t year, int64_t month)
{
    static const uint8_t days[] = {31, 28, 31, 30, 31, 30, 31, 31, 30, 31, 30, 31};
    const bool is_leap = year % 4 == 0 && (year % 100 != 0 || year % 400 == 0);
    return days[month] + (month == 1 && is_leap);
}

void calendar_append(struct text *text, const char *format, int64_t time_ns)
{
    static const char fields[] = "demHMSY";
    const int64_t second = (time_ns + DATE_START_DAY * CALENDAR_DAY_NS) / (int64_t)SECOND_NS;
    int64_t day = second / 86400, month = 0, year = DATE_FIRST_YEAR;
    for (; day >= 3 * 365 + 366 && year < 2096; year += 4)
        day -= 3 * 365 + 366;
    while (day >= date_month_days(year, month)) {
        day -= date_month_days(year, month);
        month = (month + 1) % 12;
        year += month == 0;
    }

    const int64_t values[] = {day + 1,          day + 1,     month + 1, second / 3600 % 24,
                              second / 60 % 60, second % 60, year};
    for (; *format != 0; format++)
        if (*format != '%')
            text_add_char(text, *format);
        else if (*++format == 'a')
            text_add_bytes(text, &"ThuFriSatSunMonTueWed"[second / 86400 % 7 * 3], 3);
        else if (*format == 'b')
            text_add_bytes(text, &"JanFebMarAprMayJunJulAugSepOctNovDec"[3 * month], 3);
        else
            text_printf(text, *format == 'e' ? "%2d" : "%02d",
                        (int)values[strchr(fields, *format) - fields]);
}

/* Reads up to three numbers with this separator between them, and returns how many it found. */
static unsigned date_read_numbers(const char **at, char separator, int64_t numbers[3])
{
    for (unsigned count = 0;; ++*at) {
        const size_t digits = strspn(*at, "0123456789");
        if (digits == 0 || digits > 6)
            return 0;
        numbers[count] = 0;
        for (size_t i = 0; i < digits; i++)
            numbers[count] = numbers[count] * 10 + *(*at)++ - '0';
        if (++count == 3 || **at != separator)
            return count;
    }
}

static bool date_parse_day(const char **at, int64_t *time_ns)
{
    int64_t date[3];
    if (date_read_numbers(at, '-', date) != 3 || date[0] < DATE_FIRST_YEAR ||
        date[0] > DATE_LAST_YEAR || date[1] < 1 || date[1] > 12 || date[2] < 1 ||
        date[2] > date_month_days(date[0], date[1] - 1))
        return false;

    int64_t day = date[2] - 1;
    for (int64_t month = 0; month < (date[0] - DATE_FIRST_YEAR) * 12 + date[1] - 1; month++)
        day += date_month_days(DATE_FIRST_YEAR + month / 12, month % 12);
    *time_ns = (day - DATE_START_DAY) * CALENDAR_DAY_NS;
    return true;
}

static bool date_add_clock(const char *at, int64_t *time_ns)
{
    int64_t clock[3] = {0};
    if (date_read_numbers(&at, ':', clock) < 2 || *at != 0 || clock[0] > 23 || clock[1] > 59 ||
        clock[2] > 59)
        return false;
    *time_ns += (clock[0] * 3600 + clock[1] * 60 + clock[2]) * (int64_t)SECOND_NS;
    return true;
}

static bool date_subtract_age(const char *value, int64_t *time_ns)
{
    static const struct {
        const char *names;
        int64_t seconds;
    } units[] = {{"s sec second seconds", 1},
                 {"m min minute minutes", 60},
                 {"h hr hour hours", 3600},
                 {"d day days", 86400},
                 {"w week weeks", 604800}};
    const char *at = value + (*value == '-');
    int64_t count[3];
    char unit[16];
    if (date_read_numbers(&at, '-', count) != 1 || !text_list_next(&at, unit, sizeof unit) ||
        strcmp(at + strspn(at, " "), *value == '-' ? "" : "ago") != 0)
        return false;

    for (size_t i = 0; i < sizeof units / sizeof *units; i++)
        if (list_has(units[i].names, unit) &&
            count[0] * units[i].seconds / 86400 < DATE_START_DAY) {
            *time_ns -= count[0] * units[i].seconds * (int64_t)SECOND_NS;
            return true;
        }
    return false;
}

bool calendar_parse(const char *value, uint64_t now_ns, bool is_systemd, int64_t *time_ns)
{
    const int64_t midnight_ns = (int64_t)now_ns / CALENDAR_DAY_NS * CALENDAR_DAY_NS;
    *time_ns = (int64_t)now_ns;
    if (list_has("today yesterday", value)) {
        if (is_systemd)
            *time_ns = midnight_ns;
        if (text_same_key(value, "yesterday"))
            *time_ns -= CALENDAR_DAY_NS;
        return true;
    }
    if (strcmp(value, "now") == 0 || date_subtract_age(value, time_ns))
        return true;

    const char *at = value;
    if (date_parse_day(&at, time_ns))
        return *at == 0 || ((*at == ' ' || *at == 'T') && date_add_clock(at + 1, time_ns));
    *time_ns = midnight_ns;
    return date_add_clock(value, time_ns);
}
