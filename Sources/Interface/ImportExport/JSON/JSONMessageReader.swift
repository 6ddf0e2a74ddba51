import EngineAPI

/// Reads the values of a JSON file as messages. The first cell is a value's exact text, and the
/// second is the member that may serve as its key.
final class JSONMessageReader {
  let values: JSONValues
  /// The key member, chosen from those of the first message.
  private(set) var keyName: String?
  private let requestedKey: String?
  private var isFirst = true

  /// - Parameter key: the key member's name; empty for no key, nil to infer it.
  init(_ elements: JSONElements, rowsMember: String?, key: String?, isChecked: Bool) {
    values = JSONValues(elements, rowsMember: rowsMember, areDocuments: true)
    (values.isChecked, values.infersRows) = (isChecked, true)
    requestedKey = key
  }

  func next(_ record: inout Record) throws(EngineError) -> Bool {
    guard let element = try values.next() else { return false }
    var text: [UInt8] = []
    switch element {
    case .value(let value): value.write(to: &text)
    case .verbatim(let bytes), .undecodable(let bytes):
      // Indentation is the file's layout. Consumers and `\copy` expect one message per line.
      if bytes.contains(0x0A), let value = try? JSON(parsing: bytes) {
        value.write(to: &text)
      } else {
        text = bytes
      }
    }
    record.begin(line: values.line)
    record.add(text, .json)
    if isFirst || keyName != nil, let key = try key(of: text) { record.add(key) }
    record.pad(to: 2)
    return true
  }

  private func key(of text: [UInt8]) throws(EngineError) -> JSON? {
    defer { isFirst = false }
    guard
      let value = (try? JSON(parsing: text))
        ?? (try? JSON(parsing: JSONText.withoutNonFinite(text)))
    else { return nil }
    if isFirst {
      let names: [String] = if case .object(let members) = value { members.map(\.name) } else { [] }
      keyName = try KeySurvey(names, requestedKey).uniqueIndex.map { names[$0] }
    }
    guard let keyName else { return nil }
    return value[keyName]
  }
}
