import DateTime
import EngineAPI

/// Writes values as Extended JSON directly from their BSON encoding.
///
///     canonical   {"n":{"$numberInt":"1"},"at":{"$date":{"$numberLong":"0"}}}
///     relaxed     {"n":1,"at":{"$date":"1970-01-01T00:00:00Z"}}
///     shown       {"n": 1, "at": {"$date": "1970-01-01T00:00:00.000Z"}}
///
/// **Source:** MongoDB Extended JSON v2 specification.
package struct ExtendedJSONWriter: ~Copyable {
  /// How much type information the output preserves.
  package enum Mode {
    /// Preserves all types exactly.
    case canonical
    /// Uses plain JSON where possible. This is mongoexport's default.
    case relaxed
    /// Like `relaxed`, but formatted for display.
    case shown
  }

  private let mode: Mode
  private var output: ByteBuffer

  /// - Parameter sizeBytes: the BSON size of the input, used to size the output buffer.
  init(_ mode: Mode, sizeBytes: Int) {
    self.mode = mode
    output = ByteBuffer(capacity: min(2 * sizeBytes + 64, 1 << 20))
  }

  /// Returns a document as Extended JSON.
  static func text(of document: BSONDocument, _ mode: Mode = .relaxed) -> String {
    var writer = ExtendedJSONWriter(mode, sizeBytes: document.sizeBytes)
    document.withView { writer.append($0) }
    return String(decoding: writer.bytes, as: UTF8.self)
  }

  /// Returns a value as Extended JSON.
  package static func text(of value: BSONValue, _ mode: Mode = .relaxed) -> String {
    let document: BSONDocument = ["": value]
    var writer = ExtendedJSONWriter(mode, sizeBytes: document.sizeBytes)
    document.withView { writer.append(BSONView(value.type, $0.start + 6)) }
    return String(decoding: writer.bytes, as: UTF8.self)
  }

  /// The output so far.
  var bytes: UnsafeRawBufferPointer { output.bytes }

  private mutating func put(_ text: StaticString) {
    text.withUTF8Buffer { output.append(UnsafeRawBufferPointer($0)) }
  }

  /// Writes `,` or `:`, followed by a space in `shown` mode.
  @inline(__always)
  private mutating func put(separator: UInt8) {
    output.reserve(2)
    output.put(separator)
    if mode == .shown { output.put(UInt8(ascii: " ")) }
  }

  /// Writes `"name":`.
  private mutating func putKey(_ name: StaticString) {
    put("\"")
    put(name)
    put("\"")
    put(separator: UInt8(ascii: ":"))
  }

  /// Writes `{"$name":"text"}`.
  private mutating func wrap(_ name: StaticString, _ text: String) {
    put("{")
    putKey(name)
    put("\"")
    output.append(text)
    put("\"}")
  }

  @inline(__always)
  private mutating func append(integer number: Int64) {
    guard number >= 0, number < 100_000_000 else { return output.append(String(number)) }
    output.reserve(8)
    putDigits(UInt32(truncatingIfNeeded: number))
  }

  /// Writes a number of up to eight digits. Space must already be reserved.
  @inline(__always)
  private mutating func putDigits(_ number: UInt32) {
    var (digits, rest) = (UInt64(0), number)
    repeat {
      digits = digits << 8 | UInt64(48 + rest % 10)
      rest /= 10
    } while rest > 0
    while digits > 0 {
      output.put(UInt8(truncatingIfNeeded: digits))
      digits >>= 8
    }
  }

  private mutating func append(_ document: BSONDocument) { document.withView { append($0) } }

  /// Writes a value followed by a newline.
  mutating func append(line view: BSONView) {
    append(view)
    output.append(0x0A)
  }

  mutating func append(_ view: BSONView) {
    switch view.type {
    case .string: quote(view.utf8)
    case .document, .array: appendElements(view)
    case .int32:
      if mode == .canonical { return wrap("$numberInt", String(view.int32)) }
      append(integer: Int64(view.int32))
    case .int64:
      if mode == .canonical { return wrap("$numberLong", String(view.int64)) }
      append(integer: view.int64)
    case .double: append(view.double)
    case .objectID: wrap("$oid", view.objectID.text)
    case .bool: view.bool ? put("true") : put("false")
    case .null: put("null")
    case .date: append(date: view.int64)
    default: append(rare: view)
    }
  }

  private mutating func appendElements(_ view: BSONView) {
    let isArray = view.type == .array
    output.append(UInt8(ascii: isArray ? "[" : "{"))
    var elements = view.elements
    var isFirst = true
    while let element = elements.next() {
      if !isFirst { put(separator: UInt8(ascii: ",")) }
      isFirst = false
      if !isArray {
        quote(element.nameBytes)
        put(separator: UInt8(ascii: ":"))
      }
      // Handle the most common types inline, to avoid a call.
      switch element.view.type {
      case .int32 where mode != .canonical: append(integer: Int64(element.view.int32))
      case .string: quote(element.view.utf8)
      default: append(element.view)
      }
    }
    output.append(UInt8(ascii: isArray ? "]" : "}"))
  }

  private mutating func append(_ number: Double) {
    guard number.isFinite else {
      return wrap("$numberDouble", number.isNaN ? "NaN" : number < 0 ? "-Infinity" : "Infinity")
    }
    if mode == .canonical { return wrap("$numberDouble", "\(number)") }
    if !append(hundredths: number) { output.append("\(number)") }
  }

  /// Fast path for numbers with at most two fractional digits, such as prices. No other string this
  /// short parses to the same double, so the output is the shortest representation.
  /// - Returns: false for any other number.
  @inline(__always)
  private mutating func append(hundredths number: Double) -> Bool {
    guard number > 0, number < 100_000_000 else { return false }
    let hundredths = UInt64(number * 100 + 0.5)
    guard Double(hundredths) / 100 == number else { return false }
    let (whole, rest) = hundredths.quotientAndRemainder(dividingBy: 100)
    output.reserve(11)
    putDigits(UInt32(truncatingIfNeeded: whole))
    output.put(UInt8(ascii: "."))
    output.put(UInt8(truncatingIfNeeded: 48 + rest / 10))
    if rest % 10 > 0 { output.put(UInt8(truncatingIfNeeded: 48 + rest % 10)) }
    return true
  }

  private mutating func append(date milliseconds: Int64) {
    // Only dates from 1970 through 9999 are written as ISO 8601 strings.
    let isISORange = (0..<253_402_300_800_000).contains(milliseconds)
    guard mode != .canonical, isISORange else {
      put("{")
      putKey("$date")
      wrap("$numberLong", String(milliseconds))
      return put("}")
    }
    var text = InstantText.text(ofMilliseconds: milliseconds)
    if mode == .relaxed, milliseconds % 1000 == 0 { text = text.dropLast(5) + "Z" }
    wrap("$date", text)
  }

  private mutating func append(rare view: BSONView) {
    switch view.value {
    case .binary(let bytes, let subtype):
      wrap("$binary") {
        $0.pair("base64", { $0.quote(Base64.text(of: bytes)) }, "subType") {
          $0.quote(Hexadecimal.text(of: subtype))
        }
      }
    case .decimal128(let number): wrap("$numberDecimal", number.text)
    case .undefined: wrap("$undefined") { $0.put("true") }
    case .minKey: wrap("$minKey") { $0.put("1") }
    case .maxKey: wrap("$maxKey") { $0.put("1") }
    case .timestamp(let timestamp):
      wrap("$timestamp") {
        $0.pair("t", { $0.append(integer: Int64(timestamp.seconds)) }, "i") {
          $0.append(integer: Int64(timestamp.increment))
        }
      }
    case .regex(let pattern, let options):
      wrap("$regularExpression") {
        $0.pair("pattern", { $0.quote(pattern) }, "options") { $0.quote(options) }
      }
    case .dbPointer(let collection, let id):
      wrap("$dbPointer") {
        $0.pair("$ref", { $0.quote(collection) }, "$id") { $0.wrap("$oid", id.text) }
      }
    case .symbol(let text): wrap("$symbol") { $0.quote(text) }
    case .javascript(let code): wrap("$code") { $0.quote(code) }
    case .javascriptWithScope(let code, let scope):
      pair("$code", { $0.quote(code) }, "$scope") { $0.append(scope) }
    default: break
    }
  }

  private typealias Part = (inout ExtendedJSONWriter) -> Void

  /// Writes `{"first":…,"second":…}`.
  private mutating func pair(
    _ first: StaticString, _ writeFirst: Part, _ second: StaticString, _ writeSecond: Part
  ) {
    put("{")
    putKey(first)
    writeFirst(&self)
    put(separator: UInt8(ascii: ","))
    putKey(second)
    writeSecond(&self)
    put("}")
  }

  /// Writes `{"$name":…}`.
  private mutating func wrap(_ name: StaticString, _ write: Part) {
    put("{")
    putKey(name)
    write(&self)
    put("}")
  }

  private mutating func quote(_ text: String) {
    var text = text
    text.withUTF8 { quote(UnsafeRawBufferPointer($0)) }
  }

  /// Writes a quoted string. Plain ASCII is checked and copied eight bytes at a time.
  @inline(__always)
  private mutating func quote(_ text: UnsafeRawBufferPointer) {
    let start = output.count
    output.reserve(text.count + 10)
    output.put(UInt8(ascii: "\""))
    var offset = 0
    while offset &+ 8 <= text.count {
      let word = text.loadUnaligned(fromByteOffset: offset, as: UInt64.self)
      guard Self.isPlain(word) else { return escape(text, from: start) }
      output.put(word)
      offset &+= 8
    }
    if offset < text.count {
      let word = Self.end(of: text, from: offset)
      guard Self.isPlain(word) else { return escape(text, from: start) }
      output.put(word, count: text.count &- offset)
    }
    output.put(UInt8(ascii: "\""))
  }

  /// Whether none of the eight bytes in `word` needs escaping.
  ///
  /// **Source:** Bit Twiddling Hacks, "Determine if a word has a zero byte", and "less than n".
  @inline(__always)
  private static func isPlain(_ word: UInt64) -> Bool {
    let (ones, tops): (UInt64, UInt64) = (0x0101_0101_0101_0101, 0x8080_8080_8080_8080)
    func has(_ byte: UInt64) -> UInt64 {
      let rest = word ^ (ones &* byte)
      return (rest &- ones) & ~rest
    }
    let isControl = (word &- ones &* 0x20) & ~word
    return (word | isControl | has(0x22) | has(0x5C) | has(0x7F)) & tops == 0
  }

  /// Loads the last bytes of a string, fewer than eight, padded with spaces.
  @inline(__always)
  private static func end(of text: UnsafeRawBufferPointer, from offset: Int) -> UInt64 {
    let count = text.count &- offset
    var word: UInt64
    if count >= 4 {
      // The two loads may overlap, but the overlapping bytes are identical.
      let low = text.loadUnaligned(fromByteOffset: offset, as: UInt32.self)
      let high = text.loadUnaligned(fromByteOffset: text.count &- 4, as: UInt32.self)
      word = UInt64(low) | UInt64(high) &<< UInt64(8 &* (count &- 4))
    } else {
      let middle = count >> 1
      word = UInt64(text[offset]) | UInt64(text[offset &+ middle]) &<< UInt64(8 &* middle)
      word |= UInt64(text[text.count &- 1]) &<< UInt64(8 &* (count &- 1))
    }
    return word | 0x2020_2020_2020_2020 &<< UInt64(8 &* count)
  }

  /// The slow path for quoting: rewrites the string from `outputStart` with escapes.
  @inline(never)
  private mutating func escape(_ text: UnsafeRawBufferPointer, from outputStart: Int) {
    output.truncate(to: outputStart)
    output.append(UInt8(ascii: "\""))
    var start = 0
    var bits: UInt8 = 0
    for index in 0..<text.count {
      let byte = text[index]
      bits |= byte
      guard
        byte < 0x20 || byte == UInt8(ascii: "\"") || byte == UInt8(ascii: "\\")
          || byte == 0x7F && mode == .shown
      else { continue }
      output.append(UnsafeRawBufferPointer(rebasing: text[start..<index]))
      start = index + 1
      output.append(UInt8(ascii: "\\"))
      switch byte {
      case 0x0A: output.append(UInt8(ascii: "n"))
      case 0x0D: output.append(UInt8(ascii: "r"))
      case 0x09: output.append(UInt8(ascii: "t"))
      case UInt8(ascii: "\""), UInt8(ascii: "\\"): output.append(byte)
      case 0x08 where mode == .shown: output.append(UInt8(ascii: "b"))
      case 0x0C where mode == .shown: output.append(UInt8(ascii: "f"))
      default:
        put("u00")
        output.append(Hexadecimal.text(of: byte))
      }
    }
    output.append(UnsafeRawBufferPointer(rebasing: text[start...]))
    output.append(UInt8(ascii: "\""))
    guard bits >= 0x80, String(validating: text, as: UTF8.self) == nil else { return }
    // Imported files may contain invalid UTF-8, so repair it and start over.
    output.truncate(to: outputStart)
    quote(String(decoding: text, as: UTF8.self))
  }
}
