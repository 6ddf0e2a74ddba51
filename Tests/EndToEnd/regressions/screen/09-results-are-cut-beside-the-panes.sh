# what: at 120 by 35, the query that \sample suggests shows the records' values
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
start 120 35 "--panes --family stream --seed 1 --clock virtual"
type_line '\sample shop'
type_line 'consume orders from=beginning max=3'
screen | grep -q 'Ada' || fail 'no result'
! screen | grep -q 'columns hidden' || fail 'columns are hidden'
screen | grep -q 'value' || fail 'the values are not shown'
