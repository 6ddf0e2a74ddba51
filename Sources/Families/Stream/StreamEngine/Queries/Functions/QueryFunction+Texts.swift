import EngineAPI

extension QueryFunction {
  static let texts: [QueryFunction] = [
    QueryFunction("UCASE", 1...1, always(.text), "in capitals") { text($0) { $0.uppercased() } },
    QueryFunction("LCASE", 1...1, always(.text), "the string in lowercase") {
      text($0) { $0.lowercased() }
    },
    QueryFunction("LEN", 1...1, always(.integer), "the number of characters") {
      $0[0].plainText.map { .integer(Int64($0.count)) } ?? .null
    },
    QueryFunction("TRIM", 1...1, always(.text), "the string without surrounding whitespace") {
      text($0) { String(decoding: Array($0.utf8).trimming { $0 <= 0x20 }, as: UTF8.self) }
    },
    QueryFunction("INITCAP", 1...1, always(.text), "the string with each word capitalized") {
      text($0) { text in
        text.split(separator: " ", omittingEmptySubsequences: false).map {
          $0.prefix(1).uppercased() + $0.dropFirst().lowercased()
        }.joined(separator: " ")
      }
    },
    QueryFunction("CONCAT", 1...99, always(.text), "the strings concatenated", acceptsNull: true) {
      .text($0.compactMap(\.plainText).joined())
    },
    QueryFunction(
      "CONCAT_WS", 2...99, always(.text), "the strings joined by the first argument",
      metered: {
        joined($0.dropFirst().compactMap(\.plainText), by: $0[0].plainText ?? "", $1)
      }),
    QueryFunction(
      "SUBSTRING", 2...3, always(.text), "the substring at a position, with an optional length",
      substring),
    QueryFunction(
      "INSTR", 2...2, always(.integer),
      "the 1-based position of a substring, or "
        + "0", metered: substringPosition),
    QueryFunction(
      "REPLACE", 3...3, always(.text), "the string with a substring replaced", metered: replacement
    ),
    QueryFunction(
      "SPLIT", 2...2, always(.array(.text)), "the string split at a delimiter", metered: split),
    QueryFunction("LPAD", 3...3, always(.text), "the string left-padded to a length") {
      padded($0, isInFront: true)
    },
    QueryFunction("RPAD", 3...3, always(.text), "the string right-padded to a length") {
      padded($0, isInFront: false)
    },
    QueryFunction(
      "EXTRACTJSONFIELD", 2...2, always(.text), "the value at a JSON path such as `$.a.b`"
    ) {
      extract($0[1].plainText ?? "", from: $0[0].plainText ?? "")
    },
  ]

  /// Applies a string transformation to the first argument; null stays null.
  static func text(_ values: [QueryValue], _ body: (String) -> String) -> QueryValue {
    values[0].plainText.map { .text(body($0)) } ?? .null
  }

  /// `SUBSTRING`. Positions start at 1, and negative positions count from the end.
  private static let substring: Body = { values in
    guard let start = values[1].integerValue, values.last?.isNull == false else { return .null }
    let letters = Array(values[0].plainText ?? "")
    let first = start >= 0 ? max(0, start - 1) : max(0, Int64(letters.count) + start)
    guard first < Int64(letters.count) else { return .text("") }
    let rest = letters[Int(first)...]
    guard values.count > 2 else { return .text(String(rest)) }
    guard let count = values[2].integerValue else { return .null }
    return .text(String(rest.prefix(Int(max(0, min(count, Int64(rest.count)))))))
  }

  static func joined(_ parts: [String], by separator: String, _ meter: QueryMeter) -> QueryValue {
    guard meter.allowsText(parts.reduce(0) { $0 + $1.utf8.count + separator.utf8.count }) else {
      return .null
    }
    return .text(parts.joined(separator: separator))
  }

  private static let substringPosition: MeteredBody = { values, meter in
    guard let text = values[0].plainText, let part = values[1].plainText,
      let found = meter.positions(of: Array(part.utf8), in: Array(text.utf8), limit: 1)
    else { return .null }
    guard let offset = found.first else { return .integer(0) }
    return .integer(Int64(String(decoding: text.utf8.prefix(offset), as: UTF8.self).count) + 1)
  }

  /// Splits a string at a separator; nil if the budget is exceeded.
  private static func parts(of text: String, between separator: String, _ meter: QueryMeter)
    -> [String]?
  {
    let (bytes, sign) = (Array(text.utf8), Array(separator.utf8))
    guard let ends = meter.positions(of: sign, in: bytes), meter.allows(ends.count * 128) else {
      return nil
    }
    return zip([0] + ends.map { $0 + sign.count }, ends + [bytes.count]).map {
      String(decoding: bytes[$0..<$1], as: UTF8.self)
    }
  }

  private static let replacement: MeteredBody = { values, meter in
    guard let text = values[0].plainText, let old = values[1].plainText,
      let new = values[2].plainText
    else { return .null }
    guard !old.isEmpty else { return .text(text) }
    return parts(of: text, between: old, meter).map { joined($0, by: new, meter) } ?? .null
  }

  private static let split: MeteredBody = { values, meter in
    guard let text = values[0].plainText, let separator = values[1].plainText else { return .null }
    guard !separator.isEmpty else {
      return meter.allows(text.utf8.count * 128) ? .list(text.map { .text(String($0)) }) : .null
    }
    return parts(of: text, between: separator, meter).map { .list($0.map { .text($0) }) } ?? .null
  }

  private static func padded(_ values: [QueryValue], isInFront: Bool) -> QueryValue {
    guard let count = values[1].integerValue, (0...100_000).contains(count),
      let filling = values[2].plainText.map({ Array($0) }), !filling.isEmpty
    else { return .null }
    return text(values) { text in
      let missing = Int(count) - text.count
      guard missing > 0 else { return String(text.prefix(Int(count))) }
      let rest = String((0..<missing).map { filling[$0 % filling.count] })
      return isInFront ? rest + text : text + rest
    }
  }

  /// Extracts the value at a path such as `$.users[0].name` from JSON text.
  private static func extract(_ path: String, from text: String) -> QueryValue {
    guard var json = try? JSON(parsing: firstDocument(in: text)) else { return .null }
    for part in path.split(whereSeparator: ".[]".contains).drop(while: { $0 == "$" }) {
      if case .array(let items) = json, let index = Int(part), items.indices.contains(index) {
        json = items[index]
      } else if let member = json[String(part)] {
        json = member
      } else {
        return .null
      }
    }
    if case .number(let digits) = json, !digits.contains(where: \.isLetter) { return .text(digits) }
    return QueryValue(json).plainText.map { .text($0) } ?? .null
  }

  /// Drops the text after the first object or array, which ksqlDB ignores.
  private static func firstDocument(in text: String) -> [UInt8] {
    var (depth, isQuoted, isEscaped) = (0, false, false)
    for (index, byte) in text.utf8.enumerated() {
      if byte == UInt8(ascii: "\""), !isEscaped { isQuoted.toggle() }
      isEscaped = !isEscaped && byte == UInt8(ascii: "\\")
      guard !isQuoted, "{[]}".utf8.contains(byte) else { continue }
      depth += "{[".utf8.contains(byte) ? 1 : -1
      if depth == 0 { return Array(text.utf8.prefix(index + 1)) }
    }
    return Array(text.utf8)
  }

  // MARK: - Masks

  static let masks: [QueryFunction] = [
    QueryFunction(
      "MASK", 1...5, always(.text), "with X, x and n for letters and digits",
      metered: {
        mask($0, masksFrom: 1, $1) { _, _ in true }
      }),
    partialMask("MASK_LEFT", "the first letters masked") { index, _, length in index < length },
    partialMask("MASK_RIGHT", "the last letters masked") { index, count, length in
      count - index <= length
    },
    partialMask("MASK_KEEP_LEFT", "all but the first masked") { index, _, length in index >= length
    },
    partialMask("MASK_KEEP_RIGHT", "all but the last masked") { index, count, length in
      count - index > length
    },
  ]

  /// - Parameter isMasked: called with a character's index, the character count, and the length
  ///   from the second argument.
  private static func partialMask(
    _ name: String, _ summary: String, _ isMasked: @escaping @Sendable (Int64, Int64, Int64) -> Bool
  ) -> QueryFunction {
    QueryFunction(
      name, 2...6, always(.text), summary,
      metered: { values, meter in
        mask(values, masksFrom: 2, meter) { isMasked($0, $1, values[1].integerValue ?? 0) }
      })
  }

  /// - Parameter first: the index of the first mask argument. The masks are for uppercase letters,
  ///   lowercase letters, digits and other characters.
  private static func mask(
    _ values: [QueryValue], masksFrom first: Int, _ meter: QueryMeter,
    _ isMasked: (Int64, Int64) -> Bool
  ) -> QueryValue {
    var signs = ["X", "x", "n", "-"]
    for (index, value) in values.dropFirst(first).enumerated() {
      signs[index] = value.plainText ?? ""
    }
    let widest = signs.map(\.utf8.count).max() ?? 0
    guard meter.allowsText((values[0].plainText?.utf8.count ?? 0) * (widest + 4)) else {
      return .null
    }
    return text(values) { text in
      let count = Int64(text.count)
      return text.enumerated().map { index, letter in
        guard isMasked(Int64(index), count), signs.count == 4 else { return String(letter) }
        let kind = letter.isUppercase ? 0 : letter.isLowercase ? 1 : letter.isNumber ? 2 : 3
        // A null mask leaves the character unchanged.
        return signs[kind].isEmpty ? String(letter) : signs[kind]
      }.joined()
    }
  }
}
