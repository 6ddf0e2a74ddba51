import EngineAPI

/// Encodes a row's key as one string: the key of its records in the topic, the suffix of its key in
/// kv, and its `_id` in search. Different keys always have different encodings.
///
/// | key | name |
/// | --- | --- |
/// | 7, or 'ada' | `7`, `ada` |
/// | (7, 'x') | `7,x` |
/// | ('Lee,Jr', 'Ann') | `"Lee,Jr",Ann` |
/// | `_id` 1, and `_id` "1" | `1`, `"1"` |
package enum RecordKey {
  /// - Parameter key: in the order of the table's columns.
  package static func of(_ key: [JSON.Member], in shape: FlowShape) -> String {
    key.map { member in
      let isJSON = shape.columns.contains { $0.name == member.name && $0.type == "jsonb" }
      let text = isJSON ? ofAnyType(member.value) : Change.text(member.value)
      let isAmbiguous =
        text.isEmpty || text.utf8.first == UInt8(ascii: "\"")
        || key.count > 1 && text.utf8.contains(UInt8(ascii: ","))
      return isAmbiguous ? JSON.string(text).serialized() : text
    }.joined(separator: ",")
  }

  /// - Parameter id: a document's `_id` in relaxed Extended JSON.
  package static func of(id: JSON) -> String {
    guard case .object(let members) = id, members.count == 1,
      let text = members[0].value.stringValue, ["$oid", "$date"].contains(members[0].name)
    else { return ofAnyType(id) }
    return text
  }

  /// A string keeps its quotes where it could be mistaken for a value of another type.
  private static func ofAnyType(_ value: JSON) -> String {
    guard let text = value.stringValue else { return value.serialized(spaced: true) }
    let bytes = Array(text.utf8)
    let isObjectID = bytes.count == 24 && text.allSatisfy(\.isHexDigit)
    let isDate = bytes.count > 19 && bytes[10] == UInt8(ascii: "T") && text.hasSuffix("Z")
    let isAmbiguous = bytes.isEmpty || isObjectID || isDate || (try? JSON(parsing: bytes)) != nil
    return isAmbiguous ? value.serialized() : text
  }
}
