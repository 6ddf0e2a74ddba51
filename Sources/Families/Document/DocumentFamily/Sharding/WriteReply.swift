import DocumentEngine
import EngineAPI

/// The reply to a write command, merged from the replies of the shards.
struct WriteReply {
  private var count = 0
  private var modifiedCount = 0
  private var upserted: [BSONValue] = []
  private(set) var errors: [BSONDocument] = []

  /// - Parameter indexes: for each statement that the shard received, its index in the batch.
  mutating func add(_ reply: BSONDocument, indexes: [Int]) {
    func renumbered(_ entry: BSONDocument) -> BSONDocument {
      entry.setting("index", .integer(indexes[entry["index"]?.integer ?? 0]))
    }
    count += reply["n"]?.integer ?? 0
    modifiedCount += reply["nModified"]?.integer ?? 0
    upserted += (reply["upserted"]?.array ?? []).map { .document(renumbered($0.document ?? [:])) }
    errors += reply.writeErrors.map(renumbered)
  }

  mutating func add(_ error: EngineError, at index: Int) {
    let entry = BSONDocument(writeError: error, at: index)
    errors.append(error.hint.map { entry.setting("hint", .string($0)) } ?? entry)
  }

  func document(for command: String) -> BSONDocument {
    var reply: BSONDocument = ["n": .integer(count)]
    if !upserted.isEmpty { reply.append("upserted", .array(upserted)) }
    if command == "update" { reply.append("nModified", .integer(modifiedCount)) }
    let sorted = errors.sorted { $0["index"]?.integer ?? 0 < $1["index"]?.integer ?? 0 }
    if !sorted.isEmpty { reply.append("writeErrors", .array(sorted.map { .document($0) })) }
    reply.append("ok", 1.0)
    return reply
  }
}
