// makecontext enters each stack once. All later switches use _setjmp and _longjmp, which unlike
// swapcontext make no system call. The fortified _longjmp would refuse to change stacks.
#undef _FORTIFY_SOURCE
#ifdef __APPLE__
#define _XOPEN_SOURCE 700
#define _DARWIN_C_SOURCE
#endif

#include "CFibers.h"

#include <setjmp.h>
#include <stdint.h>
#include <stdlib.h>
#include <sys/mman.h>
#include <sys/resource.h>
#include <ucontext.h>

// Each stack is at the top of a slot, far from the addresses that the system chooses by itself. An
// overflow therefore faults, and a part that was unmapped can be mapped again.
enum { SLOT_SIZE = 128 << 20 };
// The stack space that a sleeping fiber keeps, so that it can always unwind.
enum { RESERVE_SIZE = 256 << 10 };
enum { SPARE_COUNT_MAX = 32, PROBE_COUNT_MAX = 4096 };

struct loupe_fiber {
  jmp_buf context;
  jmp_buf caller;
  char *bottom;
  char *top;
  bool has_started;
  void (*function)(void *);
  void *argument;
};

static _Thread_local loupe_fiber *current;
static _Thread_local char *thread_top;
static _Thread_local loupe_fiber *spares[SPARE_COUNT_MAX];
static _Thread_local int spare_count;
// The fibers that are running or paused, and so have their whole stack.
static _Thread_local int awake_count;
// Whether the address space was limited when the last stack was mapped.
static _Thread_local bool is_limited;

static bool map_at(char *address, size_t size) {
  void *area = mmap(address, size, PROT_READ | PROT_WRITE,
                    MAP_PRIVATE | MAP_ANONYMOUS | MAP_NORESERVE, -1, 0);
  if (area != address) {
    if (area != MAP_FAILED) munmap(area, size);
    return false;
  }
#ifdef MADV_NOHUGEPAGE
  madvise(area, size, MADV_NOHUGEPAGE);
#endif
  return true;
}

static bool has_room(size_t size) {
  void *room = mmap(NULL, size, PROT_NONE, MAP_PRIVATE | MAP_ANONYMOUS | MAP_NORESERVE, -1, 0);
  return room != MAP_FAILED && munmap(room, size) == 0;
}

// The slots fill the second quarter of the address space.
static char *map_stack(size_t size) {
  static _Atomic uintptr_t next_slot;
  struct rlimit limit;
  is_limited = getrlimit(RLIMIT_AS, &limit) == 0 && limit.rlim_cur != RLIM_INFINITY;
  // A stack must leave room for the heap.
  if (!has_room(2 * size)) return NULL;
  loupe_stack_depth();
  uintptr_t slot_count = (uintptr_t)thread_top / 4 / SLOT_SIZE + 1;
  for (int probe = 0; probe < PROBE_COUNT_MAX; probe++) {
    char *top = (char *)((2 * slot_count - next_slot++ % slot_count) * SLOT_SIZE);
    if (map_at(top - size, size)) return top - size;
  }
  return NULL;
}

static void destroy(loupe_fiber *fiber) {
  munmap(fiber->bottom, (size_t)(fiber->top - fiber->bottom));
  free(fiber);
}

loupe_fiber *loupe_fiber_new(size_t stack_size, void (*function)(void *), void *argument) {
  // A server starts fibers until it gets none. They must leave room for those that they start.
  if (is_limited && !current && awake_count > 0 && !has_room(5 * stack_size)) return NULL;
  loupe_fiber *fiber = NULL;
  while (!fiber && spare_count > 0) {
    loupe_fiber *spare = spares[--spare_count];
    if ((size_t)(spare->top - spare->bottom) >= stack_size) fiber = spare;
    else destroy(spare);
  }
  if (!fiber) {
    fiber = calloc(1, sizeof *fiber);
    if (!fiber || !(fiber->bottom = map_stack(stack_size))) {
      free(fiber);
      return NULL;
    }
    fiber->top = fiber->bottom + stack_size;
  }
  fiber->function = function;
  fiber->argument = argument;
  return fiber;
}

// A spare fiber waits in this loop for its next function.
static void run(void) {
  loupe_fiber *fiber = current;
  for (;;) {
    awake_count++;
    fiber->function(fiber->argument);
    awake_count--;
    fiber->function = NULL;
    loupe_fiber_yield(fiber);
  }
}

__attribute__((noinline)) static void enter(loupe_fiber *fiber) {
  ucontext_t context;
  getcontext(&context);
  context.uc_stack.ss_sp = fiber->bottom;
  context.uc_stack.ss_size = (size_t)(fiber->top - fiber->bottom);
  context.uc_link = NULL;
  makecontext(&context, run, 0);
  fiber->has_started = true;
  current = fiber;
  setcontext(&context);
}

bool loupe_fiber_resume(loupe_fiber *fiber) {
  loupe_fiber *caller = current;
  if (!_setjmp(fiber->caller)) {
    if (fiber->has_started) _longjmp(fiber->context, 1);
    enter(fiber);
  }
  current = caller;
  if (fiber->function) return false;
  if (spare_count < (is_limited ? 1 : SPARE_COUNT_MAX)) spares[spare_count++] = fiber;
  else destroy(fiber);
  return true;
}

void loupe_fiber_yield(loupe_fiber *fiber) {
  loupe_fiber *innermost = current;
  if (!_setjmp(fiber->context)) _longjmp(fiber->caller, 1);
  current = innermost;
}

bool loupe_fiber_sleep(loupe_fiber *fiber) {
  char *kept = (char *)((uintptr_t)__builtin_frame_address(0) & ~(uintptr_t)0xFFFF) - RESERVE_SIZE;
  size_t unused = is_limited && kept > fiber->bottom ? (size_t)(kept - fiber->bottom) : 0;
  if (unused) munmap(fiber->bottom, unused);
  awake_count--;
  loupe_fiber_yield(fiber);
  awake_count++;
  while (unused && !map_at(fiber->bottom, unused)) {
    if (spare_count == 0) {
      fiber->bottom = kept;
      return false;
    }
    destroy(spares[--spare_count]);
  }
  return true;
}

bool loupe_fiber_is_current(const loupe_fiber *fiber) { return fiber == current; }

ptrdiff_t loupe_stack_depth(void) {
  char *frame = __builtin_frame_address(0);
  if (current) return current->top - frame;
  if (!thread_top) thread_top = frame;
  return thread_top - frame;
}
