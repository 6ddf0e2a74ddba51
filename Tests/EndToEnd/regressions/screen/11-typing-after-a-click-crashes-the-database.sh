# what: a user who clicks the log pane and then types a statement keeps the data
# source: docs/reference/screen.md; lazygit's design principles (ask before a destructive action)
# needs: tmux
# timing: sensitive
T="tmux -S $PWD/socket"; trap '$T kill-server' EXIT
export LC_ALL=C.UTF-8
start() { $T -f /dev/null -u new-session -d -x "$1" -y "$2" "env TERM=xterm-256color loupe $3 --no-history" \; set -g status off \; set -s escape-time 0; $T resize-window -x "$1" -y "$2"; sleep 2; }
type_line() { $T send-keys -l "$1 "; $T send-keys Enter; sleep 0.8; }
press() { for key in "$@"; do $T send-keys "$key"; sleep 0.4; done; }
screen() { $T capture-pane -p; }
fail() { echo "$1"; exit 1; }
start 140 40 "--family kv --seed 1 --clock virtual"
type_line '\pane kv.wal'
type_line 'SET city Paris'
$T send-keys -l $'\e[<0;100;12M\e[<0;100;12m'; sleep 0.5
$T send-keys -l 'incr visits'; sleep 1
press Escape Escape C-c
type_line 'STRLEN city'
screen | grep -q '(integer) 5' || fail 'the key is gone'
