#ifndef LOUPE_COPENSSL_H
#define LOUPE_COPENSSL_H

// Wrappers for OpenSSL, whose macros Swift cannot call. In a build without it, they all fail.

#include <stdbool.h>
#include <stddef.h>

// Writes the reason why this thread's last call failed.
void loupe_tls_last_error(char *text, size_t size);

// A context holds the settings that connections share. These return NULL if a file is unusable.
void *loupe_tls_server_context(const char *certificate_path, const char *key_path);
// Pass NULL as `roots_path` to trust the system's certificate authorities.
void *loupe_tls_client_context(bool verifies, const char *roots_path);
// Makes a client present a certificate. `password` decrypts the key; it may be empty.
bool loupe_tls_use_certificate(void *context, const char *certificate_path, const char *key_path,
                               const char *password);
// Makes a client check the server's chain against the certificate revocation lists in a file.
bool loupe_tls_use_revocation_lists(void *context, const char *path);
void loupe_tls_free_context(void *context);

// Opens a session that reads and writes memory buffers. `host` is NULL on the server side.
void *loupe_tls_open(void *context, const char *host, bool checks_host);
void loupe_tls_close(void *session);
// These pass in the bytes received from the peer, and take out the bytes to send to it.
void loupe_tls_feed(void *session, const void *bytes, int count);
int loupe_tls_drain(void *session, void *bytes, int size);
// These return a positive count, 0 if more input is needed, or -1 if the connection has ended.
int loupe_tls_handshake(void *session);
int loupe_tls_read(void *session, void *bytes, int size);
int loupe_tls_write(void *session, const void *bytes, int count);
// Returns the reason why the peer's certificate was rejected, or NULL if it was not.
const char *loupe_tls_verify_error(void *session);
// Writes the peer's tls-server-end-point hash (RFC 5929, at most 64 bytes) and returns its size, or
// 0 if the certificate has none.
int loupe_tls_peer_hash(void *session, unsigned char *hash);

#endif
