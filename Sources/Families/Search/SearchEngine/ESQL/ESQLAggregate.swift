/// An ES|QL aggregate function.
struct ESQLAggregate {
  static let names: Set<String> = [
    "count", "count_distinct", "sum", "avg", "min", "max", "median", "percentile", "values",
    "std_dev", "top", "first", "last", "median_absolute_deviation",
  ]

  private let name: String
  /// The constant arguments after the first, such as a percentile or a count.
  private let options: [ESQLValue]

  init(_ name: String, _ options: [ESQLValue]) {
    self.name = name
    self.options = options
  }

  func type(of argument: ESQLType) -> ESQLType {
    switch name {
    case "count", "count_distinct": .long
    case "avg", "median", "percentile", "std_dev", "median_absolute_deviation": .double
    case "sum": argument == .double ? .double : .long
    default: argument
    }
  }

  static func sum(_ values: [ESQLValue]) -> ESQLValue {
    var total: Int64 = 0
    for value in values {
      guard case .int(let number) = value else {
        return values.isEmpty ? .null : .double(Aggregator.sum(values.compactMap(\.number)))
      }
      let (next, overflows) = total.addingReportingOverflow(number)
      if overflows { return .double(Aggregator.sum(values.compactMap(\.number))) }
      total = next
    }
    return values.isEmpty ? .null : .int(total)
  }

  /// - Parameter values: the argument's non-null values from all rows.
  func result(_ values: [ESQLValue]) -> ESQLValue {
    switch name {
    case "count": return .int(Int64(values.count))
    case "count_distinct": return .int(Int64(Set(values).count))
    case "sum": return Self.sum(values)
    case "min", "max":
      let isGreater = name == "max"
      return values.dropFirst().reduce(values.first ?? .null) { best, next in
        guard let order = best.precedes(next) else { return best }
        return order == isGreater ? next : best
      }
    case "values", "top":
      var seen: Set<ESQLValue> = []
      let isTop = name == "top"
      let own = isTop ? values : values.filter { seen.insert($0).inserted }
      let isDescending = options.count > 1 && options[1].text.lowercased() == "desc"
      let sorted = own.sorted { (isDescending ? $1.precedes($0) : $0.precedes($1)) ?? false }
      let count = isTop ? Int(Int64(clampedTo: options.first?.number ?? 1)) : sorted.count
      return .multivalue(Array(sorted.prefix(max(0, count))))
    case "first": return values.first ?? .null
    case "last": return values.last ?? .null
    default: return statistic(values.compactMap(\.number).sorted())
    }
  }

  /// - Parameter numbers: sorted in ascending order.
  private func statistic(_ numbers: [Double]) -> ESQLValue {
    guard !numbers.isEmpty else { return .null }
    let count = Double(numbers.count)
    let average = Aggregator.sum(numbers) / count
    switch name {
    case "avg": return .double(average)
    case "median": return .double(Aggregator.quantile(0.5, of: numbers))
    case "percentile":
      return .double(Aggregator.quantile((options.first?.number ?? 50) / 100, of: numbers))
    case "std_dev":
      let squares = Aggregator.sum(numbers.map { ($0 - average) * ($0 - average) })
      return .double((squares / count).squareRoot())
    default:
      let median = Aggregator.quantile(0.5, of: numbers)
      let distances = numbers.map { ($0 - median).magnitude }.sorted()
      return .double(Aggregator.quantile(0.5, of: distances))
    }
  }
}
