/* Holds the state of the running script call, and converts values between RESP and Lua. */
#ifndef LAB_LUA_CALL_H
#define LAB_LUA_CALL_H

#include "lab/lua/libraries.h"
#include "sim/redis/script_engine.h"

struct script_call {
    struct script_job *job;
    const struct script_host *host;
    /* The RESP version of the commands that the script calls, set by redis.setresp. */
    int protocol;
    /* The reply so far. It is allocated in the Lua heap and passed to the host once complete. */
    char *reply;
    size_t reply_length, capacity;
};

struct script_call *script_call(void);
/* Appends bytes to the reply. Does not return if the Lua heap is full. */
void script_reply_append(const char *bytes, size_t length);

/* Appends the value on top of the stack to the reply, and pops it. */
void script_reply_append_value(lua_State *lua);
/* Appends an error reply. `text` has no leading '-'. */
void script_reply_append_error(const char *text);
/* Pushes a command's reply, converted to Lua values as Redis does. */
void script_push_reply(lua_State *lua, struct script_bytes reply);
/* Pushes {err = "CODE text"}. A text of one word gets the code ERR. */
void script_push_error(lua_State *lua, const char *text);

#endif
