#ifndef LOUPE_CFIBERS_H
#define LOUPE_CFIBERS_H

// A fiber is a function with a stack of its own. It runs on the thread that resumes it, until it
// yields or returns. Swift cannot call makecontext or swapcontext itself.

#include <stddef.h>

typedef struct loupe_fiber loupe_fiber;

// Returns NULL if there is no memory for the stack, whose size must be a multiple of 64 KiB. The
// function starts at the first resume. The first call must come from the main stack.
loupe_fiber *loupe_fiber_new(size_t stack_size, void (*function)(void *), void *argument);
// The fiber continues with the caller's signal mask.
void loupe_fiber_resume(loupe_fiber *fiber);
// Called by the fiber itself; returns at its next resume.
void loupe_fiber_yield(loupe_fiber *fiber);
void loupe_fiber_free(loupe_fiber *fiber);

#endif
