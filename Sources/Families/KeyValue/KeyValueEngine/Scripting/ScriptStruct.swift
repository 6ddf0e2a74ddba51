import CLua
import EngineAPI

/// The `struct` library, which packs numbers and strings in C struct layout.
///
/// | option | meaning | | option | meaning |
/// | --- | --- | --- | --- | --- |
/// | `<` `>` | little-endian, big-endian | | `c` n | n bytes; 0: the whole string, or the length given by the preceding number |
/// | `!` n | align to n | | `s` | zero-terminated string |
/// | `x` | zero padding byte | | `f` `d` | float, double |
/// | `b` `h` `l` | 1, 2, 8 bytes | | `i` n | n bytes, default 4 |
/// | `T` | 8 bytes | | uppercase | unsigned |
///
/// **Source:** Roberto Ierusalimschy's description of the library, and the error messages of
/// redis-server 7.0.15.
struct ScriptStruct {
  private enum Item {
    case padding
    case integer(size: Int, isSigned: Bool)
    case bytes(count: Int)
    case terminated
    case float, double

    /// The item's size for alignment, or nil if it is never aligned.
    var alignedSize: Int? {
      switch self {
      case .padding, .bytes, .terminated: nil
      case .integer(let size, _): size
      case .float: 4
      case .double: 8
      }
    }
  }

  private static let integerSizeMax = 32

  private let format: [UInt8]
  private let function: String
  private var offset = 0
  private var isBigEndian = false
  private var alignment = 1

  private init(_ format: [UInt8], _ function: String) {
    self.format = format
    self.function = function
  }

  /// The next format item, and the number of padding bytes before it.
  private mutating func next(at position: Int) throws(ScriptError) -> (item: Item, gap: Int)? {
    while offset < format.count {
      let letter = format[offset]
      offset += 1
      guard let item = try item(letter) else { continue }
      guard let size = item.alignedSize, alignment > 1 else { return (item, 0) }
      let step = min(size, alignment)
      guard step > 1 else { return (item, 0) }
      return (item, (step - position & (step - 1)) & (step - 1))
    }
    return nil
  }

  /// - Returns: nil for options that only set byte order or alignment.
  private mutating func item(_ letter: UInt8) throws(ScriptError) -> Item? {
    switch letter {
    case UInt8(ascii: " "): return nil
    case UInt8(ascii: "<"): isBigEndian = false
    case UInt8(ascii: ">"): isBigEndian = true
    case UInt8(ascii: "!"):
      let size = try number(else: 8)
      guard size > 0, size & (size - 1) == 0 else {
        throw ScriptError("alignment \(size) is not a power of 2")
      }
      alignment = size
    case UInt8(ascii: "x"): return .padding
    case UInt8(ascii: "s"): return .terminated
    case UInt8(ascii: "f"): return .float
    case UInt8(ascii: "d"): return .double
    case UInt8(ascii: "c"): return .bytes(count: try number(else: 1))
    case UInt8(ascii: "b"), UInt8(ascii: "B"):
      return .integer(size: 1, isSigned: letter > 0x60)
    case UInt8(ascii: "h"), UInt8(ascii: "H"):
      return .integer(size: 2, isSigned: letter > 0x60)
    case UInt8(ascii: "l"), UInt8(ascii: "L"):
      return .integer(size: 8, isSigned: letter > 0x60)
    case UInt8(ascii: "T"): return .integer(size: 8, isSigned: false)
    case UInt8(ascii: "i"), UInt8(ascii: "I"):
      let size = try number(else: 4)
      guard size <= Self.integerSizeMax else {
        throw ScriptError(
          "integral size \(size) is larger than limit of \(Self.integerSizeMax)")
      }
      return .integer(size: size, isSigned: letter > 0x60)
    default:
      let name = String(decoding: [letter], as: UTF8.self)
      throw ScriptError(argument: 1, of: function, "invalid format option '\(name)'")
    }
    return nil
  }

  private mutating func number(else standard: Int) throws(ScriptError) -> Int {
    guard offset < format.count, ASCII.isDigit(format[offset]) else { return standard }
    var number = 0
    while offset < format.count, ASCII.isDigit(format[offset]) {
      guard number < Int(Int32.max) / 10 else { throw ScriptError("integral size overflow") }
      number = number * 10 + Int(format[offset] - UInt8(ascii: "0"))
      offset += 1
    }
    return number
  }

  // MARK: - Packing

  /// `pack(format, value, …)`
  static func pack(_ arguments: ScriptReader, _ output: inout ScriptBytes) throws(ScriptError) {
    var arguments = arguments
    var format = ScriptStruct(try arguments.string(at: 1, of: "pack"), "pack")
    let start = output.begin("s")
    var index = 2
    while let (item, gap) = try format.next(at: output.count - start) {
      for _ in 0..<gap { output.append(byte: 0) }
      if case .padding = item {
        output.append(byte: 0)
        continue
      }
      try format.write(item, &arguments, at: index, to: &output)
      index += 1
    }
    output.end(start)
  }

  private func write(
    _ item: Item, _ arguments: inout ScriptReader, at index: Int, to output: inout ScriptBytes
  ) throws(ScriptError) {
    switch item {
    case .padding: return
    case .bytes, .terminated:
      let text = try arguments.string(at: index, of: "pack")
      var count = text.count
      if case .bytes(let wanted) = item, wanted > 0 {
        guard text.count >= wanted else {
          throw ScriptError(argument: index + 1, of: "pack", "string too short")
        }
        count = wanted
      }
      text.withUnsafeBytes { output.append(Word(rebasing: $0[..<count])) }
      if case .terminated = item { output.append(byte: 0) }
    case .integer(let size, _):
      let number = try Self.number(&arguments, at: index)
      let bits =
        number < 0
        ? UInt64(bitPattern: ScriptNumber.integer(number))
        : UInt64(exactly: number.rounded(.towardZero)) ?? 0
      write(bits, size: size, to: &output)
    case .float:
      write(UInt64(Float(try Self.number(&arguments, at: index)).bitPattern), size: 4, to: &output)
    case .double: write(try Self.number(&arguments, at: index).bitPattern, size: 8, to: &output)
    }
  }

  private static func number(
    _ arguments: inout ScriptReader, at index: Int
  ) throws(ScriptError) -> Double {
    guard let number = try arguments.number(at: index, of: "pack") else {
      throw ScriptError(argument: index, of: "pack", "number expected, got nil")
    }
    return number
  }

  private func write(_ bits: UInt64, size: Int, to output: inout ScriptBytes) {
    for byteIndex in 0..<size {
      let index = isBigEndian ? size - 1 - byteIndex : byteIndex
      output.append(byte: index < 8 ? UInt8(truncatingIfNeeded: bits >> (index * 8)) : 0)
    }
  }

  // MARK: - Unpacking

  /// `unpack(format, text, [position])`: returns the values, then the position after them.
  static func unpack(_ arguments: ScriptReader, _ output: inout ScriptBytes) throws(ScriptError) {
    var arguments = arguments
    var format = ScriptStruct(try arguments.string(at: 1, of: "unpack"), "unpack")
    let text = try arguments.string(at: 2, of: "unpack")
    let position = ScriptNumber.integer(try arguments.number(at: 3, of: "unpack") ?? 1)
    guard position >= 1 else {
      throw ScriptError(argument: 3, of: "unpack", "offset must be 1 or greater")
    }
    var cursor = Int(min(position - 1, Int64(text.count + 1)))
    var last: (number: Double?, outputOffset: Int) = (nil, 0)
    while let (item, gap) = try format.next(at: cursor) {
      cursor += gap
      let size = try format.size(of: item, text, at: cursor, last.number)
      // The length prefix of a `c0` string is not returned as a value.
      if case .bytes(0) = item { output.count = last.outputOffset }
      guard size <= text.count - cursor else {
        throw ScriptError(argument: 2, of: "unpack", "data string too short")
      }
      let start = output.count
      let number = format.read(item, text[cursor..<cursor + size], into: &output)
      if output.count > start { last = (number, start) }
      cursor += size
    }
    output.append(Double(cursor + 1))
  }

  private func size(
    of item: Item, _ text: [UInt8], at cursor: Int, _ lastNumber: Double?
  ) throws(ScriptError) -> Int {
    switch item {
    case .padding: return 1
    case .terminated:
      guard cursor <= text.count, let end = text[cursor...].firstIndex(of: 0) else {
        throw ScriptError("unfinished string in data")
      }
      return end - cursor + 1
    case .bytes(0):
      guard let lastNumber, let count = Int(exactly: lastNumber), count >= 0 else {
        throw ScriptError("format 'c0' needs a previous size")
      }
      return count
    case .bytes(let count): return count
    case .integer, .float, .double: return item.alignedSize ?? 0
    }
  }

  /// - Returns: the value if it is numeric, since it may be the length of a following `c0` string.
  private func read(_ item: Item, _ bytes: ArraySlice<UInt8>, into output: inout ScriptBytes)
    -> Double?
  {
    switch item {
    case .padding: return nil
    case .bytes, .terminated:
      var text = bytes
      if case .terminated = item { text = text.dropLast() }
      text.withUnsafeBytes { output.append(string: $0) }
      return text.count <= 32 ? Double(String(decoding: text, as: UTF8.self)) : nil
    case .integer(let size, let isSigned):
      let number = integer(bytes, size: size, isSigned: isSigned)
      output.append(number)
      return number
    case .float:
      let number = Double(Float(bitPattern: UInt32(truncatingIfNeeded: bits(bytes))))
      output.append(number)
      return number
    case .double:
      let number = Double(bitPattern: bits(bytes))
      output.append(number)
      return number
    }
  }

  private func bits(_ bytes: ArraySlice<UInt8>) -> UInt64 {
    var bits: UInt64 = 0
    // Most significant byte first.
    for byte in isBigEndian ? Array(bytes) : bytes.reversed() { bits = bits << 8 | UInt64(byte) }
    return bits
  }

  private func integer(_ bytes: ArraySlice<UInt8>, size: Int, isSigned: Bool) -> Double {
    let bits = bits(bytes)
    guard isSigned else { return Double(bits) }
    guard size > 0, size < 8 else { return Double(Int64(bitPattern: bits)) }
    let shift = UInt64(64 - size * 8)
    return Double(Int64(bitPattern: bits << shift) >> Int64(shift))
  }

  /// `size(format)`
  static func size(_ arguments: ScriptReader, _ output: inout ScriptBytes) throws(ScriptError) {
    var arguments = arguments
    var format = ScriptStruct(try arguments.string(at: 1, of: "size"), "size")
    var size = 0
    while let (item, gap) = try format.next(at: size) {
      switch item {
      case .terminated, .bytes(0):
        let name = if case .terminated = item { "s" } else { "c0" }
        throw ScriptError(argument: 1, of: "size", "option '\(name)' has no fixed size")
      case .padding: size += 1
      case .bytes(let count): size += count
      case .integer, .float, .double: size += gap + (item.alignedSize ?? 0)
      }
    }
    output.append(Double(size))
  }
}
