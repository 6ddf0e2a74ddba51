import EngineAPI

/// An AMQP field table, such as a message's headers or a queue's arguments. It keeps the client's
/// order. If a name occurs twice, lookups find the first.
package typealias FieldTable = [TableField]

/// A name and its value in a ``FieldTable``.
package struct TableField: Equatable, Sendable {
  package var name: String
  package var value: FieldValue

  package init(_ name: String, _ value: FieldValue) { (self.name, self.value) = (name, value) }
}

extension [TableField] {
  package subscript(field name: String) -> FieldValue? { first { $0.name == name }?.value }

  /// Replaces the value of a name, or appends the field.
  mutating func set(_ name: String, _ value: FieldValue) {
    if let index = firstIndex(where: { $0.name == name }) {
      self[index].value = value
    } else {
      append(TableField(name, value))
    }
  }

  /// Sets a field and sorts the table by name, as RabbitMQ does whenever it adds a header.
  mutating func setAndSort(_ name: String, _ value: FieldValue) {
    set(name, value)
    sortByName()
  }

  mutating func sortByName() { sort { $0.name.utf8.lexicographicallyPrecedes($1.name.utf8) } }

  mutating func remove(_ name: String) { removeAll { $0.name == name } }

  var json: JSON { .object(map { JSON.Member($0.name, $0.value.json) }) }

  /// Whether ``json`` converts back to exactly this table.
  var isJSON: Bool { allSatisfy(\.value.isJSON) && (count < 2 || Set(map(\.name)).count == count) }
}
