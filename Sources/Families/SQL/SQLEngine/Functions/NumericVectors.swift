import EngineAPI

/// Arithmetic of whole columns of numbers.
enum NumericVectors {
  /// Operation, as the statement has it.
  enum Operation { case add, subtract, multiply }

  /// numeric, as long as all results have the small form; otherwise value by value.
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
    computed(a, b, nulls, &*) { x, y in
      let (value, overflow) = x.multipliedReportingOverflow(by: y)
      return overflow || value.magnitude > limit
    }
  }

  private static func sums(
    _ a: [Int64], times left: Int64, _ b: [Int64], times right: Int64, _ nulls: [Bool]
  ) -> [Int64]? {
    let (leftLimit, rightLimit) = (limit / left.magnitude, limit / right.magnitude)
    return computed(a, b, nulls) {
      $0 &* left &+ $1 &* right
    } isTooLarge: { x, y in
      // Of two numbers below 10^18 the sum fits.
      x.magnitude > leftLimit || y.magnitude > rightLimit
        || (x * left + y * right).magnitude > limit
    }
  }

  /// Ten to the power of some digits; nil if no coefficient but 0 can have so many more.
  private static func power(_ digits: Int) -> Int64? {
    digits <= Numeric.smallScaleMax ? (0..<digits).reduce(1) { power, _ in power * 10 } : nil
  }

  private static let limit = UInt64(Numeric.smallMagnitudeMax)

  /// The results of an operation row by row; nil if one is too large that is not NULL.
  ///
  /// Rows are tested one by one only if the bounds of the two columns may give too much.
  @inline(__always)
  private static func computed(
    _ a: [Int64], _ b: [Int64], _ nulls: [Bool], _ operation: (Int64, Int64) -> Int64,
    isTooLarge: (Int64, Int64) -> Bool
  ) -> [Int64]? {
    precondition(a.count == b.count)
    var bits: (a: Int64, b: Int64) = (0, 0)
    var result = a.withUnsafeBufferPointer { a in
      b.withUnsafeBufferPointer { b in
        [Int64](unsafeUninitializedCapacity: a.count) { target, count in
          var (x, y): (Int64, Int64) = (0, 0)
          for row in 0..<a.count {
            target[row] = operation(a[row], b[row])
            (x, y) = (x | (a[row] ^ a[row] >> 63), y | (b[row] ^ b[row] >> 63))
          }
          (bits, count) = ((x, y), a.count)
        }
      }
    }
    // No magnitude is above all bits and one.
    let (x, y) = (min(bits.a, .max - 1) + 1, min(bits.b, .max - 1) + 1)
    guard isTooLarge(x, y) || isTooLarge(x, -y) else { return result }
    for row in result.indices where isTooLarge(a[row], b[row]) {
      if nulls.isEmpty || !nulls[row] { return nil }
      result[row] = 0
    }
    return result
  }

  /// double precision; what is not finite is left to the single values, for their errors.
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
