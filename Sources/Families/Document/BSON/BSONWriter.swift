import EngineAPI

/// Encodes a document field by field, including embedded documents and arrays.
///
///     var writer = BSONWriter()
///     writer.append("a", .int32(1))
///     writer.begin("b", .array)
///     writer.append("0", .int32(2))
///     writer.end()
///     let document = writer.finish()                    // {a: 1, b: [2]}
package struct BSONWriter {
  /// The bytes written so far. The length prefixes of open documents are not filled in yet.
  package var bytes: [UInt8]
  /// The start offsets of the embedded documents and arrays that are still open.
  private var starts: [Int] = []

  package init(capacity: Int = 64) {
    bytes = []
    guard capacity > 0 else { return }
    bytes.reserveCapacity(capacity)
    begin()
  }

  /// Creates a writer that continues after the leading fields of another document.
  /// - Parameter start: a prefix of the encoded document, including its length prefix.
  package init(copying start: ArraySlice<UInt8>, capacity: Int) {
    bytes = []
    bytes.reserveCapacity(capacity)
    bytes.append(contentsOf: start)
  }

  /// Appends the trailing fields of another document and finishes. `end` includes that document's
  /// terminator.
  package mutating func finish(_ end: ArraySlice<UInt8>) -> BSONDocument {
    bytes.append(contentsOf: end.dropLast())
    return finish()
  }

  private mutating func begin() { bytes.append(littleEndian: UInt32(0)) }

  /// Starts a new document, keeping the allocated capacity.
  package mutating func clear() {
    bytes.removeAll(keepingCapacity: true)
    starts.removeAll(keepingCapacity: true)
    begin()
  }

  @inline(__always)
  private mutating func appendHeader(_ type: BSONType, _ name: String) {
    bytes.append(type.rawValue)
    append(terminated: name)
  }

  /// Appends a NUL-terminated field name or regex pattern. An embedded NUL would end it early and
  /// corrupt the value, so it is escaped as `\x00`.
  @inline(__always)
  private mutating func append(terminated text: String) {
    let start = bytes.count
    bytes.append(contentsOf: text.utf8)
    var index = start
    while index < bytes.count, bytes[index] != 0 { index &+= 1 }
    if index < bytes.count { escapeZeros(from: index) }
    bytes.append(0)
  }

  private mutating func escapeZeros(from start: Int) {
    let escaped = bytes[start...].flatMap { $0 == 0 ? Array("\\x00".utf8) : [$0] }
    bytes.replaceSubrange(start..., with: escaped)
  }

  /// Opens an embedded document or array as the field `name`.
  package mutating func begin(_ name: String, _ type: BSONType) {
    appendHeader(type, name)
    starts.append(bytes.count)
    begin()
  }

  /// Opens an embedded document or array whose field name is given as bytes.
  package mutating func begin(_ name: UnsafeRawBufferPointer, _ type: BSONType) {
    bytes.append(type.rawValue)
    bytes.append(contentsOf: name)
    bytes.append(0)
    starts.append(bytes.count)
    begin()
  }

  /// Closes the innermost open document or array.
  package mutating func end() {
    guard let start = starts.popLast() else { return }
    close(start)
  }

  private mutating func close(_ start: Int) {
    bytes.append(0)
    let size = UInt32(bytes.count - start)
    bytes.withUnsafeMutableBytes {
      $0.storeBytes(of: size.littleEndian, toByteOffset: start, as: UInt32.self)
    }
  }

  /// Closes all open levels and returns the document, transferring the buffer to it.
  package mutating func finish() -> BSONDocument {
    while !starts.isEmpty { end() }
    close(0)
    var result: [UInt8] = []
    swap(&result, &bytes)
    return BSONDocument(trusting: result)
  }

  /// Closes all open levels and passes the encoded document to `body`. The writer can then be
  /// cleared and reused.
  package mutating func finish<Result, Failure: Error>(
    _ body: (UnsafeRawPointer) throws(Failure) -> Result
  ) throws(Failure) -> Result {
    while !starts.isEmpty { end() }
    close(0)
    return try bytes.withUnsafeBufferPointer { (buffer) throws(Failure) in
      guard let base = buffer.baseAddress else { preconditionFailure("a document has five bytes") }
      return try body(UnsafeRawPointer(base))
    }
  }

  /// Truncates the output, removing the last fields and any terminator.
  /// - Parameter count: the size of the output before those fields were written.
  package mutating func truncate(to count: Int) { bytes.removeLast(bytes.count - count) }

  /// Copies an encoded field verbatim.
  @inline(__always)
  package mutating func append(_ element: BSONElement) { bytes.append(contentsOf: element.bytes) }

  /// Copies an encoded value as the field `name`.
  @inline(__always)
  package mutating func append(_ name: String, _ view: BSONView) {
    appendHeader(view.type, name)
    bytes.append(contentsOf: view.bytes)
  }

  @inline(__always)
  package mutating func append(_ name: UnsafeRawBufferPointer, _ view: BSONView) {
    bytes.append(view.type.rawValue)
    bytes.append(contentsOf: name)
    bytes.append(0)
    bytes.append(contentsOf: view.bytes)
  }

  package mutating func append(_ name: String, _ value: BSONValue) {
    appendHeader(value.type, name)
    append(value)
  }

  package mutating func append(_ name: UnsafeRawBufferPointer, _ value: BSONValue) {
    bytes.append(value.type.rawValue)
    bytes.append(contentsOf: name)
    bytes.append(0)
    append(value)
  }

  /// Appends an encoded value as the array element at `index`.
  @inline(__always)
  package mutating func append(index: Int, _ view: BSONView) {
    bytes.append(view.type.rawValue)
    Self.append(index: index, to: &bytes)
    bytes.append(contentsOf: view.bytes)
  }

  /// Adds bytes that are not validated yet. The caller must validate the finished document.
  package mutating func append(index: Int, encodedDocument: ArraySlice<UInt8>) {
    bytes.append(BSONType.document.rawValue)
    Self.append(index: index, to: &bytes)
    bytes.append(contentsOf: encodedDocument)
  }

  package mutating func append(index: Int, _ value: BSONValue) {
    bytes.append(value.type.rawValue)
    Self.append(index: index, to: &bytes)
    append(value)
  }

  /// Appends a field if `value` is not nil.
  package mutating func append(_ name: String, ifPresent value: BSONValue?) {
    if let value { append(name, value) }
  }

  /// Appends only the encoded value, without a type byte or field name.
  package mutating func append(_ value: BSONValue) {
    switch value {
    case .int32(let number): bytes.append(littleEndian: number)
    case .double(let number): bytes.append(littleEndian: number.bitPattern)
    case .string(let text), .symbol(let text), .javascript(let text): append(text: text)
    case .int64(let number), .date(let number): bytes.append(littleEndian: number)
    case .document(let document): bytes.append(contentsOf: document.bytes)
    case .array(let elements): append(elements)
    case .objectID(let id):
      bytes.append(bigEndian: id.high)
      bytes.append(bigEndian: id.low)
    case .bool(let value): bytes.append(value ? 1 : 0)
    case .binary(let content, let subtype):
      bytes.append(littleEndian: UInt32(content.count))
      bytes.append(subtype)
      bytes.append(contentsOf: content)
    case .timestamp(let timestamp): bytes.append(littleEndian: timestamp.word)
    case .decimal128(let number):
      bytes.append(littleEndian: number.low)
      bytes.append(littleEndian: number.high)
    case .regex(let pattern, let options):
      append(terminated: pattern)
      append(terminated: options)
    case .dbPointer(let collection, let id):
      append(text: collection)
      append(.objectID(id))
    case .javascriptWithScope(let code, let scope):
      let start = bytes.count
      begin()
      append(text: code)
      bytes.append(contentsOf: scope.bytes)
      let size = UInt32(bytes.count - start)
      bytes.withUnsafeMutableBytes {
        $0.storeBytes(of: size.littleEndian, toByteOffset: start, as: UInt32.self)
      }
    case .null, .undefined, .minKey, .maxKey: break
    }
  }

  private mutating func append(text: String) {
    let count = text.utf8.count + 1
    bytes.append(littleEndian: UInt32(truncatingIfNeeded: count))
    bytes.append(contentsOf: text.utf8)
    bytes.append(0)
  }

  private mutating func append(_ elements: [BSONValue]) {
    let start = bytes.count
    begin()
    for (index, element) in elements.enumerated() {
      bytes.append(element.type.rawValue)
      Self.append(index: index, to: &bytes)
      append(element)
    }
    close(start)
  }

  /// Appends an array index as a NUL-terminated field name.
  @inline(__always)
  package static func append(index: Int, to bytes: inout [UInt8]) {
    guard index >= 10 else {
      bytes.append(UInt8(truncatingIfNeeded: 48 &+ index))
      return bytes.append(0)
    }
    guard index < 10_000_000 else {
      ASCII.append(index, digits: 1, to: &bytes)
      return bytes.append(0)
    }
    // Pack the digits into one word in memory order, followed by the NUL.
    var (word, count, rest) = (UInt64(0), 1, index)
    while rest > 0 {
      word = word << 8 | UInt64(48 + rest % 10)
      rest /= 10
      count += 1
    }
    withUnsafeBytes(of: word.littleEndian) {
      bytes.append(contentsOf: UnsafeRawBufferPointer(rebasing: $0[..<count]))
    }
  }
}
