#ifndef LOUPE_CSOCKETS_H
#define LOUPE_CSOCKETS_H

// Wrappers that hide the casts and macros of the socket API. Every socket is nonblocking and
// close-on-exec. A function that fails returns -1 and sets errno.

#include <stdbool.h>
#include <stddef.h>
#include <sys/types.h>

// The value of errno when a host name cannot be resolved.
enum { LOUPE_UNKNOWN_HOST = -2 };

int loupe_listen(const char *host, int port);
// Binds a port without listening, so that clients are refused and no other program can take it.
int loupe_reserve(const char *host, int port);
// Starts to listen on a reserved port.
int loupe_listen_reserved(int socket);
// A Unix socket that only its owner can open.
int loupe_listen_local(const char *path);
int loupe_connect_local(const char *path);
// Tries each address of the host, with a timeout for each. A signal interrupts it with EINTR.
int loupe_connect(const char *host, int port, int milliseconds);
int loupe_accept(int listener);
// Writes the local or the peer's address as text, and returns its port.
int loupe_address(int socket, bool is_local, char *text, size_t size);
// Does not raise SIGPIPE if the peer has closed the connection.
ssize_t loupe_send(int socket, const void *bytes, size_t count);

// A poller (epoll or kqueue) reports which descriptors in a set are ready. Its own descriptor is
// readable while any of them is ready.
int loupe_new_poller(void);
void loupe_poll_for(int poller, int descriptor, bool reading, bool writing);
int loupe_poll(int poller, int *ready, int count, int milliseconds);

#endif
