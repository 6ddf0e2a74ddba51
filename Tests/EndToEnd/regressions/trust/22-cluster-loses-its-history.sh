# what: After 18 MB of writes to a cluster, a baseline can still be saved and restored.
# source: docs/reference/serve.md
# build: optimized
"$PYTHON" -c 'print("id,body"); [print(i, "x" * 9000, sep=",") for i in range(2000)]' > big.csv
loupe --family sql > log <<'END'
\topology sql cluster
\import big.csv
\baseline save
DELETE FROM big WHERE id < 10;
\baseline restore
SELECT count(*) FROM big;
END
[ "$(tail -n 1 log)" = 2000 ]
