import Core
import RegularExpressions

extension QueryFunction {
  static let patterns: [QueryFunction] = [
    QueryFunction(
      "REGEXP_EXTRACT", 2...3, always(.text), "what a pattern finds in a text",
      metered: firstFinding),
    QueryFunction(
      "REGEXP_EXTRACT_ALL", 2...3, always(.array(.text)), "all that a pattern finds in a text",
      metered: allFindings),
    QueryFunction(
      "REGEXP_REPLACE", 3...3, always(.text), "with `$1` and other letters for what is found",
      metered: replaced),
    QueryFunction(
      "REGEXP_SPLIT_TO_ARRAY", 2...2, always(.array(.text)), "the parts between what is found",
      metered: gaps),
  ]

  private static let firstFinding: MeteredBody = { values, meter in
    guard let found = matches(values[0], values[1], meter, limit: 1)?.first else { return .null }
    return found.group(values.count > 2 ? values[2].wholeNumber ?? 0 : 0)
  }

  private static let allFindings: MeteredBody = { values, meter in
    let group = values.count > 2 ? values[2].wholeNumber ?? 0 : 0
    return matches(values[0], values[1], meter).map { .list($0.map { $0.group(group) }) } ?? .null
  }

  private static let gaps: MeteredBody = { values, meter in
    guard let found = matches(values[1], values[0], meter), let text = values[0].plainText else {
      return .null
    }
    let letters = Array(text.unicodeScalars)
    let starts = [0] + found.map(\.range.upperBound)
    let ends = found.map(\.range.lowerBound) + [letters.count]
    return .list(zip(starts, ends).map { .text(Finding.text(letters[$0..<max($0, $1)])) })
  }

  /// One place where a pattern fits.
  private struct Finding {
    var letters: [Unicode.Scalar]
    var match: RegularExpression.Match

    var range: Range<Int> { match[0] ?? 0..<0 }

    func group(_ number: Int64) -> QueryValue {
      guard number >= 0, number < Int64(match.count), let range = match[Int(number)] else {
        return .null
      }
      return .text(Self.text(letters[range]))
    }

    static func text(_ letters: ArraySlice<Unicode.Scalar>) -> String {
      String(String.UnicodeScalarView(letters))
    }
  }

  /// - Returns: nil for a pattern that is none, or takes too long.
  private static func matches(
    _ pattern: QueryValue, _ value: QueryValue, _ meter: QueryMeter, limit: Int = .max
  ) -> [Finding]? {
    guard let pattern = pattern.plainText, let text = value.plainText else { return nil }
    var options = RegularExpression.Options()
    options.flavor = .perl
    // At worst, every character is a match.
    guard meter.allows(min(limit, text.utf8.count) * 128) else { return nil }
    let letters = Array(text.unicodeScalars)
    do throws(RegularExpressionFault) {
      let expression = try RegularExpression(Array(pattern.utf8), options)
      return try expression.matches(in: letters, limit: limit, budget: meter.budget).map {
        Finding(letters: letters, match: $0)
      }
    } catch {
      // Records an interruption, so that it is not mistaken for a null result.
      _ = meter.allows()
      return nil
    }
  }

  private static let replaced: MeteredBody = { values, meter in
    guard let found = matches(values[1], values[0], meter), let text = values[0].plainText,
      let template = values[2].plainText.map({ Array($0.unicodeScalars) })
    else { return .null }
    let letters = Array(text.unicodeScalars)
    var output = ""
    var place = 0
    let references = template.count { $0 == "$" }
    let sizeBytes = found.reduce(0) { $0 + template.count + references * $1.range.count }
    guard meter.allowsText(sizeBytes) else { return .null }
    for finding in found {
      output += Finding.text(letters[place..<finding.range.lowerBound])
      output += filled(template, finding)
      place = finding.range.upperBound
    }
    return .text(output + Finding.text(letters[place...]))
  }

  /// `$1` stands for the first group.
  private static func filled(_ template: [Unicode.Scalar], _ finding: Finding) -> String {
    var output = String.UnicodeScalarView()
    var place = 0
    while place < template.count {
      if template[place] == "$", place + 1 < template.count,
        let digit = Int64(String(template[place + 1]))
      {
        output.append(contentsOf: (finding.group(digit).plainText ?? "").unicodeScalars)
        place += 2
      } else {
        output.append(template[place])
        place += 1
      }
    }
    return String(output)
  }
}
