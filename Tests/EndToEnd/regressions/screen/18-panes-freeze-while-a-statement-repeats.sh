# what: the panes follow a statement that \watch repeats
# source: docs/reference/screen.md
# needs: tmux
# timing: sensitive
export LC_ALL=C.UTF-8
fail() { echo "$1"; exit 1; }
T="tmux -S $PWD/socket"; trap '$T kill-server' EXIT
screen() { $T capture-pane -p; }
await() { for _ in $(seq 200); do "$@" && return; sleep 0.1; done; screen; return 1; }
shows() { screen | grep -qE -- "$1"; }
start() { $T -f /dev/null -u new-session -d -x "$1" -y "$2" "env TERM=xterm-256color loupe $3 --seed 1 --no-history" \; set -g status off; $T resize-window -x "$1" -y "$2"; await shows '[a-z]>' || fail 'no prompt'; }
type_line() { $T send-keys -l "$1 "; $T send-keys Enter; }
# The text inside the pane with the given title.
pane() { screen | python3 -c '
import re, sys
rows = sys.stdin.read().splitlines()
for y, row in enumerate(rows):
    for box in re.finditer("╭ (?:▸ )?" + sys.argv[1] + "[^╮]*╮", row):
        for line in rows[y + 1:]:
            if line[box.start():].startswith("╰"): break
            print(line[box.start() + 1:box.end() - 1])
' "$1"; }
# The pane must change twice, because one update could come from the \watch command itself.
has_changed() { local now; now=$(pane keyspace); [[ $now == *visits* && $now != "$before" ]] && before=$now; }
before=
start 120 35 "--panes --family kv"
type_line 'INCR visits'
await has_changed || fail 'the pane does not show the key'
type_line '\watch 0.3'
for _ in 1 2; do await has_changed || fail 'the pane does not change while the statement repeats'; done
