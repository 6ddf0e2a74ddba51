# what: Control characters in data are shown at a terminal, in every format, and do not steer it.
# source: VisibleText.swift: "Bytes from a database reach a screen only through here"
cat > terminal.py <<'END'
import os, pty, subprocess, sys
master, slave = pty.openpty()
subprocess.run(["loupe", *sys.argv[1:]], stdin=subprocess.DEVNULL, stdout=slave)
os.close(slave)
shown = os.read(master, 65536)
sys.exit(b"RED" not in shown or b"\x1b[41m" in shown)
END
"$PYTHON" terminal.py --format csv -c "sql SELECT chr(27) || '[41mRED' AS a;"
