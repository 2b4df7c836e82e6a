/* Manages the lines of a draft and performs the checks that span several lines. */
#include "sim/route/draft.h"

#include "sim/route/print.h"

ROUTE_ERROR(LINE_COUNT, "a route needs 1 to 32 steps, including each `commit` and `unlock`",
            "라우트는 `commit`과 `unlock`을 포함해 1단계 이상 32단계 이하여야 합니다");
ROUTE_ERROR(LINE_TOO_LONG, "a line in a route can be at most 255 bytes long",
            "라우트의 한 줄은 최대 255바이트입니다");
ROUTE_ERROR(
    IN_TRANSACTION,
    "a transaction is already open; only one `begin requires-new` can be nested in it",
    "이미 트랜잭션이 열려 있습니다. 그 안에는 `begin requires-new` 하나만 중첩할 수 있습니다");
ROUTE_ERROR(IN_READ_ONLY, "`{0}` writes or locks rows, which a read-only transaction cannot do",
            "`{0}`: 읽기 전용 트랜잭션에서는 행을 쓰거나 잠글 수 없습니다");
ROUTE_ERROR(LOCKED_TWICE,
            "`{0}` repeats a lock that may still be held, and locks are not reentrant",
            "`{0}` 락을 이미 잡고 있을 수 있습니다. 락은 재진입을 지원하지 않습니다");
ROUTE_ERROR(TOO_MANY_LOCKS, "a route can hold at most 4 locks at a time",
            "라우트가 동시에 보유할 수 있는 락은 최대 4개입니다");
ROUTE_ERROR(NOTHING_OPEN, "`{0}` has no open `{1}` before it",
            "`{0}` 앞에 열려 있는 `{1}` 단계가 없습니다");
ROUTE_ERROR(NO_STATEMENT, "the transaction of `{0}` has no SQL statement",
            "`{0}` 트랜잭션에 SQL 문이 없습니다");
ROUTE_ERROR(LOCAL_TIMEOUT, "`{0}` releases a lock in this process, so it has no `timeout`",
            "`{0}`: 프로세스 내부 락을 해제할 때는 `timeout`을 쓸 수 없습니다");
ROUTE_ERROR(TOO_MANY_OUTCOMES,
            "a route can have at most 64 named outcomes, including those from earlier versions of "
            "the route",
            "라우트의 결과 이름은 수정 전에 쓴 것을 포함해 최대 64개입니다");

bool draft_fail(const struct draft *draft, unsigned line, size_t offset)
{
    const struct draft_line *source = &draft->lines[line];
    draft->error->word = source->argument;
    draft->error->byte = source->is_from_command ? (uint16_t)(source->byte + offset) : 0;
    return false;
}

static bool fail(const struct draft *draft, unsigned line, const struct error_code *code,
                 const char *detail)
{
    error_set(draft->error, code, 0, draft->lines[line].text, detail);
    return draft_fail(draft, line, draft->lines[line].step_offset);
}

const char *draft_name(const struct draft *draft, name_id name)
{
    uint32_t next = NAME_FIRST_CUSTOM + draft->world->names.count;
    const char *pending = draft->names;
    if (name < next)
        return name_text(draft->world, name);
    while (next++ < name)
        pending += strlen(pending) + 1;
    return pending;
}

bool draft_insert(struct draft *draft, unsigned at, const char *source, uint16_t argument)
{
    unsigned first = at;
    for (const char *text = source; *(text += strspn(text, BLANKS ";\n")); at++) {
        size_t bytes = strcspn(text, ";\n");
        while (strchr(BLANKS, text[bytes - 1]))
            bytes--;
        if (draft->count == ROUTE_LINES_MAX || bytes >= DRAFT_LINE_BYTES) {
            error_set(draft->error, bytes < DRAFT_LINE_BYTES ? LINE_COUNT : LINE_TOO_LONG, argument,
                      NULL);
            draft->error->byte = (uint16_t)(text - source);
            return false;
        }
        struct draft_line *line = &draft->lines[at];
        memmove(line + 1, line, (draft->count++ - at) * sizeof *line);
        *line = (struct draft_line){
            .argument = argument, .byte = (uint16_t)(text - source), .is_from_command = true};
        memcpy(line->text, text, bytes);
        text += bytes;
    }
    return at > first || error_set(draft->error, LINE_COUNT, argument, NULL);
}

/* --- Transactions and locks ------------------------------------------------------------------- */

/* The lines whose transaction or lock is open, in the order of opening. */
struct open_lines {
    uint8_t lines[ROUTE_LINES_MAX];
    unsigned count, transactions;
};

static bool locks_same_item(const struct route_step *lock, const struct route_step *step)
{
    return lock->type == STEP_LOCK && lock->name == step->name &&
           memcmp(&lock->key, &step->key, sizeof step->key) == 0;
}

/* Returns the index + 1 of the innermost transaction, or of the lock with the step's item. */
static unsigned find_opener(const struct draft *draft, const struct open_lines *open,
                            const struct route_step *step)
{
    unsigned i = open->count;
    for (; i > 0; i--) {
        const struct route_step *other = &draft->definition.lines[open->lines[i - 1]].step;
        if (step->type == STEP_COMMIT ? other->type == STEP_BEGIN : locks_same_item(other, step))
            break;
    }
    return i;
}

static bool close_line(struct draft *draft, struct open_lines *open, unsigned line)
{
    struct route_step *step = &draft->definition.lines[line].step;
    unsigned found = find_opener(draft, open, step);
    if (found == 0)
        return fail(draft, line, NOTHING_OPEN, step->type == STEP_COMMIT ? "begin" : "lock");
    step->partner = open->lines[found - 1];
    memmove(&open->lines[found - 1], &open->lines[found], open->count-- - found);
    open->transactions -= step->type == STEP_COMMIT;
    struct route_step *opener = &draft->definition.lines[step->partner].step;
    opener->partner = (uint8_t)line;
    step->flags = opener->flags;
    step->target = opener->target;
    step->targets = opener->targets;
    if (step->target == 0 && step->type == STEP_COMMIT)
        return fail(draft, step->partner, NO_STATEMENT, NULL);
    return step->target != 0 || step->given_options == 0 || fail(draft, line, LOCAL_TIMEOUT, NULL);
}

/* A lock whose `unlock` follows an `if` may be held until the run ends, so it still counts. */
static bool check_lock(const struct draft *draft, unsigned line)
{
    const struct route_line *lines = draft->definition.lines;
    unsigned held = 0;
    for (unsigned i = 0; i < line; i++) {
        const struct route_step *lock = &lines[i].step;
        if (lock->type != STEP_LOCK ||
            (lock->partner != 0 && lines[lock->partner].condition.left.type == TERM_ABSENT))
            continue;
        if (locks_same_item(lock, &lines[line].step))
            return fail(draft, line, LOCKED_TWICE, NULL);
        held++;
    }
    return held < ROUTE_LOCKS_MAX || fail(draft, line, TOO_MANY_LOCKS, NULL);
}

static bool is_in_read_only_transaction(const struct draft *draft, const struct open_lines *open)
{
    for (unsigned i = open->count; i-- > 0;) {
        const struct route_step *opener = &draft->definition.lines[open->lines[i]].step;
        if (opener->type == STEP_BEGIN)
            return (opener->flags & STEP_READ_ONLY) != 0;
    }
    return false;
}

static bool needs_write_access(const struct route_step *step)
{
    return step->type == STEP_INSERT || step->type == STEP_UPDATE || step->type == STEP_DELETE ||
           (step->type == STEP_SELECT && (step->flags & STEP_FOR_UPDATE) != 0);
}

static bool pair_line(struct draft *draft, struct open_lines *open, unsigned line)
{
    struct route_line *lines = draft->definition.lines;
    const struct route_step *step = &lines[line].step;
    const struct route_step *statement = step_is_sql(step) ? step : &lines[line].handler;
    if (step->type == STEP_BEGIN &&
        open->transactions++ > ((step->flags & STEP_REQUIRES_NEW) ? 1u : 0u))
        return fail(draft, line, IN_TRANSACTION, NULL);
    if (needs_write_access(statement) && is_in_read_only_transaction(draft, open))
        return fail(draft, line, IN_READ_ONLY, NULL);
    if (step->type == STEP_LOCK && !check_lock(draft, line))
        return false;
    if (step->type == STEP_BEGIN || step->type == STEP_LOCK)
        open->lines[open->count++] = (uint8_t)line;
    if ((step->type == STEP_COMMIT || step->type == STEP_UNLOCK) && !close_line(draft, open, line))
        return false;
    for (unsigned i = 0; step_is_sql(statement) && i < open->count; i++) {
        struct route_step *opener = &lines[open->lines[i]].step;
        if (opener->type == STEP_BEGIN && opener->target == 0)
            opener->target = statement->target;
    }
    return true;
}

static bool pair_lines(struct draft *draft)
{
    struct route_definition *definition = &draft->definition;
    struct open_lines open = {0};
    for (unsigned line = 0; line < draft->count; line++)
        if (!pair_line(draft, &open, line))
            return false;
    while (open.count > 0) {
        unsigned last = open.lines[open.count - 1];
        const struct route_step *opener = &definition->lines[last].step;
        if (definition->line_count == ROUTE_LINES_MAX)
            return fail(draft, last, LINE_COUNT, NULL);
        definition->lines[definition->line_count].step =
            (struct route_step){.type = opener->type == STEP_BEGIN ? STEP_COMMIT : STEP_UNLOCK,
                                .name = opener->name,
                                .key = opener->key};
        if (!close_line(draft, &open, definition->line_count++))
            return false;
    }
    return true;
}

/* --- Calls and outcomes ----------------------------------------------------------------------- */

static bool check_steps(struct draft *draft)
{
    struct route outcomes = draft->id ? *route_of(draft->world, draft->id) : (struct route){0};
    for (unsigned i = 0; i < 2 * draft->count; i++) {
        const struct route_step *step = definition_step(&draft->definition, i);
        bool ends_run = step_has_trait(step->type, TRAIT_ENDS_RUN);
        if (ends_run && !route_outcome_add(&outcomes, step->name, false))
            return fail(draft, i / 2, TOO_MANY_OUTCOMES, NULL);
        if (draft->id != 0 && call_reaches(draft->world, step, draft->id)) {
            error_set(draft->error, ROUTE_CALLS_ITSELF, 0, draft->name);
            return draft_fail(draft, i / 2,
                              i % 2 ? draft->lines[i / 2].handler_offset
                                    : draft->lines[i / 2].step_offset);
        }
    }
    return true;
}

bool draft_compile(struct draft *draft)
{
    draft->definition.route = draft->id;
    if (draft->count == 0)
        return error_set(draft->error, LINE_COUNT, 3, NULL);
    return draft_parse(draft) && pair_lines(draft) && check_steps(draft);
}

bool route_preview(const struct world *world, uint32_t id, const char *source,
                   struct route_definition *definition, struct error *error)
{
    struct draft draft = {.world = world, .error = error, .id = id};
    draft.name = id ? component_at(world, id)->name : "";
    if (!draft_insert(&draft, 0, source, 0) || !draft_compile(&draft))
        return false;
    *definition = draft.definition;
    return true;
}
