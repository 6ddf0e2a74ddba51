# what: Hindi text in a result table does not push the borders in its row to the right
# source: tmux and wcwidth(3), which give a spacing vowel sign (category Mc) one column
# needs: tmux
# timing: sensitive
export LANG=C.UTF-8 LC_ALL=C.UTF-8
screen() { tmux -u -S "$PWD/socket" "$@"; }
trap 'screen kill-server' EXIT
screen new -d -x 130 -y 24 'loupe sql --panes --no-history'
await() { for _ in $(seq 60); do screen capture-pane -p | grep -q "$1" && return; sleep 0.3; done; exit 1; }
await 'sql>'
screen send-keys -l "SELECT 'किताबों की दुकान' AS shop; "
screen send-keys Enter
await '1 row'
screen capture-pane -p >frame.txt
python3 - <<'END'
import ctypes, locale

locale.setlocale(locale.LC_ALL, "C.UTF-8")
width = lambda text: ctypes.CDLL(None).wcswidth(ctypes.c_wchar_p(text), ctypes.c_size_t(len(text)))
lines = open("frame.txt", encoding="utf-8").read().splitlines()
top = next(index for index, line in enumerate(lines) if line.startswith("│ ┌"))
edge = width(lines[top][: lines[top].index("┐")])
row = lines[top + 3]
borders = [width(row[:index]) for index, letter in enumerate(row) if letter == "│"]
assert edge in borders, f"the table ends in column {edge}, but this row has borders in {borders}: {row}"
END
