#ifndef LOUPE_CCRYPT_H
#define LOUPE_CCRYPT_H

#include <crypt.h>

// Swift would import the structure's arrays as tuples of 30,000 elements, or not at all.
static inline int crypt_data_size(void) { return sizeof(struct crypt_data); }

#endif
