# what: a store that syncs its log passes, and one that does not fails
# source: docs/reference/labs.md; both programs were run in a separate simulator
cat >right.js <<'END'
// workload: store
const data = new Map()
function apply([key, value]) { value === null ? data.delete(key) : data.set(key, value) }
function write(node, text) {
  node.disk.append("log", text)
  node.disk.sync("log")
}
function start(node) {
  const lines = node.disk.read("log").split("\n")
  if (lines.pop() !== "") write(node, "!\n")
  for (const line of lines) if (line.endsWith("]")) try { apply(JSON.parse(line)) } catch (error) {}
}
function request(node, id, op) {
  if (op.f === "get") return node.reply(id, data.has(op.key) ? data.get(op.key) : null)
  const record = [op.key, op.f === "put" ? op.value : null]
  write(node, JSON.stringify(record) + "\n")
  apply(record)
  node.reply(id, true)
}
END
sed '/node.disk.sync/d' right.js >wrong.js
loupe test right.js || { echo 'the right program was rejected'; exit 1; }
loupe test wrong.js; [ $? = 4 ] || { echo 'a lost write was not found'; exit 1; }
