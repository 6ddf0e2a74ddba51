import EngineAPI

/// Plans that the user forces with `hint()`, `$natural`, `min()` or `max()`.
extension Planner {
  /// A collection scan in the direction that the hint or the sort gives.
  func naturalPlan() throws(EngineError) -> QueryPlan? {
    let (hinted, sorted) = (hint?.document?["$natural"], sort["$natural"])
    guard let natural = hinted ?? sorted else { return nil }
    if hinted == nil, hint != nil {
      throw .server(.badValue, "index hint not allowed with $natural sort order")
    }
    guard natural.double?.magnitude == 1 else {
      let option = hinted == nil ? "sort" : "hint"
      throw .server(.badValue, "$natural \(option) cannot be set to a value other than -1 or 1.")
    }
    if let sorted, sorted.double != natural.double {
      throw .server(.badValue, "$natural hint must be in the same direction as $natural sort order")
    }
    return QueryPlan(
      path: .scan(isForward: natural.double == 1), needsSort: sorted == nil && !sort.isEmpty)
  }

  /// The position of the index that the hint names; nil without a hint.
  func hintedIndex() throws(EngineError) -> Int? {
    guard let hint else { return nil }
    guard hint.text != nil || hint.document != nil else {
      throw .server(.failedToParse, "Hint must be a string or an object")
    }
    let pattern = hint.document.map { KeyInterval.key(.document($0), nil) }
    let found = collection.indexes.indices.filter { position in
      let definition = collection.indexes[position].definition
      return !definition.isHidden
        && (hint.text == definition.name
          || pattern == KeyInterval.key(.document(definition.key), nil))
    }
    guard let position = found.first else {
      throw Self.failure(.badValue, "hint provided does not correspond to an existing index")
    }
    guard found.count == 1 else {
      throw Self.failure(.indexNotFound, "Hint matched multiple indexes, must hint by index name.")
    }
    return position
  }

  /// A scan of the hinted index from `min()`, inclusive, to `max()`, exclusive.
  func rangePlan() throws(EngineError) -> QueryPlan? {
    guard options.min != nil || options.max != nil else { return nil }
    let (min, max) = (options.min ?? [:], options.max ?? [:])
    guard min.isEmpty || max.isEmpty || min.names == max.names else {
      throw .server(51176, "min and max must have the same field names")
    }
    guard hint?.document?["$natural"] == nil, sort["$natural"] == nil else {
      throw Self.failure(.noQueryExecutionPlans, "min and max are incompatible with $natural")
    }
    guard let position = try hintedIndex() else {
      throw .server(
        51173,
        Self.failureText("When using min()/max() a hint of which index to use must be provided"))
    }
    let definition = collection.indexes[position].definition
    let hasStrings = [min, max].contains { bound in
      bound.contains { [.string, .document, .array].contains($0.value.type) }
    }
    guard definition.hasOrderedKeys, (min.isEmpty ? max : min).names == definition.key.names,
      !hasStrings || definition.collation == context.collation,
      var scan = wholeScan(of: position, isHinted: true)
    else {
      throw .server(51174, Self.failureText("The index chosen is not compatible with min/max"))
    }
    func key(_ bound: BSONDocument) -> [UInt8]? {
      guard !bound.isEmpty else { return nil }
      let bytes = zip(definition.fields, bound).flatMap { field, part in
        let bytes = KeyInterval.key(part.value, definition.collation)
        return field.isDescending ? bytes.map(~) : bytes
      }
      return definition.fields.last?.isDescending == true ? bytes + [KeyEncoder.end] : bytes
    }
    let range = KeyRange(
      lower: key(min) ?? KeyRange.all.lower, upper: key(max) ?? KeyRange.all.upper)
    guard range.lower.lexicographicallyPrecedes(range.upper) else {
      throw .server(
        51175,
        Self.failureText(
          "The value provided for min() does not come before the value provided for max() in the"
            + " hinted index"))
    }
    scan.explicitRange = range
    return plan(.index(scan))
  }
}
