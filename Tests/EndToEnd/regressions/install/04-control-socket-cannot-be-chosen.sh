# what: a second process with the same environment can control a server that has no program, as with `docker exec` or a CI service
# source: docs/reference/serve.md: `loupe control` finds the server through LOUPE_CONTROL
# timing: sensitive
# shellcheck disable=SC2046
export LOUPE_CONTROL=$PWD/control
loupe serve $(printf -- '--port %s=0 ' sql doc kv cql cypher search stream queue) >/dev/null 2>&1 &
trap 'kill $!' EXIT
for _ in $(seq 10); do
  sleep 0.5
  loupe control 'kv PING' 2>error.txt | grep -q 'PONG' && exit 0
done
cat error.txt
exit 1
