import EngineAPI
import JavaScript

/// Splits `insertMany` and bulk writes into commands that stay within the server's limits.
///
/// **Source:** MongoDB manual, "db.collection.insertMany()", "Execution of Operations".
extension CollectionObject {
  /// Runs an `insert`, `update` or `delete` command with any number of operations.
  /// - Parameter field: the name of the array of operations.
  /// - Returns: one reply for all of them.
  func runInBatches(_ command: BSONDocument, field: String) throws(ScriptError) -> BSONDocument {
    let limits: (count: Int, sizeBytes: Int)
    do throws(EngineError) { limits = try batchLimits() } catch { throw shell.scriptError(error) }
    let count = command.withView { $0.field(field)?.elementCount ?? 0 }
    guard count > limits.count || command.sizeBytes > limits.sizeBytes,
      let operations = command[field]?.array
    else { return try run(command) }
    let rest = command.removing(field)
    let isOrdered = rest["ordered"]?.isTrue ?? true
    var total = BatchReplies()
    var start = 0
    while start < count, total.errors.isEmpty || !isOrdered {
      var (end, sizeBytes) = (start, rest.sizeBytes)
      while end < count, end - start < limits.count {
        // An array element also stores its type and its index.
        sizeBytes += (operations[end].document?.sizeBytes ?? 0) + 8
        if sizeBytes > limits.sizeBytes, end > start { break }
        end += 1
      }
      var batch = rest
      batch.append(field, .array(Array(operations[start..<end])))
      total.add(try run(batch), from: start)
      start = end
    }
    return total.reply
  }

  /// The built-in engine limits only the number of operations.
  private func batchLimits() throws(EngineError) -> (count: Int, sizeBytes: Int) {
    guard let server = shell.server else { return (100_000, .max) }
    let hello = try BSONDocument(checking: try server.requestBytes([]))
    return (
      max(1, hello["maxWriteBatchSize"]?.integer ?? 100_000),
      hello["maxBsonObjectSize"]?.integer ?? 16 << 20
    )
  }
}

/// The sum of the replies to the batches of one write.
private struct BatchReplies {
  private var count = 0
  private var modifiedCount = 0
  private var upserted: [BSONValue] = []
  private(set) var errors: [BSONValue] = []

  /// - Parameter start: the index of the batch's first operation.
  mutating func add(_ reply: BSONDocument, from start: Int) {
    func renumbered(_ name: String) -> [BSONValue] {
      (reply[name]?.array ?? []).compactMap(\.document).map {
        .document($0.setting("index", .integer(start &+ ($0["index"]?.integer ?? 0))))
      }
    }
    count &+= reply["n"]?.integer ?? 0
    modifiedCount &+= reply["nModified"]?.integer ?? 0
    upserted += renumbered("upserted")
    errors += renumbered("writeErrors")
  }

  var reply: BSONDocument {
    [
      "n": .integer(count), "nModified": .integer(modifiedCount), "upserted": .array(upserted),
      "writeErrors": .array(errors),
    ]
  }
}
