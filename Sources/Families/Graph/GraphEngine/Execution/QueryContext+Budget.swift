import EngineAPI

/// Charges values and growing collections to the statement's budget.
///
/// Lists and maps share their elements, so `[a, a]` repeated 100 times takes little memory and has
/// 2¹⁰⁰ leaves. Code that visits all of a value (printing, hashing, comparing) first calls
/// ``measure(_:)`` or ``admit(_:)``, which can be interrupted and refuse such a value.
extension QueryContext {
  /// Smaller values are covered by the poll of ``step()``.
  private static let smallSizeBytes = 256

  func checkInterrupt() throws(EngineError) {
    if budget.interrupt.isSet || budget.interrupt.isPauseRequested { try poll(taking: 0) }
  }

  /// Charges the budget for an upcoming allocation of about `sizeBytes`.
  @inline(__always)
  func charge(_ sizeBytes: Int) throws(EngineError) {
    if sizeBytes > Self.smallSizeBytes { try poll(taking: sizeBytes) }
  }

  /// The size of a value without any sharing.
  /// - Throws: if it is nested too deeply, or larger than a value may be.
  @discardableResult
  func measure(_ value: GraphValue) throws(EngineError) -> Int {
    var sizeBytes = 0
    try measure(value, depth: 0, &sizeBytes)
    return sizeBytes
  }

  private func measure(_ value: GraphValue, depth: Int, _ sizeBytes: inout Int) throws(EngineError)
  {
    sizeBytes += value.shallowSizeBytes
    guard value.isContainer else { return }
    guard depth < Lists.depthMax, !meter.isExhausted else {
      throw EngineError("LimitExceeded", .limit, "a value is nested too deeply")
    }
    try checkInterrupt()
    switch value {
    case .list(let values):
      for value in values { try measure(value, depth: depth + 1, &sizeBytes) }
    case .map(let map):
      for entry in map.entries { try measure(entry.value, depth: depth + 1, &sizeBytes) }
    default: break
    }
    try checkValueSize(sizeBytes)
  }

  /// Returns a value after checking that there is memory to encode it.
  @inline(__always)
  func admit(_ value: GraphValue) throws(EngineError) -> GraphValue {
    try charge(2 * (value.isContainer ? try measure(value) : value.shallowSizeBytes))
    return value
  }

  /// Checks that two values can be compared in reasonable time.
  @inline(__always)
  func admitComparison(_ a: GraphValue, _ b: GraphValue) throws(EngineError) {
    guard a.isContainer, b.isContainer else { return }
    // A comparison visits no more than the smaller side.
    try measure(a.shallowSizeBytes <= b.shallowSizeBytes ? a : b)
  }

  func append(_ value: GraphValue, to values: inout [GraphValue]) throws(EngineError) {
    if values.count == values.capacity { try charge(2 * values.count * GraphValue.strideBytes) }
    values.append(value)
  }

  /// Called before `count` values are appended: a full array doubles.
  @inline(__always)
  func reserve(_ count: Int, in values: borrowing ContiguousArray<GraphValue>) throws(EngineError) {
    guard values.count + count > values.capacity else { return }
    try charge(2 * values.capacity * GraphValue.strideBytes)
  }

  /// Called for each new row of a hash table, which may double at any of them.
  @inline(__always)
  func grow(tableOf count: Int, rowSizeBytes: Int) throws(EngineError) {
    if count & 0x3FF == 0 { try charge(2 * count * rowSizeBytes) }
  }

  /// Sorts values in a way that can be interrupted.
  func sorted(_ values: [GraphValue]) throws(EngineError) -> [GraphValue] {
    try charge(2 * values.count * GraphValue.strideBytes)
    let sorted = try? values.sorted { a, b in
      try checkInterrupt()
      return GraphValue.precedes(a, b)
    }
    try checkInterrupt()
    guard let sorted else { throw .interrupted() }
    return sorted
  }
}

extension GraphValue {
  static let strideBytes = MemoryLayout<GraphValue>.stride

  @inline(__always)
  var isContainer: Bool {
    switch self {
    case .list, .map: true
    default: false
    }
  }

  /// The bytes that a copy allocates, excluding the contents of its elements.
  @inline(__always)
  var shallowSizeBytes: Int {
    switch self {
    case .text(let text): text.count
    case .list(let values): values.count * Self.strideBytes
    // Count a byte array as a list, because most operations unpack it.
    case .bytes(let bytes): bytes.count * Self.strideBytes
    case .map(let map): map.entries.count * MemoryLayout<GraphMap.Entry>.stride
    case .path(let path): path.numbers.count * Self.strideBytes
    default: 0
    }
  }
}
