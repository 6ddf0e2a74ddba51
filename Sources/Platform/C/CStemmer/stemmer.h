#ifndef LOUPE_CSTEMMER_H
#define LOUPE_CSTEMMER_H

// The Snowball stemmers. If libstemmer is not installed, as may be the case on macOS, these stubs
// provide no stemmer for any language, and TextAnalysis reports that.

#include <stddef.h>

#if __has_include(<libstemmer.h>)
#include <libstemmer.h>
#else
struct sb_stemmer;
typedef unsigned char sb_symbol;
static inline struct sb_stemmer *sb_stemmer_new(const char *algorithm, const char *encoding) {
  return NULL;
}
static inline void sb_stemmer_delete(struct sb_stemmer *stemmer) {}
static inline const sb_symbol *sb_stemmer_stem(
    struct sb_stemmer *stemmer, const sb_symbol *word, int size) {
  return NULL;
}
static inline int sb_stemmer_length(struct sb_stemmer *stemmer) { return 0; }
#endif

#endif
