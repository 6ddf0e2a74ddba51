#ifndef LOUPE_CALLOCATOR_H
#define LOUPE_CALLOCATOR_H

#include <stddef.h>
#include <stdint.h>
#include <stdlib.h>

// Statistics and settings of the C library's allocator. Swift's Glibc module omits <malloc.h>.

#ifdef __GLIBC__
#include <malloc.h>
#include <sys/mman.h>
#include <unistd.h>

/// Returns free pages to the operating system.
static inline void allocator_trim(void) { malloc_trim(0); }

/// The number of free bytes that the allocator holds.
static inline size_t allocator_unused_bytes(void) {
#if __GLIBC_PREREQ(2, 33)
  return mallinfo2().fordblks;
#else
  return 0;
#endif
}

/// The number of bytes that the allocator has obtained from the operating system.
static inline size_t allocator_total_bytes(void) {
#if __GLIBC_PREREQ(2, 33)
  struct mallinfo2 info = mallinfo2();
  return info.arena + info.hblkhd;
#else
  return 0;
#endif
}

/// The end of the heap (the program break). All but the largest allocations come from the heap.
static inline uintptr_t allocator_heap_end(void) { return (uintptr_t)sbrk(0); }

/// Makes the heap grow and shrink in steps of `bytes`.
static inline void allocator_set_step(int bytes) {
  mallopt(M_TOP_PAD, bytes);
  mallopt(M_TRIM_THRESHOLD, 2 * bytes);
  // Either setting disables the dynamic mmap threshold, so set the threshold to its usual maximum.
  mallopt(M_MMAP_THRESHOLD, 32 << 20);
}

/// Requests huge pages for later page faults in a range of the heap. The kernel may decline.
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
