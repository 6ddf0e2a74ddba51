# what: the lesson on publish and subscribe has a pane with its channels
# source: docs/reference/screen.md
# needs: tmux
# timing: sensitive
T="tmux -S $PWD/socket"; trap '$T kill-server' EXIT
export LC_ALL=C.UTF-8
start() { $T -f /dev/null -u new-session -d -x "$1" -y "$2" "env TERM=xterm-256color loupe $3 --no-history" \; set -g status off \; set -s escape-time 0; $T resize-window -x "$1" -y "$2"; sleep 2; }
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
start 140 40 "learn publish-and-subscribe --panes"
for _ in 1 2 3 4 5 6 7; do press Enter; boxes panes | grep -qE 'pubsub|channel' && exit 0; done
fail 'no pane shows the subscriptions'
