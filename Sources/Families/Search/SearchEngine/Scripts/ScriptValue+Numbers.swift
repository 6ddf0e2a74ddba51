import EngineAPI

/// Java's numeric conversions and types.
extension ScriptValue {
  var integer: Int64? {
    switch self {
    case .int(let value), .long(let value): value
    case .char(let scalar): Int64(scalar.value)
    default: nil
    }
  }

  var isLong: Bool {
    switch self {
    case .int(let value): Int32(exactly: value) == nil
    case .long: true
    default: false
    }
  }

  var isFloat: Bool { if case .float = self { true } else { false } }

  /// Whether Java computes with two numbers as `float`s.
  static func areFloats(_ a: ScriptValue, _ b: ScriptValue) -> Bool {
    a.isFloat && (b.isFloat || b.integer != nil) || b.isFloat && a.integer != nil
  }

  /// Two numbers in the precision that Java computes with; nil unless both are numbers.
  static func promoted(_ a: ScriptValue, _ b: ScriptValue) -> (Double, Double)? {
    let (a, b) = areFloats(a, b) ? (a.cast(to: "float"), b.cast(to: "float")) : (a, b)
    guard let x = a.number, let y = b.number else { return nil }
    return (x, y)
  }

  /// **Source:** `hashCode` of Java's strings, numbers and booleans, and `HashMap.hash`.
  /// **Differs:** lists, maps and dates all share the first bucket.
  func bucket(among count: Int) -> Int {
    func folded(_ bits: UInt64) -> UInt32 { UInt32(truncatingIfNeeded: bits ^ bits >> 32) }
    let hash: UInt32 =
      switch self {
      case .string, .char: text.utf16.reduce(0) { $0 &* 31 &+ UInt32($1) }
      case .int(let number), .long(let number):
        isLong ? folded(UInt64(bitPattern: number)) : UInt32(truncatingIfNeeded: number)
      case .float(let number): number.bitPattern
      case .double(let number): folded(number.bitPattern)
      case .bool(let flag): flag ? 1231 : 1237
      default: 0
      }
    return Int(hash ^ hash >> 16) & (count - 1)
  }

  /// The value without the distinctions that only matter inside a script.
  var plain: ScriptValue {
    switch self {
    case .long(let value): .int(value)
    case .float(let value): .double(Double(value))
    case .char: .string(text)
    case .object(.time(let time)) where time.kind == .zoned || time.kind == .instant:
      .date(time.instant)
    default: self
    }
  }

  func cast(to type: String) -> ScriptValue {
    switch (self, type) {
    case (.char, "char"): return self
    case (.char, "String"): return .string(text)
    case (.int(let code), "char"), (.long(let code), "char"):
      return .char(Unicode.Scalar(UInt16(truncatingIfNeeded: code)) ?? "\u{FFFD}")
    case (.string(let text), "char"), (.string(let text), "int"):
      guard text.utf16.count == 1, let scalar = text.unicodeScalars.first else { return self }
      return ScriptValue.char(scalar).cast(to: type)
    default: break
    }
    guard let number else { return self }
    // A double saturates, and a wider integer wraps.
    let whole = integer ?? Int64(Int32(clamping: Int64(clampedTo: number)))
    switch type {
    case "long": return .long(integer ?? Int64(clampedTo: number))
    case "int": return .int(Int64(Int32(truncatingIfNeeded: whole)))
    case "char": return ScriptValue.int(whole).cast(to: type)
    case "short": return .int(Int64(Int16(truncatingIfNeeded: whole)))
    case "byte": return .int(Int64(Int8(truncatingIfNeeded: whole)))
    case "float": return .float(integer.map { Float($0) } ?? Float(number))
    case "double": return .double(number)
    default: return self
    }
  }

  /// The names of the value's class, superclasses and interfaces, except `Object`.
  var classes: [String] {
    switch self {
    case .null: []
    case .bool: ["Boolean", "boolean"]
    case .int, .long: isLong ? ["Long", "long", "Number"] : ["Integer", "int", "Number"]
    case .float: ["Float", "float", "Number"]
    case .double: ["Double", "double", "Number"]
    case .large: ["Number"]
    case .string: ["String", "CharSequence"]
    case .char: ["Character", "char"]
    case .builder: ["StringBuilder", "CharSequence"]
    case .date: ["ZonedDateTime"]
    case .map(let map): [map.isSorted ? "TreeMap" : "HashMap", "Map"]
    case .object(.time(let time)): [time.kind.rawValue]
    case .object: []
    case .list(let list):
      switch list.kind {
      case .list where list.elementType != nil: Self.classes(ofArrayOf: list.elementType ?? "def")
      case .list: ["ArrayList", "List", "Collection", "Iterable"]
      case .treeSet: ["TreeSet", "SortedSet", "Set", "Collection", "Iterable"]
      case .hashSet, .linkedSet: ["HashSet", "Set", "Collection", "Iterable"]
      case .keys, .entries: ["Set", "Collection", "Iterable"]
      case .values: ["Collection", "Iterable"]
      default: []
      }
    }
  }

  private static func classes(ofArrayOf type: String) -> [String] {
    var names = [type]
    if type == "def" || type.first?.isUppercase == true { names += ["Object", "def"] }
    if type == "String" { names.append("CharSequence") }
    if ["Byte", "Short", "Integer", "Long", "Float", "Double"].contains(type) {
      names.append("Number")
    }
    return names.map { $0 + "[]" }
  }

  /// Java's natural order; nil for values that have none in common.
  static func compare(_ a: ScriptValue, _ b: ScriptValue) -> Int? {
    func sign<Value: Comparable>(_ x: Value, _ y: Value) -> Int { x < y ? -1 : y < x ? 1 : 0 }
    if let x = a.integer, let y = b.integer { return sign(x, y) }
    if let x = a.time, let y = b.time {
      return x.instant < y.instant ? -1 : y.instant < x.instant ? 1 : 0
    }
    if case .string(let x) = a, case .string(let y) = b {
      return zip(x.utf16, y.utf16).first { $0 != $1 }.map { Int($0) - Int($1) }
        ?? x.utf16.count - y.utf16.count
    }
    guard let x = a.number, let y = b.number else { return nil }
    // NaN is the greatest number, and -0.0 is less than 0.0.
    if x.isNaN || y.isNaN { return sign(x.isNaN ? 1 : 0, y.isNaN ? 1 : 0) }
    return x == y ? sign(y.sign.rawValue, x.sign.rawValue) : sign(x, y)
  }
}

/// Operators.
extension ScriptRunner {
  func unary(_ sign: String, _ value: ScriptValue) throws(SearchError) -> ScriptValue {
    if sign == "-" || sign == "~", let number = value.integer {
      return .integer(sign == "-" ? 0 &- number : ~number, isLong: value.isLong)
    }
    switch (sign, value) {
    case ("!", .bool(let flag)): return .bool(!flag)
    case ("-", .float(let number)): return .float(-number)
    case ("-", .double(let number)): return .double(-number)
    case ("+", _): return value
    default: throw runtimeError("Cannot apply [\(sign)] operation to [\(value.text)]", .classCast)
    }
  }

  private func inapplicable(_ sign: String, _ a: ScriptValue, _ b: ScriptValue) -> SearchError {
    runtimeError(
      "Cannot apply [\(sign)] operation to [\(a.text.prefix(200))] and [\(b.text.prefix(200))]",
      a.isNull || b.isNull ? .nullPointer : .classCast)
  }

  mutating func binary(_ sign: String, _ left: ScriptNode, _ right: ScriptNode)
    throws(SearchError) -> ScriptValue
  {
    let first = try run(left)
    switch sign {
    case "&&": return .bool(try truth(first) ? try truth(run(right)) : false)
    case "||": return .bool(try truth(first) ? true : try truth(run(right)))
    case "?:": return first.isNull ? try run(right) : first
    default: break
    }
    let second = try run(right)
    try checkOperands(first, second)
    switch sign {
    case "===", "!==": return .bool(first.isIdentical(to: second) == (sign == "==="))
    case "==": return .bool(first == second)
    case "!=": return .bool(!(first == second))
    case "<", ">", "<=", ">=":
      if let a = first.integer, let b = second.integer {
        return .bool(sign == "<" ? a < b : sign == ">" ? a > b : sign == "<=" ? a <= b : a >= b)
      }
      guard let (a, b) = ScriptValue.promoted(first, second) else {
        throw inapplicable(sign, first, second)
      }
      return .bool(sign == "<" ? a < b : sign == ">" ? a > b : sign == "<=" ? a <= b : a >= b)
    default: return try arithmetic(sign, first, second)
    }
  }

  func truth(_ value: ScriptValue) throws(SearchError) -> Bool {
    if case .bool(let flag) = value { return flag }
    guard let number = value.number else {
      throw runtimeError(
        "cannot cast [\(value.text.prefix(200))] to boolean",
        value.isNull ? .nullPointer : .classCast)
    }
    if isPainless { _ = try checked(value, as: "boolean") }
    return number != 0
  }

  mutating func arithmetic(_ sign: String, _ a: ScriptValue, _ b: ScriptValue)
    throws(SearchError) -> ScriptValue
  {
    if sign == "+", a.isString || b.isString {
      let (first, second) = (try text(of: a), try text(of: b))
      try charge(sizeBytes: first.utf8.count + second.utf8.count)
      return .string(first + second)
    }
    if let x = a.integer, let y = b.integer {
      let isShift = sign.hasPrefix("<") || sign.hasPrefix(">")
      let isLong = a.isLong || b.isLong && !isShift
      return .integer(try integers(sign, x, y, isLong: isLong), isLong: isLong)
    }
    if case .bool(let x) = a, case .bool(let y) = b, ["&", "|", "^"].contains(sign) {
      return .bool(sign == "&" ? x && y : sign == "|" ? x || y : x != y)
    }
    guard let (x, y) = ScriptValue.promoted(a, b) else { throw inapplicable(sign, a, b) }
    let result: Double
    switch sign {
    case "+": result = x + y
    case "-": result = x - y
    case "*": result = x * y
    case "/": result = x / y
    case "%": result = x.truncatingRemainder(dividingBy: y)
    default: throw inapplicable(sign, a, b)
    }
    // A double has enough digits that rounding twice gives the result of float arithmetic.
    return ScriptValue.areFloats(a, b) ? .float(Float(result)) : .double(result)
  }

  private func integers(_ sign: String, _ x: Int64, _ y: Int64, isLong: Bool) throws(SearchError)
    -> Int64
  {
    let distance = y & (isLong ? 63 : 31)
    switch sign {
    case "+": return x &+ y
    case "-": return x &- y
    case "*": return x &* y
    case "&": return x & y
    case "|": return x | y
    case "^": return x ^ y
    case "<<": return x << distance
    case ">>": return x >> distance
    case ">>>":
      return Int64(bitPattern: UInt64(bitPattern: isLong ? x : x & 0xFFFF_FFFF) >> UInt64(distance))
    default:
      guard y != 0 else { throw runtimeError("/ by zero", .arithmetic) }
      return sign == "/"
        ? x.dividedReportingOverflow(by: y).partialValue
        : x.remainderReportingOverflow(dividingBy: y).partialValue
    }
  }
}

extension ScriptValue {
  /// The result of integer arithmetic, which wraps at 32 bits unless an operand is a long.
  fileprivate static func integer(_ value: Int64, isLong: Bool) -> ScriptValue {
    isLong ? .long(value) : .int(Int64(Int32(truncatingIfNeeded: value)))
  }
}
