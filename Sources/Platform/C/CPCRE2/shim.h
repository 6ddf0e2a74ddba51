#ifndef LOUPE_CPCRE2_H
#define LOUPE_CPCRE2_H

#define PCRE2_CODE_UNIT_WIDTH 8
#include <pcre2.h>

// Earlier versions lack Unicode properties such as \p{Alphabetic}.
#if PCRE2_MAJOR == 10 && PCRE2_MINOR < 40
#error "Loupe needs PCRE2 10.40 or later"
#endif

#endif
