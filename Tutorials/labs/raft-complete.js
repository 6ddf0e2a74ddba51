// workload: cas
// Raft as in Figure 2 of the paper. The state machine is one register.

let term = 0
let votedFor = null
const log = [{ term: 0 }] // Entries start at index 1.

let role = "follower"
let votes = new Set()
let commitIndex = 0
let value = null
const nextIndex = {}
const matchIndex = {}

function isMajority(node, count) {
  return count > (node.peers.length + 1) / 2
}

function show(node) {
  node.show({ role, term, log: log.length - 1, commit: commitIndex, value })
}

function start(node, saved) {
  for (const record of saved) {
    if (record.entry) log.splice(record.index, Infinity, record.entry)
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
  log.splice(index, Infinity, entry)
  node.save({ index, entry })
}

function request(node, id, op) {
  if (op.f === "leader") return node.reply(id, role === "leader" ? term : null)
  if (role !== "leader") return node.fail(id, "not the leader")
  setEntry(node, log.length, { term, id, op })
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
  const last = log.length - 1
  for (const peer of node.peers) {
    node.send(peer, { type: "RequestVote", term, last, lastTerm: log[last].term })
  }
}

function isUpToDate({ last, lastTerm }) {
  const ownTerm = log.at(-1).term
  return lastTerm > ownTerm || (lastTerm === ownTerm && last >= log.length - 1)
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
    nextIndex[peer] = log.length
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
  const prev = Math.min(nextIndex[peer], log.length) - 1
  const prevTerm = log[prev].term
  const entries = log.slice(prev + 1)
  node.send(peer, { type: "AppendEntries", term, prev, prevTerm, entries, commit: commitIndex })
}

function onAppendEntries(node, from, message) {
  if (message.term === term) {
    role = "follower"
    resetElectionTimer(node)
  }
  let index = message.prev
  const ok = message.term === term && log[index]?.term === message.prevTerm
  if (ok) {
    for (const entry of message.entries) {
      index++
      if (log[index]?.term !== entry.term) setEntry(node, index, entry)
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
  if (isMajority(node, count) && log[index].term === term) commit(node, index)
}

function commit(node, index) {
  while (commitIndex < index) {
    const { id, op } = log[++commitIndex]
    const result = apply(op)
    node.applied(commitIndex, { id, value })
    if (role === "leader") node.reply(id, result)
  }
}

function apply(op) {
  if (op.f === "read") return value
  if (op.f === "cas" && value !== op.from) return false
  value = op.f === "cas" ? op.to : op.value
  return true
}
