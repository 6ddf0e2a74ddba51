import CLua
import EngineAPI

/// Encodes values for Lua in the format described in `CLua.h`.
extension ScriptBytes {
  mutating func append(_ bytes: Word) {
    guard !bytes.isEmpty, script_reserve(&self, bytes.count) else { return }
    UnsafeMutableRawBufferPointer(start: self.bytes + count, count: bytes.count).copyMemory(
      from: bytes)
    count += bytes.count
  }

  mutating func append(byte: UInt8) {
    guard script_reserve(&self, 1) else { return }
    bytes[count] = byte
    count += 1
  }

  mutating func append(word: UInt64) { withUnsafeBytes(of: word) { append($0) } }

  mutating func append(tag: Unicode.Scalar) { append(byte: UInt8(ascii: tag)) }

  mutating func appendNil() { append(tag: "n") }

  mutating func append(_ value: Bool) { append(tag: value ? "t" : "f") }

  mutating func append(_ number: Double) {
    append(tag: "d")
    append(word: number.bitPattern)
  }

  mutating func append(string: Word) {
    append(tag: "s")
    append(word: UInt64(string.count))
    append(string)
  }

  mutating func append(_ text: String) {
    var text = text
    text.withUTF8 { append(string: Word($0)) }
  }

  /// Writes a list header. The values for indexes 1 to `count` must follow.
  mutating func beginList(count: Int) {
    append(tag: "[")
    append(word: UInt64(count))
  }

  /// Writes a table header. `count` key-value pairs must follow.
  mutating func beginTable(count: Int) {
    append(tag: "{")
    append(word: UInt64(count))
    append(word: 0)
  }

  /// Starts a string or table whose size is not known yet.
  /// - Returns: the start offset to pass to ``end(_:size:)``.
  mutating func begin(_ letter: Unicode.Scalar) -> Int {
    append(tag: letter)
    append(word: 0)
    if letter == "{" { append(word: 0) }
    return count
  }

  /// Backpatches the size of a value started with `begin`.
  /// - Parameter size: nil for a string, whose size is the number of bytes written since `start`.
  mutating func end(_ start: Int, tag: Unicode.Scalar = "s", size: Int? = nil) {
    guard !isTruncated else { return }
    let sizeOffset = start - (tag == "{" ? 16 : 8)
    UnsafeMutableRawPointer(bytes + sizeOffset).storeBytes(
      of: UInt64(size ?? count - start), as: UInt64.self)
  }

  // MARK: - Replies

  /// Appends a reply, converted to the Lua value that `redis.call` returns.
  mutating func append(_ reply: Reply) {
    switch reply {
    case .integer(let value): append(Double(value))
    case .bulk(let bytes): bytes.withUnsafeBytes { append(string: $0) }
    case .null, .nullArray: append(false)
    case .nothing: appendNil()
    case .boolean(let value): append(value)
    case .array(let elements), .push(let elements):
      beginList(count: elements.count)
      for element in elements { append(element) }
    case .status(let text): append(text, as: "ok")
    case .error(let text): append(text, as: "err")
    case .big(let digits): append(digits, as: "big_number")
    case .double(let text):
      beginTable(count: 1)
      append("double")
      append(Double(text) ?? .nan)
    case .map(let elements):
      beginTable(count: 1)
      append("map")
      beginTable(count: elements.count / 2)
      for element in elements { append(element) }
    case .set(let elements):
      beginTable(count: 1)
      append("set")
      beginTable(count: elements.count)
      for element in elements {
        append(element)
        append(true)
      }
    case .verbatim(let format, let bytes):
      beginTable(count: 1)
      append("verbatim_string")
      beginTable(count: 2)
      append("format")
      append(format)
      append("string")
      bytes.withUnsafeBytes { append(string: $0) }
    }
  }

  private mutating func append(_ text: String, as name: String) {
    beginTable(count: 1)
    append(name)
    guard ReplyLine.mayHaveEscapes(text) else { return append(text) }
    ReplyLine.bytes(of: text).withUnsafeBytes { append(string: $0) }
  }
}
