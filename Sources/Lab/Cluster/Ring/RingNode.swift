import Core

/// A node of a store without a leader: any node takes any request, and the replicas of its key
/// decide together.
///
///     client ─► coordinator ─┬─► replica 1 ─┐
///                            ├─► replica 2 ─┼─► enough have answered ─► client
///                            └─► replica 3 ─┘   the others hear of it, too
///
/// What a replica misses reaches it in three ways: hints that are kept for it, repair behind reads,
/// and comparing everything now and then.
///
/// **Source:** G. DeCandia et al., "Dynamo: Amazon's Highly Available Key-value Store", 2007;
/// Cassandra 4.0's documentation.
struct RingNode: NodeLogic {
  typealias Changes = Effects<RingMessage, RingRecord>

  /// What a node writes to its disk.
  enum RingRecord: Equatable, Sendable {
    case cell(key: Int, Cell)
    case hint(Hint)
    case hintDone(Int)
  }

  struct Hint: Equatable, Sendable {
    var number: Int
    var replica: Int
    var key: Int
    var cell: Cell
  }

  /// A request that this node coordinates.
  struct Pending: Equatable, Sendable {
    var request: Request
    var key: Int
    var start: Tick
    /// How many have to answer.
    var neededCount: Int
    /// Nodes that were asked and have not answered.
    var asked: NodeSet
    /// A message may come twice, and counts once.
    var answered = NodeSet()
    var isAnswered = false
    /// How many others were asked to stand in for those that were silent.
    var standInCount = 0
    /// What is stored, or what has been read so far.
    var cell: Cell?
    /// What each replica had.
    var found: [(node: Int, cell: Cell?)] = []

    static func == (one: Pending, other: Pending) -> Bool {
      one.request == other.request && one.asked == other.asked
    }
  }

  static let sweepTimer = 0
  static let handoffTimer = 1
  static let comparisonTimer = 2

  let id: Int
  let nodeCount: Int
  let options: RingOptions
  let ring: HashRing
  /// By key.
  private(set) var cells: [Cell?] = []
  private(set) var hints: [Hint] = []
  private var hintCount = 0
  var pending: [Int: Pending] = [:]
  /// In the order in which they came.
  var pendingNumbers: [Int] = []
  /// How many have to answer what is asked next; nil as the options say.
  var demandedCount: Int?
  /// Hashes that were sent to find differences.
  var hashCount = 0

  init(id: Int, nodeCount: Int, options: RingOptions) {
    (self.id, self.nodeCount, self.options) = (id, nodeCount, options)
    ring = HashRing(nodes: 0..<nodeCount, tokenCountPerNode: options.tokenCountPerNode)
  }

  private init(_ other: RingNode) {
    (id, nodeCount, options, ring) = (other.id, other.nodeCount, other.options, other.ring)
  }

  mutating func start(from records: [RingRecord], _ effects: inout Changes) {
    self = RingNode(self)
    for record in records {
      switch record {
      case .cell(let key, let cell): merge(cell, into: key)
      case .hint(let hint):
        hints.append(hint)
        hintCount = max(hintCount, hint.number)
      case .hintDone(let number): hints.removeAll { $0.number == number }
      }
    }
    if options.keepsHints { effects.setTimer(Self.handoffTimer, after: options.handoffInterval) }
    if let interval = options.comparisonInterval {
      effects.setTimer(Self.comparisonTimer, after: 1 + effects.random.below(interval))
    }
  }

  static func words(for message: RingMessage) -> String { message.words }

  // Cells.

  func cell(of key: Int) -> Cell? { key < cells.count ? cells[key] : nil }

  /// - Returns: whether that changed anything.
  @discardableResult
  private mutating func merge(_ cell: Cell, into key: Int) -> Bool {
    while cells.count <= key { cells.append(nil) }
    let merged = cells[key].map { $0.merged(with: cell) } ?? cell
    guard merged != cells[key] else { return false }
    cells[key] = merged
    return true
  }

  mutating func keep(_ cell: Cell, under key: Int, _ effects: inout Changes) {
    if merge(cell, into: key), let merged = cells[key] {
      effects.write(.cell(key: key, merged))
    }
  }

  var keyedCells: [(key: Int, cell: Cell)] {
    cells.enumerated().compactMap { key, cell in cell.map { (key, $0) } }
  }

  // Messages.

  mutating func receive(_ message: RingMessage, from sender: Int, _ effects: inout Changes) {
    switch message {
    case .store(let number, let key, let cell, let replica):
      if let replica {
        keepHint(for: replica, key, cell, &effects)
      } else {
        keep(cell, under: key, &effects)
      }
      answer(.stored(number: number), to: sender, &effects)
    case .stored(let number): noteStored(number, by: sender, &effects)
    case .fetch(let number, let key):
      answer(.fetched(number: number, cell(of: key)), to: sender, &effects)
    case .fetched(let number, let cell): noteFetched(number, cell, from: sender, &effects)
    case .handOver(let hint, let key, let cell):
      keep(cell, under: key, &effects)
      effects.send(.takenOver(hint: hint), to: sender)
    case .takenOver(let number):
      hints.removeAll { $0.number == number }
      effects.write(.hintDone(number))
    case .compare(let place, let hashes): compare(hashes, from: place, with: sender, &effects)
    case .exchange(let place, let theirs, let wantsAnswer):
      if wantsAnswer { sendRange(place, to: sender, wantsAnswer: false, &effects) }
      for keyed in theirs { keep(keyed.cell, under: keyed.key, &effects) }
    }
  }

  mutating func wake(_ timer: Int, _ effects: inout Changes) {
    switch timer {
    case Self.sweepTimer: sweep(&effects)
    case Self.handoffTimer:
      for hint in hints.prefix(100) {
        effects.send(.handOver(hint: hint.number, key: hint.key, hint.cell), to: hint.replica)
      }
      effects.setTimer(Self.handoffTimer, after: options.handoffInterval)
    default: beginComparison(&effects)
    }
  }

  func answer(_ message: RingMessage, to node: Int, _ effects: inout Changes) {
    effects.send(message, to: node, after: options.answeringTime.draw(&effects.random))
  }

  mutating func keepHint(for replica: Int, _ key: Int, _ cell: Cell, _ effects: inout Changes) {
    guard options.keepsHints else { return }
    hintCount += 1
    let hint = Hint(number: hintCount, replica: replica, key: key, cell: cell)
    hints.append(hint)
    effects.write(.hint(hint))
    effects.tell("keeps a hint for n\(replica + 1)")
  }
}
