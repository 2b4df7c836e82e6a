/* Lua 5.1 for the scripts of EVAL.  This folder uses only sim/redis/script_engine.h, Lua and the C
 * library. */
#ifndef LAB_LUA_ENGINE_H
#define LAB_LUA_ENGINE_H

#include "sim/redis/script_engine.h"

/* Any thread may call it; calls take turns. */
extern const struct script_engine lua_script_engine;

#endif
