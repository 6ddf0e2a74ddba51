/// Splits a string at the delimiters between its keys: `%{date} [%{level}] %{text}`.
///
/// | key | meaning |
/// | --- | --- |
/// | `%{name}` | captures everything up to the next delimiter |
/// | `%{name->}` | also skips repeats of the delimiter |
/// | `%{+name}`, `%{+name/2}` | appends to a field, optionally in a given order |
/// | `%{?name}`, `%{}` | matches but captures nothing |
/// | `%{*name}`, `%{&name}` | take a field's name and its value from the input |
struct DissectPattern {
  private struct Key {
    var name: String
    var modifier: Character?
    var order = 0
    var skipsRepeated = false
    /// The delimiter after the key; empty at the end of the pattern.
    var delimiter = ""
  }

  let source: String
  private let separator: String
  private var prefix = ""
  private var keys: [Key] = []

  init(_ source: String, separator: String) throws(SearchError) {
    self.source = source
    self.separator = separator
    let parts = source.components(separatedBy: "%{")
    prefix = parts[0]
    for part in parts.dropFirst() {
      let sides = part.components(separatedBy: "}")
      guard sides.count > 1 else {
        throw SearchError("dissect_exception", "Unable to parse pattern: \(source)")
      }
      var key = Key(name: sides[0], delimiter: sides.dropFirst().joined(separator: "}"))
      if key.name.hasSuffix("->") {
        key.name.removeLast(2)
        key.skipsRepeated = true
      }
      if let sign = key.name.first, "+?*&".contains(sign) {
        key.modifier = sign
        key.name.removeFirst()
      }
      if key.modifier == "+", let slash = key.name.lastIndex(of: "/") {
        key.order = Int(key.name[key.name.index(after: slash)...]) ?? 0
        key.name = String(key.name[..<slash])
      }
      keys.append(key)
    }
    guard !keys.isEmpty else {
      throw SearchError(
        "dissect_exception", "Unable to parse pattern: \(source) Reason: Unable to find any keys")
    }
  }

  /// The field names that every match produces.
  var names: [String] {
    var names: [String] = []
    for key in keys where key.modifier == nil || key.modifier == "+" {
      if !key.name.isEmpty, !names.contains(key.name) { names.append(key.name) }
    }
    return names
  }

  /// - Returns: names and values in order of first occurrence; nil if the text does not match.
  func match(_ text: String) -> [(name: String, value: String)]? {
    guard text.utf8.starts(with: prefix.utf8) else { return nil }
    var rest = Array(text.utf8).dropFirst(prefix.utf8.count)
    var parts: [(name: String, values: [(order: Int, text: String)])] = []
    var (names, references) = ([String: String](), [String: String]())
    for key in keys {
      let value: String
      if key.delimiter.isEmpty {
        value = String(decoding: rest, as: UTF8.self)
        rest = rest[rest.endIndex...]
      } else {
        var end = rest.startIndex
        while end < rest.endIndex, !rest[end...].starts(with: key.delimiter.utf8) {
          end = rest.index(after: end)
        }
        guard end < rest.endIndex else { return nil }
        value = String(decoding: rest[..<end], as: UTF8.self)
        rest = rest[end...].dropFirst(key.delimiter.utf8.count)
        while key.skipsRepeated, rest.starts(with: key.delimiter.utf8) {
          rest = rest.dropFirst(key.delimiter.utf8.count)
        }
      }
      switch key.modifier {
      case "?"?: continue
      case "*"?, "&"?:
        if key.modifier == "*" { names[key.name] = value } else { references[key.name] = value }
        if let name = names[key.name], let value = references[key.name] {
          parts.append((name, [(0, value)]))
        }
      default:
        if key.name.isEmpty { continue }
        if let index = parts.firstIndex(where: { $0.name == key.name }) {
          if !keys.contains(where: { $0.name == key.name && $0.modifier == "+" }) {
            parts[index].values = []
          }
          parts[index].values.append((key.order, value))
        } else {
          parts.append((key.name, [(key.order, value)]))
        }
      }
    }
    return parts.map { name, values in
      let order = values.indices.sorted { (values[$0].order, $0) < (values[$1].order, $1) }
      return (name, order.map { values[$0].text }.joined(separator: separator))
    }
  }
}
