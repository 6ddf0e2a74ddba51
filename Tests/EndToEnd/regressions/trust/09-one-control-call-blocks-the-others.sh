# what: While one call of `loupe control` runs a long sql statement, another call gets its answer from kv.
# source: docs/reference/serve.md, "Long statements": other families and `loupe control` are served
# timing: sensitive
cat > calls.sh <<'END'
loupe control --timeout 8 'sql SELECT count(*) FROM generate_series(1, 300000) a, generate_series(1, 300000) b WHERE a + b = 5' &
sleep 1
loupe control --timeout 4 'kv PING'
status=$?
wait
exit $status
END
loupe serve -- sh calls.sh
