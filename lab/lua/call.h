/* The call that is running, and the values that cross between RESP and Lua. */
#ifndef LAB_LUA_CALL_H
#define LAB_LUA_CALL_H

#include "lab/lua/libraries.h"
#include "sim/redis/script_engine.h"

struct script_call {
    struct script_job *job;
    const struct script_host *host;
    int protocol; /* of the commands that it calls: redis.setresp */
    char *answer; /* in the block; the host gets it when it is whole */
    size_t length, room;
};

struct script_call *script_call(void);
/* Adds to the answer.  It does not return when the block is full. */
void script_answer(const char *bytes, size_t length);

/* Adds the value on top to the answer, and pops it. */
void script_answer_value(lua_State *lua);
/* Adds an error: `text` has no '-' before it. */
void script_answer_error(const char *text);
/* Pushes a command's answer as Redis hands it to a script. */
void script_push_reply(lua_State *lua, struct script_bytes reply);
/* Pushes {err = "CODE text"}; a text of one word gets the code ERR. */
void script_push_error(lua_State *lua, const char *text);

#endif
