import EngineAPI

/// A node of a Dynamo-style leaderless store. Any node can coordinate a request.
///
///     client ─► coordinator ─┬─► replica 1 ─┐
///                            ├─► replica 2 ─┼─► R or W responses ─► client
///                            └─► replica 3 ─┘
///
/// A replica recovers missed writes through hinted handoff (§4.6), read repair (§5) and
/// anti-entropy with Merkle trees (§4.7).
///
/// Invariants:
/// 1. A request succeeds only after a quorum of distinct nodes has responded, and gets one reply.
/// 2. Merging is idempotent, so a duplicated write changes nothing.
/// 3. A node stores hints only for other nodes.
///
/// **Source:** G. DeCandia et al., "Dynamo: Amazon's Highly Available Key-value Store", 2007, to
/// which "§" refers; Cassandra 4.0's documentation.
package struct RingNode: NodeLogic {
  package typealias Changes = Effects<RingMessage, RingRecord>

  /// A record that a node persists.
  package enum RingRecord: Equatable, Sendable {
    case cell(key: Int, Cell)
    case hint(Hint)
    case hintDelivered(Int)
  }

  /// A write held for an unreachable replica (§4.6).
  package struct Hint: Equatable, Sendable {
    var number: Int
    var replica: Int
    var key: Int
    var cell: Cell
  }

  /// A request that this node coordinates.
  package struct PendingRequest: Equatable, Sendable {
    var request: ClientRequest
    var key: Int
    var start: Tick
    /// The number of responses needed: R for a read, W for a write (§4.5).
    var quorum: Int
    /// The contacted replicas that have not responded.
    var awaited: NodeSet
    /// A set, so that a duplicated response counts once.
    package var responded = NodeSet()
    var hasReplied = false
    /// The number of fallback nodes contacted for a sloppy quorum (§4.6).
    var fallbackCount = 0
    /// The version to write, or the merge of the versions read so far.
    package var cell: Cell?
    /// Each replica's version, for read repair.
    var versions: [(node: Int, cell: Cell?)] = []

    package static func == (one: PendingRequest, other: PendingRequest) -> Bool {
      one.request == other.request && one.awaited == other.awaited
    }
  }

  static let timeoutTimer = 0
  static let handoffTimer = 1
  static let antiEntropyTimer = 2

  let id: Int
  let nodeCount: Int
  let options: RingOptions
  private let ring: TokenRing
  /// The stored cells, indexed by key.
  private(set) var cells: [Cell?] = []
  package private(set) var hints: [Hint] = []
  private var hintCount = 0
  package var pending: [Int: PendingRequest] = [:]
  /// The numbers of the pending requests, in arrival order.
  var pendingNumbers: [Int] = []
  /// Overrides R or W for the following requests.
  package var quorumOverride: Int?
  /// The number of Merkle tree hashes sent.
  var hashCount = 0

  package init(id: Int, nodeCount: Int, options: RingOptions) {
    (self.id, self.nodeCount, self.options) = (id, nodeCount, options)
    ring = TokenRing(nodeCount: nodeCount, randomTokensPerNode: options.tokenCountPerNode)
  }

  private init(_ other: RingNode) {
    (id, nodeCount, options, ring) = (other.id, other.nodeCount, other.options, other.ring)
  }

  package mutating func start(from records: [RingRecord], _ effects: inout Changes) {
    self = RingNode(self)
    for record in records {
      switch record {
      case .cell(let key, let cell): merge(cell, into: key)
      case .hint(let hint):
        hints.append(hint)
        hintCount = max(hintCount, hint.number)
      case .hintDelivered(let number): hints.removeAll { $0.number == number }
      }
    }
    if options.usesHintedHandoff {
      effects.setTimer(Self.handoffTimer, after: options.handoffInterval)
    }
    if let interval = options.antiEntropyInterval {
      effects.setTimer(Self.antiEntropyTimer, after: 1 + effects.random.below(interval))
    }
  }

  package static func summary(for message: RingMessage) -> String { message.summary }

  static func token(of key: Int) -> Int64 {
    TokenRing.token(ofHash: StableHash.hash(UInt64(truncatingIfNeeded: key)))
  }

  /// The first N nodes are the key's replicas, and the others are fallbacks (§4.3).
  func preferenceList(of key: Int) -> [Int] {
    ring.preferenceList(at: ring.index(of: Self.token(of: key)))
  }

  // Cell storage.

  package func cell(of key: Int) -> Cell? { key < cells.count ? cells[key] : nil }

  /// Reconciles a version with the stored one (§4.4).
  /// - Returns: whether the stored cell changed.
  @discardableResult
  private mutating func merge(_ cell: Cell, into key: Int) -> Bool {
    while cells.count <= key { cells.append(nil) }
    let merged = cells[key].map { $0.merged(with: cell) } ?? cell
    guard merged != cells[key] else { return false }
    // A set read from a Maelstrom message may be unsorted, and its union is then not idempotent.
    assert(merged.isSet || merged.merged(with: cell) == merged, "merging is idempotent")
    cells[key] = merged
    return true
  }

  mutating func store(_ cell: Cell, under key: Int, _ effects: inout Changes) {
    if merge(cell, into: key), let merged = cells[key] {
      effects.write(.cell(key: key, merged))
    }
  }

  var keyedCells: [(key: Int, cell: Cell)] {
    cells.enumerated().compactMap { key, cell in cell.map { (key, $0) } }
  }

  // Message handling.

  package mutating func receive(_ message: RingMessage, from sender: Int, _ effects: inout Changes)
  {
    switch message {
    case .put(let number, let key, let cell, let replica):
      if let replica {
        storeHint(for: replica, key, cell, &effects)
      } else {
        store(cell, under: key, &effects)
      }
      respond(.putResponse(number: number), to: sender, &effects)
    case .putResponse(let number): handlePutResponse(number, by: sender, &effects)
    case .get(let number, let key):
      respond(.getResponse(number: number, cell(of: key)), to: sender, &effects)
    case .getResponse(let number, let cell): handleGetResponse(number, cell, from: sender, &effects)
    case .hintedHandoff(let hint, let key, let cell):
      store(cell, under: key, &effects)
      effects.send(.hintedHandoffResponse(hint: hint), to: sender)
    case .hintedHandoffResponse(let number):
      hints.removeAll { $0.number == number }
      effects.write(.hintDelivered(number))
    case .merkleHashes(let range, let hashes):
      handleMerkleHashes(hashes, from: range, with: sender, &effects)
    case .syncRange(let range, let theirs, let wantsResponse):
      if wantsResponse { sendRange(range, to: sender, wantsResponse: false, &effects) }
      for keyed in theirs { store(keyed.cell, under: keyed.key, &effects) }
    }
  }

  package mutating func wake(_ timer: Int, _ effects: inout Changes) {
    switch timer {
    case Self.timeoutTimer: checkTimeouts(&effects)
    case Self.handoffTimer: deliverHints(&effects)
    default: startAntiEntropy(&effects)
    }
  }

  /// Hinted handoff: periodically sends stored hints to their replicas (§4.6).
  private func deliverHints(_ effects: inout Changes) {
    for hint in hints.prefix(100) {
      effects.send(.hintedHandoff(hint: hint.number, key: hint.key, hint.cell), to: hint.replica)
    }
    effects.setTimer(Self.handoffTimer, after: options.handoffInterval)
  }

  func respond(_ message: RingMessage, to node: Int, _ effects: inout Changes) {
    effects.send(message, to: node, after: options.responseTime.draw(&effects.random))
  }

  /// Stores a write for hinted handoff. It is deleted once the replica acknowledges it (§4.6).
  mutating func storeHint(for replica: Int, _ key: Int, _ cell: Cell, _ effects: inout Changes) {
    guard options.usesHintedHandoff else { return }
    assert(replica != id, "a hint is for another node (§4.6)")
    hintCount += 1
    let hint = Hint(number: hintCount, replica: replica, key: key, cell: cell)
    hints.append(hint)
    effects.write(.hint(hint))
    effects.trace("keeps a hint for n\(replica + 1)")
  }
}
