import CLua
import EngineAPI

/// Reads values that a script hands over, one by one, in the form that `CLua.h` tells.
///
/// Strings point into the machine's buffer: they last as long as the call that the script is in.
struct ScriptReader {
  enum Value {
    case missing
    case boolean(Bool)
    case number(Double)
    case string(Word)
    /// JSON's null.
    case null
    /// So many values follow, those of 1, 2, 3 and so on.
    case list(count: Int)
    /// So many pairs follow, each a key and its value. The greatest key is 0 unless all are whole
    /// and positive.
    case table(count: Int, greatestKey: Double)
    /// A function, a thread: its type as Lua numbers them.
    case other(type: Int, reference: Int32)
    /// A table that is nested deeper than was asked for.
    case tooDeep
  }

  private let bytes: Word
  private(set) var offset: Int

  init(_ bytes: ScriptBytes, at offset: Int = 0) {
    self.bytes = Word(start: bytes.bytes, count: bytes.count)
    self.offset = offset
  }

  /// The same values from another place on.
  func moved(to offset: Int) -> ScriptReader {
    var reader = self
    reader.offset = offset
    return reader
  }

  var isAtEnd: Bool { offset >= bytes.count }

  /// What the next value begins with; `missing` behind the last one.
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

  /// Goes past a whole value.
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

  /// The next value if it is a string, or a number, which counts as one.
  mutating func text() -> [UInt8]? {
    switch next() {
    case .string(let word): word.copied
    case .number(let number): Array(ScriptNumber.text(number).utf8)
    default: nil
    }
  }
}

/// Numbers of Lua as texts.
enum ScriptNumber {
  /// As Lua prints them: 14 digits.
  static func text(_ number: Double, significantDigits: Int = 14) -> String {
    if number == number.rounded(.towardZero), number.magnitude < 1e14, significantDigits == 14 {
      return number == 0 && number.sign == .minus ? "-0" : String(Int64(number))
    }
    return Math.format(number, significantDigits: significantDigits)
  }

  /// As a whole number, as C casts on x86: what does not fit is the least one.
  static func integer(_ number: Double) -> Int64 {
    Int64(exactly: number.rounded(.towardZero)) ?? .min
  }
}

/// Lua's types by their numbers.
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
