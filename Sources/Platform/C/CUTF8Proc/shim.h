#ifndef LOUPE_CUTF8PROC_H
#define LOUPE_CUTF8PROC_H

#include <utf8proc.h>

#endif
