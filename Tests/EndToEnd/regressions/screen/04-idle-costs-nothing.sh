# what: an open screen uses no processor while nothing happens
# source: docs/reference/screen.md
# needs: tmux
# timing: sensitive
T="tmux -S $PWD/socket"; trap '$T kill-server' EXIT
$T -u new-session -d -x 140 -y 40 "env LANG=C.UTF-8 TERM=xterm-256color loupe --seed 1 --clock virtual --panes"; sleep 1
type_line() { $T send-keys -l "$1 "; $T send-keys Enter; sleep 0.5; }
shows() { $T capture-pane -p | grep -c -- "$1"; }
fail() { $T capture-pane -p | grep . | tail -n 2; echo "$1"; exit 1; }
type_line 'DEBUG POPULATE 1000000'; sleep 3
[ "$($T display -p '#{alternate_on}')" = 1 ] || fail 'no screen'
pid=$($T display -p '#{pane_pid}'); ticks() { awk '{ print $14 + $15 }' "/proc/$pid/stat"; }
before=$(ticks); sleep 4; used=$(($(ticks) - before))
[ "$used" -le 4 ] || fail "$used ticks in four idle seconds"
