// workload: ordered
// A key-value store with a write-ahead log. Type \help labs for the interface.

const memtable = new Map() // A deleted key has the value null.

// FNV-1a. Different seeds give different 32-bit hashes.
function hash(text, seed) {
  let result = 0x811c9dc5 ^ seed
  for (let i = 0; i < text.length; i++) result = Math.imul(result ^ text.charCodeAt(i), 0x01000193)
  return result >>> 0
}

// Creates or replaces a file atomically.
function writeFile(disk, name, text) {
  disk.remove("temp")
  disk.append("temp", text)
  disk.sync("temp")
  disk.rename("temp", name)
}

function start({ disk }) {
  const lines = disk.read("wal").split("\n")
  const isTorn = lines.pop() !== ""
  if (isTorn) writeFile(disk, "wal", lines.map(line => line + "\n").join(""))
  for (const line of lines) memtable.set(...JSON.parse(line))
}

function get(disk, key) {
  if (memtable.has(key)) return memtable.get(key)
  return null
}

function sorted(entries) {
  return [...entries].sort((a, b) => (a[0] < b[0] ? -1 : 1))
}

// The [key, value] pairs with from <= key < to, in key order.
function scan(disk, from, to) {
  const entries = [...memtable]
  const inRange = entries.filter(([key]) => from <= key && key < to)
  return sorted(new Map(inRange)).filter(([key, value]) => value !== null)
}

function put(disk, key, value) {
  disk.append("wal", JSON.stringify([key, value]) + "\n")
  disk.sync("wal")
  memtable.set(key, value)
}

function request(node, id, op) {
  if (op.f === "get") return node.reply(id, get(node.disk, op.key))
  if (op.f === "scan") return node.reply(id, scan(node.disk, op.from, op.to))
  put(node.disk, op.key, op.f === "put" ? op.value : null)
  node.reply(id, true)
}
