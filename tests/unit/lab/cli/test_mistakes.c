/*
 * Tests the error messages for Java and SQL syntax in a route, the warnings about routes, `&&` and
 * forward references.
 */
/* Tier: ci, costly. */
#include "tests/unit/fixtures/command_line.h"

#define SYSTEM                                                                                     \
    "machine m\nadd postgres pg on m\nadd mysql my on m\nadd store kv on m\n"                      \
    "add table seats on pg rows=4 value=9\nadd table sales on pg\nadd table audit on my\n"         \
    "add server web on m\n"
#define ROUTE(steps)     "route book\n  s = select seats 2\n  " steps "\n"
#define TRAFFIC          "add client fans on m to=web route=book rate=10/s count=3\n"
#define ROW_COUNT(table) (sizeof(table) / sizeof *(table))

/* Runs SYSTEM followed by `marked` without its ^, and stores the position of that mark in
 * `position`. */
static int run_marked(const char *arguments, const char *marked, char position[32])
{
    char path[64];
    unsigned line = 9, column = 1;
    snprintf(path, sizeof path, "%s/w.lab", folder);
    FILE *file = fopen(path, "w");
    assert_non_null(file);
    fputs(SYSTEM, file);
    for (const char *c = marked; *c; c++) {
        if (*c == '^') {
            snprintf(position, 32, "w.lab:%u:%u: ", line, column);
            continue;
        }
        fputc(*c, file);
        line += *c == '\n';
        column = *c == '\n' ? 1 : column + 1;
    }
    fclose(file);
    return sh("cd $T && $O %s w.lab 2>&1 >/dev/null", arguments);
}

static void assert_message(const char *arguments, int status, const char *marked,
                           const char *expected)
{
    char position[32] = "";
    if (run_marked(arguments, marked, position) != status || !strstr(output, expected) ||
        strncmp(output, position, strlen(position)) != 0 || strstr(output + 1, "\nw.lab:9") ||
        strstr(output + 1, "\nw.lab:1"))
        fail_msg("%s\nexpected only %s...%s in:\n%s", marked, position, expected, output);
}

/* Each row has the input, a part of the English message and a part of the Korean message. */
static const char *const errors[][3] = {
    {ROUTE("^@Transactional(readOnly = true)"), "`begin`", "`begin` 형식"},
    {ROUTE("^START TRANSACTION"), "`begin`", "`begin` 형식"},
    {ROUTE("^@Cacheable"), "no annotations", "애너테이션"},
    {ROUTE("if s < 1 ^ROLLBACK"), "`throw NAME`", "롤백"},
    {ROUTE("^synchronized(this) {"), "`lock ITEM`", "`lock ITEM` 형식"},
    {ROUTE("^try {"), "catch ERROR", "구문이 없습니다"},
    {ROUTE("^Thread.sleep(10)"), "`sleep DURATION`", "구문이 없습니다"},
    {ROUTE("left = ^DECR kv seats"), "by=-1", "by=-1` 형식"},
    {ROUTE("^long left = s"), "remove `long`", "타입"},
    {ROUTE("^s++"), "whole assignment", "대입식"},
    {ROUTE("^s -= 2"), "whole assignment", "대입식"},
    {ROUTE("update seats 2 ^+= 3"), "= value", "대입식"},
    {ROUTE("^-- take a seat"), "only `#`", "주석"},
    {ROUTE("insert sales id ^//sell"), "only `#`", "주석"},
    {ROUTE("if s > 0 ^{"), "no braces", "중괄호"},
    {ROUTE("if ^(s > 0) return"), "no parentheses", "괄호"},
    {ROUTE("^if(s > 0) return"), "no parentheses", "괄호"},
    {ROUTE("if s > ^0\n    return"), "on one line", "한 줄에"},
    {ROUTE("if s != ^NULL return"), "`nil`", "`nil` 형식"},
    {ROUTE("update seats 2 = ^null"), "`nil`", "`nil` 형식"},
    {ROUTE("if s ^= 3 return"), "write `==`", "비교 연산자"},
    {ROUTE("delete seats 2 where value ^<> s"), "write `!=`", "비교 연산자"},
    {ROUTE("t = s ^<< 22"), "are +, -, *, / and %", "산술 연산자"},
    {ROUTE("s ^*= 2"), "`n = n * 2`", "`n = n * 2` 형식"},
    {ROUTE("t = s * 2 ^+ 1"), "earlier line", "앞 줄"},
    {ROUTE("if s ^% 2 == 0 return"), "earlier line", "앞 줄"},
    {ROUTE("t = ^System.currentTimeMillis()"), "`now`", "`now` 형식"},
    {ROUTE("update seats 2 = ^NOW()"), "`now`", "`now` 형식"},
    {ROUTE("t = s / ^0"), "division by zero", "0으로"},
    {ROUTE("incr kv visits by=^-s"), "`m = 0 - s`", "`m = 0 - s`처럼"},
    {ROUTE("t = s ^— 2"), "minus sign", "빼기 기호"},
    {ROUTE("insert sales s ^+ 1"), "earlier line", "앞 줄"},
    {ROUTE("set kv state = ^'sold'"), "no strings", "문자열"},
    {ROUTE("throw ^new IllegalStateException()"), "name of an outcome", "결과의 이름"},
    {ROUTE("return ^404"), "status code", "상태 코드"},
    {ROUTE("update seats 2 = ^remaining - 1"), "write `value`", "컬럼"},
    {ROUTE("insert ^into sales values (1)"), "`insert TABLE [KEY]", "SQL 문법"},
    {ROUTE("^DELETE FROM sales"), "`delete TABLE KEY", "SQL 문법"},
    {ROUTE("update seats ^set value = 1"), "`update TABLE KEY = VALUE", "SQL 문법"},
    {ROUTE("t = ^SELECT id, value FROM seats"), "`select TABLE KEY`", "컬럼"},
    {ROUTE("select seats 2 ^FOR UPDATE"), "lowercase", "소문자"},
    {ROUTE("t = get ^visits"), "`get REDIS ITEM`", "Redis의 이름"},
    {ROUTE("set kv visits ^5 EX 60"), "ttl=", "redis-cli 문법"},
    {ROUTE("select seats 2 ^3"), "[skip locked]]\n", "[skip locked]]\n"},
    {ROUTE("call ^late") "run 1s\nadd server late on m", "add it first", "먼저 add"},
    {ROUTE("call late") "add server late on m ^treads=3", "treads", "treads"},
    {"route book() ^{\n  work 1ms\n}", "no braces", "중괄호"},
    {"route book\n^begin", "must be indented", "들여 써야"},
    {ROUTE("work 1ms") "^unlock seat", "must be indented", "들여 써야"},
    {"route ^book\nset kv a = 1", "has no steps", "단계가 없습니다"},
    {"route book ^'work 1ms'", "double quotes", "큰따옴표"},
    {"set web maxThreads=2 ^// two", "use #", "주석"},
    {ROUTE("work 1ms") "add client c on m to=web route=^/book", "the slash", "슬래시"},
    {"add pgbouncer b on m to=pg\nadd table t on ^b", "on DATABASE to=b", "전달하기만"},
    {"variant a\nvariant b\n^a,b: kill web", "several variants", "하나만"},
    {"kill web ^&&", "each side", "양쪽"},
    {"variant a kill web && kill ^wbe", "`web`", "`web`인가요"},
    {"at 1s kill web && ^strat web", "`start`", "`start`인가요"},
};

static void errors_name_the_cause_and_its_position(void **)
{
    for (size_t i = 0; i < ROW_COUNT(errors); i++) {
        assert_message("run --quiet", 2, errors[i][0], errors[i][1]);
        assert_message("run --quiet --lang ko", 2, errors[i][0], errors[i][2]);
    }
}

static const char *const warnings[][3] = {
    {ROUTE("if s > 0 insert sales\n    ^work 1ms\n    work 2ms") TRAFFIC, "`if` above", "블록"},
    {ROUTE("l = select seats limit 2\n  for k in l select seats k\n\n   ^work 1ms") TRAFFIC,
     "`for` above", "블록"},
    {"^" ROUTE("work 1ms"), "nothing runs", "실행하는 곳"},
    {ROUTE("work 1ms; ^if s > 0 return s") TRAFFIC, "outcome named s", "반환하지 않고"},
    {ROUTE("^select seats 0\n  update seats 0 = 1") TRAFFIC, "start at 1", "1부터"},
    {"^long-transaction pg seats op=update\n", "start at 1", "1부터"},
    {ROUTE("^lock row:key in kv\n  incr kv row:key") TRAFFIC, "lock and a key", "락과 키"},
    {"tell kv SET row 7\n" ROUTE("^lock row in kv") TRAFFIC, "lock and a key", "락과 키"},
    {ROUTE("begin\n  insert sales\n  ^insert audit\n  insert audit") TRAFFIC, "on my autocommit",
     "자동 커밋"},
    {ROUTE("work 1ms") TRAFFIC "^edit book add \"return s\"\nedit book remove work\n",
     "outcome named s", "반환하지 않고"},
};

static void a_likely_mistake_runs_with_one_warning(void **)
{
    for (size_t i = 0; i < ROW_COUNT(warnings); i++) {
        assert_message("check", 0, warnings[i][0], warnings[i][1]);
        assert_message("run --quiet --lang ko", 0, warnings[i][0], warnings[i][2]);
    }
}

/* These run without a message, and their `expect` lines pass. */
static const char *const accepted[] = {
    ROUTE("if s > 0 work 1ms\n    if s > 0 work 2ms") TRAFFIC,
    ROUTE("insert sales 0 catch error\n  select sales 0\n  select seats limit 1 offset 0") TRAFFIC,
    ROUTE("lock row in kv\n  incr kv row:key\n  lock total\n  incr kv total") TRAFFIC,
    ROUTE("begin\n  insert sales\n  begin requires-new\n  insert audit\n  commit\n  commit\n"
          "  insert audit") TRAFFIC,
    ROUTE("work 1ms") "variant a\nvariant b set web maxThreads=3 && set web route=book\n",
    ROUTE("work 1ms") "at 1s set web route=book\n",
    "kill web && kill kv && run 1s && expect web.up == 0 && expect kv.up == 0",
    "at 2s kill web && kill kv && at 4s start kv\nrun 1s\nexpect kv.up == 1\n"
    "run 2s\nexpect kv.up == 0\nexpect web.up == 0\nrun 2s\nexpect kv.up == 1",
    "variant a kill web && kill kv\nvariant b\nb: kill my && kill pg\nrun 1s\n"
    "expect a:kv.up == 0\nexpect b:kv.up == 1\nexpect a:pg.up == 1\nexpect b:pg.up == 0",
    ROUTE("call bank catch declined return poor\n  insert later") TRAFFIC
    "machine far\nroute pay \"throw declined\"\nadd server bank on far route=pay\n"
    "add table later on pg\nrun 3s\nexpect book.poor == 3",
    "route book \"call bank\"\nroute back \"call own inner\"\nroute inner \"insert sales\"\n"
    "add server own on m route=book stack=tomcat\nadd server bank on m route=back stack=tomcat\n"
    "add client c on m to=own rate=5/s count=2\nrun 3s\nexpect sales.rows == 2",
};

static void correct_worlds_run_without_a_message(void **)
{
    for (size_t i = 0; i < ROW_COUNT(accepted); i++)
        if (run_marked("run --quiet", accepted[i], (char[32]){0}) != 0 || output[0] != 0)
            fail_msg("%s\n%s", accepted[i], output);
}

int main(void)
{
    const struct CMUnitTest tests[] = {
        cmocka_unit_test(errors_name_the_cause_and_its_position),
        cmocka_unit_test(a_likely_mistake_runs_with_one_warning),
        cmocka_unit_test(correct_worlds_run_without_a_message),
    };
    return cmocka_run_group_tests(tests, folder_make, folder_remove);
}
