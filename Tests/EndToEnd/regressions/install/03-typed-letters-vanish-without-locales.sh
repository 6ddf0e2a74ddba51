# what: é and ü can be typed at the prompt on a system without glibc's locale files, such as Alpine or a minimal container
# source: docs/installation.md: the optimized program "needs no other files"
# needs: namespaces python:pexpect
# timing: sensitive
mkdir -p root/proc root/dev root/tmp
cp "$(realpath "$(command -v loupe)")" root/loupe
cat >start.sh <<'END'
mount --rbind /proc root/proc
mount --rbind /dev root/dev
exec chroot root /loupe sql --no-history
END
cat >program.py <<'END'
import os, pexpect

child = pexpect.spawn("unshare --map-root-user --mount bash start.sh", env=os.environ | {"TERM": "xterm", "LANG": "C.UTF-8"}, encoding="utf-8", timeout=20)
child.expect("sql")
child.expect(pexpect.TIMEOUT, timeout=1)
child.send("SELECT 7000 + length('José Müller');\r")
assert child.expect(["7011", pexpect.TIMEOUT], timeout=8) == 0, "letters were dropped from the statement"
END
exec "$PYTHON" program.py
