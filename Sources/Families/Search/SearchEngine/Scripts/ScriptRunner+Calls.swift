import EngineAPI
import Geo

/// Calls of functions, lambdas and methods, and exceptions.
extension ScriptRunner {
  /// The exceptions that the interpreter throws.
  enum Failure: String {
    case illegalArgument = "illegal_argument_exception", nullPointer = "null_pointer_exception"
    case classCast = "class_cast_exception", arithmetic = "arithmetic_exception"
    case numberFormat = "number_format_exception", dateTimeParse = "date_time_parse_exception"
    case indexOutOfBounds = "index_out_of_bounds_exception"
    case noSuchElement = "no_such_element_exception", illegalState = "illegal_state_exception"
    case concurrentModification = "concurrent_modification_exception"
    /// A limit of the interpreter, which a script cannot catch.
    case limit = "painless_error"
  }

  /// Converts `NumberFormatException` to `number_format_exception`.
  static func errorType(of className: String) -> String {
    className.enumerated().map {
      $1.isUppercase && $0 > 0 ? "_" + $1.lowercased() : $1.lowercased()
    }
    .joined()
  }

  mutating func runTryCatch(
    _ body: ScriptNode, _ handlers: [(type: String, name: String, body: ScriptNode)]
  ) throws(SearchError) -> ScriptValue {
    do throws(SearchError) { return try run(body) } catch {
      guard error.type == "script_exception", error.engineError == nil, let cause = error.cause,
        cause.type != Failure.limit.rawValue
      else { throw error }
      let parent: String? = [
        Failure.numberFormat.rawValue: Failure.illegalArgument.rawValue,
        Failure.dateTimeParse.rawValue: "date_time_exception",
      ][cause.type]
      let types = [cause.type, parent, "runtime_exception", "exception"]
      guard let handler = handlers.first(where: { types.contains(Self.errorType(of: $0.type)) })
      else { throw error }
      variables[handler.name] = .object(.exception(type: cause.type, message: cause.reason))
      return try run(handler.body)
    }
  }

  mutating func callFunction(_ name: String, _ values: [ScriptValue]) throws(SearchError)
    -> ScriptValue
  {
    if let function = functions["\(name)/\(values.count)"] {
      // A function sees only its parameters.
      let outer = variables
      variables = [:]
      defer { variables = outer }
      return try call(function, values)
    }
    if name == "emit", let emitted {
      // Two numbers form a geo point.
      emitted.values +=
        values.count == 2 ? [.string("\(values[0].text),\(values[1].text)")] : values.map(\.plain)
      return .null
    }
    let numbers = values.compactMap(\.number)
    if name == "saturation" && numbers.count == 2 || name == "sigmoid" && numbers.count == 3 {
      let powers = numbers.map { Math.pow($0, name == "sigmoid" ? numbers[2] : 1) }
      return .double(powers[0] / (powers[0] + powers[1]))
    }
    if let value = try vectorFunction(name, values) { return value }
    throw runtimeError("Unknown call [\(name)] with [\(values.count)] arguments.")
  }

  private mutating func call(_ function: ScriptFunction, _ arguments: [ScriptValue])
    throws(SearchError) -> ScriptValue
  {
    guard function.parameters.count == arguments.count else {
      throw runtimeError(
        "Incorrect number of parameters for a lambda: expected [\(arguments.count)]")
    }
    let hidden = function.parameters.map { variables[$0.name] }
    for ((name, type), value) in zip(function.parameters, arguments) {
      variables[name] = try converted(value, to: type)
    }
    defer {
      for (parameter, value) in zip(function.parameters, hidden) {
        variables[parameter.name] = value
      }
      controlFlow = .none
    }
    let result = try run(function.body)
    return try converted(result, to: function.resultType)
  }

  /// Calls a lambda, a method reference or a comparator.
  mutating func invoke(_ function: ScriptValue, _ arguments: ScriptValue...) throws(SearchError)
    -> ScriptValue
  {
    try charge()
    switch function {
    case .object(.lambda(let lambda)): return try call(lambda, arguments)
    case .object(.reference("this", let name)): return try callFunction(name, arguments)
    case .object(.reference(let type, "new")) where Self.constructible.contains(type):
      return try construct(type, arguments.first)
    case .object(.reference(let type, let name)):
      if let result = try callStatic(name, ofClass: type, arguments) { return result }
      return try callMethod(name, on: arguments.first ?? .null, Array(arguments.dropFirst()))
    case .object(.comparator(let keys)) where arguments.count == 2:
      for (key, isDescending) in keys {
        var values = arguments
        if let key {
          for index in 0..<2 { values[index] = try invoke(.object(key), values[index]) }
        }
        let order = try compare(values[0], values[1], by: .null)
        if order != 0 { return .int(Int64(isDescending ? -order : order)) }
      }
      return .int(0)
    default: throw runtimeError("expected a lambda or a method reference", .classCast)
    }
  }

  /// - Parameter comparator: `null` for the natural order.
  mutating func compare(_ a: ScriptValue, _ b: ScriptValue, by comparator: ScriptValue)
    throws(SearchError) -> Int
  {
    try poll()
    let order =
      comparator.isNull
      ? ScriptValue.compare(a, b)
      : try invoke(comparator, a, b).number.map { $0 < 0 ? -1 : $0 > 0 ? 1 : 0 }
    guard let order else { throw runtimeError("the values cannot be compared", .classCast) }
    return order
  }

  mutating func callMethod(_ name: String, on target: ScriptValue, _ values: [ScriptValue])
    throws(SearchError) -> ScriptValue
  {
    guard !target.isNull else {
      throw runtimeError(
        "cannot access method/field [\(name)] from a null def reference", .nullPointer)
    }
    if name == "equals", values.count == 1 { return .bool(target.equals(values[0])) }
    if name == "toString", values.isEmpty { return .string(try text(of: target)) }
    if name == "compareTo", values.count == 1 {
      return .int(Int64(try compare(target, values[0], by: .null)))
    }
    var result: ScriptValue?
    switch target {
    case .list(let list): result = try call(name, on: list, values)
    case .map(let map): result = try call(name, on: map, values)
    case .builder(let builder): result = try call(name, on: builder, values)
    case .string, .char: result = try call(name, onText: target.text, values)
    case .object(let object): result = try call(name, on: object, values)
    case .date: result = target.time?.call(name, values)
    default:
      if name.hasSuffix("Value"), values.isEmpty {
        result = target.cast(to: String(name.dropLast(5)))
      }
    }
    if let result { return result }
    let excerpt = try text(of: target).prefix(200)
    throw runtimeError("dynamic method [\(name)/\(values.count)] not found on [\(excerpt)]")
  }

  private mutating func call(_ name: String, on object: ScriptObject, _ values: [ScriptValue])
    throws(SearchError) -> ScriptValue?
  {
    switch (object, name, values.count) {
    case (.time(let time), _, _): return time.call(name, values)
    case (.matcher(let matcher), _, _): return try call(name, on: matcher, values)
    case (.exception(_, let message), "getMessage", 0): return message.map { .string($0) } ?? .null
    case (.point(let latitude, _), "getLat", 0): return .double(latitude)
    case (.point(_, let longitude), "getLon", 0): return .double(longitude)
    case (.duration(let milliseconds), _, 0):
      let unit =
        name == "getSeconds"
        ? "SECONDS" : name.hasPrefix("to") ? name.dropFirst(2).uppercased() : ""
      return ScriptTime.milliseconds[unit].map { .long(milliseconds / $0) }
    case (.comparator(let keys), "reversed", 0):
      return .object(.comparator(keys.map { ($0.key, !$0.isDescending) }))
    case (.comparator(let keys), "thenComparing", 1) where keys.count < 64:
      if case .object(.comparator(let more)) = values[0] {
        return .object(.comparator(keys + more))
      }
      return values[0].function.map { .object(.comparator(keys + [($0, false)])) }
    case (.pattern(let source, let flags), _, 1):
      return try call(name, source, flags, on: values[0])
    default: return nil
    }
  }

  mutating func callStatic(_ name: String, ofClass type: String, _ values: [ScriptValue])
    throws(SearchError) -> ScriptValue?
  {
    let first = values.first ?? .null
    switch (type, name, values.count) {
    case ("String", "valueOf", 1), ("Objects", "toString", 1): return .string(try text(of: first))
    case ("String", "join", 2): return try joined(elements(values[1], name), [first.text])
    case ("String", "format", 2): return try formatted(first.text, elements(values[1], name))
    case ("Objects", "equals", 2): return .bool(first.equals(values[1]))
    case ("Objects", "isNull", 1), ("Objects", "nonNull", 1):
      return .bool(first.isNull == (name == "isNull"))
    case ("Arrays", "asList", 1):
      guard case .list(let array) = first else { return nil }
      array.update()
      try charge(sizeBytes: array.values.count * MemoryLayout<ScriptValue>.stride)
      return .list(ScriptList(array.values.indices, of: array))
    case ("Collections", _, _): return try collections(name, values)
    case ("Comparator", "naturalOrder", 0), ("Comparator", "reverseOrder", 0):
      return .object(.comparator([(nil, name == "reverseOrder")]))
    case ("Comparator", _, 1) where name.hasPrefix("comparing"):
      return first.function.map { .object(.comparator([($0, false)])) }
    case ("Map", "comparingByKey", 0), ("Map", "comparingByValue", 0):
      return .object(
        .comparator([(.reference(type: type, name: "get" + name.dropFirst(11)), false)]))
    case ("Collectors", "joining", _) where [0, 1, 3].contains(values.count):
      return .object(.collector(name, values.map(\.text), []))
    case ("Collectors", "toList", 0), ("Collectors", "toSet", 0), ("Collectors", "groupingBy", 1),
      ("Collectors", "toMap", 2):
      let functions = values.compactMap(\.function)
      return functions.count == values.count ? .object(.collector(name, [], functions)) : nil
    default:
      if name.hasPrefix("parse") { _ = try checked(first, as: "String") }
      if let result = ScriptMethods.call(name, ofClass: type, values.map(\.plainNumber)) {
        return result
      }
      guard name.hasPrefix("parse") || name == "valueOf", values.count == 1, first.isString else {
        return nil
      }
      if ScriptTime.classes.contains(type) {
        throw runtimeError("Text '\(first.text)' could not be parsed", .dateTimeParse)
      }
      throw runtimeError("For input string: \"\(first.text)\"", .numberFormat)
    }
  }

  /// Reads a field, or calls the getter that the field name abbreviates.
  mutating func member(_ name: String, of owner: ScriptValue) throws(SearchError) -> ScriptValue {
    switch (owner, name) {
    case (.map(let map), _): return try value(of: name, in: map)
    case (.list, "length"): return try callMethod("size", on: owner, [])
    case (_, "empty"), (_, "present"):
      return try callMethod(name == "empty" ? "isEmpty" : "isPresent", on: owner, [])
    case (.null, _): return try callMethod(name, on: owner, [])
    default:
      return try callMethod("get" + name.prefix(1).uppercased() + name.dropFirst(), on: owner, [])
    }
  }

  /// A static field. The constants of enums, such as `ChronoUnit.DAYS`, are their names.
  func constant(_ name: String, ofClass type: String) throws(SearchError) -> ScriptValue {
    if ScriptTime.classes.contains(type) { return .string(name) }
    switch (type, name) {
    case ("Double", "NaN"): return .double(.nan)
    case ("Double", "MAX_VALUE"): return .double(.greatestFiniteMagnitude)
    case ("Double", "MIN_VALUE"): return .double(.leastNonzeroMagnitude)
    case ("Double", "POSITIVE_INFINITY"): return .double(.infinity)
    case ("Double", "NEGATIVE_INFINITY"): return .double(-.infinity)
    case ("Float", "MAX_VALUE"): return .float(.greatestFiniteMagnitude)
    case ("Long", "MAX_VALUE"): return .long(.max)
    case ("Long", "MIN_VALUE"): return .long(.min)
    case ("Integer", "MAX_VALUE"): return .int(Int64(Int32.max))
    case ("Integer", "MIN_VALUE"): return .int(Int64(Int32.min))
    case ("Boolean", "TRUE"), ("Boolean", "FALSE"): return .bool(name == "TRUE")
    case ("Math", "PI"): return .double(.pi)
    case ("Math", "E"): return .double(2.718281828459045)
    default: throw runtimeError("cannot resolve symbol [\(type).\(name)]")
    }
  }

  /// The methods of `doc['field']`.
  func call(_ name: String, onValues list: ScriptList, _ values: [ScriptValue]) throws(SearchError)
    -> ScriptValue?
  {
    if name == "getValues", values.isEmpty { return .list(list) }
    guard ["getValue", "getLat", "getLon", "arcDistance", "planeDistance"].contains(name) else {
      return nil
    }
    guard let first = list.values.first else {
      throw runtimeError(
        "A document doesn't have a value for a field! Use doc[<field>].size()==0 to check if a "
          + "document is missing a field!", .illegalState)
    }
    if name == "getValue" { return values.isEmpty ? first : nil }
    guard case .object(.point(let latitude, let longitude)) = first else { return nil }
    if name.hasPrefix("get") {
      return values.isEmpty ? .double(name == "getLat" ? latitude : longitude) : nil
    }
    let numbers = values.compactMap(\.number)
    guard numbers.count == 2 else { return nil }
    let point = GeoPoint(longitude: longitude, latitude: latitude)
    let other = GeoPoint(longitude: numbers[1], latitude: numbers[0])
    return .double(
      name == "arcDistance" ? point.distance(to: other) : point.planeDistance(to: other))
  }
}

extension ScriptValue {
  fileprivate var function: ScriptObject? {
    switch self {
    case .object(.lambda(let lambda)): .lambda(lambda)
    case .object(.reference(let type, let name)): .reference(type: type, name: name)
    default: nil
    }
  }

  /// The value as a method argument, where a long is treated as an int and a char as a string.
  var plainNumber: ScriptValue {
    if case .char = self { plain } else { integer.map { .int($0) } ?? self }
  }
}
