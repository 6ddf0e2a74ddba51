#ifndef LOUPE_CPCRE2_H
#define LOUPE_CPCRE2_H

#define PCRE2_CODE_UNIT_WIDTH 8
#include <pcre2.h>
#include <stdbool.h>

// Earlier versions lack Unicode properties such as \p{Alphabetic}.
#if PCRE2_MAJOR == 10 && PCRE2_MINOR < 40
#error "Loupe needs PCRE2 10.40 or later"
#endif

// Whether a UTF-8 pattern has a lookbehind of variable length. From 10.43, PCRE2 compiles those
// that have a short upper bound, unless it is told not to.
static inline bool loupe_has_variable_lookbehind(const char *pattern, size_t length) {
  pcre2_compile_context *context = pcre2_compile_context_create(NULL);
#ifdef PCRE2_ERROR_MAX_VAR_LOOKBEHIND_EXCEEDED
  pcre2_set_max_varlookbehind(context, 0);
#endif
  int status = 0;
  PCRE2_SIZE offset = 0;
  pcre2_code_free(pcre2_compile((PCRE2_SPTR)pattern, length, PCRE2_UTF, &status, &offset, context));
  pcre2_compile_context_free(context);
#ifdef PCRE2_ERROR_MAX_VAR_LOOKBEHIND_EXCEEDED
  if (status == PCRE2_ERROR_MAX_VAR_LOOKBEHIND_EXCEEDED) return true;
#endif
  return status == PCRE2_ERROR_LOOKBEHIND_NOT_FIXED_LENGTH;
}

#endif
