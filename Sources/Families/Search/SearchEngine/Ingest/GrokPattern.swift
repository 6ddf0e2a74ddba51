import EngineAPI
import RegularExpressions

/// A regular expression composed of named patterns: `%{IP:client} %{WORD:method}
/// %{NUMBER:bytes:int}`.
///
/// A pattern's definition can refer to other named patterns.
struct GrokPattern {
  private struct Group {
    var index: Int
    var name: String
    var type: String?
  }

  private let groups: [Group]
  private let expression: Pattern

  /// - Parameter definitions: the request's custom patterns, keyed by name.
  init(_ source: String, _ definitions: [String: String] = [:]) throws(SearchError) {
    var expansion = Expansion(definitions: definitions)
    try expansion.add(Array(source), depth: 0)
    do throws(RegularExpressionError) {
      expression = Pattern(source, compiled: try PCREPattern(expansion.text, .oniguruma))
    } catch {
      throw .illegalArgument("Invalid regex pattern found in: [\(source)]. \(error.message)")
    }
    groups = expression.compiled.groupNames.map { Self.group($0.index, named: $0.name) }
  }

  /// The name of a group is `field` or `field:type`. `[client][ip]` is the field `client.ip`.
  private static func group(_ index: Int, named text: String) -> Group {
    let parts = text.components(separatedBy: ":")
    let name =
      parts[0].hasPrefix("[")
      ? String(parts[0].dropFirst().dropLast()).components(separatedBy: "][").joined(separator: ".")
      : parts[0]
    return Group(index: index, name: name, type: parts.dropFirst().first)
  }

  /// The ES|QL columns that the pattern produces, without duplicates.
  var columns: [(name: String, type: ESQLType)] {
    var columns: [(name: String, type: ESQLType)] = []
    for group in groups where !columns.contains(where: { $0.name == group.name }) {
      let type: ESQLType =
        switch group.type {
        case "int", "integer": .integer
        case "long": .long
        case "float", "double": .double
        case "boolean": .boolean
        default: .keyword
        }
      columns.append((group.name, type))
    }
    return columns
  }

  /// - Returns: the captured names and values, in order; nil if the text does not match.
  func match(_ text: String, _ budget: StatementBudget) throws(SearchError) -> [(
    name: String, value: JSON
  )]? {
    let bytes = Array(text.utf8)
    guard let found = try expression.matches(in: bytes, limit: 1, budget).first else { return nil }
    return groups.compactMap { group in
      guard let range = found[group.index] else { return nil }
      let value = String(decoding: bytes[range], as: UTF8.self)
      switch group.type {
      case "int", "integer", "long": return Int64(value).map { (group.name, .int($0)) }
      case "float", "double": return Double(value).map { (group.name, .double($0)) }
      case "boolean": return (group.name, .bool(value.lowercased() == "true"))
      default: return (group.name, .string(value))
      }
    }
  }

  /// Replaces each named capture in the text with the result of `replacement`.
  func replace(
    in text: String, _ budget: StatementBudget, by replacement: (String) -> String
  ) throws(SearchError) -> String {
    let bytes = Array(text.utf8)
    var (result, end) = ([UInt8](), 0)
    for found in try expression.matches(in: bytes, budget) where found[0]?.isEmpty == false {
      for group in groups {
        guard let range = found[group.index], range.lowerBound >= end else { continue }
        result += bytes[end..<range.lowerBound] + replacement(group.name).utf8
        end = range.upperBound
      }
    }
    return String(decoding: result + bytes[end...], as: UTF8.self)
  }

  /// Expands pattern references into their regular expressions.
  private struct Expansion {
    let definitions: [String: String]
    var text = ""

    init(definitions: [String: String]) { self.definitions = definitions }

    mutating func add(_ source: [Character], depth: Int) throws(SearchError) {
      guard depth < 40, text.utf8.count < 1 << 18 else {
        throw .illegalArgument("circular reference in pattern")
      }
      var position = 0
      var isInClass = false
      while position < source.count {
        let character = source[position]
        if character == "\\", position + 1 < source.count {
          text += String(source[position...position + 1])
          position += 2
        } else if !isInClass, character == "%", position + 1 < source.count,
          source[position + 1] == "{",
          let end = source[position...].firstIndex(of: "}")
        {
          try add(reference: String(source[(position + 2)..<end]), depth: depth)
          position = end + 1
        } else {
          if character == "[" { isInClass = true } else if character == "]" { isInClass = false }
          text.append(character)
          position += 1
        }
      }
    }

    /// Expands a reference of the form `NAME`, `NAME:field` or `NAME:field:type`.
    private mutating func add(reference: String, depth: Int) throws(SearchError) {
      let parts = reference.split(separator: ":", omittingEmptySubsequences: false).map(String.init)
      guard let definition = definitions[parts[0]] ?? GrokLibrary.patterns[parts[0]] else {
        throw .illegalArgument("Unable to find pattern [\(parts[0])] in Grok's pattern dictionary")
      }
      let isNamed = parts.count > 1 && !parts[1].isEmpty
      text += isNamed ? "(?<\(parts[1...].joined(separator: ":"))>" : "(?:"
      try add(Array(definition), depth: depth + 1)
      text += ")"
    }
  }
}
