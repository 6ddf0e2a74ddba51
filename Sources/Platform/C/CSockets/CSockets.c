#include "CSockets.h"

#include <errno.h>
#include <fcntl.h>
#include <netdb.h>
#include <netinet/in.h>
#include <netinet/tcp.h>
#include <poll.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <sys/socket.h>
#include <sys/stat.h>
#include <sys/un.h>
#include <unistd.h>

#ifdef __GLIBC__
#include <nss.h>
#endif

static void enable_option(int socket, int level, int option) {
  int on = 1;
  setsockopt(socket, level, option, &on, sizeof on);
}

static int configure_socket(int socket) {
  if (socket < 0) return -1;
  fcntl(socket, F_SETFD, FD_CLOEXEC);
  fcntl(socket, F_SETFL, O_NONBLOCK);
  enable_option(socket, IPPROTO_TCP, TCP_NODELAY);
  enable_option(socket, SOL_SOCKET, SO_KEEPALIVE);
#ifdef SO_NOSIGPIPE
  enable_option(socket, SOL_SOCKET, SO_NOSIGPIPE);
#endif
  return socket;
}

// Tries each address of the host, and returns the first socket for which `use` succeeds.
static int first_socket(
    const char *host, int port, int (*use)(int, const struct addrinfo *, int), int milliseconds) {
#ifdef __GLIBC__
  // Other NSS sources are shared libraries, which a statically linked program must not load.
  __nss_configure_lookup("hosts", "files dns");
#endif
  char service[16];
  snprintf(service, sizeof service, "%d", port);
  struct addrinfo hints = {.ai_socktype = SOCK_STREAM, .ai_flags = AI_NUMERICSERV}, *addresses;
  // A minimal container may have no /etc/hosts.
  if (getaddrinfo(host, service, &hints, &addresses) != 0 &&
      (strcmp(host, "localhost") != 0 ||
       getaddrinfo("127.0.0.1", service, &hints, &addresses) != 0)) {
    errno = LOUPE_UNKNOWN_HOST;
    return -1;
  }
  int found = -1, error = 0;
  for (struct addrinfo *address = addresses; address && found < 0 && error != EINTR;
       address = address->ai_next) {
    found = configure_socket(socket(address->ai_family, SOCK_STREAM, 0));
    error = found < 0 ? errno : use(found, address, milliseconds);
    if (found >= 0 && error != 0) {
      close(found);
      found = -1;
    }
  }
  freeaddrinfo(addresses);
  errno = error;
  return found;
}

static int listen_at(int socket, const struct addrinfo *address, int unused) {
  enable_option(socket, SOL_SOCKET, SO_REUSEADDR);
  if (bind(socket, address->ai_addr, address->ai_addrlen) != 0) return errno;
  return listen(socket, SOMAXCONN) == 0 ? 0 : errno;
}

static int reserve_at(int socket, const struct addrinfo *address, int unused) {
  if (bind(socket, address->ai_addr, address->ai_addrlen) == 0) return 0;
  // Earlier connections still use the port. Others could share it while the option stays on.
  enable_option(socket, SOL_SOCKET, SO_REUSEADDR);
  if (bind(socket, address->ai_addr, address->ai_addrlen) != 0) return errno;
  int off = 0;
  setsockopt(socket, SOL_SOCKET, SO_REUSEADDR, &off, sizeof off);
  return 0;
}

static int connect_to(int socket, const struct addrinfo *address, int milliseconds) {
  if (connect(socket, address->ai_addr, address->ai_addrlen) == 0) return 0;
  if (errno != EINPROGRESS) return errno;
  struct pollfd polled = {.fd = socket, .events = POLLOUT};
  int count = poll(&polled, 1, milliseconds);
  if (count <= 0) return count == 0 ? ETIMEDOUT : errno;
  int error = 0;
  socklen_t size = sizeof error;
  return getsockopt(socket, SOL_SOCKET, SO_ERROR, &error, &size) == 0 ? error : errno;
}

int loupe_listen(const char *host, int port) { return first_socket(host, port, listen_at, 0); }

int loupe_reserve(const char *host, int port) { return first_socket(host, port, reserve_at, 0); }

int loupe_listen_reserved(int socket) {
  enable_option(socket, SOL_SOCKET, SO_REUSEADDR);
  return listen(socket, SOMAXCONN);
}

static int local_socket(const char *path, bool listens) {
  struct sockaddr_un storage = {.sun_family = AF_UNIX};
  if (strlen(path) >= sizeof storage.sun_path) {
    errno = ENAMETOOLONG;
    return -1;
  }
  strcpy(storage.sun_path, path);
  const struct sockaddr *address = (const struct sockaddr *)&storage;
  int descriptor = socket(AF_UNIX, SOCK_STREAM, 0);
  if (descriptor < 0) return -1;
  bool has_failed = listens ? bind(descriptor, address, sizeof storage) || chmod(path, 0600) ||
                                  listen(descriptor, SOMAXCONN)
                            : connect(descriptor, address, sizeof storage);
  if (!has_failed) return configure_socket(descriptor);
  int error = errno;
  close(descriptor);
  errno = error;
  return -1;
}

int loupe_listen_local(const char *path) { return local_socket(path, true); }

int loupe_connect_local(const char *path) { return local_socket(path, false); }

int loupe_connect(const char *host, int port, int milliseconds) {
  return first_socket(host, port, connect_to, milliseconds);
}

int loupe_accept(int listener) { return configure_socket(accept(listener, NULL, NULL)); }

int loupe_address(int socket, bool is_local, char *text, size_t size) {
  struct sockaddr_storage storage;
  struct sockaddr *address = (struct sockaddr *)&storage;
  socklen_t length = sizeof storage;
  char port[16];
  if ((is_local ? getsockname(socket, address, &length) : getpeername(socket, address, &length)) ||
      getnameinfo(address, length, text, size, port, sizeof port, NI_NUMERICHOST | NI_NUMERICSERV))
    return -1;
  return atoi(port);
}

#ifdef __linux__

#include <sys/epoll.h>

ssize_t loupe_send(int socket, const void *bytes, size_t count) {
  return send(socket, bytes, count, MSG_NOSIGNAL);
}

int loupe_new_poller(void) { return epoll_create1(EPOLL_CLOEXEC); }

void loupe_poll_for(int poller, int descriptor, bool reading, bool writing) {
  struct epoll_event event = {
      .events = (reading ? EPOLLIN : 0) | (writing ? EPOLLOUT : 0), .data.fd = descriptor};
  if (!event.events)
    epoll_ctl(poller, EPOLL_CTL_DEL, descriptor, &event);
  else if (epoll_ctl(poller, EPOLL_CTL_MOD, descriptor, &event) != 0)
    epoll_ctl(poller, EPOLL_CTL_ADD, descriptor, &event);
}

int loupe_poll(int poller, int *ready, int count, int milliseconds) {
  struct epoll_event events[count];
  int found = epoll_wait(poller, events, count, milliseconds);
  for (int index = 0; index < found; index++) ready[index] = events[index].data.fd;
  return found;
}

#else

#include <sys/event.h>

ssize_t loupe_send(int socket, const void *bytes, size_t count) {
  return send(socket, bytes, count, 0);
}

int loupe_new_poller(void) { return kqueue(); }

void loupe_poll_for(int poller, int descriptor, bool reading, bool writing) {
  struct kevent changes[2];
  EV_SET(&changes[0], descriptor, EVFILT_READ, EV_ADD | (reading ? EV_ENABLE : EV_DISABLE),
         0, 0, 0);
  EV_SET(&changes[1], descriptor, EVFILT_WRITE, EV_ADD | (writing ? EV_ENABLE : EV_DISABLE),
         0, 0, 0);
  kevent(poller, changes, 2, NULL, 0, NULL);
}

int loupe_poll(int poller, int *ready, int count, int milliseconds) {
  struct kevent events[count];
  struct timespec time = {milliseconds / 1000, milliseconds % 1000 * 1000000};
  int found = kevent(poller, NULL, 0, events, count, &time);
  for (int index = 0; index < found; index++) ready[index] = (int)events[index].ident;
  return found;
}

#endif
