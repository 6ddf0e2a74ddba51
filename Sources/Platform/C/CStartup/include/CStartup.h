#ifndef LOUPE_CSTARTUP_H
#define LOUPE_CSTARTUP_H

/// The command line's argument at an index; NULL after the last. Swift's `CommandLine` is empty on
/// a system without /proc.
const char *loupe_argument(int index);

#endif
