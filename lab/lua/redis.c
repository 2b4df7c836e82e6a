/* Implements the `redis` table that Redis 7.0 gives to scripts, and its version of math.random. */
#include "lab/lua/call.h"

#include <math.h>
#include <string.h>

/* This exceeds every limit, so charging it aborts a script that the server has killed. */
#define ABORT_STEPS ((uint64_t)1 << 62)

enum {
    STEPS_PER_COMMAND = 50,
    INLINE_COMMAND_ARGUMENTS = 32,
    LOG_WARNING_LEVEL = 3,
    REPL_ALL = SCRIPT_REPL_AOF | SCRIPT_REPL_REPLICA
};

static int raise_error(lua_State *lua, const char *text)
{
    script_push_error(lua, text);
    return lua_error(lua);
}

/* Converts numeric arguments to strings at full precision. Returns an error message if the
 * arguments are invalid, or NULL. */
static const char *stringify_command_arguments(lua_State *lua)
{
    if (!lua_gettop(lua))
        return "ERR Please specify at least one argument for this redis lib call";
    for (int i = lua_gettop(lua); i > 0; i--) {
        if (lua_type(lua, i) == LUA_TNUMBER) {
            char digits[32];
            snprintf(digits, sizeof digits, "%.17g", lua_tonumber(lua, i));
            lua_pushstring(lua, digits);
            lua_replace(lua, i);
        } else if (!lua_isstring(lua, i)) {
            return "ERR Lua redis lib command arguments must be strings or integers";
        }
    }
    return NULL;
}

static struct script_bytes argument_at(lua_State *lua, int index)
{
    size_t length = 0;
    const char *at = lua_tolstring(lua, index, &length);
    script_charge_steps(length / 8);
    return (struct script_bytes){at ? at : "", (uint32_t)length};
}

/* Runs a command and pushes its reply. Returns true if the reply is an error. */
static bool run_command(lua_State *lua)
{
    const char *error_text = stringify_command_arguments(lua);
    if (error_text) {
        script_push_error(lua, error_text);
        return true;
    }
    const struct script_call *call = script_call();
    int count = lua_gettop(lua);
    struct script_bytes inline_arguments[INLINE_COMMAND_ARGUMENTS],
        *arguments = count <= INLINE_COMMAND_ARGUMENTS
                         ? inline_arguments
                         : lua_newuserdata(lua, (size_t)count * sizeof *arguments);
    for (int i = 0; i < count; i++)
        arguments[i] = argument_at(lua, i + 1);
    script_charge_steps(STEPS_PER_COMMAND + 10 * (uint64_t)count);
    struct script_bytes reply =
        call->host->call(call->host->user, arguments, (uint32_t)count, call->protocol);
    script_charge_steps(reply.at ? reply.bytes / 4 : ABORT_STEPS);
    lua_settop(lua, 0);
    script_push_reply(lua, reply);
    return reply.bytes && reply.at[0] == '-';
}

static int call_or_raise(lua_State *lua)
{
    return run_command(lua) ? lua_error(lua) : 1;
}

static int call_protected(lua_State *lua)
{
    run_command(lua);
    return 1;
}

/* The simulated server has no ACL users, so every known command is allowed. */
static int acl_check_cmd(lua_State *lua)
{
    const char *error_text = stringify_command_arguments(lua);
    if (error_text)
        return raise_error(lua, error_text);
    const struct script_host *host = script_call()->host;
    struct script_bytes arguments[] = {{"COMMAND", 7}, {"INFO", 4}, argument_at(lua, 1)};
    script_charge_steps(STEPS_PER_COMMAND);
    const struct script_bytes reply = host->call(host->user, arguments, 3, 2);
    script_charge_steps(reply.at ? 0 : ABORT_STEPS);
    script_push_reply(lua, reply);
    if (lua_istable(lua, -1))
        lua_rawgeti(lua, -1, 1);
    if (lua_isboolean(lua, -1))
        return raise_error(lua, "ERR Invalid command passed to redis.acl_check_cmd()");
    lua_pushboolean(lua, true);
    return 1;
}

static int sha1hex(lua_State *lua)
{
    if (lua_gettop(lua) != 1)
        return raise_error(lua, "ERR wrong number of arguments");
    char hex[SHA1_HEX_BYTES + 1];
    struct script_bytes text = argument_at(lua, 1);
    script_charge_steps(text.bytes);
    script_call()->host->sha1(text.at, text.bytes, hex);
    lua_pushstring(lua, hex);
    return 1;
}

static bool has_one_string(lua_State *lua)
{
    if (lua_gettop(lua) == 1 && lua_type(lua, 1) == LUA_TSTRING)
        return true;
    script_push_error(lua, "ERR wrong number or type of arguments");
    return false;
}

static int error_reply(lua_State *lua)
{
    if (has_one_string(lua))
        script_push_error(lua, lua_tostring(lua, 1) + (*lua_tostring(lua, 1) == '-'));
    return 1;
}

static int status_reply(lua_State *lua)
{
    if (has_one_string(lua)) {
        lua_newtable(lua);
        lua_insert(lua, 1);
        lua_setfield(lua, 1, "ok");
    }
    return 1;
}

static int log_line(lua_State *lua)
{
    int count = lua_gettop(lua);
    int64_t level = script_to_integer(lua_tonumber(lua, 1));
    if (count < 2)
        return raise_error(lua, "ERR redis.log() requires two arguments or more.");
    if (!lua_isnumber(lua, 1))
        return raise_error(lua, "ERR First argument must be a number (log level).");
    if (level < 0 || level > LOG_WARNING_LEVEL)
        return raise_error(lua, "ERR Invalid debug level.");
    luaL_Buffer line;
    luaL_buffinit(lua, &line);
    for (int i = 2; i <= count; i++) {
        if (i > 2 && lua_isstring(lua, i))
            luaL_addchar(&line, ' ');
        struct script_bytes argument = argument_at(lua, i);
        luaL_addlstring(&line, argument.at, argument.bytes);
    }
    luaL_pushresult(&line);
    script_charge_steps(STEPS_PER_COMMAND);
    script_call()->host->log(script_call()->host->user, (int)level, argument_at(lua, -1));
    return 0;
}

static int setresp(lua_State *lua)
{
    int64_t protocol = script_to_integer(lua_tonumber(lua, 1));
    if (lua_gettop(lua) != 1)
        return raise_error(lua, "ERR redis.setresp() requires one argument.");
    if (protocol != 2 && protocol != 3)
        return raise_error(lua, "ERR RESP version must be 2 or 3.");
    script_call()->protocol = (int)protocol;
    return 0;
}

static int set_repl(lua_State *lua)
{
    int64_t repl = script_to_integer(lua_tonumber(lua, 1));
    if (lua_gettop(lua) != 1)
        return raise_error(lua, "ERR redis.set_repl() requires two arguments.");
    if (repl < 0 || repl > REPL_ALL)
        return raise_error(
            lua,
            "ERR Invalid replication flags. Use REPL_AOF, REPL_REPLICA, REPL_ALL or REPL_NONE.");
    script_call()->host->set_repl(script_call()->host->user, (unsigned)repl);
    return 0;
}

/* Redis 7.0 always replicates a script's commands. */
static int replicate_commands(lua_State *lua)
{
    lua_pushboolean(lua, true);
    return 1;
}

/* This function and `debug` behave as they do in Redis when no debugger is attached. */
static int breakpoint(lua_State *lua)
{
    lua_pushboolean(lua, false);
    return 1;
}

static int debug(lua_State *)
{
    return 0;
}

/* math.random uses POSIX's lrand48, which Redis 7.0 seeds once at startup. The job stores the
 * state XORed with that seed, so 0 represents a freshly started server. */
#define INITIAL_RANDOM_STATE UINT64_C(0x1234abcd330e)

static int random_number(lua_State *lua)
{
    uint64_t *stored_state = &script_call()->job->random;
    uint64_t state = ((*stored_state ^ INITIAL_RANDOM_STATE) * UINT64_C(0x5deece66d) + 11) &
                     ((UINT64_C(1) << 48) - 1);
    *stored_state = state ^ INITIAL_RANDOM_STATE;
    double value = (double)((state >> 17) % INT32_MAX) / INT32_MAX;
    int count = lua_gettop(lua);
    if (count > 2)
        return luaL_error(lua, "wrong number of arguments");
    if (count) {
        double low = count == 2 ? luaL_checkint(lua, 1) : 1, high = luaL_checkint(lua, count);
        luaL_argcheck(lua, low <= high, count, "interval is empty");
        value = floor(value * (high - low + 1)) + low;
    }
    lua_pushnumber(lua, value);
    return 1;
}

static int random_seed(lua_State *lua)
{
    uint64_t seed = (uint32_t)script_to_integer(luaL_checknumber(lua, 1));
    script_call()->job->random = (seed << 16 | 0x330e) ^ INITIAL_RANDOM_STATE;
    return 0;
}

void script_open_redis(lua_State *lua)
{
    static const luaL_Reg functions[] = {
        {"call", call_or_raise},
        {"pcall", call_protected},
        {"log", log_line},
        {"setresp", setresp},
        {"sha1hex", sha1hex},
        {"error_reply", error_reply},
        {"status_reply", status_reply},
        {"set_repl", set_repl},
        {"acl_check_cmd", acl_check_cmd},
        {"breakpoint", breakpoint},
        {"debug", debug},
        {"replicate_commands", replicate_commands},
        {NULL, NULL},
    };
    static const luaL_Reg math_functions[] = {
        {"random", random_number}, {"randomseed", random_seed}, {NULL, NULL}};
    static const struct {
        const char *name;
        int value;
    } constants[] = {
        {"LOG_DEBUG", 0},
        {"LOG_VERBOSE", 1},
        {"LOG_NOTICE", 2},
        {"LOG_WARNING", LOG_WARNING_LEVEL},
        {"REPL_NONE", 0},
        {"REPL_AOF", SCRIPT_REPL_AOF},
        {"REPL_SLAVE", SCRIPT_REPL_REPLICA},
        {"REPL_REPLICA", SCRIPT_REPL_REPLICA},
        {"REPL_ALL", REPL_ALL},
        {"REDIS_VERSION_NUM", 0x07000f},
    };
    luaL_register(lua, "redis", functions);
    for (size_t i = 0; i < sizeof constants / sizeof *constants; i++) {
        lua_pushinteger(lua, constants[i].value);
        lua_setfield(lua, -2, constants[i].name);
    }
    lua_pushliteral(lua, "7.0.15");
    lua_setfield(lua, -2, "REDIS_VERSION");
    luaL_register(lua, "math", math_functions);
    lua_pop(lua, 2);
}
