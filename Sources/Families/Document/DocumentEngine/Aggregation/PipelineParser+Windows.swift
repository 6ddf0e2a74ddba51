import EngineAPI

/// `$setWindowFields`: values over the neighbours of a document.
extension PipelineParser {
  func windows(_ value: BSONValue) throws(EngineError) -> Maker {
    let fields = try SpecialExpressions.fields(
      value, "$setWindowFields", required: ["output"], optional: ["partitionBy", "sortBy"])
    let key = try expressions.parse(fields["partitionBy"] ?? .null)
    let order = fields["sortBy"]?.document
    let pattern = try order.map { (order) throws(EngineError) in try SortPattern(order) }
    var outputs: [WindowOutput] = []
    for (name, value) in fields["output"]?.document ?? [:] {
      guard let document = value.document else {
        throw .server(.failedToParse, "The field '\(name)' must be an object")
      }
      outputs.append(try WindowOutput(name, document, sortBy: order, expressions))
    }
    let (context, scope) = (context, scope)
    return { (next) throws(EngineError) in
      CollectingStage(context, next) { (documents, next) throws(EngineError) in
        for partition in try Self.partitions(documents, key, pattern, scope) {
          var results = partition
          for output in outputs {
            let values = try output.values(partition, scope)
            for (place, value) in values.enumerated() {
              if let value {
                try context.admit(value)
                results[place] = try Unwinding.set(output.name, value, in: results[place])
              }
            }
          }
          for result in results where try !next.take(result) { return }
        }
      }
    }
  }

  /// Documents with the same key together, each part in its order.
  private static func partitions(
    _ documents: [BSONDocument], _ key: Expression, _ order: SortPattern?, _ scope: ExpressionScope
  ) throws(EngineError) -> [[BSONDocument]] {
    var table = KeyTable()
    var parts: [[(key: [UInt8], document: BSONDocument)]] = []
    var encoder = KeyEncoder()
    for document in documents {
      let (group, sortKey) = try document.withView { (view) throws(EngineError) in
        scope.enter(view.start)
        encoder.clear()
        encoder.append(try key.evaluate(scope))
        let (group, isNew) = encoder.bytes.withUnsafeBytes { table.insert($0) }
        if isNew { parts.append([]) }
        order?.key(view.start, DocumentMetadata(), &encoder)
        return (group, order == nil ? [] : encoder.bytes)
      }
      parts[group].append((sortKey, document))
    }
    return parts.map { part in
      guard order != nil else { return part.map(\.document) }
      return part.enumerated().sorted { a, b in
        a.element.key == b.element.key
          ? a.offset < b.offset : a.element.key.lexicographicallyPrecedes(b.element.key)
      }.map(\.element.document)
    }
  }
}

/// One field of `$setWindowFields`.
struct WindowOutput {
  let name: String
  private let word: String
  private let operand: BSONValue
  private let expressions: ExpressionParser
  private let sortBy: (path: FieldPath, isDescending: Bool)?
  private let order: SortPattern?
  private let bounds: Bounds
  private let unit: DateUnit?

  private enum Bounds {
    case documents(BSONValue, BSONValue)
    case range(BSONValue, BSONValue)
  }

  init(
    _ name: String, _ document: BSONDocument, sortBy: BSONDocument?, _ expressions: ExpressionParser
  ) throws(EngineError) {
    self.name = name
    self.expressions = expressions
    guard let (word, operand) = document.first(where: { $0.name != "window" }) else {
      throw .server(.failedToParse, "'window' function must be specified for the field '\(name)'")
    }
    self.word = word
    self.operand = operand
    order = try sortBy.map { (order) throws(EngineError) in try SortPattern(order) }
    self.sortBy = order?.fields.first.map { ($0.path, $0.isDescending) }
    let window = document["window"]?.document
    if let range = window?["range"]?.array, range.count == 2 {
      bounds = .range(range[0], range[1])
    } else if let list = window?["documents"]?.array, list.count == 2 {
      bounds = .documents(list[0], list[1])
    } else {
      bounds = .documents("unbounded", "unbounded")
    }
    unit = (window?["unit"] ?? operand.document?["unit"])?.text.flatMap { DateUnit(rawValue: $0) }
    let needsOrder = [
      "$rank", "$denseRank", "$documentNumber", "$shift", "$derivative", "$integral",
      "$expMovingAvg", "$linearFill",
    ]
    if needsOrder.contains(word), sortBy == nil {
      throw .server(5_371_602, "\(word) must be specified with a top level sortBy expression")
    }
    let known = needsOrder + ["$locf", "$covariancePop", "$covarianceSamp"]
    if !known.contains(word) {
      _ = try AccumulatorParser(
        expressions: expressions, scope: ExpressionScope(expressions.context)
      ).parse(word, operand)
    }
  }

  func values(_ documents: [BSONDocument], _ scope: ExpressionScope) throws(EngineError)
    -> [BSONValue?]
  {
    switch word {
    case "$documentNumber": return documents.indices.map { .integer($0 + 1) }
    case "$rank", "$denseRank": return ranks(documents)
    case "$shift": return try shifted(documents, scope)
    case "$locf", "$linearFill": return try filled(documents, scope)
    case "$expMovingAvg": return try moving(documents, scope)
    case "$derivative", "$integral": return try slopes(documents, scope)
    case "$covariancePop", "$covarianceSamp": return try covariances(documents, scope)
    default: return try accumulated(documents, scope)
    }
  }

  private func evaluate(
    _ expression: Expression, _ documents: [BSONDocument], _ scope: ExpressionScope
  )
    throws(EngineError) -> [BSONValue?]
  {
    var values: [BSONValue?] = []
    for document in documents {
      values.append(
        try document.withView { (view) throws(EngineError) in
          scope.enter(view.start)
          return try expression.evaluate(scope)
        })
    }
    return values
  }

  private func sortValue(_ document: BSONDocument) -> BSONValue {
    sortBy.flatMap { order in document.withView { order.path.value(in: $0.start) } } ?? .null
  }

  private func ranks(_ documents: [BSONDocument]) -> [BSONValue?] {
    var (rank, dense, last) = (0, 0, BSONValue?.none)
    return documents.enumerated().map { place, document in
      let value = sortValue(document)
      if last == nil || ExpressionLibrary.compare(last, value) != 0 {
        (rank, dense) = (place + 1, dense + 1)
      }
      last = value
      return .integer(word == "$rank" ? rank : dense)
    }
  }

  private func shifted(_ documents: [BSONDocument], _ scope: ExpressionScope) throws(EngineError)
    -> [BSONValue?]
  {
    guard let by = operand.document?["by"]?.integer, let output = operand.document?["output"] else {
      throw .server(.failedToParse, "$shift requires 'by' and 'output'")
    }
    let values = try evaluate(try expressions.parse(output), documents, scope)
    let other = try expressions.parse(operand.document?["default"] ?? .null).evaluate(scope)
    return values.indices.map { place in
      let from = place.saturatingAdd(by)
      return values.indices.contains(from) ? values[from] ?? .null : other ?? .null
    }
  }

  private func filled(_ documents: [BSONDocument], _ scope: ExpressionScope) throws(EngineError)
    -> [BSONValue?]
  {
    var values = try evaluate(try expressions.parse(operand), documents, scope).map { $0 ?? .null }
    var last: Int?
    for place in values.indices where !values[place].isNull {
      if word == "$linearFill", let last, place > last + 1 {
        let positions = (last...place).map { sortValue(documents[$0]) }
        let xs = positions.map { value -> Double in
          if case .date(let time) = value { return Double(time) }
          return value.double ?? .nan
        }
        let (from, to) = (values[last].double ?? .nan, values[place].double ?? .nan)
        let width = xs[xs.count - 1] - xs[0]
        for step in 1..<(place - last) {
          values[last + step] = .double(from + (to - from) * (xs[step] - xs[0]) / width)
        }
      }
      last = place
    }
    guard word == "$locf" else { return values }
    for place in values.indices.dropFirst() where values[place].isNull {
      values[place] = values[place - 1]
    }
    return values
  }

  private func moving(_ documents: [BSONDocument], _ scope: ExpressionScope) throws(EngineError)
    -> [BSONValue?]
  {
    let document = operand.document
    let count = document?["N"]?.double
    guard let weight = document?["alpha"]?.double ?? count.map({ 2 / ($0 + 1) }), weight > 0,
      weight <= 1
    else { throw .server(.failedToParse, "$expMovingAvg requires 'N' or 'alpha'") }
    var average: Double?
    let input = try evaluate(
      try expressions.parse(document?["input"] ?? .null), documents, scope)
    return input.map {
      guard let value = $0?.double else { return average.map { .double($0) } ?? .null }
      average = average.map { value * weight + $0 * (1 - weight) } ?? value
      return .double(average ?? value)
    }
  }

  // MARK: - Windows

  /// The documents around each one that belong to its window.
  private func window(_ documents: [BSONDocument]) throws(EngineError) -> [Range<Int>] {
    let count = documents.count
    switch bounds {
    case .documents(let low, let high):
      func place(_ value: BSONValue, _ index: Int, _ unbounded: Int) -> Int {
        value == "current" ? index : value.integer.map { index.saturatingAdd($0) } ?? unbounded
      }
      return (0..<count).map { index in
        let first = min(max(place(low, index, 0), 0), count)
        let last = min(max(place(high, index, count - 1), -1), count - 1)
        return first..<max(first, last + 1)
      }
    case .range(let low, let high):
      let values = documents.map(sortValue)
      func edge(_ bound: BSONValue, _ value: BSONValue) throws(EngineError) -> BSONValue? {
        if bound == "unbounded" { return nil }
        if bound == "current" { return value }
        guard let unit else { return try ExpressionLibrary.add(value, bound) }
        let operands = SpecialExpressions.Operands(
          names: ["startDate", "unit", "amount"], values: [value, .string(unit.rawValue), bound],
          given: [true, true, true])
        return try DateUnit.add(operands, "$setWindowFields", sign: 1)
      }
      var ranges: [Range<Int>] = []
      for value in values {
        let (from, to) = (try edge(low, value), try edge(high, value))
        let first =
          from.map { from in
            values.partitionPoint { BSONOrder.compare($0, from) < 0 }
          } ?? 0
        let last =
          to.map { to in values.partitionPoint { BSONOrder.compare($0, to) <= 0 } } ?? count
        ranges.append(first..<max(first, last))
      }
      return ranges
    }
  }

  private func accumulated(_ documents: [BSONDocument], _ scope: ExpressionScope)
    throws(EngineError) -> [BSONValue?]
  {
    let parser = AccumulatorParser(expressions: expressions, scope: scope)
    var results: [BSONValue?] = []
    var accumulator = try parser.parse(word, operand)
    accumulator.begin()
    var done = 0..<0
    for range in try window(documents) {
      // A window that only grows goes on with what it has.
      if done.lowerBound != range.lowerBound || done.upperBound > range.upperBound {
        accumulator = try parser.parse(word, operand)
        accumulator.begin()
        done = range.lowerBound..<range.lowerBound
      }
      for document in documents[done.upperBound..<range.upperBound] {
        try document.withView { (view) throws(EngineError) in
          scope.enter(view.start)
          try accumulator.add(0, scope)
        }
      }
      done = range
      let value = try accumulator.value(0) ?? .null
      try scope.context.admit(value)
      results.append(value)
    }
    return results
  }

  private func slopes(_ documents: [BSONDocument], _ scope: ExpressionScope) throws(EngineError)
    -> [BSONValue?]
  {
    let input = try evaluate(
      try expressions.parse(operand.document?["input"] ?? .null), documents, scope)
    let lengths: [DateUnit: Double] = [
      .week: 604_800_000, .day: 86_400_000, .hour: 3_600_000, .minute: 60_000, .second: 1000,
      .millisecond: 1,
    ]
    let scale = unit.flatMap { lengths[$0] } ?? 1
    let xs = documents.map { document -> Double in
      if case .date(let time) = sortValue(document) { return Double(time) / scale }
      return sortValue(document).double ?? .nan
    }
    let ys = input.map { $0?.double ?? .nan }
    return try window(documents).map { (range) throws(EngineError) -> BSONValue? in
      try scope.context.spend()
      guard let first = range.first, let last = range.last else { return .null }
      if word == "$derivative" {
        let width = xs[last] - xs[first]
        return first == last || width == 0 ? .null : .double((ys[last] - ys[first]) / width)
      }
      var area = 0.0
      for place in range.dropFirst() {
        area += (xs[place] - xs[place - 1]) * (ys[place] + ys[place - 1]) / 2
      }
      return .double(area)
    }
  }

  private func covariances(_ documents: [BSONDocument], _ scope: ExpressionScope)
    throws(EngineError) -> [BSONValue?]
  {
    guard let pair = operand.array, pair.count == 2 else {
      throw .server(.failedToParse, "\(word) requires an array of two expressions")
    }
    let xs = try evaluate(try expressions.parse(pair[0]), documents, scope).map { $0?.double }
    let ys = try evaluate(try expressions.parse(pair[1]), documents, scope).map { $0?.double }
    return try window(documents).map { (range) throws(EngineError) -> BSONValue? in
      try scope.context.spend()
      let points = range.compactMap { place -> (Double, Double)? in
        guard let x = xs[place], let y = ys[place] else { return nil }
        return (x, y)
      }
      let divisor = Double(points.count - (word == "$covarianceSamp" ? 1 : 0))
      guard divisor > 0 else { return .null }
      let count = Double(points.count)
      let (meanX, meanY) = (
        points.reduce(0) { $0 + $1.0 } / count, points.reduce(0) { $0 + $1.1 } / count
      )
      return .double(points.reduce(0) { $0 + ($1.0 - meanX) * ($1.1 - meanY) } / divisor)
    }
  }
}
