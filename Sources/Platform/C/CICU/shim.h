#ifndef LOUPE_CICU_H
#define LOUPE_CICU_H

// ICU's converters. Its macros append the version to each function's name, and Swift imports no such
// macro, so these functions only forward. A status above 0 is an error.

#include <stdbool.h>
#include <unicode/ucnv.h>
#include <unicode/udata.h>

// Returns NULL for an unknown name. Tables come only from the library, never from a file.
static inline UConverter *icu_open(const char *name) {
  UErrorCode status = U_ZERO_ERROR;
  udata_setFileAccess(UDATA_NO_FILES, &status);
  UConverter *converter = ucnv_open(name, &status);
  ucnv_setToUCallBack(converter, UCNV_TO_U_CALLBACK_STOP, NULL, NULL, NULL, &status);
  ucnv_setFromUCallBack(converter, UCNV_FROM_U_CALLBACK_STOP, NULL, NULL, NULL, &status);
  return converter;
}

static inline void icu_close(UConverter *converter) { ucnv_close(converter); }

static inline const char *icu_name(const UConverter *converter) {
  UErrorCode status = U_ZERO_ERROR;
  return ucnv_getName(converter, &status);
}

static inline const char *icu_signature(const char *text, int32_t size, int32_t *signature_size) {
  UErrorCode status = U_ZERO_ERROR;
  return ucnv_detectUnicodeSignature(text, size, signature_size, &status);
}

static inline UErrorCode icu_convert(
    UConverter *to, UConverter *from, char **target, const char *target_end, const char **source,
    const char *source_end, UChar *pivot, UChar **pivot_source, UChar **pivot_target,
    const UChar *pivot_end, bool is_at_end) {
  UErrorCode status = U_ZERO_ERROR;
  ucnv_convertEx(to, from, target, target_end, source, source_end, pivot, pivot_source,
                 pivot_target, pivot_end, false, is_at_end, &status);
  return status;
}

// After an error: the bytes that could not be read, or the UTF-16 units that could not be written.
static inline int8_t icu_invalid_bytes(const UConverter *converter, char *bytes, int8_t capacity) {
  UErrorCode status = U_ZERO_ERROR;
  ucnv_getInvalidChars(converter, bytes, &capacity, &status);
  return U_SUCCESS(status) ? capacity : 0;
}

static inline int8_t icu_invalid_units(const UConverter *converter, UChar *units, int8_t capacity) {
  UErrorCode status = U_ZERO_ERROR;
  ucnv_getInvalidUChars(converter, units, &capacity, &status);
  return U_SUCCESS(status) ? capacity : 0;
}

#endif
