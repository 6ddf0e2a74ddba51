# what: an exception names the line inside the function, and a node that never answers fails
# source: docs/reference/labs.md
# shellcheck disable=SC2015
cat >typo.js <<'END'
// workload: ids
function next(state) {
  return state.counter.value
}
function request(node, id) { node.reply(id, next({})) }
END
loupe test typo.js >out.txt 2>&1; [ $? = 4 ] && grep -q 'typo.js:3' out.txt && grep -q request out.txt || { cat out.txt; echo 'no line and call stack'; exit 1; }
printf '// workload: register\nfunction request() {}\n' >silent.js
loupe test silent.js; [ $? = 4 ]
