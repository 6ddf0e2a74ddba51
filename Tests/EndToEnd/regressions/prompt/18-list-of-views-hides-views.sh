# what: \view in a new session lists the views of all families, or says that others have theirs.
# source: \help view: with no argument, it lists the views
# shellcheck disable=SC2015
loupe -c '\view' > out.txt 2>&1
grep -qE 'mvcc|\bsql\b' out.txt && grep -qE 'lsm|\bcql\b' out.txt || { echo "only the views of kv are listed, with no word of others"; exit 1; }
