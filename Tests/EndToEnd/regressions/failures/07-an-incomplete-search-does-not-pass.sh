# what: a search that leaves writes untried does not pass; here the untried write is a retried INCR, which 20 runs find
# source: docs/reference/faults.md gives status 1 when nothing was tested; CI reads only the status
# shellcheck disable=SC2016
cat >app.sh <<'END'
r() { loupe "$REDIS_URL" -c "$*"; }
r SET a 1; r HSET b c 1; r LPUSH l 1; r INCR n || r INCR n
END
loupe serve --seed 1 --shake 2 --check 'test "$(loupe "$REDIS_URL" -c "GET n")" = 1' -- sh app.sh >out.txt 2>&1
[ $? = 1 ] && grep 'The search is incomplete' out.txt
