# what: in a terminal of 140 columns, \vs shows the whole statements that it is there to compare; views are cut at 78 columns whatever the window.
# source: tables of results, which use the whole window

cat > terminal.py <<'END'
"""terminal.py COLUMNS ROWS KEYS…: types each piece at the prompt of a terminal of that size, and prints what came for the last."""
import fcntl, os, pty, re, select, struct, sys, termios
pid, fd = pty.fork()
if pid == 0:
    fcntl.ioctl(0, termios.TIOCSWINSZ, struct.pack("HHHH", int(sys.argv[2]), int(sys.argv[1]), 0, 0))
    os.execvpe("loupe", ["loupe", "--no-history"], os.environ | {"TERM": "xterm", "LANG": "C.UTF-8", "NO_COLOR": "1"})
def answer():
    data = b""
    while select.select([fd], [], [], 2 if data else 20)[0]: data += os.read(fd, 65536)
    return re.sub(r"\x1b\[[0-9;?]*[A-Za-z]|\r", "", data.decode(errors="replace"))
text = answer()
for keys in sys.argv[3:]:
    os.write(fd, keys.encode()); text = answer()
os.kill(pid, 9); print(text)
END
python3 terminal.py 140 40 $'\\vs friends\r' > out.txt
grep -q FOLLOWS out.txt || { cat out.txt; exit 2; }
if grep -E '(MATCH|SELECT).*…$' out.txt; then exit 1; fi
