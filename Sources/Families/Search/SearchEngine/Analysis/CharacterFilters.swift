import EngineAPI
import RegularExpressions

/// Elasticsearch's character filters.
enum CharacterFilters {
  typealias Change = (FilteredText, AnalysisMeter) -> FilteredText

  /// - Returns: nil if `type` is not a known character filter.
  static func make(_ type: String, _ options: Options) throws(SearchError) -> Change? {
    switch type {
    case "html_strip": return HTMLStripper(keeping: try options.names("escaped_tags") ?? []).strip
    case "mapping":
      try options.unsupported("mappings_path")
      return try mapping(try options.texts("mappings") ?? [], isGiven: options.has("mappings"))
    case "pattern_replace":
      let pattern = try Pattern(options, isRequired: true)
      let replacement = try options.text("replacement") ?? ""
      // The text is left unchanged if the result would exceed 64 MiB.
      return { replace(pattern, replacement, in: $0, sizeBytesMax: 64 << 20, $1) ?? $0 }
    default: return nil
    }
  }

  /// Replaces the matches of a pattern. `$1` in the replacement refers to a capture group.
  /// - Returns: nil if the text would become too large.
  static func replace(
    _ pattern: Pattern, _ replacement: String, in text: FilteredText, limit: Int = .max,
    sizeBytesMax: Int, _ meter: AnalysisMeter
  ) -> FilteredText? {
    let matches = pattern.matches(in: text.bytes, limit: limit, meter)
    guard !matches.isEmpty else { return text }
    let template: JavaReplacement
    do throws(RegularExpressionError) {
      template = try JavaReplacement(replacement, for: pattern.compiled)
    } catch {
      meter.fail(.illegalArgument(error.message))
      return text
    }
    var changes: [(range: Range<Int>, bytes: [UInt8])] = []
    var size = text.bytes.count
    for match in matches {
      guard let whole = match[0] else { continue }
      let sizeBytes = template.sizeBytes(for: match)
      size += sizeBytes - whole.count
      guard size <= sizeBytesMax, meter.reserve(96 + sizeBytes) else { return nil }
      changes.append((whole, template.bytes(for: match, in: text.bytes)))
    }
    return text.replacing(changes, meter)
  }

  /// Rules such as `ph => f`. Of several that match, the longest wins.
  static func mapping(_ lines: [String], isGiven: Bool = true) throws(SearchError) -> Change {
    if !isGiven {
      try Options.reject(
        .illegalArgument("mapping requires either `mappings` or `mappings_path` to be configured"))
    }
    var rules: [[UInt8]: [UInt8]] = [:]
    for line in lines {
      let sides = line.components(separatedBy: "=>")
      let from = Escapes.resolved(sides.dropLast().joined(separator: "=>").trimmed)
      guard !from.isEmpty, rules[from] == nil else {
        try Options.reject(.illegalArgument("Invalid Mapping Rule : [\(line)]"))
        continue
      }
      rules[from] = Escapes.resolved(sides.last?.trimmed ?? "")
    }
    let lengths = Dictionary(grouping: rules.keys) { $0[0] }
      .mapValues { Set($0.map(\.count)).sorted(by: >) }
    return { [rules] text, meter in
      var changes: [(range: Range<Int>, bytes: [UInt8])] = []
      var offset = 0
      scan: while offset < text.bytes.count, meter.reserve(48) {
        for length in lengths[text.bytes[offset]] ?? [] where offset + length <= text.bytes.count {
          guard let bytes = rules[Array(text.bytes[offset..<offset + length])] else { continue }
          changes.append((offset..<offset + length, bytes))
          offset += length
          continue scan
        }
        offset += 1
      }
      return text.replacing(changes, meter)
    }
  }
}
