import Core
import RegularExpressions

/// A regular expression made of named ones: `%{IP:client} %{WORD:method} %{NUMBER:bytes:int}`.
///
/// Names stand for expressions that may have names in them again.
struct GrokPattern {
  private struct Group {
    var index: Int
    var name: String
    var type: String?
  }

  private var groups: [Group] = []
  private let expression: OrderedExpression

  /// - Parameter definitions: patterns of the request, by their names.
  init(_ source: String, _ definitions: [String: String] = [:]) throws(SearchFault) {
    var expansion = Expansion(definitions: definitions)
    try expansion.add(Array(source), depth: 0)
    groups = expansion.groups
    do throws(RegularExpressionFault) {
      expression = try OrderedExpression(expansion.text)
    } catch { throw .illegalArgument("Invalid regex pattern found in: [\(source)]") }
  }

  /// What a query has of it, each name once.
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

  /// - Returns: names and values, in order; nil if the text does not fit.
  func match(_ text: String, _ budget: StatementBudget) throws(SearchFault) -> [(
    name: String, value: JSON
  )]? {
    let scalars = Array(text.unicodeScalars)
    let found: [Range<Int>?]?
    do throws(RegularExpressionFault) {
      found = try expression.firstMatch(in: scalars.map(\.value), from: 0, budget: budget)
    } catch {
      try PlanRunner.poll(budget)
      throw .illegalArgument("grok pattern matching was interrupted: it takes too many steps")
    }
    guard let found else { return nil }
    return groups.compactMap { group in
      guard group.index < found.count, let range = found[group.index] else { return nil }
      let value = String(String.UnicodeScalarView(scalars[range]))
      switch group.type {
      case "int", "integer", "long": return Int64(value).map { (group.name, .int($0)) }
      case "float", "double": return Double(value).map { (group.name, .double($0)) }
      case "boolean": return (group.name, .bool(value.lowercased() == "true"))
      default: return (group.name, .string(value))
      }
    }
  }

  /// The text with something in the place of each named part that is found.
  func replace(
    in text: String, _ budget: StatementBudget, by replacement: (String) -> String
  ) throws(SearchFault) -> String {
    let scalars = Array(text.unicodeScalars)
    let values = scalars.map(\.value)
    var result = String.UnicodeScalarView()
    var place = 0
    while place < scalars.count {
      let found: [Range<Int>?]?
      do throws(RegularExpressionFault) {
        found = try expression.firstMatch(in: values, from: place, budget: budget)
      } catch {
        try PlanRunner.poll(budget)
        throw .illegalArgument("grok pattern matching was interrupted: it takes too many steps")
      }
      guard let found, let whole = found[0], !whole.isEmpty else { break }
      for group in groups {
        guard group.index < found.count, let range = found[group.index], range.lowerBound >= place
        else { continue }
        result += scalars[place..<range.lowerBound]
        result += replacement(group.name).unicodeScalars
        place = range.upperBound
      }
      result += scalars[place..<max(place, whole.upperBound)]
      place = max(place, whole.upperBound)
    }
    result += scalars[place...]
    return String(result)
  }

  /// Puts expressions in the place of names, and counts groups.
  private struct Expansion {
    let definitions: [String: String]
    var text = ""
    var groups: [Group] = []
    private var groupCount = 0

    init(definitions: [String: String]) { self.definitions = definitions }

    mutating func add(_ source: [Character], depth: Int) throws(SearchFault) {
      guard depth < 40, text.utf8.count < 1 << 18 else {
        throw .illegalArgument("circular reference in pattern")
      }
      var place = 0
      var isInClass = false
      while place < source.count {
        let character = source[place]
        if character == "\\", place + 1 < source.count {
          text += String(source[place...place + 1])
          place += 2
        } else if !isInClass, character == "%", place + 1 < source.count, source[place + 1] == "{",
          let end = source[place...].firstIndex(of: "}")
        {
          try add(reference: String(source[(place + 2)..<end]), depth: depth)
          place = end + 1
        } else if !isInClass, character == "(" {
          place = open(source, place)
        } else {
          if character == "[" { isInClass = true } else if character == "]" { isInClass = false }
          text.append(character)
          place += 1
        }
      }
    }

    /// `NAME`, `NAME:field`, `NAME:field:type`
    private mutating func add(reference: String, depth: Int) throws(SearchFault) {
      let parts = reference.split(separator: ":", omittingEmptySubsequences: false).map(String.init)
      guard let definition = definitions[parts[0]] ?? GrokLibrary.patterns[parts[0]] else {
        throw .illegalArgument("Unable to find pattern [\(parts[0])] in Grok's pattern dictionary")
      }
      if parts.count > 1, !parts[1].isEmpty {
        groupCount += 1
        groups.append(
          Group(
            index: groupCount, name: Self.path(parts[1]), type: parts.count > 2 ? parts[2] : nil))
        text += "("
      } else {
        text += "(?:"
      }
      try add(Array(definition), depth: depth + 1)
      text += ")"
    }

    /// `[client][ip]` is `client.ip`.
    private static func path(_ name: String) -> String {
      name.hasPrefix("[")
        ? String(name.dropFirst().dropLast()).components(separatedBy: "][").joined(separator: ".")
        : name
    }

    /// A bracket, and the name of its group if it has one.
    private mutating func open(_ source: [Character], _ place: Int) -> Int {
      text += "("
      guard place + 1 < source.count, source[place + 1] == "?" else {
        groupCount += 1
        return place + 1
      }
      guard place + 3 < source.count, source[place + 2] == "<", !"=!".contains(source[place + 3]),
        let end = source[place...].firstIndex(of: ">")
      else { return place + 1 }
      groupCount += 1
      groups.append(
        Group(index: groupCount, name: String(source[(place + 3)..<end]), type: nil))
      return end + 1
    }
  }
}
