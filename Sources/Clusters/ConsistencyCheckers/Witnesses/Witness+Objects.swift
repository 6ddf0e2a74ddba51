import Core

extension Witness {
  private static let concurrentCountMax = 4

  /// The first operation that cannot be linearized, and the updates that it contradicts.
  static func ofObjects(_ record: JSON) throws(EngineError) -> Witness? {
    let history = try ObjectHistory(record)
    func isViolated(_ operations: [Operation]) -> Bool {
      Linearizability.check(ObjectHistory(history.model, operations, keyCount: history.keyCount))
        == false
    }
    guard let operations = history.operationsByKey.first(where: isViolated) else { return nil }
    let time = firstViolation(among: operations.compactMap(\.end)) { time in
      isViolated(
        operations.filter { $0.call <= time }.map { operation in
          var operation = operation
          if operation.end ?? .max > time { (operation.end, operation.result) = (nil, nil) }
          return operation
        }.filter { !$0.isUnobservedRead })
    }
    let last = operations.filter { $0.end == time }
    guard let time, let culprit = last.first(where: { $0.written == nil }) ?? last.first else {
      return nil
    }
    let earlier = operations.filter { $0.end ?? .max < culprit.call }
    let newest = earlier.filter { culprit.isContradicted(by: $0, in: history.model) }
      .max { $0.end ?? 0 < $1.end ?? 0 }
    let source = operations.last {
      $0.call < time && $0.written != nil && $0.written == culprit.needed && $0.end != nil
    }
    let marked = [source, newest, culprit].compactMap { $0 }
    let concurrent = operations.filter { other in
      other.call < time && other.end ?? .max >= culprit.call && other.position != culprit.position
        && !other.isRead && !marked.contains { $0.position == other.position }
    }
    let rows = record["ops"]?.elements ?? []
    let entries = (marked + concurrent.suffix(concurrentCountMax)).enumerated().map {
      entry(rows[$1.position], isMarked: $0 < marked.count)
    }
    var explanation =
      "no order of the operations that respects real time explains "
      + "`\(entries[marked.count - 1].detail)`"
    let isUnwritten = !operations.contains { $0.call < time && $0.written == culprit.needed }
    if history.model == .register, isUnwritten, culprit.needed ?? .nothing != .nothing {
      explanation = "`\(entries[marked.count - 1].detail)` saw a value that no client had written"
    } else if newest != nil {
      explanation += ", which began after `\(entries[marked.count - 2].detail)` had completed"
    }
    return Witness("not linearizable", explanation, entries)
  }

  /// The first read with a wrong total or a negative balance.
  static func ofBank(_ record: JSON) -> Witness? {
    var first: (row: JSON, total: Int)?
    for row in record["ops"]?.elements ?? [] {
      guard let parts = row.elements, parts.count == 7, parts[1] == "read" else { continue }
      var balances = parts[4].elements
      if case .object(let accounts) = parts[4] { balances = accounts.map(\.value) }
      guard let numbers = balances?.compactMap(\.integer) else { continue }
      let total = numbers.reduce(0, &+)
      let expected = record["total"]?.integer ?? first?.total ?? total
      if total != expected {
        return Witness(
          "wrong total", "the balances add up to \(total) instead of \(expected)",
          [first?.row, row].compactMap { $0.map { entry($0, isMarked: true) } })
      }
      if numbers.contains(where: { $0 < 0 }) {
        return Witness("negative balance", "an account is overdrawn", [entry(row, isMarked: true)])
      }
      first = first ?? (row, total)
    }
    return nil
  }

  /// - Parameter row: `[client, name, key, argument, result, start, end]`, already validated.
  private static func entry(_ row: JSON, isMarked: Bool) -> Entry {
    let parts = row.elements ?? []
    let name = parts[1].text
    var label = ([name] + parts[2...3].filter { $0 != .null }.map(shortened)).joined(separator: " ")
    if ["read", "get", "dequeue"].contains(name) || parts[4] == false || parts[4] == "?" {
      label += " → \(shortened(parts[4]))"
    }
    return Entry(
      client: client(parts[0]), label: label.count > 30 ? name : label, detail: label,
      start: parts[5].integer ?? 0,
      end: parts[6].integer, isMarked: isMarked)
  }
}

extension Operation {
  fileprivate var isRead: Bool { if case .read = action { true } else { false } }

  /// The value that the operation writes to a register.
  fileprivate var written: HistoryValue? {
    switch action {
    case .write(let value): value
    case .compareAndSet(_, let value) where result != .flag(false): value
    default: nil
    }
  }

  /// The value that a register must hold before the operation.
  fileprivate var needed: HistoryValue? {
    switch action {
    case .read: result
    case .compareAndSet(let value, _) where result == .flag(true): value
    default: nil
    }
  }

  /// Whether an earlier operation left a state from which this one's result is impossible.
  fileprivate func isContradicted(by earlier: Operation, in model: ObjectModel) -> Bool {
    switch (model, action, earlier.action) {
    case (.register, _, _): (earlier.written ?? earlier.needed).map { $0 != needed } ?? false
    case (.mutex, .acquire, .acquire), (.mutex, .release, .release): true
    case (.mutex, _, _): false
    default: !earlier.isRead
    }
  }
}
