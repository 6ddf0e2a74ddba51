import EngineAPI

/// Answers `x IN list` from a hash table once the same long list has been searched several times,
/// so that testing each of n rows against a collected list does not take quadratic time.
final class ListIndex {
  /// Shorter lists are scanned.
  static let countMin = 64
  /// Building the table costs about as much as so many scans.
  private static let scanCountMax = 8

  /// Holding the list keeps its storage from being reused, so its address identifies it.
  private var values: [GraphValue] = []
  private var scanCount = 0
  private var table: ValueTable?
  private var hasNull = false

  /// The same as ``Lists/contains(_:_:)``.
  func contains(_ wanted: GraphValue, in list: [GraphValue], _ context: QueryContext)
    throws(EngineError) -> Bool?
  {
    let address = list.withUnsafeBufferPointer { $0.baseAddress }
    if values.withUnsafeBufferPointer({ $0.baseAddress != address }) {
      (values, scanCount, table) = (list, 0, nil)
    }
    guard Self.isHashed(wanted) else { return Lists.contains(list, wanted) }
    scanCount += 1
    if table == nil, scanCount > Self.scanCountMax { table = try build(context) }
    guard let table else { return Lists.contains(list, wanted) }
    return table.contains(wanted) ? true : hasNull ? nil : false
  }

  /// Whether the table's equivalence and `=` agree on a value, and on those that may equal it.
  private static func isHashed(_ value: GraphValue) -> Bool {
    switch value {
    case .integer, .text, .node, .relationship: true
    case .float(let number): !number.isNaN
    default: false
    }
  }

  private func build(_ context: QueryContext) throws(EngineError) -> ValueTable {
    try context.charge(values.count * 64)
    let table = ValueTable(columnCount: 1)
    for value in values where Self.isHashed(value) {
      try context.checkInterrupt()
      _ = table.insert(value)
    }
    hasNull = values.contains(where: \.isNull)
    return table
  }
}
