import Core

extension JepsenHistory {
  /// The history in Loupe's own format. The model is inferred from the operations.
  func record() throws(EngineError) -> JSON {
    if calls.allSatisfy({ $0.function == "txn" || Self.hasSteps($0.argument) }) {
      return transactions
    }
    let calls = withKeys().filter { $0.type != "fail" }
    let model = try model(of: calls)
    guard !calls.contains(where: { $0.function == "drain" && $0.end == nil }) else {
      throw .history("a drain did not complete, so it may have removed any number of elements")
    }
    var elements = Numbering()
    let hasNumbers = calls.allSatisfy {
      !["add", "enqueue"].contains($0.function) || Int($0.argument.serialized()) != nil
    }
    func converted(_ value: JSON) -> JSON {
      switch (model, value) {
      case (_, .null), ("bank", _), ("counter", _): value
      case ("g-set", _), ("fifo-queue", _): hasNumbers ? value : .int(elements.number(of: value))
      case (_, .array), (_, .object): .string(value.serialized())
      case (_, .number(let digits)) where Int(digits) == nil: .string(digits)
      // A string must differ from the collection or the number with the same text.
      case ("cas-register", .string(let text)) where (try? JSON(parsing: text)) != nil:
        .string(value.serialized())
      default: value
      }
    }
    let operations = calls.flatMap(Self.expandingDrain).map { call -> JSON in
      var (argument, result) = (JSON.null, JSON.null)
      switch call.function {
      case "read" where model == "g-set":
        result = .array((call.result.elements ?? []).map(converted))
      case "get" where call.result == .null: result = ""
      case "read", "get", "dequeue": result = converted(call.result)
      case "cas": (argument, result) = (.array((call.argument.elements ?? []).map(converted)), true)
      case "acquire", "release": result = true
      default: argument = converted(call.argument)
      }
      return [
        call.process, .string(call.function), call.key, argument, call.end == nil ? "?" : result,
        .int(call.start), call.end.map { .int($0) } ?? .null,
      ]
    }
    return ["model": .string(model), "ops": .array(operations), "jepsen": true]
  }

  private func model(of calls: [Call]) throws(EngineError) -> String {
    let functions = Set(self.calls.map(\.function))
    let reads = calls.filter { $0.function == "read" && $0.type == "ok" }.map(\.result)
    let hasBalances = reads.contains { if case .object = $0 { $0.elements == nil } else { false } }
    let hasSets = reads.contains { $0.elements != nil }
    let models: [(name: String, functions: Set<String>, fits: Bool)] = [
      ("bank", ["read", "transfer"], functions.contains("transfer") || hasBalances),
      ("cas-register", ["read", "write", "cas"], true), ("g-set", ["read", "add"], hasSets),
      ("counter", ["read", "add"], true), ("mutex", ["acquire", "release"], true),
      ("fifo-queue", ["enqueue", "dequeue", "drain"], true),
      (ObjectModel.texts.rawValue, ["get", "put", "append"], true),
    ]
    if functions.contains("write"), hasSets,
      !calls.contains(where: { $0.function == "write" && $0.argument.elements != nil })
    {
      throw .history("there is no checker for reads that return several written values")
    }
    guard let model = models.first(where: { $0.fits && functions.isSubset(of: $0.functions) })
    else {
      throw .history(
        "there is no checker for a history with the operations "
          + functions.sorted().joined(separator: ", "))
    }
    return model.name
  }

  /// Splits the `[key value]` pairs of `jepsen.independent`, if every operation has one.
  private func withKeys() -> [Call] {
    let isIndependent = calls.allSatisfy { call in
      let value = call.type == "ok" && call.argument == .null ? call.result : call.argument
      guard case .array(let pair) = value else { return value == .null && call.type != "ok" }
      return pair.count == 2 && (call.function != "cas" || pair[1].elements != nil)
    }
    guard isIndependent else { return calls }
    return calls.map { call in
      var call = call
      if let pair = call.result.elements, pair.count == 2 {
        (call.key, call.result) = (pair[0], pair[1])
      }
      if let pair = call.argument.elements { (call.key, call.argument) = (pair[0], pair[1]) }
      return call
    }
  }

  /// A drain is a dequeue of each of its elements, and one that finds the queue empty.
  private static func expandingDrain(_ call: Call) -> [Call] {
    guard call.function == "drain" else { return [call] }
    return ((call.result.elements ?? []) + [.null]).map { element in
      var dequeue = call
      (dequeue.function, dequeue.result) = ("dequeue", element)
      return dequeue
    }
  }

  // Transaction histories.

  private static func hasSteps(_ value: JSON) -> Bool {
    guard let steps = value.elements, !steps.isEmpty else { return false }
    return steps.allSatisfy { $0.elements?.count == 3 && $0.elements?[0].stringValue != nil }
  }

  private var transactions: JSON {
    let steps = calls.flatMap { ($0.argument.elements ?? []) + ($0.result.elements ?? []) }
      .compactMap(\.elements)
    let hasLists = steps.contains { $0.first == "append" || $0.last?.elements != nil }
    let entries = calls.map { call -> JSON in
      let steps = (call.type == "ok" ? call.result : call.argument).elements ?? []
      // Elle reads nil from a list that does not exist yet.
      let completed = steps.map { step -> JSON in
        guard hasLists, call.type == "ok", let parts = step.elements, parts.count == 3,
          parts[0] == "r", parts[2] == .null
        else { return step }
        return [parts[0], parts[1], []]
      }
      let members: [JSON.Member] = [
        .init("type", .string(call.type)), .init("ops", .array(completed)),
        .init("start", .int(call.start)), .init("end", call.end.map { .int($0) } ?? .null),
      ]
      return .object(members + (call.process == .null ? [] : [.init("client", call.process)]))
    }
    return ["model": hasLists ? "list-append" : "rw-register", "txns": .array(entries)]
  }
}
