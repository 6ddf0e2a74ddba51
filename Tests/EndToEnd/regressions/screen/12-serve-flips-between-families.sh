# what: while an application writes to sql and kv in turn, the screen holds still
# source: docs/reference/screen.md
# needs: tmux python:psycopg python:redis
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
start 140 40 "serve --panes $ports"
"$PYTHON" - "$port" "$PWD/socket" <<'END' || fail 'the screen does not hold still'
import re, subprocess, sys, time
port = int(sys.argv[1])
import psycopg, redis
sql = psycopg.connect(host="127.0.0.1", port=port, user="postgres", autocommit=True)
sql.execute("CREATE TABLE visits (n int)")
kv = redis.Redis("127.0.0.1", port + 2)
seen = []
for turn in range(12):
    sql.execute("INSERT INTO visits VALUES (1)") if turn % 2 else kv.incr("hits")
    time.sleep(0.2)
    text = subprocess.run(["tmux", "-S", sys.argv[2], "capture-pane", "-p"], capture_output=True, encoding="utf-8").stdout
    seen.append(re.findall(r"╭ (?:▸ )?(\w+)", text))
changes = sum(old != new for old, new in zip(seen, seen[1:]))
print("the set of panes changed", changes, "times in 12 writes")
sys.exit(changes > 3)
END
