import EngineAPI

/// A value of a ``QueryResult``. A comparison ignores the names inside it, the scale of a number,
/// and the time of a timestamp at midnight.
struct ResultCell: Hashable {
  /// Deeper literals are compared as text.
  private static let depthMax = 16

  let text: String
  private var key: String
  /// The key without the order of any list.
  private let unorderedKey: String

  static let null = ResultCell(text: "NULL", key: "\0")

  private init(text: String, key: String) { (self.text, self.key, unorderedKey) = (text, key, key) }

  private init(text: String, items: [ResultCell], isList: Bool) {
    self.text = text
    guard isList || items.count != 1 else {
      (key, unorderedKey) = (items[0].key, items[0].unorderedKey)
      return
    }
    func joined(_ keys: [String]) -> String {
      (isList ? "[" : "{") + keys.map { "\($0.utf8.count):\($0)" }.joined()
    }
    key = joined(isList ? items.map(\.key) : items.map(\.key).sorted())
    unorderedKey = joined(items.map(\.unorderedKey).sorted())
  }

  init(_ text: String, depth: Int = 0) {
    if depth < Self.depthMax, let items = Self.items(ofLiteral: text) {
      let values = items.map { $0.prefixMatch(of: /\w+:\s/).map(\.range.upperBound) }
      let isMap = text.hasPrefix("{") && !values.contains(nil)
      let texts = zip(items, values).map { item, start in
        String(item[(isMap ? start ?? item.startIndex : item.startIndex)...])
      }
      self.init(text: text, items: texts.map { ResultCell($0, depth: depth + 1) }, isList: !isMap)
    } else if text.contains(".") || text.dropFirst().contains(where: "+-".contains),
      let number = Double(text), number.isFinite
    {
      // Two ways to an average can differ after about 12 digits.
      let rounded = Double(bitPattern: (number.bitPattern &+ 0x800) & ~0xFFF)
      let plain = String(text.trimmingSuffix { $0 == "0" }.trimmingSuffix { $0 == "." })
      self.init(
        text: text.contains(where: \.isLetter) ? text : plain,
        key: (Int(exactly: number) ?? Int(exactly: rounded)).map { "\($0)" } ?? "\(rounded)")
    } else {
      let isMidnight = [" 00:00:00", " 00:00:00+00"].contains { text.dropFirst(10) == $0 }
      self.init(text: text, key: isMidnight ? String(text.prefix(10)) : text)
    }
  }

  init(_ json: JSON) {
    switch json {
    case .null: self = .null
    case .array(let items):
      self.init(text: json.serialized(), items: items.map { ResultCell($0) }, isList: true)
    case .object(let members):
      self.init(text: json.serialized(), items: members.map { ResultCell($0.value) }, isList: false)
    default: self.init(json.stringValue ?? json.serialized())
    }
  }

  var ignoringOrder: ResultCell {
    var cell = self
    cell.key = unorderedKey
    return cell
  }

  static func == (left: Self, right: Self) -> Bool { left.key == right.key }
  func hash(into hasher: inout Hasher) { hasher.combine(key) }

  /// The elements of a list, an array or a map in a table's cell, such as `[1, 'a']`.
  private static func items(ofLiteral text: String) -> [String]? {
    guard ["[]", "{}"].contains(String(text.prefix(1) + text.suffix(1))) else { return nil }
    var (items, depth, quote, isEscaped) = ([""], 0, Character?.none, false)
    for character in text.dropFirst().dropLast() {
      if quote != nil {
        if character == quote, !isEscaped { quote = nil }
        isEscaped = character == "\\" && !isEscaped
      } else if "'\"".contains(character) {
        quote = character
      } else if character == ",", depth == 0 {
        items.append("")
        continue
      } else {
        depth += "[{(".contains(character) ? 1 : "]})".contains(character) ? -1 : 0
      }
      items[items.count - 1].append(character)
    }
    return depth == 0 && quote == nil && items != [""] ? items.map(\.trimmed) : nil
  }
}
