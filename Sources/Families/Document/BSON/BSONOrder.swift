/// MongoDB's total order of BSON values. Comparisons return less than 0, 0 or more than 0.
///
///     MinKey < undefined < null < numbers < strings < documents < arrays < binary < ObjectId
///       < false < true < dates < timestamps < regular expressions < … < MaxKey
///
/// Numbers of all types compare exactly by value, and strings compare by their bytes.
///
/// **Source:** MongoDB 7.0 manual, "Comparison/Sort Order"; bsonelement.cpp, compareElements.
package enum BSONOrder {
  /// Compares encoded values.
  package static func compare(_ a: BSONView, _ b: BSONView) -> Int {
    if a.type == b.type {
      switch a.type {
      case .int32: return order(a.int32, b.int32)
      case .string: return compare(a.utf8, b.utf8)
      case .double: return compare(a.double, b.double)
      case .int64, .date: return order(a.int64, b.int64)
      case .objectID: return order(a.objectID, b.objectID)
      default: break
      }
    }
    let (first, second) = (a.type.order, b.type.order)
    guard first == second else { return first < second ? -1 : 1 }
    return compareSameRank(a, b)
  }

  @inline(__always)
  package static func order<Item: Comparable>(_ a: Item, _ b: Item) -> Int {
    a < b ? -1 : a == b ? 0 : 1
  }

  /// Compares bytes lexicographically. A prefix sorts before the longer sequence.
  @inline(__always)
  package static func compare(_ a: UnsafeRawBufferPointer, _ b: UnsafeRawBufferPointer) -> Int {
    let count = min(a.count, b.count)
    var index = 0
    while index &+ 8 <= count {
      let first = a.loadUnaligned(fromByteOffset: index, as: UInt64.self)
      let second = b.loadUnaligned(fromByteOffset: index, as: UInt64.self)
      if first != second { return first.bigEndian < second.bigEndian ? -1 : 1 }
      index &+= 8
    }
    while index < count {
      if a[index] != b[index] { return a[index] < b[index] ? -1 : 1 }
      index &+= 1
    }
    return order(a.count, b.count)
  }

  private static func compareSameRank(_ a: BSONView, _ b: BSONView) -> Int {
    switch a.type {
    case .int32, .int64, .double, .decimal128: return BSONNumber.compare(a.number, b.number)
    case .string, .symbol, .javascript: return compare(a.utf8, b.utf8)
    case .document, .array: return compareElements(a.elements, b.elements)
    case .binary:
      let (first, second) = (a.int32, b.int32)
      if first != second { return order(first, second) }
      let size = Int(first) + 1
      return compare(
        UnsafeRawBufferPointer(start: a.start + 4, count: size),
        UnsafeRawBufferPointer(start: b.start + 4, count: size))
    case .bool: return order(a.bool ? 1 : 0, b.bool ? 1 : 0)
    case .timestamp: return order(a.timestamp, b.timestamp)
    case .regex: return compare(a.bytes, b.bytes)
    case .dbPointer, .javascriptWithScope:
      let sizes = order(a.sizeBytes, b.sizeBytes)
      return sizes != 0 ? sizes : compare(a.bytes, b.bytes)
    default: return 0
    }
  }

  /// Compares element by element: first by type order, then by field name, then by value.
  private static func compareElements(_ a: BSONElements, _ b: BSONElements) -> Int {
    var (first, second) = (a, b)
    while true {
      guard let left = first.next() else { return second.next() == nil ? 0 : -1 }
      guard let right = second.next() else { return 1 }
      let types = order(left.view.type.order, right.view.type.order)
      if types != 0 { return types }
      let names = compare(left.nameBytes, right.nameBytes)
      if names != 0 { return names }
      let values = compare(left.view, right.view)
      if values != 0 { return values }
    }
  }

  package static func compare(_ a: Double, _ b: Double) -> Int {
    if a < b { return -1 }
    if a > b { return 1 }
    if a == b { return 0 }
    // NaN sorts before all other numbers.
    return (a.isNaN ? 0 : 1) - (b.isNaN ? 0 : 1)
  }

  /// Compares decoded values.
  package static func compare(_ a: BSONValue, _ b: BSONValue) -> Int {
    switch (a, b) {
    case (.int32(let first), .int32(let second)): return order(first, second)
    case (.double(let first), .double(let second)): return compare(first, second)
    case (.string(let first), .string(let second)): return compare(first, second)
    case (.document(let first), .document(let second)):
      return first.withView { first in second.withView { compare(first, $0) } }
    case (.array(let first), .array(let second)): return compare(first, second)
    default: break
    }
    let (first, second) = (a.type.order, b.type.order)
    guard first == second else { return first < second ? -1 : 1 }
    if let first = a.number, let second = b.number { return BSONNumber.compare(first, second) }
    switch (a, b) {
    case (.objectID(let first), .objectID(let second)): return order(first, second)
    case (.date(let first), .date(let second)): return order(first, second)
    case (.bool(let first), .bool(let second)): return order(first ? 1 : 0, second ? 1 : 0)
    default:
      // The remaining types are rare, so encode them and compare the encoded values.
      return compareEncoded(a, b)
    }
  }

  private static func compareEncoded(_ a: BSONValue, _ b: BSONValue) -> Int {
    let (first, second): (BSONDocument, BSONDocument) = (["": a], ["": b])
    return first.withView { first in second.withView { compare(first, $0) } }
  }

  /// Compares strings by their UTF-8 bytes, because Swift's own comparison uses Unicode canonical
  /// equivalence.
  package static func compare(_ a: String, _ b: String) -> Int {
    var (first, second) = (a, b)
    return first.withUTF8 { first in
      second.withUTF8 { compare(UnsafeRawBufferPointer(first), UnsafeRawBufferPointer($0)) }
    }
  }

  private static func compare(_ a: [BSONValue], _ b: [BSONValue]) -> Int {
    for (first, second) in zip(a, b) {
      let order = compare(first, second)
      if order != 0 { return order }
    }
    return order(a.count, b.count)
  }
}
