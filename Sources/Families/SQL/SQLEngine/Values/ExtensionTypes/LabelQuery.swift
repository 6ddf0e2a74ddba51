import EngineAPI
import SQLSyntax

/// lquery: a pattern that matches ltree paths, such as `Top.*{0,2}.sport*@.!football|tennis.Russ*`.
struct LabelQuery {
  /// One of the `|`-separated alternatives for a label.
  struct Variant {
    var text: [UInt8]
    /// The `*` modifier: match any label with this prefix.
    var isPrefix = false
    /// The `@` modifier: match case-insensitively.
    var ignoresCase = false
    /// The `%` modifier: match underscore-separated words of the label.
    var isWord = false

    /// The label with its modifiers.
    var formatted: [UInt8] {
      let marks = (isWord ? "%" : "") + (ignoresCase ? "@" : "") + (isPrefix ? "*" : "")
      return text + marks.utf8
    }

    /// - Throws: 42601 on a syntax error.
    init(_ bytes: some Collection<UInt8>) throws(EngineError) {
      text = Array(bytes)
      while let last = text.last, [42, 64, 37].contains(last) {
        if last == 42 { isPrefix = true }
        if last == 64 { ignoresCase = true }
        if last == 37 { isWord = true }
        text.removeLast()
      }
      guard !text.isEmpty, text.allSatisfy({ ASCII.isWord($0) || $0 >= 0x80 }) else {
        throw .sql(.syntaxError, "lquery syntax error at character 1")
      }
    }

    func matches(_ label: LabelPath.Label) -> Bool {
      let label = ignoresCase ? label.map { ASCII.lowercased($0) } : Array(label)
      let text = ignoresCase ? text.map { ASCII.lowercased($0) } : text
      guard isWord else { return isPrefix ? label.starts(with: text) : label == text }
      let words = text.split(separator: 95)
      let parts = label.split(separator: 95)
      guard !words.isEmpty, parts.count >= words.count else { return false }
      return (0...(parts.count - words.count)).contains { start in
        words.indices.allSatisfy {
          isPrefix ? parts[start + $0].starts(with: words[$0]) : parts[start + $0] == words[$0]
        }
      }
    }
  }

  private struct Level {
    /// The alternatives for this level, or empty for `*`.
    var variants: [Variant]
    var isNegated: Bool
    var count: ClosedRange<Int>

    var formatted: [UInt8] {
      var bounds = count.lowerBound == 0 ? "" : String(count.lowerBound)
      bounds += "," + (count.upperBound == .max ? "" : String(count.upperBound))
      if count.lowerBound == count.upperBound { bounds = String(count.lowerBound) }
      let suffix = count == (variants.isEmpty ? 0...Int.max : 1...1) ? "" : "{\(bounds)}"
      let prefix = variants.isEmpty ? "*" : isNegated ? "!" : ""
      return Array(prefix.utf8) + variants.map(\.formatted).joined(separator: [124]) + suffix.utf8
    }

    func matches(_ label: LabelPath.Label) -> Bool {
      variants.isEmpty || variants.contains { $0.matches(label) } != isNegated
    }
  }

  private let levels: [Level]

  var text: [UInt8] { Array(levels.map(\.formatted).joined(separator: [46])) }

  /// - Throws: 42601 on a syntax error.
  init(parsing text: [UInt8]) throws(EngineError) {
    var levels: [Level] = []
    for part in text.split(separator: 46, omittingEmptySubsequences: false) {
      var body = part
      var count: ClosedRange<Int>?
      if body.last == 125, let brace = body.lastIndex(of: 123) {
        count = try Self.range(body[(brace + 1)...].dropLast())
        body = body[..<brace]
      }
      if body.elementsEqual([42]) {
        levels.append(Level(variants: [], isNegated: false, count: count ?? 0...Int.max))
        continue
      }
      let isNegated = body.first == 33
      if isNegated { body = body.dropFirst() }
      let variants = try body.split(separator: 124, omittingEmptySubsequences: false).map {
        (variant) throws(EngineError) in try Variant(variant)
      }
      levels.append(Level(variants: variants, isNegated: isNegated, count: count ?? 1...1))
    }
    self.levels = levels
  }

  /// Parses a repetition count: `{n}`, `{n,}`, `{n,m}`, or `{,m}`.
  private static func range(_ text: ArraySlice<UInt8>) throws(EngineError) -> ClosedRange<Int> {
    let sides = text.split(separator: 44, omittingEmptySubsequences: false).map {
      String(decoding: $0, as: UTF8.self)
    }
    let low = sides.first.flatMap { $0.isEmpty ? 0 : Int($0) }
    let high = sides.count == 1 ? low : sides.last.flatMap { $0.isEmpty ? Int.max : Int($0) }
    guard sides.count <= 2, let low, let high, low >= 0, low <= high else {
      throw .sql(
        .syntaxError, "lquery syntax error", detail: "Low limit is greater than high limit.")
    }
    return low...high
  }

  /// Matches by tracking the set of reachable label positions after each level, which avoids
  /// exponential backtracking.
  func matches(_ labels: [LabelPath.Label], _ budget: StatementBudget)
    throws(EngineError) -> Bool
  {
    var reached: Set<Int> = [0]
    for level in levels {
      try budget.check()
      var next: Set<Int> = []
      for start in reached {
        var position = start
        var count = 0
        while true {
          if level.count.contains(count) { next.insert(position) }
          guard count < level.count.upperBound, position < labels.count,
            level.matches(labels[position])
          else { break }
          position += 1
          count += 1
        }
      }
      reached = next
    }
    return reached.contains(labels.count)
  }
}
