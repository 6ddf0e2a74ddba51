#ifndef LOUPE_SANDBOX_H
#define LOUPE_SANDBOX_H

// Each distribution has its own folder for Lua 5.1.
#if __has_include(<lua5.1/lua.h>)
#include <lua5.1/lauxlib.h>
#include <lua5.1/lualib.h>
#elif __has_include(<lua-5.1/lua.h>)
#include <lua-5.1/lauxlib.h>
#include <lua-5.1/lualib.h>
#else
#include <lauxlib.h>
#include <lualib.h>
#endif
#if LUA_VERSION_NUM != 501
#error "Redis scripts need the headers of Lua 5.1"
#endif

#include "CLua.h"

/// Creates the global environments that scripts see.
void open_sandbox(lua_State *L);

/// Activates the global environment for a `ScriptInput…` constant.
void select_globals(lua_State *L, int32_t input);

/// Pops two tables and stores them as the globals KEYS and ARGV.
void set_input_globals(lua_State *L);

/// Clears any state that the previous script left behind.
void reset_sandbox(lua_State *L);

/// Compiles source code like `luaL_loadbuffer`, but rejects bytecode, which can corrupt memory.
int load_source(lua_State *L, const char *text, size_t count, const char *name);

/// Pushes the string form of a value of any type.
void push_as_string(lua_State *L, int index);

void push_host_function(lua_State *L, int function);

uint64_t seed_random(int32_t seed);

/// Adds the functions of the `bit` library to the table on top of the stack.
void register_bits(lua_State *L);

static inline ScriptMachine *machine_of(lua_State *L) {
  void *machine;
  lua_getallocf(L, &machine);
  return machine;
}

#endif
