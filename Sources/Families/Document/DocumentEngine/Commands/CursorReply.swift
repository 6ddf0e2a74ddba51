import BSON

/// Writes the reply that carries a batch of a cursor's documents.
struct CursorReply {
  /// Space reserved for the cursor's fields and for the fields appended to every reply.
  private static let envelopeSizeBytes = 192
  /// A reply that grows beyond this size reserves its maximum capacity, to avoid further copying.
  private static let largeSizeBytes = 1 << 20

  private var writer: BSONWriter
  private(set) var count = 0

  /// - Parameters:
  ///   - field: `firstBatch` or `nextBatch`.
  ///   - sizeBytes: the total size of the documents, if known.
  init(_ field: String, sizeBytes: Int) {
    writer = BSONWriter(capacity: Self.envelopeSizeBytes + sizeBytes)
    writer.begin("cursor", .document)
    writer.begin(field, .array)
  }

  mutating func add(_ documents: [BSONDocument]) {
    if writer.bytes.count > Self.largeSizeBytes {
      writer.bytes.reserveCapacity(Self.envelopeSizeBytes + BSONDocument.sizeBytesMax)
    }
    for document in documents {
      writer.append(index: count, .document(document))
      count += 1
    }
  }

  mutating func finish(_ id: Int64, _ namespace: Namespace, _ resumeToken: BSONDocument?)
    -> BSONDocument
  {
    writer.end()
    writer.append("id", .int64(id))
    writer.append("ns", .string(namespace.text))
    if let resumeToken { writer.append("postBatchResumeToken", .document(resumeToken)) }
    writer.end()
    return writer.finish()
  }
}
