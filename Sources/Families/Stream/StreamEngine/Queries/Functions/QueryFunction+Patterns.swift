import RegularExpressions

extension QueryFunction {
  static let patterns: [QueryFunction] = [
    QueryFunction(
      "REGEXP_EXTRACT", 2...3, always(.text), "the first match of a pattern",
      metered: firstMatch),
    QueryFunction(
      "REGEXP_EXTRACT_ALL", 2...3, always(.array(.text)), "all matches of a pattern",
      metered: allMatches),
    QueryFunction(
      "REGEXP_REPLACE", 3...3, always(.text),
      "the string with each match replaced; `$1` is a group",
      metered: replaced),
    QueryFunction(
      "REGEXP_SPLIT_TO_ARRAY", 2...2, always(.array(.text)), "the string split at each match",
      metered: splitByPattern),
  ]

  private static let firstMatch: MeteredBody = { values, meter in
    search(values[1], for: values[0], meter, limit: 1) { text, matches, _ in
      matches.first.map { group(values.dropFirst(2).first, of: $0, in: text) } ?? .null
    }
  }

  private static let allMatches: MeteredBody = { values, meter in
    search(values[1], for: values[0], meter) { text, matches, _ in
      .list(matches.map { group(values.dropFirst(2).first, of: $0, in: text) })
    }
  }

  private static let splitByPattern: MeteredBody = { values, meter in
    search(values[0], for: values[1], meter) { text, matches, _ in
      // Java does not split at an empty match at the start.
      let ranges = matches.compactMap { $0[0] }.drop { $0.upperBound == 0 }
      let (starts, ends) = ([0] + ranges.map(\.upperBound), ranges.map(\.lowerBound) + [text.count])
      return .list(zip(starts, ends).map { .text(String(decoding: text[$0..<$1], as: UTF8.self)) })
    }
  }

  private static let replaced: MeteredBody = { values, meter in
    guard let template = values[2].plainText else { return .null }
    return search(values[0], for: values[1], meter) {
      (text, matches, pattern) throws(RegularExpressionError) in
      guard !matches.isEmpty else { return values[0] }
      let replacement = try JavaReplacement(template, for: pattern)
      guard meter.allowsText(matches.reduce(0) { $0 + replacement.sizeBytes(for: $1) }) else {
        return .null
      }
      var (output, end) = ([UInt8](), 0)
      for match in matches {
        guard let range = match[0] else { continue }
        output += text[end..<range.lowerBound] + replacement.bytes(for: match, in: text)
        end = range.upperBound
      }
      return .text(String(decoding: output + text[end...], as: UTF8.self))
    }
  }

  private static func group(_ number: QueryValue?, of match: PCREPattern.Match, in text: [UInt8])
    -> QueryValue
  {
    let index = Int(number?.integerValue ?? 0)
    guard match.indices.contains(index), let range = match[index] else { return .null }
    return .text(String(decoding: text[range], as: UTF8.self))
  }

  /// As in ksqlDB, an invalid pattern yields null. Exceeding a limit fails the statement.
  private static func search(
    _ value: QueryValue, for source: QueryValue, _ meter: QueryMeter, limit: Int = .max,
    _ body: ([UInt8], [PCREPattern.Match], PCREPattern) throws(RegularExpressionError) -> QueryValue
  ) -> QueryValue {
    guard let source = source.plainText, let text = value.plainText.map({ Array($0.utf8) }),
      // At worst, every character is a match.
      meter.allows(min(limit, text.count) * 128)
    else { return .null }
    do throws(RegularExpressionError) {
      let pattern = try PCREPattern(source, .java)
      let matches = try pattern.matches(in: text, limit: limit, budget: meter.budget)
      return try body(text, matches, pattern)
    } catch {
      switch error {
      case .invalid: break
      case .stopped(let stop): meter.fail(.stopped(stop))
      default: meter.fail(.usage("the regular expression failed: \(error.message)"))
      }
      return .null
    }
  }
}
