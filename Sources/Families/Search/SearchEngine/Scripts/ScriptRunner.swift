import EngineAPI

/// Runs a script's statements.
struct ScriptRunner {
  private static let classes: Set<String> = [
    "Math", "Integer", "Long", "Double", "String", "MovingFunctions",
  ]

  private enum Leaving { case none, answer, loop, round }

  let source: String
  var variables: [String: ScriptValue]
  let patterns: ScriptPatterns
  private let emitted: ScriptList?
  let budget: StatementBudget?
  private let stepCountMax: Int
  private var leaving = Leaving.none
  private var steps = 0

  init(
    source: String, variables: [String: ScriptValue], patterns: ScriptPatterns,
    emitted: ScriptList?, budget: StatementBudget?, stepCountMax: Int
  ) {
    (self.patterns, self.emitted) = (patterns, emitted)
    self.source = source
    self.variables = variables
    self.budget = budget
    self.stepCountMax = stepCountMax
  }

  func fault(_ reason: String) -> SearchFault {
    SearchFault(
      "script_exception", "runtime error", cause: .illegalArgument(reason),
      details: [.init("script", .string(source)), .init("lang", "painless")])
  }

  /// Counts a step, or more for what is large: a script neither runs nor grows without an end.
  mutating func take(sizeBytes: Int = 0) throws(SearchFault) {
    steps += 1 + sizeBytes / 256
    guard steps < stepCountMax else {
      throw fault(
        "The maximum number of statements that can be executed in a loop has been reached.")
    }
    try poll(taking: 64 + 2 * sizeBytes)
  }

  func poll(taking sizeBytes: Int) throws(SearchFault) {
    if let budget { try PlanRunner.poll(budget, taking: sizeBytes) }
  }

  func poll() throws(SearchFault) { try poll(taking: 0) }

  /// A value as a string. That of a collection may be far larger than the collection.
  func text(of value: ScriptValue) throws(SearchFault) -> String {
    value.isContainer ? try value.json(budget).javaText : value.text
  }

  /// The last value counts where nothing is returned.
  mutating func run(_ node: ScriptNode) throws(SearchFault) -> ScriptValue {
    try take()
    switch node {
    case .block(let statements):
      var last = ScriptValue.null
      for statement in statements {
        last = try run(statement)
        if leaving != .none { break }
      }
      return last
    case .declare(let name, let value):
      let value = try value.map { (node) throws(SearchFault) in try run(node) } ?? .null
      variables[name] = value
      return value
    case .condition(let condition, let yes, let no):
      if try run(condition).isTrue { return try run(yes) }
      return try no.map { (node) throws(SearchFault) in try run(node) } ?? .null
    case .loop(let start, let condition, let step, let body):
      if let start { _ = try run(start) }
      while try condition.map({ (node) throws(SearchFault) in try run(node).isTrue }) ?? true {
        let value = try run(body)
        if leaving == .answer { return value }
        if leaves() { break }
        if let step { _ = try run(step) }
      }
      return .null
    case .each(let name, let values, let body):
      for value in try elements(of: try run(values)) {
        variables[name] = value
        let answer = try run(body)
        if leaving == .answer { return answer }
        if leaves() { break }
      }
      return .null
    case .answer(let value):
      let value = try value.map { (node) throws(SearchFault) in try run(node) } ?? .null
      leaving = .answer
      return value
    case .leave(let isWhole):
      leaving = isWhole ? .loop : .round
      return .null
    default: return try evaluate(node)
    }
  }

  private mutating func leaves() -> Bool {
    defer { leaving = .none }
    return leaving == .loop
  }

  private func elements(of value: ScriptValue) throws(SearchFault) -> [ScriptValue] {
    switch value {
    case .list(let list):
      list.update()
      return list.values
    case .map(let map): return map.entries.map { .string($0.name) }
    default: throw fault("Cannot iterate over [\(value.text)]")
    }
  }

  private mutating func evaluate(_ node: ScriptNode) throws(SearchFault) -> ScriptValue {
    switch node {
    case .value(let value): return value
    case .variable(let name):
      if let value = variables[name] { return value }
      if Self.classes.contains(name) || ScriptDates.classes.contains(name) { return .string(name) }
      throw fault("cannot resolve symbol [\(name)]")
    case .list(let nodes):
      return .list(ScriptList(try nodes.map { (node) throws(SearchFault) in try run(node) }))
    case .map(let entries):
      let map = ScriptMap()
      for (key, value) in entries { map[try text(of: try run(key))] = try run(value) }
      return .map(map)
    case .member(let owner, let name, let isSafe):
      let owner = try run(owner)
      if isSafe, owner.isNull { return .null }
      return try member(name, of: owner)
    case .index(let owner, let index): return try element(of: try run(owner), try run(index))
    case .unary(let sign, let operand): return try unary(sign, try run(operand))
    case .binary(let sign, let left, let right): return try binary(sign, left, right)
    case .match(let subject, let pattern):
      return .bool(try pattern.hasMatch(in: Array(try run(subject).text.utf8), budget))
    case .choice(let condition, let yes, let no):
      return try run(condition).isTrue ? try run(yes) : try run(no)
    case .assign(let target, let sign, let value): return try assign(target, sign, value).new
    case .step(let target, let sign): return try assign(target, sign, .value(.int(1))).old
    case .cast(let type, let operand): return Self.cast(try run(operand), to: type)
    case .construct(let type, let argument):
      return try construct(type, try argument.map { (node) throws(SearchFault) in try run(node) })
    case .call(let owner, let name, let arguments):
      let values = try arguments.map { (node) throws(SearchFault) in try run(node) }
      guard let owner else { return try callFunction(name, values) }
      if let found = try extraction(owner, name, values) { return found }
      return try callMethod(name, on: owner, values)
    default: return try run(node)
    }
  }

  private static func cast(_ value: ScriptValue, to type: String) -> ScriptValue {
    guard let number = value.number else { return value }
    switch (type, value) {
    // A double would lose digits of a large integer.
    case ("long", .int): return value
    case ("long", _): return .int(Int64(clampedTo: number))
    case ("int", .int(let whole)): return .int(Int64(Int32(truncatingIfNeeded: whole)))
    case ("int", _): return .int(Int64(Int32(clamping: Int64(clampedTo: number))))
    case ("short", _): return .int(Int64(Int16(truncatingIfNeeded: Int64(clampedTo: number))))
    case ("byte", _): return .int(Int64(Int8(truncatingIfNeeded: Int64(clampedTo: number))))
    case ("double", _), ("float", _): return .double(number)
    default: return value
    }
  }

  private mutating func callFunction(_ name: String, _ values: [ScriptValue]) throws(SearchFault)
    -> ScriptValue
  {
    if name == "emit", let emitted {
      // Two numbers are a place on the earth.
      emitted.values +=
        values.count == 2 ? [.string("\(values[0].text),\(values[1].text)")] : values
      return .null
    }
    if let value = try vectorFunction(name, values) { return value }
    throw fault("Unknown call [\(name)] with [\(values.count)] arguments.")
  }

  private mutating func callMethod(_ name: String, on owner: ScriptNode, _ values: [ScriptValue])
    throws(SearchFault) -> ScriptValue
  {
    let target = try run(owner)
    let result: ScriptValue?
    // A class is known by its name in the script: a field may hold the string "Math".
    if case .variable(let type) = owner, variables[type] == nil {
      result = try callStatic(name, ofClass: type, values)
    } else if name == "equals", values.count == 1 {
      result = .bool(target == values[0])
    } else if name == "toString", values.isEmpty {
      result = .string(try text(of: target))
    } else {
      switch target {
      case .list(let list): result = try call(name, on: list, values)
      case .map(let map): result = try call(name, on: map, values)
      case .builder(let builder): result = try call(name, on: builder, values)
      case .date(let moment): result = ScriptDates.call(name, on: moment, values)
      case .string(let text):
        let plain = try values.map { (value) throws(SearchFault) -> ScriptValue in
          value.isContainer ? .string(try self.text(of: value)) : value
        }
        try take(sizeBytes: ScriptMethods.size(of: name, on: text, plain))
        // Parts of a string take more memory than the string.
        if ["split", "splitOnToken", "indexOf", "replace"].contains(name) {
          try poll(taking: 64 * text.utf8.count)
        }
        result = ScriptMethods.call(name, on: text, plain)
      default: result = nil
      }
    }
    guard let result else {
      let excerpt = try text(of: target).prefix(200)
      throw fault("dynamic method [\(name)/\(values.count)] not found on [\(excerpt)]")
    }
    return result
  }

  private mutating func callStatic(_ name: String, ofClass type: String, _ values: [ScriptValue])
    throws(SearchFault) -> ScriptValue?
  {
    guard type == "String" else { return ScriptMethods.call(name, ofClass: type, values) }
    if name == "valueOf", values.count == 1 { return .string(try text(of: values[0])) }
    guard name == "join", values.count == 2, case .string(let separator) = values[0],
      case .list(let list) = values[1]
    else { return nil }
    list.update()
    var parts: [String] = []
    for value in list.values {
      parts.append(try text(of: value))
      try take(sizeBytes: separator.utf8.count + parts[parts.count - 1].utf8.count)
    }
    try poll(taking: 2 * parts.reduce(0) { $0 + separator.utf8.count + $1.utf8.count })
    return .string(parts.joined(separator: separator))
  }

  private func member(_ name: String, of owner: ScriptValue) throws(SearchFault) -> ScriptValue {
    switch owner {
    case .map(let map): return map[name] ?? .null
    case .list(let list):
      list.update()
      switch name {
      case "length": return .int(Int64(list.values.count))
      case "empty": return .bool(list.values.isEmpty)
      case "value":
        guard let first = list.values.first else {
          throw fault(
            "A document doesn't have a value for a field! Use doc[<field>].size()==0 to "
              + "check if a document is missing a field!")
        }
        return first
      case "values": return owner
      default: throw fault("member [\(name)] not found")
      }
    case .date(let moment):
      guard let part = ScriptDates.part(name, of: moment) else {
        throw fault("member [\(name)] not found")
      }
      return part
    case .string(let type) where ScriptDates.classes.contains(type): return .string(name)
    case .string("Double") where name == "NaN": return .double(.nan)
    case .string("Double") where name == "MAX_VALUE": return .double(.greatestFiniteMagnitude)
    case .string("Long") where name == "MAX_VALUE": return .int(.max)
    case .string("Long") where name == "MIN_VALUE": return .int(.min)
    case .string("Integer") where name == "MAX_VALUE": return .int(Int64(Int32.max))
    case .string("Integer") where name == "MIN_VALUE": return .int(Int64(Int32.min))
    case .string("Math") where name == "PI": return .double(.pi)
    case .string("Math") where name == "E": return .double(2.718281828459045)
    case .null: throw fault("cannot access method/field [\(name)] from a null def reference")
    default: throw fault("member [\(name)] not found")
    }
  }

  private func element(of owner: ScriptValue, _ index: ScriptValue) throws(SearchFault)
    -> ScriptValue
  {
    switch (owner, index) {
    case (.map(let map), _): return map[try text(of: index)] ?? .null
    case (.list(let list), .int(let place)):
      guard list.values.indices.contains(Int(place)) else {
        throw fault("Index \(place) out of bounds for length \(list.values.count)")
      }
      return list.values[Int(place)]
    default: throw fault("Attempting to address a non-array-like type")
    }
  }

  /// The target's owner and index are evaluated once, and before the value.
  private mutating func assign(_ target: ScriptNode, _ sign: String, _ value: ScriptNode)
    throws(SearchFault) -> (old: ScriptValue, new: ScriptValue)
  {
    let (owner, index): (ScriptValue, ScriptValue)
    switch target {
    case .variable(let name):
      let old = sign.isEmpty ? .null : try run(target)
      let new = sign.isEmpty ? try run(value) : try arithmetic(sign, old, try run(value))
      variables[name] = new
      return (old, new)
    case .member(let node, let name, _): (owner, index) = (try run(node), .string(name))
    case .index(let node, let position): (owner, index) = (try run(node), try run(position))
    default: throw fault("invalid assignment")
    }
    let old = sign.isEmpty ? .null : try element(of: owner, index)
    let new = sign.isEmpty ? try run(value) : try arithmetic(sign, old, try run(value))
    switch (owner, index) {
    case (.map(let map), _): map[try key(index, in: map)] = new
    case (.list(let list), .int(let place)) where list.kind == .list:
      guard list.values.indices.contains(Int(place)) else { throw fault("index out of bounds") }
      list.values[Int(place)] = new
    default: throw fault("cannot set [\(try text(of: index))]")
    }
    return (old, new)
  }

  private func unary(_ sign: String, _ value: ScriptValue) throws(SearchFault) -> ScriptValue {
    switch (sign, value) {
    case ("!", .bool(let flag)): return .bool(!flag)
    case ("-", .int(let number)): return .int(0 &- number)
    case ("-", .double(let number)): return .double(-number)
    case ("+", _): return value
    default: throw fault("Cannot apply [\(sign)] operation to [\(value.text)]")
    }
  }

  private mutating func binary(_ sign: String, _ left: ScriptNode, _ right: ScriptNode)
    throws(SearchFault) -> ScriptValue
  {
    let first = try run(left)
    switch sign {
    case "&&": return .bool(first.isTrue ? try run(right).isTrue : false)
    case "||": return .bool(first.isTrue ? true : try run(right).isTrue)
    case "?:": return first.isNull ? try run(right) : first
    default: break
    }
    let second = try run(right)
    switch sign {
    case "==", "===": return .bool(first == second)
    case "!=", "!==": return .bool(!(first == second))
    case "<", ">", "<=", ">=":
      if case .int(let a) = first, case .int(let b) = second {
        return .bool(sign == "<" ? a < b : sign == ">" ? a > b : sign == "<=" ? a <= b : a >= b)
      }
      guard let a = first.number, let b = second.number else {
        throw fault("Cannot apply [\(sign)] operation to [\(first.text)] and [\(second.text)]")
      }
      return .bool(sign == "<" ? a < b : sign == ">" ? a > b : sign == "<=" ? a <= b : a >= b)
    default: return try arithmetic(sign, first, second)
    }
  }

  private mutating func arithmetic(_ sign: String, _ a: ScriptValue, _ b: ScriptValue)
    throws(SearchFault) -> ScriptValue
  {
    if sign == "+", a.isString || b.isString {
      let (first, second) = (try text(of: a), try text(of: b))
      try take(sizeBytes: first.utf8.count + second.utf8.count)
      return .string(first + second)
    }
    if case .int(let x) = a, case .int(let y) = b {
      switch sign {
      case "+": return .int(x &+ y)
      case "-": return .int(x &- y)
      case "*": return .int(x &* y)
      default:
        guard y != 0 else { throw fault("/ by zero") }
        return .int(
          sign == "/"
            ? x.dividedReportingOverflow(by: y).partialValue
            : x.remainderReportingOverflow(dividingBy: y).partialValue)
      }
    }
    guard let x = a.number, let y = b.number else {
      throw fault("Cannot apply [\(sign)] operation to [\(a.text)] and [\(b.text)]")
    }
    switch sign {
    case "+": return .double(x + y)
    case "-": return .double(x - y)
    case "*": return .double(x * y)
    case "/": return .double(x / y)
    default: return .double(x.truncatingRemainder(dividingBy: y))
    }
  }
}
