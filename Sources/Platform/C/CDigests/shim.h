#ifndef LOUPE_CDIGESTS_H
#define LOUPE_CDIGESTS_H

#include <md5.h>
#include <sha1.h>
#include <sha2.h>

#endif
