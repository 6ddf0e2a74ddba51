import EngineAPI

/// Vectorized arithmetic on numeric and floating-point columns.
enum NumericVectors {
  enum Operation { case add, subtract, multiply }

  /// Vectorized numeric arithmetic. Falls back to row-by-row evaluation unless every result fits
  /// the small representation.
  static func decimals(_ operation: Operation) -> VectorBody {
    { columns, _ throws(EngineError) in
      guard case .decimals(let a, let x) = columns[0].storage,
        case .decimals(let b, let y) = columns[1].storage
      else { return nil }
      let nulls = ColumnVector.union(columns[0].nulls, columns[1].nulls)
      if operation == .multiply {
        guard Int(x) + Int(y) <= Numeric.smallScaleMax, let result = products(a, b, nulls) else {
          return nil
        }
        return ColumnVector(.decimals(result, scale: x + y), nulls: nulls)
      }
      let scale = max(x, y)
      guard let left = power(Int(scale - x)), let right = power(Int(scale - y)),
        let result = sums(a, times: left, b, times: operation == .subtract ? -right : right, nulls)
      else { return nil }
      return ColumnVector(.decimals(result, scale: scale), nulls: nulls)
    }
  }

  private static func products(_ a: [Int64], _ b: [Int64], _ nulls: [Bool]) -> [Int64]? {
    narrow(a, b, { $0 &* $1 }, bound: { $0 * $1 })
      ?? computed(a, b, nulls) { $0.multipliedReportingOverflow(by: $1) }
  }

  private static func sums(
    _ a: [Int64], times left: Int64, _ b: [Int64], times right: Int64, _ nulls: [Bool]
  ) -> [Int64]? {
    if let first = UInt32(exactly: left), let second = UInt32(exactly: right.magnitude) {
      let (first, second) = (UInt64(first), UInt64(second))
      func bound(_ x: UInt64, _ y: UInt64) -> UInt64 { max(x * first, y * second) }
      let result =
        right < 0
        ? narrow(a, b, { $0 &* first &- $1 &* second }, bound: bound)
        : narrow(a, b, { $0 &* first &+ $1 &* second }, bound: bound)
      if let result { return result }
    }
    return computed(a, b, nulls) { x, y in
      let (first, second) = (
        x.multipliedReportingOverflow(by: left), y.multipliedReportingOverflow(by: right)
      )
      let (sum, overflow) = first.partialValue.addingReportingOverflow(second.partialValue)
      return (sum, overflow || first.overflow || second.overflow)
    }
  }

  /// Returns 10^`digits`, or nil if scaling by it would overflow every nonzero coefficient.
  private static func power(_ digits: Int) -> Int64? {
    digits <= Numeric.smallScaleMax ? (0..<digits).reduce(1) { power, _ in power * 10 } : nil
  }

  private static var limit: UInt64 { UInt64(Numeric.smallMagnitudeMax) }

  /// Applies an operation to values in 0...2^32 - 1, in a loop that the compiler vectorizes.
  /// - Parameter bound: given upper bounds on both operands, returns at least half the magnitude of
  ///   any result.
  /// - Returns: nil if a value is outside of that range, or a result may be too large.
  @inline(__always)
  private static func narrow(
    _ a: [Int64], _ b: [Int64], _ operation: (UInt64, UInt64) -> UInt64,
    bound: (UInt64, UInt64) -> UInt64
  ) -> [Int64]? {
    precondition(a.count == b.count)
    var bits: (a: Int64, b: Int64) = (0, 0)
    let result = a.withUnsafeBufferPointer { a in
      b.withUnsafeBufferPointer { b in
        [Int64](uninitializedCapacity: a.count) { target, count in
          var (x, y): (Int64, Int64) = (0, 0)
          for row in 0..<a.count {
            let (first, second) = (a[row], b[row])
            (x, y) = (x | first, y | second)
            target[row] = Int64(
              bitPattern: operation(UInt64(first & 0xFFFF_FFFF), UInt64(second & 0xFFFF_FFFF)))
          }
          (bits, count) = ((x, y), a.count)
        }
      }
    }
    guard let x = UInt32(exactly: bits.a), let y = UInt32(exactly: bits.b) else { return nil }
    return bound(UInt64(x), UInt64(y)) <= limit / 2 ? result : nil
  }

  /// Applies an operation to each row. Returns nil if a non-NULL result is too large.
  @inline(__always)
  private static func computed(
    _ a: [Int64], _ b: [Int64], _ nulls: [Bool],
    _ operation: (Int64, Int64) -> (partialValue: Int64, overflow: Bool)
  ) -> [Int64]? {
    precondition(a.count == b.count)
    var isTooLarge = false
    let result = a.withUnsafeBufferPointer { a in
      b.withUnsafeBufferPointer { b in
        [Int64](uninitializedCapacity: a.count) { target, count in
          for row in 0..<a.count {
            var (value, overflow) = operation(a[row], b[row])
            if overflow || UInt64(bitPattern: value) &+ limit > 2 * limit {
              isTooLarge = isTooLarge || nulls.isEmpty || !nulls[row]
              value = 0
            }
            target[row] = value
          }
          count = a.count
        }
      }
    }
    return isTooLarge ? nil : result
  }

  /// Vectorized double precision arithmetic. Non-finite results fall back to the scalar path, which
  /// raises the errors.
  static func doubles(_ operation: Operation) -> VectorBody {
    { columns, _ throws(EngineError) in
      guard case .doubles(let a) = columns[0].storage, case .doubles(let b) = columns[1].storage
      else { return nil }
      var result = [Double](repeating: 0, count: a.count)
      var isPlain = true
      for row in a.indices {
        let value: Double
        switch operation {
        case .add: value = a[row] + b[row]
        case .subtract: value = a[row] - b[row]
        case .multiply:
          value = a[row] * b[row]
          isPlain = isPlain && (value != 0 || a[row] == 0 || b[row] == 0)
        }
        result[row] = value
        isPlain = isPlain && value.isFinite
      }
      guard isPlain else { return nil }
      return ColumnVector(
        .doubles(result), nulls: ColumnVector.union(columns[0].nulls, columns[1].nulls))
    }
  }
}
