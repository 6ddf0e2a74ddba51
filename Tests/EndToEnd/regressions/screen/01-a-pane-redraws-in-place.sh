# what: a pane stands to the right of the prompt, follows each statement in place, and has color
# source: docs/reference/screen.md
# needs: tmux
# timing: sensitive
T="tmux -S $PWD/socket"; trap '$T kill-server' EXIT
$T -u new-session -d -x 140 -y 40 "env LANG=C.UTF-8 TERM=xterm-256color loupe --seed 1 --clock virtual "; sleep 1
type_line() { $T send-keys -l "$1 "; $T send-keys Enter; sleep 0.5; }
shows() { $T capture-pane -p | grep -c -- "$1"; }
fail() { $T capture-pane -p | grep . | tail -n 2; echo "$1"; exit 1; }
type_line '\pane kv.wal'
type_line 'SET first 1'
type_line 'SET second 2'
half() { $T capture-pane -p | PYTHONUTF8=1 python3 -c "import sys; print(''.join(row[$1] + chr(10) for row in sys.stdin.read().splitlines()[:-2]))"; }
half :40 | grep -q 'SET second' || fail 'the transcript is not on the left'
half 40: | grep -q 'SET second' || fail 'the pane is not on the right'
[ "$(half 40: | grep -c 'SET first')" = 1 ] || fail 'the pane should be drawn once, in place'
$T capture-pane -p -e | grep -qE $'\e\\[([0-9;]*;)?(3[1-6]|9[1-6]|38)' || fail 'no color'
type_line '\panes off'
[ "$($T display -p '#{alternate_on}')" = 0 ] || fail 'the screen was not given back'
