# what: for sensor readings that outgrow one machine, the advice is not the store that must hold them all in memory
# source: Loupe's own \guide (readings: cql) and its lesson sensor-readings
loupe -c '\decide readings machines=many loss=second' > out.txt 2>&1
grep -q 'decide' out.txt || { cat out.txt; exit 2; }
if grep -E '(take|choose|use|pick|recommend[a-z]*:?) (kv|Redis)\b' out.txt; then exit 1; fi
