import EngineAPI

/// Serializes one field of a segment; see ``Segment/append(to:)`` for the overall format.
extension FieldIndex {
  func append(to bytes: inout [UInt8]) {
    bytes.append(text: field.name)
    bytes.append(documents: documents)
    bytes.append(list: lengths) { $0.append(number: $1) }
    bytes.append(optional: numbers) { bytes, column in
      var last: Int64 = 0
      bytes.append(flag: column.isSingleValued)
      for document in 0..<UInt32(column.starts.count - 1) {
        let values = column[document]
        if !column.isSingleValued { bytes.append(count: values.count) }
        for value in values {
          bytes.append(number: value &- last)
          last = value
        }
      }
    }
    bytes.append(flag: ordinals != nil)
    terms.append(to: &bytes)
    bytes.append(documents: vectors?.documents ?? [])
    for vectorIndex in 0..<(vectors?.count ?? 0) {
      let vector = vectors?.vector(at: vectorIndex) ?? []
      bytes.append(count: vector.count)
      for value in vector { bytes.append(littleEndian: value.bitPattern) }
    }
    bytes.append(list: completions) { bytes, completion in
      bytes.append(count: Int(completion.document))
      bytes.append(text: completion.value.input)
      bytes.append(number: completion.value.weight)
      bytes.append(list: completion.value.contexts.sorted { $0.key < $1.key }) { bytes, context in
        bytes.append(text: context.key)
        bytes.append(list: context.value) { $0.append(text: $1) }
      }
    }
  }

  /// - Parameters:
  ///   - documentCount: the number of documents in the segment.
  ///   - mapping: the index's mapping, which contains every field that has been indexed.
  init(_ reader: inout RecordReader, documentCount: Int, _ mapping: Mapping) throws(RecordError) {
    let name = try reader.text()
    guard let field = mapping.field(name) else {
      throw reader.makeError("no field is called \(name)")
    }
    self.init(field: field)
    documents = try reader.documents(below: documentCount)
    lengths = try reader.list { (reader) throws(RecordError) in try reader.number() }
    guard lengths.isEmpty || lengths.count == documentCount else {
      throw reader.makeError("lengths of other documents")
    }
    norms = lengths.map(LengthNorm.byte)
    numbers = try reader.optional { (reader) throws(RecordError) in
      try Self.numbers(&reader, documentCount)
    }
    let hasOrdinals = try reader.flag()
    terms = try TermIndex(&reader, documentCount: documentCount)
    if hasOrdinals { ordinals = terms.ordinals(documentCount: documentCount) }
    var vectors: [UInt32: [Float]] = [:]
    for document in try reader.documents(below: documentCount) {
      let count = try reader.count()
      vectors[document] = []
      for _ in 0..<count { vectors[document]?.append(Float(bitPattern: try reader.fixed32())) }
    }
    self.vectors = VectorIndex(vectors, field)
    completions = try reader.list { (reader) throws(RecordError) in
      let document = UInt32(try reader.count(upTo: documentCount - 1))
      let (input, weight) = (try reader.text(), try reader.number(Int.self))
      var contexts: [String: [String]] = [:]
      for _ in 0..<(try reader.count()) {
        contexts[try reader.text()] = try reader.list { (reader) throws(RecordError) in
          try reader.text()
        }
      }
      return (document, FieldValue.Completion(input: input, weight: weight, contexts: contexts))
    }
  }

  private static func numbers(_ reader: inout RecordReader, _ documentCount: Int)
    throws(RecordError) -> ValueColumn<Int64>
  {
    let isSingle = try reader.flag()
    var pairs: [(document: UInt32, value: Int64)] = []
    pairs.reserveCapacity(documentCount)
    var last: Int64 = 0
    for document in 0..<UInt32(documentCount) {
      for _ in 0..<(isSingle ? 1 : try reader.count()) {
        last &+= try reader.signed()
        pairs.append((document, last))
      }
    }
    return ValueColumn(pairs, documentCount: documentCount, keepsOrder: true)
  }
}

extension RecordReader {
  /// Reads a 32-bit little-endian integer.
  fileprivate mutating func fixed32() throws(RecordError) -> UInt32 {
    var value: UInt32 = 0
    for shift in 0..<4 { value |= UInt32(try byte()) << UInt32(8 * shift) }
    return value
  }
}
