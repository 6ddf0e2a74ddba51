import Core

/// A history of list-append transactions, as in Elle.
struct TransactionHistory {
  enum Outcome: String {
    case committed = "ok"
    case aborted = "fail"
    /// The client never learned the outcome.
    case unknown = "info"
  }

  enum Step {
    case append(key: Int, element: Int)
    /// A read. The list is nil if the result is unknown.
    case read(key: Int, ListTable.Number?)
  }

  struct Transaction {
    var outcome: Outcome
    /// The client that ran the transaction; nil if unknown.
    var client: Int?
    var steps: [Step] = []
    var start: Int
    /// The completion time; nil if the transaction never completed.
    var end: Int?
    /// The keys that the transaction appends to.
    var writtenKeys: Set<Int> = []
  }

  var transactions: [Transaction] = []
  private(set) var keyCount = 0
  private(set) var lists = ListTable()
  /// For each key, all prefixes of the longest list that was read, starting with the empty list.
  private(set) var observedPrefixes: [[ListTable.Number]] = []

  /// - Parameter entries: `[{"type": "ok", "ops": [["append", key, element], ["r", key, list]],
  ///   "start", "end", "client"}]`
  init(_ entries: JSON) throws(EngineError) {
    guard case .array(let entries) = entries else { throw .history("txns must be a list") }
    var (keys, elements, clients) = (Numbering(), Numbering(), Numbering())
    for entry in entries {
      guard let outcome = entry["type"]?.stringValue.flatMap(Outcome.init(rawValue:)),
        case .array(let steps)? = entry["ops"]
      else { throw .history("a transaction must have a type (ok, fail, info) and ops") }
      let end = entry["end"] ?? .null
      var transaction = Transaction(
        outcome: outcome, client: entry["client"].map { clients.number(of: $0) },
        start: try HistoryValue(entry["start"] ?? 0).asNumber(),
        end: end == .null ? nil : try HistoryValue(end).asNumber())
      try requireOrdered(start: transaction.start, end: transaction.end)
      for step in steps {
        transaction.steps.append(try read(step, &keys, &elements))
        if case .append(let key, _)? = transaction.steps.last {
          transaction.writtenKeys.insert(key)
        }
      }
      transactions.append(transaction)
    }
    keyCount = keys.count
    findLongestLists()
  }

  init(_ history: ListTransactions) {
    for known in history.transactions {
      var transaction = Transaction(
        outcome: known.outcome == .committed ? .committed : .aborted, client: known.client,
        start: known.start, end: known.end)
      for step in known.steps {
        switch step {
        case .append(let key, let element):
          transaction.steps.append(.append(key: key, element: element))
          transaction.writtenKeys.insert(key)
          keyCount = max(keyCount, key + 1)
        case .read(let key, let elements):
          let list = elements.reduce(ListTable.empty) { lists.appending($1, to: $0) }
          transaction.steps.append(.read(key: key, list))
          keyCount = max(keyCount, key + 1)
        }
      }
      transactions.append(transaction)
    }
    findLongestLists()
  }

  private mutating func findLongestLists() {
    observedPrefixes = Array(repeating: [ListTable.empty], count: keyCount)
    for case .read(let key, let list?) in transactions.lazy.filter({ $0.outcome == .committed })
      .flatMap(\.steps) where lists.count(list) >= observedPrefixes[key].count
    { observedPrefixes[key] = lists.prefixes(of: list) }
  }

  private mutating func read(
    _ step: JSON, _ keys: inout Numbering, _ elements: inout Numbering
  ) throws(EngineError) -> Step {
    guard case .array(let parts) = step, parts.count == 3, let name = parts[0].stringValue else {
      throw .history("a step must be [\"append\", key, element] or [\"r\", key, list]")
    }
    let key = keys.number(of: parts[1])
    switch (name, parts[2]) {
    case ("append", let element): return .append(key: key, element: elements.number(of: element))
    case ("r", .null): return .read(key: key, nil)
    case ("r", .array(let list)):
      var number = ListTable.empty
      for element in list { number = lists.appending(elements.number(of: element), to: number) }
      return .read(key: key, number)
    default: throw .history("there is no step '\(name)' with \(parts[2].serialized())")
    }
  }

  /// Executes one transaction in isolation.
  /// - Parameter state: the list of each key.
  /// - Returns: the resulting lists; nil if the transaction's reads do not match `state`.
  mutating func run(_ transaction: Int, on state: [ListTable.Number]) -> [ListTable.Number]? {
    var state = state
    for step in transactions[transaction].steps {
      switch step {
      case .append(let key, let element): state[key] = lists.appending(element, to: state[key])
      case .read(let key, let list): if let list, state[key] != list { return nil }
      }
    }
    return state
  }

  /// The non-aborted transactions that are not in `done`, and the earliest end time of a committed
  /// one among them.
  func remaining(after done: OperationSet) -> (transactions: [Int], firstEnd: Int) {
    let left = transactions.indices.filter {
      transactions[$0].outcome != .aborted && !done.contains($0)
    }
    let ends = left.lazy.filter { transactions[$0].outcome == .committed }
      .compactMap { transactions[$0].end }
    return (left, ends.min() ?? .max)
  }

  mutating func append(_ element: Int, to list: ListTable.Number) -> ListTable.Number {
    lists.appending(element, to: list)
  }

  /// Whether each list is a prefix or an extension of the longest list that was read for its key.
  func isCompatibleWithReads(_ state: [ListTable.Number]) -> Bool {
    zip(state, observedPrefixes).allSatisfy { list, known in
      let count = lists.count(list)
      return count < known.count
        ? known[count] == list : lists.prefixes(of: list)[known.count - 1] == known.last
    }
  }
}

/// Interns lists as nodes of a trie. Each node holds its last element and the number of its prefix.
struct ListTable {
  typealias Number = Int32

  static let empty: Number = 0

  private struct Node {
    var prefix: Number
    var element: Int
    var count: Int
  }

  private struct Step: Hashable {
    var prefix: Number
    var element: Int
  }

  private var nodes = [Node(prefix: 0, element: -1, count: 0)]
  private var numbers: [Step: Number] = [:]

  mutating func appending(_ element: Int, to list: Number) -> Number {
    let step = Step(prefix: list, element: element)
    if let number = numbers[step] { return number }
    nodes.append(Node(prefix: list, element: element, count: count(list) + 1))
    numbers[step] = Number(nodes.count - 1)
    return Number(nodes.count - 1)
  }

  func count(_ list: Number) -> Int { nodes[Int(list)].count }

  /// All prefixes of a list, from the empty list to the list itself.
  func prefixes(of list: Number) -> [Number] {
    var way = [list]
    while let last = way.last, last != Self.empty { way.append(nodes[Int(last)].prefix) }
    return way.reversed()
  }

  func elements(of list: Number) -> [Int] {
    prefixes(of: list).dropFirst().map { nodes[Int($0)].element }
  }
}
