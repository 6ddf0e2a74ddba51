# what: in an-election at 120 columns, the raft pane keeps each node's log on one row. Today the last entries wrap to a row of their own, under the wrong index.
# source: docs/reference/screen.md (panes stand beside the prompt from 120 columns)
# needs: tmux
# timing: sensitive
T="tmux -S $PWD/socket"; trap '$T kill-server' EXIT
$T -u new-session -d -x 120 -y 35 "env LANG=C.UTF-8 TERM=xterm-256color loupe learn --panes an-election"
sleep 2
for _ in 1 2 3 4 5 6 7; do
  $T send-keys Enter; sleep 1
  $T capture-pane -p > screen.txt
  grep -q '╭ raft' screen.txt && seen=yes
  if LC_ALL=C.UTF-8 grep -E '│ {20,}([0-9()·]+ +)+│$' screen.txt; then echo "log entries are wrapped"; exit 1; fi
done
[ "$seen" = yes ] || { echo "the raft pane was never shown"; exit 2; }
