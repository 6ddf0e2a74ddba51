# what: Adding to a text in a loop costs what is added, not the whole text each time.
# source: JavaScript engines (mongosh runs on V8), which append in constant time
# timing: sensitive
# Processor time for a job of size N and one of 8 N: about eight times as much is right, sixty-four times is not.
seconds() { local TIMEFORMAT=%U; { time loupe --family doc -c "${job//SIZE/$1}" > /dev/null 2>&1; } 2>&1; }
job='let t = ""; for (let i = 0; i < SIZE; i++) t += "line " + i + "\n"; t.length'
small=$(seconds 10000) large=$(seconds 80000)
echo "$small s, then $large s"
awk "BEGIN { exit !($large < 20 * $small + 0.2) }"
