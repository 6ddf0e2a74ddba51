import EngineAPI

/// `$densify` and `$fill`: what is missing in a series.
extension PipelineParser {
  func densifying(_ value: BSONValue) throws(EngineError) -> Maker {
    let fields = try SpecialExpressions.fields(
      value, "$densify", required: ["field", "range"], optional: ["partitionByFields"])
    guard let field = fields["field"]?.text, !field.hasPrefix("$") else {
      throw .server(5_733_402, "$densify needs a 'field' that does not begin with '$'")
    }
    let range = try SpecialExpressions.fields(
      fields["range"] ?? .null, "$densify.range", required: ["step", "bounds"], optional: ["unit"])
    guard let step = range["step"]?.number, step.double > 0 else {
      throw .server(
        5_733_401,
        "The step parameter in a range statement must be a strictly positive"
          + " numeric value")
    }
    let unit = range["unit"]?.text
    let partition = fields["partitionByFields"]?.array?.compactMap(\.text) ?? []
    let bounds = range["bounds"] ?? .null
    guard bounds == "full" || bounds == "partition" || bounds.array?.count == 2 else {
      throw .server(5_733_403, "Range bounds must be 'full', 'partition' or two values")
    }
    let densifier = Densifier(
      field: field, step: step, unit: unit, partition: partition, bounds: bounds, context: context)
    let context = context
    return { (next) throws(EngineError) in
      CollectingStage(context, next) { (documents, next) throws(EngineError) in
        try densifier.run(documents, next)
      }
    }
  }

  func filling(_ value: BSONValue) throws(EngineError) -> Maker {
    let fields = try SpecialExpressions.fields(
      value, "$fill", required: ["output"],
      optional: ["partitionBy", "partitionByFields", "sortBy"])
    guard let output = fields["output"]?.document, !output.isEmpty else {
      throw .server(6_050_203, "$fill needs an 'output' document")
    }
    var constants = BSONDocument()
    var series: [(String, BSONValue)] = []
    for (name, value) in output {
      if let constant = value.document?["value"] {
        constants.append(name, ["$ifNull": [.string("$" + name), constant]])
      } else if let method = value.document?["method"]?.text, method == "linear" || method == "locf"
      {
        let word = method == "linear" ? "$linearFill" : "$locf"
        series.append((name, .document(BSONDocument([(word, .string("$" + name))]))))
      } else {
        throw .server(6_050_202, "Method must be either locf or linear")
      }
    }
    var makers: [Maker] = []
    if !series.isEmpty {
      var window: BSONDocument = ["output": .document(BSONDocument(series))]
      if let order = fields["sortBy"] { window.append("sortBy", order) }
      if let partition = fields["partitionBy"] { window.append("partitionBy", partition) }
      if let names = fields["partitionByFields"]?.array?.compactMap(\.text) {
        window.append(
          "partitionBy", .document(BSONDocument(names.map { ($0, .string("$" + $0)) })))
      }
      makers.append(try windows(.document(window)))
    }
    if !constants.isEmpty { makers.append(try shaping("$addFields", .document(constants))) }
    return { (next) throws(EngineError) in
      var next = next
      for maker in makers.reversed() { next = try maker(next) }
      return next
    }
  }
}

/// Adds the documents between those that are there.
private struct Densifier {
  /// MongoDB's bound.
  private static let madeCountMax = 500_000

  let field: String
  let step: BSONNumber
  let unit: String?
  let partition: [String]
  let bounds: BSONValue
  let context: CommandContext

  private func after(_ value: BSONValue) throws(EngineError) -> BSONValue {
    guard let unit else {
      return try ExpressionLibrary.add(value, step.value) ?? .null
    }
    let operands = SpecialExpressions.Operands(
      names: ["startDate", "unit", "amount"], values: [value, .string(unit), step.value],
      given: [true, true, true])
    return try DateUnit.add(operands, "$densify", sign: 1) ?? .null
  }

  func run(_ documents: [BSONDocument], _ next: any Stage) throws(EngineError) {
    func value(_ document: BSONDocument) -> BSONValue { document.value(at: field) ?? .null }
    var groups: [(key: [BSONValue?], documents: [BSONDocument])] = []
    var table = KeyTable()
    for document in documents {
      let key = partition.map { document.value(at: $0) }
      var encoder = KeyEncoder()
      for part in key { encoder.append(part) }
      let (index, isNew) = encoder.bytes.withUnsafeBytes { table.insert($0) }
      if isNew { groups.append((key, [])) }
      groups[index].documents.append(document)
    }
    let all = documents.map(value).filter { !$0.isNull }
    let (least, greatest) = (
      all.min { BSONOrder.compare($0, $1) < 0 }, all.max { BSONOrder.compare($0, $1) < 0 }
    )
    var madeCount = 0
    /// Adds one that is missing, and goes on to the next value.
    func make(_ key: [BSONValue?], _ value: inout BSONValue) throws(EngineError) -> Bool {
      madeCount += 1
      let further = try after(value)
      // From infinity on, and where a number is too large for the step, there is no end.
      let isEndless = BSONOrder.compare(further, value) <= 0
      guard madeCount <= Self.madeCountMax, !isEndless else {
        throw .server(
          5_897_900,
          "Generated \(isEndless ? Self.madeCountMax + 1 : madeCount) documents in $densify,"
            + " which is over the limit of \(Self.madeCountMax). Increase the"
            + " 'internalQueryMaxAllowedDensifyDocs' parameter to allow more generated documents")
      }
      if madeCount & 1023 == 0 { try context.poll() }
      guard try next.take(made(key, value)) else { return false }
      value = further
      return true
    }
    for (key, members) in groups {
      let sorted = members.sorted { BSONOrder.compare(value($0), value($1)) < 0 }
      var low = sorted.first.map(value) ?? .null
      var high = sorted.last.map(value)
      if bounds == "full" { (low, high) = (least ?? .null, greatest) }
      if let given = bounds.array { (low, high) = (given[0], given[1]) }
      var wanted = low
      for document in sorted {
        let here = value(document)
        while !wanted.isNull, BSONOrder.compare(wanted, here) < 0,
          high.map({ BSONOrder.compare(wanted, $0) < 0 }) ?? false
        {
          if try !make(key, &wanted) { return }
        }
        if BSONOrder.compare(wanted, here) == 0 { wanted = try after(wanted) }
        if try !next.take(document) { return }
      }
      while !wanted.isNull, let high,
        BSONOrder.compare(wanted, high) < 0
          || bounds == "full" && BSONOrder.compare(wanted, high) == 0
      {
        if try !make(key, &wanted) { return }
      }
    }
  }

  private func made(_ key: [BSONValue?], _ value: BSONValue) throws(EngineError) -> BSONDocument {
    var document = BSONDocument()
    for (name, part) in zip(partition, key) {
      if let part { document = try Unwinding.set(name, part, in: document) }
    }
    return try Unwinding.set(field, value, in: document)
  }
}
