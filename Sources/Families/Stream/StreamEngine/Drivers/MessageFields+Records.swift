import EngineAPI

extension MessageFields {
  /// The first records of a partition in a Produce request or a Fetch response.
  package func records(countMax: Int) throws(EngineError) -> [(key: [UInt8]?, value: [UInt8]?)] {
    var (rest, messages) = (bytes("records")[...], [Message]())
    while messages.count < countMax, let header = rest.withUnsafeBytes({ BatchHeader($0) }),
      header.sizeBytes <= rest.count
    {
      defer { rest = rest.dropFirst(header.sizeBytes) }
      guard !header.isControl else { continue }
      try rest.prefix(header.sizeBytes).withUnsafeBytes { batch in
        Result { () throws(EngineError) in
          guard header.isIntact(in: batch) else {
            throw .corruptRecord("the batch's checksum does not match")
          }
          try RecordCursor.withRecords(of: batch, header) { (cursor) throws(EngineError) in
            while messages.count < countMax, let record = try cursor.next() {
              messages.append(record.message)
            }
          }
        }
      }.get()
    }
    return messages.map { ($0.key, $0.value) }
  }
}
