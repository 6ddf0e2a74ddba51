#ifndef LOUPE_CEXPAT_H
#define LOUPE_CEXPAT_H

#include <expat.h>

#endif
