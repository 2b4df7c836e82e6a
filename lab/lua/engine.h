/*
 * Provides Lua 5.1 for EVAL scripts. This folder depends only on sim/redis/script_engine.h, Lua and
 * the C library.
 */
#ifndef LAB_LUA_ENGINE_H
#define LAB_LUA_ENGINE_H

#include "sim/redis/script_engine.h"

/* Any thread may call the engine, because calls are serialized by a mutex. */
extern const struct script_engine lua_script_engine;

#endif
