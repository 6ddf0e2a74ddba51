import EngineAPI

/// A change of one row or document, as it travels through the stream:
///
///     {"number": 7, "operation": "update", "key": {"id": 1}, "row": {"id": 1, "name": "Ada"},
///      "source": "sql users", "schema": "3f0c…"}
package struct Change: Equatable {
  package enum Operation: String {
    /// It was there when the flow began.
    case read
    case insert, update, delete
    /// All rows are gone at once: there is no key.
    case truncate
  }

  /// Grows with each change of the same row.
  package var number: Int
  package var operation: Operation
  /// What tells the row from others, by column.
  package var key: [JSON.Member]
  /// Nil if it is gone.
  package var row: [JSON.Member]?
  /// Where its source stands behind it, in the source's own words. It does not travel.
  package var place = ""

  /// See ``RowName``. It travels as the key of the record.
  package var name = ""
  /// The family and the table; nil in records of earlier releases.
  package var source: String?
  /// The ``FlowShape/version`` under which it was captured; nil in records of earlier releases.
  package var schema: String?

  package var json: JSON {
    [
      "number": .int(number), "operation": .string(operation.rawValue), "key": .object(key),
      "row": row.map { .object($0) } ?? .null, "source": .string(source ?? ""),
      "schema": .string(schema ?? ""),
    ]
  }

  /// - Returns: nil for what is no change: somebody else writes to the stream, too.
  package init?(_ json: JSON, name: String) {
    guard case .number(let digits)? = json["number"], let number = Int(digits),
      let operation = json["operation"]?.stringValue.flatMap({ Operation(rawValue: $0) }),
      case .object(let key)? = json["key"], !key.isEmpty || operation == .truncate
    else { return nil }
    (self.number, self.operation, self.key) = (number, operation, key)
    (self.name, source, schema) = (name, json["source"]?.stringValue, json["schema"]?.stringValue)
    if case .object(let row)? = json["row"] { self.row = row }
    if row == nil, operation != .delete, operation != .truncate { return nil }
  }

  package init(
    number: Int, _ operation: Operation, key: [JSON.Member], row: [JSON.Member]?, place: String = ""
  ) {
    (self.number, self.operation, self.key) = (number, operation, key)
    (self.row, self.place) = (row, place)
  }

  /// A value as people write it: texts without their quotes.
  package static func text(_ value: JSON) -> String {
    value.stringValue ?? value.serialized(spaced: true)
  }
}
