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
  /// What has been written; the sizes of what is still open are not yet right.
  package var bytes: [UInt8]
  /// Where the open documents inside begin.
  private var starts: [Int] = []

  package init(capacity: Int = 64) {
    bytes = []
    guard capacity > 0 else { return }
    bytes.reserveCapacity(capacity)
    begin()
  }

  /// Goes on behind the first fields of another document.
  /// - Parameter start: from its first byte on.
  package init(copying start: ArraySlice<UInt8>, capacity: Int) {
    bytes = []
    bytes.reserveCapacity(capacity)
    bytes.append(contentsOf: start)
  }

  /// Ends the whole with the last fields of another document, its end among them.
  package mutating func finish(_ end: ArraySlice<UInt8>) -> BSONDocument {
    bytes.append(contentsOf: end.dropLast())
    return finish()
  }

  private mutating func begin() { bytes.append(littleEndian: UInt32(0)) }

  /// Begins anew and keeps the memory.
  package mutating func clear() {
    bytes.removeAll(keepingCapacity: true)
    starts.removeAll(keepingCapacity: true)
    begin()
  }

  @inline(__always)
  private mutating func head(_ type: BSONType, _ name: String) {
    bytes.append(type.rawValue)
    append(terminated: name)
  }

  /// A name or a pattern. A zero inside would end it early, and readers would take the rest for the
  /// value: it is written as `\x00`.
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

  /// Begins a document or an array that stands under a name.
  package mutating func begin(_ name: String, _ type: BSONType) {
    head(type, name)
    starts.append(bytes.count)
    begin()
  }

  /// The same, the name as bytes.
  package mutating func begin(_ name: UnsafeRawBufferPointer, _ type: BSONType) {
    bytes.append(type.rawValue)
    bytes.append(contentsOf: name)
    bytes.append(0)
    starts.append(bytes.count)
    begin()
  }

  /// Ends what was begun last.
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

  /// Ends the whole and gives it away.
  package mutating func finish() -> BSONDocument {
    while !starts.isEmpty { end() }
    close(0)
    var result: [UInt8] = []
    swap(&result, &bytes)
    return BSONDocument(trusting: result)
  }

  /// Ends the whole and lets somebody look at it; then the writer can be cleared and used again.
  package mutating func finish<Result, Fault: Error>(
    _ body: (UnsafeRawPointer) throws(Fault) -> Result
  ) throws(Fault) -> Result {
    while !starts.isEmpty { end() }
    close(0)
    return try bytes.withUnsafeBufferPointer { (buffer) throws(Fault) in
      guard let base = buffer.baseAddress else { preconditionFailure("a document has five bytes") }
      return try body(UnsafeRawPointer(base))
    }
  }

  /// Takes back the last fields, and the end if there is one.
  /// - Parameter count: as many bytes as there were before them.
  package mutating func shorten(to count: Int) { bytes.removeLast(bytes.count - count) }

  /// Copies a field as it is.
  @inline(__always)
  package mutating func append(_ element: BSONElement) { bytes.append(contentsOf: element.bytes) }

  /// Copies a value under another name.
  @inline(__always)
  package mutating func append(_ name: String, _ view: BSONView) {
    head(view.type, name)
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
    head(value.type, name)
    append(value)
  }

  package mutating func append(_ name: UnsafeRawBufferPointer, _ value: BSONValue) {
    bytes.append(value.type.rawValue)
    bytes.append(contentsOf: name)
    bytes.append(0)
    append(value)
  }

  /// Adds an element of an array.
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

  /// Adds a field unless there is no value for it.
  package mutating func append(_ name: String, ifThere value: BSONValue?) {
    if let value { append(name, value) }
  }

  /// The bytes of a value alone.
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

  /// The name of an element of an array, with its zero.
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
    // The digits as they follow each other in memory, with a zero behind them.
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
