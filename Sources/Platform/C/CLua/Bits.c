#ifdef LOUPE_HAS_LUA

#include <math.h>

#include "Sandbox.h"

// The `bit` library: bitwise operations on 32-bit integers. Results are signed.
//
// Source: https://bitop.luajit.org/semantics.html

static uint32_t word(lua_State *L, int index) {
  double number = luaL_checknumber(L, index);
  double reduced = fmod(nearbyint(number), 4294967296.0);
  return isfinite(reduced) ? (uint32_t)(int64_t)reduced : 0;
}

static int push_result(lua_State *L, uint32_t word) {
  lua_pushnumber(L, (int32_t)word);
  return 1;
}

static int to_bit(lua_State *L) { return push_result(L, word(L, 1)); }

static int not(lua_State *L) { return push_result(L, ~word(L, 1)); }

static int and(lua_State *L) {
  uint32_t result = word(L, 1);
  for (int index = lua_gettop(L); index > 1; index -= 1) result &= word(L, index);
  return push_result(L, result);
}

static int or(lua_State *L) {
  uint32_t result = word(L, 1);
  for (int index = lua_gettop(L); index > 1; index -= 1) result |= word(L, index);
  return push_result(L, result);
}

static int xor(lua_State *L) {
  uint32_t result = word(L, 1);
  for (int index = lua_gettop(L); index > 1; index -= 1) result ^= word(L, index);
  return push_result(L, result);
}

static int shift_left(lua_State *L) { return push_result(L, word(L, 1) << (word(L, 2) & 31)); }

static int shift_right(lua_State *L) { return push_result(L, word(L, 1) >> (word(L, 2) & 31)); }

static int shift_signed(lua_State *L) {
  return push_result(L, (uint32_t)((int32_t)word(L, 1) >> (word(L, 2) & 31)));
}

static uint32_t rotated(uint32_t word, uint32_t count) {
  count &= 31;
  return count == 0 ? word : word << count | word >> (32 - count);
}

static int rotate_left(lua_State *L) { return push_result(L, rotated(word(L, 1), word(L, 2))); }

static int rotate_right(lua_State *L) { return push_result(L, rotated(word(L, 1), -word(L, 2))); }

static int swap_bytes(lua_State *L) { return push_result(L, __builtin_bswap32(word(L, 1))); }

static int to_hexadecimal(lua_State *L) {
  uint32_t value = word(L, 1);
  int32_t count = lua_isnoneornil(L, 2) ? 8 : (int32_t)word(L, 2);
  const char *digits = count < 0 ? "0123456789ABCDEF" : "0123456789abcdef";
  if (count < 0) count = count < -8 ? 8 : -count;
  if (count > 8) count = 8;
  char text[8];
  for (int32_t index = count - 1; index >= 0; index -= 1) {
    text[index] = digits[value & 15];
    value >>= 4;
  }
  lua_pushlstring(L, text, (size_t)count);
  return 1;
}

void register_bits(lua_State *L) {
  static const luaL_Reg functions[] = {
      {"tobit", to_bit}, {"tohex", to_hexadecimal}, {"bnot", not},
      {"band", and}, {"bor", or}, {"bxor", xor},
      {"lshift", shift_left}, {"rshift", shift_right}, {"arshift", shift_signed},
      {"rol", rotate_left}, {"ror", rotate_right}, {"bswap", swap_bytes},
      {NULL, NULL},
  };
  luaL_register(L, NULL, functions);
}

#endif
