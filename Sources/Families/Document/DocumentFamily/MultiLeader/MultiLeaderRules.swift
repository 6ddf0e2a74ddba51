import DocumentEngine
import EngineAPI

/// Refuses the features that need the nodes to agree before a write is acknowledged.
enum MultiLeaderRules {
  private static func refusal(_ feature: String, _ reason: String) -> EngineError {
    .server(
      .commandNotSupported, "multileader does not support \(feature): \(reason)",
      hint: "`\\topology doc replicaset` has a single primary, as MongoDB does.")
  }

  static func check(_ request: MemberRequest) throws(EngineError) {
    let command = request.command
    if command["autocommit"] != nil {
      throw refusal("transactions", "each document's conflicts are decided separately")
    }
    if case .connection = request.caller, command.isRetryableWrite {
      throw refusal("retryable writes", "another node would not recognize the retry")
    }
    if request.name.hasPrefix("replSet") || request.name == "enableSharding" {
      throw refusal(request.name, "the nodes are independent servers")
    }
    guard [nil, .count(0), .count(1)].contains(try WriteConcern(of: command).members) else {
      throw refusal("a write concern above w: 1", "a node acknowledges before it replicates")
    }
    let read = try ReadConcern(of: command)
    guard read.level == .local || read.level == .available, read.afterTime == nil else {
      throw refusal("this read concern", "the nodes have no common order of writes")
    }
    switch request.name {
    case "create": try check(options: command)
    case "convertToCapped": try check(options: ["capped": true])
    case "collMod": try check(index: command["index"]?.document ?? [:])
    case "createIndexes":
      for index in command["indexes"]?.array ?? [] { try check(index: index.document ?? [:]) }
    default:
      for (name, value) in command["pipeline"]?.stages ?? [] {
        if name == "$out" { try check(options: value.document ?? [:]) }
        guard name == "$changeStream" else { continue }
        throw refusal("change streams", "resuming on another node could skip changes")
      }
    }
  }

  /// Checks a collection that a new cluster starts with.
  static func check(_ namespace: Namespace, in store: ReplicaStore) throws(EngineError) {
    for item in store.definitionItems(in: namespace) {
      let body = store.body(of: item) ?? [:]
      do throws(EngineError) {
        try item.kind == .index ? check(index: body) : check(options: body)
      } catch {
        var error = error
        error.hint = "Drop \(item.text) first."
        throw error
      }
    }
  }

  private static func check(index: BSONDocument) throws(EngineError) {
    guard index["unique"]?.isTrue == true || index["prepareUnique"]?.isTrue == true else { return }
    throw refusal("unique indexes", "two nodes could accept the same value")
  }

  private static func check(options: BSONDocument) throws(EngineError) {
    if options["capped"]?.isTrue == true {
      throw refusal("capped collections", "the nodes have no common insertion order")
    }
    if options["timeseries"] != nil {
      throw refusal("time series collections", "their documents have no unique _id")
    }
    if options["viewOn"] == nil, options.value(at: "collation.locale") ?? "simple" != "simple" {
      throw refusal("a default collation", "the nodes could disagree on which _id values are equal")
    }
  }
}
