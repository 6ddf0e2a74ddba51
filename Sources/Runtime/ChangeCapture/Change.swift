import EngineAPI

/// A change event for one row or document, as encoded in the stream:
///
///     {"number": 7, "operation": "update", "key": {"id": 1}, "row": {"id": 1, "name": "Ada"},
///      "source": "sql users", "schema": "3f0c…"}
package struct Change: Equatable {
  package enum Operation: String {
    /// A row from the initial snapshot.
    case read
    case insert, update, delete
    /// All rows were removed. The event has no key.
    case truncate
  }

  /// A sequence number that increases with each change to the same row.
  package var number: Int
  package var operation: Operation
  /// The row's key columns and their values.
  package var key: [JSON.Member]
  /// The row after the change; nil if it was deleted.
  package var row: [JSON.Member]?
  /// The source's position after this change, in a source-specific format. It is not serialized.
  package var position = ""

  /// The ``RecordKey`` text, which is sent as the key of the stream record.
  package var name = ""
  /// The family and the table; nil in records of earlier releases.
  package var source: String?
  /// The ``FlowShape/version`` under which it was captured; nil in records of earlier releases.
  package var schema: String?
  /// What ``number`` adds to the source's own number, since the source was replaced by older data.
  var shift = 0

  package var json: JSON {
    let json: JSON = [
      "number": .int(number), "operation": .string(operation.rawValue), "key": .object(key),
      "row": row.map { .object($0) } ?? .null, "source": .string(source ?? ""),
      "schema": .string(schema ?? ""),
    ]
    guard shift != 0, case .object(let members) = json else { return json }
    return .object(members + [.init("shift", .int(shift))])
  }

  /// - Returns: nil if the record is not a change event, as when another producer writes to the
  ///   stream.
  package init?(_ json: JSON, name: String) {
    guard case .number(let digits)? = json["number"], let number = Int(digits),
      let operation = json["operation"]?.stringValue.flatMap({ Operation(rawValue: $0) }),
      case .object(let key)? = json["key"], !key.isEmpty || operation == .truncate
    else { return nil }
    (self.number, self.operation, self.key) = (number, operation, key)
    (self.name, source, schema) = (name, json["source"]?.stringValue, json["schema"]?.stringValue)
    if case .number(let digits)? = json["shift"] { shift = Int(digits) ?? 0 }
    if case .object(let row)? = json["row"] { self.row = row }
    if row == nil, operation != .delete, operation != .truncate { return nil }
  }

  package init(
    number: Int, _ operation: Operation, key: [JSON.Member], row: [JSON.Member]?,
    position: String = ""
  ) {
    (self.number, self.operation, self.key) = (number, operation, key)
    (self.row, self.position) = (row, position)
  }

  /// Formats a value for display, with strings unquoted.
  package static func text(_ value: JSON) -> String {
    value.stringValue ?? value.serialized(spaced: true)
  }
}
