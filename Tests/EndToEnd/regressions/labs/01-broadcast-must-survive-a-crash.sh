# what: gossip that saves its values passes, and the same gossip without saving fails
# source: docs/reference/labs.md; both programs were run in a separate simulator
cat >right.js <<'END'
// workload: broadcast
const values = new Set()
function learn(node, value) {
  if (values.has(value)) return
  values.add(value)
  node.save(value)
}
function start(node, saved) {
  saved.forEach(value => values.add(value))
  node.setTimer("gossip", 200)
}
function request(node, id, op) {
  if (op.f === "broadcast") learn(node, op.value)
  node.reply(id, op.f === "read" ? [...values] : true)
}
function receive(node, from, message) { message.forEach(value => learn(node, value)) }
function timer(node) {
  node.peers.forEach(peer => node.send(peer, [...values]))
  node.setTimer("gossip", 200)
}
END
sed '/node.save/d' right.js >wrong.js
loupe test right.js || { echo 'the right program was rejected'; exit 1; }
loupe test wrong.js; [ $? = 4 ] || { echo 'a lost value was not found'; exit 1; }
