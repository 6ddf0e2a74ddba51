import Cluster
import Core

/// Queries that need documents of several shards, and answers of several shards as one.
extension DocumentRouter {
  func gather(
    _ call: DocumentCall, _ arguments: [JSON], _ filter: JSON, _ statement: ClientStatement,
    _ client: ShardClient, _ cluster: ShardedEngine
  ) throws(EngineError) -> Outcome {
    let others = arguments.first.map { DocumentFilter.otherCollections(in: $0) } ?? []
    let names = [call.collection] + others.filter { $0 != call.collection }
    // What it looks up in its own collection may be any document.
    let needed = others.contains(call.collection) ? .object([]) : filter
    let session = try cluster.session(of: client, at: try cluster.home())
    let database = try session.json("EJSON.stringify(db.getName())").serialized()
    let answers = cluster.ask(
      cluster.serving, "documents of \(names.joined(separator: ", "))", for: client
    ) {
      (node) throws(EngineError) -> [JSON] in
      let own = try cluster.session(of: client, at: node)
      var found: [JSON] = []
      for (place, name) in names.enumerated() {
        found.append(try own.documents(of: name, place == 0 ? needed : .object([])))
      }
      client.route.noteMoved(found.reduce(0) { $0 + $1.elements.count }, from: node)
      return found
    }
    let found = try cluster.results(answers)
    let gathering = try cluster.gatheringEngine()
    let whole = try cluster.session(of: client, in: gathering)
    _ = try whole.execute("db = db.getSiblingDB(\(database))")
    for (place, name) in names.enumerated() {
      _ = try whole.execute("\(DocumentCall.place(of: name)).deleteMany({})")
      try whole.insert(found.flatMap { $0[place].elements }, into: name)
    }
    _ = try gathering.takeChange()
    let outcome = try statement.run(in: whole)
    if try gathering.takeChange() {
      throw Self.refused("a query that writes is not there yet over shards")
    }
    gathered[client.name] = (gathering.engine, whole)
    return outcome
  }

  // Answers.

  /// Lists of names, each once.
  func joined(_ outcomes: [Outcome]) throws(EngineError) -> Outcome {
    var lines: [String] = []
    for outcome in outcomes {
      guard case .written(let text, _) = outcome else { return outcome }
      for line in text.split(separator: "\n").map(String.init) where !lines.contains(line) {
        lines.append(line)
      }
    }
    return .written(lines.sorted().joined(separator: "\n") + (lines.isEmpty ? "" : "\n"), then: nil)
  }

  /// Counts of several shards together.
  func summed(_ outcomes: [Outcome]) throws(EngineError) -> Outcome {
    let values = outcomes.compactMap { outcome -> Value? in
      guard case .value(let value) = outcome else { return nil }
      if case .encoded(let encoded) = value { return encoded.document.decoded }
      return value
    }
    guard let first = values.first else { return outcomes[0] }
    if values.allSatisfy({ $0 == .null }) { return outcomes[0] }
    // Of one document at most one shard has something to say.
    guard case .document(let fields) = first, fields.contains(where: { $0.name == "acknowledged" })
    else {
      if first.wholeNumber != nil {
        return .value(.int64(values.reduce(0) { $0 + ($1.wholeNumber ?? 0) }))
      }
      return .value(values.first { $0 != .null } ?? .null)
    }
    return .value(
      .document(
        fields.map { field in
          guard field.value.wholeNumber != nil else { return field }
          let sum = values.reduce(0) { $0 + ($1[field.name]?.wholeNumber ?? 0) }
          return Value.Field(field.name, Int32(exactly: sum).map { .int32($0) } ?? .int64(sum))
        }))
  }
}

extension Value {
  fileprivate var wholeNumber: Int64? {
    switch self {
    case .int32(let number): Int64(number)
    case .int64(let number): number
    case .double(let number): Int64(exactly: number)
    default: nil
    }
  }
}
