#include "CStartup.h"

#include <stddef.h>

static int argument_count;
static char **arguments;

// glibc and Darwin call constructors with the arguments of main.
__attribute__((constructor)) static void remember_arguments(int count, char **values) {
  argument_count = count;
  arguments = values;
}

const char *loupe_argument(int index) { return index < argument_count ? arguments[index] : NULL; }

// Before main, Swift's runtime looks for its backtracer beside the program, and aborts if /proc
// cannot say where that is. No backtracer is installed there, so the static program is linked with
// --wrap to skip the search.
char *__wrap_swift_copyAuxiliaryExecutablePath(const char *name) { return NULL; }
