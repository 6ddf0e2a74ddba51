/// The kinds of command that routers and replica sets treat differently.
extension BSONDocument {
  private static let definitions: Set<String> = [
    "create", "drop", "dropDatabase", "renameCollection", "collMod", "convertToCapped",
    "createIndexes", "dropIndexes", "deleteIndexes", "reIndex",
  ]
  private static let documentWrites: Set<String> = [
    "insert", "update", "delete", "findAndModify", "findandmodify",
  ]
  private static let reads: Set<String> = [
    "find", "aggregate", "count", "distinct", "explain", "listCollections", "listIndexes",
    "listDatabases", "collStats", "collstats", "dbStats", "dbstats", "dataSize", "usersInfo",
    "rolesInfo", "mapReduce", "mapreduce",
  ]

  /// Whether the command changes collections or indexes.
  package var isDefinitionCommand: Bool { Self.definitions.contains(firstName ?? "") }

  /// Whether the command can change data.
  package var isWriteCommand: Bool {
    let name = firstName ?? ""
    if Self.documentWrites.contains(name) || Self.definitions.contains(name) { return true }
    if AccessControl.table[name] != nil { return !name.hasSuffix("Info") }
    if name == "mapReduce" || name == "mapreduce" { return self["out"]?.document?["inline"] == nil }
    let pipeline = (self["explain"]?.document ?? self)["pipeline"]
    return pipeline?.stages.contains { $0.name == "$out" || $0.name == "$merge" } == true
  }

  /// Whether the command reads data and changes none.
  package var isReadCommand: Bool { Self.reads.contains(firstName ?? "") && !isWriteCommand }

  /// Whether the command commits or aborts a transaction.
  package var endsTransaction: Bool {
    firstName == "commitTransaction" || firstName == "abortTransaction"
  }

  /// Whether a driver would make the command a retryable write: each of its statements changes at
  /// most one document.
  package var canBeRetryableWrite: Bool {
    guard let name = firstName, Self.documentWrites.contains(name) else { return false }
    return !(self[name + "s"]?.array ?? []).contains {
      $0.document?["multi"]?.isTrue == true || $0.document?["limit"]?.integer == 0
    }
  }

  /// Whether the command has a transaction number that lets a server recognize a retry.
  package var isRetryableWrite: Bool {
    self["txnNumber"] != nil && (self["autocommit"] == nil || endsTransaction)
  }

  /// The collections that a view definition or an `aggregate` command reads besides its own.
  package var sourceNames: [String] {
    let joined = (self["pipeline"]?.stages ?? []).compactMap { name, value -> String? in
      if name == "$unionWith" { return value.text ?? value.document?["coll"]?.text }
      return name == "$lookup" || name == "$graphLookup" ? value.document?["from"]?.text : nil
    }
    return joined + [self["viewOn"]?.text].compactMap { $0 }
  }

  package var sessionID: [UInt8]? {
    withView { view in
      guard let session = view.field("lsid"), session.type == .document else { return nil }
      return session.field("id")?.value.binary
    }
  }
}

extension BSONValue {
  /// The stages of a pipeline, including those of nested pipelines.
  package var stages: [(name: String, value: BSONValue)] {
    (array ?? []).flatMap { $0.document ?? [:] }.flatMap { stage in
      let fields = stage.value.document ?? [:]
      let nested = stage.name == "$facet" ? fields.map(\.value) : [fields["pipeline"] ?? .null]
      return [stage] + nested.flatMap(\.stages)
    }
  }
}
