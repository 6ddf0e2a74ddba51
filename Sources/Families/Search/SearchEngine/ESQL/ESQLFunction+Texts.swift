import EngineAPI

/// String functions. As in Elasticsearch, a result longer than ``sizeBytesMax`` is null.
extension ESQLFunction {
  static let sizeBytesMax = 1 << 20

  private static func joined(_ texts: [String], by separator: String = "") -> ESQLValue {
    let size = texts.reduce(separator.utf8.count * texts.count) { $0 + $1.utf8.count }
    return size > sizeBytesMax ? .null : .text(texts.joined(separator: separator))
  }

  private static func repeated(_ text: String, _ count: Int) -> ESQLValue {
    guard count >= 0, count * text.utf8.count <= sizeBytesMax else { return .null }
    return .text(String(repeating: text, count: count))
  }

  /// Takes a substring, counting characters as Unicode code points.
  private static func part(
    _ text: String, _ choose: (Substring.UnicodeScalarView) -> Substring.UnicodeScalarView
  ) -> ESQLValue {
    .text(String(choose(text[...].unicodeScalars)))
  }

  /// - Parameter start: the one-based start position. A negative value counts from the end.
  private static func substring(_ text: String, from start: Int, length: Int?) -> ESQLValue {
    part(text) { scalars in
      let rest = start < 0 ? scalars.suffix(-start) : scalars.dropFirst(max(0, start - 1))
      return length.map { rest.prefix(max(0, $0)) } ?? rest
    }
  }

  static let texts: [String: ESQLFunction] = [
    "to_lower": text { $0.lowercased() }, "to_upper": text { $0.uppercased() },
    "trim": text { $0.trimmed },
    "ltrim": text { String($0.drop(while: \.isWhitespace)) },
    "rtrim": text { String($0.reversed().drop(while: \.isWhitespace).reversed()) },
    "reverse": text { String($0.reversed()) },
    "to_base64": text { Base64.text(of: Array($0.utf8)) },
    "from_base64": ESQLFunction(1, 1, .keyword) { arguments, _ in
      Base64.bytes(of: arguments[0].text).map { .text(String(decoding: $0, as: UTF8.self)) }
        ?? .null
    },
    "length": ESQLFunction(1, 1, .integer) { arguments, _ in
      .int(Int64(arguments[0].text.unicodeScalars.count))
    },
    "byte_length": ESQLFunction(1, 1, .integer) { arguments, _ in
      .int(Int64(arguments[0].text.utf8.count))
    },
    "bit_length": ESQLFunction(1, 1, .integer) { arguments, _ in
      .int(Int64(arguments[0].text.utf8.count * 8))
    },
    "concat": ESQLFunction(1, 1000, .keyword) { arguments, _ in joined(arguments.map(\.text)) },
    "space": ESQLFunction(1, 1, .keyword) { arguments, _ in repeated(" ", clampedInt(arguments[0]))
    },
    "repeat": ESQLFunction(2, 2, .keyword) { arguments, _ in
      repeated(arguments[0].text, clampedInt(arguments[1]))
    },
    "starts_with": ESQLFunction(2, 2, .boolean) { arguments, _ in
      .bool(arguments[0].text.utf8.starts(with: arguments[1].text.utf8))
    },
    "ends_with": ESQLFunction(2, 2, .boolean) { arguments, _ in
      .bool(arguments[0].text.utf8.reversed().starts(with: arguments[1].text.utf8.reversed()))
    },
    "left": ESQLFunction(2, 2, .keyword) { arguments, _ in
      part(arguments[0].text) { $0.prefix(max(0, clampedInt(arguments[1]))) }
    },
    "right": ESQLFunction(2, 2, .keyword) { arguments, _ in
      part(arguments[0].text) { $0.suffix(max(0, clampedInt(arguments[1]))) }
    },
    "substring": ESQLFunction(2, 3, .keyword) { arguments, _ in
      substring(
        arguments[0].text, from: clampedInt(arguments[1]),
        length: arguments.count > 2 ? clampedInt(arguments[2]) : nil)
    },
    "replace": ESQLFunction(3, 3, .keyword) { (arguments, context) throws(SearchError) in
      let meter = AnalysisMeter(context.budget)
      let result = CharacterFilters.replace(
        try Pattern(arguments[1].text), arguments[2].text,
        in: FilteredText(Array(arguments[0].text.utf8)), sizeBytesMax: sizeBytesMax, meter)
      try meter.check()
      return result.map { .text(String(decoding: $0.bytes, as: UTF8.self)) } ?? .null
    },
    "locate": ESQLFunction(2, 3, .integer) { arguments, _ in
      let start = max(0, (arguments.count > 2 ? clampedInt(arguments[2]) : 1) - 1)
      guard !arguments[1].text.isEmpty else { return .int(1) }
      let rest = String(arguments[0].text[...].unicodeScalars.dropFirst(start))
      let parts = rest.components(separatedBy: arguments[1].text)
      return .int(parts.count > 1 ? Int64(start + parts[0].unicodeScalars.count) + 1 : 0)
    },
    "split": ESQLFunction(2, 2, .keyword) { arguments, _ in
      .multivalue(
        arguments[0].text.components(separatedBy: arguments[1].text).map { .text($0) })
    },
    "mv_concat": ESQLFunction(2, 2, .keyword) { arguments, _ in
      joined(arguments[0].values.map(\.text), by: arguments[1].text)
    },
    "cidr_match": ESQLFunction(2, 1000, .boolean) { arguments, _ in
      guard let address = IPAddress.bytes(of: arguments[0].text) else { return .null }
      return .bool(
        arguments.dropFirst().contains { block in
          IPAddress.range(of: block.text).map { range in
            !address.lexicographicallyPrecedes(range.first)
              && !range.last.lexicographicallyPrecedes(address)
          } ?? false
        })
    },
  ]
}
