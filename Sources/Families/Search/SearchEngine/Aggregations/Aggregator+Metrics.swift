import EngineAPI

/// Sums, averages and counts.
extension Aggregator {
  /// Reads the options that specify an aggregation's numeric values.
  func numberSource(_ definition: Definition, _ options: Options) throws(SearchError) -> ValueSource
  {
    try ValueSource(options, ValueSource.numbers, for: definition.type, self)
  }

  func metric(_ definition: Definition, _ options: Options) throws(SearchError) -> Computation {
    let source = try numberSource(definition, options)
    return { (found) throws(SearchError) in
      let values = try source.numbers(found)
      let value =
        switch definition.type {
        case "sum": Self.sum(values)
        case "avg": Self.sum(values) / Double(values.count)
        case "min": values.min() ?? .infinity
        default: values.max() ?? -.infinity
        }
      return AggregationResult(definition.type, value: value, source.format)
    }
  }

  func stats(_ definition: Definition, _ options: Options) throws(SearchError) -> Computation {
    let source = try numberSource(definition, options)
    let sigma =
      definition.type == "stats" ? nil : try SummaryStatistics.sigma(options, definition.name)
    return { (found) throws(SearchError) in
      SummaryStatistics(try source.numbers(found), sigma: sigma)
        .result(definition.type, source.format)
    }
  }

  /// Kahan summation, which does not lose small numbers among large ones.
  static func sum(_ values: [Double]) -> Double {
    var (sum, lost) = (0.0, 0.0)
    for value in values {
      let corrected = value - lost
      let next = sum + corrected
      lost = next - sum - corrected
      sum = next
    }
    return sum.isNaN ? values.reduce(0, +) : sum
  }

  func valueCount(_ definition: Definition, _ options: Options) throws(SearchError) -> Computation {
    let source = try ValueSource(options, ValueSource.Kind.allCases, for: definition.type, self)
    return { (found) throws(SearchError) in
      var count = 0
      for part in found {
        if let column = try source.ordinals(in: part) {
          let lacking: UInt32? = source.missing == nil ? nil : 0
          column.ordinals.forEach(of: part.documents, missing: lacking) { _, _ in count += 1 }
        } else {
          try source.forEach(part) { _, _ in count += 1 }
        }
      }
      return AggregationResult(definition.type, count: count)
    }
  }

  func cardinality(_ definition: Definition, _ options: Options) throws(SearchError) -> Computation
  {
    let source = try ValueSource(options, ValueSource.Kind.allCases, for: definition.type, self)
    if options.has("format"), let fault = options.owner.unknown([.init("format", .null)], known: [])
    {
      throw fault
    }
    // The count is always exact, so the threshold is only validated.
    guard try options.long("precision_threshold") ?? 0 >= 0 else {
      throw options.invalidValue("precisionThreshold", "must be greater than or equal to 0")
    }
    try options.hint(.flag, "rehash")
    try options.hint(.text, "execution_hint")
    return { (found) throws(SearchError) in
      AggregationResult(definition.type, count: try counts(source, found, nil).count)
    }
  }

  func weightedAverage(_ definition: Definition, _ options: Options) throws(SearchError)
    -> Computation
  {
    func source(_ name: String) throws(SearchError) -> ValueSource {
      try Options.read(options.required(name), of: .object(name)) { (options) throws(SearchError) in
        try numberSource(definition, options)
      }
    }
    let (values, weights) = (try source("value"), try source("weight"))
    let format = try ValueFormat(numbers: options)
    try options.hint(.text, "value_type")
    return { (found) throws(SearchError) in
      var (products, total) = ([Double](), [Double]())
      for part in found {
        var weightsByDocument: [UInt32: [Double]] = [:]
        try weights.forEach(part) { weightsByDocument[$0, default: []].append($1.number ?? 0) }
        try values.forEach(part) { (document, key) throws(SearchError) in
          guard let weight = weightsByDocument[document] else { return }
          guard weight.count == 1 else {
            throw .aggregation(
              "Encountered more than one weight for a single document. Use a script to combine "
                + "multiple weights-per-doc into a single value.")
          }
          products.append((key.number ?? 0) * weight[0])
          total.append(weight[0])
        }
      }
      return AggregationResult(definition.type, value: Self.sum(products) / Self.sum(total), format)
    }
  }
}
