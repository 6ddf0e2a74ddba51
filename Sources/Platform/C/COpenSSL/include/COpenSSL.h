#ifndef LOUPE_COPENSSL_H
#define LOUPE_COPENSSL_H

// OpenSSL behind a door without macros. Where the system has none, every function fails.

#include <stdbool.h>
#include <stddef.h>

// Why the last call of this thread has failed.
void loupe_tls_reason(char *text, size_t size);

// What connections have in common. NULL where a file can't be used.
void *loupe_tls_server_context(const char *certificate_path, const char *key_path);
// `roots_path` is NULL for the system's authorities.
void *loupe_tls_client_context(bool verifies, const char *roots_path);
// Makes a client present a certificate. `password` decrypts the key; it may be empty.
bool loupe_tls_use_certificate(void *context, const char *certificate_path, const char *key_path,
                               const char *password);
// Makes a client check the server's chain against the certificate revocation lists in a file.
bool loupe_tls_use_revocation_lists(void *context, const char *path);
void loupe_tls_free_context(void *context);

// One connection, over memory. `host` is NULL for a server's side.
void *loupe_tls_open(void *context, const char *host, bool checks_host);
void loupe_tls_close(void *session);
// Hands in what the other side has sent, and takes what it is to get.
void loupe_tls_feed(void *session, const void *bytes, int count);
int loupe_tls_drain(void *session, void *bytes, int size);
// These give a count, 0 while the other side has to send more, and -1 when the connection is over.
int loupe_tls_shake(void *session);
int loupe_tls_read(void *session, void *bytes, int size);
int loupe_tls_write(void *session, const void *bytes, int count);
// Why the other side's certificate was refused; NULL if it was not.
const char *loupe_tls_refusal(void *session);
// Writes the peer's tls-server-end-point hash (RFC 5929, at most 64 bytes) and returns its size, or
// 0 if the certificate has none.
int loupe_tls_peer_hash(void *session, unsigned char *hash);

#endif
