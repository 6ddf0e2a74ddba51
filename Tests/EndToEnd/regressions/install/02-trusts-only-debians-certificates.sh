# what: a copied program trusts the certificate authorities of Fedora and RHEL, which are in /etc/pki/tls/certs/ca-bundle.crt
# source: docs/installation.md (copy the program to another Linux machine); static Go programs search these paths (crypto/x509, root_linux.go)
# needs: openssl namespaces
# build: optimized
mkdir -p root/proc root/dev root/tmp
cp "$(realpath "$(command -v loupe)")" root/loupe
mkdir -p root/etc/pki/tls/certs
openssl req -x509 -newkey rsa:2048 -nodes -days 2 -subj /CN=127.0.0.1 -addext subjectAltName=IP:127.0.0.1 -keyout key.pem -out cert.pem 2>/dev/null
cp cert.pem root/etc/pki/tls/certs/ca-bundle.crt
cat >client.sh <<'END'
mount --rbind /proc root/proc
exec env -u SSL_CERT_FILE -u SSL_CERT_DIR chroot root /loupe "rediss://127.0.0.1:$REDIS_PORT" -c 'PING'
END
loupe serve --certificate cert.pem --key key.pem -- unshare --map-root-user --mount bash client.sh | grep -q 'PONG'
