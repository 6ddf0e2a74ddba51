import DateTime
import EngineAPI

/// Accumulates one column of COPY input, one batch at a time.
///
/// Integers, decimals, dates and text are parsed directly from the input bytes. Other values go
/// through the type's general input function.
struct CopyColumn {
  typealias Cell = UnsafeBufferPointer<UInt8>

  let name: String
  let type: SQLType
  private var integers: [Int64] = []
  private var texts = ColumnVector.TextArena()
  private var genericValues: ColumnVector?
  private var nulls: [Bool] = []
  private var hasNulls = false
  /// The number of values stored in the fast-path arrays.
  private var count: Int {
    switch form {
    case .integer, .decimal, .date: integers.count
    case .text, .character: texts.count
    case .other: 0
    }
  }
  private let form: Form

  private enum Form {
    case integer(ClosedRange<Int64>)
    /// numeric(p, s).
    case decimal(digitCountMax: Int, scale: Int)
    case date
    /// Text with a maximum length in bytes.
    case text(Int)
    /// `char(n)`, which is blank-padded.
    case character(Int)
    case other
  }

  init(name: String, type: SQLType) {
    self.name = name
    self.type = type
    form = Self.form(of: type)
  }

  private static func form(of type: SQLType) -> Form {
    let limit = type.modifier >= 4 ? Int(type.modifier - 4) : Int.max
    switch type.id {
    case .int2: return .integer(Int64(Int16.min)...Int64(Int16.max))
    case .int4: return .integer(Int64(Int32.min)...Int64(Int32.max))
    case .int8: return .integer(Int64.min...Int64.max)
    case .date: return .date
    case .text, .varchar: return .text(limit)
    case .bpchar where limit < Int.max: return .character(limit)
    case .numeric where type.modifier >= 4:
      let precision = limit >> 16 & 0xFFFF
      let scale = ((limit & 0x7FF) ^ 1024) - 1024
      guard scale >= 0, scale <= precision, precision <= 17 else { return .other }
      return .decimal(digitCountMax: precision - scale, scale: scale)
    default: return .other
    }
  }

  /// Appends a field's value, or NULL if `cell` is nil.
  mutating func append(_ cell: Cell?, _ context: inout EvaluationContext) throws(EngineError) {
    guard let cell else {
      if type.id >= .firstUserDefined { _ = try ArrayText.nullValue(type, &context) }
      appendNull()
      return
    }
    if genericValues == nil, try appendSimple(cell) {
      if hasNulls { nulls.append(false) }
      return
    }
    try Self.requireText(cell)
    let value = try TextForm.parse(Array(cell), as: type, &context)
    if genericValues == nil { genericValues = takeVector() }
    genericValues?.append(value)
  }

  /// Checks that a field is valid UTF-8 without null bytes, which escapes could have produced.
  private static func requireText(_ cell: Cell) throws(EngineError) {
    if isPlain(cell) { return }
    if cell.contains(0) { throw .invalidUTF8([0]) }
    guard let bad = UTF8Text.firstInvalid(Array(cell)) else { return }
    var error = EngineError.invalidUTF8(bad)
    error.hint =
      "Name the data's encoding with COPY's option ENCODING 'NAME', or with SET client_encoding. "
      + ClientEncoding.commonNames
    throw error
  }

  /// Whether all bytes are ASCII and nonzero.
  private static func isPlain(_ cell: Cell) -> Bool {
    let one: UInt64 = 0x0101_0101_0101_0101
    let bytes = UnsafeRawBufferPointer(cell)
    var offset = 0
    var marks: UInt64 = 0
    while offset &+ 8 <= bytes.count {
      let word = bytes.loadUnaligned(fromByteOffset: offset, as: UInt64.self)
      // Subtracting 1 from a zero byte sets its high bit.
      marks |= word | (word &- one)
      offset &+= 8
    }
    while offset < bytes.count {
      marks |= UInt64(bytes[offset]) | (UInt64(bytes[offset]) &- 1)
      offset &+= 1
    }
    return marks & (one &* 0x80) == 0
  }

  private mutating func appendNull() {
    if genericValues != nil {
      genericValues?.append(.null)
      return
    }
    if !hasNulls {
      hasNulls = true
      nulls = Array(repeating: false, count: count)
    }
    nulls.append(true)
    switch form {
    case .integer, .decimal, .date: integers.append(0)
    case .text, .character: texts.append([])
    case .other:
      nulls.removeLast()
      genericValues = ColumnVector(emptyFor: type.id)
      genericValues?.append(.null)
    }
  }

  /// - Returns: false if the field needs the type's general input function.
  private mutating func appendSimple(_ cell: Cell) throws(EngineError) -> Bool {
    switch form {
    case .integer(let range):
      guard let value = Self.integer(cell), range.contains(value) else { return false }
      integers.append(value)
    case .decimal(let digitCountMax, let scale):
      guard let value = Self.decimal(cell, digitCountMax, scale) else { return false }
      integers.append(value)
    case .date:
      guard let value = Self.date(cell) else { return false }
      integers.append(value)
    case .text(let limit):
      guard cell.count <= limit, texts.bytes.count + cell.count < Int(Int32.max) else {
        return false
      }
      try Self.requireText(cell)
      texts.append(cell)
    case .character(let limit):
      guard cell.count <= limit, Self.isPlain(cell) else { return false }
      texts.bytes.append(contentsOf: cell)
      texts.append(repeatElement(0x20, count: limit - cell.count))
    case .other: return false
    }
    return true
  }

  /// Parses an integer of up to 18 digits, which cannot overflow.
  private static func integer(_ cell: Cell) -> Int64? {
    var digits = cell
    let isNegative = digits.first == UInt8(ascii: "-")
    if isNegative { digits = Cell(rebasing: digits[1...]) }
    guard !digits.isEmpty, digits.count <= 18 else { return nil }
    var value: Int64 = 0
    for byte in digits {
      guard byte >= 48, byte <= 57 else { return nil }
      value = value * 10 + Int64(byte - 48)
    }
    return isNegative ? -value : value
  }

  private static func decimal(_ cell: Cell, _ digitCountMax: Int, _ scale: Int)
    -> Int64?
  {
    var value: Int64 = 0
    var whole = 0
    var decimals = -1
    let isNegative = cell.first == UInt8(ascii: "-")
    for byte in isNegative ? Cell(rebasing: cell[1...]) : cell {
      if byte == UInt8(ascii: "."), decimals < 0 {
        decimals = 0
        continue
      }
      guard byte >= 48, byte <= 57 else { return nil }
      if decimals < 0 { whole += 1 } else { decimals += 1 }
      guard whole <= digitCountMax, decimals <= scale else { return nil }
      value = value * 10 + Int64(byte - 48)
    }
    guard whole > 0 else { return nil }
    for _ in max(decimals, 0)..<scale { value *= 10 }
    return isNegative ? -value : value
  }

  /// Parses an ISO date such as `2024-02-29`, which is independent of DateStyle.
  private static func date(_ cell: Cell) -> Int64? {
    guard cell.count == 10 else { return nil }
    var numbers = (0, 0, 0)
    for (offset, byte) in cell.enumerated() {
      if offset == 4 || offset == 7 {
        guard byte == UInt8(ascii: "-") else { return nil }
        continue
      }
      guard byte >= 48, byte <= 57 else { return nil }
      let digit = Int(byte - 48)
      switch offset {
      case ..<4: numbers.0 = numbers.0 * 10 + digit
      case ..<7: numbers.1 = numbers.1 * 10 + digit
      default: numbers.2 = numbers.2 * 10 + digit
      }
    }
    guard numbers.0 > 0, (1...12).contains(numbers.1), numbers.2 > 0,
      numbers.2 <= 28 || numbers.2 <= Calendar.dayCount(year: numbers.0, month: numbers.1)
    else { return nil }
    return Int64(
      Calendar.julianDay(year: numbers.0, month: numbers.1, day: numbers.2) - Calendar.epochDay)
  }

  /// Removes and returns the accumulated values, in exactly sized arrays that a table can keep.
  mutating func takeVector() -> ColumnVector {
    defer {
      integers.removeAll(keepingCapacity: true)
      texts.bytes.removeAll(keepingCapacity: true)
      texts.ends.removeAll(keepingCapacity: true)
      nulls.removeAll(keepingCapacity: true)
      hasNulls = false
      genericValues = nil
    }
    if let genericValues { return genericValues }
    let marks = hasNulls ? nulls : []
    switch form {
    case .integer, .date: return ColumnVector(.ints(integers.copied), nulls: marks)
    case .decimal(_, let scale):
      return ColumnVector(.decimals(integers.copied, scale: Int16(scale)), nulls: marks)
    case .text, .character:
      let arena = ColumnVector.TextArena(bytes: texts.bytes.copied, ends: texts.ends.copied)
      return ColumnVector(.texts(arena), nulls: marks)
    case .other: return ColumnVector(emptyFor: type.id)
    }
  }
}

extension Array {
  fileprivate var copied: [Element] { withUnsafeBufferPointer { Array($0) } }
}
