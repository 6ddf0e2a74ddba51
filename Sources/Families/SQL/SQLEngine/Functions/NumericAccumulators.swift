import EngineAPI

/// Implements `sum` and `avg` of numeric. Coefficients with a common scale are summed in 128 bits;
/// other values use general numeric addition.
struct NumericSumAccumulator: GroupedAccumulator {
  let isAverage: Bool
  private var sums: [Int128] = []
  /// The number of values in each of ``sums``. A sum of zeros has a display scale, but an empty sum
  /// does not.
  private var summedCounts: [Int64] = []
  /// The scale of ``sums``. Values with a different scale are added to ``others``.
  private var scale: Int16?
  /// Per-group sums of the values that do not fit ``sums``, allocated on first use.
  private var others: [Numeric?] = []
  private var otherCounts: [Int64] = []

  init(isAverage: Bool) { self.isAverage = isAverage }

  mutating func reserve(groupCount count: Int) {
    let missing = count - sums.count
    guard missing > 0 else { return }
    sums += repeatElement(0, count: missing)
    summedCounts += repeatElement(0, count: missing)
    if !others.isEmpty { reserveOthers() }
  }

  private mutating func reserveOthers() {
    let missing = sums.count - others.count
    others += repeatElement(nil, count: missing)
    otherCounts += repeatElement(0, count: missing)
  }

  mutating func step(
    _ arguments: [ColumnVector], rows: [Int32], groups: [Int32], _ context: inout EvaluationContext
  ) throws(EngineError) {
    let column = arguments[0]
    guard case .decimals(let values, let scale) = column.storage, self.scale ?? scale == scale
    else {
      for (row, group) in zip(rows, groups) {
        try step([column[Int(row)]], group: Int(group), &context)
      }
      return
    }
    self.scale = scale
    guard column.nulls.isEmpty else {
      for (row, group) in zip(rows, groups) where !column.isNull(at: Int(row)) {
        sums[Int(group)] += Int128(values[Int(row)])
        summedCounts[Int(group)] += 1
      }
      return
    }
    if addToFewGroups(values, rows: rows, groups: groups) { return }
    values.withUnsafeBufferPointer { values in
      sums.withUnsafeMutableBufferPointer { sums in
        summedCounts.withUnsafeMutableBufferPointer { counts in
          Self.forEach(rows, groups) { row, group in
            // A 128-bit sum cannot overflow with fewer than 2^63 values of 64 bits.
            sums[group] &+= Int128(values[row])
            counts[group] &+= 1
          }
        }
      }
    }
  }

  /// Fast path for few groups: accumulates the batch in packed words, with the sum above the count.
  /// Each row then costs one memory addition instead of three.
  /// - Returns: false, without changing the state, if there are too many groups or the values are
  ///   too large.
  private mutating func addToFewGroups(_ values: [Int64], rows: [Int32], groups: [Int32]) -> Bool {
    precondition(rows.count == groups.count)
    // A value plus the bias is positive and has 41 bits, so 2,047 of them fit above their count.
    let (countBits, bias): (Int64, Int64) = (11, 1 << 40)
    guard sums.count <= min(32, rows.count / 16), rows.count < 1 << countBits else { return false }
    return withUnsafeTemporaryAllocation(of: Int64.self, capacity: 128) { words in
      words.initialize(repeating: 0)
      let bits = values.withUnsafeBufferPointer { values in
        rows.withUnsafeBufferPointer { rows in
          groups.withUnsafeBufferPointer { groups in
            // Consecutive rows use different words, so that no addition waits for the last one.
            @inline(__always)
            func add(_ index: Int, lane: Int) -> Int64 {
              let value = values[Int(rows[index])] &+ bias
              words[Int(groups[index]) &+ 32 &* lane] &+= value &<< countBits &+ 1
              return value
            }
            var (bits, index): (Int64, Int) = (0, 0)
            while index &+ 4 <= rows.count {
              bits |= add(index, lane: 0) | add(index &+ 1, lane: 1)
              bits |= add(index &+ 2, lane: 2) | add(index &+ 3, lane: 3)
              index &+= 4
            }
            for index in index..<rows.count { bits |= add(index, lane: 0) }
            return bits
          }
        }
      }
      guard (0..<2 * bias).contains(bits) else { return false }
      for group in sums.indices {
        let word = words[group] + words[group + 32] + words[group + 64] + words[group + 96]
        let count = word & (1 << countBits - 1)
        sums[group] &+= Int128(word >> countBits - count * bias)
        summedCounts[group] &+= count
      }
      return true
    }
  }

  mutating func step(_ arguments: [SQLValue], group: Int, _ context: inout EvaluationContext)
    throws(EngineError)
  {
    guard case .numeric(let value) = arguments[0] else { return }
    if case .small(let coefficient, let scale) = value, self.scale ?? scale == scale {
      self.scale = scale
      sums[group] += Int128(coefficient)
      summedCounts[group] += 1
      return
    }
    reserveOthers()
    otherCounts[group] += 1
    others[group] =
      try others[group].map { (sum) throws(EngineError) in try Numeric.add(sum, value) } ?? value
  }

  func finish(group: Int, _ context: inout EvaluationContext) throws(EngineError) -> SQLValue {
    let count = summedCounts[group] + (others.isEmpty ? 0 : otherCounts[group])
    if count == 0 { return .null }
    var total = others.isEmpty ? nil : others[group]
    if let scale, summedCounts[group] > 0 {
      let sum = try Self.numeric(sums[group], scale: scale)
      total = try total.map { (other) throws(EngineError) in try Numeric.add(sum, other) } ?? sum
    }
    guard let total else { return .null }
    return .numeric(isAverage ? try Numeric.divide(total, Numeric(count)) : total)
  }

  func column(groupCount: Int) -> ColumnVector? {
    guard !isAverage, others.isEmpty, let scale else { return nil }
    let (sums, counts) = (sums[..<groupCount], summedCounts[..<groupCount])
    guard sums.allSatisfy({ $0.magnitude <= UInt128(Numeric.smallMagnitudeMax) }) else {
      return nil
    }
    var values = self.sums.mapped { Int64(truncatingIfNeeded: $0) }
    values.removeLast(values.count - groupCount)
    return ColumnVector(
      .decimals(values, scale: scale), nulls: counts.contains(0) ? counts.map { $0 == 0 } : [])
  }

  static func numeric(_ sum: Int128, scale: Int16) throws(EngineError) -> Numeric {
    if let narrow = Int64(exactly: sum), narrow.magnitude <= UInt64(Numeric.smallMagnitudeMax) {
      return .small(narrow, scale: scale)
    }
    var total = BigDecimal(unsigned: sum.magnitude)
    if sum < 0 { total = total.negated }
    return try Numeric.multiply(Numeric(total), .small(1, scale: scale))
  }

  mutating func reset(group: Int) {
    sums[group] = 0
    summedCounts[group] = 0
    if others.isEmpty { return }
    others[group] = nil
    otherCounts[group] = 0
  }
}

/// Implements `min` and `max`. Numbers in the same storage format are compared without conversion.
struct ExtremeAccumulator: GroupedAccumulator {
  let type: TypeID
  let sign: Int
  private let threshold: Int
  private var best: [SQLValue] = []
  /// The current extreme of each group for integer columns, and whether the group has one yet.
  private var integers: [Int64] = []
  private var hasInteger: [Bool] = []

  init(type: TypeID, sign: Int) {
    self.type = type
    self.sign = sign
    threshold = Self.threshold(for: type)
  }

  /// The lowest comparison result at which a later value wins. Of equal values, such as 1.0 and
  /// 1.00, PostgreSQL keeps the last, except for `character`.
  static func threshold(for type: TypeID) -> Int { type.base == .bpchar ? 1 : 0 }

  mutating func reserve(groupCount count: Int) {
    while best.count < count {
      best.append(.null)
      integers.append(0)
      hasInteger.append(false)
    }
  }

  mutating func step(
    _ arguments: [ColumnVector], rows: [Int32], groups: [Int32], _ context: inout EvaluationContext
  ) throws(EngineError) {
    let column = arguments[0]
    switch column.storage {
    case .ints(let values):
      let isMaximum = sign > 0
      for (row, group) in zip(rows, groups) where !column.isNull(at: Int(row)) {
        let value = values[Int(row)]
        let group = Int(group)
        if !hasInteger[group] || (isMaximum ? value > integers[group] : value < integers[group]) {
          integers[group] = value
          hasInteger[group] = true
        }
      }
    case .doubles(let values):
      for (row, group) in zip(rows, groups) where !column.isNull(at: Int(row)) {
        let value = values[Int(row)]
        if case .double(let before) = best[Int(group)],
          ValueOrder.compareDoubles(value, before) * sign < 0
            || value.bitPattern == before.bitPattern
        {
          continue
        }
        best[Int(group)] = .double(value)
      }
    case .decimals(let values, let scale):
      for (row, group) in zip(rows, groups) where !column.isNull(at: Int(row)) {
        let value = values[Int(row)]
        if case .numeric(.small(let before, let other)) = best[Int(group)], other == scale,
          sign > 0 ? value <= before : value >= before
        {
          continue
        }
        try step([.numeric(.small(value, scale: scale))], group: Int(group), &context)
      }
    default:
      for (row, group) in zip(rows, groups) {
        try step([column[Int(row)]], group: Int(group), &context)
      }
    }
  }

  mutating func step(_ arguments: [SQLValue], group: Int, _ context: inout EvaluationContext)
    throws(EngineError)
  {
    let value = arguments[0]
    if value.isNull { return }
    if best[group].isNull || ValueOrder.compare(value, best[group], as: type) * sign >= threshold {
      best[group] = value
    }
  }

  func finish(group: Int, _ context: inout EvaluationContext) throws(EngineError) -> SQLValue {
    guard hasInteger[group] else { return best[group] }
    let integer = SQLValue.int(integers[group])
    if best[group].isNull { return integer }
    return ValueOrder.compare(integer, best[group], as: type) * sign > 0 ? integer : best[group]
  }

  mutating func reset(group: Int) {
    best[group] = .null
    hasInteger[group] = false
  }
}
