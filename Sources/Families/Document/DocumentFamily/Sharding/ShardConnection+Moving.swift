import DocumentEngine
import EngineAPI

/// The commands that move documents between shards.
extension ShardConnection {
  @discardableResult
  func run(_ command: BSONDocument, in database: String) throws(EngineError) -> BSONDocument {
    try run(command, in: database, check: nil)
  }

  func documents(in namespace: Namespace) throws(EngineError) -> [BSONDocument] {
    try fetch(["find": .string(namespace.collection)], in: namespace.database)
  }

  func createIfMissing(_ namespace: Namespace) throws(EngineError) {
    guard collection(namespace) == nil else { return }
    try run(["create": .string(namespace.collection)], in: namespace.database)
  }

  /// Skips validation, because the documents are already stored on another shard.
  func insert(_ documents: some Sequence<BSONDocument>, into namespace: Namespace)
    throws(EngineError)
  {
    let command: BSONDocument = [
      "insert": .string(namespace.collection), "documents": .array(documents.map { .document($0) }),
      "bypassDocumentValidation": true, "bypassEmptyTsReplacement": true,
    ]
    try runStrictly(command, in: namespace.database)
  }

  func delete(_ documents: [BSONDocument], from namespace: Namespace) throws(EngineError) {
    guard !documents.isEmpty else { return }
    let statements = documents.map { document -> BSONValue in
      ["q": ["_id": ["$eq": document["_id"] ?? .null]], "limit": 1]
    }
    try runStrictly(
      ["delete": .string(namespace.collection), "deletes": .array(statements)],
      in: namespace.database)
  }

  /// Runs a write command and throws its first write error.
  func runStrictly(_ command: BSONDocument, in database: String) throws(EngineError) {
    if let error = try run(command, in: database).writeErrors.first {
      throw EngineError(writeError: error)
    }
  }
}

extension BSONDocument {
  /// The write errors of a reply.
  var writeErrors: [BSONDocument] { self["writeErrors"]?.array?.compactMap(\.document) ?? [] }
}
