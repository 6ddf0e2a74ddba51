import EngineAPI

/// Stages that report on a collection or on the server.
///
/// **Source:** MongoDB 7.0 manual, "$collStats", "$indexStats" and "$currentOp".
extension PipelineParser {
  /// - Returns: the stage's output, or nil if `name` is not a statistics stage.
  func statistics(_ name: String, _ value: BSONValue) throws(EngineError) -> [BSONDocument]? {
    switch name {
    case "$collStats": return [try collectionStatistics(value)]
    case "$indexStats":
      try readNoOptions(value, of: name, code: 28803)
      return (context.catalog.collection(namespace)?.indexes ?? []).map(Self.statistics)
    case "$currentOp": return try currentOperations(value)
    case "$planCacheStats":
      // Loupe caches no plans.
      try readNoOptions(value, of: name, code: .failedToParse)
      return []
    case "$listSessions", "$listLocalSessions":
      try context.refuseUnlessStored(
        .server(
          .commandNotSupported, "\(name) is not supported",
          hint: "db.currentOp() lists the sessions that have a transaction or a cursor."))
      return []
    default: return nil
    }
  }

  private func readNoOptions(_ value: BSONValue, of name: String, code: Options.Code)
    throws(EngineError)
  {
    try context.readOptions(value, of: name, errors: .custom(unknown: code, notObject: code)) { _ in
    }
  }

  private static func statistics(of index: Index) -> BSONDocument {
    [
      "name": .string(index.name), "key": .document(index.definition.key), "host": "loupe:27017",
      "accesses": [
        "ops": .int64(Int64(index.definition.useCount)),
        "since": .date(index.definition.loadedMilliseconds),
      ], "spec": .document(index.definition.document),
    ]
  }

  private func collectionStatistics(_ value: BSONValue) throws(EngineError) -> BSONDocument {
    var errors = Options.Errors.standard
    errors.notObjectCode = 5_447_000
    let (scale, counts) = try context.readOptions(value, of: "$collStats", errors: errors) {
      (options) throws(EngineError) in
      for name in ["latencyStats", "queryExecStats"] { try options.refuse(name) }
      let scale = try options.nested("storageStats") { (storage) throws(EngineError) in
        for name in ["verbose", "waitForLock", "numericOnly"] {
          try storage.ignoreHint(name, .flag)
        }
        let scale = try storage.integer("scale", atLeast: 1) ?? 1
        // MongoDB accepts any other field here.
        _ = storage.remainder()
        return scale
      }
      return (scale, try options.nested("count", errors: .custom(unknown: 31170)) { _ in } != nil)
    }
    var result: BSONDocument = [
      "ns": .string(namespace.text), "host": "loupe:27017",
      "localTime": .date(context.nowMilliseconds),
    ]
    guard scale != nil || counts else { return result }
    guard let collection = context.catalog.collection(namespace) else {
      throw .server(.namespaceNotFound, "Collection [\(namespace.text)] not found.")
    }
    if let scale {
      result.append("storageStats", .document(Statistics.storage(of: collection, scale: scale)))
    }
    if counts { result.append("count", .integer(collection.records.count)) }
    return result
  }

  private func currentOperations(_ value: BSONValue) throws(EngineError) -> [BSONDocument] {
    let errors = Options.Errors.custom(
      noun: "option", notObject: .typeMismatch, wrongType: .typeMismatch)
    let listsIdleSessions = try context.readOptions(value, of: "$currentOp", errors: errors) {
      (options) throws(EngineError) in
      for name in [
        "allUsers", "idleConnections", "idleCursors", "localOps", "truncateOps", "backtrace",
      ] { try options.ignoreHint(name, .bool) }
      return try options.bool("idleSessions") ?? true
    }
    if namespace.text != "admin.$cmd.aggregate" {
      try context.refuseUnlessStored(
        .server(
          .invalidNamespace,
          "$currentOp must be run against the 'admin' database with {aggregate: 1}"))
    }
    guard let engine = context.engine else { return [] }
    return engine.activeOperations + (listsIdleSessions ? engine.idleSessions : [])
  }
}
