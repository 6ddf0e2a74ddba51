import UnicodeText

/// Implements the built-in `String`.
extension Realm {
  func addStringMethods(to prototype: ScriptObject) {
    addMethods(to: prototype, Self.stringParts)
    for methods in [Self.stringSearches, Self.stringForms, Self.stringPatterns] {
      for (name, method) in methods {
        addMethods(to: prototype, [name: Self.keepingSurrogates(name, method)])
      }
    }
    let values = function("[Symbol.iterator]") { call throws(ScriptError) in
      var scalars = Array(try Self.receiver(call).unicodeScalars)[...]
      return call.realm.iterator { scalars.popFirst().map { .string(String(Character($0))) } }
    }
    prototype.define(.symbol(iteratorSymbol), .object(values), .isNonEnumerable)
    addClass(
      "String", 1, to: prototype,
      { call throws(ScriptError) in
        if call.newTarget == nil, call[shared: 0].illFormedUnits != nil { return call[0] }
        var text = ""
        if case .symbol(let symbol) = call[0] {
          text = "Symbol(\(symbol.name))"
        } else if call.count > 0 {
          text = try call.realm.text(of: call[0])
        }
        return try call.realm.adopting(.string(text), for: call)
      },
      statics: [
        "fromCharCode": { call throws(ScriptError) in
          var units: [UInt16] = []
          for code in call.arguments {
            units.append(UInt16(truncatingIfNeeded: try call.realm.int32(of: code)))
          }
          return try call.realm.string(ofUnits: units)
        },
        "fromCodePoint": { call throws(ScriptError) in
          var units: [UInt16] = []
          for code in call.arguments {
            let number = try call.realm.number(of: code)
            guard let value = UInt32(exactly: number), value <= 0x10FFFF else {
              throw call.realm.rangeError("Invalid code point \(NumberText.text(of: number))")
            }
            units += Unicode.Scalar(value).map { Array($0.utf16) } ?? [UInt16(value)]
          }
          return try call.realm.string(ofUnits: units)
        },
        "raw": { call throws(ScriptError) in
          var text = ""
          let pieces = try call.realm.elements(of: try call.realm.get(call[0], "raw"))
          for (index, piece) in pieces.enumerated() {
            try call.realm.append(try call.realm.text(of: piece), to: &text)
            if index + 1 < pieces.count, index + 1 < call.count {
              try call.realm.append(try call.realm.text(of: call[index + 1]), to: &text)
            }
          }
          return .string(text)
        },
      ])
  }

  private func string(ofUnits units: [UInt16]) throws(ScriptError) -> ScriptValue {
    if let text = String(validating: units, as: UTF16.self) { return .string(text) }
    throw unsupported(
      ScriptString.loneSurrogateMessage + ": pack at most 15 bits into a character")
  }

  /// A string method's `this` value, converted to a string.
  static func receiver(_ call: Invocation) throws(ScriptError) -> String {
    if case .string(let text) = call.this {
      try call.realm.countScan(bytes: text.utf8.count)
      return text
    }
    if call.this.isNullish {
      throw call.realm.typeError("String.prototype method called on null or undefined")
    }
    if case .object(let object) = call.this, case .wrapper(let wrapped) = object.content {
      return try call.realm.text(of: wrapped.value)
    }
    return try call.realm.text(of: call.this)
  }

  /// Like `receiver(_:)`, but avoids copying a shared string, for methods that read only part of
  /// it.
  private static func indexed(_ call: Invocation) throws(ScriptError) -> ScriptString {
    if let text = ScriptString(call.this) { return text }
    return .flat(try receiver(call))
  }

  private static var stringParts: KeyValuePairs<String, NativeFunction> {
    [
      "charAt": { call throws(ScriptError) in
        let index = try call.realm.integer(of: call[0])
        let character = try indexed(call).character(
          at: Int(max(-1, min(index, 1e15))))
        if case .undefined = character { return .string("") }
        return character
      },
      "at": { call throws(ScriptError) in
        let text = try indexed(call)
        let relativeIndex = try call.realm.integer(of: call[0])
        let index = relativeIndex < 0 ? relativeIndex + Double(text.unitCount) : relativeIndex
        return text.character(at: Int(max(-1, min(index, 1e15))))
      },
      "charCodeAt": { call throws(ScriptError) in
        let text = try indexed(call)
        let offset = Int(max(-1, min(try call.realm.integer(of: call[0]), 1e15)))
        return .number(text.codeUnit(at: offset).map { Double($0) } ?? .nan)
      },
      "codePointAt": { call throws(ScriptError) in
        let text = try indexed(call)
        let offset = Int(max(-1, min(try call.realm.integer(of: call[0]), 1e15)))
        guard let unit = text.codeUnit(at: offset) else { return .undefined }
        guard UTF16.isLeadSurrogate(unit), let trail = text.codeUnit(at: offset + 1),
          UTF16.isTrailSurrogate(trail)
        else {
          return .number(Double(unit))
        }
        return .number(Double(0x10000 + Int(unit & 0x3FF) << 10 + Int(trail & 0x3FF)))
      },
      "slice": { call throws(ScriptError) in
        let text = try indexed(call)
        let count = text.unitCount
        let start = try call.realm.clampedIndex(of: call[0], in: count, default: 0)
        let end = try call.realm.clampedIndex(of: call[1], in: count, default: count)
        return try text.slice(start..<max(start, end), in: call.realm)
      },
      "substring": { call throws(ScriptError) in
        let text = try indexed(call)
        let count = Double(text.unitCount)
        let start = min(max(0, try call.realm.integer(of: call[0])), count)
        var end = count
        if !call[1].isUndefined { end = min(max(0, try call.realm.integer(of: call[1])), count) }
        return try text.slice(Int(min(start, end))..<Int(max(start, end)), in: call.realm)
      },
      "substr": { call throws(ScriptError) in
        let text = try indexed(call)
        let count = text.unitCount
        let start = try call.realm.clampedIndex(of: call[0], in: count, default: 0)
        var length = Double(count - start)
        if !call[1].isUndefined { length = min(length, try call.realm.integer(of: call[1])) }
        return try text.slice(start..<start + Int(max(0, length)), in: call.realm)
      },
      "split": keepingSurrogates("split", split),
    ]
  }

  private static func split(_ call: Invocation) throws(ScriptError) -> ScriptValue {
    let text = try receiver(call)
    let limit =
      call[1].isUndefined ? Int.max : Int(UInt32(bitPattern: try call.realm.int32(of: call[1])))
    var pieces: [ScriptValue]
    if case .regularExpression(let expression)? = call[0].object?.content {
      pieces = try call.realm.split(text, by: expression)
    } else if call[0].isUndefined {
      pieces = [.string(text)]
    } else {
      let separator = try call.realm.text(of: call[0])
      if separator.isEmpty {
        try call.realm.charge(bytes: text.utf8.count * 48)
        let units = call.this.illFormedUnits ?? Array(text.utf16)
        pieces = units.map { ScriptString(units: [$0]).value }
      } else {
        pieces = text.pieces(between: separator).map { .string($0) }
      }
    }
    if pieces.count > limit { pieces.removeLast(pieces.count - limit) }
    return .object(try call.realm.array(pieces))
  }

  /// The position at which a search starts. A negative one does not count from the end.
  static func position(_ call: Invocation, in count: Int, forNaN fallback: Int = 0)
    throws(ScriptError) -> Int
  {
    let number = try call.realm.number(of: call[1])
    return number.isNaN ? fallback : Int(max(0, min(number, Double(count))))
  }

  private static func searched(_ call: Invocation) throws(ScriptError) -> (
    ScriptString, String, Int
  ) {
    let text = try indexed(call)
    if case .regularExpression? = call[0].object?.content {
      throw call.realm.typeError("First argument must not be a regular expression")
    }
    let start = try position(call, in: text.unitCount)
    return (text, try call.realm.text(of: call[0]), start)
  }

  private static func firstIndex(_ call: Invocation) throws(ScriptError) -> Int? {
    let (text, wanted, start) = try searched(call)
    let found = text.firstIndex(of: wanted, from: start)
    try call.realm.countScan(bytes: 4 * ((found ?? text.unitCount) - start))
    return found
  }

  private static var stringSearches: KeyValuePairs<String, NativeFunction> {
    [
      "indexOf": { call throws(ScriptError) in
        .number(Double(try firstIndex(call) ?? -1))
      },
      "lastIndexOf": { call throws(ScriptError) in
        let text = try receiver(call)
        let wanted = try call.realm.text(of: call[0])
        let start = try position(call, in: text.unitCount, forNaN: text.unitCount)
        return .number(Double(text.lastUnit(of: wanted, upTo: start) ?? -1))
      },
      "includes": { call throws(ScriptError) in
        .boolean(try firstIndex(call) != nil)
      },
      "startsWith": { call throws(ScriptError) in
        let (text, wanted, start) = try searched(call)
        let part = text.text(start..<start + wanted.unitCount)
        return .boolean(part.utf8.starts(with: wanted.utf8))
      },
      "endsWith": { call throws(ScriptError) in
        let text = try indexed(call)
        let end = call[1].isUndefined ? text.unitCount : try position(call, in: text.unitCount)
        let wanted = try call.realm.text(of: call[0])
        let part = text.text(end - wanted.unitCount - 1..<end)
        return .boolean(part.utf8.reversed().starts(with: wanted.utf8.reversed()))
      },
      "localeCompare": { call throws(ScriptError) in
        let (a, b) = (try receiver(call), try call.realm.text(of: call[0]))
        return .number(Double(try LocaleOrder(call).compare(a, b)))
      },
    ]
  }

  /// The receiver of a locale case conversion. Locales with their own case rules are rejected.
  private static func localeReceiver(_ call: Invocation, _ method: String) throws(ScriptError)
    -> String
  {
    try LocaleOptions.read(call, of: method) { options throws(ScriptError) in
      let language = options.locale.prefix { $0 != "-" }
      if ["tr", "az", "lt", "el"].contains(language) { throw options.unsupportedLocale }
    }
    return try receiver(call)
  }

  private static var stringForms: KeyValuePairs<String, NativeFunction> {
    [
      "toUpperCase": { call throws(ScriptError) in .string(try receiver(call).uppercased()) },
      "toLowerCase": { call throws(ScriptError) in .string(try receiver(call).lowercasedInContext)
      },
      "toLocaleUpperCase": { call throws(ScriptError) in
        .string(try localeReceiver(call, "toLocaleUpperCase").uppercased())
      },
      "toLocaleLowerCase": { call throws(ScriptError) in
        .string(try localeReceiver(call, "toLocaleLowerCase").lowercasedInContext)
      },
      "trim": { call throws(ScriptError) in .string(NumberText.trimmed(try receiver(call))) },
      "trimStart": { call throws(ScriptError) in
        .string(NumberText.trimmed(try receiver(call), atEnd: false))
      },
      "trimEnd": { call throws(ScriptError) in
        .string(NumberText.trimmed(try receiver(call), atStart: false))
      },
      "padStart": { call throws(ScriptError) in
        let (text, filling) = try padding(call)
        return .string(filling + text)
      },
      "padEnd": { call throws(ScriptError) in
        let (text, filling) = try padding(call)
        return .string(text + filling)
      },
      "repeat": { call throws(ScriptError) in
        let text = try receiver(call)
        let count = try call.realm.integer(of: call[0])
        guard count >= 0, count.isFinite else {
          throw call.realm.rangeError("Invalid count value: \(try call.realm.text(of: call[0]))")
        }
        guard !text.isEmpty, count > 0 else { return .string("") }
        try call.realm.checkTextLength(Int(min(Double(text.utf8.count) * count, 1e12)))
        return .string(String(repeating: text, count: Int(count)))
      },
      "concat": { call throws(ScriptError) in
        var text = try indexed(call)
        for argument in call.arguments {
          text = try call.realm.concatenate(text, try call.realm.string(of: argument))
        }
        return text.value
      },
      "normalize": { call throws(ScriptError) in
        let text = try receiver(call)
        let name = if case .undefined = call[0] { "NFC" } else { try call.realm.text(of: call[0]) }
        guard let form = NormalizationForm(rawValue: name) else {
          throw call.realm.rangeError(
            "The normalization form should be one of NFC, NFD, NFKC, NFKD.")
        }
        try call.realm.charge(bytes: form.workSizeBytes(for: text.utf8.count))
        let result = form.normalize(text)
        try call.realm.checkTextLength(result.utf8.count)
        return .string(result)
      },
      "toString": { call throws(ScriptError) in .string(try receiver(call)) },
      "valueOf": { call throws(ScriptError) in .string(try receiver(call)) },
    ]
  }

  /// The receiver of `padStart` or `padEnd`, and the padding needed to reach the target length.
  private static func padding(_ call: Invocation) throws(ScriptError) -> (String, String) {
    let text = try receiver(call)
    let missing = try call.realm.integer(of: call[0]) - Double(text.unitCount)
    let filler = call[1].isUndefined ? " " : try call.realm.text(of: call[1])
    guard missing > 0, !filler.isEmpty else { return (text, "") }
    try call.realm.checkTextLength(Int(min(missing, 1e12)))
    let count = Int(missing)
    if ScriptString.flat(filler).isInsidePair(count % filler.unitCount) {
      throw call.realm.splitPairError
    }
    let times = count / filler.unitCount + 1
    return (text, String(repeating: filler, count: times).units(0..<count))
  }
}
