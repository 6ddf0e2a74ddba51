#include "COpenSSL.h"

#include <stdio.h>

#ifdef LOUPE_HAS_OPENSSL

#include <openssl/err.h>
#include <openssl/ssl.h>
#include <openssl/x509v3.h>
#include <stdlib.h>
#include <string.h>
#include <unistd.h>

// Skips the system's configuration, which may name modules that a static program cannot load.
static void initialize(void) {
  OPENSSL_init_ssl(OPENSSL_INIT_NO_LOAD_CONFIG | OPENSSL_INIT_NO_ATEXIT, NULL);
  ERR_clear_error();
}

void loupe_tls_last_error(char *text, size_t size) {
  unsigned long code = ERR_peek_error();
  const char *reason = ERR_GET_LIB(code) == ERR_LIB_SYS ? strerror(ERR_GET_REASON(code))
                                                        : ERR_reason_error_string(code);
  snprintf(text, size, "%s", reason ? reason : "the other side has ended the connection");
}

static SSL_CTX *new_context(const SSL_METHOD *method) {
  SSL_CTX *context = SSL_CTX_new(method);
  if (context) SSL_CTX_set_min_proto_version(context, TLS1_2_VERSION);
  return context;
}

// Replaces OpenSSL's default, which prompts at the terminal.
static int copy_password(char *text, int size, int is_writing, void *password) {
  size_t length = password ? strlen(password) : 0;
  if (length == 0 || length > (size_t)size) return 0;
  memcpy(text, password, length);
  return (int)length;
}

bool loupe_tls_use_certificate(void *context, const char *certificate_path, const char *key_path,
                               const char *password) {
  SSL_CTX_set_default_passwd_cb(context, copy_password);
  SSL_CTX_set_default_passwd_cb_userdata(context, (void *)password);
  bool is_usable = SSL_CTX_use_certificate_chain_file(context, certificate_path) == 1 &&
                   (SSL_CTX_use_PrivateKey_file(context, key_path, SSL_FILETYPE_PEM) == 1 ||
                    SSL_CTX_use_PrivateKey_file(context, key_path, SSL_FILETYPE_ASN1) == 1) &&
                   SSL_CTX_check_private_key(context) == 1;
  SSL_CTX_set_default_passwd_cb_userdata(context, NULL);
  return is_usable;
}

bool loupe_tls_use_revocation_lists(void *context, const char *path) {
  X509_STORE *store = SSL_CTX_get_cert_store(context);
  X509_LOOKUP *lookup = X509_STORE_add_lookup(store, X509_LOOKUP_file());
  return lookup && X509_load_crl_file(lookup, path, X509_FILETYPE_PEM) > 0 &&
         X509_STORE_set_flags(store, X509_V_FLAG_CRL_CHECK | X509_V_FLAG_CRL_CHECK_ALL) == 1;
}

void *loupe_tls_server_context(const char *certificate_path, const char *key_path) {
  initialize();
  SSL_CTX *context = new_context(TLS_server_method());
  if (!context) return NULL;
  if (loupe_tls_use_certificate(context, certificate_path, key_path, "")) return context;
  SSL_CTX_free(context);
  return NULL;
}

// OpenSSL knows only the folder of the distribution that built it, and the program may have been
// copied to another one.
static bool load_system_roots(SSL_CTX *context) {
  static const char *const bundles[] = {
      "/etc/ssl/certs/ca-certificates.crt",                 // Debian, Ubuntu, Arch, Gentoo, NixOS
      "/etc/pki/tls/certs/ca-bundle.crt",                   // Fedora, RHEL
      "/etc/pki/ca-trust/extracted/pem/tls-ca-bundle.pem",  // Fedora, RHEL
      "/etc/ssl/ca-bundle.pem",                             // openSUSE
      "/etc/ssl/cert.pem",                                  // Alpine, macOS
  };
  if (!SSL_CTX_set_default_verify_paths(context)) return false;
  if (getenv(X509_get_default_cert_file_env()) || getenv(X509_get_default_cert_dir_env()) ||
      access(X509_get_default_cert_file(), R_OK) == 0)
    return true;
  for (size_t index = 0; index < sizeof bundles / sizeof *bundles; index++) {
    if (SSL_CTX_load_verify_locations(context, bundles[index], NULL)) break;
  }
  SSL_CTX_load_verify_locations(context, NULL, "/etc/ssl/certs");
  ERR_clear_error();
  return true;
}

void *loupe_tls_client_context(bool verifies, const char *roots_path) {
  initialize();
  SSL_CTX *context = new_context(TLS_client_method());
  if (!context || !verifies) return context;
  SSL_CTX_set_verify(context, SSL_VERIFY_PEER, NULL);
  if (roots_path ? SSL_CTX_load_verify_locations(context, roots_path, NULL)
                 : load_system_roots(context))
    return context;
  SSL_CTX_free(context);
  return NULL;
}

void loupe_tls_free_context(void *context) { SSL_CTX_free(context); }

void *loupe_tls_open(void *context, const char *host, bool checks_host) {
  SSL *session = SSL_new(context);
  if (!session) return NULL;
  SSL_set_bio(session, BIO_new(BIO_s_mem()), BIO_new(BIO_s_mem()));
  if (!host) {
    SSL_set_accept_state(session);
    return session;
  }
  SSL_set_connect_state(session);
  ASN1_OCTET_STRING *address = a2i_IPADDRESS(host);
  bool is_address = address != NULL;
  ASN1_OCTET_STRING_free(address);
  if (!is_address) SSL_set_tlsext_host_name(session, host);
  if (!checks_host) return session;
  if (is_address ? X509_VERIFY_PARAM_set1_ip_asc(SSL_get0_param(session), host)
                : SSL_set1_host(session, host))
    return session;
  SSL_free(session);
  return NULL;
}

void loupe_tls_close(void *session) { SSL_free(session); }

void loupe_tls_feed(void *session, const void *bytes, int count) {
  BIO_write(SSL_get_rbio(session), bytes, count);
}

int loupe_tls_drain(void *session, void *bytes, int size) {
  int count = BIO_read(SSL_get_wbio(session), bytes, size);
  return count > 0 ? count : 0;
}

static int outcome(SSL *session, int result) {
  if (result > 0) return result;
  return SSL_get_error(session, result) == SSL_ERROR_WANT_READ ? 0 : -1;
}

int loupe_tls_handshake(void *session) {
  ERR_clear_error();
  return outcome(session, SSL_do_handshake(session));
}

int loupe_tls_read(void *session, void *bytes, int size) {
  ERR_clear_error();
  return outcome(session, SSL_read(session, bytes, size));
}

int loupe_tls_write(void *session, const void *bytes, int count) {
  ERR_clear_error();
  return outcome(session, SSL_write(session, bytes, count));
}

const char *loupe_tls_verify_error(void *session) {
  long result = SSL_get_verify_result(session);
  if (result == X509_V_OK || SSL_get_verify_mode(session) == SSL_VERIFY_NONE) return NULL;
  return X509_verify_cert_error_string(result);
}

int loupe_tls_peer_hash(void *session, unsigned char *hash) {
  X509 *certificate = SSL_get_peer_certificate(session);
  int algorithm = NID_undef;
  unsigned size = 0;
  if (certificate && X509_get_signature_info(certificate, &algorithm, NULL, NULL, NULL)) {
    bool is_weak = algorithm == NID_md5 || algorithm == NID_sha1;
    const EVP_MD *digest = is_weak ? EVP_sha256() : EVP_get_digestbynid(algorithm);
    if (!digest || !X509_digest(certificate, digest, hash, &size)) size = 0;
  }
  X509_free(certificate);
  return (int)size;
}

#else

void loupe_tls_last_error(char *text, size_t size) {
  snprintf(text, size, "this program was built without OpenSSL");
}
void *loupe_tls_server_context(const char *certificate_path, const char *key_path) { return NULL; }
void *loupe_tls_client_context(bool verifies, const char *roots_path) { return NULL; }
bool loupe_tls_use_certificate(void *context, const char *certificate_path, const char *key_path,
                               const char *password) {
  return false;
}
bool loupe_tls_use_revocation_lists(void *context, const char *path) { return false; }
void loupe_tls_free_context(void *context) {}
void *loupe_tls_open(void *context, const char *host, bool checks_host) { return NULL; }
void loupe_tls_close(void *session) {}
void loupe_tls_feed(void *session, const void *bytes, int count) {}
int loupe_tls_drain(void *session, void *bytes, int size) { return 0; }
int loupe_tls_handshake(void *session) { return -1; }
int loupe_tls_read(void *session, void *bytes, int size) { return -1; }
int loupe_tls_write(void *session, const void *bytes, int count) { return -1; }
const char *loupe_tls_verify_error(void *session) { return NULL; }
int loupe_tls_peer_hash(void *session, unsigned char *hash) { return 0; }

#endif
