import EngineAPI
import RegularExpressions

/// Elasticsearch's character filters.
enum CharacterFilters {
  static func make(_ name: String, type: String, _ settings: JSON) throws(SearchFault)
    -> CharacterFilter
  {
    switch type {
    case "html_strip": return CharacterFilter(name: name, apply: withoutTags)
    case "mapping": return CharacterFilter(name: name, apply: try mapping(settings))
    case "pattern_replace":
      let pattern = try Pattern(definition: settings)
      let replacement = settings["replacement"]?.text ?? ""
      return CharacterFilter(name: name) { replace(pattern, replacement, in: $0, $1) }
    default: throw .illegalArgument("failed to find global char_filter under [\(name)]")
    }
  }

  /// A text that would become larger than 64 MiB stays as it is.
  private static func replace(
    _ pattern: Pattern, _ replacement: String, in text: FilteredText, _ meter: AnalysisMeter
  ) -> FilteredText {
    replace(pattern, replacement, in: text, sizeBytesMax: 64 << 20, meter) ?? text
  }

  /// `$1` in a replacement stands for a group.
  /// - Returns: nil if the text would become too large.
  static func replace(
    _ pattern: Pattern, _ replacement: String, in text: FilteredText, limit: Int = .max,
    sizeBytesMax: Int, _ meter: AnalysisMeter
  ) -> FilteredText? {
    let matches = pattern.matches(in: text.bytes, limit: limit, meter)
    guard !matches.isEmpty else { return text }
    let template: JavaReplacement
    do throws(RegularExpressionFault) {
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
      guard size <= sizeBytesMax, meter.take(96 + sizeBytes) else { return nil }
      changes.append((whole, template.bytes(for: match, in: text.bytes)))
    }
    return text.replacing(changes, meter)
  }

  /// `ph => f`: of several that fit the longest counts.
  private static func mapping(_ settings: JSON) throws(SearchFault) -> (FilteredText, AnalysisMeter)
    -> FilteredText
  {
    var rules: [(from: [UInt8], to: [UInt8])] = []
    for rule in settings["mappings"]?.list.compactMap(\.text) ?? [] {
      let sides = rule.components(separatedBy: "=>")
      guard sides.count == 2 else {
        throw .illegalArgument("Invalid Mapping Rule : [\(rule)]")
      }
      rules.append((Array(sides[0].trimmed.utf8), Array(sides[1].trimmed.utf8)))
    }
    rules.sort { $0.from.count > $1.from.count }
    return { [rules] text, meter in
      var changes: [(range: Range<Int>, bytes: [UInt8])] = []
      var place = 0
      while place < text.bytes.count, meter.take(48) {
        let rest = text.bytes[place...]
        if let rule = rules.first(where: { !$0.from.isEmpty && rest.starts(with: $0.from) }) {
          changes.append((place..<place + rule.from.count, rule.to))
          place += rule.from.count
        } else {
          place += 1
        }
      }
      return text.replacing(changes, meter)
    }
  }

  private static let entities: [String: String] = [
    "amp": "&", "lt": "<", "gt": ">", "quot": "\"", "apos": "'", "nbsp": " ",
  ]

  /// Others end a word.
  private static let inlineTags: Set<String> = [
    "a", "b", "i", "em", "strong", "span", "u", "code",
  ]

  private static func withoutTags(_ text: FilteredText, _ meter: AnalysisMeter) -> FilteredText {
    var changes: [(range: Range<Int>, bytes: [UInt8])] = []
    var place = 0
    let bytes = text.bytes
    let lastTagEnd = bytes.lastIndex(of: UInt8(ascii: ">")) ?? 0
    while place < bytes.count, meter.take(32) {
      if bytes[place] == UInt8(ascii: "<"), place < lastTagEnd,
        ASCII.isLetter(bytes[place + 1]) || "/!?".utf8.contains(bytes[place + 1]),
        let end = bytes[place...].firstIndex(of: UInt8(ascii: ">"))
      {
        let tag = bytes[(place + 1)..<end].drop { $0 == UInt8(ascii: "/") }
        let name = String(decoding: tag.prefix(while: ASCII.isLetter), as: UTF8.self)
        let isInline = inlineTags.contains(name.lowercased())
        changes.append((place..<end + 1, isInline ? [] : [0x0A]))
        place = end + 1
      } else if bytes[place] == UInt8(ascii: "&"),
        let end = bytes[place...].prefix(10).firstIndex(of: UInt8(ascii: ";")),
        let character = entity(String(decoding: bytes[(place + 1)..<end], as: UTF8.self))
      {
        changes.append((place..<end + 1, Array(character.utf8)))
        place = end + 1
      } else {
        place += 1
      }
    }
    return text.replacing(changes, meter)
  }

  private static func entity(_ name: String) -> String? {
    if let known = entities[name] { return known }
    guard name.hasPrefix("#") else { return nil }
    let digits = name.dropFirst()
    let value = digits.hasPrefix("x") ? UInt32(digits.dropFirst(), radix: 16) : UInt32(digits)
    return value.flatMap { Unicode.Scalar($0) }.map { String($0) }
  }
}
