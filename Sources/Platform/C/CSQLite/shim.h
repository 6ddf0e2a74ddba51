#ifndef LOUPE_CSQLITE_H
#define LOUPE_CSQLITE_H

#include <sqlite3.h>

#endif
