import EngineAPI

/// Parses the operands of `$in`, `$type`, `$mod`, `$elemMatch` and similar operators.
extension FilterParser {
  func oneOf(_ name: String, _ value: BSONValue) throws(EngineError) -> Condition {
    guard let elements = value.array else { throw .server(.badValue, "\(name) needs an array") }
    var values: [BSONValue] = []
    var patterns: [Pattern] = []
    for element in elements {
      if case .regex(let source, let options) = element {
        patterns.append(try Pattern(source, options, context))
        continue
      }
      if let document = element.document, Self.hasOperators(document) {
        throw .server(.badValue, "cannot nest $ under \(name)")
      }
      if case .undefined = element { throw .server(.badValue, "cannot compare to undefined") }
      values.append(element)
    }
    return .oneOf(values, patterns: patterns)
  }

  func pattern(_ value: BSONValue, _ options: BSONValue?) throws(EngineError) -> Pattern {
    var letters = ""
    if let options {
      guard let text = options.text else {
        throw .server(.badValue, "$options has to be a string")
      }
      letters = text
    }
    switch value {
    case .string(let source), .symbol(let source): return try Pattern(source, letters, context)
    case .regex(let source, let own):
      guard own.isEmpty || letters.isEmpty else {
        throw .server(51074, "options set in both $regex and $options")
      }
      return try Pattern(source, own + letters, context)
    default: throw .server(.badValue, "$regex has to be a string")
    }
  }

  func types(_ value: BSONValue) throws(EngineError) -> Set<BSONType> {
    let given = value.array ?? [value]
    guard !given.isEmpty else {
      throw .server(.failedToParse, "$type must match at least one type")
    }
    var types: Set<BSONType> = []
    for value in given {
      if let name = value.text {
        if name == "number" {
          types.formUnion([.int32, .int64, .double, .decimal128])
        } else if let found = BSONType.named.first(where: { $0.name == name }) {
          types.insert(found.type)
        } else {
          throw .server(.badValue, "Unknown type name alias: \(name)")
        }
      } else if value.isNumber {
        guard let number = value.integer,
          let found = BSONType.named.first(where: { $0.number == number })
        else {
          throw .server(
            .badValue, "Invalid numerical type code: \(ExtendedJSONWriter.text(of: value))")
        }
        types.insert(found.type)
      } else {
        throw .server(.typeMismatch, "type must be represented as a number or a string")
      }
    }
    return types
  }

  func remainder(_ value: BSONValue) throws(EngineError) -> Condition {
    guard let elements = value.array else {
      throw .server(.badValue, "malformed mod, needs to be an array")
    }
    guard elements.count >= 2 else {
      throw .server(.badValue, "malformed mod, not enough elements")
    }
    guard elements.count == 2 else { throw .server(.badValue, "malformed mod, too many elements") }
    var numbers: [Int64] = []
    for (element, word) in zip(elements, ["divisor", "remainder"]) {
      guard let number = element.number else {
        throw .server(.badValue, "malformed mod, \(word) not a number")
      }
      guard let whole = Self.truncated(number) else {
        throw .server(
          .badValue,
          "malformed mod, \(word) value is invalid :: caused by :: Unable to coerce"
            + " NaN/Inf to integral type")
      }
      numbers.append(whole)
    }
    guard numbers[0] != 0 else { throw .server(.badValue, "divisor cannot be 0") }
    return .remainder(divisor: numbers[0], numbers[1])
  }

  /// Truncates a number toward zero. Returns nil if it is NaN or does not fit in 64 bits.
  static func truncated(_ number: BSONNumber) -> Int64? {
    switch number {
    case .int32(let value): Int64(value)
    case .int64(let value): value
    case .double(let value): Int64(exactly: value.rounded(.towardZero))
    case .decimal(let value): value.bigDecimal?.truncated(toScale: 0).int64
    }
  }

  func size(_ value: BSONValue) throws(EngineError) -> Int {
    guard value.isNumber else {
      throw .server(
        .badValue,
        "Failed to parse $size. Expected a number in: $size: "
          + ExtendedJSONWriter.text(of: value))
    }
    guard let size = value.integer else {
      throw .server(
        .badValue,
        "Failed to parse $size. Expected an integer: $size: "
          + ExtendedJSONWriter.text(of: value))
    }
    guard size >= 0 else {
      throw .server(
        .badValue,
        "Failed to parse $size. Expected a non-negative number in: $size: "
          + String(size))
    }
    return size
  }

  func elementMatch(_ value: BSONValue, _ path: String) throws(EngineError) -> Condition {
    guard let document = value.document else {
      throw .server(.badValue, "$elemMatch needs an Object")
    }
    let first = document.firstName ?? ""
    // These operators apply to whole documents; all others apply to values.
    let isTopLevelOperator = ["$and", "$or", "$nor", "$where", "$expr", "$comment"].contains(first)
    guard Self.hasOperators(document), !isTopLevelOperator else {
      if first == "$where" {
        throw .server(.badValue, "$elemMatch cannot contain $where expression")
      }
      if document["$expr"] != nil {
        throw .server(.badValue, "$expr can only be applied to the top-level document")
      }
      let filter = try parse(document)
      for leaf in filter.leaves {
        switch leaf {
        case .expression, .script, .text:
          try context.refuseUnlessStored(
            .server(.badValue, "$expr, $text and $where only apply to the top-level document"))
        default: break
        }
      }
      return .elementMatches(filter)
    }
    return .elementMeets(try conditions(document, path).map(\.condition))
  }

  func bits(_ name: String, _ value: BSONValue) throws(EngineError) -> [Int] {
    switch value {
    case .array(let elements):
      var positions: [Int] = []
      for element in elements {
        guard let position = element.integer, position >= 0, Int32(exactly: position) != nil else {
          throw .server(
            .badValue,
            "Failed to parse bit position. Expected a non-negative number in: "
              + ExtendedJSONWriter.text(of: element))
        }
        positions.append(position)
      }
      return positions
    case .binary(let bytes, _):
      return bytes.enumerated().flatMap { index, byte in
        (0..<8).filter { byte >> UInt8($0) & 1 == 1 }.map { index * 8 + $0 }
      }
    default:
      guard value.isNumber else {
        throw .server(
          .badValue,
          "\(name) takes an Array, a number, or a BinData but received: \(name): "
            + ExtendedJSONWriter.text(of: value))
      }
      guard let mask = value.integer, mask >= 0 else {
        throw .server(
          .badValue,
          "Expected a non-negative integer in: \(name): "
            + ExtendedJSONWriter.text(of: value))
      }
      return (0..<63).filter { mask >> $0 & 1 == 1 }
    }
  }
}
