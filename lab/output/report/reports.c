/*
 * The tables for people: `report NAME`.  One row a report; help, completion and errors read the
 * same rows.  Reports about the parts of one kind stand in the kind's own row (struct kind_report).
 */
#include "lab/base/errors.h"
#include "lab/output/report/report.h"

#include <string.h>

#include "sim/engine/need.h"
#include "sim/engine/text_table.h"
#include "sim/ledger/ledger.h"
#include "sim/net/deliveries.h"
#include "sim/pool/view.h"

static struct text answer_of(struct session *session)
{
    struct text text = {session->answer, sizeof session->answer, 0, false};
    text_clear(&text);
    return text;
}

static void ledger_say(struct session *session, uint32_t variant)
{
    struct text text = answer_of(session);
    ledger_report(session->variants[variant].world, &text, session->options.language);
    session_say(session, (int32_t)variant, session->answer);
}

static void deliveries_say(struct session *session, uint32_t variant)
{
    struct text text = answer_of(session);
    deliveries_report(session->variants[variant].world, &text, session->options.language);
    if (text.used == 0)
        text_add(&text, tr(session->options.language, "No messages yet.\n",
                           "아직 보낸 메시지가 없습니다.\n"));
    session_say(session, (int32_t)variant, session->answer);
}

/* --- machines --------------------------------------------------------------------------------- */

static const char *const machine_columns[] = {
    "up", "cpu", "ram_used", "page_cache_dirty", "disk_used", "disk_busy", NULL};

/* What a column says of a machine, short as on a screen; nothing while a guess asks for it. */
static void cell_add(struct session *session, struct text *text, struct world *world, uint32_t id,
                     const char *metric)
{
    char name[NAME_BYTES + 64];
    struct value value;
    int row = metric_find(component_kind(world, id), metric);
    text_printf(&TEXT(name), "%s.%s", component_at(world, id)->name, metric);
    if (row >= 0 && !session_hidden(session, name) && metric_read(world, id, (unsigned)row, &value))
        value_add_screen(text, &value);
}

static void machines_say(struct session *session, uint32_t variant)
{
    struct world *world = session->variants[variant].world;
    struct text text = answer_of(session);
    struct text_table table = text_table_begin(&text, session->options.language);
    const struct text_column metric = {.gap = 2, .width = 9};
    TEXT_TABLE_COLUMNS(&table, {.width = 15}, metric, metric, metric, {.gap = 2, .width = 16},
                       metric);
    text_add(text_table_cell(&table), "machine");
    for (const char *const *column = machine_columns; *column; column++)
        text_add(text_table_cell(&table), *column);
    text_table_heading(&table, "");
    for (uint32_t id = 0; (id = component_next(world, id, KIND_MACHINE)) != 0;) {
        text_add(text_table_cell(&table), component_at(world, id)->name);
        for (const char *const *column = machine_columns; *column; column++)
            cell_add(session, text_table_cell(&table), world, id, *column);
        text_table_end_row(&table);
    }
    text_table_end(&table);
    session_say(session, (int32_t)variant, session->answer);
}

/* --- what an open guess may ask for ----------------------------------------------------------- */

/* One of these metrics of any part is hidden. */
static bool any_hidden(const struct session *session, const char *const metrics[])
{
    const struct world *world = session->variants[0].world;
    for (uint32_t id = 0; (id = component_next(world, id, KIND_NONE)) != 0;)
        for (size_t i = 0; metrics[i]; i++) {
            char name[NAME_BYTES + 64];
            text_printf(&TEXT(name), "%s.%s", component_at(world, id)->name, metrics[i]);
            if (metric_find(component_kind(world, id), metrics[i]) >= 0 &&
                session_hidden(session, name))
                return true;
        }
    return false;
}

static bool availability_hidden(const struct session *session)
{
    static const char *const metrics[] = {"acked",      "refused", "timed_out", "availability",
                                          "deliveries", "missed",  NULL};
    return any_hidden(session, metrics);
}

static bool spof_hidden(const struct session *session)
{
    return session_hidden(session, "spof.parts");
}

/* They tell of each write and message: any prediction may hang on them. */
static bool always_hidden(const struct session *session)
{
    (void)session;
    return true;
}

/* `report errors [NAME]`: of who asks, or of all who ask this database. */
static bool errors_act(struct session *session, struct call *call)
{
    static const char *const metrics[] = {
        "sql_errors", "pool_timeouts", "deadlocks", "lock_timeouts", "refused", "failed", NULL};
    if (!need_count(call->command, 2, 3, "report errors [NAME]", call->error))
        return false;
    if (session->hidden && any_hidden(session, metrics))
        return error_set(call->error, ERROR_HIDDEN, 1, "errors", NULL, NULL, NULL);
    for (uint32_t i = 0; i < session->variant_count; i++) {
        struct world *world = session->variants[i].world;
        uint32_t id = 0;
        if (!(call->mask & 1u << i))
            continue;
        if (call->command->count == 3 &&
            !(id = need_component(world, call->command, 2, call->error)))
            return false;
        struct text text = answer_of(session);
        pools_report_errors(world, id, &text, session->options.language);
        session_say(session, (int32_t)i, session->answer);
    }
    return true;
}

/* --- the table -------------------------------------------------------------------------------- */

/* A row has `say`, asked once for each world, or `act`, which takes the whole line. */
static const struct row {
    const char *name;
    const char *en, *ko;
    void (*say)(struct session *session, uint32_t variant);
    bool (*act)(struct session *session, struct call *call);
    bool (*hidden)(const struct session *session); /* asked while a prediction is open */
} rows[] = {
    {"ledger", "what became of the writes of each client", "클라이언트마다 쓰기가 어떻게 됐는지",
     ledger_say, NULL, always_hidden},
    {"deliveries", "what became of the messages to rooms", "방에 보낸 메시지가 어떻게 됐는지",
     deliveries_say, NULL, always_hidden},
    {"requests", "what became of the requests that write nothing, such as HTTP's GET",
     "HTTP GET처럼 쓰기가 아닌 요청이 어떻게 됐는지", requests_say, NULL, always_hidden},
    {"app", "the keys that your app wrote, and what became of them",
     "앱이 쓴 키와 그 키가 어떻게 됐는지", app_say, NULL, always_hidden},
    {"machines", "CPU, memory and disk of each machine", "서버마다 CPU, 메모리, 디스크",
     machines_say, NULL, NULL},
    {"cost", "what each machine costs a month, and where the prices come from",
     "서버마다 한 달 비용과 요금의 출처", cost_say, NULL, NULL},
    {"spof", "takes each part away in turn, and names those without which nothing works",
     "부품을 하나씩 빼 보고 SPOF를 찾습니다", spof_say, NULL, spof_hidden},
    {"availability", "how many requests were answered, beside the uptime of the parts",
     "답을 받은 요청의 비율과 부품마다 켜져 있던 시간", availability_say, NULL,
     availability_hidden},
    {"errors", "the errors that NAME got from databases and its pool, by code and text",
     "NAME이 DB와 커넥션 풀에서 받은 오류의 코드와 메시지", NULL, errors_act, NULL},
    {"variants", "where the variants differ", "변형끼리 무엇이 다른지", NULL, report_variants,
     NULL},
    {"ladder", "the packets of the last connection, or of NAME or A~B",
     "마지막 연결이나 NAME, A~B의 패킷", NULL, act_report_ladder, NULL},
};
#define ROWS (sizeof rows / sizeof *rows)

void reports_visit(enum language language, command_word_visitor *visit, void *user)
{
    for (size_t i = 0; i < ROWS; i++)
        visit(user, rows[i].name, tr(language, rows[i].en, rows[i].ko));
    for (unsigned kind = 1; kind < KIND_COUNT; kind++)
        for (const struct kind_report *report = catalog[kind]->report; report;
             report = report->next)
            visit(user, report->name, tr(language, report->en, report->ko));
}

static const struct row *row_named(const char *name)
{
    for (size_t i = 0; i < ROWS; i++)
        if (strcmp(rows[i].name, name) == 0)
            return &rows[i];
    return NULL;
}

static const struct kind_report *kind_report_named(const char *name)
{
    for (unsigned kind = 1; kind < KIND_COUNT; kind++)
        for (const struct kind_report *report = catalog[kind]->report; report;
             report = report->next)
            if (strcmp(report->name, name) == 0)
                return report;
    return NULL;
}

static void kind_report_say(struct session *session, uint32_t variant,
                            const struct kind_report *report)
{
    struct text text = answer_of(session);
    report->add(session->variants[variant].world, &text, session->options.language);
    session_say(session, (int32_t)variant, session->answer);
}

bool act_report(struct session *session, struct call *call)
{
    const char *name = command_word(call->command, 1);
    const struct row *row = row_named(name);
    const struct kind_report *of_kind = row ? NULL : kind_report_named(name);
    if (row && (row->act == act_report_ladder || row->act == errors_act)) /* may name a part */
        return row->act(session, call);
    if (!need_count(call->command, 2, 2, lab_command_find("report")->usage, call->error))
        return false;
    if (!row && !of_kind)
        return error_set(call->error, ERROR_NO_REPORT, 1, name, NULL, NULL, NULL);
    if (row && row->act)
        return row->act(session, call);
    if (session->hidden &&
        (row ? row->hidden && row->hidden(session) : any_hidden(session, of_kind->metrics)))
        return error_set(call->error, ERROR_HIDDEN, 1, name, NULL, NULL, NULL);
    for (uint32_t i = 0; i < session->variant_count; i++) {
        if (!(call->mask & 1u << i))
            continue;
        if (row)
            row->say(session, i);
        else
            kind_report_say(session, i, of_kind);
    }
    return true;
}
