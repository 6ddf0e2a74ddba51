import CLua
import EngineAPI

/// Decodes the values passed by a script, in the format described in `CLua.h`.
///
/// Strings point into the Lua VM's buffer and are valid only during the current host call.
struct ScriptReader {
  enum Value {
    case missing
    case boolean(Bool)
    case number(Double)
    case string(Word)
    /// JSON's null.
    case null
    /// A list header. The values for indexes 1 to `count` follow.
    case list(count: Int)
    /// A table header. `count` key-value pairs follow. `greatestKey` is 0 unless all keys are
    /// positive integers.
    case table(count: Int, greatestKey: Double)
    /// Any other value, such as a function or a thread, with its Lua type code.
    case other(type: Int, reference: Int32)
    /// A table that exceeds the nesting limit.
    case tooDeep
  }

  private let bytes: Word
  private(set) var offset: Int

  init(_ bytes: ScriptBytes, at offset: Int = 0) {
    self.bytes = Word(start: bytes.bytes, count: bytes.count)
    self.offset = offset
  }

  /// A reader over the same buffer, positioned at `offset`.
  func moved(to offset: Int) -> ScriptReader {
    var reader = self
    reader.offset = offset
    return reader
  }

  var isAtEnd: Bool { offset >= bytes.count }

  /// Reads the next scalar or table header. Returns `missing` at the end.
  mutating func next() -> Value {
    guard offset < bytes.count else { return .missing }
    let letter = bytes[offset]
    offset += 1
    switch letter {
    case UInt8(ascii: "t"): return .boolean(true)
    case UInt8(ascii: "f"): return .boolean(false)
    case UInt8(ascii: "z"): return .null
    case UInt8(ascii: "!"): return .tooDeep
    case UInt8(ascii: "d"): return .number(Double(bitPattern: word()))
    case UInt8(ascii: "s"):
      let count = Int(truncatingIfNeeded: word())
      defer { offset += count }
      return .string(Word(rebasing: bytes[offset..<offset + count]))
    case UInt8(ascii: "["): return .list(count: Int(truncatingIfNeeded: word()))
    case UInt8(ascii: "{"):
      let count = Int(truncatingIfNeeded: word())
      return .table(count: count, greatestKey: Double(bitPattern: word()))
    case UInt8(ascii: "o"):
      let type = Int(bytes[offset])
      let reference = bytes.loadUnaligned(fromByteOffset: offset + 1, as: Int32.self)
      offset += 5
      return .other(type: type, reference: reference)
    default: return .missing
    }
  }

  private mutating func word() -> UInt64 {
    defer { offset += 8 }
    return bytes.loadUnaligned(fromByteOffset: offset, as: UInt64.self)
  }

  /// Skips one value, including its nested elements.
  mutating func skip() {
    var left = 1
    while left > 0, !isAtEnd {
      left -= 1
      switch next() {
      case .list(let count): left += count
      case .table(let count, _): left += count * 2
      default: break
      }
    }
  }

  /// Reads the next value as a string, converting a number. Returns nil for other types.
  mutating func text() -> [UInt8]? {
    switch next() {
    case .string(let word): word.copied
    case .number(let number): Array(ScriptNumber.text(number).utf8)
    default: nil
    }
  }
}

/// Conversions of Lua numbers.
enum ScriptNumber {
  /// Formats a number as Lua does, with 14 significant digits by default.
  static func text(_ number: Double, significantDigits: Int = 14) -> String {
    if number == number.rounded(.towardZero), number.magnitude < 1e14, significantDigits == 14 {
      return number == 0 && number.sign == .minus ? "-0" : String(Int64(number))
    }
    return Math.format(number, significantDigits: significantDigits)
  }

  /// Truncates to an integer like a C cast on x86: an out-of-range value becomes `Int64.min`.
  static func integer(_ number: Double) -> Int64 {
    Int64(exactly: number.rounded(.towardZero)) ?? .min
  }
}

/// Lua type codes and names.
enum ScriptType {
  static let function = 6

  static func name(of value: ScriptReader.Value) -> String {
    switch value {
    case .missing: "nil"
    case .boolean: "boolean"
    case .number: "number"
    case .string: "string"
    case .null: "userdata"
    case .list, .table, .tooDeep: "table"
    case .other(let type, _): type == function ? "function" : type == 8 ? "thread" : "userdata"
    }
  }
}
