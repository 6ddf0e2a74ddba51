#ifndef LOUPE_CCOMPRESSION_H
#define LOUPE_CCOMPRESSION_H

#include <lz4.h>
#include <lz4frame.h>
#include <snappy-c.h>
#include <zlib.h>
#include <zstd.h>
#include <zstd_errors.h>

#endif
