import EngineAPI

/// The operators `+ - * / % ^` on numbers, strings, lists and temporal values.
enum Arithmetic {
  /// - Parameter context: its memory budget is checked before a string or list grows.
  static func apply(
    _ operation: BinaryOperator, _ a: GraphValue, _ b: GraphValue, _ context: QueryContext? = nil
  ) throws(EngineError) -> GraphValue {
    if operation == .concatenate { try checkConcatenated(a, b) }
    switch (a, b) {
    case (.integer(let a), .integer(let b)): return try integers(operation, a, b)
    case (.float(let a), .float(let b)): return .float(floats(operation, a, b))
    case (.integer(let a), .float(let b)): return .float(floats(operation, Double(a), b))
    case (.float(let a), .integer(let b)): return .float(floats(operation, a, Double(b)))
    default: break
    }
    if operation == .add || operation == .concatenate {
      if let context { try checkSize(a, b, context) }
      return try sum(a, b)
    }
    if a.isNull || b.isNull { return .null }
    return try temporalArithmetic(operation, a, b)
  }

  /// `sum + addend` or `sum || addend`, which extends a list or a string in place.
  static func add(
    _ addend: GraphValue, to sum: inout GraphValue, _ operation: BinaryOperator,
    _ context: QueryContext
  ) throws(EngineError) {
    if operation == .concatenate { try checkConcatenated(sum, addend) }
    if !addend.isNull, case .list(var values) = sum {
      sum = .null
      let more = if case .list(let more) = addend.unpacked { more } else { [addend] }
      try append(more, to: &values, context)
      sum = .list(values)
    } else if case .text(var text) = sum, let more = textToAppend(addend) {
      sum = .null
      try append(more, to: &text, context)
      sum = .text(text)
    } else {
      sum = try apply(operation, sum, addend, context)
    }
  }

  private static func append<Element>(
    _ more: [Element], to elements: inout [Element], _ context: QueryContext
  ) throws(EngineError) {
    let sizeBytes = (elements.count + more.count) * MemoryLayout<Element>.stride
    try context.checkValueSize(sizeBytes)
    if elements.count + more.count > elements.capacity { try context.charge(2 * sizeBytes) }
    elements += more
  }

  /// The text that `+` appends to a string; nil if the result is not a string.
  private static func textToAppend(_ value: GraphValue) -> [UInt8]? {
    switch value {
    case .text(let text): text
    case .integer, .float, .boolean, .temporal: Array(ValueText.converted(value).utf8)
    default: nil
    }
  }

  /// Checks the operands of `||`, which, unlike `+`, does no implicit conversion.
  private static func checkConcatenated(_ a: GraphValue, _ b: GraphValue) throws(EngineError) {
    switch (a.unpacked, b.unpacked) {
    case (.null, _), (_, .null), (.text, .text), (.list, .list): return
    default: throw .type("Cannot apply '||' to \(a.typeName) and \(b.typeName)")
    }
  }

  private static func integers(_ operation: BinaryOperator, _ a: Int64, _ b: Int64)
    throws(EngineError) -> GraphValue
  {
    let (value, hasOverflowed): (Int64, Bool)
    switch operation {
    case .add: (value, hasOverflowed) = a.addingReportingOverflow(b)
    case .subtract: (value, hasOverflowed) = a.subtractingReportingOverflow(b)
    case .multiply: (value, hasOverflowed) = a.multipliedReportingOverflow(by: b)
    case .divide:
      if b == 0 { throw .arithmetic("/ by zero") }
      (value, hasOverflowed) = a.dividedReportingOverflow(by: b)
    case .remainder:
      if b == 0 { throw .arithmetic("/ by zero") }
      (value, hasOverflowed) = b == -1 ? (0, false) : a.remainderReportingOverflow(dividingBy: b)
    default: return .float(Math.pow(Double(a), Double(b)))
    }
    guard !hasOverflowed else {
      throw .arithmetic("long overflow: \(a) \(operation.rawValue) \(b)")
    }
    return .integer(value)
  }

  private static func floats(_ operation: BinaryOperator, _ a: Double, _ b: Double) -> Double {
    switch operation {
    case .add: a + b
    case .subtract: a - b
    case .multiply: a * b
    case .divide: a / b
    case .remainder: a.truncatingRemainder(dividingBy: b)
    default: Math.pow(a, b)
    }
  }

  private static func checkSize(_ a: GraphValue, _ b: GraphValue, _ context: QueryContext)
    throws(EngineError)
  {
    let sum = a.shallowSizeBytes + b.shallowSizeBytes
    if sum > 256 { try context.claim(sum) }
  }

  /// `+` also concatenates strings and lists, and adds an element at either end of a list.
  private static func sum(_ a: GraphValue, _ b: GraphValue) throws(EngineError) -> GraphValue {
    switch (a, b) {
    case (.null, _), (_, .null): return .null
    case (.bytes, _), (_, .bytes): return try sum(a.unpacked, b.unpacked)
    case (.list(let a), .list(let b)): return .list(a + b)
    case (.list(let a), _): return .list(a + [b])
    case (_, .list(let b)): return .list([a] + b)
    case (.text(let text), _):
      guard let more = textToAppend(b) else { return try temporalArithmetic(.add, a, b) }
      return .text(text + more)
    case (.integer, .text(let text)), (.float, .text(let text)), (.boolean, .text(let text)),
      (.temporal, .text(let text)):
      return .text(Array(ValueText.converted(a).utf8) + text)
    default: return try temporalArithmetic(.add, a, b)
    }
  }

  private static func temporalArithmetic(
    _ operation: BinaryOperator, _ a: GraphValue, _ b: GraphValue
  )
    throws(EngineError) -> GraphValue
  {
    switch (operation, a, b) {
    case (.add, .temporal(let value), .temporal(.duration(let duration))),
      (.add, .temporal(.duration(let duration)), .temporal(let value)):
      return try shifted(value, duration)
    case (.subtract, .temporal(let value), .temporal(.duration(let duration))):
      return try shifted(value, -duration)
    case (.multiply, .temporal(.duration(let duration)), _),
      (.divide, .temporal(.duration(let duration)), _):
      guard let factor = number(b) else { break }
      return try checked(
        operation == .divide ? duration.divided(by: factor) : duration.multiplied(by: factor))
    case (.multiply, _, .temporal(.duration(let duration))):
      guard let factor = number(a) else { break }
      return try checked(duration.multiplied(by: factor))
    default: break
    }
    throw .type("Cannot apply '\(operation.rawValue)' to \(a.typeName) and \(b.typeName)")
  }

  private static func shifted(_ value: Temporal, _ duration: Duration) throws(EngineError)
    -> GraphValue
  {
    if case .duration(let own) = value { return try checked(own.adding(duration)) }
    guard let result = value.adding(duration) else { throw .arithmetic("the date is out of range") }
    return .temporal(result)
  }

  private static func checked(_ result: Duration?) throws(EngineError) -> GraphValue {
    guard let result else {
      throw .arithmetic("the duration is out of range")
    }
    return .temporal(.duration(result))
  }

  static func number(_ value: GraphValue) -> Double? {
    switch value {
    case .integer(let value): Double(value)
    case .float(let value): value
    default: nil
    }
  }
}
