# what: at 80 by 24 with panes, a result of three short rows is visible with its headings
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
start 80 24 "--panes --family sql --seed 1 --clock virtual"
type_line '\sample shop'
type_line 'SELECT name, city FROM customers ORDER BY id LIMIT 3;'
screen | grep -v SELECT | grep -q 'name.*city' || fail 'the headings are not on the screen'
for name in Ada Ben Cleo; do screen | grep -q $name || fail "$name is not on the screen"; done
