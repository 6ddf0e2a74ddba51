import DateTime
import EngineAPI

/// Order and equality of values of one type.
enum ValueOrder {
  static func compareBytes(_ a: [UInt8], _ b: [UInt8]) -> Int {
    let count = min(a.count, b.count)
    for index in 0..<count where a[index] != b[index] { return a[index] < b[index] ? -1 : 1 }
    return a.count - b.count
  }

  /// Three-way comparison in the type's default B-tree order. Neither value may be NULL, but nested
  /// elements may be, and they sort last.
  /// - Returns: negative, 0 or positive.
  static func compare(_ a: SQLValue, _ b: SQLValue, as type: TypeID) -> Int {
    switch (a, b) {
    case (.int(let x), .int(let y)): return x < y ? -1 : x > y ? 1 : 0
    case (.double(let x), .double(let y)): return compareDoubles(x, y)
    case (.numeric(let x), .numeric(let y)): return Numeric.compare(x, y)
    case (.text(let x), .text(let y)):
      if type == .bpchar { return compareBytes(withoutPadding(x), withoutPadding(y)) }
      if type.hasSortKeys { return compareBytes(type.sortKey(of: x), type.sortKey(of: y)) }
      return compareBytes(x, y)
    case (.bool(let x), .bool(let y)): return (x ? 1 : 0) - (y ? 1 : 0)
    case (.array(let x), .array(let y)): return compareArrays(x, y, as: type)
    default: return compareOthers(a, b)
    }
  }

  /// NaN equals itself and sorts above all other values.
  static func compareDoubles(_ x: Double, _ y: Double) -> Int {
    if x < y { return -1 }
    if x > y { return 1 }
    if x == y { return 0 }
    return (x.isNaN ? 1 : 0) - (y.isNaN ? 1 : 0)
  }

  static func withoutPadding(_ text: [UInt8]) -> [UInt8] {
    guard text.last == 0x20 else { return text }
    var end = text.count
    while end > 0, text[end - 1] == 0x20 { end -= 1 }
    return Array(text[..<end])
  }

  private static func compareOthers(_ a: SQLValue, _ b: SQLValue) -> Int {
    switch (a, b) {
    case (.interval(let x), .interval(let y)):
      let first = x.comparableSpan
      let second = y.comparableSpan
      return first < second ? -1 : first > second ? 1 : 0
    case (.timetz(let x), .timetz(let y)):
      let first = x.microseconds + Int64(x.zoneSecondsWest) * 1_000_000
      let second = y.microseconds + Int64(y.zoneSecondsWest) * 1_000_000
      if first != second { return first < second ? -1 : 1 }
      return Int(x.zoneSecondsWest) - Int(y.zoneSecondsWest)
    case (.uuid(let x), .uuid(let y)):
      if x.high != y.high { return x.high < y.high ? -1 : 1 }
      return x.low < y.low ? -1 : x.low > y.low ? 1 : 0
    case (.bits(let x), .bits(let y)):
      let order = compareBytes(x.bytes, y.bytes)
      return order != 0 ? order : x.count - y.count
    case (.jsonb(let x), .jsonb(let y)): return JSONNode.compare(x, y)
    case (.record(let x), .record(let y)): return compareRecords(x, y)
    case (.range(let x), .range(let y)): return SQLRange.compare(x, y)
    case (.multirange(let x), .multirange(let y)):
      for (left, right) in zip(x, y) {
        let order = SQLRange.compare(left, right)
        if order != 0 { return order }
      }
      return x.count - y.count
    default: return 0
    }
  }

  /// NULLs equal each other and sort last.
  static func compareNullable(_ a: SQLValue, _ b: SQLValue, as type: TypeID) -> Int {
    if a.isNull || b.isNull { return (a.isNull ? 1 : 0) - (b.isNull ? 1 : 0) }
    return compare(a, b, as: type)
  }

  static func compareArrays(_ a: SQLArray, _ b: SQLArray, as type: TypeID = .none) -> Int {
    for (x, y) in zip(a.elements, b.elements) {
      let order = compareNullable(x, y, as: type.ofElements(a.elementType))
      if order != 0 { return order }
    }
    if a.elements.count != b.elements.count { return a.elements.count - b.elements.count }
    if a.dimensions.count != b.dimensions.count { return a.dimensions.count - b.dimensions.count }
    for (x, y) in zip(a.dimensions, b.dimensions) {
      if x.count != y.count { return x.count - y.count }
      if x.lowerBound != y.lowerBound { return x.lowerBound - y.lowerBound }
    }
    return 0
  }

  static func compareRecords(_ a: SQLRecord, _ b: SQLRecord) -> Int {
    for (index, (x, y)) in zip(a.values, b.values).enumerated() {
      let type = index < a.fields.count ? a.fields[index].type.comparedAs : .none
      let order = compareNullable(x, y, as: type)
      if order != 0 { return order }
    }
    return a.values.count - b.values.count
  }
}

extension Interval {
  /// For comparison a month is 30 days and a day 24 hours.
  var comparableSpan: Int128 {
    (Int128(months) * 30 + Int128(days)) * Int128(Calendar.microsecondsPerDay)
      + Int128(microseconds)
  }
}

extension JSONNode {
  private var rank: Int {
    switch self {
    case .null: 0
    case .string: 1
    case .number: 2
    case .bool: 3
    case .array: 4
    case .object: 5
    }
  }

  /// Orders by type (object > array > boolean > number > string > null), and containers by size
  /// first.
  static func compare(_ a: JSONNode, _ b: JSONNode) -> Int {
    switch (a, b) {
    case (.bool(let x), .bool(let y)): return (x ? 1 : 0) - (y ? 1 : 0)
    case (.number(let x), .number(let y)): return Numeric.compare(x, y)
    case (.string(let x), .string(let y)): return ValueOrder.compareBytes(x, y)
    case (.array(let x), .array(let y)):
      // Shorter arrays sort first. As in PostgreSQL, an empty array even sorts below all scalars.
      if x.count != y.count { return x.count - y.count }
      for (left, right) in zip(x, y) {
        let order = compare(left, right)
        if order != 0 { return order }
      }
      return 0
    case (.object(let x), .object(let y)):
      if x.count != y.count { return x.count - y.count }
      for (left, right) in zip(x, y) {
        let order = ValueOrder.compareBytes(left.key, right.key)
        if order != 0 { return order }
        let valueOrder = compare(left.value, right.value)
        if valueOrder != 0 { return valueOrder }
      }
      return 0
    case (.array(let x), _) where x.isEmpty: return -1
    case (_, .array(let y)) where y.isEmpty: return 1
    default: return a.rank - b.rank
    }
  }
}
