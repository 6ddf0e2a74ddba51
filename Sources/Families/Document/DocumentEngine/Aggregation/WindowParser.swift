import EngineAPI

/// Parses one output field of `$setWindowFields`: `{$sum: "$qty", window: {documents: [-1, 1]}}`.
struct WindowParser {
  /// Computes one value per row.
  typealias Function = (WindowPartition) throws(EngineError) -> [BSONValue]

  let expressions: ExpressionParser
  let scope: ExpressionScope
  let order: SortPattern?

  private static let rankNames = ["$rank", "$denseRank", "$documentNumber"]
  private static let positionalNames =
    rankNames + ["$shift", "$expMovingAvg", "$locf", "$linearFill"]
  private static let unaryNames = [
    "$sum", "$avg", "$min", "$max", "$first", "$last", "$push", "$addToSet", "$stdDevPop",
    "$stdDevSamp",
  ]
  private static let accumulatorNames = [
    "$count", "$firstN", "$lastN", "$minN", "$maxN", "$top", "$bottom", "$topN", "$bottomN",
    "$median", "$percentile",
  ]

  private var context: CommandContext { expressions.context }

  func function(_ value: BSONValue, named field: String) throws(EngineError) -> Function {
    guard let name = value.document?.names.first(where: { $0.hasPrefix("$") }) else {
      throw .server(.failedToParse, "The field '\(field)' must be an object with a window function")
    }
    let errors = Options.Errors.custom(
      noun: "argument", unknown: Self.rankNames.contains(name) ? 5_371_601 : .failedToParse)
    let isPositional = Self.positionalNames.contains(name)
    let (operand, window) = try context.readOptions(value, of: name, errors: errors) {
      ($0.required(name), isPositional ? nil : $0.value("window"))
    }
    if isPositional { return try positional(name, operand) }
    if name == "$derivative", window == nil {
      try context.refuseUnlessStored(
        .server(.failedToParse, "$derivative requires explicit window bounds"))
    }
    return try windowed(name, operand, try WindowBounds(window, order, expressions))
  }

  private func requireOrder(_ name: String, code: Options.Code, isSingle: Bool = true)
    throws(EngineError)
  {
    let error = code.error(
      "\(name) requires a sortBy" + (isSingle ? " with exactly one field" : ""))
    guard let order else { throw error }
    if isSingle, order.fields.count != 1 { try context.refuseUnlessStored(error) }
  }

  // MARK: - Functions without a window

  private func positional(_ name: String, _ operand: BSONValue) throws(EngineError) -> Function {
    switch name {
    case _ where Self.rankNames.contains(name):
      if operand != [:] {
        try context.refuseUnlessStored(
          .server(5_371_603, "\(name) must be specified with '{}' as the value"))
      }
      try requireOrder(name, code: 5_371_602)
      if name == "$documentNumber" { return { $0.documents.indices.map { .integer($0 + 1) } } }
      return { $0.ranks(isDense: name == "$denseRank") }
    case "$shift": return try shift(operand)
    case "$expMovingAvg": return try movingAverage(operand)
    case "$locf":
      let input = try expressions.parse(operand)
      return { (partition) throws(EngineError) in try partition.carriedForward(input) }
    default:
      let input = try expressions.parse(operand)
      try requireOrder(name, code: 605_001)
      return { (partition) throws(EngineError) in try partition.interpolated(input) }
    }
  }

  private func shift(_ operand: BSONValue) throws(EngineError) -> Function {
    let (output, offset, fallback) = try context.readOptions(
      operand, of: "$shift", errors: .custom(noun: "argument")
    ) { (options) throws(EngineError) in
      (
        try expressions.parse(options.required("output")),
        try options.wholeNumber("by") ?? options.missing("by", nil, placeholder: 0),
        try expressions.parse(options.value("default") ?? .null)
      )
    }
    if !fallback.isConstant {
      try context.refuseUnlessStored(
        .server(.failedToParse, "'$shift:default' expression must yield a constant value."))
    }
    try requireOrder("$shift", code: .failedToParse, isSingle: false)
    return { (partition) throws(EngineError) in
      let values = try partition.values(of: output)
      return values.indices.map { row in
        let source = row.saturatingAdd(offset)
        return (values.indices.contains(source) ? values[source] : nil) ?? fallback.constantValue
          ?? .null
      }
    }
  }

  private func movingAverage(_ operand: BSONValue) throws(EngineError) -> Function {
    let (input, count, alpha) = try context.readOptions(
      operand, of: "$expMovingAvg", errors: .custom(noun: "argument")
    ) { (options) throws(EngineError) in
      (
        try expressions.parse(options.required("input")), try options.wholeNumber("N"),
        try options.typed("alpha", expected: "number", \.number)
      )
    }
    let error = EngineError.server(
      .failedToParse, "$expMovingAvg requires either a positive 'N' or an 'alpha' between 0 and 1")
    let byCount = count.map { Decimal128(Int64(2)) / Decimal128(Int64($0.saturatingAdd(1))) }
    guard let weight = alpha?.decimal ?? byCount, weight.double > 0, weight.double <= 1 else {
      throw error
    }
    if let alpha, count != nil || alpha.double == 1 { try context.refuseUnlessStored(error) }
    try requireOrder("$expMovingAvg", code: .failedToParse, isSingle: false)
    return { (partition) throws(EngineError) in try partition.movingAverages(input, weight: weight)
    }
  }

  // MARK: - Functions over a window

  private func windowed(_ name: String, _ operand: BSONValue, _ bounds: WindowBounds)
    throws(EngineError) -> Function
  {
    let accumulators = AccumulatorParser(expressions: expressions, scope: scope)
    switch name {
    case "$derivative", "$integral": return try calculus(name, operand, bounds)
    case "$covariancePop", "$covarianceSamp":
      let input = try expressions.parse(operand)
      return { (partition) throws(EngineError) in
        try partition.covariances(input, bounds, isSample: name == "$covarianceSamp")
      }
    case _ where Self.unaryNames.contains(name):
      return unary(name, try expressions.parse(operand), bounds)
    default:
      if name == "$count", operand != [:] {
        throw .server(.failedToParse, "$count only accepts an empty object as input")
      }
      if !Self.accumulatorNames.contains(name) {
        try context.refuseUnlessStored(
          .server(
            .failedToParse,
            "Unrecognized window function, \(name)" + MissingFeature.remark(about: name)))
      }
      _ = try accumulators.parse(name, operand)
      if name == "$count" { return unary("$sum", .constant(.int32(1)), bounds) }
      let picked = try pickedArguments(name, operand)
      return { [context] (partition) throws(EngineError) in
        let windows = try bounds.windows(in: partition)
        if let picked, let sliding = SlidingWindow(windows, in: partition, input: picked.input) {
          return try sliding.picks(name, count: picked.count)
        }
        return try partition.accumulated(windows) { () throws(EngineError) in
          try context.parsingStoredDefinition { () throws(EngineError) in
            try accumulators.parse(name, operand)
          }
        }
      }
    }
  }

  /// The arguments of `$firstN`, `$lastN`, `$minN` or `$maxN`, if `n` is a constant.
  private func pickedArguments(_ name: String, _ operand: BSONValue) throws(EngineError)
    -> (input: Expression, count: Int)?
  {
    guard ["$firstN", "$lastN", "$minN", "$maxN"].contains(name) else { return nil }
    let (input, count) = try NValue.arguments(operand, of: name, context)
    guard let count = try expressions.parse(count).constantValue?.integer else { return nil }
    return (try expressions.parse(input), count)
  }

  private func unary(_ name: String, _ input: Expression, _ bounds: WindowBounds) -> Function {
    let accumulators = AccumulatorParser(expressions: expressions, scope: scope)
    let choice = PickingAccumulator.Choice(rawValue: name)
    return { (partition) throws(EngineError) in
      let windows = try bounds.windows(in: partition)
      // A window that only grows needs just one accumulator.
      let sliding = bounds.lower == nil ? nil : SlidingWindow(windows, in: partition, input: input)
      let values =
        if let sliding, name == "$sum" || name == "$avg" {
          try sliding.sums(isMean: name == "$avg")
        } else if let sliding, let choice {
          try sliding.picks(choice)
        } else {
          try partition.accumulated(windows) { accumulators.simple(name, input) }
        }
      // MongoDB narrows the sum of a sliding window to the smallest integer type.
      guard name == "$sum", bounds.lower != nil else { return values }
      return values.map { $0.type == .int64 ? .integer($0.integer ?? 0) : $0 }
    }
  }

  private func calculus(_ name: String, _ operand: BSONValue, _ bounds: WindowBounds)
    throws(EngineError) -> Function
  {
    let (input, unitName) = try context.readOptions(
      operand, of: name, errors: .custom(noun: "argument")
    ) { (options) throws(EngineError) in
      (try expressions.parse(options.required("input")), try options.string("unit"))
    }
    let unit = try unitName.map { (unit) throws(EngineError) in try DateUnit(.string(unit), name) }
    if let unit, unit.months > 0 { throw .server(5_490_710, "unit must be 'week' or smaller") }
    try requireOrder(name, code: .failedToParse)
    return { (partition) throws(EngineError) in
      name == "$integral"
        ? try partition.integrals(input, bounds, unit)
        : try partition.derivatives(input, bounds, unit)
    }
  }
}
