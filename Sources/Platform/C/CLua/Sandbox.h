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

/// Makes the globals that scripts see.
void open_sandbox(lua_State *L);

/// Makes one kind of globals the present one: ScriptInputGlobals, …
void choose_globals(lua_State *L, int32_t input);

/// Takes two tables from the stack: KEYS and ARGV.
void set_input_globals(lua_State *L);

/// Lets nothing of the last script be seen by the next.
void tidy_sandbox(lua_State *L);

/// Compiles a text as `luaL_loadbuffer` does, but for compiled code, which could break anything.
int load_text(lua_State *L, const char *text, size_t count, const char *name);

/// Pushes a value as text, whatever it is.
void push_text(lua_State *L, int index);

void push_host_function(lua_State *L, int function);

uint64_t seed_random(int32_t seed);

/// Opens the library `bit` on a table on top.
void register_bits(lua_State *L);

static inline ScriptMachine *machine_of(lua_State *L) {
  void *machine;
  lua_getallocf(L, &machine);
  return machine;
}

#endif
