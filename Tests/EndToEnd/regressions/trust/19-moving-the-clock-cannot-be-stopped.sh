# what: Moving the clock far ahead is quick, or --timeout (and Ctrl-C) ends it.
# source: man loupe: "--timeout seconds: End after so long, with status 5"
# timing: sensitive
ulimit -t 5
loupe --clock virtual --timeout 1 --family doc -c 'db.sessions.createIndex({seen: 1}, {expireAfterSeconds: 3600})' -c 'db.sessions.insertOne({})' -c '\clock +36500d' > /dev/null 2>&1
status=$?
[ $status = 5 ] || [ $status = 0 ]
