# what: the request monitor distinguishes two queries that share a long column list, as an ORM's queries do
# source: docs/reference/screen.md
# needs: tmux python:psycopg
# timing: sensitive
export LC_ALL=C.UTF-8
fail() { echo "$1"; exit 1; }
T="tmux -S $PWD/socket"; trap '$T kill-server' EXIT
screen() { $T capture-pane -p; }
await() { for _ in $(seq 200); do "$@" && return; sleep 0.1; done; screen; return 1; }
shows() { screen | grep -qE -- "$1"; }
start() { $T -f /dev/null -u new-session -d -x "$1" -y "$2" "env TERM=xterm-256color loupe $3 --seed 1 --no-history" \; set -g status off; $T resize-window -x "$1" -y "$2"; await shows '[a-z]>' || fail 'no prompt'; }
# The text inside the pane with the given title.
pane() { screen | python3 -c '
import re, sys
rows = sys.stdin.read().splitlines()
for y, row in enumerate(rows):
    for box in re.finditer("╭ (?:▸ )?" + sys.argv[1] + "[^╮]*╮", row):
        for line in rows[y + 1:]:
            if line[box.start():].startswith("╰"): break
            print(line[box.start() + 1:box.end() - 1])
' "$1"; }
port=${FIRST_PORT:-23740}; ports=; n=$port
for family in sql doc kv cql cypher search stream queue queue-management; do ports="$ports --port $family=$n"; n=$((n + 1)); done
start 120 35 "serve --panes $ports"
"$PYTHON" - "$port" <<'END' || fail 'the client failed'
import sys, psycopg
db = psycopg.connect(host="127.0.0.1", port=int(sys.argv[1]), user="postgres", autocommit=True)
names = "id account_id requester_email subject created_at updated_at priority channel".split()
db.execute("CREATE TABLE tickets (" + ", ".join(n + " int" for n in names + ["owner", "stage"]) + ")")
columns = ", ".join(f'"tickets"."{n}"' for n in names)
for key in ("owner", "stage"):
    db.execute(f"SELECT {columns} FROM tickets WHERE {key} = %s", [1])
END
shows_both() { local shown; shown=$(pane requests | grep -v CREATE); grep -q 'owner *=' <<<"$shown" && grep -q 'stage *=' <<<"$shown"; }
await shows_both || fail 'the two queries look the same'
