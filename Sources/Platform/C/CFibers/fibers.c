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

struct loupe_fiber {
  ucontext_t own;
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

loupe_fiber *loupe_fiber_new(size_t stack_size, void (*function)(void *), void *argument) {
  loupe_fiber *fiber = calloc(1, sizeof *fiber);
  if (!fiber) return NULL;
  fiber->mapping_size = stack_size + GUARD_SIZE;
  fiber->mapping = mmap(NULL, fiber->mapping_size, PROT_READ | PROT_WRITE,
                        MAP_PRIVATE | MAP_ANONYMOUS | MAP_NORESERVE, -1, 0);
  if (fiber->mapping == MAP_FAILED) {
    free(fiber);
    return NULL;
  }
  mprotect(fiber->mapping, GUARD_SIZE, PROT_NONE);
#ifdef MADV_NOHUGEPAGE
  madvise(fiber->mapping, fiber->mapping_size, MADV_NOHUGEPAGE);
#endif
  fiber->function = function;
  fiber->argument = argument;
  getcontext(&fiber->own);
  fiber->own.uc_stack.ss_sp = (char *)fiber->mapping + GUARD_SIZE;
  fiber->own.uc_stack.ss_size = stack_size;
  fiber->own.uc_link = &fiber->caller;
  uint64_t address = (uintptr_t)fiber;
  makecontext(&fiber->own, (void (*)(void))start, 2, (unsigned)(address >> 32), (unsigned)address);
  return fiber;
}

void loupe_fiber_resume(loupe_fiber *fiber) {
  sigprocmask(SIG_SETMASK, NULL, &fiber->own.uc_sigmask);
  swapcontext(&fiber->caller, &fiber->own);
}

void loupe_fiber_yield(loupe_fiber *fiber) { swapcontext(&fiber->own, &fiber->caller); }

void loupe_fiber_free(loupe_fiber *fiber) {
  munmap(fiber->mapping, fiber->mapping_size);
  free(fiber);
}
