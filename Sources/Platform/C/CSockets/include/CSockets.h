#ifndef LOUPE_CSOCKETS_H
#define LOUPE_CSOCKETS_H

// Sockets without the casts and macros of their interface. No descriptor blocks, and none is
// inherited. What fails gives -1 and sets errno.

#include <stdbool.h>
#include <stddef.h>
#include <sys/types.h>

// Stands in errno where no host has the name.
enum { LOUPE_UNKNOWN_HOST = -2 };

int loupe_listen(const char *host, int port);
// Binds a port without listening, so that clients are refused and no other program can take it.
int loupe_reserve(const char *host, int port);
// Starts to listen on a reserved port.
int loupe_listen_reserved(int socket);
// A Unix socket that only its owner can open.
int loupe_listen_local(const char *path);
int loupe_connect_local(const char *path);
// Tries each address of the host for so long. A signal ends it with EINTR.
int loupe_connect(const char *host, int port, int milliseconds);
int loupe_accept(int listener);
// Writes the address of one end as text, and gives its port.
int loupe_address(int socket, bool is_own, char *text, size_t size);
// Raises no signal where the other side is gone.
ssize_t loupe_send(int socket, const void *bytes, size_t count);

// A set of descriptors that is asked which of them are ready: epoll, or kqueue. It is readable
// itself while one of them is.
int loupe_new_poller(void);
void loupe_poll_for(int poller, int descriptor, bool reading, bool writing);
int loupe_poll(int poller, int *ready, int count, int milliseconds);

#endif
