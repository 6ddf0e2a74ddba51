#ifndef LOUPE_CLONGDOUBLE_H
#define LOUPE_CLONGDOUBLE_H

// C's long double, which has 80 bits on x86-64 and 128 on aarch64 Linux. Swift has no type for the
// latter.

#include <errno.h>
#include <math.h>
#include <stdbool.h>
#include <stdint.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>

typedef struct {
  uint64_t bits[2];
} long_double;

static inline long_double long_double_pack(long double value) {
  long_double packed = {{0, 0}};
  memcpy(&packed, &value, sizeof value);
  return packed;
}

static inline long double long_double_unpack(long_double packed) {
  long double value;
  memcpy(&value, &packed, sizeof value);
  return value;
}

/// False unless the whole text is a number in range, or an infinity.
static inline bool long_double_parse(const char *text, long_double *result) {
  char *end;
  errno = 0;
  long double value = strtold(text, &end);
  *result = long_double_pack(value);
  return end != text && !*end && !isnan(value) && !(errno == ERANGE && (isinf(value) || !value));
}

/// False if the sum is not finite.
static inline bool long_double_add(long_double left, long_double right, long_double *sum) {
  long double value = long_double_unpack(left) + long_double_unpack(right);
  *sum = long_double_pack(value);
  return isfinite(value);
}

/// Prints 17 decimals, and returns the length.
static inline int long_double_print(long_double value, char *text, size_t size) {
  return snprintf(text, size, "%.17Lf", long_double_unpack(value));
}

#endif
