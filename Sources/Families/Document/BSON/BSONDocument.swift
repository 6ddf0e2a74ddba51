/// An encoded BSON document. Fields keep their order, and are decoded only when they are read.
///
///     var order: BSONDocument = ["_id": 1, "item": "pen"]
///     order.append("qty", .int32(5))
///     order["item"]                                  // .string("pen")
///     for (name, value) in order { … }
///
/// | field | size |
/// | --- | --- |
/// | total size | 4, little-endian |
/// | each element: type, name, zero, value | 1, n, 1, by type |
/// | zero | 1 |
///
/// Invariant: the bytes are well-formed, so readers need not check them. Untrusted bytes must
/// pass ``init(checking:)``.
///
/// **Source:** bsonspec.org, version 1.1.
package struct BSONDocument: Sendable, Hashable {
  /// The maximum size of a stored document.
  package static let sizeBytesMax = 16 << 20

  package private(set) var bytes: [UInt8]

  /// Creates an empty document.
  package init() { bytes = [5, 0, 0, 0, 0] }

  package init(_ elements: [(String, BSONValue)]) {
    var writer = BSONWriter()
    for (name, value) in elements { writer.append(name, value) }
    self = writer.finish()
  }

  /// - Parameter bytes: a well-formed document. It is not validated.
  package init(trusting bytes: [UInt8]) { self.bytes = bytes }

  /// Copies the encoded document that begins at `start`.
  package init(copying start: UnsafeRawPointer) {
    let count = Int(Int32(littleEndian: start.loadUnaligned(as: Int32.self)))
    bytes = Array(UnsafeRawBufferPointer(start: start, count: count))
  }

  /// Compares byte for byte, so field order matters.
  package static func == (a: BSONDocument, b: BSONDocument) -> Bool {
    a.bytes.count == b.bytes.count
      && a.bytes.withUnsafeBytes { a in b.bytes.withUnsafeBytes { BSONOrder.compare(a, $0) == 0 } }
  }

  package var sizeBytes: Int { bytes.count }

  package var isEmpty: Bool { bytes.count <= 5 }

  /// The number of fields. This takes O(fields) time, like every lookup in a document.
  package var count: Int { withView { $0.elementCount } }

  /// Appends a field without checking for a duplicate name.
  package mutating func append(_ name: String, _ value: BSONValue) {
    var writer = BSONWriter(capacity: 0)
    swap(&writer.bytes, &bytes)
    writer.bytes.removeLast()
    writer.append(name, value)
    self = writer.finish()
  }

  /// The value of the first field named `name`, or nil if there is none.
  package subscript(name: String) -> BSONValue? {
    withView { $0.field(name)?.value }
  }

  /// Returns the value at a dotted path such as `address.city`. Arrays are not traversed.
  package func value(at path: String) -> BSONValue? {
    var found: BSONValue? = .document(self)
    for part in path.split(separator: ".", omittingEmptySubsequences: false) {
      found = found?.document?[String(part)]
    }
    return found
  }

  /// Returns a copy with the field replaced at its current position, or appended if it is missing.
  package func setting(_ name: String, _ value: BSONValue) -> BSONDocument {
    guard let range = byteRange(of: name) else {
      var document = self
      document.append(name, value)
      return document
    }
    var writer = BSONWriter(copying: bytes[..<range.lowerBound], capacity: bytes.count + 32)
    writer.append(name, value)
    return writer.finish(bytes[range.upperBound...])
  }

  /// Sets a field, overwriting it in place if the new value has the same encoded size.
  package mutating func set(_ name: String, _ value: BSONValue) {
    let range = withView { view -> Range<Int>? in
      guard let found = view.field(name), found.type == value.type else { return nil }
      let start = found.start - view.start
      return start..<start + found.sizeBytes
    }
    func write<Number: FixedWidthInteger>(_ number: Number, at start: Int) {
      bytes.withUnsafeMutableBytes {
        $0.storeBytes(of: number.littleEndian, toByteOffset: start, as: Number.self)
      }
    }
    guard let range else { return self = setting(name, value) }
    switch value {
    case .int32(let number): write(number, at: range.lowerBound)
    case .int64(let number), .date(let number): write(number, at: range.lowerBound)
    case .double(let number): write(number.bitPattern, at: range.lowerBound)
    default: self = setting(name, value)
    }
  }

  /// Returns a copy without the field named `name`.
  package func removing(_ name: String) -> BSONDocument {
    guard let range = byteRange(of: name) else { return self }
    var writer = BSONWriter(copying: bytes[..<range.lowerBound], capacity: bytes.count)
    return writer.finish(bytes[range.upperBound...])
  }

  /// Returns the byte range of a field, including its type byte and name.
  private func byteRange(of name: String) -> Range<Int>? {
    withView { view in
      view.field(name).map { found in
        let start = found.start - view.start
        return start - name.utf8.count - 2..<start + found.sizeBytes
      }
    }
  }

  package var names: [String] { map(\.name) }

  package var firstName: String? {
    withView { view in
      var elements = view.elements
      return elements.next()?.name
    }
  }

  /// Calls `body` with a view of the encoded bytes.
  @inline(__always)
  package func withView<Result, Failure: Error>(_ body: (BSONView) throws(Failure) -> Result)
    throws(Failure)
    -> Result
  {
    try bytes.withUnsafeBufferPointer { (buffer) throws(Failure) in
      guard let base = buffer.baseAddress else { preconditionFailure("a document has five bytes") }
      return try body(BSONView(.document, UnsafeRawPointer(base)))
    }
  }
}

extension BSONDocument: Sequence {
  /// Iterates over the fields, decoding each one.
  package struct Iterator: IteratorProtocol {
    private let bytes: [UInt8]
    private var offset = 4

    fileprivate init(_ bytes: [UInt8]) { self.bytes = bytes }

    package mutating func next() -> (name: String, value: BSONValue)? {
      bytes.withUnsafeBytes { buffer in
        guard offset < buffer.count, buffer[offset] != 0, let base = buffer.baseAddress else {
          return nil
        }
        var elements = BSONElements(base + offset - 4)
        guard let element = elements.next() else { return nil }
        offset += element.bytes.count
        return (element.name, element.view.value)
      }
    }
  }

  package func makeIterator() -> Iterator { Iterator(bytes) }

  package var underestimatedCount: Int { 0 }
}

extension BSONDocument: ExpressibleByDictionaryLiteral {
  package init(dictionaryLiteral elements: (String, BSONValue)...) { self.init(elements) }
}
