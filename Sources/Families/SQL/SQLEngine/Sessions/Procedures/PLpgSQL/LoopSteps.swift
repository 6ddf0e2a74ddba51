import EngineAPI
import SQLSyntax

extension PLpgSQLCompiler {
  func loop(_ loop: PLpgSQLStatement.Loop) throws(EngineError) -> any PLpgSQLStep {
    switch loop.head {
    case .endless, .whileTrue:
      var condition: PLpgSQLCode?
      if case .whileTrue(let expression) = loop.head { condition = code(expression) }
      let (number, body) = try body(loop)
      return WhileStep(condition, LoopBody(number, body))
    case .integers(let name, let range):
      let lower = code(range.lower)
      let upper = code(range.upper)
      let step = code(range.step)
      let variable = add(PLpgSQLVariable(name: name.text, type: .int4))
      let (number, body) = try inNamespace(loop.label?.text) { () throws(EngineError) in
        namespace.declare(name.text, variable)
        return try self.body(loop)
      }
      return IntegerLoopStep(
        variable, lower, upper, step, isReverse: range.isReverse, LoopBody(number, body))
    case .query(let targets, let query):
      let source = self.source(query)
      let targets = try self.targets(targets)
      let (number, body) = try body(loop)
      return QueryLoopStep(source, targets, LoopBody(number, body))
    case .cursor(let name, let cursor, let arguments):
      return try cursorLoop(loop, name, cursor, arguments)
    case .array(let targets, let slice, let array):
      let value = code(array)
      let targets = try self.targets(targets)
      let (number, body) = try body(loop)
      return ArrayLoopStep(value, targets, slice: slice, LoopBody(number, body))
    }
  }

  func body(_ loop: PLpgSQLStatement.Loop) throws(EngineError) -> (Int, PLpgSQLSequence) {
    try withLabel(loop.label, isLoop: true) { (number) throws(EngineError) in
      (number, try sequence(loop.body))
    }
  }
}

/// A loop's statements, and the number by which EXIT and CONTINUE identify the loop.
struct LoopBody {
  private let number: Int
  private let body: PLpgSQLSequence

  init(_ number: Int, _ body: PLpgSQLSequence) {
    self.number = number
    self.body = body
  }

  /// Runs the body once.
  /// - Returns: nil to continue looping; otherwise the outcome of the whole loop.
  func run(_ frame: PLpgSQLFrame) throws(EngineError) -> PLpgSQLFlow? {
    try frame.checkInterrupt()
    switch try body.run(frame) {
    case .next, .leave(number, isExit: false): return nil
    case .leave(number, isExit: true): return .next
    case let other: return other
    }
  }
}

/// A LOOP or WHILE statement.
final class WhileStep: PLpgSQLStep {
  private let condition: PLpgSQLCode?
  private let body: LoopBody

  init(_ condition: PLpgSQLCode?, _ body: LoopBody) {
    self.condition = condition
    self.body = body
  }

  func run(_ frame: PLpgSQLFrame) throws(EngineError) -> PLpgSQLFlow {
    while true {
      if let condition, try !frame.isTrue(condition) { return .next }
      if let end = try body.run(frame) { return end }
    }
  }
}

/// An integer loop: `FOR i IN a .. b BY c`.
final class IntegerLoopStep: PLpgSQLStep {
  private let variable: Int
  private let lower: PLpgSQLCode
  private let upper: PLpgSQLCode
  private let step: PLpgSQLCode?
  private let isReverse: Bool
  private let body: LoopBody

  init(
    _ variable: Int, _ lower: PLpgSQLCode, _ upper: PLpgSQLCode, _ step: PLpgSQLCode?,
    isReverse: Bool, _ body: LoopBody
  ) {
    self.variable = variable
    self.lower = lower
    self.upper = upper
    self.step = step
    self.isReverse = isReverse
    self.body = body
  }

  func run(_ frame: PLpgSQLFrame) throws(EngineError) -> PLpgSQLFlow {
    var value = try bound(lower, "lower bound of FOR loop", frame)
    let last = try bound(upper, "upper bound of FOR loop", frame)
    var distance: Int64 = 1
    if let step {
      distance = try bound(step, "BY value of FOR loop", frame)
      guard distance > 0 else {
        throw .sql(.invalidParameterValue, "BY value of FOR loop must be greater than zero")
      }
    }
    var found = false
    while isReverse ? value >= last : value <= last {
      found = true
      frame[variable] = .int(value)
      if let end = try body.run(frame) { return frame.endLoop(end, found: true) }
      // The 64-bit counter cannot overflow, but the loop variable is limited to 32 bits.
      value += isReverse ? -distance : distance
      if value > Int64(Int32.max) || value < Int64(Int32.min) { break }
    }
    return frame.endLoop(.next, found: found)
  }

  private func bound(_ code: PLpgSQLCode, _ what: String, _ frame: PLpgSQLFrame)
    throws(EngineError) -> Int64
  {
    guard case .int(let number) = try frame.value(code, as: .int4) else {
      throw .sql(.nullValueNotAllowed, "\(what) cannot be null")
    }
    return number
  }
}

/// A `FOR row IN query` or `FOR row IN EXECUTE` loop.
final class QueryLoopStep: PLpgSQLStep {
  private let source: QuerySource
  private let targets: [PLpgSQLTargetCode]
  private let body: LoopBody

  init(_ source: QuerySource, _ targets: [PLpgSQLTargetCode], _ body: LoopBody) {
    self.source = source
    self.targets = targets
    self.body = body
  }

  func run(_ frame: PLpgSQLFrame) throws(EngineError) -> PLpgSQLFlow {
    let cursor = try frame.open(source)
    return try frame.loop(over: cursor, targets, body)
  }
}

extension PLpgSQLFrame {
  /// Sets FOUND, which a loop that ends with an error leaves unchanged.
  func endLoop(_ flow: PLpgSQLFlow, found: Bool) -> PLpgSQLFlow {
    setFound(found)
    return flow
  }

  /// Runs a loop's body for each row of a cursor.
  func loop(
    over cursor: PreparedPlan.Cursor, _ targets: [PLpgSQLTargetCode], _ body: LoopBody
  ) throws(EngineError) -> PLpgSQLFlow {
    var found = false
    loopReaders.append(cursor.readAll)
    defer { loopReaders.removeLast() }
    while let row = try cursor.row() {
      found = true
      try assign(row, cursor.columns, to: targets)
      if let end = try body.run(self) { return endLoop(end, found: true) }
    }
    if !found { try assign(nil, cursor.columns, to: targets) }
    return endLoop(.next, found: found)
  }
}

/// A `FOREACH x SLICE n IN ARRAY a` loop.
final class ArrayLoopStep: PLpgSQLStep {
  private let value: PLpgSQLCode
  private let targets: [PLpgSQLTargetCode]
  private let slice: Int
  private let body: LoopBody

  init(
    _ value: PLpgSQLCode, _ targets: [PLpgSQLTargetCode], slice: Int, _ body: LoopBody
  ) {
    self.value = value
    self.targets = targets
    self.slice = slice
    self.body = body
  }

  func run(_ frame: PLpgSQLFrame) throws(EngineError) -> PLpgSQLFlow {
    let (value, type) = try frame.typedValue(value)
    if value.isNull { throw .sql(.nullValueNotAllowed, "FOREACH expression must not be null") }
    guard case .array(let array) = value else {
      let name = frame.session.access.displayName(of: type)
      throw .mismatch("FOREACH expression must yield an array, not type \(name)")
    }
    guard slice <= array.dimensions.count || array.dimensions.isEmpty else {
      throw .sql(
        .arraySubscriptError,
        "slice dimension (\(slice)) is out of the valid range 0..\(array.dimensions.count)")
    }
    var found = false
    let dimensions = Array(array.dimensions.suffix(slice))
    let size = slice == 0 ? 1 : dimensions.reduce(1) { $0 * $1.count }
    var start = 0
    while size > 0, start + size <= array.elements.count {
      found = true
      let item: SQLValue =
        slice == 0
        ? array.elements[start]
        : .array(
          SQLArray(
            Array(array.elements[start..<start + size]), dimensions: dimensions,
            of: array.elementType))
      try assign(item, slice == 0 ? SQLType(array.elementType) : type, frame)
      if let end = try body.run(frame) { return frame.endLoop(end, found: true) }
      start += size
    }
    return frame.endLoop(.next, found: found)
  }

  private func assign(_ item: SQLValue, _ type: SQLType, _ frame: PLpgSQLFrame)
    throws(EngineError)
  {
    if targets.count == 1 {
      try targets[0].assign(item, of: type, frame)
      return
    }
    guard case .record(let record) = item else {
      guard item.isNull else {
        throw .mismatch("cannot assign non-composite value to a row variable")
      }
      return try frame.assign(nil, [], to: targets)
    }
    let columns = record.fields.map { PlanColumn(id: 0, name: $0.name, type: $0.type) }
    try frame.assign(record.values, columns, to: targets)
  }
}
