# what: under serve --panes, a client's failed query appears on the screen
# source: docs/reference/screen.md; pg_activity, Redis MONITOR and PostgreSQL's log all show a client's statements
# needs: tmux python:psycopg
# timing: sensitive
T="tmux -S $PWD/socket"; trap '$T kill-server' EXIT
export LC_ALL=C.UTF-8
start() { $T -f /dev/null -u new-session -d -x "$1" -y "$2" "env TERM=xterm-256color loupe $3 --no-history" \; set -g status off \; set -s escape-time 0; $T resize-window -x "$1" -y "$2"; sleep 2; }
type_line() { $T send-keys -l "$1 "; $T send-keys Enter; sleep 0.8; }
press() { for key in "$@"; do $T send-keys "$key"; sleep 0.4; done; }
screen() { $T capture-pane -p; }
fail() { echo "$1"; exit 1; }
port=${FIRST_PORT:-21100}; ports=; n=$port
for family in sql doc kv cql cypher search stream queue queue-management; do ports="$ports --port $family=$n"; n=$((n + 1)); done
start 180 50 "serve --panes $ports"
"$PYTHON" - "$port" <<'END' || exit 2
import psycopg, sys
sql = psycopg.connect(host="127.0.0.1", port=int(sys.argv[1]), user="postgres", autocommit=True)
sql.execute("CREATE TABLE visits (n int)")
try: sql.execute("SELECT misspelt FROM visits")
except psycopg.errors.UndefinedColumn: pass
END
sleep 1
screen | grep -q misspelt || fail 'the failed query is not on the screen'
