import Core

extension Witness {
  private typealias Link = (source: Int, kind: DependencyGraph.Kinds)

  private static let startCountMax = 200
  private static let relatedCountMax = 3

  /// Finds a read that is invalid by itself, or else a short dependency cycle.
  static func ofLists(_ entries: JSON) throws(EngineError) -> Witness? {
    let (history, rows) = (try TransactionHistory(entries), entries.elements ?? [])
    if let witness = wrongRead(in: history, rows) { return witness }
    let graph = DependencyGraph(history)
    for order in Anomaly.Order.allCases {
      let kinds = order.kinds.union([.writeWrite, .writeRead, .readWrite])
      let components = Components(of: graph.edges.indices, nodeCount: graph.edges.count) { node in
        graph.edges[node].filter { kinds.contains($0.kind) }.map(\.target)
      }
      let cycles = components.cycles.joined().prefix(startCountMax).compactMap {
        cycle(through: $0, in: graph, kinds).map(shortened(cycle:))
      }
      guard let cycle = cycles.min(by: { $0.count < $1.count }) else { continue }
      let reasons = cycle.indices.map { index in
        reason(cycle[index].kind, "T\(index + 1)", "T\((index + 1) % cycle.count + 1)")
      }
      return Witness(
        Anomaly(kind(of: cycle), order).name,
        "each transaction must come before the next, in a cycle: "
          + reasons.joined(separator: "; "),
        transactions(cycle.map { rows[$0.source] }))
    }
    return nil
  }

  /// The first transaction that fits no serial order, and the last writers of its keys.
  static func ofRegisters(_ entries: JSON) throws(EngineError) -> Witness? {
    let history = try RegisterTransactions(entries)
    guard history.isSerializable(inRealTime: true) == false else { return nil }
    let all = history.transactions
    let time = firstViolation(among: all.filter { $0.outcome == .committed }.map(\.end)) { time in
      var prefix = history
      prefix.transactions.removeAll { $0.start > time }
      for index in prefix.transactions.indices
      where prefix.transactions[index].end > time && prefix.transactions[index].outcome != .aborted
      {
        prefix.transactions[index].outcome = .unknown
      }
      return prefix.isSerializable(inRealTime: true) == false
    }
    guard let culprit = all.firstIndex(where: { $0.end == time }) else { return nil }
    let keys = Set(all[culprit].steps.map(\.key))
    let related = all.indices.filter { index in
      index != culprit && all[index].start < all[culprit].end
        && all[index].steps.contains { $0.isWrite && keys.contains($0.key) }
    }.suffix(relatedCountMax)
    let rows = entries.elements ?? []
    return Witness(
      "not strictly serializable",
      "no serial order that respects real time explains the reads of T\(related.count + 1)",
      transactions((related + [culprit]).map { rows[$0] }))
  }

  /// Tests each reader with the writer of an element that it read, and with another reader.
  private static func wrongRead(in history: TransactionHistory, _ rows: [JSON]) -> Witness? {
    var writers: [[Int]: (number: Int, isLast: Bool)] = [:]
    for (number, transaction) in history.transactions.enumerated() {
      var keys: Set<Int> = []
      for case .append(let key, let element) in transaction.steps.reversed() {
        writers[[key, element]] = (number, keys.insert(key).inserted)
      }
    }
    var longest: [Int: (reader: Int, elements: [Int])] = [:]
    for (reader, transaction) in history.transactions.enumerated()
    where transaction.outcome == .committed {
      func witness(_ name: String, _ explanation: String, _ other: Int? = nil) -> Witness {
        Witness(
          name, explanation, transactions([other, reader].compactMap { $0.map { rows[$0] } }))
      }
      if Anomalies.isInternallyInconsistent(transaction, history.lists) {
        return witness("internal", "T1 read a list that contradicts its own earlier steps")
      }
      for case .read(let key, let list?) in transaction.steps {
        let elements = history.lists.elements(of: list)
        if Set(elements).count < elements.count {
          return witness("duplicate-elements", "T1 read a list that has an element twice")
        }
        for element in elements {
          guard let writer = writers[[key, element]] else {
            return witness("unwritten element", "T1 read an element that no transaction appended")
          }
          if history.transactions[writer.number].outcome == .aborted {
            return witness("G1a", "T2 read an element of T1, which aborted", writer.number)
          }
          if element == elements.last, !writer.isLast, writer.number != reader {
            return witness("G1b", "T2 read an intermediate state of T1", writer.number)
          }
        }
        if let other = longest[key], zip(other.elements, elements).contains(where: { $0 != $1 }) {
          return witness(
            "incompatible-order", "T1 and T2 read different orders of one list", other.reader)
        }
        if elements.count > longest[key]?.elements.count ?? 0 { longest[key] = (reader, elements) }
      }
    }
    return nil
  }

  /// A shortest cycle through a transaction, by breadth-first search.
  private static func cycle(
    through start: Int, in graph: DependencyGraph, _ kinds: DependencyGraph.Kinds
  ) -> [Link]? {
    var links: [Int: Link] = [:]
    var queue = [start][...]
    while links[start] == nil, let node = queue.popFirst() {
      for edge in graph.edges[node].sorted(by: { $0.kind.rawValue < $1.kind.rawValue })
      where kinds.contains(edge.kind) && links[edge.target] == nil {
        links[edge.target] = (node, edge.kind)
        queue.append(edge.target)
      }
    }
    guard let last = links[start] else { return nil }
    return Array(sequence(first: last) { $0.source == start ? nil : links[$0.source] }).reversed()
  }

  /// Real-time order is transitive, so the transactions inside a chain of it can be left out.
  private static func shortened(cycle: [Link]) -> [Link] {
    cycle.indices.filter {
      cycle[$0].kind != .realTime || cycle[($0 + cycle.count - 1) % cycle.count].kind != .realTime
    }.map { cycle[$0] }
  }

  private static func kind(of cycle: [Link]) -> Anomaly.Kind {
    let misses = cycle.indices.filter { cycle[$0].kind == .readWrite }
    switch misses.count {
    case 0: return cycle.contains { $0.kind == .writeRead } ? .informationCycle : .writeCycle
    case 1: return .single
    default:
      return misses.contains { misses.contains(($0 + 1) % cycle.count) } ? .item : .nonadjacent
    }
  }

  private static func reason(_ kind: DependencyGraph.Kinds, _ one: String, _ next: String) -> String
  {
    switch kind {
    case .writeWrite: "\(next) appended after \(one) (ww)"
    case .writeRead: "\(next) read an append of \(one) (wr)"
    case .readWrite: "\(one) missed an append of \(next) (rw)"
    case .client: "one process ran \(one) before \(next)"
    default: "\(one) completed before \(next) began"
    }
  }

  private static func transactions(_ rows: [JSON]) -> [Entry] {
    rows.enumerated().map { index, row in
      let steps = (row["ops"]?.elements ?? []).map { step in
        (step.elements ?? []).map(shortened).joined(separator: " ")
      }
      let outcome = row["type"] == "ok" ? "" : " (\(row["type"]?.text ?? ""))"
      return Entry(
        client: row["client"].map(client) ?? "client \(index + 1)", label: "T\(index + 1)",
        detail: "T\(index + 1): " + steps.joined(separator: ", ") + outcome,
        start: row["start"]?.integer ?? 0, end: row["end"]?.integer)
    }
  }
}
