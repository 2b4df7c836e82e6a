/* Formats the units, names and durations that the status bar shares with other screens. */
#include "lab/app/view/status_bar.h"

#include <stdio.h>

#include "lab/app/view/picture.h"

enum status_unit status_bar_wrong_unit(const struct status_bar *bar,
                                       const struct system_status *status)
{
    for (unsigned i = 0; i < bar->case_count && !status->values[STATUS_LOST]; i++)
        status = status_is_wrong(bar->cases[i].status) ? bar->cases[i].status : status;
    return status_is_wrong(status)       ? status->lost_unit
           : status->values[STATUS_LOST] ? 0
                                         : bar->wrong_unit;
}

const char *status_wrong_suffix(enum status_unit unit, int64_t count, bool brief,
                                enum language language)
{
    /* English has a plural, a singular and a brief form, and Korean a full and a brief one. */
    static const char *const suffixes[STATUS_UNITS][5] = {
        [STATUS_LOST_UPDATES] = {" lost updates", " lost update", " updates", "건(갱신 유실)",
                                 "건"},
        [STATUS_DUPLICATES] = {" duplicates", " duplicate", " repeats", "건(중복 처리)",
                               "건(중복)"},
        [STATUS_STALE_READS] = {" stale reads", " stale read", " stale", "건(오래된 값)", "건"},
        [STATUS_ROWS_WITHOUT_EVENT] = {" without event", " without event", " no event",
                                       "건(이벤트 누락)", "건(누락)"},
        [STATUS_EVENTS_WITHOUT_ROW] = {" orphan events", " orphan event", " events",
                                       "건(행 없는 이벤트)", "건"},
        [STATUS_LOCK_OVERLAPS] = {" lock overlaps", " lock overlap", " overlaps",
                                  "건(락 중복 획득)", "건"}};
    return suffixes[unit][language == LANGUAGE_KO ? 3 + brief : count == 1 ? 1 : 2 * brief];
}

const char *status_component_name(const struct look *snapshot, uint32_t id)
{
    const struct part *owner = look_part_id(snapshot, id), *hosted = NULL;
    unsigned processes = 0;
    for (uint32_t i = 0; i < snapshot->part_count; i++)
        if (snapshot->parts[i].machine == id && snapshot->parts[i].id != id)
            hosted = &snapshot->parts[i], processes++;
    return processes == 1 ? hosted->name : owner ? owner->name : "";
}

void status_duration_add(struct text *to, int64_t time_ns, enum language language)
{
    char digits[32];
    double ms = (double)time_ns / (double)MS_NS;
    double number = ms >= 999.5 ? ms / 1000 : ms;
    int decimals = number >= 99.95 || number < 0.005 ? 0 : number >= 9.995 ? 1 : 2;
    snprintf(digits, sizeof digits, "%.*f", decimals, number);
    text_printf(to, "%s%s", digits, ms >= 999.5 ? tr(language, " s", "초") : " ms");
}

const char *resource_abbreviation(enum resource_type type, enum language language)
{
    static const char *const names[RESOURCE_TYPES][LANGUAGES] = {
        [RESOURCE_NETWORK] = {"network", "대역폭"}, [RESOURCE_CONNECTIONS] = {"sockets", "커넥션"},
        [RESOURCE_FILES] = {"files", "파일"},       [RESOURCE_EVENT_LOOPS] = {"loops", "루프"},
        [RESOURCE_POOL] = {"pool", "커넥션 풀"},    [RESOURCE_DISK_IO] = {"I/O", "I/O"}};
    return names[type][language] ? names[type][language] : resource_name(type, language);
}
