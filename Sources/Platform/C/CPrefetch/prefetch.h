#ifndef LOUPE_CPREFETCH_H
#define LOUPE_CPREFETCH_H

/// Starts loading memory into the CPU's caches without waiting. The address need not be valid.
static inline void prefetch_memory(const void *address) { __builtin_prefetch(address); }

#endif
