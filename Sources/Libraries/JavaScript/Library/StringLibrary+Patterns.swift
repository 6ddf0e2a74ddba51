/// Implements the string methods that take regular expressions.
extension Realm {
  static var stringPatterns: KeyValuePairs<String, NativeFunction> {
    [
      "match": { call throws(ScriptError) in
        let text = SearchedText(try receiver(call))
        let expression = try pattern(call, flags: "")
        let compiled = expression.compiled
        let found = try call.realm.matches(expression, text)
        guard let first = found.first else { return .null }
        if !compiled.isGlobal { return try call.realm.matchObject(first, text, compiled) }
        return .object(
          try call.realm.array(found.map { .string(text.piece($0[0] ?? 0..<0)) }))
      },
      "matchAll": { call throws(ScriptError) in
        let text = SearchedText(try receiver(call))
        let expression = try pattern(call, flags: "g")
        let (compiled, start) = (
          expression.compiled, text.offset(ofUnit: max(0, expression.lastIndex))
        )
        guard compiled.isGlobal else {
          throw call.realm.typeError(
            "String.prototype.matchAll called with a non-global RegExp argument")
        }
        var results: [ScriptValue] = []
        for match in try call.realm.matches(compiled, text, from: start, isFirstOnly: false) {
          results.append(try call.realm.matchObject(match, text, compiled))
        }
        var rest = results[...]
        return call.realm.iterator { rest.popFirst() }
      },
      "search": { call throws(ScriptError) in
        let text = SearchedText(try receiver(call))
        let compiled = try pattern(call, flags: "").compiled
        let match = try call.realm.matches(compiled, text, isFirstOnly: true).first
        return .number(match?[0].map { Double(text.unit(at: $0.lowerBound)) } ?? -1)
      },
      "replace": { call throws(ScriptError) in try replaced(call, isAll: false) },
      "replaceAll": { call throws(ScriptError) in try replaced(call, isAll: true) },
    ]
  }

  private static func pattern(_ call: Invocation, flags: String) throws(ScriptError)
    -> ScriptRegExp
  {
    if case .regularExpression(let expression)? = call[0].object?.content { return expression }
    let pattern = call[0].isNullish ? "(?:)" : try call.realm.text(of: call[0])
    let made = try call.realm.newRegExp(pattern, flags)
    guard case .regularExpression(let expression)? = made.object?.content else {
      throw call.realm.typeError("Invalid regular expression")
    }
    return expression
  }

  private static func replaced(_ call: Invocation, isAll: Bool) throws(ScriptError) -> ScriptValue {
    let realm = call.realm
    let subject = try receiver(call)
    guard case .regularExpression(let expression)? = call[0].object?.content else {
      return try replacedText(call, subject, isAll: isAll)
    }
    let compiled = expression.compiled
    if isAll, !compiled.isGlobal {
      throw realm.typeError("replaceAll must be called with a global RegExp")
    }
    let text = SearchedText(subject)
    var result = ""
    var end = 0
    for match in try realm.matches(expression, text) {
      let whole = match[0] ?? 0..<0
      result += text.piece(end..<whole.lowerBound)
      let groups = match.map { $0.map { text.piece($0) } }
      let names = compiled.groupNames
      let replacement = Replacement(
        groups: groups, names: names, subject: subject,
        range: text.unit(at: whole.lowerBound)..<text.unit(at: whole.upperBound))
      try realm.append(try realm.text(of: replacement, call[1]), to: &result)
      end = whole.upperBound
    }
    result += text.piece(end..<text.count)
    try realm.checkTextLength(result.utf8.count)
    return .string(result)
  }

  private static func replacedText(_ call: Invocation, _ subject: String, isAll: Bool)
    throws(ScriptError) -> ScriptValue
  {
    let wanted = try call.realm.text(of: call[0])
    let (text, pattern) = (Array(subject.utf8), Array(wanted.utf8))
    let isPlain = text.count == subject.unitCount
    var result: [UInt8] = []
    var end = 0
    var start = 0
    while start <= text.count, let found = String.search(pattern, in: text, from: start) {
      result += text[end..<found]
      let unit = isPlain ? found : String(decoding: text[..<found], as: UTF8.self).unitCount
      let range = unit..<unit + wanted.unitCount
      let replacement = Replacement(groups: [wanted], names: [], subject: subject, range: range)
      let piece = try call.realm.text(of: replacement, call[1]).utf8
      try call.realm.checkGrowth(from: result.count, by: piece.count)
      result += piece
      end = found + pattern.count
      start = end
      if !isAll { break }
      if pattern.isEmpty {
        // An empty pattern matches between all characters, so advance by one.
        start += 1
        while start < text.count, text[start] & 0xC0 == 0x80 { start += 1 }
      }
    }
    result += text[end...]
    try call.realm.checkTextLength(result.count)
    return .string(String(decoding: result, as: UTF8.self))
  }

  /// A match to be replaced, with its capture groups.
  private struct Replacement {
    var groups: [String?]
    var names: [(name: String, index: Int)]
    var subject: String
    /// The matched range, in UTF-16 code units.
    var range: Range<Int>
  }

  private func text(of match: Replacement, _ replacement: ScriptValue) throws(ScriptError) -> String
  {
    if case .object(let function) = replacement, function.isCallable {
      var arguments = match.groups.map { $0.map { ScriptValue.string($0) } ?? .undefined }
      arguments += [.number(Double(match.range.lowerBound)), .string(match.subject)]
      if !match.names.isEmpty {
        let groups = try object()
        for (name, index) in match.names {
          groups.define(name, match.groups[index].map { .string($0) } ?? .undefined)
        }
        arguments.append(.object(groups))
      }
      return try text(of: try call(replacement, this: .undefined, arguments))
    }
    let template = try text(of: replacement)
    guard template.utf8.contains(UInt8(ascii: "$")) else { return template }
    return try expanded(template, match)
  }

  /// Expands `$1`, `$&` and similar patterns in a replacement string.
  private func expanded(_ template: String, _ match: Replacement) throws(ScriptError) -> String {
    let signs = Array(template.unicodeScalars)
    var result = ""
    var index = 0
    while index < signs.count {
      guard signs[index] == "$", index + 1 < signs.count else {
        result.unicodeScalars.append(signs[index])
        index += 1
        continue
      }
      let before = result.utf8.count
      switch signs[index + 1] {
      case "$": result += "$"
      case "&": result += match.groups[0] ?? ""
      case "`": result += match.subject.units(0..<match.range.lowerBound)
      case "'": result += match.subject.units(match.range.upperBound..<match.subject.unitCount)
      case "<" where !match.names.isEmpty:
        let end = signs[index...].firstIndex(of: ">") ?? signs.count
        var name = ""
        name.unicodeScalars.append(contentsOf: signs[min(index + 2, end)..<end])
        if let group = match.names.first(where: { $0.name == name }) {
          result += match.groups[group.index] ?? ""
        }
        index = end - 1
      case "0"..."9":
        var number = Int(signs[index + 1].value - 48)
        if index + 2 < signs.count, ("0"..."9").contains(signs[index + 2]),
          number * 10 + Int(signs[index + 2].value - 48) < match.groups.count
        {
          number = number * 10 + Int(signs[index + 2].value - 48)
          index += 1
        }
        result +=
          number > 0 && number < match.groups.count ? match.groups[number] ?? "" : "$\(number)"
      default:
        result += "$"
        index -= 1
      }
      try checkGrowth(from: before, by: result.utf8.count - before)
      index += 2
    }
    return result
  }
}
