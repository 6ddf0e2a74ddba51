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
    var sign: Character?
    var order = 0
    var skipsRepeated = false
    /// The delimiter after the key; empty at the end of the pattern.
    var mark = ""
  }

  let source: String
  private let separator: String
  private var lead = ""
  private var keys: [Key] = []

  init(_ source: String, separator: String) throws(SearchFault) {
    self.source = source
    self.separator = separator
    let parts = source.components(separatedBy: "%{")
    lead = parts[0]
    for part in parts.dropFirst() {
      let sides = part.components(separatedBy: "}")
      guard sides.count > 1 else {
        throw SearchFault("dissect_exception", "Unable to parse pattern: \(source)")
      }
      var key = Key(name: sides[0], mark: sides.dropFirst().joined(separator: "}"))
      if key.name.hasSuffix("->") {
        key.name.removeLast(2)
        key.skipsRepeated = true
      }
      if let sign = key.name.first, "+?*&".contains(sign) {
        key.sign = sign
        key.name.removeFirst()
      }
      if key.sign == "+", let slash = key.name.lastIndex(of: "/") {
        key.order = Int(key.name[key.name.index(after: slash)...]) ?? 0
        key.name = String(key.name[..<slash])
      }
      keys.append(key)
    }
    guard !keys.isEmpty else {
      throw SearchFault(
        "dissect_exception", "Unable to parse pattern: \(source) Reason: Unable to find any keys")
    }
  }

  /// The field names that every match produces.
  var names: [String] {
    var names: [String] = []
    for key in keys where key.sign == nil || key.sign == "+" {
      if !key.name.isEmpty, !names.contains(key.name) { names.append(key.name) }
    }
    return names
  }

  /// - Returns: names and values in order of first occurrence; nil if the text does not match.
  func match(_ text: String) -> [(name: String, value: String)]? {
    guard text.hasPrefix(lead) else { return nil }
    var rest = text.dropFirst(lead.count)
    var parts: [(name: String, values: [(order: Int, text: String)])] = []
    var names: [String: String] = [:]
    for key in keys {
      let value: Substring
      if key.mark.isEmpty {
        value = rest
        rest = rest[rest.endIndex...]
      } else {
        var end = rest.startIndex
        while end < rest.endIndex, !rest[end...].hasPrefix(key.mark) {
          end = rest.index(after: end)
        }
        guard end < rest.endIndex else { return nil }
        value = rest[..<end]
        rest = rest[end...].dropFirst(key.mark.count)
        while key.skipsRepeated, rest.hasPrefix(key.mark) { rest = rest.dropFirst(key.mark.count) }
      }
      switch key.sign {
      case "?"?: continue
      case "*"?: names[key.name] = String(value)
      case "&"?: if let name = names[key.name] { parts.append((name, [(0, String(value))])) }
      default:
        if key.name.isEmpty { continue }
        if let place = parts.firstIndex(where: { $0.name == key.name }) {
          parts[place].values.append((key.order, String(value)))
        } else {
          parts.append((key.name, [(key.order, String(value))]))
        }
      }
    }
    return parts.map { name, values in
      let order = values.indices.sorted { (values[$0].order, $0) < (values[$1].order, $1) }
      return (name, order.map { values[$0].text }.joined(separator: separator))
    }
  }
}
