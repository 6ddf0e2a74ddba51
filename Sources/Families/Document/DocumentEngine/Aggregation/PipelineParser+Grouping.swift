import EngineAPI

/// Parses `$group` and the stages built on it.
extension PipelineParser {
  func grouping(_ name: String, _ value: BSONValue) throws(EngineError) -> StageFactory {
    switch name {
    case "$sortByCount":
      guard Self.isPathOrOperator(value) else {
        throw .server(
          value.text != nil ? 40148 : value.document != nil ? 40147 : 40149,
          "the sortByCount field must be defined as a $-prefixed path or an"
            + " expression inside an object")
      }
      let group = try group(["_id": value, "count": ["$sum": 1]])
      let order = try SortPattern(["count": -1])
      let context = context
      return { (next) throws(EngineError) in try group(SortStage(order, context, next)) }
    case "$bucket": return try bucket(value)
    case "$bucketAuto": return try bucketAuto(value)
    default:
      guard let document = value.document else {
        throw .server(15947, "a group's fields must be specified in an object")
      }
      return try group(document)
    }
  }

  private func group(_ document: BSONDocument) throws(EngineError) -> StageFactory {
    guard let id = document["_id"] else {
      throw .server(15955, "a group specification must include an _id")
    }
    let key = try groupKey(id)
    let scope = scope
    let fields = try accumulators(document.removing("_id"))
    return { (next) throws(EngineError) in
      GroupStage(key, fields, scope, next)
    }
  }

  private static func isPathOrOperator(_ value: BSONValue) -> Bool {
    (value.text ?? value.document?.firstName)?.hasPrefix("$") ?? false
  }

  private func groupKey(_ id: BSONValue) throws(EngineError) -> Expression {
    guard let fields = id.document, !Self.isPathOrOperator(id) else {
      return try expressions.parse(id)
    }
    if fields.contains(where: { $0.value.isNumber || $0.value.type == .bool }) {
      try context.refuseUnlessStored(
        .server(17390, "$group does not support inclusion-style expressions"))
    }
    guard fields.count == 1, let name = fields.firstName, let value = fields[name] else {
      return try expressions.parse(id)
    }
    // MongoDB groups a key with a single field by that field's value, so missing becomes null.
    let orNull: BSONValue = ["$ifNull": [value, .null]]
    return try expressions.parse(.document(BSONDocument([(name, orNull)])))
  }

  private func accumulators(_ document: BSONDocument) throws(EngineError)
    -> [(name: String, accumulator: any Accumulator)]
  {
    let parser = AccumulatorParser(expressions: expressions, scope: scope)
    var fields: [(name: String, accumulator: any Accumulator)] = []
    for (name, value) in document {
      if name.contains(".") {
        throw .server(40235, "The field name '\(name)' cannot contain '.'")
      }
      if name.hasPrefix("$") {
        throw .server(40236, "The field name '\(name)' cannot be an operator name")
      }
      guard let inner = value.document, let (word, operand) = inner.first(where: { _ in true })
      else {
        throw .server(40234, "The field '\(name)' must be an accumulator object")
      }
      guard inner.count == 1 else {
        throw .server(40238, "The field '\(name)' must specify one accumulator")
      }
      fields.append((name, try parser.parse(word, operand)))
    }
    return fields
  }

  // MARK: - Buckets

  private func bucket(_ value: BSONValue) throws(EngineError) -> StageFactory {
    let errors = Options.Errors.custom(
      noun: "option", unknown: 40197, notObject: 40201, missing: 40198)
    let (by, list, fallback, output) = try context.readOptions(value, of: "$bucket", errors: errors)
    {
      (options) throws(EngineError) in
      (
        options.required("groupBy"), try options.requiredArray("boundaries", wrongType: 40200),
        options.value("default"), try options.document("output", wrongType: 40196)
      )
    }
    guard by.text?.hasPrefix("$") ?? (by.document != nil) else {
      throw .server(
        40202,
        "The $bucket 'groupBy' field must be defined as a $-prefixed path or an"
          + " expression, but found: \(ExtendedJSONWriter.text(of: by)).")
    }
    let boundaries = try Self.boundaries(list, expressions)
    let other = try constant(fallback)
    if let other, other.type.order == boundaries[0].type.order,
      ExpressionLibrary.compare(other, boundaries[0], context.collation) >= 0,
      ExpressionLibrary.compare(other, boundaries.last, context.collation) < 0
    {
      throw .server(
        40199,
        "The $bucket 'default' field must be less than the lowest boundary or"
          + " greater than or equal to the highest boundary.")
    }
    let key = Self.bucketKey(try expressions.parse(by), boundaries, other)
    let fields = try accumulators(output ?? ["count": ["$sum": 1]])
    let order = try SortPattern(["_id": 1])
    let (context, scope) = (context, scope)
    return { (next) throws(EngineError) in
      GroupStage(key, fields, scope, SortStage(order, context, next))
    }
  }

  /// Evaluates an expression that references no fields. Returns nil if `value` is nil.
  private func constant(_ value: BSONValue?) throws(EngineError) -> BSONValue? {
    guard let value else { return nil }
    let expression = try expressions.parse(value)
    if !expression.isConstant {
      try context.refuseUnlessStored(
        .server(40195, "The $bucket 'default' field must be a constant expression"))
    }
    return try expression.evaluate(ExpressionScope(context)) ?? .null
  }

  /// Returns an expression for the lower boundary of the bucket that contains a value.
  private static func bucketKey(
    _ source: Expression, _ boundaries: [BSONValue], _ other: BSONValue?
  ) -> Expression {
    Expression { (scope) throws(EngineError) in
      let value = try source.evaluate(scope)
      let end = boundaries.partitionPoint {
        ExpressionLibrary.compare($0, value, scope.context.collation) <= 0
      }
      if end > 0, end < boundaries.count { return boundaries[end - 1] }
      if let other { return other }
      throw .server(
        40066,
        "$switch could not find a matching branch for an input, and no default was specified.")
    }
  }

  private static func boundaries(_ list: [BSONValue], _ expressions: ExpressionParser)
    throws(EngineError) -> [BSONValue]
  {
    guard list.count >= 2 else {
      throw .server(
        40192,
        "The $bucket 'boundaries' field must have at least 2 values, but found"
          + " \(list.count) value(s).")
    }
    var boundaries: [BSONValue] = []
    for value in list {
      let expression = try expressions.parse(value)
      guard expression.isConstant, let found = expression.constantValue else {
        throw .server(40191, "The $bucket 'boundaries' field must be an array of constant values")
      }
      if let last = boundaries.last {
        guard last.type.order == found.type.order else {
          throw .server(
            40193,
            "All values in the the 'boundaries' option to $bucket must have the"
              + " same type. Found conflicting types \(last.type.name) and \(found.type.name).")
        }
        guard ExpressionLibrary.compare(last, found, expressions.context.collation) < 0 else {
          throw .server(
            40194,
            "The 'boundaries' option to $bucket must be sorted, but elements are"
              + " not in ascending order")
        }
      }
      boundaries.append(found)
    }
    return boundaries
  }

  private func bucketAuto(_ value: BSONValue) throws(EngineError) -> StageFactory {
    let errors = Options.Errors.custom(
      noun: "option", unknown: 40245, notObject: 40240, missing: 40246)
    let (by, given, granularity, fields) = try context.readOptions(
      value, of: "$bucketAuto", errors: errors
    ) { (options) throws(EngineError) in
      (
        options.required("groupBy"), options.required("buckets"),
        try options.string("granularity", wrongType: 40261),
        try options.document("output", wrongType: 40244) ?? [:]
      )
    }
    guard by.text?.hasPrefix("$") ?? (by.document != nil) else {
      throw .server(
        40239,
        "The $bucketAuto 'groupBy' field must be defined as a $-prefixed path or an"
          + " expression object, but found: \(ExtendedJSONWriter.text(of: by)).")
    }
    guard let count = ExpressionLibrary.int32(given) else {
      throw .server(
        given.isNumber ? 40242 : 40241,
        "The $bucketAuto 'buckets' field must be representable as a 32-bit integer")
    }
    guard count > 0 else {
      throw .server(
        40243,
        "The $bucketAuto 'buckets' field must be greater than 0, but found: "
          + "\(count).")
    }
    let rounder = try granularity.map(Granularity.init)
    let output = fields.isEmpty ? ["count": ["$sum": 1]] : fields
    // Validate the accumulators now. They are created again for each bucket.
    _ = try accumulators(output)
    let key = try expressions.parse(by)
    let (context, scope, parser) = (context, scope, self)
    return { (next) throws(EngineError) in
      CollectingStage(context, next) { (documents, next) throws(EngineError) in
        try AutomaticBuckets(countMax: count, rounder, key, scope).run(documents, next) {
          () throws(EngineError) in try parser.accumulators(output)
        }
      }
    }
  }
}
