# what: a newcomer learns of the live panes from the first screen, or starts in them
# source: README: showing internal state is what Loupe is for; lazygit's design principles (discoverability)
# needs: tmux
# timing: sensitive
T="tmux -S $PWD/socket"; trap '$T kill-server' EXIT
export LC_ALL=C.UTF-8
start() { $T -f /dev/null -u new-session -d -x "$1" -y "$2" "env TERM=xterm-256color loupe $3 --no-history" \; set -g status off \; set -s escape-time 0; $T resize-window -x "$1" -y "$2"; sleep 2; }
type_line() { $T send-keys -l "$1 "; $T send-keys Enter; sleep 0.8; }
press() { for key in "$@"; do $T send-keys "$key"; sleep 0.4; done; }
screen() { $T capture-pane -p; }
fail() { echo "$1"; exit 1; }
start 140 40 ""
[ "$($T display -p '#{alternate_on}')" = 1 ] || screen | grep -q 'panes' || fail 'the first screen does not lead to the panes'
