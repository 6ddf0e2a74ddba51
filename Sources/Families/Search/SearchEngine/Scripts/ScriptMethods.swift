import DataFormats
import EngineAPI

/// Methods of Java's strings, and static methods of its classes.
///
/// Each is selected by its name and its number of arguments, so no argument is ignored. All return
/// nil if there is no such method, or if it can't take the arguments.
enum ScriptMethods {
  /// An estimate of the size of a string method's result, in bytes.
  static func size(of name: String, on text: String, _ arguments: [ScriptValue]) -> Int {
    switch name {
    case "replace": (text.utf8.count + 1) * max(1, arguments.last?.text.utf8.count ?? 1)
    default: text.utf8.count
    }
  }

  static func call(_ name: String, ofClass type: String, _ arguments: [ScriptValue]) -> ScriptValue?
  {
    let first = arguments.first ?? .null
    switch (type, name, arguments.count) {
    case ("Math", _, _):
      let numbers = arguments.compactMap(\.number)
      return numbers.count == arguments.count ? mathFunction(name, numbers) : nil
    case ("MovingFunctions", _, _): return MovingFunctions.call(name, arguments)
    case ("Integer", "parseInt", 1...2), ("Long", "parseLong", 1...2),
      ("Integer", "valueOf", 1...2), ("Long", "valueOf", 1...2):
      guard case .int(let radix) = arguments.count > 1 ? arguments[1] : .int(10), 2...36 ~= radix
      else { return nil }
      guard let number = Int64(first.text, radix: Int(radix)) else { return nil }
      return type == "Long" ? .long(number) : Int32(exactly: number).map { .int(Int64($0)) }
    case ("Float", "parseFloat", 1), ("Float", "valueOf", 1):
      return Float(numeral(first.text)).map { .float($0) }
    case ("Double", "parseDouble", 1), ("Double", "valueOf", 1):
      return Double(numeral(first.text)).map { .double($0) }
    case ("String", "valueOf", 1), ("Integer", "toString", 1), ("Long", "toString", 1):
      return .string(first.text)
    case ("Double", "toString", 1): return first.number.map { .string(JavaNumber.text($0)) }
    case ("Boolean", "parseBoolean", 1), ("Boolean", "valueOf", 1):
      return .bool(first.text.lowercased() == "true")
    case ("Integer", "compare", 2), ("Long", "compare", 2), ("Double", "compare", 2):
      return ScriptValue.compare(first, arguments[1]).map { .int(Int64($0)) }
    case ("Double", "isFinite", 1): return first.number.map { .bool($0.isFinite) }
    case ("Double", "isInfinite", 1): return first.number.map { .bool($0.isInfinite) }
    case ("Double", "isNaN", 1): return first.number.map { .bool($0.isNaN) }
    case ("Integer", "max", 2), ("Long", "max", 2), ("Integer", "min", 2), ("Long", "min", 2):
      guard case .int(let x) = first, case .int(let y) = arguments[1] else { return nil }
      return ScriptValue.int(name == "max" ? max(x, y) : min(x, y)).cast(
        to: type == "Long" ? "long" : "int")
    default: return ScriptTime.call(name, ofClass: type, arguments)
    }
  }

  /// A floating-point number without its type suffix; empty for words that only Swift accepts.
  private static func numeral(_ text: String) -> String {
    var text = text.trimmed
    if text.hasSuffix("NaN") || text.hasSuffix("Infinity") { return text }
    if let last = text.last, "dDfF".contains(last) { text.removeLast() }
    return text.last?.isNumber == true || text.last == "." ? text : ""
  }

  private static func mathFunction(_ name: String, _ numbers: [Double]) -> ScriptValue? {
    guard let x = numbers.first, let y = numbers.last else { return nil }
    switch (name, numbers.count) {
    case ("abs", 1): return .double(x.magnitude)
    case ("max", 2) where x.isNaN || y.isNaN, ("min", 2) where x.isNaN || y.isNaN:
      return .double(.nan)
    case ("max", 2): return .double(max(x, y))
    case ("min", 2): return .double(min(x, y))
    case ("sqrt", 1): return .double(x.squareRoot())
    case ("log", 1): return .double(Math.log(x))
    case ("log10", 1): return .double(Math.log10(x))
    case ("exp", 1): return .double(Math.exp(x))
    case ("pow", 2): return .double(Math.pow(x, y))
    case ("floor", 1): return .double(x.rounded(.down))
    case ("ceil", 1): return .double(x.rounded(.up))
    case ("cbrt", 1): return .double(Math.cubeRoot(x))
    case ("log1p", 1): return .double(Math.log1p(x))
    case ("sin", 1): return .double(Math.sin(x))
    case ("cos", 1): return .double(Math.cos(x))
    case ("tan", 1): return .double(Math.tan(x))
    case ("toRadians", 1): return .double(x / 180 * .pi)
    case ("signum", 1): return .double(x > 0 ? 1 : x < 0 ? -1 : x)
    case ("rint", 1): return .double(x.rounded(.toNearestOrEven))
    case ("round", 1):
      let floor = x.rounded(.down)
      return .long(Int64(clampedTo: x - floor >= 0.5 ? floor + 1 : floor))
    default: return nil
    }
  }

  static func call(_ name: String, on text: String, _ arguments: [ScriptValue]) -> ScriptValue? {
    let first = arguments.first?.text ?? ""
    switch (name, arguments.count) {
    case ("length", 0): return .int(Int64(text.utf16.count))
    case ("isEmpty", 0): return .bool(text.isEmpty)
    case ("contains", 1):
      return .bool(first.isEmpty || text.components(separatedBy: first).count > 1)
    case ("startsWith", 1): return .bool(text.utf8.starts(with: first.utf8))
    case ("endsWith", 1): return .bool(text.utf8.reversed().starts(with: first.utf8.reversed()))
    case ("toLowerCase", 0...1), ("toUpperCase", 0...1):
      guard arguments.isEmpty || ScriptTime.englishLocales.contains(first) else { return nil }
      return .string(name == "toLowerCase" ? text.lowercased() : text.uppercased())
    case ("trim", 0): return .string(text.trimmed)
    case ("equalsIgnoreCase", 1): return .bool(text.lowercased() == first.lowercased())
    case ("replace", 2):
      let parts: [String] =
        first.isEmpty
        ? [""] + text.unicodeScalars.map { String($0) } + [""] : text.components(separatedBy: first)
      return .string(parts.joined(separator: arguments[1].text))
    case ("concat", 1): return .string(text + first)
    case ("hashCode", 0): return .int(Int64(text.utf16.reduce(Int32(0)) { $0 &* 31 &+ Int32($1) }))
    case ("toCharArray", 0):
      return .array(text.unicodeScalars.map { .char($0) }, of: "char")
    case ("lastIndexOf", 1):
      let parts = String(String.UnicodeScalarView(text.unicodeScalars.reversed())).components(
        separatedBy: String(String.UnicodeScalarView(first.unicodeScalars.reversed())))
      let distance = first.isEmpty ? 0 : parts[0].utf16.count + first.utf16.count
      return .int(parts.count > 1 || first.isEmpty ? Int64(text.utf16.count - distance) : -1)
    default: return callWithPositions(name, on: text, arguments)
    }
  }

  /// Positions count UTF-16 code units, as in Java.
  private static func callWithPositions(_ name: String, on text: String, _ arguments: [ScriptValue])
    -> ScriptValue?
  {
    func integer(_ index: Int, or standard: Int) -> Int? {
      guard index < arguments.count else { return standard }
      if case .int(let number) = arguments[index] { return Int(number) }
      return arguments[index].number.flatMap { Int(exactly: $0) }
    }
    func suffix(from start: Int) -> String {
      String(decoding: text.utf16.dropFirst(start), as: UTF16.self)
    }
    let first = arguments.first?.text ?? ""
    switch (name, arguments.count) {
    case ("startsWith", 2):
      return integer(1, or: 0).map {
        .bool(0...text.utf16.count ~= $0 && suffix(from: $0).utf8.starts(with: first.utf8))
      }
    case ("splitOnToken", 1...2), ("split", 1...2):
      guard let limit = integer(1, or: 0) else { return nil }
      var parts = text.components(separatedBy: first)
      if limit > 0, parts.count > limit {
        parts = parts[..<(limit - 1)] + [parts[(limit - 1)...].joined(separator: first)]
      }
      return .array(parts.map { .string($0) }, of: "String")
    case ("indexOf", 1...2):
      guard let start = integer(1, or: 0).map({ min(max(0, $0), text.utf16.count) }) else {
        return nil
      }
      if first.isEmpty { return .int(Int64(start)) }
      let parts = suffix(from: start).components(separatedBy: first)
      return .int(parts.count > 1 ? Int64(start + parts[0].utf16.count) : -1)
    case ("charAt", 1):
      guard let index = integer(0, or: 0), 0..<text.utf16.count ~= index else { return nil }
      return text.utf16.dropFirst(index).first.map { .char(Unicode.Scalar($0) ?? "\u{FFFD}") }
    case ("substring", 1...2):
      guard let start = integer(0, or: 0), let end = integer(1, or: text.utf16.count),
        0 <= start, start <= end, end <= text.utf16.count
      else { return nil }
      return .string(
        String(decoding: text.utf16.dropFirst(start).prefix(end - start), as: UTF16.self))
    default: return ScriptTime.call(name, onConstant: text, arguments)
    }
  }
}
