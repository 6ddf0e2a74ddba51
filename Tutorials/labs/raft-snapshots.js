// workload: cas
// Raft as in Figures 2 and 13 of the paper. The state machine is one register.

let term = 0
let votedFor = null
let snapshot = { index: 0, term: 0, value: null, sessions: {} }
let log = [{ term: 0 }] // log[0] stands for the last entry of the snapshot.

let role = "follower"
let votes = new Set()
let commitIndex = 0
let value = null
let sessions = {}
const nextIndex = {}
const matchIndex = {}

function lastIndex() {
  return snapshot.index + log.length - 1
}

function entryAt(index) {
  return log[index - snapshot.index]
}

function isMajority(node, count) {
  return count > (node.peers.length + 1) / 2
}

function show(node) {
  node.show({ role, term, log: lastIndex(), commit: commitIndex, value })
}

function start(node, saved) {
  for (const record of saved) {
    if (record.snapshot) restore(record.snapshot, record.log)
    else if (record.entry) log.splice(record.index - snapshot.index, Infinity, record.entry)
    else [term, votedFor] = [record.term, record.votedFor]
  }
  resetElectionTimer(node)
  show(node)
}

function setTermAndVote(node, newTerm, vote) {
  term = newTerm
  votedFor = vote
  node.save({ term, votedFor })
}

// Stores an entry, and removes all entries after it.
function setEntry(node, index, entry) {
  log.splice(index - snapshot.index, Infinity, entry)
  node.save({ index, entry })
}

function request(node, id, op) {
  if (op.f === "leader") return node.reply(id, role === "leader" ? term : null)
  if (role !== "leader") return node.fail(id, "not the leader")
  setEntry(node, lastIndex() + 1, { term, id, op })
  replicate(node)
  show(node)
}

function timer(node, name) {
  if (name === "election") resetElectionTimer(node)
  if (name === "election" && role !== "leader") startElection(node)
  if (name === "heartbeat" && role === "leader") replicate(node)
  show(node)
}

function receive(node, from, message) {
  if (message.term > term) {
    setTermAndVote(node, message.term, null)
    role = "follower"
  }
  if (message.type === "RequestVote") onRequestVote(node, from, message)
  else if (message.type === "AppendEntries") onAppendEntries(node, from, message)
  else if (message.type === "InstallSnapshot") onInstallSnapshot(node, from, message)
  else if (message.term < term) return
  else if (message.type === "Vote") onVote(node, from, message)
  else onAppended(node, from, message)
  show(node)
}

// Elections

function resetElectionTimer(node) {
  node.setTimer("election", 200 + 200 * node.random())
}

function startElection(node) {
  role = "candidate"
  setTermAndVote(node, term + 1, node.id)
  votes = new Set([node.id])
  const last = lastIndex()
  for (const peer of node.peers) {
    node.send(peer, { type: "RequestVote", term, last, lastTerm: log.at(-1).term })
  }
}

function isUpToDate({ last, lastTerm }) {
  const ownTerm = log.at(-1).term
  return lastTerm > ownTerm || (lastTerm === ownTerm && last >= lastIndex())
}

function onRequestVote(node, from, message) {
  const granted = message.term === term && (votedFor ?? from) === from && isUpToDate(message)
  if (granted) {
    setTermAndVote(node, term, from)
    resetElectionTimer(node)
  }
  node.send(from, { type: "Vote", term, granted })
}

function onVote(node, from, message) {
  if (role !== "candidate" || !message.granted) return
  votes.add(from)
  if (!isMajority(node, votes.size)) return
  role = "leader"
  for (const peer of node.peers) {
    nextIndex[peer] = lastIndex() + 1
    matchIndex[peer] = 0
  }
  replicate(node)
}

// Replication

function replicate(node) {
  for (const peer of node.peers) sendEntries(node, peer)
  node.setTimer("heartbeat", 80)
}

function sendEntries(node, peer) {
  const prev = Math.min(nextIndex[peer] - 1, lastIndex())
  if (prev < snapshot.index) return node.send(peer, { type: "InstallSnapshot", term, snapshot })
  const prevTerm = entryAt(prev).term
  const entries = log.slice(prev - snapshot.index + 1)
  node.send(peer, { type: "AppendEntries", term, prev, prevTerm, entries, commit: commitIndex })
}

function onAppendEntries(node, from, message) {
  if (message.term === term) {
    role = "follower"
    resetElectionTimer(node)
  }
  let index = message.prev
  // The entries of a snapshot are committed, so they match the leader's.
  const matches = entryTerm => index <= snapshot.index || entryAt(index)?.term === entryTerm
  const ok = message.term === term && matches(message.prevTerm)
  if (ok) {
    for (const entry of message.entries) {
      index++
      if (!matches(entry.term)) setEntry(node, index, entry)
    }
    commit(node, Math.min(message.commit, index))
  }
  node.send(from, { type: "Appended", term, ok, index })
}

function onAppended(node, from, { ok, index }) {
  if (role !== "leader") return
  if (!ok) {
    if (index !== nextIndex[from] - 1) return // The rejection of an earlier attempt.
    nextIndex[from] = Math.max(1, index)
    return sendEntries(node, from)
  }
  matchIndex[from] = Math.max(matchIndex[from], index)
  nextIndex[from] = matchIndex[from] + 1
  if (index <= commitIndex) return
  const count = 1 + node.peers.filter(peer => matchIndex[peer] >= index).length
  if (isMajority(node, count) && entryAt(index).term === term) commit(node, index)
}

function commit(node, index) {
  while (commitIndex < index) {
    const { id, op } = entryAt(++commitIndex)
    const result = applyOnce(op)
    node.applied(commitIndex, { id, value })
    if (role === "leader") node.reply(id, result)
  }
  if (commitIndex - snapshot.index >= 8) takeSnapshot(node)
}

// Each client has one operation at a time, so only its last result is needed.
function applyOnce(op) {
  if (!op.client) return apply(op)
  const last = sessions[op.client]
  if (last && op.seq <= last.seq) return last.result
  const result = apply(op)
  sessions[op.client] = { seq: op.seq, result }
  return result
}

function apply(op) {
  if (op.f === "read") return value
  if (op.f === "cas" && value !== op.from) return false
  value = op.f === "cas" ? op.to : op.value
  return true
}

// Snapshots

function takeSnapshot(node) {
  install(node, { index: commitIndex, term: entryAt(commitIndex).term, value, sessions })
}

// Keeps the entries after the snapshot only if the log has the snapshot's last entry.
function install(node, newer) {
  const hasLast = entryAt(newer.index)?.term === newer.term
  restore(newer, hasLast ? log.slice(newer.index - snapshot.index) : [{ term: newer.term }])
  node.rewrite([{ term, votedFor }, { snapshot, log }])
}

function restore(newSnapshot, newLog) {
  snapshot = newSnapshot
  log = newLog
  commitIndex = snapshot.index
  value = snapshot.value
  sessions = { ...snapshot.sessions }
}

function onInstallSnapshot(node, from, message) {
  const ok = message.term === term
  if (ok) {
    role = "follower"
    resetElectionTimer(node)
    if (message.snapshot.index > commitIndex) install(node, message.snapshot)
  }
  node.send(from, { type: "Appended", term, ok, index: message.snapshot.index })
}
