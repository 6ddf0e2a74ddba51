#ifndef LOUPE_CPREFETCH_H
#define LOUPE_CPREFETCH_H

/// Has the processor fetch memory into its caches, without waiting for it. Any address will do.
static inline void prefetch_memory(const void *address) { __builtin_prefetch(address); }

#endif
