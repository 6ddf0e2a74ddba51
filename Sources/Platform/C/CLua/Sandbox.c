#ifdef LOUPE_HAS_LUA

#include "Sandbox.h"

// The read-only environment in which scripts run.
//
// Scripts never get a reference to a library's table. They get an empty proxy, which forwards reads
// to that table (its target) and rejects writes:
//
//     redis ─► {}  metatable ─► __index ─► { call = …, pcall = … }
//                               __newindex ─► "Attempt to modify a readonly table"
//
// The global table is also a proxy, and its target raises an error for an undefined name. `next`,
// `rawget` and similar functions read the target, so a script notices only that writes fail.
//
// Source: the behavior of redis-server 7.0.15, whose Lua marks tables as read-only.

// Lua's pattern matcher recurses for each pattern item, so a long pattern could overflow the stack.
static const size_t PATTERN_SIZE_MAX = 8192;

/// The address of this variable is the key under which a proxy's metatable stores the target.
static char targetKey;
// The addresses of these variables are registry keys.
static char scriptGlobalsKey, libraryGlobalsKey, loadingKey, objectIDsKey, proxiesKey;

static void set_registry(lua_State *L, char *key) {
  lua_pushlightuserdata(L, key);
  lua_insert(L, -2);
  lua_rawset(L, LUA_REGISTRYINDEX);
}

static void push_registry(lua_State *L, char *key) {
  lua_pushlightuserdata(L, key);
  lua_rawget(L, LUA_REGISTRYINDEX);
}

static const char READ_ONLY_MESSAGE[] = "Attempt to modify a readonly table";

/// Rejects an assignment. The error includes the line number.
static int reject_assignment(lua_State *L) { return luaL_error(L, "%s", READ_ONLY_MESSAGE); }

/// Rejects a call that would modify the table. The error has no line number.
static int reject_call(lua_State *L) {
  lua_pushstring(L, READ_ONLY_MESSAGE);
  return lua_error(L);
}

static int reject_name(lua_State *L) {
  push_as_string(L, 2);
  return luaL_error(
      L, "Script attempted to access nonexistent global variable '%s'", lua_tostring(L, -1));
}

// MARK: - Read-only proxies

/// Pops a proxy's metatable, and makes the table below it on the stack the proxy's target.
static void set_target(lua_State *L) {
  lua_pushvalue(L, -2);
  lua_setfield(L, -2, "__index");
  lua_pushlightuserdata(L, &targetKey);
  lua_pushvalue(L, -3);
  lua_rawset(L, -3);
  lua_pop(L, 1);
}

/// Replaces the table on top of the stack with a read-only proxy for it.
static void make_proxy(lua_State *L) {
  lua_createtable(L, 0, 0);
  lua_createtable(L, 0, 3);
  lua_pushcfunction(L, reject_assignment);
  lua_setfield(L, -2, "__newindex");
  lua_pushvalue(L, -1);
  lua_setmetatable(L, -3);
  lua_pushvalue(L, -3);
  lua_insert(L, -2);
  set_target(L);
  lua_pop(L, 1);
  lua_remove(L, -2);
}

/// Pushes a proxy's target. Returns false and pushes nothing if the value is not a proxy.
static bool push_target(lua_State *L, int index) {
  if (!lua_istable(L, index) || !lua_getmetatable(L, index)) return false;
  lua_pushlightuserdata(L, &targetKey);
  lua_rawget(L, -2);
  lua_remove(L, -2);
  if (!lua_isnil(L, -1)) return true;
  lua_pop(L, 1);
  return false;
}

static void unwrap_proxy(lua_State *L, int index) {
  if (push_target(L, index)) lua_replace(L, index);
}

static int next(lua_State *L) {
  luaL_checktype(L, 1, LUA_TTABLE);
  unwrap_proxy(L, 1);
  lua_settop(L, 2);
  if (lua_next(L, 1) != 0) return 2;
  lua_pushnil(L);
  return 1;
}

static int pairs(lua_State *L) {
  luaL_checktype(L, 1, LUA_TTABLE);
  lua_pushvalue(L, lua_upvalueindex(1));
  lua_pushvalue(L, 1);
  lua_pushnil(L);
  return 3;
}

static int raw_get(lua_State *L) {
  luaL_checktype(L, 1, LUA_TTABLE);
  luaL_checkany(L, 2);
  unwrap_proxy(L, 1);
  lua_settop(L, 2);
  lua_rawget(L, 1);
  return 1;
}

static int raw_set(lua_State *L) {
  luaL_checktype(L, 1, LUA_TTABLE);
  luaL_checkany(L, 2);
  luaL_checkany(L, 3);
  if (push_target(L, 1)) return reject_call(L);
  lua_settop(L, 3);
  lua_rawset(L, 1);
  return 1;
}

static int get_metatable(lua_State *L) {
  luaL_checkany(L, 1);
  bool isReadOnly = push_target(L, 1) || lua_isstring(L, 1);
  if (lua_istable(L, -1) && isReadOnly) lua_replace(L, 1);
  if (!lua_getmetatable(L, 1)) {
    lua_pushnil(L);
  } else if (isReadOnly) {
    make_proxy(L);
  } else {
    luaL_getmetafield(L, 1, "__metatable");
  }
  return 1;
}

static int set_metatable(lua_State *L) {
  if (push_target(L, 1)) return reject_call(L);
  return lua_tocfunction(L, lua_upvalueindex(1))(L);
}

// MARK: - Replacements for standard functions

/// `pcall`. A command's error is a table, but a script that catches it expects the message.
static int protected_call(lua_State *L) {
  luaL_checkany(L, 1);
  bool succeeded = lua_pcall(L, lua_gettop(L) - 1, LUA_MULTRET, 0) == 0;
  if (machine_of(L)->isStopped) return luaL_error(L, "stopped");
  if (!succeeded && lua_istable(L, -1)) {
    lua_getfield(L, -1, "err");
    if (lua_isstring(L, -1)) {
      lua_replace(L, -2);
    } else {
      lua_pop(L, 1);
    }
  }
  lua_pushboolean(L, succeeded);
  lua_insert(L, 1);
  return lua_gettop(L);
}

/// Returns an ID to print in place of an object's address, which would differ between runs. IDs are
/// assigned in order of first use.
static unsigned object_id(lua_State *L, int index) {
  push_registry(L, &objectIDsKey);
  lua_pushvalue(L, index);
  lua_rawget(L, -2);
  unsigned number = (unsigned)lua_tointeger(L, -1);
  lua_pop(L, 1);
  if (number == 0) {
    number = machine_of(L)->objectCount += 1;
    lua_pushvalue(L, index);
    lua_pushinteger(L, (lua_Integer)number);
    lua_rawset(L, -3);
  }
  lua_pop(L, 1);
  return number;
}

void push_as_string(lua_State *L, int index) {
  switch (lua_type(L, index)) {
    case LUA_TNUMBER:
    case LUA_TSTRING:
      lua_pushvalue(L, index);
      lua_tostring(L, -1);
      break;
    case LUA_TBOOLEAN: lua_pushstring(L, lua_toboolean(L, index) ? "true" : "false"); break;
    case LUA_TNIL:
    case LUA_TNONE: lua_pushliteral(L, "nil"); break;
    case LUA_TLIGHTUSERDATA: lua_pushliteral(L, "userdata: (nil)"); break;
    default:
      lua_pushfstring(L, "%s: 0x%d", luaL_typename(L, index), (int)object_id(L, index));
  }
}

static int to_string(lua_State *L) {
  luaL_checkany(L, 1);
  if (luaL_callmeta(L, 1, "__tostring") == 0) push_as_string(L, 1);
  return 1;
}

/// Source code that is passed to the compiler with a leading space.
typedef struct {
  const char *text;
  size_t count;
  int step;
} Source;

static const char *read_source(lua_State *L, void *data, size_t *count) {
  Source *source = data;
  source->step += 1;
  *count = source->step == 1 ? 1 : source->step == 2 ? source->count : 0;
  return source->step == 1 ? " " : source->text;
}

int load_source(lua_State *L, const char *text, size_t count, const char *name) {
  if (count == 0 || text[0] != LUA_SIGNATURE[0]) return luaL_loadbuffer(L, text, count, name);
  // Lua recognizes the bytecode signature only in the first byte.
  Source source = {.text = text, .count = count};
  return lua_load(L, read_source, &source, name);
}

static int push_compiled(lua_State *L, const char *text, size_t count, const char *name) {
  if (load_source(L, text, count, name) == 0) return 1;
  lua_pushnil(L);
  lua_insert(L, -2);
  return 2;
}

static int load_string(lua_State *L) {
  size_t count;
  const char *text = luaL_checklstring(L, 1, &count);
  return push_compiled(L, text, count, luaL_optstring(L, 2, text));
}

static const char *read_piece(lua_State *L, void *hasStarted, size_t *count) {
  if (!*(bool *)hasStarted) {
    *(bool *)hasStarted = true;
    *count = 1;
    return " ";
  }
  luaL_checkstack(L, 2, "too many nested functions");
  lua_pushvalue(L, 1);
  lua_call(L, 0, 1);
  *count = 0;
  if (lua_isnil(L, -1)) return NULL;
  if (!lua_isstring(L, -1)) luaL_error(L, "reader function must return a string");
  // Keep the string on the stack, so that it is not collected before the next call.
  lua_replace(L, 3);
  return lua_tolstring(L, 3, count);
}

/// `load`. Compiles the pieces of source code that a function returns.
static int load_pieces(lua_State *L) {
  luaL_checktype(L, 1, LUA_TFUNCTION);
  const char *name = luaL_optstring(L, 2, "=(load)");
  lua_settop(L, 3);
  bool hasStarted = false;
  if (lua_load(L, read_piece, &hasStarted, name) == 0) return 1;
  lua_pushnil(L);
  lua_insert(L, -2);
  return 2;
}

/// `collectgarbage`. It cannot stop or tune the collector, which would affect the next script.
static int collect_garbage(lua_State *L) {
  static const char *const options[] = {"collect", "count", "step", "stop", "restart",
                                        "setpause", "setstepmul", NULL};
  int option = luaL_checkoption(L, 1, "collect", options);
  if (option == 0) lua_gc(L, LUA_GCCOLLECT, 0);
  double count = lua_gc(L, LUA_GCCOUNT, 0) + lua_gc(L, LUA_GCCOUNTB, 0) / 1024.0;
  if (option == 2) {
    lua_pushboolean(L, 1);
  } else {
    lua_pushnumber(L, option == 1 ? count : 0);
  }
  return 1;
}

/// Wraps a string function whose second argument is a pattern, and limits the pattern's size.
static int match_pattern(lua_State *L) {
  if (lua_type(L, 2) == LUA_TSTRING && lua_objlen(L, 2) > PATTERN_SIZE_MAX) {
    return luaL_error(L, "pattern too complex");
  }
  return lua_tocfunction(L, lua_upvalueindex(1))(L);
}

// MARK: - Random numbers

// Source: POSIX, drand48. Redis produces this sequence on every platform, and scripts rely on it.
uint64_t seed_random(int32_t seed) { return ((uint64_t)(uint32_t)seed << 16) + 0x330E; }

static double next_random(ScriptMachine *machine) {
  machine->random = (machine->random * 0x5DEECE66Du + 0xB) & 0xFFFFFFFFFFFFu;
  int32_t bits = (int32_t)(machine->random >> 17);
  return (double)(bits % INT32_MAX) / (double)INT32_MAX;
}

static int math_random(lua_State *L) {
  double fraction = next_random(machine_of(L));
  int count = lua_gettop(L);
  if (count == 0) {
    lua_pushnumber(L, fraction);
    return 1;
  }
  if (count > 2) return luaL_error(L, "wrong number of arguments");
  double lower = count == 1 ? 1 : luaL_checkint(L, 1);
  double upper = luaL_checkint(L, count);
  luaL_argcheck(L, lower <= upper, count, "interval is empty");
  double offset = fraction * (upper - lower + 1);
  lua_pushnumber(L, (double)(int64_t)offset + lower);
  return 1;
}

static int math_randomseed(lua_State *L) {
  machine_of(L)->random = seed_random(luaL_checkint(L, 1));
  return 0;
}

// MARK: - The libraries

typedef struct {
  const char *name;
  int function;
} HostFunction;

static void set_host_functions(lua_State *L, const HostFunction *functions) {
  for (; functions->name != NULL; functions += 1) {
    push_host_function(L, functions->function);
    lua_setfield(L, -2, functions->name);
  }
}

static void set_string(lua_State *L, const char *name, const char *text) {
  lua_pushstring(L, text);
  lua_setfield(L, -2, name);
}

static void set_number(lua_State *L, const char *name, double number) {
  lua_pushnumber(L, number);
  lua_setfield(L, -2, name);
}

static int do_nothing(lua_State *L) { return 0; }

static int return_false(lua_State *L) {
  lua_pushboolean(L, 0);
  return 1;
}

static int return_true(lua_State *L) {
  lua_pushboolean(L, 1);
  return 1;
}

/// `cjson.new`. All instances share one set of settings.
static int new_json(lua_State *L);

static void push_json(lua_State *L) {
  static const HostFunction functions[] = {
      {"encode", ScriptFunctionJSONEncode},
      {"decode", ScriptFunctionJSONDecode},
      {"encode_sparse_array", ScriptFunctionJSONSparseArray},
      {"encode_max_depth", ScriptFunctionJSONEncodeDepth},
      {"decode_max_depth", ScriptFunctionJSONDecodeDepth},
      {"encode_number_precision", ScriptFunctionJSONPrecision},
      {"encode_keep_buffer", ScriptFunctionJSONKeepBuffer},
      {"encode_invalid_numbers", ScriptFunctionJSONEncodeInvalid},
      {"decode_invalid_numbers", ScriptFunctionJSONDecodeInvalid},
      {NULL, 0},
  };
  lua_newtable(L);
  set_host_functions(L, functions);
  lua_pushcfunction(L, new_json);
  lua_setfield(L, -2, "new");
  lua_pushlightuserdata(L, NULL);
  lua_setfield(L, -2, "null");
  set_string(L, "_NAME", "cjson");
  set_string(L, "_VERSION", "2.1.0");
}

static int new_json(lua_State *L) {
  push_json(L);
  return 1;
}

static void push_pack(lua_State *L) {
  static const HostFunction functions[] = {
      {"pack", ScriptFunctionPack},
      {"unpack", ScriptFunctionUnpack},
      {"unpack_one", ScriptFunctionUnpackOne},
      {"unpack_limit", ScriptFunctionUnpackLimit},
      {NULL, 0},
  };
  lua_newtable(L);
  set_host_functions(L, functions);
  set_string(L, "_NAME", "cmsgpack");
  set_string(L, "_VERSION", "lua-cmsgpack 0.4.0");
}

static void push_struct(lua_State *L) {
  static const HostFunction functions[] = {
      {"pack", ScriptFunctionStructPack},
      {"unpack", ScriptFunctionStructUnpack},
      {"size", ScriptFunctionStructSize},
      {NULL, 0},
  };
  lua_newtable(L);
  set_host_functions(L, functions);
}

/// Pushes the part of the `redis` table that is also available while a library loads.
static void push_redis_base(lua_State *L) {
  static const HostFunction functions[] = {{"log", ScriptFunctionLog}, {NULL, 0}};
  lua_newtable(L);
  set_host_functions(L, functions);
  set_string(L, "REDIS_VERSION", "7.4.7");
  set_number(L, "REDIS_VERSION_NUM", 0x070407);
  set_number(L, "LOG_DEBUG", 0);
  set_number(L, "LOG_VERBOSE", 1);
  set_number(L, "LOG_NOTICE", 2);
  set_number(L, "LOG_WARNING", 3);
}

static void push_redis(lua_State *L, bool isForScripts) {
  static const HostFunction functions[] = {
      {"call", ScriptFunctionCall},
      {"pcall", ScriptFunctionProtectedCall},
      {"error_reply", ScriptFunctionErrorReply},
      {"status_reply", ScriptFunctionStatusReply},
      {"sha1hex", ScriptFunctionSHA1},
      {"setresp", ScriptFunctionSetProtocol},
      {"set_repl", ScriptFunctionSetReplication},
      {"acl_check_cmd", ScriptFunctionCheckAccess},
      {NULL, 0},
  };
  push_redis_base(L);
  set_host_functions(L, functions);
  set_number(L, "REPL_NONE", 0);
  set_number(L, "REPL_AOF", 1);
  set_number(L, "REPL_SLAVE", 2);
  set_number(L, "REPL_REPLICA", 2);
  set_number(L, "REPL_ALL", 3);
  if (!isForScripts) return;
  lua_pushcfunction(L, return_true);
  lua_setfield(L, -2, "replicate_commands");
  lua_pushcfunction(L, return_false);
  lua_setfield(L, -2, "breakpoint");
  lua_pushcfunction(L, do_nothing);
  lua_setfield(L, -2, "debug");
}

// MARK: - Globals

/// Replaces a function in the table on top of the stack with a wrapper, whose upvalue it becomes.
static void wrap(lua_State *L, const char *name, lua_CFunction function) {
  lua_getfield(L, -1, name);
  lua_pushcclosure(L, function, 1);
  lua_setfield(L, -2, name);
}

static void open_library(lua_State *L, lua_CFunction open, const char *name) {
  lua_pushcfunction(L, open);
  lua_pushstring(L, name);
  lua_call(L, 1, 0);
}

/// Pops a table, and stores a read-only proxy for it in a field of the table below. The proxy is
/// also added to the list that `reset_sandbox` clears.
static void set_read_only(lua_State *L, const char *name) {
  make_proxy(L);
  push_registry(L, &proxiesKey);
  lua_pushvalue(L, -2);
  lua_rawseti(L, -2, (int)lua_objlen(L, -2) + 1);
  lua_pop(L, 1);
  lua_setfield(L, -2, name);
}

/// Opens the libraries that scripts and library functions share, as the VM's globals.
static void open_libraries(lua_State *L) {
  static const char *const removed[] = {"dofile", "loadfile", "print", "getfenv", "setfenv",
                                        "newproxy", NULL};
  static const char *const matching[] = {"find", "match", "gmatch", "gsub", "gfind", NULL};
  static const char *const standard[] = {"string", "table", "math", "coroutine", NULL};
  static const luaL_Reg replacements[] = {
      {"next", next}, {"rawget", raw_get}, {"rawset", raw_set}, {"getmetatable", get_metatable},
      {"pcall", protected_call}, {"tostring", to_string}, {"loadstring", load_string},
      {"load", load_pieces}, {"collectgarbage", collect_garbage}, {NULL, NULL},
  };
  open_library(L, luaopen_base, "");
  open_library(L, luaopen_table, LUA_TABLIBNAME);
  open_library(L, luaopen_string, LUA_STRLIBNAME);
  open_library(L, luaopen_math, LUA_MATHLIBNAME);
  lua_pushvalue(L, LUA_GLOBALSINDEX);
  for (const char *const *name = removed; *name != NULL; name += 1) {
    lua_pushnil(L);
    lua_setfield(L, -2, *name);
  }
  luaL_register(L, NULL, replacements);
  wrap(L, "setmetatable", set_metatable);
  lua_pushcfunction(L, next);
  lua_pushcclosure(L, pairs, 1);
  lua_setfield(L, -2, "pairs");
  lua_getfield(L, -1, "math");
  lua_pushcfunction(L, math_random);
  lua_setfield(L, -2, "random");
  lua_pushcfunction(L, math_randomseed);
  lua_setfield(L, -2, "randomseed");
  lua_pop(L, 1);
  lua_getfield(L, -1, "string");
  for (const char *const *name = matching; *name != NULL; name += 1) {
    wrap(L, *name, match_pattern);
  }
  lua_pop(L, 1);
  for (const char *const *name = standard; *name != NULL; name += 1) {
    lua_getfield(L, -1, *name);
    set_read_only(L, *name);
  }
  push_json(L);
  set_read_only(L, "cjson");
  push_pack(L);
  set_read_only(L, "cmsgpack");
  push_struct(L);
  set_read_only(L, "struct");
  lua_newtable(L);
  register_bits(L);
  set_read_only(L, "bit");
  lua_pop(L, 1);
}

/// Makes the table on top of the stack raise an error when a missing key is read.
static void reject_unknown_names(lua_State *L) {
  lua_createtable(L, 0, 1);
  lua_pushcfunction(L, reject_name);
  lua_setfield(L, -2, "__index");
  lua_setmetatable(L, -2);
}

/// Creates a read-only global environment with all libraries, and stores it in the registry.
static void make_globals(lua_State *L, bool isForScripts, char *key) {
  lua_newtable(L);
  for (lua_pushnil(L); lua_next(L, LUA_GLOBALSINDEX) != 0; lua_pop(L, 1)) {
    lua_pushvalue(L, -2);
    lua_pushvalue(L, -2);
    lua_rawset(L, -5);
  }
  push_redis(L, isForScripts);
  set_read_only(L, "redis");
  reject_unknown_names(L);
  lua_pushvalue(L, -1);
  make_proxy(L);
  lua_pushvalue(L, -1);
  lua_pushliteral(L, "_G");
  lua_insert(L, -2);
  lua_rawset(L, -4);
  set_registry(L, key);
  lua_pop(L, 1);
}

void open_sandbox(lua_State *L) {
  lua_newtable(L);
  set_registry(L, &proxiesKey);
  lua_newtable(L);
  set_registry(L, &objectIDsKey);
  open_libraries(L);
  make_globals(L, true, &scriptGlobalsKey);
  make_globals(L, false, &libraryGlobalsKey);
  // The globals that a library sees while it loads.
  lua_newtable(L);
  push_redis_base(L);
  push_host_function(L, ScriptFunctionRegister);
  lua_setfield(L, -2, "register_function");
  reject_unknown_names(L);
  set_read_only(L, "redis");
  reject_unknown_names(L);
  push_registry(L, &libraryGlobalsKey);
  push_target(L, -1);
  lua_remove(L, -2);
  lua_createtable(L, 2, 0);
  lua_insert(L, -3);
  // Index 1 holds the globals for loading a library, and index 2 those for calling its functions.
  lua_rawseti(L, -3, 2);
  lua_rawseti(L, -2, 1);
  set_registry(L, &loadingKey);
}

void select_globals(lua_State *L, int32_t input) {
  if (input == ScriptInputGlobals) {
    push_registry(L, &scriptGlobalsKey);
  } else {
    push_registry(L, &loadingKey);
    lua_rawgeti(L, -1, input == ScriptInputNone ? 1 : 2);
    lua_remove(L, -2);
    push_registry(L, &libraryGlobalsKey);
    lua_getmetatable(L, -1);
    lua_pushvalue(L, -3);
    lua_insert(L, -2);
    set_target(L);
    lua_pop(L, 1);
    lua_remove(L, -2);
  }
  lua_replace(L, LUA_GLOBALSINDEX);
}

void set_input_globals(lua_State *L) {
  push_registry(L, &scriptGlobalsKey);
  push_target(L, -1);
  lua_remove(L, -2);
  lua_insert(L, -3);
  lua_pushliteral(L, "ARGV");
  lua_insert(L, -2);
  lua_rawset(L, -4);
  lua_pushliteral(L, "KEYS");
  lua_insert(L, -2);
  lua_rawset(L, -3);
  lua_pop(L, 1);
}

void reset_sandbox(lua_State *L) {
  if (machine_of(L)->objectCount > 0) {
    machine_of(L)->objectCount = 0;
    lua_newtable(L);
    set_registry(L, &objectIDsKey);
  }
  // `table.insert` bypasses `__newindex`, so a script may have written to the proxies.
  push_registry(L, &proxiesKey);
  int count = (int)lua_objlen(L, -1);
  for (int index = 1; index <= count; index += 1) {
    lua_rawgeti(L, -1, index);
    while (true) {
      lua_pushnil(L);
      if (lua_next(L, -2) == 0) break;
      lua_pop(L, 1);
      lua_pushnil(L);
      lua_rawset(L, -3);
    }
    lua_pop(L, 1);
  }
  lua_pop(L, 1);
}

#endif
