# what: without a file, \compare runs each typed line on both sides and shows both results on one row
# source: docs/reference/screen.md
# needs: tmux
# timing: sensitive
T="tmux -S $PWD/socket"; trap '$T kill-server' EXIT
$T -u new-session -d -x 140 -y 40 "env LANG=C.UTF-8 TERM=xterm-256color loupe --seed 1 --clock virtual --family sql"; sleep 1
type_line() { $T send-keys -l "$1 "; $T send-keys Enter; sleep 0.5; }
shows() { $T capture-pane -p | grep -c -- "$1"; }
fail() { $T capture-pane -p | grep . | tail -n 2; echo "$1"; exit 1; }
type_line 'CREATE TABLE t (v text);'
type_line '\compare "replicas async" vs "replicas sync"'
type_line '\partition n1 | n2 n3'
type_line "INSERT INTO t VALUES ('x');"
$T capture-pane -p | grep -v '\\compare' | grep -q 'async.* sync' || fail 'the two sides have no heads'
[ "$(shows 'INSERT 0 1.*\(ERROR\|wait\|block\)')" -gt 0 ] || fail 'the two results are not side by side'
