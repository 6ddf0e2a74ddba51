# what: `\help consume` says which values its placeholder WHERE takes, in words or by an example. An incident cannot be solved without knowing.
# source: the incident consumer-lag, which sends the learner to \help stream
loupe --family stream -c '\help consume' > out.txt 2>&1 || { cat out.txt; exit 2; }
grep -qiE 'beginning|earliest|latest|(from|to)=[0-9]' out.txt || { cat out.txt; echo "WHERE is not explained"; exit 1; }
