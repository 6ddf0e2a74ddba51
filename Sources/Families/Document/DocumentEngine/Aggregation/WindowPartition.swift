import EngineAPI

/// One sorted partition of `$setWindowFields`. Each function returns one value per row.
///
/// **Source:** MongoDB 7.0 manual, "Window Operators".
struct WindowPartition {
  let documents: [BSONDocument]
  /// The first field of `sortBy`.
  let sortPath: FieldPath?
  let scope: ExpressionScope

  var sortValues: [BSONValue] {
    documents.map { $0.withView { sortPath?.value(in: $0.start) } ?? .null }
  }

  func values(of expression: Expression) throws(EngineError) -> [BSONValue?] {
    try documents.map { (document) throws(EngineError) in
      try document.withView { (view) throws(EngineError) in
        scope.enter(view.start)
        return try expression.evaluate(scope)
      }
    }
  }

  func ranks(isDense: Bool) -> [BSONValue] {
    // MongoDB 7.0 ranks null and a missing field separately, although they sort as equal.
    let values = documents.map { $0.withView { sortPath?.value(in: $0.start) } }
    var rank = 0
    return values.indices.map { row in
      if row == 0 || (values[row - 1] == nil) != (values[row] == nil)
        || ExpressionLibrary.compare(values[row - 1], values[row], scope.context.collation) != 0
      {
        rank = isDense ? rank + 1 : row + 1
      }
      return .integer(rank)
    }
  }

  /// `$locf`: last observation carried forward.
  func carriedForward(_ input: Expression) throws(EngineError) -> [BSONValue] {
    var last = BSONValue.null
    return try values(of: input).map { value in
      if let value, !value.isNull { last = value }
      return last
    }
  }

  /// `$linearFill`: fills missing values by linear interpolation.
  func interpolated(_ input: Expression) throws(EngineError) -> [BSONValue] {
    var ys = try values(of: input).map { $0 ?? .null }
    let xs = sortValues
    for row in xs.indices {
      guard ys[row].isNumber || ys[row].isNull else {
        throw .server(
          .typeMismatch,
          "Value to be filled must be numeric or null, but found \(ys[row].type.name)")
      }
      guard xs[row].isNumber || xs[row].type == .date, xs[row].type.order == xs[0].type.order else {
        throw .server(
          .typeMismatch,
          "Value of the sortBy field must be numeric or a date, but found \(xs[row].type.name)")
      }
      if row > 0, BSONOrder.compare(xs[row - 1], xs[row]) == 0 {
        throw .server(6_050_106, "There can be no repeated values in the sort field")
      }
    }
    let known = ys.indices.filter { !ys[$0].isNull }
    for (left, right) in zip(known, known.dropFirst()) where right > left + 1 {
      let slope = try Self.slope(xs, ys, left, right)
      for row in (left + 1)..<right {
        let rise = try ExpressionLibrary.multiply(
          slope, ExpressionLibrary.subtract(xs[row], xs[left]))
        ys[row] = try ExpressionLibrary.add(rise, ys[left]) ?? .null
      }
    }
    return ys
  }

  private static func slope(_ xs: [BSONValue], _ ys: [BSONValue], _ left: Int, _ right: Int)
    throws(EngineError) -> BSONValue?
  {
    try ExpressionLibrary.divide(
      ExpressionLibrary.subtract(ys[right], ys[left]),
      ExpressionLibrary.subtract(xs[right], xs[left]))
  }

  /// `$expMovingAvg`. MongoDB computes it in decimal for every type of input.
  func movingAverages(_ input: Expression, weight: Decimal128) throws(EngineError) -> [BSONValue] {
    let rest = Decimal128(Int64(1)) - weight
    var (average, isDecimal) = (Decimal128?.none, false)
    return try values(of: input).map { (value) throws(EngineError) in
      try scope.context.spend()
      if let number = value?.number {
        isDecimal = isDecimal || number.isDecimal
        average = average.map { number.decimal * weight + $0 * rest } ?? number.decimal
      }
      return average.map { isDecimal ? .decimal128($0) : .double($0.double) } ?? .null
    }
  }

  // MARK: - Functions over a window

  func accumulated(_ windows: [Range<Int>], _ make: () throws(EngineError) -> any Accumulator)
    throws(EngineError) -> [BSONValue]
  {
    var results: [BSONValue] = []
    var accumulator: (any Accumulator)?
    var done = 0..<0
    for window in windows {
      if window == done, let last = results.last {
        results.append(last)
        continue
      }
      // A window that only grows keeps its accumulator.
      if accumulator == nil || done.lowerBound != window.lowerBound
        || done.upperBound > window.upperBound
      {
        accumulator = try make()
        try accumulator?.begin(key: nil)
        done = window.lowerBound..<window.lowerBound
      }
      for document in documents[done.upperBound..<window.upperBound] {
        try scope.context.spend()
        try document.withView { (view) throws(EngineError) in
          scope.enter(view.start)
          try accumulator?.add(0, scope)
        }
      }
      done = window
      let value = try accumulator?.value(0) ?? .null
      try scope.context.admit(value)
      results.append(value)
    }
    return results
  }

  func derivatives(_ input: Expression, _ bounds: WindowBounds, _ unit: DateUnit?)
    throws(EngineError) -> [BSONValue]
  {
    let (xs, ys) = (sortValues, try values(of: input).map { $0 ?? .null })
    return try bounds.windows(in: self).map { (window) throws(EngineError) in
      guard let first = window.first, let last = window.last else { return .null }
      for row in [first, last] {
        if unit != nil, xs[row].type != .date {
          throw .server(5_624_900, "$derivative with 'unit' expects the sortBy field to be a Date")
        }
        if unit == nil, !xs[row].isNumber {
          throw .server(
            xs[row].type == .date ? 5_624_901 : 5_624_902,
            "$derivative without 'unit' expects the sortBy field to be numeric")
        }
      }
      guard !ys[first].isNull, !ys[last].isNull else {
        throw .server(5_624_903, "$derivative input must not be null or missing")
      }
      let rise = try ExpressionLibrary.subtract(ys[last], ys[first])
      let run = try ExpressionLibrary.subtract(xs[last], xs[first])
      guard run?.double != 0 else { return .null }
      let slope = try ExpressionLibrary.divide(rise, run)
      return try ExpressionLibrary.multiply(slope, unit.map { .int64($0.milliseconds) } ?? 1)
        ?? .null
    }
  }

  /// Computes `$integral` by the trapezoidal rule.
  func integrals(_ input: Expression, _ bounds: WindowBounds, _ unit: DateUnit?)
    throws(EngineError) -> [BSONValue]
  {
    let (xs, ys) = (sortValues, try values(of: input))
    func check(_ row: Int) throws(EngineError) {
      guard ys[row]?.isNumber == true, xs[row].isNumber || xs[row].type == .date else {
        throw .server(
          5_423_900, "$integral needs a numeric input, and a number or a date as the sortBy field")
      }
      guard (xs[row].type == .date) == (unit != nil) else {
        throw .server(
          unit == nil ? 5_423_902 : 5_423_901,
          "$integral needs a 'unit' if, and only if, the sortBy field is a date")
      }
    }
    var (area, done) = (RunningSum(), 0..<0)
    return try bounds.windows(in: self).map { (window) throws(EngineError) in
      guard !window.isEmpty else { return .null }
      if done.lowerBound != window.lowerBound || done.upperBound > window.upperBound {
        (area, done) = (RunningSum(), window.lowerBound..<window.lowerBound)
      }
      for row in done.upperBound..<window.upperBound {
        try scope.context.spend()
        try check(row)
        guard row > window.lowerBound else { continue }
        let doubled = try ExpressionLibrary.multiply(
          ExpressionLibrary.add(ys[row - 1], ys[row]),
          ExpressionLibrary.subtract(xs[row], xs[row - 1]))
        if let number = try ExpressionLibrary.divide(doubled, 2.0)?.number { area.add(number) }
      }
      done = window
      guard let unit else { return area.number.value }
      return try ExpressionLibrary.divide(area.number.value, .int64(unit.milliseconds)) ?? .null
    }
  }

  func covariances(_ input: Expression, _ bounds: WindowBounds, isSample: Bool) throws(EngineError)
    -> [BSONValue]
  {
    let pairs = try values(of: input).map { $0?.array ?? [] }
    var (covariance, done) = (Covariance(), 0..<0)
    return try bounds.windows(in: self).map { (window) throws(EngineError) in
      if done.lowerBound != window.lowerBound || done.upperBound > window.upperBound {
        (covariance, done) = (Covariance(), window.lowerBound..<window.lowerBound)
      }
      for pair in pairs[done.upperBound..<window.upperBound] where pair.count == 2 {
        try scope.context.spend()
        if let x = pair[0].number, let y = pair[1].number { covariance.add(x, y) }
      }
      done = window
      return try covariance.value(isSample: isSample)
    }
  }
}

/// The covariance of pairs that arrive one at a time.
///
/// **Source:** Welford 1962, extended to two variables.
private struct Covariance {
  private var count = 0
  private var (xs, ys, products) = (RunningSum(), RunningSum(), RunningSum())

  mutating func add(_ x: BSONNumber, _ y: BSONNumber) {
    guard x.double.isFinite, y.double.isFinite else {
      // An infinity or NaN decides the result, but does not count as a point.
      let special = [x.double, y.double].filter { !$0.isFinite }.reduce(0, +)
      return products.add(.double(special))
    }
    let previousMean = count == 0 ? nil : xs.mean(count).number
    count += 1
    xs.add(x)
    ys.add(y)
    guard let previousMean, let mean = ys.mean(count).number else { return }
    products.add(
      Arithmetic.multiply(Arithmetic.subtract(x, previousMean), Arithmetic.subtract(y, mean)))
  }

  func value(isSample: Bool) throws(EngineError) -> BSONValue {
    if count == 1, !isSample { return 0.0 }
    let divisor = count - (isSample ? 1 : 0)
    guard divisor > 0 else { return .null }
    return try ExpressionLibrary.divide(products.number.value, .double(Double(divisor))) ?? .null
  }
}
