import Core

/// A history of client operations and their results, on objects that share one model.
struct ObjectHistory {
  var model: ObjectModel
  /// The operations, sorted by call time.
  var operations: [Operation] = []
  var keyCount = 0

  init(_ model: ObjectModel, _ operations: [Operation], keyCount: Int) {
    self.model = model
    self.operations = operations
    self.keyCount = keyCount
  }

  var operationsByKey: [[Operation]] {
    var operations = [[Operation]](repeating: [], count: keyCount)
    for operation in self.operations { operations[operation.key].append(operation) }
    return operations
  }

  /// - Parameter record: `{"model", "ops": [[client, name, key, argument, result, call, end]]}`. A
  ///   result of `"?"` is unknown, and `end` is null for an operation that never returned.
  init(_ record: JSON) throws(EngineError) {
    guard let name = record["model"]?.stringValue, let model = ObjectModel(rawValue: name) else {
      let known = ObjectModel.allCases.map(\.rawValue).joined(separator: ", ")
      throw .history("a history must have either a model (\(known)) and ops, or txns")
    }
    self.model = model
    guard case .array(let entries)? = record["ops"] else { throw .history("ops must be a list") }
    var (clients, keys) = (Numbering(), Numbering())
    for (position, entry) in entries.enumerated() {
      guard case .array(let parts) = entry, parts.count == 7, let action = parts[1].stringValue
      else { throw .malformedOperation }
      let end: Int? = parts[6] == .null ? nil : try HistoryValue(parts[6]).asNumber()
      // In a Jepsen history, a completed read can return the string "?".
      let isUnknown = parts[4] == "?" && (end == nil || record["jepsen"] != true)
      var result: HistoryValue? = isUnknown ? nil : try HistoryValue(parts[4])
      if case .list(let list)? = result, model == .set { result = .list(list.sorted()) }
      let operation = Operation(
        client: clients.number(of: parts[0]), key: keys.number(of: parts[2]),
        action: try .init(action, parts[3]), result: result,
        call: try HistoryValue(parts[5]).asNumber(), end: end, position: position)
      try requireOrdered(start: operation.call, end: end)
      if !operation.isUnobservedRead { operations.append(operation) }
    }
    operations.sort { $0.call < $1.call }
    keyCount = keys.count
  }
}
