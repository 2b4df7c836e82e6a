/*
 * Runs a script in a fresh Lua state and enforces its instruction, time and memory limits.
 *
 * A whole Lua state lives in one memory block. After a script is compiled, a copy of the block is
 * cached, so the next call of that script starts with a single memcpy. A limit is enforced by a
 * longjmp out of Lua, which pcall cannot catch and which leaves nothing to free.
 */
#include "lab/lua/engine.h"

#include "lab/lua/heap.h"
#include "lab/lua/call.h"

#include <setjmp.h>
#include <stdlib.h>
#include <string.h>
#include <time.h>
#ifdef __wasm__ /* The WebAssembly build has only one thread. */
#define lock_script_engine()   (void)0
#define unlock_script_engine() (void)0
#else
#include <pthread.h>
static pthread_mutex_t script_engine_mutex = PTHREAD_MUTEX_INITIALIZER;
#define lock_script_engine()   pthread_mutex_lock(&script_engine_mutex)
#define unlock_script_engine() pthread_mutex_unlock(&script_engine_mutex)
#endif

#define TEXT_OF(number) #number
#define TEXT(number)    TEXT_OF(number)

enum {
    HOOK_INTERVAL = 100,
    STEPS_PER_REPLY_APPEND = 10,
    ALLOCATED_BYTES_PER_STEP = 64,
    SNAPSHOT_COUNT = 128,
    MAX_SNAPSHOT_BYTES = 512 << 10,
    MAX_SCRIPT_CPU_SECONDS = 10
};
enum escape { LIMIT_EXCEEDED = 1, OUT_OF_MEMORY };

/* A copy of the block taken after compiling a script, followed by the script's text. */
struct image {
    char *bytes;
    size_t used, text_bytes;
    lua_State *lua;
    uint64_t last_used;
};

static struct {
    struct lua_block *block;
    struct image snapshots[SNAPSHOT_COUNT];
    uint64_t calls;
    struct script_call call;
    jmp_buf escape;
    uint64_t steps, limit;
    /* These steps count against the limit but take no simulated time, because Lua's structures
     * are smaller in WebAssembly and a run must be identical in every build. */
    uint64_t memory_steps;
    time_t second, first_cpu_second;
} machine;

struct script_call *script_call(void)
{
    return &machine.call;
}

void script_charge_steps(uint64_t steps)
{
    machine.steps += steps;
    if (machine.steps + machine.memory_steps > machine.limit)
        longjmp(machine.escape, LIMIT_EXCEEDED);
}

void script_require_memory(uint64_t bytes)
{
    if (bytes > lua_block_max_alloc(machine.block))
        longjmp(machine.escape, OUT_OF_MEMORY);
}

/* Lua's allocator. It counts steps but does not enforce their limit, because a longjmp out of
 * cjson would leak its buffers. */
static void *reallocate_script_memory(void *user, void *old, size_t old_size, size_t size)
{
    void *allocation = lua_block_resize(user, old, old_size, size);
    if (size && !allocation)
        longjmp(machine.escape, OUT_OF_MEMORY);
    machine.memory_steps += size / ALLOCATED_BYTES_PER_STEP;
    return allocation;
}

void script_reply_append(const char *bytes, size_t length)
{
    struct script_call *call = &machine.call;
    script_charge_steps(STEPS_PER_REPLY_APPEND);
    if (length >= call->capacity - call->reply_length) {
        size_t capacity = call->reply_length + call->reply_length / 2 + length + 256;
        call->reply =
            reallocate_script_memory(machine.block, call->reply, call->capacity, capacity);
        call->capacity = capacity;
    }
    memcpy(call->reply + call->reply_length, bytes, length);
    call->reply_length += length;
}

/* A single instruction can take milliseconds, for example when it compares two huge strings. A
 * limit on CPU time stops a loop of such instructions. */
static bool is_cpu_time_exceeded(void)
{
    time_t second = time(NULL);
    if (second == machine.second)
        return false;
    machine.second = second;
#ifndef __wasm__
    struct timespec cpu_time;
    if (clock_gettime(CLOCK_THREAD_CPUTIME_ID, &cpu_time) == 0)
        second = cpu_time.tv_sec;
#endif
    if (machine.first_cpu_second < 0)
        machine.first_cpu_second = second;
    return second - machine.first_cpu_second >= MAX_SCRIPT_CPU_SECONDS;
}

/* Coroutines inherit the hook. */
static void count_instructions(lua_State *lua, lua_Debug *frame)
{
    if (lua_getinfo(lua, "l", frame) && frame->currentline > 0)
        machine.call.job->line = (uint32_t)frame->currentline;
    if (is_cpu_time_exceeded())
        longjmp(machine.escape, LIMIT_EXCEEDED);
    script_charge_steps(HOOK_INTERVAL);
}

/* Lua's error handler. It builds the error reply, including the line that raised the error or
 * that called the C function which did. */
static int describe_error(lua_State *lua)
{
    if (lua_istable(lua, 1)) {
        lua_getfield(lua, 1, "err");
        if (!lua_isstring(lua, -1))
            lua_pushliteral(lua, "ERR unknown error");
    } else {
        lua_getglobal(lua, "tostring");
        lua_pushvalue(lua, 1);
        lua_call(lua, 1, 1);
        lua_pushfstring(lua, "ERR %s", lua_tostring(lua, -1));
    }
    lua_Debug frame;
    bool found = lua_getstack(lua, 1, &frame) && lua_getinfo(lua, "Sl", &frame);
    if (found && *frame.what == 'C')
        found = lua_getstack(lua, 2, &frame) && lua_getinfo(lua, "Sl", &frame);
    if (found)
        lua_pushfstring(lua, "%s script: %s, on %s:%d.", lua_tostring(lua, -1),
                        machine.call.job->sha, frame.source, frame.currentline);
    return 1;
}

/* Returns a new state with the error handler and the compiled script on its stack. On a compile
 * error, it appends an error reply and returns NULL. */
static lua_State *compile(struct script_bytes text)
{
    lua_block_clear(machine.block);
    lua_State *lua = lua_newstate(reallocate_script_memory, machine.block);
    script_open_standard(lua);
    script_open_patterns(lua);
    script_open_json(lua);
    script_open_msgpack(lua);
    script_open_struct(lua);
    script_open_redis(lua);
    script_seal_globals(lua);
    lua_pushcfunction(lua, describe_error);
    if (script_load_text(lua, text.at, text.bytes, "@user_script")) {
        script_reply_append_error(lua_pushfstring(
            lua, "ERR Error compiling script (new function): %s", lua_tostring(lua, -1)));
        return NULL;
    }
    lua_gc(lua, LUA_GCCOLLECT, 0);
    return lua;
}

static lua_State *new_state(struct script_bytes text)
{
    struct image *oldest = machine.snapshots;
    for (struct image *snapshot = machine.snapshots; snapshot < machine.snapshots + SNAPSHOT_COUNT;
         snapshot++) {
        if (snapshot->bytes && snapshot->text_bytes == text.bytes &&
            !memcmp(snapshot->bytes + snapshot->used, text.at, text.bytes)) {
            memcpy(machine.block, snapshot->bytes, snapshot->used);
            snapshot->last_used = ++machine.calls;
            return snapshot->lua;
        }
        if (snapshot->last_used < oldest->last_used)
            oldest = snapshot;
    }
    lua_State *lua = compile(text);
    size_t used = lua_block_used(machine.block);
    char *bytes = lua && used + text.bytes <= MAX_SNAPSHOT_BYTES ? malloc(used + text.bytes) : NULL;
    if (bytes) {
        memcpy(bytes, machine.block, used);
        memcpy(bytes + used, text.at, text.bytes);
        free(oldest->bytes);
        *oldest = (struct image){bytes, used, text.bytes, lua, ++machine.calls};
    }
    return lua;
}

static void set_string_array_global(lua_State *lua, const char *name,
                                    const struct script_bytes *arguments, uint32_t first,
                                    uint32_t count)
{
    lua_getfield(lua, LUA_REGISTRYINDEX, SCRIPT_GLOBALS);
    lua_createtable(lua, (int)count, 0);
    for (uint32_t i = 0; i < count; i++) {
        lua_pushlstring(lua, arguments[first + i].bytes ? arguments[first + i].at : "",
                        arguments[first + i].bytes);
        lua_rawseti(lua, -2, (int)i + 1);
    }
    lua_setfield(lua, -2, name);
    lua_pop(lua, 1);
}

static enum script_outcome execute(lua_State *lua, const struct script_job *job)
{
    set_string_array_global(lua, "KEYS", job->args, 0, job->key_count);
    set_string_array_global(lua, "ARGV", job->args, job->key_count, job->arg_count);
    machine.steps = machine.memory_steps = 0;
    machine.limit = job->instruction_limit;
    machine.second = time(NULL);
    machine.first_cpu_second = -1;
    lua_sethook(lua, count_instructions, LUA_MASKCOUNT, HOOK_INTERVAL);
    int status = lua_pcall(lua, 0, 1, 1);
    if (!status)
        script_reply_append_value(lua);
    else if (status == LUA_ERRRUN)
        script_reply_append_error(lua_tostring(lua, -1));
    else
        script_reply_append_error(lua_pushfstring(lua, "ERR Error running script %s, %s", job->sha,
                                                  lua_tostring(lua, -1)));
    machine.call.job->instructions = machine.steps;
    return status ? SCRIPT_FAILED : SCRIPT_DONE;
}

static enum script_outcome run_within_limits(bool should_execute)
{
    static const char out_of_memory_reply[] =
        "-ERR not enough memory: a script may use " TEXT(LUA_BLOCK_MB) " MB\r\n";
    const struct script_call *call = &machine.call;
    switch (setjmp(machine.escape)) {
    case LIMIT_EXCEEDED:
        call->job->instructions = machine.limit;
        return SCRIPT_ENDLESS;
    case OUT_OF_MEMORY:
        call->job->instructions = machine.limit == UINT64_MAX ? 0 : machine.steps;
        call->host->reply(call->host->user, out_of_memory_reply, sizeof out_of_memory_reply - 1);
        return SCRIPT_FAILED;
    default:
        break;
    }
    if (!machine.block)
        machine.block = lua_block_new();
    if (!machine.block)
        longjmp(machine.escape, OUT_OF_MEMORY);
    lua_State *lua =
        new_state(call->job->text.bytes ? call->job->text : (struct script_bytes){"", 0});
    enum script_outcome end = !lua             ? SCRIPT_FAILED
                              : should_execute ? execute(lua, call->job)
                                               : SCRIPT_DONE;
    if (call->reply_length)
        call->host->reply(call->host->user, call->reply, (uint32_t)call->reply_length);
    return end;
}

static enum script_outcome run_script_locked(struct script_job *job, const struct script_host *host,
                                             bool should_execute)
{
    lock_script_engine();
    machine.call = (struct script_call){.job = job, .host = host, .protocol = 2};
    machine.steps = machine.memory_steps = 0;
    machine.limit = UINT64_MAX;
    job->instructions = 0;
    job->line = 1;
    enum script_outcome end = run_within_limits(should_execute);
    unlock_script_engine();
    return end;
}

static bool check_script(struct script_job *job, const struct script_host *host)
{
    return run_script_locked(job, host, false) == SCRIPT_DONE;
}

static enum script_outcome run(struct script_job *job, const struct script_host *host)
{
    return run_script_locked(job, host, true);
}

const struct script_engine lua_script_engine = {check_script, run};
