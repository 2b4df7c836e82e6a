/*
 * Registers the Lua engine with the simulator before main runs, in every program that links the
 * lab. CMakeLists.txt makes the linker keep this file.
 */
#include "lab/lua/engine.h"

__attribute__((constructor)) void lua_engine_start(void);

void lua_engine_start(void)
{
    script_engine_set(&lua_script_engine);
}
