import EngineAPI

/// One update operator, applied to one path.
enum UpdateOperator {
  case set(BSONValue)
  case unset
  /// `$setOnInsert` in an existing document: only its path is checked.
  case keep
  case increment(BSONNumber)
  case multiply(BSONNumber)
  case least(BSONValue)
  case greatest(BSONValue)
  case now(isTimestamp: Bool)
  case push(PushOptions)
  case addToSet([BSONValue])
  case pop(isFirst: Bool)
  case pull((BSONValue) throws(EngineError) -> Bool)
  case bits([(word: String, operand: BSONNumber)])

  /// The values and modifiers of `$push`: `$each`, `$position`, `$slice` and `$sort`.
  struct PushOptions {
    var values: [BSONValue]
    var position: Int?
    var slice: Int?
    var order: ElementOrder?
  }

  /// Whether the operator creates missing fields along its path.
  var createsMissingFields: Bool {
    switch self {
    case .unset, .keep, .pop, .pull: false
    default: true
    }
  }

  /// Whether a path through a scalar is an error.
  var requiresViablePath: Bool {
    switch self {
    case .unset, .keep: false
    default: true
    }
  }

  /// The values that it may put into a document.
  var addedValues: [BSONValue] {
    switch self {
    case .set(let value), .least(let value), .greatest(let value): [value]
    case .push(let options): options.values
    case .addToSet(let values): values
    default: []
    }
  }

  private static func collide(_ name: String, _ id: String, _ value: BSONValue) -> EngineError {
    .server(
      .typeMismatch,
      "Cannot apply \(name) to a value of non-numeric type. {_id: \(id)} has the field"
        + " of non-numeric type \(value.type.name)")
  }

  /// Applies the operator to a value.
  /// - Parameter id: formats the document's `_id` for error messages.
  func apply(_ draft: inout Draft?, _ context: CommandContext, id: () -> String)
    throws(EngineError)
  {
    switch self {
    case .set(let value): draft = .value(value)
    case .unset:
      if draft != nil { context.forcesModification = true }
      draft = nil
    case .keep: break
    case .increment(let amount):
      let value = try sum(draft?.value, amount, "$inc", id, missing: amount, Arithmetic.add)
      if value.number?.isNaN == true { context.forcesModification = true }
      draft = .value(value)
    case .multiply(let factor):
      let zero = Arithmetic.multiply(.int32(0), factor)
      let value = try sum(draft?.value, factor, "$mul", id, missing: zero, Arithmetic.multiply)
      if value.number?.isNaN == true { context.forcesModification = true }
      draft = .value(value)
    case .least(let value):
      if draft.map({ context.compare(value, $0.value) < 0 }) ?? true { draft = .value(value) }
    case .greatest(let value):
      if draft.map({ context.compare(value, $0.value) > 0 }) ?? true { draft = .value(value) }
    case .now(let isTimestamp):
      draft = .value(
        isTimestamp ? .timestamp(context.writeTimestamp) : .date(context.nowMilliseconds))
    case .push(let options): try push(&draft, options, context, id)
    case .addToSet(let values):
      var elements = try elements(draft, id, "must be an array but is of type")
      var set = values.count > 8 ? ValueSet(elements, context.collation) : nil
      for value in values {
        try context.spend()
        if set?.insert(value) ?? !elements.contains(where: { context.compare($0, value) == 0 }) {
          elements.append(value)
        }
      }
      draft = .value(.array(elements))
    case .pop(let isFirst):
      guard let value = draft?.value else { return }
      guard var elements = value.array else {
        throw .server(
          .typeMismatch, "Path contains an element of non-array type '\(value.type.name)'")
      }
      if !elements.isEmpty { elements.remove(at: isFirst ? 0 : elements.count - 1) }
      draft = .value(.array(elements))
    case .pull(let isPulled):
      guard let value = draft?.value else { return }
      guard let elements = value.array else {
        throw .server(.badValue, "Cannot apply $pull to a non-array value")
      }
      var kept: [BSONValue] = []
      for element in elements {
        try context.spend()
        if try !isPulled(element) { kept.append(element) }
      }
      draft = .value(.array(kept))
    case .bits(let steps): draft = .value(try bits(draft?.value, steps, id))
    }
  }

  private func sum(
    _ value: BSONValue?, _ operand: BSONNumber, _ name: String, _ id: () -> String,
    missing: BSONNumber, _ body: (BSONNumber, BSONNumber) -> BSONNumber
  ) throws(EngineError) -> BSONValue {
    guard let value else { return missing.value }
    guard let number = value.number else { throw Self.collide(name, id(), value) }
    let result = body(number, operand)
    // Aggregation overflows to a double, but in an update an integer overflow is an error.
    if number.isWhole, operand.isWhole, !result.isWhole {
      throw .server(
        .badValue,
        "Failed to apply \(name) operations to current value"
          + " (\(ExtendedJSONWriter.text(of: value))) for document {_id: \(id())}")
    }
    // An equal decimal keeps its digits, and zero its sign.
    let isSame = !result.isWhole && result.value.type == value.type
    return isSame && BSONNumber.compare(result, number) == 0 ? value : result.value
  }

  private func elements(_ draft: Draft?, _ id: () -> String, _ words: String) throws(EngineError)
    -> [BSONValue]
  {
    guard let value = draft?.value else { return [] }
    guard let elements = value.array else {
      throw .server(
        .badValue, "The field \(words) \(value.type.name) in document {_id: \(id())}")
    }
    return elements
  }

  private func push(
    _ draft: inout Draft?, _ options: PushOptions, _ context: CommandContext, _ id: () -> String
  )
    throws(EngineError)
  {
    var elements = try elements(draft, id, "must be an array but is of type")
    let insertionIndex = options.position.map {
      $0 < 0 ? max(0, elements.count + $0) : min($0, elements.count)
    }
    elements.insert(contentsOf: options.values, at: insertionIndex ?? elements.count)
    if let order = options.order { elements = order.sorted(elements, context.collation) }
    if !options.values.isEmpty || options.order != nil && !elements.isEmpty {
      context.forcesModification = true
    }
    if let slice = options.slice {
      elements = slice < 0 ? elements.suffix(-max(slice, -Int.max)) : Array(elements.prefix(slice))
    }
    draft = .value(.array(elements))
  }

  private func bits(
    _ value: BSONValue?, _ steps: [(word: String, operand: BSONNumber)], _ id: () -> String
  ) throws(EngineError) -> BSONValue {
    guard var number = (value ?? .int32(0)).number, number.isWhole else {
      throw .server(
        .badValue,
        "Cannot apply $bit to a value of non-integral type. {_id: \(id())} has the field"
          + " of non-integer type \(value?.type.name ?? "")")
    }
    for (word, operand) in steps {
      let (a, b) = (number.whole, operand.whole)
      let result = word == "and" ? a & b : word == "or" ? a | b : a ^ b
      if case .int32 = number, case .int32 = operand {
        number = .int32(Int32(truncatingIfNeeded: result))
      } else {
        number = .int64(result)
      }
    }
    return number.value
  }
}
