# what: at 80 by 24, where two of three panes are hidden, the screen names Tab once a pane has the focus
# source: docs/reference/screen.md: hidden panes are selected with Tab, and the last row lists the keys that work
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
press C-o
screen | grep -qw 'Tab' || fail 'nothing says how to reach the other panes'
