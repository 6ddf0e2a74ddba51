import RegularExpressions

/// Strings with half of a surrogate pair, which a script gets by indexing or slicing an emoji.
/// As in Node.js, two halves join again, and a half that is printed or stored becomes U+FFFD.
extension ScriptString {
  init(units: [UInt16]) {
    self =
      String(validating: units, as: UTF16.self).map(Self.flat) ?? .shared(.copy(ofIllFormed: units))
  }

  /// Decodes the content of a JSON string, whose escapes must be valid.
  init(unescaping content: String) {
    let controls: [UInt16: UInt16] = [0x62: 8, 0x74: 9, 0x6E: 10, 0x66: 12, 0x72: 13]
    var (remainder, units) = (Array(content.utf16)[...], [UInt16]())
    while var unit = remainder.popFirst() {
      if unit == UInt8(ascii: "\\"), let letter = remainder.popFirst() {
        unit = controls[letter] ?? letter
        if letter == UInt8(ascii: "u") {
          unit = UInt16(String(decoding: remainder.prefix(4), as: UTF16.self), radix: 16) ?? 0xFFFD
          remainder = remainder.dropFirst(4)
        }
      }
      units.append(unit)
    }
    self.init(units: units)
  }

  var isIllFormed: Bool {
    if case .shared(let text) = self { text.illFormedUnits != nil } else { false }
  }

  var units: [UInt16] { value.illFormedUnits ?? Array(text.utf16) }

  /// The code unit that each U+FFFD in ``text`` stands for.
  fileprivate var replacedUnits: [UInt16] {
    zip(text.utf16, units).filter { $0.0 == 0xFFFD }.map(\.1)
  }

  /// - Parameter result: a string in which every U+FFFD belongs to a whole copy of ``text``.
  fileprivate func restoringSurrogates(inCopies result: ScriptValue) -> ScriptValue {
    let originals = replacedUnits
    guard !originals.isEmpty, var units = ScriptString(result)?.units else { return result }
    var count = 0
    for index in units.indices where units[index] == 0xFFFD {
      units[index] = originals[count % originals.count]
      count += 1
    }
    return ScriptString(units: units).value
  }

  /// One string for each code point.
  var characters: [ScriptValue] {
    var remainder = units[...]
    return text.unicodeScalars.map { scalar in
      defer { remainder.removeFirst(scalar.utf16.count) }
      return ScriptString(units: Array(remainder.prefix(scalar.utf16.count))).value
    }
  }
}

extension ScriptValue {
  /// The code units of a string with a lone surrogate; nil for any other value.
  var illFormedUnits: [UInt16]? {
    if case .sharedString(let text) = self { text.illFormedUnits } else { nil }
  }
}

extension Realm {
  /// Inserts code units at ascending UTF-8 offsets.
  func inserting(_ pieces: [(offset: Int, units: [UInt16])], into text: String) throws(ScriptError)
    -> ScriptValue
  {
    try checkTextLength(pieces.reduce(text.utf8.count) { $0 + $1.units.count })
    var (remainder, units) = (Array(text.utf8)[...], [UInt16]())
    for piece in pieces + [(text.utf8.count, [])] {
      units += String(decoding: remainder[..<piece.offset], as: UTF8.self).utf16
      units += piece.units
      remainder = remainder[piece.offset...]
    }
    return ScriptString(units: units).value
  }

  /// Adapts a string method that sees U+FFFD instead of each lone surrogate.
  static func keepingSurrogates(_ name: String, _ method: @escaping NativeFunction)
    -> NativeFunction
  {
    if name == "concat" { return method }
    return { call throws(ScriptError) in
      if call.arguments.contains(where: { $0.illFormedUnits != nil }), name != "localeCompare" {
        guard name.hasPrefix("replace"), call[0].illFormedUnits == nil,
          let replacement = ScriptString(call[1]),
          try !call.realm.text(of: call.this).utf16.contains(0xFFFD)
        else { return try searchUnits(name, call) }
        return replacement.restoringSurrogates(inCopies: try method(call))
      }
      let result = try method(call)
      guard call.this.illFormedUnits != nil, let text = ScriptString(call.this) else {
        return result
      }
      if name == "repeat" { return text.restoringSurrogates(inCopies: result) }
      guard let array = result.object, array.isArray else {
        return try call.realm.restoringSurrogates(of: text, in: [result])[0]
      }
      array.define(elements: try call.realm.restoringSurrogates(of: text, in: array.elements.array))
      return result
    }
  }

  /// - Throws: unless the results have all the lone surrogates of their source, or none.
  private func restoringSurrogates(of source: ScriptString, in results: [ScriptValue])
    throws(ScriptError) -> [ScriptValue]
  {
    let count = results.compactMap { ScriptString($0)?.units }.joined().count { $0 == 0xFFFD }
    if count == 0 { return results }
    var originals = source.replacedUnits[...]
    guard count == originals.count else { throw splitPairError }
    return results.map { result in
      guard let units = ScriptString(result)?.units else { return result }
      return ScriptString(units: units.map { $0 == 0xFFFD ? originals.removeFirst() : $0 }).value
    }
  }

  /// Searches for a string with a lone surrogate, which also matches half of a pair.
  private static func searchUnits(_ name: String, _ call: Invocation) throws(ScriptError)
    -> ScriptValue
  {
    let text = try call.realm.string(of: call.this).units.map { UInt32($0) }
    let wanted = try call.realm.string(of: call[0]).units.map { UInt32($0) }
    try call.realm.countScan(bytes: 4 * text.count)
    let start = try position(call, in: text.count, forNaN: name == "endsWith" ? text.count : 0)
    let found = SubstringSearch.firstIndex(of: wanted, in: text, from: start)
    switch name {
    case "indexOf": return .number(Double(found ?? -1))
    case "includes": return .boolean(found != nil)
    case "startsWith": return .boolean(found == start)
    case "endsWith": return .boolean(text[..<start].suffix(wanted.count).elementsEqual(wanted))
    default: throw call.realm.splitPairError
    }
  }
}
