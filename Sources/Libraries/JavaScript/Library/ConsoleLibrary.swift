import EngineAPI

/// `console`, which writes to the realm's output.
///
/// **Source:** Node.js 20 manual, "Console" and `util.format`.
final class ConsoleLibrary {
  private var indentation = ""
  private var counts: [String: Int] = [:]
  private var startTimes: [String: Int64] = [:]

  func makeObject(in realm: Realm) -> ScriptObject {
    let console = ScriptObject(in: realm)
    func add(_ names: String..., body: @escaping (Invocation) throws(ScriptError) -> String?) {
      for name in names {
        let method = realm.function(name) { [self] call throws(ScriptError) in
          let prefix = indentation
          guard let text = try body(call) else { return .undefined }
          for line in text.split(separator: "\n", omittingEmptySubsequences: false) {
            try call.realm.write(line: prefix + line)
          }
          return .undefined
        }
        console.define(name, .object(method))
      }
    }
    add("log", "info", "warn", "error", "debug") { call throws(ScriptError) in
      try Self.format(call.arguments, call.realm)
    }
    // Values are always shown in full and without colors.
    add("dir") { call throws(ScriptError) in try call.realm.inspected(call[0]) }
    add("table", body: Self.table)
    add("assert") { call throws(ScriptError) in
      if call[0].isTruthy { return nil }
      let message = try Self.format(Array(call.arguments.dropFirst()), call.realm)
      return "Assertion failed" + (call.count > 1 ? ": " + message : "")
    }
    add("group", "groupCollapsed") { [self] call throws(ScriptError) in
      indentation += "  "
      return call.count > 0 ? try Self.format(call.arguments, call.realm) : nil
    }
    add("groupEnd") { [self] _ in
      indentation = String(indentation.dropLast(2))
      return nil
    }
    add("clear") { _ in nil }
    for name in ["count", "countReset", "time", "timeLog", "timeEnd"] {
      add(name) { [self] call throws(ScriptError) in try measure(name, call) }
    }
    return console
  }

  private func measure(_ method: String, _ call: Invocation) throws(ScriptError) -> String? {
    let label = call[0].isNullish ? "default" : try call.realm.text(of: call[0])
    switch method {
    case "count":
      counts[label, default: 0] += 1
      return "\(label): \(counts[label] ?? 0)"
    case "countReset": counts[label] = nil
    case "time": startTimes[label] = call.realm.nowMilliseconds
    default:
      guard let start = startTimes[label] else {
        return "Warning: No such label '\(label)' for console.\(method)()"
      }
      if method == "timeEnd" { startTimes[label] = nil }
      let elapsed = max(0, call.realm.nowMilliseconds - start)
      let time =
        elapsed < 1000
        ? "\(elapsed)ms" : NumberText.fixed(Double(elapsed) / 1000, decimals: 3) + "s"
      return try call.realm.line(of: [.string("\(label): \(time)")] + call.arguments.dropFirst())
    }
    return nil
  }

  /// Substitutes `%s`, `%d` and the like in a first argument that is a string.
  private static func format(_ arguments: [ScriptValue], _ realm: Realm) throws(ScriptError)
    -> String
  {
    guard arguments.count > 1, let pattern = arguments[0].string else {
      return try realm.line(of: arguments)
    }
    var (text, rest, values) = ("", pattern.unicodeScalars[...], arguments.dropFirst())
    while let scalar = rest.popFirst() {
      guard scalar == "%", let letter = rest.first,
        letter == "%" || "sdifjoOc".unicodeScalars.contains(letter) && !values.isEmpty
      else {
        text.unicodeScalars.append(scalar)
        continue
      }
      rest.removeFirst()
      let part = letter == "%" ? "%" : try substitute(letter, values.removeFirst(), realm)
      try realm.append(part, to: &text)
    }
    return try realm.line(of: [.string(text)] + values)
  }

  private static func substitute(_ letter: Unicode.Scalar, _ value: ScriptValue, _ realm: Realm)
    throws(ScriptError) -> String
  {
    if case .bigInteger = value, letter != "f" { return try realm.inspected(value) }
    switch letter {
    case "s" where value.object?.host != nil: return try realm.text(of: value)
    case "s": return try realm.line(of: [value])
    case "d": return try realm.inspected(.number(try realm.number(of: value)))
    case "i":
      return NumberText.text(of: NumberText.leadingInteger(try realm.text(of: value), radix: 0))
    case "f": return NumberText.text(of: NumberText.leadingNumber(try realm.text(of: value)))
    case "j":
      let stringify = try realm.get(try realm.global("JSON") ?? .undefined, "stringify")
      return try realm.text(of: try realm.call(stringify, this: .undefined, [value]))
    case "c": return ""
    default: return try realm.inspected(value)
    }
  }

  private static func table(_ call: Invocation) throws(ScriptError) -> String? {
    let realm = call.realm
    guard let source = call[0].object else { return try format(call.arguments, realm) }
    switch source.content {
    case .plain, .array: break
    default: throw realm.unsupported("console.table() needs an array or a plain object")
    }
    var names = call[1].isNullish ? [] : try realm.values(of: call[1]).map(realm.text)
    var rows: [(index: String, cells: [String: String], value: String?)] = []
    func cell(_ value: ScriptValue) throws(ScriptError) -> String {
      try realm.inspected(value).split(separator: "\n").map { $0.drop { $0 == " " } }
        .joined(separator: " ")
    }
    try realm.forEachProperty(of: source) { index, row throws(ScriptError) in
      guard let object = row.object, object.host == nil else {
        return rows.append((index, [:], try cell(row)))
      }
      var cells: [String: String] = [:]
      try realm.forEachProperty(of: object) { name, value throws(ScriptError) in
        if call[1].isNullish, !names.contains(name) { names.append(name) }
        cells[name] = try cell(value)
      }
      rows.append((index, cells, nil))
    }
    try realm.charge(bytes: 64 * rows.count * names.count)
    let hasValues = rows.contains { $0.value != nil }
    let header = ["(index)"] + names + (hasValues ? ["Values"] : [])
    let body = rows.map { row in
      [row.index] + names.map { row.cells[$0] ?? "" } + (hasValues ? [row.value ?? ""] : [])
    }
    let widths = header.indices.map { column in
      ([header] + body).map { $0[column].count }.max() ?? 0
    }
    try realm.checkTextLength(rows.count * widths.reduce(0) { $0 + $1 + 5 })
    func rule(_ left: String, _ middle: String, _ right: String) -> String {
      left + widths.map { String(repeating: "─", count: $0 + 2) }.joined(separator: middle) + right
    }
    func line(_ cells: [String]) -> String {
      let padded = zip(cells, widths).map { $0 + String(repeating: " ", count: $1 - $0.count) }
      return "│ " + padded.joined(separator: " │ ") + " │"
    }
    let lines = [rule("┌", "┬", "┐"), line(header), rule("├", "┼", "┤")] + body.map(line)
    return (lines + [rule("└", "┴", "┘")]).joined(separator: "\n")
  }
}
