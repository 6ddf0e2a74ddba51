#ifndef LOUPE_CALLOCATOR_H
#define LOUPE_CALLOCATOR_H

#include <stddef.h>
#include <stdint.h>
#include <stdlib.h>

// What the C library's allocator keeps for later allocations. Swift's module of the C library leaves
// <malloc.h> out.

#ifdef __GLIBC__
#include <malloc.h>
#include <sys/mman.h>
#include <unistd.h>

/// Gives pages that hold nothing back to the system.
static inline void allocator_trim(void) { malloc_trim(0); }

/// Bytes that the process has from the system and no allocation uses.
static inline size_t allocator_unused_bytes(void) {
#if __GLIBC_PREREQ(2, 33)
  return mallinfo2().fordblks;
#else
  return 0;
#endif
}

/// Bytes that the allocator has from the system.
static inline size_t allocator_total_bytes(void) {
#if __GLIBC_PREREQ(2, 33)
  struct mallinfo2 info = mallinfo2();
  return info.arena + info.hblkhd;
#else
  return 0;
#endif
}

/// Where the heap ends, of which all but the largest allocations are made.
static inline uintptr_t allocator_heap_end(void) { return (uintptr_t)sbrk(0); }

/// Lets the heap grow and shrink by so many bytes at once.
static inline void allocator_set_step(int bytes) {
  mallopt(M_TOP_PAD, bytes);
  mallopt(M_TRIM_THRESHOLD, 2 * bytes);
  // Either setting stops the allocator from raising this limit by itself, up to this size.
  mallopt(M_MMAP_THRESHOLD, 32 << 20);
}

/// Asks for huge pages where a part of the heap is touched from now on. The system may decline.
static inline void allocator_advise_huge_pages(uintptr_t start, uintptr_t end) {
  uintptr_t first = start & ~(uintptr_t)(getpagesize() - 1);
  if (first < end) madvise((void *)first, end - first, MADV_HUGEPAGE);
}
#else
static inline uintptr_t allocator_heap_end(void) { return 0; }
static inline void allocator_set_step(int bytes) {}
static inline void allocator_advise_huge_pages(uintptr_t start, uintptr_t end) {}
static inline void allocator_trim(void) {}
static inline size_t allocator_unused_bytes(void) { return 0; }
static inline size_t allocator_total_bytes(void) { return 0; }
#endif

#endif
