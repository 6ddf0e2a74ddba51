import EngineAPI

/// `$densify` and `$fill`, which add the missing documents and values of a series.
extension PipelineParser {
  func densifying(_ value: BSONValue) throws(EngineError) -> StageFactory {
    let densifier = try context.readOptions(value, of: "$densify") {
      (options) throws(EngineError) in try Densifier(options, context)
    }
    return { [context] (next) throws(EngineError) in
      CollectingStage(context, next) { (documents, next) throws(EngineError) in
        try densifier.run(documents, next)
      }
    }
  }

  /// `$fill` is shorthand for `$setWindowFields` followed by `$addFields`.
  func filling(_ value: BSONValue) throws(EngineError) -> StageFactory {
    let (output, order, partition) = try context.readOptions(value, of: "$fill") {
      (options) throws(EngineError) in
      (
        try options.requiredDocument("output"), try options.document("sortBy"),
        try fillPartition(options)
      )
    }
    guard !output.isEmpty else { throw .server(6_050_203, "$fill needs at least one output field") }
    var (constants, series) = (BSONDocument(), BSONDocument())
    for (name, value) in output {
      var errors = Options.Errors.standard
      errors.notObjectCode = 6_050_200
      let (constant, method) = try context.readOptions(value, of: "$fill", errors: errors) {
        (options) throws(EngineError) in (options.value("value"), try options.string("method"))
      }
      if constant != nil, method != nil {
        try context.refuseUnlessStored(
          .server(6_050_201, "Each fill output specification must have one of 'method' or 'value'"))
      }
      if let constant {
        constants.append(name, ["$ifNull": [.string("$" + name), constant]])
      } else if method == "linear" {
        series.append(name, ["$linearFill": .string("$" + name)])
      } else if method == "locf" {
        series.append(name, ["$locf": .string("$" + name)])
      } else {
        throw .server(6_050_202, "Method must be either locf or linear")
      }
    }
    var makers: [StageFactory] = []
    if !series.isEmpty {
      var window: BSONDocument = ["output": .document(series)]
      if let order { window.append("sortBy", .document(order)) }
      if let partition { window.append("partitionBy", partition) }
      makers.append(try windows(.document(window)))
    }
    if !constants.isEmpty { makers.append(try shaping("$addFields", .document(constants))) }
    return { (next) throws(EngineError) in
      var next = next
      for maker in makers.reversed() { next = try maker(next) }
      return next
    }
  }

  private func fillPartition(_ options: Options) throws(EngineError) -> BSONValue? {
    let expression = try options.typed("partitionBy", expected: "string or object") {
      $0.text != nil || $0.type == .document ? $0 : nil
    }
    guard let paths = try options.strings("partitionByFields") else { return expression }
    if expression != nil {
      try context.refuseUnlessStored(
        .server(6_050_204, "Only one of 'partitionBy' and 'partitionByFields' can be specified"))
    }
    var key = BSONDocument()
    for (index, path) in paths.enumerated() {
      key.append(String(index), .string("$" + (try FieldPath(path).text)))
    }
    return .document(key)
  }
}
