#ifndef LOUPE_CFIBERS_H
#define LOUPE_CFIBERS_H

// A fiber is a function with a stack of its own. It runs on the thread that created it, until it
// yields or returns. Swift cannot switch stacks itself.

#include <stdbool.h>
#include <stddef.h>

typedef struct loupe_fiber loupe_fiber;

// Returns NULL if there is no memory for the stack, whose size must be a multiple of 64 KiB and
// below 128 MiB. The function starts at the first resume.
loupe_fiber *loupe_fiber_new(size_t stack_size, void (*function)(void *), void *argument);
// Returns true if the function has returned, which frees the fiber.
bool loupe_fiber_resume(loupe_fiber *fiber);
// Called by the fiber, or by one that it has resumed. Returns at the fiber's next resume.
void loupe_fiber_yield(loupe_fiber *fiber);
// Like loupe_fiber_yield, for a long wait of the running fiber. Under `ulimit -v` it gives up the
// unused part of its stack meanwhile. Returns false if it could not get that part back.
bool loupe_fiber_sleep(loupe_fiber *fiber);
bool loupe_fiber_is_current(const loupe_fiber *fiber);
// The bytes in use on the current stack. A thread's own stack counts from its first call.
ptrdiff_t loupe_stack_depth(void);

#endif
