/// Formats values for `print` and `console.log`.
///
///     { name: 'Ann', tags: [ 'a', 'b' ] }
///
/// **Source:** Node.js, `util.inspect` with `compact: 3`, `breakLength: 80`.
/// **Differs:** nothing is elided in the first 100 nesting levels, and long arrays are not laid out
/// as a grid.
public struct Inspector {
  private static let breakColumns = 80
  private static let levelsOnOneLineMax = 3
  private static let levelsMax = 100

  private let realm: Realm
  private var open: [ScriptObject] = []
  private var circular: [ScriptObject] = []
  private var sizeBytes = 0

  public init(_ realm: Realm) { self.realm = realm }

  private struct Piece {
    var text: String
    /// The nesting depth of the last object inside this value.
    var depth = 0
  }

  /// - Parameter isTop: if true, a string is printed without quotes.
  public mutating func text(of value: ScriptValue, isTop: Bool = false) throws(ScriptError)
    -> String
  {
    if isTop, let text = value.string { return text }
    return try piece(value, indentation: 0).text
  }

  /// Quotes a string, choosing a quote character that needs no escaping if possible.
  static func quoted(_ text: String) -> String {
    let mark: Character =
      !text.contains("'") ? "'" : !text.contains("\"") ? "\"" : !text.contains("`") ? "`" : "'"
    var result = String(mark)
    for character in text {
      switch character {
      case "\n": result += "\\n"
      case "\t": result += "\\t"
      case "\r", "\r\n": result += character == "\r" ? "\\r" : "\\r\\n"
      case mark, "\\": result += "\\\(character)"
      default: result.append(character)
      }
    }
    return result + String(mark)
  }

  /// Accounts for output size. A shared value is written once per reference, so output can grow
  /// quickly.
  private mutating func count(bytes: Int) throws(ScriptError) {
    try realm.checkGrowth(from: sizeBytes, by: bytes)
    sizeBytes += bytes
  }

  private mutating func piece(_ value: ScriptValue, indentation: Int) throws(ScriptError) -> Piece {
    try count(bytes: 16 + indentation + (value.string?.utf8.count ?? 0))
    switch value {
    case .string(let text): return Piece(text: Self.quoted(text))
    case .sharedString(let shared): return Piece(text: Self.quoted(shared.text))
    case .bigInteger(let number): return Piece(text: "\(number.text)n")
    case .symbol(let symbol): return Piece(text: "Symbol(\(symbol.name))")
    case .number(let number) where number == 0 && number.sign == .minus: return Piece(text: "-0")
    case .object(let object): return try piece(object, indentation: indentation)
    default: return Piece(text: try realm.text(of: value))
    }
  }

  private mutating func piece(_ object: ScriptObject, indentation: Int) throws(ScriptError) -> Piece
  {
    try realm.checkDepth()
    if open.contains(where: { $0 === object }) {
      circular.append(object)
      return Piece(text: "[Circular *1]")
    }
    if let text = try scalar(object) { return Piece(text: text) }
    guard open.count < Self.levelsMax else {
      return Piece(text: object.isArray ? "[Array]" : "[Object]")
    }
    try realm.charge(bytes: 64)
    open.append(object)
    defer { open.removeLast() }
    var parts: [Piece] = []
    var (start, end) = ("{", "}")
    var name = prefix(of: object)
    switch object.content {
    case .array:
      (start, end) = ("[", "]")
      parts = try elements(object, indentation: indentation + 2)
    case .map(let table), .set(let table):
      let isMap = if case .map = object.content { true } else { false }
      name = "\(isMap ? "Map" : "Set")(\(table.count)) "
      var index = 0
      while let entry = table.entry(from: &index) {
        var part = try piece(entry.key, indentation: indentation + 2)
        if isMap {
          let value = try piece(entry.value, indentation: indentation + 2)
          part = Piece(text: "\(part.text) => \(value.text)", depth: value.depth)
        }
        parts.append(part)
      }
    case .host:
      guard let array = object.content.typedArray else { break }
      (name, start, end) = ("\(realm.className(of: object))(\(array.count)) ", "[", "]")
      let values = try realm.array(try realm.values(of: .object(object)))
      parts = try elements(values, indentation: indentation + 2)
    case .error:
      name = try realm.errorText(of: object) + " "
    default: break
    }
    parts += try properties(object, indentation: indentation + 2)
    if parts.isEmpty, case .error = object.content { return Piece(text: String(name.dropLast())) }
    let joined = join(parts, name + start, end, indentation: indentation)
    guard circular.contains(where: { $0 === object }) else { return joined }
    return Piece(text: "<ref *1> \(joined.text)", depth: joined.depth)
  }

  /// The class name to print before an object; empty for plain objects and arrays.
  private func prefix(of object: ScriptObject) -> String {
    guard object.prototype != nil else { return "[Object: null prototype] " }
    let name = realm.className(of: object)
    return name == "Object" || name == "Array" ? "" : "\(name) "
  }

  private mutating func elements(_ object: ScriptObject, indentation: Int) throws(ScriptError)
    -> [Piece]
  {
    var parts: [Piece] = []
    var holeCount = 0
    func addHoles() {
      guard holeCount > 0 else { return }
      parts.append(Piece(text: "<\(holeCount) empty item\(holeCount == 1 ? "" : "s")>"))
      holeCount = 0
    }
    for element in object.elements {
      if case .absent = element {
        holeCount += 1
        continue
      }
      addHoles()
      parts.append(try piece(element, indentation: indentation))
    }
    addHoles()
    return parts
  }

  private mutating func properties(_ object: ScriptObject, indentation: Int) throws(ScriptError)
    -> [Piece]
  {
    var parts: [Piece] = []
    for index in object.slots(where: { !$0.contains(.isNonEnumerable) }) {
      let name =
        switch object.keys.keys[index] {
        case .name(let name): Self.isIdentifier(name) ? name : Self.quoted(name)
        case .symbol(let symbol): "[Symbol(\(symbol.name))]"
        }
      var value = Piece(text: "")
      if object.keys.flags[index].contains(.isAccessor) {
        value.text = "[Getter/Setter]"
        if case .object(let pair) = object.values[index],
          case .accessor(let accessor) = pair.content
        {
          if accessor.setter == nil { value.text = "[Getter]" }
          if accessor.getter == nil { value.text = "[Setter]" }
        }
      } else {
        value = try piece(object.values[index], indentation: indentation)
      }
      parts.append(Piece(text: "\(name): \(value.text)", depth: value.depth))
    }
    return parts
  }

  static func isIdentifier(_ name: String) -> Bool {
    guard let first = name.utf8.first, ScriptLexer.isNameStart(first) else { return false }
    return name.utf8.allSatisfy(ScriptLexer.isNamePart) && name.utf8.allSatisfy { $0 < 0x80 }
  }

  private func join(_ parts: [Piece], _ start: String, _ end: String, indentation: Int) -> Piece {
    if parts.isEmpty { return Piece(text: start + end) }
    let depth = parts.last { $0.depth > 0 }?.depth ?? 0
    let columns = parts.reduce(0) { $0 + $1.text.count }
    let hasLines = parts.contains { $0.text.utf8.contains(0x0A) }
    let used = columns + 2 * parts.count + indentation + start.count + 10
    let texts = parts.map(\.text)
    if depth < Self.levelsOnOneLineMax, !hasLines, used <= Self.breakColumns {
      return Piece(text: "\(start) \(texts.joined(separator: ", ")) \(end)", depth: depth + 1)
    }
    let blanks = String(repeating: " ", count: indentation)
    let body = texts.joined(separator: ",\n\(blanks)  ")
    return Piece(text: "\(start)\n\(blanks)  \(body)\n\(blanks)\(end)", depth: depth + 1)
  }

  /// Formats objects that print without their properties, such as dates; nil for other objects.
  private func scalar(_ object: ScriptObject) throws(ScriptError) -> String? {
    switch object.content {
    case .host(let host): return try host.inspected(in: realm)
    case .date(let time):
      if time.isNaN { return "Invalid Date" }
      return realm.showsDatesAsCalls ? "ISODate('\(DateText.iso(time))')" : DateText.iso(time)
    case .regularExpression(let expression): return "/\(expression.source)/\(expression.flags)"
    case .wrapper(let wrapped):
      let type = wrapped.value.typeName
      var inner = Inspector(realm)
      let name = type.prefix(1).uppercased() + type.dropFirst()
      return "[\(name): \(try inner.text(of: wrapped.value))]"
    case .promise(let promise):
      guard let result = promise.settlement else { return "Promise { <pending> }" }
      let state = result.isRejected ? "<rejected> " : ""
      return "Promise { \(state)\(try realm.inspected(result.value)) }"
    case .iterator: return "Object [Iterator] {}"
    case .function(let function):
      let isClass =
        if case .script(let code) = function.kind, case .constructor = code.form { true } else {
          false
        }
      let name =
        function.name.isEmpty
        ? " (anonymous)" : isClass ? " \(function.name)" : ": \(function.name)"
      if !object.slots(where: { !$0.contains(.isNonEnumerable) }).isEmpty { return nil }
      return "[\(isClass ? "class" : "Function")\(name)]"
    default: return nil
    }
  }
}

extension Realm {
  /// Formats a value as `print` shows it when nested, with strings quoted.
  public func inspected(_ value: ScriptValue) throws(ScriptError) -> String {
    var inspector = Inspector(self)
    return try inspector.text(of: value)
  }

  /// The line that `print` writes for its arguments. Strings are unquoted; other values are
  /// inspected.
  public func line(of values: [ScriptValue]) throws(ScriptError) -> String {
    var line = ""
    for (index, value) in values.enumerated() {
      var inspector = Inspector(self)
      if index > 0 { line += " " }
      try append(try inspector.text(of: value, isTop: true), to: &line)
    }
    return line
  }
}
