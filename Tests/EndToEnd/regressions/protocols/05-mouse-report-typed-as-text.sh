# what: a click in xterm's original mouse encoding does not type characters at the prompt
# source: xterm's ctlseqs: mode 1000 reports ESC [ M and three bytes, unless the terminal also knows mode 1006
# needs: python:pexpect
# timing: sensitive
cat >program.py <<'END'
import os, pexpect

child = pexpect.spawn("loupe", ["--panes", "--no-history"], env=os.environ | {"TERM": "screen", "LANG": "C.UTF-8"}, dimensions=(30, 130), timeout=20)
child.expect("kv")
child.send(b'\x1b[M (%\x1b[M#(%')
child.send(b"INCRBY n 41000\rINCRBY n 999\r")
assert child.expect(["41999", pexpect.TIMEOUT], timeout=8) == 0, "the report became part of the statement"
END
exec "$PYTHON" program.py
