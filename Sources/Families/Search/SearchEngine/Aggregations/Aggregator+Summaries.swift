import EngineAPI

/// Statistics of strings and of several fields, and metrics that scripts compute.
extension Aggregator {
  /// The lengths of strings, and the Shannon entropy of their characters.
  func stringStats(_ definition: Definition, _ options: Options) throws(SearchError) -> Computation
  {
    let source = try ValueSource(options, [.text], for: definition.type, self)
    let showsDistribution = try options.flag("show_distribution") ?? false
    return { (found) throws(SearchError) in
      var lengths: [Double] = []
      var letters: [Unicode.Scalar: Int] = [:]
      for part in found {
        try source.forEach(part) { _, key in
          let text = source.format.text(key)
          lengths.append(Double(text.utf16.count))
          for letter in text.unicodeScalars { letters[letter, default: 0] += 1 }
        }
      }
      let total = Double(letters.values.reduce(0, +))
      let shares = letters.map { ($0.key, Double($0.value) / total) }
        .sorted { $0.1 == $1.1 ? $0.0 < $1.0 : $0.1 > $1.1 }
      let entropy = shares.reduce(0) { $0 - $1.1 * Math.log($1.1) / Math.log(2) }
      var json: JSON = [
        "count": .int(lengths.count), "min_length": lengths.min().map { .int(Int($0)) } ?? .null,
        "max_length": lengths.max().map { .int(Int($0)) } ?? .null,
        "avg_length": .double(Self.sum(lengths) / Double(lengths.count)),
        "entropy": .double(entropy),
      ]
      if showsDistribution {
        json.set("distribution", .object(shares.map { .init(String($0.0), .double($0.1)) }))
      }
      return AggregationResult(
        definition.type, json.members, .values { [json] in json[$0].map { $0.double ?? .nan } })
    }
  }

  /// Moments and correlations of fields, over the documents that have all of them.
  func matrixStats(_ definition: Definition, _ options: Options) throws(SearchError) -> Computation
  {
    try options.unsupported("script")
    guard let names = try options.names("fields"), !names.isEmpty else {
      throw .illegalArgument("[fields] must not be null")
    }
    let mode = try options.choice("mode", ["avg", "min", "max", "sum", "median"])
    let sources = try Options.read(options.object("missing"), of: .object("missing")) {
      (missing) throws(SearchError) in
      try names.map { (name) throws(SearchError) in
        try Options.read(
          ["field": .string(name), "missing": missing.json(name) ?? .null], of: options.owner
        ) { (options) throws(SearchError) in try numberSource(definition, options) }
      }
    }
    func reduce(_ values: [Double]) -> Double {
      switch mode {
      case "min": values.min() ?? .nan
      case "max": values.max() ?? .nan
      case "sum": Self.sum(values)
      case "median": Self.quantile(0.5, of: values.sorted())
      default: Self.sum(values) / Double(values.count)
      }
    }
    return { (found) throws(SearchError) in
      var columns = [[Double]](repeating: [], count: names.count)
      for part in found {
        let values = try sources.map { (source) throws(SearchError) in
          var values: [UInt32: [Double]] = [:]
          try source.forEach(part) { values[$0, default: []].append($1.number ?? 0) }
          return values
        }
        for document in part.documents where values.allSatisfy({ $0[document] != nil }) {
          for index in names.indices {
            columns[index].append(reduce(values[index][document] ?? []))
          }
        }
      }
      var members: [JSON.Member] = [.init("doc_count", .int(columns[0].count))]
      if !columns[0].isEmpty {
        members.append(.init("fields", try fieldStatistics(names, columns)))
      }
      return AggregationResult(definition.type, members)
    }
  }

  private func fieldStatistics(_ names: [String], _ columns: [[Double]]) throws(SearchError) -> JSON
  {
    let count = Double(columns[0].count)
    let means = columns.map { Self.sum($0) / count }
    let deviations = zip(columns, means).map { column, mean in column.map { $0 - mean } }
    func powerSum(_ index: Int, _ power: Double) -> Double {
      Self.sum(deviations[index].map { Math.pow($0, power) })
    }
    let squares = names.indices.map { powerSum($0, 2) }
    let fields = try names.indices.map { (index) throws(SearchError) -> JSON in
      try PlanRunner.poll(context.budget, taking: 128 * names.count)
      let products = deviations.map { Self.sum(zip(deviations[index], $0).map { $0 * $1 }) }
      func row(_ value: (Int) -> Double) -> JSON {
        .object(names.indices.map { .init(names[$0], .nonFinite(value($0))) })
      }
      let second = squares[index]
      return [
        "name": .string(names[index]), "count": .int(Int(count)), "mean": .double(means[index]),
        "variance": .nonFinite(second / (count - 1)),
        "skewness": .nonFinite(count.squareRoot() * powerSum(index, 3) / Math.pow(second, 1.5)),
        "kurtosis": .nonFinite(count * powerSum(index, 4) / (second * second)),
        "covariance": row { products[$0] / (count - 1) },
        "correlation": row { $0 == index ? 1 : products[$0] / (second * squares[$0]).squareRoot() },
      ]
    }
    return .array(fields)
  }

  /// There is one shard, so `reduce_script` gets one state.
  func scriptedMetric(_ definition: Definition, _ options: Options) throws(SearchError)
    -> Computation
  {
    let scripts = try ["init", "map", "combine", "reduce"].map { (stage) throws(SearchError) in
      try options.json(stage + "_script").map(context.script)
    }
    guard let map = scripts[1] else {
      throw .illegalArgument("[mapScript] must not be null: [\(definition.name)]")
    }
    let given = try options.object("params") ?? .object([])
    let needsScore = map.source.components(separatedBy: "_score").count > 1
    return { (found) throws(SearchError) in
      var parameters: ScriptMap?
      if case .map(let own) = ScriptValue(given, order: .hashed) { parameters = own }
      let state = ScriptValue.map(ScriptMap(order: .hashed))
      try scripts[0]?.run(["state": state], parameters: parameters)
      for part in found {
        let scores = needsScore ? try runner.matches(in: part) : nil
        for document in part.documents {
          var variables = DocumentValues.variables(
            part.reader.segment, document, part.index.mapping)
          variables["state"] = state
          if let scores { variables["_score"] = .double(Double(scores.score(of: document) ?? 0)) }
          try map.run(variables, parameters: parameters)
        }
      }
      let combined = try scripts[2]?.run(["state": state], parameters: parameters) ?? state
      let states = ScriptValue.list(ScriptList([combined]))
      let value = try scripts[3]?.run(["states": states], parameters: parameters) ?? states
      return AggregationResult(
        definition.type, [.init("value", try value.json())],
        value.number.map { .value($0) } ?? .other)
    }
  }
}
