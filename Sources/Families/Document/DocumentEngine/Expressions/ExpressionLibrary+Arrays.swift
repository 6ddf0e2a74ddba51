import EngineAPI

extension ExpressionLibrary {
  @Sendable
  static func isElement(_ value: BSONValue?, _ list: BSONValue?) throws(EngineError) -> BSONValue? {
    guard let elements = list?.array else {
      throw .server(40081, "$in requires an array as a second argument, found: \(typeName(list))")
    }
    return .bool(elements.contains { compare($0, value) == 0 })
  }

  static let arrays: [String: ExpressionOperator] = [
    "$arrayElemAt": .two(element),
    "$first": .one { (value) throws(EngineError) in try element(value, .int32(0)) },
    "$last": .one { (value) throws(EngineError) in try element(value, .int32(-1)) },
    "$concatArrays": ExpressionOperator(ExpressionOperator.anyCount, concatenateArrays),
    "$size": .one { (value) throws(EngineError) in
      guard let elements = value?.array else {
        throw .server(
          17124, "The argument to $size must be an array, but was of type: \(typeName(value))")
      }
      return .integer(elements.count)
    },
    "$slice": ExpressionOperator(2...3, slice),
    "$reverseArray": .one { (value) throws(EngineError) in
      if isNull(value) { return .null }
      guard let elements = value?.array else {
        throw .server(
          34435,
          "The argument to $reverseArray must be an array, but was of type: "
            + typeName(value))
      }
      return .array(elements.reversed())
    },
    "$in": .two(isElement),
    "$indexOfArray": ExpressionOperator(2...4) { (operands, scope) throws(EngineError) in
      if isNull(operands[0]) { return .null }
      guard let elements = operands[0]?.array else {
        throw .server(
          40090,
          "$indexOfArray requires an array as a first argument, found: "
            + typeName(operands[0]))
      }
      let bounds = try bounds("$indexOfArray", operands, count: elements.count)
      let collation = scope.context.collation
      let found = bounds?.first {
        $0 < elements.count && compare(elements[$0], operands[1], collation) == 0
      }
      return .integer(found ?? -1)
    },
    "$range": ExpressionOperator(2...3, range),
  ]

  @Sendable
  private static func element(_ list: BSONValue?, _ index: BSONValue?) throws(EngineError)
    -> BSONValue?
  {
    if isNull(list) || isNull(index) { return .null }
    guard let elements = list?.array else {
      throw .server(
        28689, "$arrayElemAt's first argument must be an array, but is \(typeName(list))")
    }
    guard index?.isNumber == true else {
      throw .server(
        28690, "$arrayElemAt's second argument must be a numeric value, but is \(typeName(index))")
    }
    guard let position = int32(index) else {
      throw .server(
        28691,
        "$arrayElemAt's second argument must be representable as a 32-bit integer: "
          + text(index))
    }
    let found = position < 0 ? elements.count + position : position
    return elements.indices.contains(found) ? elements[found] : nil
  }

  /// The maximum array length, given that each element takes at least eight bytes of a document.
  static let elementCountMax = BSONDocument.sizeBytesMax / 8

  @Sendable
  private static func concatenateArrays(_ operands: [BSONValue?], _: ExpressionScope)
    throws(EngineError) -> BSONValue?
  {
    var result: [BSONValue] = []
    for operand in operands {
      if isNull(operand) { return .null }
      guard let elements = operand?.array else {
        throw .server(28664, "$concatArrays only supports arrays, not \(typeName(operand))")
      }
      guard result.count + elements.count <= elementCountMax else {
        throw .server(
          .queryExceededMemoryLimitNoDiskUseAllowed,
          "$concatArrays would give more than \(elementCountMax) elements, more than any"
            + " document can hold")
      }
      result += elements
    }
    return .array(result)
  }

  @Sendable
  private static func slice(_ operands: [BSONValue?], _: ExpressionScope)
    throws(EngineError) -> BSONValue?
  {
    if operands.prefix(2).contains(where: isNull) { return .null }
    guard let elements = operands[0]?.array else {
      throw .server(
        28724, "First argument to $slice must be an array, but is of type: \(typeName(operands[0]))"
      )
    }
    let names = ["", "Second", "Third"]
    var numbers: [Int] = []
    for position in 1..<operands.count {
      if isNull(operands[position]) { return .null }
      guard operands[position]?.isNumber == true else {
        throw .server(
          position == 1 ? 28725 : 28727,
          "\(names[position]) argument to $slice must be a numeric value, but is of type: "
            + typeName(operands[position]))
      }
      guard let number = int32(operands[position]) else {
        throw .server(
          position == 1 ? 28726 : 28728,
          "\(names[position]) argument to $slice can't be represented as a 32-bit integer: "
            + text(operands[position]))
      }
      numbers.append(number)
    }
    if numbers.count == 1 {
      let count = numbers[0]
      return .array(count < 0 ? elements.suffix(-count) : Array(elements.prefix(count)))
    }
    guard numbers[1] > 0 else {
      throw .server(28729, "Third argument to $slice must be positive: \(numbers[1])")
    }
    let start = numbers[0] < 0 ? max(0, elements.count + numbers[0]) : numbers[0]
    return .array(Array(elements.dropFirst(start).prefix(numbers[1])))
  }

  @Sendable
  private static func range(_ operands: [BSONValue?], _ scope: ExpressionScope)
    throws(EngineError) -> BSONValue?
  {
    let names = ["starting", "ending", "step"]
    var numbers: [Int] = []
    for (position, operand) in operands.enumerated() {
      guard operand?.isNumber == true else {
        throw .server(
          34443 + 2 * position,
          "$range requires a numeric \(names[position]) value, found value of type: "
            + typeName(operand))
      }
      guard let number = int32(operand) else {
        throw .server(
          34444 + 2 * position,
          "$range requires a \(names[position]) value that can be represented as a"
            + " 32-bit integer, found value: \(text(operand))")
      }
      numbers.append(number)
    }
    let step = numbers.count > 2 ? numbers[2] : 1
    guard step != 0 else { throw .server(34449, "$range requires a non-zero step value") }
    let count = max(0, (numbers[1] - numbers[0] + step - step.signum()) / step)
    try ValueLimits.check(sizeBytes: count * ValueLimits.elementSizeBytes)
    if scope.context.isInterruptible {
      try scope.context.check(.range, sizeBytes: count * ValueLimits.elementSizeBytes)
    }
    try scope.context.spend(bytes: count * MemoryLayout<BSONValue>.stride)
    return .array((0..<count).map { .integer(numbers[0] + $0 * step) })
  }
}

// MARK: - Sets

extension ExpressionLibrary {
  static let sets: [String: ExpressionOperator] = [
    "$setUnion": ExpressionOperator(ExpressionOperator.anyCount) {
      (operands, scope) throws(EngineError) in
      var set = ValueSet([], scope.context.collation)
      for operand in operands {
        if isNull(operand) { return .null }
        try scope.context.admit(operand)
        for element in try elements(operand, "$setUnion", 17043) { set.insert(element) }
      }
      return .array(ElementOrder.ascending.sorted(set.values, scope.context.collation))
    },
    "$setIntersection": ExpressionOperator(ExpressionOperator.anyCount, intersection),
    "$setDifference": ExpressionOperator(2...2) { (operands, scope) throws(EngineError) in
      if operands.contains(where: isNull) { return .null }
      let first = try elements(operands[0], "$setDifference", 17048)
      var taken = ValueSet(
        try elements(operands[1], "$setDifference", 17049), scope.context.collation)
      return .array(first.filter { taken.insert($0) })
    },
    "$setEquals": ExpressionOperator(2...1_000_000) { (operands, scope) throws(EngineError) in
      let collation = scope.context.collation
      let first = ValueSet(try elements(operands[0], "$setEquals", 17044), collation)
      var areEqual = true
      for operand in operands.dropFirst() {
        let other = ValueSet(try elements(operand, "$setEquals", 17044), collation)
        if other.values.count != first.values.count || !other.values.allSatisfy(first.contains) {
          areEqual = false
        }
      }
      return .bool(areEqual)
    },
    "$setIsSubset": ExpressionOperator(2...2) { (operands, scope) throws(EngineError) in
      let part = try elements(operands[0], "$setIsSubset", 17046)
      let whole = ValueSet(
        try elements(operands[1], "$setIsSubset", 17042), scope.context.collation)
      return .bool(part.allSatisfy(whole.contains))
    },
    "$anyElementTrue": .one { (value) throws(EngineError) in
      .bool(try elements(value, "$anyElementTrue", 17041).contains(where: \.isTrue))
    },
    "$allElementsTrue": .one { (value) throws(EngineError) in
      .bool(try elements(value, "$allElementsTrue", 17040).allSatisfy(\.isTrue))
    },
  ]

  private static func elements(_ value: BSONValue?, _ name: String, _ code: Int)
    throws(EngineError) -> [BSONValue]
  {
    guard let elements = value?.array else {
      throw .server(
        code, "All operands of \(name) must be arrays. One argument is of type: \(typeName(value))")
    }
    return elements
  }

  @Sendable
  private static func intersection(_ operands: [BSONValue?], _ scope: ExpressionScope)
    throws(EngineError) -> BSONValue?
  {
    var result: [BSONValue]?
    for operand in operands {
      if isNull(operand) { return .null }
      let set = ValueSet(
        try elements(operand, "$setIntersection", 17047), scope.context.collation)
      result = result.map { $0.filter(set.contains) } ?? set.values
    }
    return .array(ElementOrder.ascending.sorted(result ?? [], scope.context.collation))
  }
}

/// A set of distinct values in insertion order.
struct ValueSet {
  private(set) var values: [BSONValue] = []
  private var keys: Set<[UInt8]> = []
  private let collation: Collation?

  /// - Parameter collation: determines which strings are equal.
  init(_ values: [BSONValue] = [], _ collation: Collation? = nil) {
    self.collation = collation
    for value in values { insert(value) }
  }

  private func key(_ value: BSONValue) -> [UInt8] {
    var encoder = KeyEncoder(collation: collation)
    encoder.append(value)
    return encoder.bytes
  }

  /// - Returns: true if the value was not already in the set.
  @discardableResult
  mutating func insert(_ value: BSONValue) -> Bool {
    guard keys.insert(key(value)).inserted else { return false }
    values.append(value)
    return true
  }

  func contains(_ value: BSONValue) -> Bool { keys.contains(key(value)) }
}
