import EngineAPI

/// The on-disk format of a segment.
///
/// | part | contents |
/// | --- | --- |
/// | header | segment number; document count; nested objects; each top-level document's sequence number and source checksum |
/// | field | name; documents; lengths; numbers; terms with their postings; vectors; completions |
///
/// Numbers are delta-encoded and terms are prefix-compressed. Derived data (norms, ordinals, vector
/// graphs) is not written.
extension Segment {
  func append(to bytes: inout [UInt8]) {
    bytes.append(count: number)
    bytes.append(count: count)
    var last: UInt32 = 0
    bytes.append(list: nested.sorted { $0.key < $1.key }) { bytes, object in
      bytes.append(number: object.key - last)
      last = object.key
      bytes.append(text: object.value.path)
      bytes.append(count: object.value.offset)
    }
    var ignored: [(document: Int, fields: [String])] = []
    var lastNumber: Int64 = 0
    for (documentNumber, document) in stored.enumerated()
    where roots[documentNumber] == documentNumber {
      // No document has sequence number -1, so a removed document is not found on load.
      let number = document?.sequenceNumber ?? -1
      bytes.append(number: number - lastNumber)
      lastNumber = number
      bytes.append(littleEndian: document?.checksum ?? 0)
      if let document, !document.ignored.isEmpty {
        ignored.append((documentNumber, document.ignored))
      }
    }
    bytes.append(list: ignored) { bytes, entry in
      bytes.append(count: entry.document)
      bytes.append(list: entry.fields) { $0.append(text: $1) }
    }
  }
}

/// The decoded header of a segment file, which lists the segment's documents.
struct SegmentHeader {
  let number: Int
  private(set) var roots: [UInt32]
  private(set) var nested: [UInt32: (path: String, offset: Int)] = [:]
  /// Each top-level document's number, with its expected sequence number and checksum.
  private(set) var documents: [(index: Int, sequenceNumber: Int64, checksum: UInt16)] = []
  private(set) var ignored: [Int: [String]] = [:]

  var count: Int { roots.count }

  init(_ reader: inout RecordReader) throws(RecordError) {
    number = try reader.count(upTo: .max)
    // Each document takes at least one byte, as a top-level or a nested entry, which bounds the
    // count.
    let count = try reader.count()
    var last: UInt32 = 0
    for _ in 0..<(try reader.count()) {
      let (object, overflows) = last.addingReportingOverflow(try reader.number())
      guard !overflows, object < count else {
        throw reader.makeError("an object without a document")
      }
      last = object
      nested[object] = (try reader.text(), try reader.count(upTo: .max))
    }
    roots = Array(0..<UInt32(count))
    // Nested objects precede their root document.
    for document in roots.indices.reversed() where nested[UInt32(document)] != nil {
      guard document + 1 < count else { throw reader.makeError("an object without a document") }
      roots[document] = roots[document + 1]
    }
    var sequenceNumber: Int64 = 0
    for document in 0..<count where roots[document] == document {
      sequenceNumber &+= try reader.signed()
      let checksum = UInt16(try reader.byte()) | UInt16(try reader.byte()) << 8
      documents.append((document, sequenceNumber, checksum))
    }
    for _ in 0..<(try reader.count()) {
      ignored[try reader.count(upTo: count)] = try reader.list { (reader) throws(RecordError) in
        try reader.text()
      }
    }
  }
}

extension RecordReader {
  /// Reads a number that is bounded by `limit` rather than by the remaining input size.
  mutating func count(upTo limit: Int) throws(RecordError) -> Int {
    let value = try varint()
    guard value <= UInt64(limit) else { throw makeError("a number is too large") }
    return Int(value)
  }

  /// Reads a delta-encoded list of strictly increasing document numbers.
  mutating func documents(below limit: Int) throws(RecordError) -> [UInt32] {
    let count = try count()
    var documents: [UInt32] = []
    documents.reserveCapacity(count)
    var next: UInt64 = 0
    for _ in 0..<count {
      next &+= try varint()
      guard next < UInt64(limit) else { throw makeError("no document has this number") }
      documents.append(UInt32(next))
      next += 1
    }
    return documents
  }
}

extension [UInt8] {
  /// Writes document numbers in the format that ``RecordReader/documents(below:)`` reads.
  mutating func append(documents: [UInt32]) {
    append(count: documents.count)
    var next: UInt32 = 0
    for document in documents {
      Varint.append(UInt64(document &- next), to: &self)
      next = document &+ 1
    }
  }
}
