# what: a file of SQL that is run without --family either runs as SQL or is answered with how to do that; the prompt has such a hint, scripts get a Redis error.
# source: Loupe's own prompt: That is for sql
printf 'CREATE TABLE t (a int);\nINSERT INTO t VALUES (1);\n' > schema.sql
loupe run schema.sql > out.txt 2>&1 && exit 0
sed 's/schema\.sql//g' out.txt | grep -qE -- '--family|\bsql\b' || { cat out.txt; exit 1; }
