import EngineAPI

/// The interpreter for a script's statements.
struct ScriptRunner {
  enum ControlFlow { case none, returning, breaking, continuing }

  let source: String
  var variables: [String: ScriptValue]
  let patterns: ScriptPatterns
  let functions: [String: ScriptFunction]
  let emitted: ScriptList?
  let budget: StatementBudget?
  private let stepCountMax: Int
  /// False for the `expression` language, which has only numbers.
  var isPainless = true
  var controlFlow = ControlFlow.none
  private var steps = 0
  private var depth = 0

  init(
    source: String, variables: [String: ScriptValue], patterns: ScriptPatterns,
    functions: [String: ScriptFunction], emitted: ScriptList?, budget: StatementBudget?,
    stepCountMax: Int
  ) {
    (self.patterns, self.functions, self.emitted) = (patterns, functions, emitted)
    self.source = source
    self.variables = variables
    self.budget = budget
    self.stepCountMax = stepCountMax
  }

  func runtimeError(_ reason: String, _ failure: Failure = .illegalArgument) -> SearchError {
    runtimeError(SearchError(failure.rawValue, reason))
  }

  private func runtimeError(_ cause: SearchError) -> SearchError {
    SearchError(
      "script_exception", "runtime error", cause: cause,
      details: [.init("script", .string(source)), .init("lang", "painless")])
  }

  /// Counts a step against the limit, plus extra steps for large allocations, which bounds both run
  /// time and memory.
  mutating func charge(sizeBytes: Int = 0) throws(SearchError) {
    steps += 1 + sizeBytes / 256
    guard steps < stepCountMax else {
      throw runtimeError(
        "The maximum number of statements that can be executed in a loop has been reached.", .limit)
    }
    try poll(taking: 64 + 2 * sizeBytes)
  }

  func poll(taking sizeBytes: Int) throws(SearchError) {
    if let budget { try PlanRunner.poll(budget, taking: sizeBytes) }
  }

  func poll() throws(SearchError) { try poll(taking: 0) }

  /// Converts a value to a string, which for a collection may be far larger than the collection.
  func text(of value: ScriptValue) throws(SearchError) -> String {
    if value.isContainer { _ = try value.json(budget) }
    return value.finiteText
  }

  /// Without a `return`, the result is the value of the last statement.
  mutating func run(_ node: ScriptNode) throws(SearchError) -> ScriptValue {
    if case .typeCheck(let type, let operand) = node { return try checked(run(operand), as: type) }
    try charge()
    depth += 1
    defer { depth -= 1 }
    guard depth < 700 else { throw runtimeError("calls are nested too deeply", .limit) }
    switch node {
    case .value(let value): return value
    case .block(let statements):
      var last = ScriptValue.null
      for statement in statements {
        last = try run(statement)
        if controlFlow != .none { break }
      }
      return last
    case .binary(let sign, let left, let right): return try binary(sign, left, right)
    case .declare, .condition, .loop, .doWhile, .forEach, .returnStatement, .loopExit, .tryCatch,
      .throwStatement:
      return try execute(node)
    default: return try evaluate(node)
    }
  }

  private mutating func run(optional node: ScriptNode?) throws(SearchError) -> ScriptValue {
    if let node { try run(node) } else { .null }
  }

  private mutating func execute(_ node: ScriptNode) throws(SearchError) -> ScriptValue {
    switch node {
    case .declare(let name, let value):
      let value = try run(optional: value)
      variables[name] = value
      return value
    case .condition(let condition, let yes, let no):
      return try run(optional: truth(run(condition)) ? yes : no)
    case .loop(let start, let condition, let step, let body):
      _ = try run(optional: start)
      while try truth(run(condition ?? .value(.bool(true)))) {
        let value = try run(body)
        if controlFlow == .returning { return value }
        if shouldBreak() { break }
        _ = try run(optional: step)
      }
    case .doWhile(let body, let condition):
      repeat {
        let value = try run(body)
        if controlFlow == .returning { return value }
        if shouldBreak() { break }
      } while try truth(run(condition))
    case .forEach(let name, let type, let values, let body):
      return try forEach(name, type, in: run(values), body)
    case .returnStatement(let value):
      let value = try run(optional: value)
      controlFlow = .returning
      return value
    case .loopExit(let isWhole): controlFlow = isWhole ? .breaking : .continuing
    case .tryCatch(let body, let handlers): return try runTryCatch(body, handlers)
    case .throwStatement(let node):
      guard case .object(.exception(let type, let message)) = try run(node) else {
        throw runtimeError("only an exception can be thrown", .classCast)
      }
      throw runtimeError(SearchError(type, message ?? ""))
    default: break
    }
    return .null
  }

  /// Java fails if a collection changes its size during a loop.
  private mutating func forEach(
    _ name: String, _ type: String?, in collection: ScriptValue, _ body: ScriptNode
  ) throws(SearchError) -> ScriptValue {
    let original = try elements(of: collection)
    var watched: ScriptList?
    if case .list(let list) = collection { watched = list }
    for index in original.indices {
      let value = watched.flatMap { $0.kind == .list ? $0.values[index] : nil } ?? original[index]
      variables[name] = type.map(value.cast) ?? value
      let result = try run(body)
      if controlFlow == .returning { return result }
      if shouldBreak() { break }
      guard let list = watched else { continue }
      let count = list.backingMap?.count ?? list.values.count
      guard count != original.count else { continue }
      // An iterator that has reached its end does not notice the change.
      if index + 1 == (list.kind == .list ? count : original.count) { break }
      try budget?.strictness.refuse(
        request: runtimeError(
          "a collection was modified during a loop over it", .concurrentModification))
      watched = nil
    }
    return .null
  }

  private mutating func shouldBreak() -> Bool {
    defer { controlFlow = .none }
    return controlFlow == .breaking
  }

  private func elements(of value: ScriptValue) throws(SearchError) -> [ScriptValue] {
    switch value {
    case .list(let list):
      list.update()
      return list.values
    case .map(let map): return map.entries.map { ScriptMap.key(named: $0.name) }
    default: throw runtimeError("Cannot iterate over [\(value.text)]")
    }
  }

  /// A capitalized name that is not a variable is a class name. This is decided from syntax,
  /// because a field may hold the string "Math".
  private func className(_ node: ScriptNode) -> String? {
    guard case .variable(let name) = node, name.first?.isUppercase == true, variables[name] == nil
    else { return nil }
    return name
  }

  private mutating func evaluate(_ node: ScriptNode) throws(SearchError) -> ScriptValue {
    switch node {
    case .variable(let name):
      guard let value = variables[name] else {
        throw runtimeError("cannot resolve symbol [\(name)]")
      }
      return value
    case .list(let nodes):
      return .list(ScriptList(try nodes.map { (node) throws(SearchError) in try run(node) }))
    case .map(let entries):
      let map = ScriptMap(order: .hashed)
      for (name, value) in entries { map[try key(try run(name), in: map)] = try run(value) }
      return .map(map)
    case .member(let owner, let name, let isSafe):
      if let type = className(owner) { return try constant(name, ofClass: type) }
      let owner = try run(owner)
      return isSafe && owner.isNull ? .null : try member(name, of: owner)
    case .index(let owner, let index): return try element(of: try run(owner), try run(index))
    case .unary(let sign, let operand): return try unary(sign, try run(operand))
    case .match(let subject, let pattern):
      return .bool(try pattern.hasMatch(in: Array(try run(subject).text.utf8), budget))
    case .isInstance(let subject, let type):
      let value = try run(subject)
      return .bool(type == "Object" || type == "def" ? !value.isNull : value.classes.contains(type))
    case .ternary(let condition, let yes, let no): return try run(truth(run(condition)) ? yes : no)
    case .assign(let target, let sign, let value, let type):
      return try assign(target, sign, value, as: type).new
    case .postIncrement(let target, let sign, let type):
      return try assign(target, sign, .value(.int(1)), as: type).old
    case .cast(let type, let operand): return try run(operand).cast(to: type)
    case .explicitCast(let type, let operand): return try explicitCast(run(operand), to: type)
    case .construct(let type, let argument):
      return try construct(type, try argument.map { (node) throws(SearchError) in try run(node) })
    case .array(let count, let type): return try array(count: count, type)
    case .arrayLiteral(let nodes, let type): return try array(of: nodes, type)
    case .call(let owner, let name, let arguments, let isSafe):
      return try call(owner, name, arguments, isSafe: isSafe)
    default: return .null
    }
  }

  private mutating func call(
    _ owner: ScriptNode?, _ name: String, _ arguments: [ScriptNode], isSafe: Bool
  )
    throws(SearchError) -> ScriptValue
  {
    var target: ScriptValue?
    if let owner, className(owner) == nil, name != "extract" { target = try run(owner) }
    if isSafe, target?.isNull == true { return .null }
    let values = try arguments.map { (node) throws(SearchError) in try run(node) }
    if let target { return try callMethod(name, on: target, values) }
    guard let owner else { return try callFunction(name, values) }
    if let found = try extraction(owner, name, values) { return found }
    let type = className(owner) ?? ""
    guard let result = try callStatic(name, ofClass: type, values) else {
      throw runtimeError("static method [\(type), \(name)/\(values.count)] not found")
    }
    return result
  }

  private mutating func array(count: ScriptNode, _ type: String) throws(SearchError) -> ScriptValue
  {
    guard let count = try run(count).integer, 0...Int64(Int32.max) ~= count else {
      throw runtimeError("the size of an array must be an int that is not negative")
    }
    try charge(sizeBytes: Int(count) * MemoryLayout<ScriptValue>.stride)
    return .array(Array(repeating: ScriptParser.initialValue(type), count: Int(count)), of: type)
  }

  private mutating func array(of nodes: [ScriptNode], _ type: String) throws(SearchError)
    -> ScriptValue
  {
    .array(
      try nodes.map { (node) throws(SearchError) in try converted(run(node), to: type) }, of: type)
  }

  /// A negative index counts from the end.
  private func position(_ index: ScriptValue, in list: ScriptList) throws(SearchError) -> Int {
    guard list.kind == .list, let number = index.integer.map(Int.init) else {
      throw runtimeError("Attempting to address a non-array-like type")
    }
    let count = list.values.count
    guard -count..<count ~= number else {
      throw runtimeError("Index \(number) out of bounds for length \(count)", .indexOutOfBounds)
    }
    return number < 0 ? number + count : number
  }

  private func element(of owner: ScriptValue, _ index: ScriptValue) throws(SearchError)
    -> ScriptValue
  {
    switch owner {
    case .map(let map): return try value(of: key(index, in: map), in: map)
    case .list(let list):
      list.update()
      return list.values[try position(index, in: list)]
    default:
      throw runtimeError(
        "Attempting to address a non-array-like type",
        owner.isNull ? .nullPointer : .illegalArgument)
    }
  }

  /// The value of an assignment. A compound one keeps the type of a number.
  private mutating func combine(_ old: ScriptValue, _ sign: String, _ value: ScriptNode)
    throws(SearchError) -> ScriptValue
  {
    guard !sign.isEmpty else { return try run(value) }
    let new = try arithmetic(sign, old, try run(value))
    if case .char = old { return new.cast(to: "char") }
    if old.isFloat { return new.cast(to: "float") }
    guard old.integer != nil, !new.isString else { return new }
    return new.cast(to: old.isLong ? "long" : "int")
  }

  /// The target's owner and index are evaluated once, and before the value.
  private mutating func assign(
    _ target: ScriptNode, _ sign: String, _ value: ScriptNode, as type: String?
  )
    throws(SearchError) -> (old: ScriptValue, new: ScriptValue)
  {
    let (owner, index): (ScriptValue, ScriptValue)
    switch target {
    case .variable(let name):
      let old = sign.isEmpty ? .null : try run(target)
      var new = try combine(old, sign, value)
      if let type { new = new.cast(to: type) }
      variables[name] = new
      return (old, new)
    case .member(let node, let name, _): (owner, index) = (try run(node), .string(name))
    case .index(let node, let position): (owner, index) = (try run(node), try run(position))
    default: throw runtimeError("invalid assignment")
    }
    let old = sign.isEmpty ? .null : try element(of: owner, index)
    var new = try combine(old, sign, value)
    switch owner {
    case .map(let map): map[try key(index, in: map)] = new
    case .list(let list):
      list.update()
      let position = try position(index, in: list)
      if let type = list.elementType {
        new = sign.isEmpty ? try converted(new, to: type) : new.cast(to: type)
      }
      list.values[position] = new
    default:
      throw runtimeError(
        "cannot set [\(try text(of: index))]", owner.isNull ? .nullPointer : .illegalArgument)
    }
    return (old, new)
  }
}
