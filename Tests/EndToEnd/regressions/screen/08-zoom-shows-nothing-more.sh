# what: a maximized keyspace pane with 45 free rows lists at least 20 of 95 keys
# source: docs/reference/screen.md
# needs: tmux
# timing: sensitive
T="tmux -S $PWD/socket"; trap '$T kill-server' EXIT
export LC_ALL=C.UTF-8
start() { $T -f /dev/null -u new-session -d -x "$1" -y "$2" "env TERM=xterm-256color loupe $3 --no-history" \; set -g status off \; set -s escape-time 0; $T resize-window -x "$1" -y "$2"; sleep 2; }
type_line() { $T send-keys -l "$1 "; $T send-keys Enter; sleep 0.8; }
press() { for key in "$@"; do $T send-keys "$key"; sleep 0.4; done; }
screen() { $T capture-pane -p; }
fail() { echo "$1"; exit 1; }
# The text inside the boxes: `boxes prompt` for the transcript or lesson, `boxes panes` for all others.
boxes() { screen | python3 -c '
import sys
rows, found = sys.stdin.read().splitlines(), []
for y, row in enumerate(rows):
    for x in [i for i, c in enumerate(row) if c == "╭" and row[i + 1:i + 2] == " " and "╮" in row[i:]]:
        end = row.index("╮", x)
        if (row[x + 1:end].strip("▸ ").split()[0] in ("prompt", "lesson")) != (sys.argv[1] == "prompt"): continue
        for line in rows[y:]:
            if line[x:x + 1] == "╰": break
            found.append(line[x + 1:end] + chr(10))
sys.stdout.write("".join(found))
' "$1"; }
start 180 50 "--family kv --seed 1 --clock virtual"
type_line '\sample shop'
type_line '\pane kv.keyspace'
press C-o z
count=$(boxes panes | grep -c 'shop:')
[ "$count" -ge 20 ] || fail "only $count keys"
