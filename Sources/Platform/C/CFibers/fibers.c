#ifdef __APPLE__
#define _XOPEN_SOURCE 700
#define _DARWIN_C_SOURCE
#endif

#include "CFibers.h"

#include <signal.h>
#include <stdint.h>
#include <stdlib.h>
#include <sys/mman.h>
#include <ucontext.h>

// An overflow faults here instead of writing to other memory.
enum { GUARD_SIZE = 1 << 20 };
// StackMeter compares addresses modulo this distance.
enum { STACK_SPACING = 256 << 20 };

struct loupe_fiber {
  ucontext_t context;
  ucontext_t caller;
  void *mapping;
  size_t mapping_size;
  void (*function)(void *);
  void *argument;
};

// makecontext passes only ints, so the pointer arrives in two halves.
static void start(unsigned high, unsigned low) {
  loupe_fiber *fiber = (loupe_fiber *)(uintptr_t)((uint64_t)high << 32 | low);
  fiber->function(fiber->argument);
}

// Maps a stack whose top is a multiple of STACK_SPACING away from the main stack's.
static void *map_stack(size_t size) {
  static uintptr_t main_top;
  if (!main_top) main_top = (uintptr_t)__builtin_frame_address(0) & ~(uintptr_t)0xFFFF;
  char *area = mmap(NULL, size + STACK_SPACING, PROT_NONE,
                    MAP_PRIVATE | MAP_ANONYMOUS | MAP_NORESERVE, -1, 0);
  if (area == MAP_FAILED) return NULL;
  size_t before = (main_top - ((uintptr_t)area + size)) % STACK_SPACING;
  if (before > 0) munmap(area, before);
  munmap(area + before + size, STACK_SPACING - before);
  char *mapping = area + before;
  if (mprotect(mapping + GUARD_SIZE, size - GUARD_SIZE, PROT_READ | PROT_WRITE) != 0) {
    munmap(mapping, size);
    return NULL;
  }
#ifdef MADV_NOHUGEPAGE
  madvise(mapping, size, MADV_NOHUGEPAGE);
#endif
  return mapping;
}

loupe_fiber *loupe_fiber_new(size_t stack_size, void (*function)(void *), void *argument) {
  loupe_fiber *fiber = calloc(1, sizeof *fiber);
  if (!fiber) return NULL;
  fiber->mapping_size = stack_size + GUARD_SIZE;
  fiber->mapping = map_stack(fiber->mapping_size);
  if (!fiber->mapping) {
    free(fiber);
    return NULL;
  }
  fiber->function = function;
  fiber->argument = argument;
  getcontext(&fiber->context);
  fiber->context.uc_stack.ss_sp = (char *)fiber->mapping + GUARD_SIZE;
  fiber->context.uc_stack.ss_size = stack_size;
  fiber->context.uc_link = &fiber->caller;
  uint64_t address = (uintptr_t)fiber;
  makecontext(
      &fiber->context, (void (*)(void))start, 2, (unsigned)(address >> 32), (unsigned)address);
  return fiber;
}

void loupe_fiber_resume(loupe_fiber *fiber) {
  sigprocmask(SIG_SETMASK, NULL, &fiber->context.uc_sigmask);
  swapcontext(&fiber->caller, &fiber->context);
}

void loupe_fiber_yield(loupe_fiber *fiber) { swapcontext(&fiber->context, &fiber->caller); }

void loupe_fiber_free(loupe_fiber *fiber) {
  munmap(fiber->mapping, fiber->mapping_size);
  free(fiber);
}
