/*
 * Tests the Lua interpreter behind EVAL without a Redis server. The expected replies are those of
 * redis-server 7.0.15, except at the lab's own limits.
 */
/* Tier: ci, lua. */
#include <pthread.h>
#include <setjmp.h>
#include <stdarg.h>
#include <stddef.h>
#include <stdint.h>
#include <stdio.h>
#include <string.h>

#include <cmocka.h>

#include "lab/lua/engine.h"

#define AT_LINE_1 " script: SHA, on @user_script:1.\r\n"

/* A fake Redis that replies to every command with its last argument. */
static struct script_bytes echo_last_argument(void *, const struct script_bytes *argv,
                                              uint32_t count, int)
{
    return argv[count - 1];
}

struct result {
    char reply[1024];
    struct script_job job;
    enum script_outcome status;
};

static void store_reply(void *user, const char *data, uint32_t length)
{
    struct result *result = user;
    snprintf(result->reply, sizeof result->reply, "%.*s", (int)length, data);
}

static struct result run_script_with(const char *text, int protocol, uint64_t instruction_limit,
                                     uint64_t random_state)
{
    static const struct script_bytes argv[] = {{"key", 3}, {"a", 1}, {"b", 1}};
    struct result result = {.job = {.text = {text, (uint32_t)strlen(text)},
                                    .sha = "SHA",
                                    .args = argv,
                                    .key_count = 1,
                                    .arg_count = 2,
                                    .protocol = protocol,
                                    .instruction_limit = instruction_limit,
                                    .random = random_state}};
    struct script_host host = {
        .user = &result, .call = echo_last_argument, .sha1 = sha1_hex, .reply = store_reply};
    result.status = script_engine()->run(&result.job, &host);
    return result;
}

static struct result run(const char *text)
{
    return run_script_with(text, 2, 50000000, 0);
}

static void assert_reply(const char *text, const char *expected)
{
    struct result result = run(text);
    assert_string_equal(result.reply, expected);
}

static void assert_fails_with(const char *text, const char *expected)
{
    struct result result = run(text);
    if (result.status != SCRIPT_FAILED || !strstr(result.reply, expected))
        fail_msg("%s: %s", text, result.reply);
}

static void lua_values_are_converted_to_replies(void **)
{
    assert_ptr_equal(script_engine(), &lua_script_engine);
    assert_reply("return {KEYS[1],#ARGV,-3.9,true,false,{ok='x\\ny'},nil,4}",
                 "*6\r\n$3\r\nkey\r\n:2\r\n:-3\r\n:1\r\n$-1\r\n+x y\r\n");
    const char *resp3_script =
        "redis.setresp(3) return {false,{double=3.5},{map={a=1}},{set={b=1}},{big_number='12'}}";
    assert_reply(resp3_script,
                 "*5\r\n:0\r\n$3\r\n3.5\r\n*2\r\n$1\r\na\r\n:1\r\n*1\r\n$1\r\nb\r\n$2\r\n12\r\n");
    struct result resp3_result = run_script_with(resp3_script, 3, 1000, 0);
    assert_string_equal(resp3_result.reply,
                        "*5\r\n#f\r\n,3.5\r\n%1\r\n$1\r\na\r\n:1\r\n~1\r\n$1\r\nb\r\n(12\r\n");
}

static void each_reply_type_survives_a_round_trip(void **)
{
    static const char *const replies[] = {"+OK\r\n",
                                          "-WRONGTYPE no\r\n",
                                          ":-7\r\n",
                                          "$3\r\na\r\n\r\n",
                                          "_\r\n",
                                          "#t\r\n",
                                          ",1.5\r\n",
                                          "*2\r\n*0\r\n:1\r\n",
                                          "%1\r\n:1\r\n~1\r\n:2\r\n",
                                          "=6\r\ntxt:hi\r\n",
                                          "(123\r\n"};
    for (size_t i = 0; i < sizeof replies / sizeof *replies; i++) {
        char text[200];
        snprintf(text, sizeof text,
                 "redis.setresp(3) return redis.pcall((([[%s]]):gsub('\\n','\\r\\n')))",
                 replies[i]);
        struct result result = run_script_with(text, 3, 10000, 0);
        assert_string_equal(result.reply, replies[i]);
    }
}

static void errors_name_script_and_line(void **)
{
    assert_reply("\nredis.call('-OOM full\\r\\n')",
                 "-OOM full script: SHA, on @user_script:2.\r\n");
    assert_reply("error('x')", "-ERR user_script:1: x" AT_LINE_1);
    assert_reply("return select(2,pcall(redis.call,'-OOM full\\r\\n'))", "$8\r\nOOM full\r\n");
    assert_reply("return 1+",
                 "-ERR Error compiling script (new function): user_script:1: unexpected "
                 "symbol near '<eof>'\r\n");
    assert_reply("return os", "-ERR user_script:1: Script attempted to access nonexistent global "
                              "variable 'os'" AT_LINE_1);
    assert_reply("return loadstring(string.dump(function() end))", "$-1\r\n");
    assert_fails_with("\033Lua", "unexpected symbol near 'char(27)'");
    static const char *const writes[] = {"a=1",
                                         "redis=1",
                                         "redis.call=1",
                                         "rawset(_G,'a',1)",
                                         "setmetatable(_G,{})",
                                         "getmetatable(_G).__index={}",
                                         "getmetatable('').__index.x=1"};
    for (size_t i = 0; i < sizeof writes / sizeof *writes; i++)
        assert_fails_with(writes[i], "Attempt to modify a readonly table");
}

static void libraries_return_the_same_bytes_as_redis(void **)
{
    assert_reply("return cmsgpack.pack(127,128,-33,{1,'x'},{a=true})",
                 "$13\r\n\x7f\xcc\x80\xd0\xdf\x92\x01\xa1x\x81\xa1"
                 "a\xc3\r\n");
    assert_reply("local t={'b','C','a'} table.sort(t) return table.concat(t)", "$3\r\nCab\r\n");
    assert_reply("return {cmsgpack.unpack_one('\\1\\2\\3',1)}", "*2\r\n:2\r\n:2\r\n");
    assert_reply("return {struct.unpack('dLc0',struct.pack('dLc0',2,3,'abc'))}",
                 "*3\r\n:2\r\n$3\r\nabc\r\n:20\r\n");
    assert_reply("return cjson.encode(cjson.decode('[1,null,{\"a\":2.5}]'))..bit.tohex(255,2)",
                 "$20\r\n[1,null,{\"a\":2.5}]ff\r\n");
    assert_reply("return (('f(a(b)c) THE'):gsub('%b()','<%0>'):gsub('%f[%u]%u+',string.lower))",
                 "$14\r\nf<(a(b)c)> the\r\n");
}

/* Uses random patterns and bytes. Each checksum is what redis-server returns for the same
 * script. */
static void random_input_gives_the_same_checksums_as_redis(void **)
{
    assert_reply(
        "math.randomseed(1) local P={'a','b','.','%a','%d','%S','[ab]','[^a]','[a-c]','[]]','"
        "[%d-]','*','+','-','?','(',')','()','^','$','%1','%2','%bab','%f[a]','%','[',']','%z"
        "','%.','1'} local T={'a','b','c','1',' ',']','\\0','-','\\200'} local function r(t,n) "
        "local s='' for i=1,math.random(0,n) do s=s..t[math.random(#t)] end return s end "
        "local h='' for i=1,3000 do local p,s=r(P,6),r(T,8) h=redis.sha1hex(h..cmsgpack.pack("
        "{pcall(string.find,s,p,math.random(-3,4))},{pcall(string.match,s,p)},{pcall(string.g"
        "sub,s,p,'<%1%0%%>')},{pcall(function() local o={} for a in s:gmatch(p) do o[#o+1]=a "
        "end return o end)})) end return h",
        "$40\r\n16cdebf831bd9ae268b0d2ca26667e6cf2bad2cd\r\n");
    assert_reply(
        "math.randomseed(2) local h='' for i=1,3000 do local s='' for j=1,math.random(8) do "
        "s=s..string.char(math.random(3)==1 and math.random(0,4) or math.random(128,223)) end"
        " local r={pcall(cmsgpack.unpack,s)} h=redis.sha1hex(h..(r[1] and cmsgpack.pack(r) or"
        " 'no')) end return h",
        "$40\r\nff93b763fe4a34cdcac307b27603602048020411\r\n");
    assert_reply(
        "math.randomseed(3) local "
        "F={'b','B','h','H','i','I3','i5','l','L','T','f','d','x','>','<','!','!2',' '} local"
        " h='' for i=1,2000 do local f='' for j=1,4 do f=f..F[math.random(#F)] end local "
        "s=struct.pack(f,math.random(-99999,99999),math.random()*1e12,-1,200) "
        "h=redis.sha1hex(h..s..struct.size(f)..table.concat({struct.unpack(f,s)},' ')) end "
        "return h",
        "$40\r\n40a7291286504b2dbc1c5f56f8b0927d1524e180\r\n");
}

static void the_random_sequence_continues_between_calls(void **)
{
    struct result first = run("return math.random(1000)");
    assert_string_equal(first.reply, ":397\r\n");
    struct result second = run_script_with("return math.random(1000)", 2, 1000, first.job.random);
    assert_string_equal(second.reply, ":841\r\n");
}

static void endless_scripts_stop(void **)
{
    static const char *const endless[] = {
        "while true do pcall(function() while true do end end) end",
        "local function f() while true do end end xpcall(f,f)",
        "while true do coroutine.resume(coroutine.create(function() while true do end end)) end",
        "return ('a'):rep(40):find(('a?'):rep(40)..('a'):rep(40)..'b')",
        "return (''):rep(2^31-1)",
        "table.insert({},-2^31,1)",
        "local s,t=('x'):rep(2e4),{} for i=1,500 do t[i]=s end table.sort(t)",
        "local t={} for i=1,100 do t={t,t} end return t",
        "local t={} for i=1,100 do t={t,t} end return cjson.encode(t)",
        "local t={} for i=1,100 do t={t,t,t,t} end return cmsgpack.pack(t)",
    };
    for (size_t i = 0; i < sizeof endless / sizeof *endless; i++) {
        struct result result = run_script_with(endless[i], 2, 100000, 0);
        if (result.status != SCRIPT_ENDLESS || *result.reply)
            fail_msg("%s: %s", endless[i], result.reply);
    }
    assert_int_equal(run_script_with("\n\nwhile true do end", 2, 1000, 0).job.line, 3);
}

static void oversized_and_deeply_nested_values_raise_errors(void **)
{
    assert_fails_with("return pcall(string.rep,'x',2^30)", "a script may use 64 MB");
    assert_fails_with("local s='x' while true do s=s..s end", "a script may use 64 MB");
    assert_fails_with("local function f() return 1+f() end f()", "stack overflow");
    assert_fails_with("return ('a'):rep(1e4):find(('a?'):rep(1e4))", "pattern too complex");
    assert_fails_with("return cmsgpack.unpack(('\\145'):rep(1e5))", "stack overflow");
    assert_fails_with("local t={} t[1]=t return cjson.encode(t)", "excessive nesting (1001)");
    assert_fails_with("return unpack({},-2,2^31-1)", "too many results to unpack");
    assert_int_equal(run("local t={} t[1]=t return t").status, SCRIPT_DONE);
    /* This allocates 200 MB in total. */
    assert_reply(
        "local s,t=('x'):rep(1e5),{} for i=1,2000 do t[i%7]=s:sub(i*13)..i end return t[0]:sub(-5)",
        "$5\r\nx1995\r\n");
}

static void *run_repeatedly(void *out)
{
    for (int i = 0; i < 50; i++)
        *(struct result *)out =
            run("local t,o={},tostring({})..gcinfo()..cjson.encode_max_depth() "
                "cjson.encode_max_depth(5) "
                "for i=1,20 do t[{}]=i end for _,v in pairs(t) do o=o..' '..v end return o");
    return NULL;
}

static void calls_share_no_state(void **)
{
    struct result results[3];
    pthread_t threads[2];
    run_repeatedly(&results[2]);
    for (int i = 0; i < 200; i++) { /* More scripts than the compiled cache holds. */
        char text[32], expected[32];
        snprintf(text, sizeof text, "return %d", i);
        snprintf(expected, sizeof expected, ":%d\r\n", i);
        assert_reply(text, expected);
    }
    for (int i = 0; i < 2; i++)
        assert_int_equal(pthread_create(&threads[i], NULL, run_repeatedly, &results[i]), 0);
    for (int i = 0; i < 2; i++) {
        pthread_join(threads[i], NULL);
        assert_string_equal(results[i].reply, results[2].reply);
        assert_int_equal(results[i].job.instructions, results[2].job.instructions);
    }
    assert_non_null(strstr(results[2].reply, "table: 0x00000001"));
    assert_non_null(strstr(results[2].reply, "1000 "));
}

int main(void)
{
    const struct CMUnitTest tests[] = {
        cmocka_unit_test(lua_values_are_converted_to_replies),
        cmocka_unit_test(each_reply_type_survives_a_round_trip),
        cmocka_unit_test(errors_name_script_and_line),
        cmocka_unit_test(libraries_return_the_same_bytes_as_redis),
        cmocka_unit_test(random_input_gives_the_same_checksums_as_redis),
        cmocka_unit_test(the_random_sequence_continues_between_calls),
        cmocka_unit_test(endless_scripts_stop),
        cmocka_unit_test(oversized_and_deeply_nested_values_raise_errors),
        cmocka_unit_test(calls_share_no_state),
    };
    return cmocka_run_group_tests(tests, NULL, NULL);
}
