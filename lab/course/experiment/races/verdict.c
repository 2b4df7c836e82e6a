/* Formats the verdict of an order search. See verdict.h. */
#include "lab/course/experiment/races/verdict.h"

#include <assert.h>

/* {0} is the request, {1} the line, {2} the route and {3} the error. */
static const struct {
    const char *name;
    struct words text;
} race_gap_texts[RACE_GAP_KINDS] = {
    [RACE_GAP_INCOMPLETE] = {"incomplete",
                             {{"The search stopped at its limit, so the other orders may be "
                               "unsafe. Remove the lines that touch no shared data.",
                               "탐색 한도에 걸려 나머지 순서는 검사하지 못했습니다. 공유 데이터와 "
                               "무관한 줄을 빼 보세요."}}},
    [RACE_GAP_NOT_STARTED] = {"not-started",
                              {{"Request {0} reached the route {2} in no order. Check that its "
                                "server is up and receives it.",
                                "요청 {0}가 어떤 순서에서도 {2} 라우트에 도달하지 못했습니다. "
                                "서버가 실행 중이고 요청을 받는지 확인하세요."}}},
    [RACE_GAP_ALWAYS_FAILS] =
        {"always-fails",
         {{"Request {0} succeeded in no order. It failed at line {1} of {2} ({3}).",
           "요청 {0}가 어떤 순서에서도 성공하지 못했습니다. {2} {1}번 줄에서 실패했습니다({3})."}}},
    [RACE_GAP_CALLED_ROUTE] = {"called-route",
                               {{"The called route {2} ran as one move, so its lines were not "
                                 "interleaved. Name it in the request lines to test it.",
                                 "호출된 {2} 라우트는 한 번에 실행되어 줄 사이의 경쟁을 검사하지 "
                                 "못했습니다. request 줄에 이 라우트를 지정하세요."}}},
    [RACE_GAP_CALL_TIMEOUT] = {"call-timeout",
                               {{"The call at line {1} of {2} timed out, and the search cannot see "
                                 "what the called server waited for.",
                                 "{2} {1}번 줄의 호출이 타임아웃됐고, 호출된 서버가 무엇을 "
                                 "기다렸는지는 검사하지 못했습니다."}}},
    [RACE_GAP_REPLICA_LAG] = {"replica-lag",
                              {{"Line {1} of {2} reads a replica, but the search does not vary "
                                "replication lag. A stale read may break the invariant.",
                                "{2} {1}번 줄은 레플리카를 읽지만 복제 지연은 검사하지 않았습니다. "
                                "오래된 값을 읽으면 불변 조건이 깨질 수 있습니다."}}},
    [RACE_GAP_RANDOM] = {"random",
                         {{"Line {1} of {2} uses random(), and the other draws were not tested. "
                           "Give each request a route with fixed numbers.",
                           "{2} {1}번 줄의 random()이 다른 값을 내는 경우는 검사하지 않았습니다. "
                           "요청마다 값을 고정한 라우트를 쓰세요."}}},
    [RACE_GAP_ONE_SERVER] = {"one-server",
                             {{"The lock at line {1} of {2} is local, and the load balancer chose "
                               "one server for both requests. Name two servers instead.",
                               "{2} {1}번 줄은 프로세스 내부 락인데 로드 밸런서가 두 요청을 같은 "
                               "서버로 보냈습니다. 서버 두 대를 직접 지정하세요."}}},
    [RACE_GAP_WRITE_NOT_RUN] = {"write-not-run",
                                {{"Request {0}'s write at line {1} of {2} took effect in no order. "
                                  "Check its condition, its key and the initial data.",
                                  "요청 {0}의 쓰기({2} {1}번 줄)가 어떤 순서에서도 반영되지 "
                                  "않았습니다. 조건과 키, 초기 데이터를 확인하세요."}}},
    [RACE_GAP_DIFFERENT_ROWS] = {"different-rows",
                                 {{"A and B differ in user and id, so they never competed for a "
                                   "row. To test a double click, use key, which is 1 in both.",
                                   "A와 B는 user와 id가 달라 같은 행을 두고 경쟁하지 않았습니다. "
                                   "중복 클릭을 검사하려면 둘 다 1인 key를 쓰세요."}}}};

const char *verdict_get_label(enum race_verdict verdict, enum language language)
{
    static const struct words labels[] = {[RACE_INCONCLUSIVE] = {{"inconclusive", "판단 불가"}},
                                          [RACE_UNSAFE] = {{"unsafe", "위험"}},
                                          [RACE_SAFE] = {{"safe", "안전"}}};
    return labels[verdict].in[language];
}

enum race_gap_kind verdict_find_first_gap(const struct race_scope *scope)
{
    enum race_gap_kind kind = 0;
    while (kind < RACE_GAP_KINDS && !scope->gaps[kind].is_found)
        kind++;
    return kind;
}

const char *verdict_get_gap_name(enum race_gap_kind kind)
{
    return race_gap_texts[kind].name;
}

void verdict_append_gap(struct text *to, const struct race_scope *scope, enum race_gap_kind kind,
                        enum language language)
{
    assert(kind < RACE_GAP_KINDS && scope->gaps[kind].is_found);
    const struct race_gap *gap = &scope->gaps[kind];
    TEXT_TEMPLATE(to, race_gap_texts[kind].text.in[language], gap->side ? "B" : "A",
                  GROUPED(gap->line + 1), gap->route, gap->error);
}

/* `texts` has the sentence for one line, and then the sentence for several. */
static void append_line_list(struct text *to, const struct words texts[2], uint32_t lines,
                             const char *route, enum language language)
{
    char numbers[4 * ROUTE_LINES_MAX] = "";
    struct text list = TEXT(numbers);
    if (!lines)
        return;
    for (unsigned line = 0; line < ROUTE_LINES_MAX; line++)
        if (lines >> line & 1)
            text_printf(&list, "%s%u", list.used ? ", " : "", line + 1);
    text_add(to, to->used ? " " : "");
    TEXT_TEMPLATE(to, texts[(lines & (lines - 1)) != 0].in[language], numbers, route);
}

void verdict_append_unreached_lines(struct text *to, const struct race_scope *scope,
                                    enum language language)
{
    static const struct words never_ran[] = {
        {{"Line {0} of {1} never ran with this data.",
          "이 데이터로는 {1} {0}번 줄이 한 번도 실행되지 않았습니다."}},
        {{"Lines {0} of {1} never ran with this data.",
          "이 데이터로는 {1} {0}번 줄이 한 번도 실행되지 않았습니다."}}};
    static const struct words changed_nothing[] = {
        {{"Line {0} of {1} changed no row with this data.",
          "이 데이터로는 {1} {0}번 줄이 어떤 행도 바꾸지 않았습니다."}},
        {{"Lines {0} of {1} changed no row with this data.",
          "이 데이터로는 {1} {0}번 줄이 어떤 행도 바꾸지 않았습니다."}}};
    for (int i = 0; i < scope->unreached_count; i++) {
        const struct unreached_lines *unreached = &scope->unreached[i];
        append_line_list(to, never_ran, unreached->lines, unreached->route, language);
        append_line_list(to, changed_nothing, unreached->ineffective_writes, unreached->route,
                         language);
    }
}
