/*
 * Builds the route editor's choices: common replacements for a line, lines to add, and faults to
 * inject.
 */
#include <string.h>

#include "lab/app/code/editor.h"
#include "lab/world_edit/plan.h"
#include "lab/session/snapshot/routes.h"
#include "sim/route/print.h"
#include "sim/sql/table.h"

/* A choice is built by changing a copy of the line and printing that copy. */
struct offer {
    struct code_choices *choices;
    const struct code_subject *subject;
    enum code_mode mode;
    struct route_definition draft;
    struct route_line *line; /* The selected line of the draft. */
};

const char *code_route_name(const struct code_subject *subject)
{
    return name_of(subject->world, subject->definition->route);
}

void code_append_selector(struct text *to, const struct code_subject *subject, uint32_t line)
{
    text_add(to, " ");
    route_print_selector(to, subject->world, subject->definition, line);
}

void code_append_edit(struct text *to, const struct code_subject *subject, enum code_mode mode,
                      const char *text)
{
    text_printf(to, mode == CODE_ADDING ? "edit %s add \"%s\" after" : "edit %s replace",
                code_route_name(subject), text);
    code_append_selector(to, subject, subject->line);
    text_printf(to, mode == CODE_ADDING ? "\n" : " \"%s\"\n", text);
}

/* Adds a choice and returns the text for its commands. The last slot is reserved for typing a
 * step, so choices that do not fit are discarded. */
static struct text add_choice(struct offer *offer, const char *en, const char *ko)
{
    struct code_choice *choice = &offer->choices->items[offer->choices->count];
    *choice = (struct code_choice){{en, ko}, ""};
    offer->choices->count += offer->choices->count + 1 < CODE_CHOICES;
    return TEXT(choice->commands);
}

/* Offers text only if it changes the route, and the route is valid with it. */
static void offer_text(struct offer *offer, const char *en, const char *ko, const char *text)
{
    const struct code_subject *subject = offer->subject;
    char source[ROUTE_LINES_MAX * ROUTE_LINE_BYTES] = "", line[ROUTE_LINE_BYTES];
    struct text route_text = TEXT(source);
    for (uint32_t i = 0; i < subject->definition->line_count; i++) {
        route_print_line(&TEXT(line), subject->world, subject->definition, i);
        if (i == subject->line && offer->mode == CODE_REPLACING && strcmp(line, text) == 0)
            return;
        if (i != subject->line || offer->mode == CODE_ADDING)
            text_printf(&route_text, "%s%s", route_text.used ? "; " : "", line);
        if (i == subject->line)
            text_printf(&route_text, "%s%s", route_text.used ? "; " : "", text);
    }
    struct route_definition checked;
    if (route_preview(subject->world, subject->definition->route, source, &checked,
                      &(struct error){0})) {
        struct text commands = add_choice(offer, en, ko);
        code_append_edit(&commands, subject, offer->mode, text);
    }
}

/* Offers the draft's line between two texts, and restores the draft. */
static void offer_line(struct offer *offer, const char *en, const char *ko, const char *prefix,
                       const char *suffix)
{
    char line[ROUTE_LINE_BYTES] = "", original[ROUTE_LINE_BYTES];
    struct text text = TEXT(line);
    text_add(&text, prefix);
    offer->line->text = 0; /* Otherwise the line would be printed as it was written. */
    route_print_line(&text, offer->subject->world, &offer->draft, offer->subject->line);
    text_add(&text, suffix);
    *offer->line = offer->subject->definition->lines[offer->subject->line];
    offer->line->text = 0;
    route_print_line(&TEXT(original), offer->subject->world, &offer->draft, offer->subject->line);
    if (strcmp(line, original) != 0)
        offer_text(offer, en, ko, line);
}

static void offer_option(struct offer *offer, const char *en, const char *ko,
                         enum step_option option, uint64_t value)
{
    step_set_option(&offer->line->step, option, value);
    offer_line(offer, en, ko, "", "");
}

static void offer_setting(struct offer *offer, const char *key, const struct words labels[2])
{
    const struct world *world = offer->subject->world;
    uint32_t table = route_step_target(world, &offer->line->step);
    bool is_set =
        setting_is(world, table, key, "yes") || setting_is(world, table, key, "secondary");
    struct text commands = add_choice(offer, labels[is_set].in[0], labels[is_set].in[1]);
    text_printf(&commands, "set %s %s=%s\n", name_of(world, table), key, is_set ? "no" : "yes");
}

static const struct words index_labels[] = {{{"Add an index", "인덱스 추가"}},
                                            {{"Drop the index", "인덱스 제거"}}};

/* --- SQL -------------------------------------------------------------------------------------- */

#define ROW_LOCK_FLAGS (STEP_FOR_UPDATE | STEP_FOR_SHARE | STEP_SKIP_LOCKED | STEP_NO_KEY)

static bool any_server_has_open_in_view(const struct world *world)
{
    for (uint32_t id = 0; (id = component_next(world, id, KIND_SERVER)) != 0;)
        if (setting_is(world, id, "open-in-view", "yes"))
            return true;
    return false;
}

/* Double-checked locking repeats a locked read and its `return` before the lock.  The copy also
 * precedes `begin`, because inside the transaction it would take the snapshot too early. */
static void offer_early_check(struct offer *offer)
{
    const struct code_subject *subject = offer->subject;
    const struct route_line *lines = offer->draft.lines, *next = offer->line + 1;
    bool is_locked = offer->line->step.flags & (STEP_FOR_UPDATE | STEP_FOR_SHARE);
    for (uint32_t i = 0; i < subject->line; i++) {
        if (lines[i].step.type != STEP_LOCK && lines[i].step.type != STEP_BEGIN)
            return; /* The read may depend on this step. */
        is_locked = is_locked || lines[i].step.type == STEP_LOCK;
    }
    if (!is_locked || subject->line + 1 == offer->draft.line_count ||
        offer->draft.line_count + 2 > ROUTE_LINES_MAX || next->step.type != STEP_RETURN ||
        next->condition.left.type != TERM_VARIABLE)
        return;
    struct text to = add_choice(offer, "Check before locking, too", "락을 잡기 전에도 확인");
    offer->line->text = 0;
    /* Otherwise the locked read would return the entity that the early check has loaded. */
    if (any_server_has_open_in_view(subject->world)) {
        char locked_read[ROUTE_LINE_BYTES] = "";
        offer->line->step.flags |= STEP_REFRESH;
        route_print_line(&TEXT(locked_read), subject->world, &offer->draft, subject->line);
        code_append_edit(&to, subject, CODE_REPLACING, locked_read);
    }
    offer->line->step.flags &= (uint16_t)~(ROW_LOCK_FLAGS | STEP_REFRESH);
    text_printf(&to, "edit %s add \"", code_route_name(subject));
    route_print_line(&to, subject->world, &offer->draft, subject->line);
    text_add(&to, "; ");
    route_print_line(&to, subject->world, &offer->draft, subject->line + 1);
    text_add(&to, "\" before 1\n");
    *offer->line = subject->definition->lines[subject->line];
}

static void offer_select(struct offer *offer)
{
    static const struct {
        const char *en, *ko;
        uint16_t flag;
    } locks[] = {{"Lock the row (FOR UPDATE)", "배타 락 (FOR UPDATE)", STEP_FOR_UPDATE},
                 {"Shared lock (FOR SHARE)", "공유 락 (FOR SHARE)", STEP_FOR_SHARE},
                 {"Read without a lock", "락 없이 읽기", 0}};
    struct route_line *line = offer->line;
    if (line->iterator) {
        line->step.key = line->list;
        line->list = (struct route_term){0};
        line->iterator = 0;
        offer_line(offer, "One query for the whole list (IN)", "목록 전체를 쿼리 하나로 (IN)", "",
                   "");
    }
    for (size_t i = 0; i < sizeof locks / sizeof *locks; i++) {
        if (locks[i].flag && (line->step.flags & STEP_COUNT_ROWS))
            continue; /* These labels describe the lock of one row. */
        line->step.flags &= (uint16_t)~ROW_LOCK_FLAGS;
        line->step.flags |= locks[i].flag;
        offer_line(offer, locks[i].en, locks[i].ko, "", "");
    }
    offer_setting(offer, "index", index_labels);
    offer_early_check(offer);
}

static void offer_update(struct offer *offer)
{
    struct route_step *step = &offer->line->step;
    const struct route_term read_value = step->value.left, column = {.type = TERM_VALUE};
    if (read_value.type == TERM_VARIABLE && step->value.op && !step->where.op) {
        bool decreases = step->value.op == OPERATOR_SUBTRACT;
        step->value.left = column;
        if (decreases && step->value.right.type == TERM_NUMBER && step->value.right.number == 1)
            step->where =
                (struct route_expression){column, {.type = TERM_NUMBER}, OPERATOR_GREATER, 0};
        else if (decreases)
            step->where =
                (struct route_expression){column, step->value.right, OPERATOR_GREATER_EQUAL, 0};
        offer_line(offer, "Atomic UPDATE", "원자적 UPDATE", decreases ? "changed = " : "",
                   decreases ? "; if changed == 0 return sold-out" : "");
        /* A `return` commits, so a row that is inserted before it would stay. */
        for (uint32_t i = offer->subject->line; decreases && offer->choices->count && i-- > 0;)
            if (offer->draft.lines[i].step.type == STEP_INSERT) {
                char *commands = offer->choices->items[0].commands;
                struct text more = {commands, sizeof offer->choices->items[0].commands,
                                    strlen(commands), false};
                text_printf(&more, "edit %s move %u after %u\n", code_route_name(offer->subject),
                            i + 1, offer->subject->line + 2);
            }
        step->where = (struct route_expression){column, read_value, OPERATOR_EQUAL, 0};
        offer_line(offer, "Optimistic lock", "낙관적 락",
                   "changed = ", "; if changed == 0 throw conflict");
    }
    offer_setting(offer, "index", index_labels);
}

/* --- Redis and queues ------------------------------------------------------------------------- */

static void print_item(const struct offer *offer, struct text to)
{
    const struct route_step *step = &offer->line->step;
    const struct world *world = offer->subject->world;
    text_printf(&to, "%s%s", name_text(world, step->name),
                step->key.type != TERM_ABSENT ? ":" : "");
    route_print_key(&to, world, &offer->draft, step);
}

static void offer_lock(struct offer *offer)
{
    const struct world *world = offer->subject->world;
    uint32_t redis_id = component_next(world, 0, KIND_STORE);
    const bool is_in_redis =
        offer->line->step.targets && !(offer->line->step.flags & STEP_IN_DATABASE);
    const char *redis_name = is_in_redis ? name_text(world, offer->line->step.targets)
                             : redis_id  ? name_of(world, redis_id)
                                         : "";
    char item[128], text[ROUTE_LINE_BYTES];
    print_item(offer, TEXT(item));
    text_printf(&TEXT(text), "lock %s", item);
    offer_text(offer, "In this process (synchronized)", "프로세스 안에서 (synchronized)", text);
    text_printf(&TEXT(text), "lock %s in %s lease=3s", item, redis_name);
    offer_text(offer, "In Redis, with a lease of 3 s", "Redis 락, 만료 시간 3초", text);
    text_printf(&TEXT(text), "lock %s in %s", item, redis_name);
    offer_text(offer, "In Redis, with the watchdog", "Redis 락, 워치독으로 연장", text);
}

static void offer_cache_write(struct offer *offer)
{
    struct route_step *step = &offer->line->step;
    if (step->type == STEP_SET) {
        offer_option(offer, "TTL of 5 s", "TTL 5초", OPTION_TTL, 5 * SECOND_NS);
        offer_option(offer, "TTL of 60 s", "TTL 60초", OPTION_TTL, 60 * SECOND_NS);
        *step = (struct route_step){.type = STEP_DEL,
                                    .name = step->name,
                                    .targets = step->targets,
                                    .target = step->target,
                                    .key = step->key};
        offer_line(offer, "Delete the key instead", "대신 키 삭제", "", "");
        return;
    }
    for (uint32_t i = 0; i < offer->draft.line_count; i++)
        if (offer->draft.lines[i].step.type == STEP_UPDATE) {
            step->type = STEP_SET;
            step->value = offer->draft.lines[i].step.value;
            offer_option(offer, "Cache the new value instead", "대신 새 값을 캐시에 저장",
                         OPTION_TTL, 60 * SECOND_NS);
            return;
        }
}

/* The event becomes a row of the same transaction, and a scheduled relay publishes it. */
static void offer_outbox(struct offer *offer)
{
    const struct code_subject *subject = offer->subject;
    const struct world *world = subject->world;
    const struct route_step *step = &offer->line->step;
    struct code_listing listing;
    uint32_t table = 0, commit = subject->line;
    char key[128], insert[160];
    for (uint32_t i = 0; i < subject->line; i++) {
        const struct route_step *earlier = &offer->draft.lines[i].step;
        table = step_is_sql(earlier) ? route_step_target(world, earlier) : table;
        commit = earlier->type == STEP_COMMIT ? i : step_is_sql(earlier) ? subject->line : commit;
    }
    code_listing_print(&listing, world, subject->definition);
    if (!table || !table_database(world, table) || !listing.owner_count ||
        step->key.type == TERM_ABSENT || offer->line->iterator)
        return;
    struct text to = add_choice(offer, "Through an outbox", "아웃박스를 거쳐 발행");
    if (!component_find(world, "outbox"))
        text_printf(&to, "add table outbox on %s\n", name_of(world, table_database(world, table)));
    route_print_key(&TEXT(key), world, &offer->draft, step);
    text_printf(&TEXT(insert), "insert outbox %s", key);
    code_append_edit(&to, subject, CODE_REPLACING, insert);
    if (commit < subject->line)
        text_printf(&to, "edit %s move %u before %u\n", code_route_name(subject), subject->line + 1,
                    commit + 1);
    if (!component_find(world, "relay"))
        text_printf(&to,
                    "route relay \"batch = select outbox limit 100; for e in batch publish %s %s:e "
                    "confirms=yes; delete outbox batch\"\n",
                    name_text(world, step->targets), name_text(world, step->name));
    text_printf(&to, "set %s scheduled=relay fixedDelay=1s\n", name_of(world, listing.owners[0]));
}

/* --- The lists -------------------------------------------------------------------------------- */

static void offer_replacements(struct offer *offer)
{
    static const char *const levels[] = {"READ COMMITTED", "REPEATABLE READ", "SERIALIZABLE"};
    static const struct words unique[] = {{{"Add a unique key", "유니크 키 추가"}},
                                          {{"Drop the unique key", "유니크 키 제거"}}};
    unsigned type = offer->line->step.type;
    for (unsigned i = 0; type == STEP_BEGIN && i < sizeof levels / sizeof *levels; i++)
        offer_option(offer, levels[i], levels[i], OPTION_ISOLATION, i);
    if (type == STEP_BEGIN || type == STEP_CALL)
        offer_option(offer, "Retry up to 3 times", "최대 3번 재시도", OPTION_RETRY, 3);
    if (type == STEP_SELECT) {
        offer_select(offer);
    } else if (type == STEP_UPDATE) {
        offer_update(offer);
    } else if (type == STEP_INSERT) {
        offer_setting(offer, "unique", unique);
        offer_line(offer, "Return on a duplicate key", "키가 중복이면 바로 반환", "",
                   " catch duplicate-key return");
    } else if (type == STEP_LOCK) {
        offer_lock(offer);
    } else if (type == STEP_SET || type == STEP_DEL) {
        offer_cache_write(offer);
    } else if (type == STEP_EXPIRE) {
        offer_option(offer, "TTL of 5 s", "TTL 5초", OPTION_TTL, 5 * SECOND_NS);
        offer_option(offer, "TTL of 60 s", "TTL 60초", OPTION_TTL, 60 * SECOND_NS);
    } else if (type == STEP_PUBLISH) {
        offer_option(offer, "Wait for the acknowledgment", "브로커의 응답 대기", OPTION_CONFIRMS,
                     1);
        offer_outbox(offer);
    }
    if (offer->line->caught_error != NAME_NONE) {
        offer->line->caught_error = NAME_NONE;
        offer->line->handler = (struct route_step){0};
        offer_line(offer, "Remove the catch", "catch 제거", "", "");
    }
}

void code_choices_build(struct code_choices *choices, const struct code_subject *subject,
                        enum code_mode mode)
{
    static const char *const faults[][3] = {
        {"Kill the process (kill -9)", "프로세스 강제 종료 (kill -9)", "kill"},
        {"Freeze the process for 5 s", "프로세스 5초 프리즈", "pause for 5s"},
        {"Delay that request by 200 ms", "그 요청만 200 ms 지연", "sleep 200ms"}};
    struct offer offer = {.choices = choices, .subject = subject, .mode = mode};
    memcpy(&offer.draft, subject->definition,
           offsetof(struct route_definition, lines) +
               subject->definition->line_count * sizeof(struct route_line));
    offer.line = &offer.draft.lines[subject->line];
    choices->count = 0;
    for (size_t i = 0; mode == CODE_BREAKING && i < sizeof faults / sizeof *faults; i++) {
        struct text command = add_choice(&offer, faults[i][0], faults[i][1]);
        text_printf(&command, "break %s", code_route_name(subject));
        code_append_selector(&command, subject, subject->line);
        text_printf(&command, " %s\n", faults[i][2]);
    }
    if (mode == CODE_BREAKING)
        return;
    if (mode == CODE_ADDING) {
        offer_text(&offer, "Wait for 20 ms", "20 ms 대기", "sleep 20ms");
        offer_text(&offer, "Begin a transaction", "트랜잭션 시작", "begin");
        offer_text(&offer, "Take a lock in this process", "프로세스 안에서 락 획득", "lock all");
        offer_text(&offer, "Throw an exception", "예외 던지기", "throw invalid");
    } else {
        offer_replacements(&offer);
    }
    choices->items[choices->count++] = (struct code_choice){{"Type the step", "직접 입력"}, ""};
}
