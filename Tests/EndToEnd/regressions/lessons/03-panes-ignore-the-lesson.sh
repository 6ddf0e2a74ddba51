# what: with --panes, the lesson on join algorithms shows the plan view in a pane once the lesson has introduced it, not only the family's default panes.
# source: docs/reference/screen.md ("displays the lesson's text and exercise next to its views")
# needs: tmux
# timing: sensitive
T="tmux -S $PWD/socket"; trap '$T kill-server' EXIT
await() { for _ in $(seq 100); do $T capture-pane -p | grep -q -- "$1" && return; sleep 0.2; done; echo "never shown: $1"; exit 2; }
$T -u new-session -d -x 160 -y 48 "env LANG=C.UTF-8 TERM=xterm-256color loupe learn --panes join-algorithms"
await 'Enter'
for _ in $(seq 8); do
  $T capture-pane -p | grep -q '─ plan ─\|╭ plan' && break
  $T send-keys Enter; sleep 1.5
done
await '─ plan ─\|╭ plan'
$T capture-pane -p | grep -qE '╭ (▸ )?plan' && exit 0
echo "the panes are: $($T capture-pane -p | grep -oE '╭ [a-z]+' | tr -d '\n')"; exit 1
