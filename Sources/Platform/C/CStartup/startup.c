#include "CStartup.h"

#include <stddef.h>
#include <unistd.h>

static int argument_count;
static char **arguments;

// glibc and Darwin call constructors with the arguments of main.
__attribute__((constructor)) static void remember_arguments(int count, char **values) {
  argument_count = count;
  arguments = values;
}

const char *loupe_argument(int index) { return index < argument_count ? arguments[index] : NULL; }

#ifdef __linux__

// Before main, Swift's runtime looks for its backtracer beside the program, and aborts if /proc
// cannot say where that is. The static program is linked with --wrap to skip the search then.
__attribute__((weak)) char *__real_swift_copyAuxiliaryExecutablePath(const char *name);

char *__wrap_swift_copyAuxiliaryExecutablePath(const char *name) {
  char first;
  if (readlink("/proc/self/exe", &first, 1) < 0) return NULL;
  return __real_swift_copyAuxiliaryExecutablePath(name);
}

#endif
