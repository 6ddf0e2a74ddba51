# what: an endless loop that copies a growing array fails its file within 25 seconds of CPU time, and the next file is graded
# source: docs/reference/labs.md; docs/reference/writing-lessons.md
# timing: sensitive
printf '%s\n' '// workload: ids' 'function request(node, id) { let log = []; for (let i = 0; i < 3; ) log = [...log, i] }' > a.js
printf '%s\n' '// workload: ids' 'function request(node, id) { node.reply(id, id) }' > b.js
(ulimit -t 25; loupe test a.js b.js schedules=2 --junit grades.xml > log 2>&1)
status=$?
echo "status $status"; tail -n 2 log
[ $status = 4 ] && grep -q b.js grades.xml
