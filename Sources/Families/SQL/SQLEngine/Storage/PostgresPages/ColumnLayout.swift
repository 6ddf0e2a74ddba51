import EngineAPI

/// How PostgreSQL stores the values of one column: their size and alignment, and whether TOAST may
/// compress them or move them out of line.
///
/// **Source:** PostgreSQL 15, manual, "Database Page Layout"; `numeric.c`, `array.h` and `jsonb.h`.
/// **Differs:** the sizes of multiranges, composite values and most types that Loupe keeps as text
/// are estimates.
struct ColumnLayout: Equatable, Sendable {
  /// The letters of `pg_attribute.attstorage`.
  enum Storage: UInt8 { case plain = 0x70, external = 0x65, extended = 0x78, main = 0x6D }

  /// The types whose size does not follow from a value alone.
  enum Form: UInt8 {
    case general, address, textVector
    /// A range of int4 or date.
    case shortRange
  }

  /// The size of every value; 0 for a variable-length type.
  var fixedSizeBytes: Int
  var alignmentBytes: Int
  var storage: Storage
  var form = Form.general

  /// The longest value, without its header, that gets a header of one byte instead of four.
  static let shortValueSizeBytesMax = 126

  var isVariable: Bool { fixedSizeBytes == 0 }

  /// A value's size without its header.
  func dataSizeBytes(of value: SQLValue) -> Int {
    guard isVariable else { return fixedSizeBytes }
    switch (form, value) {
    case (.address, .text(let stored)): return 2 + NetworkAddress(stored: stored).address.count
    case (.textVector, .text(let text)): return Self.dataSizeBytes(ofTextVector: text)
    case (.shortRange, .range(let range)):
      return 5 + 4 * [range.lower, range.upper].count { $0 != nil }
    default: return Self.dataSizeBytes(of: value)
    }
  }

  /// A count, four bytes for each lexeme, and then each lexeme with its aligned list of positions.
  /// - Parameter text: the stored form, such as `'bear':2,5 'danc':1A`.
  private static func dataSizeBytes(ofTextVector text: [UInt8]) -> Int {
    var (wordCount, end, index, isQuoted) = (0, 0, 0, false)
    while index < text.count {
      let byte = text[index]
      index += 1
      if isQuoted {
        let isSpecial = byte == UInt8(ascii: "'") || byte == UInt8(ascii: "\\")
        let isDoubled = isSpecial && index < text.count && text[index] == byte
        if isDoubled { index += 1 }
        if isSpecial, !isDoubled { isQuoted = false } else { end += 1 }
      } else if byte == UInt8(ascii: "'") {
        (isQuoted, wordCount) = (true, wordCount + 1)
      } else if byte == UInt8(ascii: ":") {
        end = end.aligned(to: 2) + 4
      } else if byte == UInt8(ascii: ",") {
        end += 2
      }
    }
    return 4 + 4 * wordCount + end
  }

  /// The size in a tuple of an uncompressed value with this much data.
  @inline(__always)
  func storedSizeBytes(data: Int) -> Int {
    isVariable ? data + (hasShortHeader(data: data) ? 1 : 4) : data
  }

  /// Values with a short header are not aligned.
  @inline(__always)
  func hasShortHeader(data: Int) -> Bool {
    isVariable && data <= Self.shortValueSizeBytesMax && storage != .plain
  }

  /// The offset just after an uncompressed value that follows `offset`.
  @inline(__always)
  func end(after offset: Int, data: Int) -> Int {
    if hasShortHeader(data: data) { return offset &+ data &+ 1 }
    return offset.aligned(to: alignmentBytes) &+ data &+ (isVariable ? 4 : 0)
  }

  /// The size of a variable-length value without its header.
  static func dataSizeBytes(of value: SQLValue) -> Int {
    switch value {
    case .null: 0
    case .bool: 1
    case .int, .double: 8
    case .timetz: 12
    case .interval, .uuid: 16
    case .text(let bytes): bytes.count
    case .numeric(let number): dataSizeBytes(of: number)
    case .bits(let bits): 4 + bits.bytes.count
    case .jsonb(let node): end(of: node.isContainer ? node : .array([node]), after: 0)
    case .array(let array): dataSizeBytes(of: array)
    case .record(let record): dataSizeBytes(of: record)
    case .range(let range): 5 + [range.lower, range.upper].reduce(0) { $0 + boundSizeBytes($1) }
    case .multirange(let ranges): ranges.reduce(8) { $0 + dataSizeBytes(of: .range($1)) }
    }
  }

  private static func boundSizeBytes(_ bound: SQLValue?) -> Int { bound.map(dataSizeBytes) ?? 0 }

  /// A two-byte header, and two bytes for each base-10,000 digit without leading or trailing zeros.
  private static func dataSizeBytes(of number: Numeric) -> Int {
    switch number {
    case .small(let coefficient, let scale): numericSizeBytes(coefficient, scale: scale)
    case .big(let value):
      (value.displayScale > 63 || abs(value.weight) > 63 ? 4 : 2) + 2 * value.digits.count
    case .nan, .infinity, .negativeInfinity: 2
    }
  }

  @inline(__always)
  static func numericSizeBytes(_ coefficient: Int64, scale: Int16) -> Int {
    var rest = coefficient.magnitude
    guard rest != 0 else { return 2 }
    // The lowest digit is partly filled unless the scale is a multiple of four.
    let (above, lowest): (UInt64, UInt64) =
      switch scale & 3 {
      case 1: (rest / 10, rest % 10)
      case 2: (rest / 100, rest % 100)
      case 3: (rest / 1000, rest % 1000)
      default: (rest / 10_000, rest % 10_000)
      }
    rest = above
    if lowest == 0 { while rest % 10_000 == 0 { rest /= 10_000 } }
    var digitCount = lowest == 0 ? 0 : 1
    while rest != 0 { (rest, digitCount) = (rest / 10_000, digitCount &+ 1) }
    return 2 &+ 2 &* digitCount
  }

  private static func dataSizeBytes(of array: SQLArray) -> Int {
    let element = ColumnLayout(builtin: array.elementType)
    let bitmap = array.elements.contains(where: \.isNull) ? (array.elements.count + 7) / 8 : 0
    var end = (16 + 8 * array.dimensions.count + bitmap).aligned(to: 8)
    for value in array.elements where !value.isNull {
      end += element.dataSizeBytes(of: value) + (element.isVariable ? 4 : 0)
      end = end.aligned(to: element.alignmentBytes)
    }
    return end - 4
  }

  private static func dataSizeBytes(of record: SQLRecord) -> Int {
    var end = 24
    for (field, value) in zip(record.fields, record.values) where !value.isNull {
      let column = ColumnLayout(builtin: field.type.id)
      end = column.end(after: end, data: column.dataSizeBytes(of: value))
    }
    return end - 4
  }

  /// A jsonb container has a header, an entry of four bytes for each key and value, and the data.
  private static func end(of node: JSONNode, after offset: Int) -> Int {
    switch node {
    case .null, .bool: return offset
    case .string(let bytes): return offset + bytes.count
    case .number(let number): return offset.aligned(to: 4) + 4 + dataSizeBytes(of: number)
    case .array(let items):
      return items.reduce(offset.aligned(to: 4) + 4 + 4 * items.count) { end(of: $1, after: $0) }
    case .object(let members):
      let keysEnd = members.reduce(offset.aligned(to: 4) + 4) { $0 + 8 + $1.key.count }
      return members.reduce(keysEnd) { end(of: $1.value, after: $0) }
    }
  }
}

extension ColumnLayout {
  init(_ type: TypeLayout?, storage: RelationColumn.Storage? = nil) {
    let alignments = ["c": 1, "s": 2, "i": 4, "d": 8]
    fixedSizeBytes = max(0, type?.length ?? 0)
    alignmentBytes = alignments[type?.alignment ?? "i"] ?? 4
    switch type?.base.info.id {
    case .inet?, .cidr?: form = .address
    case .tsvector?: form = .textVector
    case .int4range?, .daterange?: form = .shortRange
    default: break
    }
    self.storage =
      switch storage {
      case .plain: .plain
      case .external: .external
      case .extended: .extended
      case .main: .main
      case nil: type?.storage.utf8.first.flatMap(Storage.init) ?? .extended
      }
  }

  init(_ type: SQLType, storage: RelationColumn.Storage? = nil, _ session: any StorageContext) {
    let access = session.typeCatalog
    let layout = access.typeInfo(type.id).map { TypeLayout($0, lookUp: access.typeInfo) }
    self.init(layout, storage: storage)
  }

  /// Treats a user-defined type as variable-length.
  private init(builtin type: TypeID) {
    self = Self.builtin[type] ?? Self(fixedSizeBytes: 0, alignmentBytes: 4, storage: .extended)
  }

  private static let builtin = BuiltinTypes.byID.mapValues { ColumnLayout(TypeLayout($0)) }
}

extension Int {
  /// Rounds up to a multiple of a power of two.
  @inline(__always)
  func aligned(to alignment: Int) -> Int { (self &+ alignment &- 1) & ~(alignment &- 1) }
}
