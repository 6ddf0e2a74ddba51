# what: the default panes of a cql cluster show the ring at 80 by 24, and follow a fault
# source: docs/reference/screen.md
# needs: tmux
# timing: sensitive
T="tmux -S $PWD/socket"; trap '$T kill-server' EXIT
$T -u new-session -d -x 80 -y 24 "env LANG=C.UTF-8 TERM=xterm-256color loupe --seed 1 --clock virtual --panes --family cql"; sleep 1
type_line() { $T send-keys -l "$1 "; $T send-keys Enter; sleep 0.5; }
shows() { $T capture-pane -p | grep -c -- "$1"; }
fail() { $T capture-pane -p | grep . | tail -n 2; echo "$1"; exit 1; }
type_line '\topology cql cluster nodes=5'
type_line "CREATE KEYSPACE s WITH replication = {'class': 'SimpleStrategy', 'replication_factor': 3};"
[ "$(shows ring)" -gt 0 ] && [ "$(shows n5)" -gt 0 ] && [ "$(shows 'cql.*>')" -gt 0 ] || fail 'ring and prompt should both be there'
type_line '\stop n5'
type_line '\advance 30s'
[ "$(shows 'n5.*\(down\|stopped\)')" -gt 0 ] || fail 'the pane does not show that n5 is down'
$T resize-window -x 150 -y 45; sleep 1
[ "$($T capture-pane -p | LC_ALL=C.UTF-8 wc -L)" -gt 140 ] || fail 'the screen did not grow'
