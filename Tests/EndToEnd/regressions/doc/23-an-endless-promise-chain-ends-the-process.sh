# what: A loop that chains promises without end fails with a memory error, and the session continues.
# source: docs/reference/limits.md
loupe doc --keep-going --memory 600MB \
  -c '{ let p = Promise.resolve(); for (;;) p = p.then(() => 1) }' -c 'kv ECHO alive' | grep alive
