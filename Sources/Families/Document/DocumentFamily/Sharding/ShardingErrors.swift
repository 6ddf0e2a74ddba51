import DocumentEngine
import EngineAPI

/// The router's errors, with the codes and wording of mongos 7.0 where it has the same error.
enum ShardingErrors {
  private static let standalone =
    "`\\topology doc standalone` returns to the data as it was before sharding."

  /// A feature that mongos has and this router does not.
  static func unsupported(_ feature: String) -> EngineError {
    .server(
      .commandNotSupported, "\(feature) is not supported on a sharded cluster", hint: standalone)
  }

  static func directWrite(at node: Int) -> EngineError {
    EngineError(
      "unsupported", .unsupported, "n\(node + 1) accepts writes only from the router",
      hint: "Leave out @n\(node + 1). The router finds the shard of each document.")
  }

  static var localDatabase: EngineError {
    .server(.illegalOperation, "Can't use 'local' database through mongos")
  }

  static var profiling: EngineError { .server(.badValue, "Profiling is not permitted on mongoS") }

  // MARK: - Targeting

  static func untargeted(_ command: String, shardCount: Int, _ key: ShardKeyPattern) -> EngineError
  {
    let hint = "Filter by one value of \(key.quotedFields) or _id, or use updateMany or deleteMany."
    let need = "must contain an exact match on _id (and have the collection default collation) or"
    switch command {
    case "update":
      return .server(
        .invalidOptions,
        "A {multi:false} update on a sharded collection \(need) target a single shard (and have the"
          + " simple collation), but this update targeted \(shardCount) shards.", hint: hint)
    case "delete":
      return .server(
        .shardKeyNotFound,
        "A single delete on a sharded collection \(need) contain the shard key (and have the simple"
          + " collation).", hint: hint)
    default:
      return .server(
        .shardKeyNotFound,
        "Query with sharded findAndModify expected to only target one shard, but the query targeted"
          + " \(shardCount) shard(s)", hint: hint)
    }
  }

  static func untargetedUpsert(_ key: ShardKeyPattern) -> EngineError {
    .server(
      .shardKeyNotFound, "Failed to target upsert by query :: could not extract exact shard key",
      hint: "Filter by one value of \(key.quotedFields), which decides the shard of a new document."
    )
  }

  // MARK: - Shard key values

  static func insertedArray(_ key: ShardKeyPattern) -> EngineError {
    .server(
      .shardKeyNotFound, "Shard key cannot contain array values or array descendants.",
      hint: "A document is stored on one shard, so \(key.quotedFields) must have one value.")
  }

  static func updatedArray(_ key: ShardKeyPattern) -> EngineError {
    .server(
      .notSingleValueField,
      "After applying the update to the document, the field \(key.quotedFields) was found to be"
        + " an array or array descendant.")
  }

  static var multiUpdateOfKey: EngineError {
    .server(
      .invalidOptions, "Multi-update operations are not allowed when updating the shard key field.",
      hint: "Use updateOne for each document.")
  }

  static func keyUpdateWithoutKey(_ key: ShardKeyPattern) -> EngineError {
    .server(
      31025, "Shard key update is not allowed without specifying the full shard key in the query",
      hint: "Add the document's current \(key.quotedFields) to the filter.")
  }

  static var collatedID: EngineError {
    .server(
      .commandNotSupported,
      "a string or document _id is not supported as the shard key of a collection with a default"
        + " collation",
      hint: "Equal IDs could be on different shards. Use ObjectIds, or no default collation.")
  }

  // MARK: - Transactions

  static var secondShard: EngineError {
    .server(
      .commandNotSupported,
      "a transaction on more than one shard is not supported, so it has been aborted",
      hint: "Use the same shard key value in every filter and document of the transaction."
        + " MongoDB would commit it with two-phase commit.")
  }

  static var migrated: EngineError {
    .server(
      .snapshotUnavailable, "documents have moved between shards since the transaction started",
      hint: "Retry the transaction.")
  }

  // MARK: - DDL

  static func uniqueIndex(_ index: BSONDocument, _ key: ShardKeyPattern) -> EngineError {
    .server(
      .cannotCreateIndex,
      "cannot create index with 'unique' or 'prepareUnique' option over \(keyText(of: index)) with"
        + " shard key pattern \(key.text)",
      hint: "Each shard checks only its own documents. Include the shard key, without a collation.")
  }

  static func existingUniqueIndex(
    _ index: BSONDocument, of namespace: Namespace, _ key: ShardKeyPattern
  ) -> EngineError {
    .server(
      .invalidOptions,
      "can't shard collection '\(namespace.text)' with unique index on \(keyText(of: index)),"
        + " proposed shard key \(key.text)",
      hint: "Drop the index, or choose one of its fields with by=\(namespace.collection).FIELD.")
  }

  static func existingArray(in namespace: Namespace, _ key: ShardKeyPattern) -> EngineError {
    .server(
      .invalidOptions,
      "can't shard collection '\(namespace.text)': the shard key \(key.quotedFields) contains"
        + " an array"
    )
  }

  static func capped(_ namespace: Namespace) -> EngineError {
    .server(.invalidOptions, "can't shard a capped collection: \(namespace.text)")
  }

  static var convertToCapped: EngineError {
    .server(.illegalOperation, "You can't convertToCapped a sharded collection")
  }

  private static func keyText(of index: BSONDocument) -> String {
    (index["key"]?.document ?? [:]).patternText
  }
}
