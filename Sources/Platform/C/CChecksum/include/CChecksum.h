#ifndef LOUPE_CCHECKSUM_H
#define LOUPE_CCHECKSUM_H

#include <stddef.h>
#include <stdint.h>

// The CPU's CRC32C (Castagnoli) instruction, for which Swift has no intrinsic.
//
// Like the instruction, these functions omit the initial and final bit inversions.

/// Whether this CPU has the instruction.
int checksum_is_in_hardware(void);

/// Extends a checksum over `count` more bytes.
uint32_t checksum_bytes(uint32_t checksum, const void *bytes, size_t count);

/// Extends `lanes[i]` over the i-th of three consecutive blocks of `count` bytes, a multiple of
/// eight. The instruction has a latency of three cycles, so three lanes keep its pipeline full.
void checksum_lanes(uint32_t lanes[3], const void *bytes, size_t count);

#endif
