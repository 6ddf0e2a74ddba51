import EngineAPI

/// Evaluates `x IN list` with a hash table once the same long list has been searched several times,
/// so that testing each of n rows against a collected list does not take quadratic time.
final class ListIndex {
  /// The minimum list length for an index. Shorter lists are scanned.
  static let countMin = 64
  /// Building the table costs about as much as this many scans.
  private static let scanCountMax = 8

  /// The value of a list expression that is the same for all rows.
  var constant: GraphValue?
  /// Holding the list keeps its storage from being reused, so its address identifies it.
  private var values: [GraphValue] = []
  private var scanCount = 0
  /// The indexes of the elements that contain no null.
  private var table: HashedEntries?
  /// The lists and maps that contain a null, and one null if the list has any.
  private var withNulls: [GraphValue] = []

  /// The same as ``Lists/contains(_:_:)``, for a list that is not empty.
  func contains(_ wanted: GraphValue, in list: [GraphValue], _ context: QueryContext)
    throws(EngineError) -> Bool?
  {
    if wanted.isNull { return nil }
    if Self.hasNull(wanted) { return Lists.contains(list, wanted) }
    let address = list.withUnsafeBufferPointer { $0.baseAddress }
    if values.withUnsafeBufferPointer({ $0.baseAddress != address }) {
      (values, scanCount, table, withNulls) = (list, 0, nil, [])
    }
    scanCount += 1
    if scanCount == Self.scanCountMax + 1 { try build(context) }
    guard let found = table?.find(StoredValue.hash(of: wanted)) else {
      return Lists.contains(list, wanted)
    }
    let isAbsent = found.forEach { GraphValue.equals(wanted, list[Int($0)]) != true }
    return isAbsent ? Lists.contains(withNulls, wanted) : true
  }

  private static func hasNull(_ value: GraphValue) -> Bool {
    switch value {
    case .null: true
    case .list(let values): values.contains(where: hasNull)
    case .map(let map): map.entries.contains { hasNull($0.value) }
    default: false
    }
  }

  private func build(_ context: QueryContext) throws(EngineError) {
    try context.charge(values.count * 64)
    var entries = HashedEntries()
    for (index, value) in values.enumerated() where !value.isNull {
      try context.checkInterrupt()
      if Self.hasNull(try context.admit(value)) {
        withNulls.append(value)
      } else {
        entries.insert(StoredValue.hash(of: value), UInt32(index))
      }
    }
    if values.contains(where: \.isNull) { withNulls.append(.null) }
    table = entries
  }
}
