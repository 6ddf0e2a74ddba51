# what: the copied program prints its version in a chroot that has no /proc
# source: docs/installation.md: the optimized program "needs no other files"
# needs: namespaces
# build: optimized
mkdir -p root/proc root/dev root/tmp
cp "$(realpath "$(command -v loupe)")" root/loupe
unshare --map-root-user --root=root /loupe --version | grep -q '^loupe '
