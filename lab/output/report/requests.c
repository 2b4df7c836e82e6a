/* `report requests`: what became of the requests of each client that writes nothing. */
#include "lab/output/report/report.h"

#include "sim/ledger/ledger.h"
#include "sim/net/deliveries.h"

struct row {
    const char *metric, *en, *ko;
};

/* Where the first is nothing, none of them is said. */
static const struct row asked[] = {{"sent", "requests sent", "보낸 요청"},
                                   {"acked", "answered", "응답을 받은 요청"},
                                   {"refused", "refused", "거절된 요청"},
                                   {"timed_out", "timed out", "타임아웃된 요청"},
                                   {"in_flight", "in flight", "아직 답을 기다리는 요청"},
                                   {NULL, NULL, NULL}};
static const struct row followed[] = {
    {"updates", "moves of what they follow", "따라가는 대상이 움직인 횟수"},
    {"updates_seen", "moves that they saw", "화면에 보인 움직임"},
    {"requests", "requests for a position", "위치를 물은 요청"},
    {NULL, NULL, NULL}};

static uint64_t counted(struct world *world, uint32_t client, const char *metric)
{
    struct value value = {.number = 0};
    int row = metric_find(component_kind(world, client), metric);
    if (row >= 0)
        metric_read(world, client, (unsigned)row, &value);
    return (uint64_t)value.number;
}

void requests_report(struct world *world, struct text *text, enum language language)
{
    for (uint32_t id = 0; (id = component_next_in(world, id, ROLE_USER)) != 0;) {
        const struct row *row = counted(world, id, asked[0].metric) != 0 ? asked : followed;
        bool told = ledger_reports(world, id) || deliveries_of(world, id).expected != 0;
        if (told || counted(world, id, row->metric) == 0)
            continue;
        text_add(text, component_at(world, id)->name);
        text_add_char(text, '\n');
        for (; row->metric; row++)
            text_add_count(text, counted(world, id, row->metric),
                           language == LANGUAGE_KO ? row->ko : row->en);
    }
}

void requests_say(struct session *session, uint32_t variant)
{
    struct text text = {session->answer, sizeof session->answer, 0, false};
    text_clear(&text);
    requests_report(session->variants[variant].world, &text, session->options.language);
    if (text.used == 0)
        text_add(&text, session->options.language == LANGUAGE_KO
                            ? "쓰기가 아닌 요청은 아직 없습니다.\n"
                            : "No requests yet but writes.\n");
    session_say(session, (int32_t)variant, session->answer);
}
