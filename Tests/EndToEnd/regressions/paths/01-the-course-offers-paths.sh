# what: the first screen of the course offers the paths, and the classic topics have lessons
# shellcheck disable=SC2015
loupe learn </dev/null 2>&1 | head -n 30 >out.txt
for path in evening interview semester; do grep -qi $path out.txt || { echo "no path $path"; exit 1; }; done
for topic in 'two-phase locking' 'buffer pool' 'point-in-time recovery' 'sql injection'; do
  loupe learn "$topic" </dev/null 2>&1 | grep -qi "$topic" && ! loupe learn "$topic" </dev/null 2>&1 | grep -q ERROR || { echo "no lesson on $topic"; exit 1; }
done
