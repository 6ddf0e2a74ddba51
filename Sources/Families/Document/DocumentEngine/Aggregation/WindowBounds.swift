import DateTime
import EngineAPI

/// The `window` of a window function: the rows around the current one that it reads.
///
/// **Source:** MongoDB 7.0 manual, "$setWindowFields (aggregation)".
struct WindowBounds {
  /// Offsets from the current row or its sort value; nil for `"unbounded"`.
  private(set) var lower: BSONValue?
  private var upper: BSONValue?
  private var isRange = false
  private var unit: DateUnit?

  /// - Parameter window: nil for the whole partition.
  init(_ window: BSONValue?, _ order: SortPattern?, _ parser: ExpressionParser) throws(EngineError)
  {
    guard let window else { return }
    let (documents, range, unit) = try parser.context.readOptions(
      window, of: "window", errors: .custom(noun: "field")
    ) { (options) throws(EngineError) in
      (try options.array("documents"), try options.array("range"), try options.string("unit"))
    }
    if documents != nil && range != nil || unit != nil && range == nil {
      try parser.context.refuseUnlessStored(
        .server(.failedToParse, "'window' takes either 'documents', or 'range' with a 'unit'"))
    }
    guard let pair = range ?? documents else { return }
    guard pair.count == 2 else {
      try parser.context.refuseUnlessStored(
        .server(.failedToParse, "Window bounds must be a 2-element array"))
      return
    }
    isRange = range != nil
    self.unit = try unit.map { (unit) throws(EngineError) in try DateUnit(.string(unit), "window") }
    (lower, upper) = (try offset(pair[0], parser), try offset(pair[1], parser))
    if let error = error(order) { try parser.context.refuseUnlessStored(error) }
  }

  private func offset(_ bound: BSONValue, _ parser: ExpressionParser) throws(EngineError)
    -> BSONValue?
  {
    if bound == "unbounded" { return nil }
    if bound == "current" { return 0 }
    guard let value = try parser.parse(bound).constantValue, value.isNumber else {
      throw .server(.failedToParse, "Window bounds must be 'unbounded', 'current', or a number.")
    }
    guard value.integer != nil || isRange && unit == nil else {
      throw .server(.failedToParse, "Window bounds that count documents or units must be integers")
    }
    return value
  }

  private func error(_ order: SortPattern?) -> EngineError? {
    if let lower, let upper, BSONOrder.compare(lower, upper) > 0 {
      return .server(5_339_900, "Lower bound must not exceed upper bound")
    }
    guard isRange else {
      let isBounded = lower != nil || upper != nil
      return isBounded && order == nil
        ? .server(5_339_901, "Document-based bounds require a sortBy") : nil
    }
    guard let fields = order?.fields, fields.count == 1 else {
      return .server(5_339_902, "Range-based bounds require sortBy a single field")
    }
    return fields[0].isDescending
      ? .server(8_947_401, "Range-based bounds require an ascending sortBy") : nil
  }

  /// The window of each row.
  func windows(in partition: WindowPartition) throws(EngineError) -> [Range<Int>] {
    let count = partition.documents.count
    guard isRange else {
      let (lower, upper) = (lower?.integer, upper?.integer)
      return (0..<count).map { row in
        let first = min(max(lower.map(row.saturatingAdd) ?? 0, 0), count)
        let last = min(upper.map(row.saturatingAdd) ?? .max, count - 1)
        return first..<max(first, last + 1)
      }
    }
    let values = partition.sortValues
    return try values.map { (value) throws(EngineError) in
      try partition.scope.context.spend()
      let (from, to) = (try edge(lower, from: value), try edge(upper, from: value))
      let first =
        from.map { edge in values.partitionPoint { BSONOrder.compare($0, edge) < 0 } } ?? 0
      let end = to.map { edge in values.partitionPoint { BSONOrder.compare($0, edge) <= 0 } }
      return first..<max(first, end ?? count)
    }
  }

  private func edge(_ offset: BSONValue?, from value: BSONValue) throws(EngineError) -> BSONValue? {
    guard let unit else {
      guard value.isNumber else {
        throw .server(
          value.type == .date ? 5_429_413 : 5_429_414,
          "Invalid range: Expected the sortBy field to be a number, but it was \(value.type.name)",
          hint: value.type == .date ? "A range of dates needs a 'unit'." : nil)
      }
      return offset == nil ? nil : try ExpressionLibrary.add(value, offset)
    }
    guard case .date(let time) = value else {
      throw .server(
        5_429_513,
        "Invalid range: Expected the sortBy field to be a Date, but it was \(value.type.name)")
    }
    guard let amount = offset?.integer else { return nil }
    return .date(try unit.adding(amount, to: time, .utc, "$setWindowFields"))
  }
}
