# what: a recorded script does again what was done: a backslash command keeps the family in which it was typed.
# source: \help record: a script that \run plays
printf '%s\n' '\record made.txt' sql '\sample shop' 'SELECT count(*) FROM orders;' '\record off' | loupe > /dev/null 2>&1
loupe run made.txt > out.txt 2>&1 || { cat out.txt; exit 1; }
grep -qx 30 out.txt
