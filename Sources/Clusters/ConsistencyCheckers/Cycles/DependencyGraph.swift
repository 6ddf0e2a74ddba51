/// The dependency graph of a history's transactions (Adya's direct serialization graph).
///
/// The version order of a list is taken from the longest value that was read. Elements that were
/// never read come after it, unordered.
///
///     T1 appends 1, T2 reads [1], T3 appends 2:   T1 ─wr─► T2 ─rw─► T3,   T1 ─ww─► T3
struct DependencyGraph {
  /// Kinds of edges; the first three are Adya's dependencies.
  struct Kinds: OptionSet {
    let rawValue: UInt8

    static let writeWrite = Kinds(rawValue: 1)
    static let writeRead = Kinds(rawValue: 2)
    static let readWrite = Kinds(rawValue: 4)
    /// Session order: the same client ran the source before the target.
    static let client = Kinds(rawValue: 8)
    /// Real-time order: the source completed before the target began.
    static let realTime = Kinds(rawValue: 16)

    static let all: Kinds = [.writeWrite, .writeRead, .readWrite, .client, .realTime]
  }

  struct Edge {
    var target: Int
    var kind: Kinds
  }

  /// The outgoing edges of each transaction.
  private(set) var edges: [[Edge]]

  init(_ history: TransactionHistory) {
    edges = Array(repeating: [], count: history.transactions.count)
    for key in 0..<history.keyCount { addDependencies(on: ListVersions(of: key, in: history)) }
    addClients(history.transactions)
    addRealTime(history.transactions)
  }

  private mutating func add(_ source: Int, _ kind: Kinds, _ target: Int) {
    if source != target { edges[source].append(Edge(target: target, kind: kind)) }
  }

  private mutating func addDependencies(on versions: ListVersions) {
    for (writer, next) in zip(versions.writers, versions.writers.dropFirst()) {
      add(writer, .writeWrite, next)
    }
    for writer in versions.unread {
      if let last = versions.writers.last { add(last, .writeWrite, writer) }
    }
    for read in versions.reads {
      if read.position > 0 { add(versions.writers[read.position - 1], .writeRead, read.reader) }
      // The next writer may be the reader itself, if it appended after reading.
      if read.position < versions.writers.count {
        add(read.reader, .readWrite, versions.writers[read.position])
      } else {
        for writer in versions.unread { add(read.reader, .readWrite, writer) }
      }
    }
  }

  private mutating func addClients(_ transactions: [TransactionHistory.Transaction]) {
    var last: [Int: Int] = [:]
    let order = transactions.indices.sorted { transactions[$0].start < transactions[$1].start }
    for number in order where transactions[number].outcome != .aborted {
      guard let client = transactions[number].client else { continue }
      if let before = last[client] { add(before, .client, number) }
      last[client] = number
    }
  }

  /// Adds real-time edges as a transitive reduction: an edge is omitted if a third transaction runs
  /// in between.
  private mutating func addRealTime(_ transactions: [TransactionHistory.Transaction]) {
    var events: [(time: Int, isEnd: Bool, number: Int)] = []
    for (number, transaction) in transactions.enumerated() where transaction.outcome != .aborted {
      events.append((transaction.start, false, number))
      if transaction.outcome == .committed, let end = transaction.end {
        events.append((end, true, number))
      }
    }
    // On equal times, starts sort before ends, so the transactions count as concurrent.
    events.sort { ($0.time, $0.isEnd ? 1 : 0, $0.number) < ($1.time, $1.isEnd ? 1 : 0, $1.number) }
    var newest: [Int] = []
    var before = [[Int]](repeating: [], count: transactions.count)
    for event in events {
      if event.isEnd {
        let passed = Set(before[event.number])
        newest.removeAll { passed.contains($0) }
        newest.append(event.number)
      } else {
        before[event.number] = newest
        for source in newest { add(source, .realTime, event.number) }
      }
    }
  }
}

/// The version order of one list, and the version that each read observed.
private struct ListVersions {
  /// The transaction that appended each element of the longest list that was read, in list order.
  private(set) var writers: [Int] = []
  /// The committed transactions whose appended elements were never read.
  private(set) var unread: [Int] = []
  /// For each read, the transaction and how many of `writers` it observed.
  private(set) var reads: [(reader: Int, position: Int)] = []

  init(of key: Int, in history: TransactionHistory) {
    var writerByElement: [Int: Int] = [:]
    for (number, transaction) in history.transactions.enumerated()
    where transaction.outcome != .aborted {
      for case .append(key, let element) in transaction.steps { writerByElement[element] = number }
    }
    var positions: [Int: Int] = [:]
    for element in history.observedPrefixes[key].last.map(history.lists.elements) ?? []
    where positions[element] == nil {
      if let writer = writerByElement[element] { writers.append(writer) }
      positions[element] = writers.count
    }
    for (number, transaction) in history.transactions.enumerated()
    where transaction.outcome == .committed {
      if transaction.steps.contains(where: {
        if case .append(key, let element) = $0 { positions[element] == nil } else { false }
      }) {
        unread.append(number)
      }
      // Skip reads after the transaction's own append, because they observe its own write.
      for step in transaction.steps {
        if case .append(key, _) = step { break }
        guard case .read(key, let list?) = step else { continue }
        let position = history.lists.elements(of: list).last.map { positions[$0] }
        if let position = position ?? 0 { reads.append((number, position)) }
      }
    }
  }
}
