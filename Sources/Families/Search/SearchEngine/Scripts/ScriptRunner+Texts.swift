import EngineAPI
import RegularExpressions

/// The methods of strings, regular expressions and `String.format`.
extension ScriptRunner {
  mutating func call(_ name: String, onText text: String, _ values: [ScriptValue])
    throws(SearchError) -> ScriptValue?
  {
    if case .object(.pattern(let source, let flags))? = values.first, values.count == 2,
      name == "replaceAll" || name == "replaceFirst"
    {
      let bytes = Array(text.utf8)
      let pattern = try patterns.pattern(source, flags)
      var (result, end) = ([UInt8](), 0)
      for match in try pattern.matches(in: bytes, limit: name == "replaceAll" ? .max : 1, budget) {
        guard let whole = match[0] else { continue }
        let matcher = ScriptMatcher(source, flags, bytes)
        matcher.current = match
        let replacement = try self.text(of: invoke(values[1], matcher.value))
        try charge(sizeBytes: replacement.utf8.count + whole.lowerBound - end)
        result += bytes[end..<whole.lowerBound] + replacement.utf8
        end = whole.upperBound
      }
      return .string(String(decoding: result + bytes[end...], as: UTF8.self))
    }
    if name == "equalsIgnoreCase", values.count == 1, values[0].isNull { return .bool(false) }
    try checkArguments(values, ofStringMethod: name)
    let plain = try values.map { (value) throws(SearchError) -> ScriptValue in
      value.isContainer ? .string(try self.text(of: value)) : value.plainNumber
    }
    try charge(sizeBytes: ScriptMethods.size(of: name, on: text, plain))
    // Parts of a string take more memory than the string.
    if ["contains", "split", "splitOnToken", "indexOf", "lastIndexOf", "replace", "toCharArray"]
      .contains(name)
    {
      try poll(taking: 64 * text.utf8.count)
    }
    if let result = ScriptMethods.call(name, on: text, plain) { return result }
    guard name == "substring" || name == "charAt", plain.allSatisfy({ $0.integer != nil }) else {
      return nil
    }
    throw runtimeError("index out of bounds for length \(text.utf16.count)", .indexOutOfBounds)
  }

  /// The methods of a pattern.
  mutating func call(_ name: String, _ source: String, _ flags: String, on subject: ScriptValue)
    throws(SearchError) -> ScriptValue?
  {
    guard case .string(let text) = subject else { return nil }
    try charge(sizeBytes: text.utf8.count)
    if name == "matcher" { return ScriptMatcher(source, flags, Array(text.utf8)).value }
    guard name == "split" else { return nil }
    try poll(taking: 64 * text.utf8.count)
    var parts = try patterns.pattern(source, flags)
      .split(text, budget ?? StatementBudget(interrupt: InterruptFlag()))
    while parts.last == "", !text.isEmpty { parts.removeLast() }
    return .array(parts.map { .string($0) }, of: "String")
  }

  mutating func call(_ name: String, on matcher: ScriptMatcher, _ values: [ScriptValue])
    throws(SearchError) -> ScriptValue?
  {
    let pattern = try patterns.pattern(
      matcher.source, matcher.flags, matchesWhole: name == "matches")
    switch (name, values.count) {
    case ("matches", 0), ("find", 0):
      if name == "matches" || matcher.remaining == nil {
        try charge(sizeBytes: matcher.text.count)
        matcher.remaining = try pattern.matches(in: matcher.text, budget)[...]
      }
      matcher.current = matcher.remaining?.popFirst()
      if name == "matches", matcher.current == nil { matcher.remaining = nil }
      return .bool(matcher.current != nil)
    case ("group", 0...1), ("namedGroup", 1):
      guard let match = matcher.current else { throw runtimeError("No match found", .illegalState) }
      let named = pattern.compiled.groupNames.first { $0.name == values.first?.text }?.index
      guard let index = values.isEmpty ? 0 : values[0].integer.map(Int.init) ?? named,
        match.indices.contains(index)
      else { throw runtimeError("No group \(values.first?.text ?? "")", .indexOutOfBounds) }
      return match[index].map { .string(String(decoding: matcher.text[$0], as: UTF8.self)) }
        ?? .null
    case ("replaceAll", 1), ("replaceFirst", 1):
      let meter = AnalysisMeter(budget)
      let result = CharacterFilters.replace(
        pattern, values[0].text, in: FilteredText(matcher.text),
        limit: name == "replaceAll" ? .max : 1, sizeBytesMax: 64 << 20, meter)
      try meter.check()
      guard let result else { throw runtimeError("the text becomes larger than 64 MiB", .limit) }
      try charge(sizeBytes: result.bytes.count)
      return .string(String(decoding: result.bytes, as: UTF8.self))
    default: return nil
    }
  }

  /// The conversions `s`, `b`, `d`, `x`, `f`, `n` and `%`, with flags, width and precision.
  mutating func formatted(_ template: String, _ values: [ScriptValue]) throws(SearchError)
    -> ScriptValue
  {
    var (rest, values, result) = (template[...], values[...], "")
    while let character = rest.popFirst() {
      guard character == "%" else {
        result.append(character)
        continue
      }
      let flags = rest.prefix { "-+0,".contains($0) }
      let sizes = rest.dropFirst(flags.count).prefix { $0.isNumber || $0 == "." }
      rest = rest.dropFirst(flags.count + sizes.count)
      let numbers = sizes.split(separator: ".", omittingEmptySubsequences: false).map {
        Int(UInt8($0) ?? 0)
      }
      let conversion = rest.popFirst() ?? " "
      guard let value = conversion == "%" || conversion == "n" ? .null : values.popFirst(),
        var text = try converted(value, conversion, flags.contains(","), numbers.dropFirst().first)
      else {
        throw runtimeError(
          "the format [%\(flags)\(sizes)\(conversion)] is not supported for its argument")
      }
      if flags.contains("+"), !text.hasPrefix("-") { text = "+" + text }
      let padding = String(
        repeating: flags.contains("0") ? "0" : " ", count: max(0, numbers[0] - text.count))
      let sign = flags.contains("0") ? text.prefix { $0 == "-" || $0 == "+" } : ""
      try charge(sizeBytes: text.utf8.count + padding.count)
      result +=
        flags.contains("-") ? text + padding : String(sign) + padding + text.dropFirst(sign.count)
    }
    return .string(result)
  }

  private func converted(
    _ value: ScriptValue, _ conversion: Character, _ isGrouped: Bool, _ precision: Int?
  )
    throws(SearchError) -> String?
  {
    let whole = isGrouped ? "#,##0" : "0"
    switch (conversion, value) {
    case ("%", _): return "%"
    case ("n", _): return "\n"
    case ("s", _), ("b", .bool): return String(try text(of: value).prefix(precision ?? .max))
    case ("d", _): return try value.integer.map(DecimalPattern(whole).text)
    case ("x", _):
      return value.integer.map {
        String(UInt64(bitPattern: value.isLong ? $0 : $0 & 0xFFFF_FFFF), radix: 16)
      }
    case ("f", .float): return try converted(value.plain, conversion, isGrouped, precision)
    case ("f", .double(let number)):
      let count = precision ?? 6
      // Java rounds decimal digits half up. Using the next larger double moves a tie just above the
      // half.
      let isExact = number.magnitude * Math.pow(10, Double(count)) < 1e14 && number != 0
      return try DecimalPattern(
        whole + (count > 0 ? "." : "") + String(repeating: "0", count: count)
      )
      .text(isExact ? number < 0 ? number.nextDown : number.nextUp : number)
    default: return nil
    }
  }
}

/// The state of a search for a pattern in a text.
final class ScriptMatcher {
  let source: String
  let flags: String
  let text: [UInt8]
  var remaining: ArraySlice<[Range<Int>?]>?
  var current: [Range<Int>?]?

  init(_ source: String, _ flags: String, _ text: [UInt8]) {
    (self.source, self.flags, self.text) = (source, flags, text)
  }

  var value: ScriptValue { .object(.matcher(self)) }
}
