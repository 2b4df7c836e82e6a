/*
 * Explains a race, using one template for each kind of anomaly and five rules that match a route's
 * code.
 */
#include "lab/session/race_replay/trace.h"

#include <string.h>

#include "sim/route/definition.h"

/* In the templates, {0} is the row, key or lock, and {1} is the age of a stale value. */
static const struct explanation {
    struct words shared, mark, headline, concept, advice;
} templates[ANOMALY_KIND_COUNT] = {
    [ANOMALY_LOST_UPDATE] =
        {{{"committed {0}", "커밋된 {0}"}},
         {{"× overwrites A's update", "× A의 갱신을 덮어씀"}},
         {{"B read {0} without seeing A's update, computed a new value, and overwrote that update.",
           "B는 A의 갱신이 반영되지 않은 {0} 값으로 계산한 뒤 A의 갱신을 덮어썼습니다."}},
         {{"This is a lost update.", "이를 갱신 유실(lost update)이라고 합니다."}},
         {{"Update the value atomically, or hold a lock that all servers share from the read until "
           "the commit.",
           "원자적으로 갱신하거나, 모든 서버가 공유하는 락을 읽기부터 커밋까지 유지해야 합니다."}}},
    [ANOMALY_DUPLICATED] =
        {{{"times applied", "반영 횟수"}},
         {{"× applied again", "× 중복 반영"}},
         {{"The request was retried, and both attempts took effect, so the same write was "
           "applied twice.",
           "요청을 재시도했는데 두 시도가 모두 처리되어 같은 쓰기가 두 번 반영되었습니다."}},
         {{"This write is not idempotent.", "이 쓰기에는 멱등성이 없습니다."}},
         {{"A retry is safe only if the receiver records an idempotency key together with the "
           "write.",
           "받는 쪽이 멱등성 키를 쓰기와 함께 기록해야 안전하게 재시도할 수 있습니다."}}},
    [ANOMALY_DUPLICATE_ROW] =
        {{{"rows of {0}", "{0} 행 수"}},
         {{"× inserts it again", "× 같은 키를 다시 삽입"}},
         {{"A and B both inserted {0}, and the table kept both rows.",
           "A와 B가 모두 {0} 행을 삽입했고, 테이블에 두 행이 모두 남았습니다."}},
         {{"This is a duplicate insert.", "이를 중복 삽입이라고 합니다."}},
         {{"Only a unique constraint rejects the second insert, because both requests can pass an "
           "earlier check.",
           "두 요청이 모두 사전 조회를 통과할 수 있으므로, 두 번째 삽입은 유니크 제약으로 막아야 "
           "합니다."}}},
    [ANOMALY_DUPLICATE_EVENT] = {{{"times published", "발행 횟수"}},
                                 {{"× publishes it again", "× 중복 발행"}},
                                 {{"A had already published {0}, but B published it again.",
                                   "A가 이미 발행한 {0} 메시지를 B가 다시 발행했습니다."}},
                                 {{"This is at-least-once delivery.",
                                   "이를 최소 한 번(at-least-once) 전달이라고 합니다."}},
                                 {{"The consumer must be idempotent, because a producer cannot "
                                   "always know whether its message arrived.",
                                   "프로듀서는 메시지가 도착했는지 모를 수 있으므로, "
                                   "컨슈머에 멱등성이 있어야 합니다."}}},
    [ANOMALY_STALE_READ] = {{{"{0}", "{0}"}},
                            {{"× old value", "× 이전 값"}},
                            {{"B changed {0}, but the old value was still being read {1} later.",
                              "B가 {0} 값을 변경하고 {1} 뒤에도 이전 값이 읽혔습니다."}},
                            {{"This is a stale read.",
                              "이를 오래된 값 읽기(stale read)라고 합니다."}},
                            {{"A cache keeps an old value until it is deleted or expires, and a "
                              "replica keeps it until it catches up.",
                              "캐시는 키가 삭제되거나 만료될 때까지, 레플리카는 복제를 따라잡을 "
                              "때까지 이전 값을 반환합니다."}}},
    [ANOMALY_LOCK_OVERLAP] =
        {{{"holder of {0}", "{0} 락 보유자"}},
         {{"× A has not unlocked", "× A는 아직 해제하지 않음"}},
         {{"B acquired the lock {0} while A was still running its critical section.",
           "A가 아직 임계 구역을 실행하는 동안 B가 {0} 락을 획득했습니다."}},
         {{"This is a violation of mutual exclusion.", "상호 배제가 깨진 상황입니다."}},
         {{"The database must reject writes from a previous lock holder, for example with a "
           "version check or "
           "a row lock.",
           "버전 검사나 행 락을 사용해 DB가 이전 보유자의 쓰기를 막아야 합니다."}}},
    [ANOMALY_DEADLOCK] =
        {{{"row locks", "행 락"}},
         {{"× deadlock", "× deadlock"}},
         {{"A waited for B in a cycle of lock waits, so the database rolled back A.",
           "A가 B를 기다리다 순환 대기가 생겨 DB가 A를 롤백했습니다."}},
         {{"This is a deadlock.", "이를 데드락이라고 합니다."}},
         {{"Lock rows in the same order, take an exclusive lock before reading a row to update it, "
           "and retry the victim.",
           "행을 같은 순서로 잠그고, 갱신할 행은 읽을 때부터 배타 락을 잡고, 롤백된 트랜잭션은 "
           "재시도해야 합니다."}}},
    [ANOMALY_ROW_WITHOUT_EVENT] =
        {{{"{0}", "{0}"}},
         {{"× the row has no message", "× 행은 있지만 메시지 없음"}},
         {{"A committed the row {0}, but the corresponding message is not on any broker.",
           "A가 {0} 행을 커밋했지만 브로커에는 해당 메시지가 없습니다."}},
         {{"This is the dual-write problem.", "이를 이중 쓰기(dual write) 문제라고 합니다."}},
         {{"A transactional outbox commits the message together with the row, and a relay "
           "publishes it later.",
           "트랜잭셔널 아웃박스는 메시지를 행과 함께 커밋하고, 릴레이가 나중에 발행합니다."}}},
    [ANOMALY_EVENT_WITHOUT_ROW] = {
        {{"{0}", "{0}"}},
        {{"× the message has no row", "× 메시지는 있지만 행 없음"}},
        {{"A published the message {0}, but the table has no corresponding row.",
          "A가 {0} 메시지를 발행했지만 테이블에는 해당 행이 없습니다."}},
        {{"This is the dual-write problem.", "이를 이중 쓰기(dual write) 문제라고 합니다."}},
        {{"A transactional outbox commits the message together with the row, and a relay publishes "
          "it later.",
          "트랜잭셔널 아웃박스는 메시지를 행과 함께 커밋하고, 릴레이가 나중에 발행합니다."}}}};

/* The usual advice for a deadlock would be wrong here, because the locking read is the cause. */
static const struct explanation gap_deadlock = {
    {{"row and gap locks", "행 락과 갭 락"}},
    {{"× deadlock", "× deadlock"}},
    {{"The insert of {0} waited for a lock on the gap around its key. The waits formed a cycle, so "
      "the database rolled back A.",
      "{0} 행의 삽입이 그 키가 들어갈 갭의 락을 기다리다 순환 대기가 생겨 DB가 A를 롤백했습니다."}},
    {{"This is a gap lock deadlock.", "갭 락(gap lock)으로 인한 데드락입니다."}},
    {{"Insert without locking first and catch the duplicate-key error, or use READ COMMITTED. Both "
      "need a unique key to reject duplicates.",
      "먼저 잠그지 말고 바로 삽입한 뒤 중복 키 에러를 처리하거나, READ COMMITTED를 사용해야 "
      "합니다. "
      "두 방법 모두 중복을 막으려면 유니크 키가 필요합니다."}}};
static const struct words gap_cause = {
    {"When InnoDB locks a key that has no row or is not unique, it locks the gap between the "
     "neighboring rows. Several transactions can hold that lock, and each blocks the others' "
     "inserts.",
     "행이 없거나 유니크하지 않은 키를 잠그면 InnoDB는 이웃한 행 사이의 갭을 잠급니다. 갭 락은 "
     "여러 "
     "트랜잭션이 동시에 잡을 수 있고, 서로의 삽입을 막습니다."}};

const struct words race_replay_none = {
    {"No collision has been detected so far.", "아직 감지된 충돌이 없습니다."}};
const struct words race_replay_coverage = {
    {"The lab detects lost updates, duplicate writes and messages, stale reads from a cache or "
     "replica, overlapping locks, deadlocks, and a row or message that lacks its counterpart. It "
     "does not detect other check-then-act races or write skew, so check the outcomes and the "
     "rows.",
     "갱신 유실, 중복 쓰기와 중복 메시지, 캐시나 레플리카의 오래된 값 읽기, 락 중복 획득, 데드락, "
     "행과 "
     "메시지의 불일치를 감지합니다. 그 밖의 check-then-act 경쟁 상태와 쓰기 스큐(write skew)는 "
     "감지하지 않으므로 요청의 결과와 행을 직접 확인하세요."}};

#define RACE_KINDS                                                                                 \
    (1u << ANOMALY_LOST_UPDATE | 1u << ANOMALY_DUPLICATED | 1u << ANOMALY_DUPLICATE_ROW)

/* A rule explains only the kinds of anomaly that it can cause. */
static const struct {
    unsigned kinds;
    struct words cause;
} rules[RACE_REPLAY_RULES] = {
    [RULE_LEASE_EXPIRED] = {RACE_KINDS | 1u << ANOMALY_LOCK_OVERLAP,
                            {{"The lock's lease expired during the critical section, but the "
                              "request kept running without the lock.",
                              "작업이 끝나기 전에 락의 TTL이 만료되었지만, 락을 잡았던 요청은 이를 "
                              "모른 채 계속 실행했습니다."}}},
    [RULE_UNLOCK_BEFORE_COMMIT] =
        {RACE_KINDS & ~(1u << ANOMALY_DUPLICATED),
         {{"The route unlocks before it commits, as a synchronized method does inside the "
           "@Transactional proxy, so the next request can read the old data.",
           "@Transactional 프록시 안의 synchronized 메서드처럼 커밋 전에 락을 해제하므로, 다음 "
           "요청이 이전 데이터를 읽을 수 있습니다."}}},
    [RULE_READ_BEFORE_LOCK] = {RACE_KINDS & ~(1u << ANOMALY_DUPLICATED),
                               {{"The route reads before it acquires the lock, so its value or "
                                 "snapshot can already be stale when the lock is granted.",
                                 "락을 잡기 전에 읽으므로, 락을 획득했을 때는 읽은 값이나 스냅샷이 "
                                 "이미 오래되었을 수 있습니다."}}},
    [RULE_DELETE_IN_TRANSACTION] = {1u << ANOMALY_STALE_READ,
                                    {{"The route deletes the cache key before it commits, so a "
                                      "concurrent read can cache the old row again.",
                                      "커밋 전에 캐시 키를 삭제하므로, 그 사이에 읽은 요청이 이전 "
                                      "값을 다시 캐시에 넣습니다."}}},
    [RULE_PUBLISH_IN_TRANSACTION] = {
        1u << ANOMALY_EVENT_WITHOUT_ROW | 1u << ANOMALY_DUPLICATE_EVENT,
        {{"The route publishes inside a transaction, but a rollback cannot undo the publish.",
          "트랜잭션 안에서 메시지를 발행하지만, 롤백해도 발행한 메시지는 취소되지 않습니다."}}}};

unsigned race_replay_rules(const struct route_definition *definition)
{
    unsigned matched = 0, transactions = 0;
    bool has_read = false;
    for (unsigned i = 0; i < definition->line_count; i++) {
        const struct route_step *step = &definition->lines[i].step;
        transactions += (unsigned)(step->type == STEP_BEGIN) - (step->type == STEP_COMMIT);
        has_read |= step_has_trait(step->type, TRAIT_READS);
        if (step->type == STEP_LOCK && has_read)
            matched |= 1u << RULE_READ_BEFORE_LOCK;
        if (transactions != 0)
            matched |= step->type == STEP_UNLOCK    ? 1u << RULE_UNLOCK_BEFORE_COMMIT
                       : step->type == STEP_DEL     ? 1u << RULE_DELETE_IN_TRANSACTION
                       : step->type == STEP_PUBLISH ? 1u << RULE_PUBLISH_IN_TRANSACTION
                                                    : 0;
    }
    return matched;
}

/* Returns the side's last visible row with this arrow before `end`, or NULL. */
static struct traced_row *row_before(struct race_replay_trace *trace, const struct traced_row *end,
                                     enum race_replay_side side, enum race_replay_arrow arrow)
{
    for (ptrdiff_t i = end != NULL ? end - trace->rows : (ptrdiff_t)trace->row_count; i-- > 0;)
        if (!trace->rows[i].hidden && trace->rows[i].row.side == side &&
            trace->rows[i].row.arrow == arrow)
            return &trace->rows[i];
    return NULL;
}

/* Returns the row at which the anomaly happened, or NULL if the trace does not have it. */
static struct traced_row *find_anomaly_row(struct race_replay_trace *trace)
{
    const uint32_t kind = trace->pair.kind;
    for (struct traced_row *row = trace->rows; row != trace->rows + trace->row_count; row++)
        if (!row->hidden && row->row.time_ns >= trace->pair.time_ns &&
            (kind == ANOMALY_DEADLOCK
                 ? row->row.side == RACE_REPLAY_A && row->row.tone == NOTE_FAILURE
                 : kind == ANOMALY_LOCK_OVERLAP && row->row.side == RACE_REPLAY_B &&
                       row->row.arrow == ARROW_WRITE))
            return row;
    if (kind >= ANOMALY_ROW_WITHOUT_EVENT && trace->row_count != 0) {
        /* No step is wrong by itself, so the outcome follows the last one. */
        struct traced_row *outcome =
            race_replay_append(trace, NULL, trace->rows[trace->row_count - 1].row.time_ns);
        outcome->row.side = RACE_REPLAY_A;
        return outcome;
    }
    if (kind == ANOMALY_DEADLOCK || kind == ANOMALY_LOCK_OVERLAP)
        return NULL;
    struct traced_row *a = row_before(trace, NULL, RACE_REPLAY_A, ARROW_WRITE);
    struct traced_row *b = row_before(trace, NULL, RACE_REPLAY_B, ARROW_WRITE);
    if (kind == ANOMALY_STALE_READ || b == NULL)
        return a;
    return a != NULL && a > b && anomaly_is_duplicate(kind) ? a : b;
}

static void explain_lost_update(struct race_replay_trace *trace, struct race_replay *replay,
                                const struct traced_row *overwrite, const char *item)
{
    struct traced_row *read = row_before(trace, overwrite, RACE_REPLAY_B, ARROW_READ);
    const struct traced_row *write = row_before(trace, NULL, RACE_REPLAY_A, ARROW_WRITE);
    if (read == NULL)
        return;
    /* The value was still current if A had not yet sent its write. */
    for (const struct traced_row *row = trace->rows; row < read; row++)
        read->row.is_anomaly |=
            row->row.side == RACE_REPLAY_A &&
            (row->row.arrow == ARROW_WRITE || row->row.step.type == STEP_UPDATE);
    if (read->row.is_anomaly) {
        read->row.tone = NOTE_FAILURE;
        text_printf(&TEXT(read->row.note), tr(trace->language, "%s, stale", "%s (오래된 값)"),
                    read->row.shared);
    }
    if (write != NULL && read < write && strcmp(write->row.shared, overwrite->row.shared) == 0)
        text_printf(&TEXT(replay->headline),
                    tr(trace->language,
                       "B read %s before A's %s had finished, so both requests wrote %s.",
                       "B가 %s 값을 읽었을 때 A의 %s 처리가 끝나지 않아서, 두 요청이 같은 값(%s)을 "
                       "썼습니다."),
                    item, trace->pair.redis != 0 ? "SET" : "COMMIT", write->row.shared);
}

/* Moves a row that was reported late to its time.  A run holds no lock after its lease's end. */
static void sort_rows(struct race_replay_trace *trace)
{
    for (struct traced_row *next = trace->rows; next != trace->rows + trace->row_count; next++) {
        struct traced_row late = *next, *row = next;
        for (; row != trace->rows && row[-1].row.time_ns > late.row.time_ns; row--) {
            *row = row[-1];
            if (row->run != late.run || late.bar_after == BAR_HOLDS_LOCK)
                continue;
            late.row.bars[0] = late.bar_after = BAR_RUNNING;
            row->bar_after = row->bar_after == BAR_HOLDS_LOCK ? BAR_RUNNING : row->bar_after;
            row->row.bars[0] = row->row.bars[0] == BAR_HOLDS_LOCK ? BAR_RUNNING : row->row.bars[0];
        }
        *row = late;
    }
}

/* The stale reader is a third request, which the watch does not include. */
static void append_stale_read(struct race_replay_trace *trace)
{
    struct traced_row *read = row_before(trace, NULL, RACE_REPLAY_A, ARROW_READ);
    if (trace->pair.a == trace->pair.origin.request && read != NULL) {
        read->row.is_anomaly = true;
        return;
    }
    if (trace->row_count == 0)
        return;
    struct race_replay_row *row = &race_replay_append(trace, NULL, trace->pair.time_ns)->row;
    row->side = RACE_REPLAY_BETWEEN;
    row->is_anomaly = true;
    row->tone = NOTE_FAILURE;
    text_printf(
        &TEXT(row->note),
        tr(trace->language, "× request %u reads the old value", "× 이전 값을 읽음: 요청 %u"),
        trace->pair.origin.request);
}

static bool is_in_title(const struct traced_run *run)
{
    return run->side >= 0 && run->has_effect && !run->caller;
}

/* Returns whether the side's title already names this run's process. Its first run is always
 * named. */
static bool process_is_named(const struct race_replay_trace *trace, const struct traced_run *run)
{
    bool is_first = true;
    for (const struct traced_run *earlier = trace->runs; earlier != run; earlier++) {
        if (earlier->side != run->side)
            continue;
        if ((is_first || is_in_title(earlier)) && strcmp(earlier->process, run->process) == 0)
            return true;
        is_first = false;
    }
    return false;
}

/* Returns a bit for each rule that the code of a visible run matches. */
static unsigned describe_sides(const struct race_replay_trace *trace, struct race_replay *replay)
{
    unsigned matched = 0;
    for (const struct traced_run *run = trace->runs; run != trace->runs + trace->run_count; run++) {
        matched |= run->side >= 0 ? run->rules : 0;
        /* A consumer continues its publisher's request, so the title names both processes. */
        char *names = replay->sides[run->side > 0].process;
        if (is_in_title(run) && *names && !process_is_named(trace, run))
            text_printf(&(struct text){names, NAME_BYTES, strlen(names), false}, ", %s",
                        run->process);
        if (run->side < 0 || replay->sides[run->side].title[0] != 0)
            continue;
        const bool is_retry = run->side == RACE_REPLAY_B && trace->pair.a == trace->pair.b;
        replay->is_retry |= is_retry;
        text_printf(&TEXT(replay->sides[run->side].title),
                    is_retry ? tr(trace->language, "%c: request %u again", "%c: 요청 %u 재시도")
                             : tr(trace->language, "%c: request %u", "%c: 요청 %u"),
                    'A' + run->side, run->origin.request);
        text_add(&TEXT(replay->sides[run->side].process), run->process);
    }
    return matched;
}

void race_replay_explain(struct race_replay_trace *trace, struct race_replay *replay)
{
    const struct anomaly *pair = &trace->pair;
    const enum language language = trace->language;
    const struct explanation *explanation =
        pair->is_gap_lock ? &gap_deadlock : &templates[pair->kind];
    char item[NAME_BYTES + 24], age[32];
    if (trace->label != NULL || pair->name[0] != 0)
        text_add(&TEXT(item), trace->label != NULL ? trace->label : pair->name);
    else
        text_printf(&TEXT(item), "%s:%" PRId64, trace->table, pair->key);
    value_add_screen(&TEXT(age),
                     &(struct value){.unit = UNIT_DURATION, .number = (int64_t)pair->age_ns});
    if (language == LANGUAGE_KO && strstr(age, " s") != NULL)
        memcpy(strstr(age, " s"), "초", sizeof "초");
    const char *const arguments[4] = {item, age};
    text_add_template(&TEXT(replay->shared_title), explanation->shared.in[language], arguments);
    text_add_template(&TEXT(replay->headline), explanation->headline.in[language], arguments);
    text_add(&TEXT(replay->concept), explanation->concept.in[language]);
    text_add(&TEXT(replay->advice), explanation->advice.in[language]);
    if (pair->is_gap_lock)
        text_add(&TEXT(replay->cause), gap_cause.in[language]);
    const unsigned matched = describe_sides(trace, replay);
    for (unsigned i = 0; i < RACE_REPLAY_RULES && replay->cause[0] == 0; i++)
        if ((matched >> i & 1) && (rules[i].kinds >> pair->kind & 1))
            text_add(&TEXT(replay->cause), rules[i].cause.in[language]);
    struct traced_row *anomaly_row = find_anomaly_row(trace);
    if (anomaly_row != NULL) {
        anomaly_row->row.is_anomaly = true;
        anomaly_row->row.tone = NOTE_FAILURE;
        text_add(&TEXT(anomaly_row->row.note), explanation->mark.in[language]);
    }
    if (anomaly_row != NULL && pair->kind == ANOMALY_LOST_UPDATE)
        explain_lost_update(trace, replay, anomaly_row, item);
    if (pair->kind == ANOMALY_STALE_READ)
        append_stale_read(trace);
    sort_rows(trace);
}
