import EngineAPI

/// A MongoDB command with its database, as a driver sends it.
///
/// Invariant: ``command`` is valid BSON and contains the message's document sequences as arrays.
///
/// **Source:** MongoDB specifications, "OP_MSG".
package struct DocumentRequest: Request {
  /// Documents that a message carries beside its command, under the name of an array field.
  package struct DocumentSequence {
    let name: ArraySlice<UInt8>
    let documents: [ArraySlice<UInt8>]

    package init(name: ArraySlice<UInt8>, documents: [ArraySlice<UInt8>]) {
      (self.name, self.documents) = (name, documents)
    }
  }

  package let command: BSONDocument
  /// The command's first field name: `insert`.
  package let name: String
  /// The `$db` field, which the engine requires.
  package let database: String?
  /// The ID of the driver's logical session.
  package let sessionID: [UInt8]?

  package init(_ command: BSONDocument) {
    (self.command, name, database) = (command, command.firstName ?? "", command["$db"]?.text)
    sessionID = command.sessionID
  }

  /// Joins the sections of a message and validates the result.
  /// - Throws: `InvalidBSON`.
  package init(body: ArraySlice<UInt8>, sequences: [DocumentSequence] = []) throws(EngineError) {
    guard !sequences.isEmpty, body.count >= 5 else {
      self.init(try BSONDocument(checking: Array(body)))
      return
    }
    let capacity = sequences.reduce(body.count) { sum, sequence in
      sequence.documents.reduce(sum + sequence.name.count + 8) { $0 + $1.count + 8 }
    }
    var writer = BSONWriter(copying: body.dropLast(), capacity: capacity)
    for sequence in sequences {
      sequence.name.withUnsafeBytes { writer.begin($0, .array) }
      for (index, document) in sequence.documents.enumerated() {
        writer.append(index: index, encodedDocument: document)
      }
      writer.end()
    }
    self.init(try BSONDocument(checking: writer.finish().bytes))
  }

  /// Whether MongoDB kills the command when its client disconnects. It completes all writes.
  package var isKilledByDisconnect: Bool {
    guard name == "aggregate" else {
      return ["find", "count", "distinct", "getMore", "explain"].contains(name)
    }
    let lastStage = command["pipeline"]?.array?.last?.document?.firstName
    return lastStage != "$out" && lastStage != "$merge"
  }

  /// A one-line summary, such as `insert shop.users`.
  package var summary: RequestSummary {
    let collection = command[name == "getMore" ? "collection" : name]?.text
    return RequestSummary(
      operation: name, targets: collection.map { ["\(database ?? "").\($0)"] } ?? [])
  }

  /// A title for views, then the command.
  package var storedWords: [[UInt8]] { [Array(summary.line.utf8), command.bytes] }
}
