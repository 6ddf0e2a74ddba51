#include "CLua.h"

#include <stdlib.h>
#include <string.h>

bool script_reserve(ScriptBytes *bytes, size_t count) {
  if (bytes->capacity - bytes->count >= count) return true;
  size_t capacity = bytes->capacity * 2;
  if (capacity < bytes->count + count) capacity = bytes->count + count + 256;
  uint8_t *grown = realloc(bytes->bytes, capacity);
  if (grown == NULL) {
    bytes->isTruncated = true;
    return false;
  }
  bytes->bytes = grown;
  bytes->capacity = capacity;
  return true;
}

#ifndef LOUPE_HAS_LUA

bool script_is_available(void) { return false; }
ScriptMachine *script_open(ScriptHost host) { return NULL; }
void script_close(ScriptMachine *machine) {}
int32_t script_compile(ScriptMachine *machine, const void *text, size_t count, int32_t kind) {
  return 0;
}
void script_release(ScriptMachine *machine, int32_t reference) {}
bool script_run(ScriptMachine *machine, int32_t reference, int32_t input, uint32_t seed) {
  return false;
}

#else

#include "Sandbox.h"

// The number of instructions between limit checks: about a millisecond.
static const int POLL_INTERVAL = 100000;
// The number of allocated bytes between limit checks.
static const size_t MEMORY_INTERVAL = 1 << 20;
// The estimated memory that the host needs for each byte of encoded values.
static const size_t HOST_MEMORY_FACTOR = 4;
// The nesting limits for encoded values. The JSON encoder also enforces a limit of its own.
static const int RESULT_DEPTH_MAX = 500;
static const int JSON_DEPTH_MAX = 1000;
static const int PACK_DEPTH_MAX = 16;
// An argument buffer larger than this is freed after the script.
static const size_t RETAINED_BUFFER_MAX = 1 << 20;
// The number of polls after which loading a library times out: about half a second.
static const int LOADING_POLL_COUNT_MAX = 500;

bool script_is_available(void) { return true; }

// MARK: - Encoding and decoding values

static void put(ScriptBytes *bytes, const void *start, size_t count) {
  if (!script_reserve(bytes, count)) return;
  memcpy(bytes->bytes + bytes->count, start, count);
  bytes->count += count;
}

static void put_tag(ScriptBytes *bytes, char tag) { put(bytes, &tag, 1); }

static void put_count(ScriptBytes *bytes, uint64_t count) { put(bytes, &count, sizeof count); }

static void put_number(ScriptBytes *bytes, double number) {
  put_tag(bytes, 'd');
  put(bytes, &number, sizeof number);
}

static void put_string(ScriptBytes *bytes, const char *start, size_t count) {
  put_tag(bytes, 's');
  put_count(bytes, count);
  put(bytes, start, count);
}

static void encode(ScriptMachine *machine, lua_State *L, int index, ScriptBytes *bytes, int depth);
static void stop(ScriptMachine *machine);

/// Empties a buffer before values are encoded into it.
static void begin_encoding(ScriptMachine *machine, ScriptBytes *bytes) {
  bytes->count = 0;
  machine->checkedBytes = 0;
}

/// Checks the buffer's growth against the host's memory limit. A table is encoded once for each
/// reference to it, so the encoding can be far larger than the script's own memory.
static void check_growth(ScriptMachine *machine, lua_State *L, const ScriptBytes *bytes) {
  size_t added = bytes->count - machine->checkedBytes;
  if (added < MEMORY_INTERVAL) return;
  machine->checkedBytes = bytes->count;
  if (!machine->host.checkLimits(machine->host.context, added * HOST_MEMORY_FACTOR)) stop(machine);
  if (machine->isStopped) luaL_error(L, "stopped");
}

/// Encodes a table as a list if its keys are 1 to N, and as key-value pairs otherwise.
static void encode_table(
    ScriptMachine *machine, lua_State *L, int index, ScriptBytes *bytes, int depth) {
  uint64_t count = 0;
  double greatest = 0;
  bool arePositiveIntegers = true;
  luaL_checkstack(L, 3, "nested too deeply");
  for (lua_pushnil(L); lua_next(L, index) != 0; lua_pop(L, 1)) {
    count += 1;
    if (!arePositiveIntegers) continue;
    double key = lua_type(L, -2) == LUA_TNUMBER ? lua_tonumber(L, -2) : 0;
    arePositiveIntegers = key >= 1 && key < 9007199254740992.0 && key == (double)(int64_t)key;
    if (key > greatest) greatest = key;
  }
  if (arePositiveIntegers && count > 0 && greatest == (double)count) {
    put_tag(bytes, '[');
    put_count(bytes, count);
    for (uint64_t key = 1; key <= count; key += 1) {
      lua_pushnumber(L, (lua_Number)key);
      lua_rawget(L, index);
      encode(machine, L, lua_gettop(L), bytes, depth - 1);
      lua_pop(L, 1);
    }
    return;
  }
  if (!arePositiveIntegers) greatest = 0;
  put_tag(bytes, '{');
  put_count(bytes, count);
  put(bytes, &greatest, sizeof greatest);
  for (lua_pushnil(L); lua_next(L, index) != 0; lua_pop(L, 1)) {
    int top = lua_gettop(L);
    encode(machine, L, top - 1, bytes, 0);
    encode(machine, L, top, bytes, depth - 1);
  }
}

/// Encodes the value at `index`, which must be an absolute stack index.
static void encode(ScriptMachine *machine, lua_State *L, int index, ScriptBytes *bytes, int depth) {
  if (bytes->isTruncated) luaL_error(L, "not enough memory");
  check_growth(machine, L, bytes);
  int type = lua_type(L, index);
  switch (type) {
    case LUA_TNIL: return put_tag(bytes, 'n');
    case LUA_TBOOLEAN: return put_tag(bytes, lua_toboolean(L, index) ? 't' : 'f');
    case LUA_TNUMBER: return put_number(bytes, lua_tonumber(L, index));
    case LUA_TSTRING: {
      size_t count;
      const char *start = lua_tolstring(L, index, &count);
      return put_string(bytes, start, count);
    }
    case LUA_TTABLE:
      if (depth <= 0) return put_tag(bytes, '!');
      return encode_table(machine, L, index, bytes, depth);
    case LUA_TLIGHTUSERDATA:
      if (lua_touserdata(L, index) == NULL) return put_tag(bytes, 'z');
      break;
    default: break;
  }
  int32_t reference = 0;
  if (type == LUA_TFUNCTION && machine->isLoading) {
    lua_pushvalue(L, index);
    reference = luaL_ref(L, LUA_REGISTRYINDEX);
  }
  char code = (char)type;
  put_tag(bytes, 'o');
  put_tag(bytes, code);
  put(bytes, &reference, sizeof reference);
}

static uint64_t read_count(const uint8_t *cursor) {
  uint64_t count;
  memcpy(&count, cursor, sizeof count);
  return count;
}

static int size_hint(uint64_t count) { return count < 1 << 24 ? (int)count : 1 << 24; }

/// Decodes one value and pushes it.
/// - Returns: the start of the next value.
static const uint8_t *decode(lua_State *L, const uint8_t *cursor) {
  luaL_checkstack(L, 4, "nested too deeply");
  char tag = (char)*cursor++;
  switch (tag) {
    case 't': lua_pushboolean(L, 1); return cursor;
    case 'f': lua_pushboolean(L, 0); return cursor;
    case 'z': lua_pushlightuserdata(L, NULL); return cursor;
    case 'd': {
      double number;
      memcpy(&number, cursor, sizeof number);
      lua_pushnumber(L, number);
      return cursor + 8;
    }
    case 's': {
      uint64_t count = read_count(cursor);
      lua_pushlstring(L, (const char *)cursor + 8, count);
      return cursor + 8 + count;
    }
    case '[': {
      uint64_t count = read_count(cursor);
      cursor += 8;
      lua_createtable(L, size_hint(count), 0);
      for (uint64_t index = 1; index <= count; index += 1) {
        cursor = decode(L, cursor);
        lua_rawseti(L, -2, (int)index);
      }
      return cursor;
    }
    case '{': {
      uint64_t count = read_count(cursor);
      cursor += 16;
      lua_createtable(L, 0, size_hint(count));
      for (uint64_t index = 0; index < count; index += 1) {
        cursor = decode(L, cursor);
        cursor = decode(L, cursor);
        lua_rawset(L, -3);
      }
      return cursor;
    }
    default: lua_pushnil(L); return cursor;
  }
}

// MARK: - Calls to the host

static int depth_max(int function) {
  switch (function) {
    case ScriptFunctionJSONEncode: return JSON_DEPTH_MAX;
    case ScriptFunctionPack: return PACK_DEPTH_MAX;
    case ScriptFunctionRegister: return 3;
    default: return 0;
  }
}

/// Implements every host function. An upvalue holds the `ScriptFunction…` constant.
static int host_function(lua_State *L) {
  ScriptMachine *machine = lua_touserdata(L, lua_upvalueindex(1));
  int function = (int)lua_tointeger(L, lua_upvalueindex(2));
  begin_encoding(machine, &machine->arguments);
  int count = lua_gettop(L);
  for (int index = 1; index <= count; index += 1) {
    encode(machine, L, index, &machine->arguments, depth_max(function));
  }
  if (machine->arguments.isTruncated) return luaL_error(L, "not enough memory");
  machine->results.count = 0;
  int32_t kind = machine->host.call(machine->host.context, function);
  if (machine->isStopped) {
    stop(machine);
    return luaL_error(L, "stopped");
  }
  if (machine->results.isTruncated) return luaL_error(L, "not enough memory");
  lua_settop(L, 0);
  if (kind == ScriptResultErrorMessage) luaL_where(L, 1);
  const uint8_t *cursor = machine->results.bytes;
  const uint8_t *end = cursor + machine->results.count;
  while (cursor < end) cursor = decode(L, cursor);
  if (kind == ScriptResultValues) return lua_gettop(L);
  if (kind == ScriptResultErrorMessage) lua_concat(L, 2);
  return lua_error(L);
}

void push_host_function(lua_State *L, int function) {
  lua_pushlightuserdata(L, machine_of(L));
  lua_pushinteger(L, function);
  lua_pushcclosure(L, host_function, 2);
}

static void poll(lua_State *L, lua_Debug *frame) {
  ScriptMachine *machine = machine_of(L);
  machine->pollCount += 1;
  if (machine->isLoading && machine->pollCount > LOADING_POLL_COUNT_MAX) {
    lua_pushliteral(L, "FUNCTION LOAD timeout");
    lua_error(L);
  }
  if (!machine->isStopped && !machine->host.checkLimits(machine->host.context, 0)) stop(machine);
  if (machine->isStopped) luaL_error(L, "stopped");
}

/// Makes every later instruction raise an error, so that a `pcall` cannot keep the script running.
static void stop(ScriptMachine *machine) {
  machine->isStopped = true;
  if (machine->state != NULL) {
    lua_sethook(machine->state, poll, LUA_MASKCOUNT | LUA_MASKLINE, 1);
  }
}

static void *allocate(void *context, void *block, size_t oldSize, size_t newSize) {
  ScriptMachine *machine = context;
  if (newSize == 0) {
    free(block);
    return NULL;
  }
  if (newSize > oldSize) {
    machine->allocatedBytes += newSize - oldSize;
    if (machine->allocatedBytes >= MEMORY_INTERVAL) {
      size_t allocated = machine->allocatedBytes;
      machine->allocatedBytes = 0;
      if (!machine->host.checkLimits(machine->host.context, allocated)) {
        stop(machine);
        return NULL;
      }
    }
  }
  return realloc(block, newSize);
}

// MARK: - Running

/// The error handler. It converts an error to a table with the message, source name and line.
static int describe_error(lua_State *L) {
  lua_Debug frame;
  bool hasFrame = lua_getstack(L, 1, &frame) != 0 && lua_getinfo(L, "Sl", &frame) != 0;
  // A C function has no line numbers, so report its caller's position.
  if (hasFrame && frame.what[0] == 'C') {
    hasFrame = lua_getstack(L, 2, &frame) != 0 && lua_getinfo(L, "Sl", &frame) != 0;
  }
  lua_settop(L, 1);
  if (!lua_istable(L, 1)) {
    lua_pushliteral(L, "err");
    lua_pushliteral(L, "ERR ");
    push_as_string(L, 1);
    lua_concat(L, 2);
    lua_createtable(L, 0, 3);
    lua_replace(L, 1);
    lua_rawset(L, 1);
  }
  if (hasFrame) {
    lua_pushliteral(L, "source");
    lua_pushstring(L, frame.source);
    lua_rawset(L, 1);
    lua_pushliteral(L, "line");
    lua_pushinteger(L, frame.currentline);
    lua_rawset(L, 1);
  }
  return 1;
}

typedef struct {
  ScriptMachine *machine;
  const void *text;
  size_t count;
  int32_t kind;
  int32_t reference;
  bool succeeded;
} Request;

static void compile_protected(lua_State *L, Request *request) {
  bool isLibrary = request->kind == ScriptKindLibrary;
  const char *name = isLibrary ? "@user_function" : "@user_script";
  select_globals(L, isLibrary ? ScriptInputNone : ScriptInputGlobals);
  if (load_source(L, request->text, request->count, name) != 0) {
    size_t count;
    const char *text = lua_tolstring(L, -1, &count);
    put_string(&request->machine->results, text, count);
    return;
  }
  request->reference = luaL_ref(L, LUA_REGISTRYINDEX);
}

/// Encodes a field of the error table on top of the stack, or nil if the field is missing.
static void put_field(ScriptMachine *machine, lua_State *L, const char *name) {
  lua_pushstring(L, name);
  lua_rawget(L, -2);
  if (lua_type(L, -1) == LUA_TNUMBER && name[0] != 'l') lua_tostring(L, -1);
  encode(machine, L, lua_gettop(L), &machine->results, 0);
  lua_pop(L, 1);
}

static void run_protected(lua_State *L, Request *request) {
  ScriptMachine *machine = request->machine;
  reset_sandbox(L);
  select_globals(L, request->kind);
  lua_pushcfunction(L, describe_error);
  int handler = lua_gettop(L);
  lua_rawgeti(L, LUA_REGISTRYINDEX, request->reference);
  int argumentCount = 0;
  if (request->kind != ScriptInputNone) {
    const uint8_t *next = decode(L, machine->arguments.bytes);
    decode(L, next);
    if (request->kind == ScriptInputGlobals) {
      set_input_globals(L);
    } else {
      argumentCount = 2;
    }
  }
  request->succeeded = lua_pcall(L, argumentCount, 1, handler) == 0;
  begin_encoding(machine, &machine->results);
  if (request->succeeded) {
    encode(machine, L, lua_gettop(L), &machine->results, RESULT_DEPTH_MAX);
  } else if (lua_istable(L, -1)) {
    put_field(machine, L, "err");
    put_field(machine, L, "source");
    put_field(machine, L, "line");
  } else {
    // The handler itself failed, or there was no memory for it.
    int error = lua_gettop(L);
    lua_pushliteral(L, "ERR ");
    push_as_string(L, error);
    lua_concat(L, 2);
    encode(machine, L, lua_gettop(L), &machine->results, 0);
  }
}

static int compile_step(lua_State *L) {
  compile_protected(L, lua_touserdata(L, 1));
  return 0;
}

static int run_step(lua_State *L) {
  run_protected(L, lua_touserdata(L, 1));
  return 0;
}

/// Runs `step` in protected mode. Errors caught here come from allocation or from encoding values.
static void protect(ScriptMachine *machine, lua_CFunction step, Request *request) {
  lua_State *L = machine->state;
  machine->results.count = 0;
  machine->results.isTruncated = machine->arguments.isTruncated = false;
  if (lua_cpcall(L, step, request) != 0) {
    request->succeeded = false;
    request->reference = 0;
    size_t count = 0;
    const char *text = lua_tolstring(L, -1, &count);
    machine->results.count = 0;
    machine->results.isTruncated = false;
    put_string(&machine->results, text != NULL ? text : "", text != NULL ? count : 0);
  }
  lua_settop(L, 0);
}

int32_t script_compile(ScriptMachine *machine, const void *text, size_t count, int32_t kind) {
  Request request = {.machine = machine, .text = text, .count = count, .kind = kind};
  machine->isStopped = false;
  protect(machine, compile_step, &request);
  return request.reference;
}

void script_release(ScriptMachine *machine, int32_t reference) {
  luaL_unref(machine->state, LUA_REGISTRYINDEX, reference);
}

static void trim(ScriptBytes *bytes) {
  if (bytes->capacity <= RETAINED_BUFFER_MAX) return;
  free(bytes->bytes);
  *bytes = (ScriptBytes){0};
}

bool script_run(ScriptMachine *machine, int32_t reference, int32_t input, uint32_t seed) {
  lua_State *L = machine->state;
  Request request = {.machine = machine, .kind = input, .reference = reference};
  machine->isStopped = false;
  machine->isLoading = input == ScriptInputNone;
  machine->allocatedBytes = 0;
  machine->pollCount = 0;
  machine->random = seed_random(seed);
  lua_sethook(L, poll, LUA_MASKCOUNT, POLL_INTERVAL);
  protect(machine, run_step, &request);
  lua_sethook(L, NULL, 0, 0);
  machine->isLoading = false;
  trim(&machine->arguments);
  return request.succeeded;
}

// MARK: - Opening

static int open_step(lua_State *L) {
  lua_settop(L, 0);
  open_sandbox(L);
  // The first `luaL_unref` allocates the free list. Do that now, while errors are still caught.
  lua_pushboolean(L, 1);
  luaL_unref(L, LUA_REGISTRYINDEX, luaL_ref(L, LUA_REGISTRYINDEX));
  return 0;
}

ScriptMachine *script_open(ScriptHost host) {
  ScriptMachine *machine = calloc(1, sizeof *machine);
  if (machine == NULL) return NULL;
  machine->host = host;
  lua_State *L = lua_newstate(allocate, machine);
  if (L == NULL || lua_cpcall(L, open_step, NULL) != 0) {
    machine->state = L;
    script_close(machine);
    return NULL;
  }
  lua_settop(L, 0);
  machine->state = L;
  return machine;
}

void script_close(ScriptMachine *machine) {
  if (machine->state != NULL) lua_close(machine->state);
  free(machine->arguments.bytes);
  free(machine->results.bytes);
  free(machine);
}

#endif
