import EngineAPI
import SQLSyntax

/// Encodes a catalog object for the WAL: its kind, then its fields in declaration order.
///
/// | first byte | object |
/// | --- | --- |
/// | 1 | schema |
/// | 2 | relation: table, view, sequence, composite type |
/// | 3 | index |
/// | 4 | type |
/// | 5 | routine: function, procedure |
/// | 6 | extension |
/// | 7 | entry: names and texts (``CatalogEntry``) |
/// | 8 | schema in a database other than the first |
/// | 9 | extension in a database other than the first |
/// | 10 | aggregate |
///
/// Expressions are stored twice: as text, which is reparsed for display, and in bound form
/// (``ExpressionCodec``) for execution. View queries are stored as text and bound when the view is
/// used. To add a field to an object, append it where the object is encoded and read it at the same
/// position in ``ObjectReader``.
enum ObjectCodec {
  static func encoded(_ object: CatalogObject) -> [UInt8] {
    var bytes: [UInt8] = []
    switch object {
    case .schema(let schema):
      bytes.append(schema.database == 0 ? 1 : 8)
      bytes.append(number: schema.id)
      if schema.database != 0 { bytes.append(number: schema.database) }
      bytes.append(text: schema.name)
      bytes.append(optional: schema.comment) { $0.append(text: $1) }
    case .relation(let relation):
      bytes.append(2)
      append(relation, to: &bytes)
    case .index(let index):
      bytes.append(3)
      append(index, to: &bytes)
    case .type(let type):
      bytes.append(4)
      append(type, to: &bytes)
    case .routine(let routine):
      bytes.append(routine.kind == .aggregate ? 10 : 5)
      append(routine, to: &bytes)
    case .extension(let found):
      bytes.append(found.database == 0 ? 6 : 9)
      bytes.append(number: found.id)
      bytes.append(number: found.schema)
      bytes.append(text: found.name)
      bytes.append(text: found.version)
      bytes.append(optional: found.comment) { $0.append(text: $1) }
      if found.database != 0 { bytes.append(number: found.database) }
    case .entry(let entry):
      bytes.append(7)
      append(entry, to: &bytes)
    }
    return bytes
  }

  /// The load order of an encoded object. Kinds that others depend on have lower values.
  static func loadOrder(of bytes: [UInt8]) -> UInt8 {
    switch bytes.first {
    case 1, 8: 0
    case 4: 1
    case 5, 10: 2
    case 2: 3
    default: 4
    }
  }

  /// The kind and name of an encoded object; nil if the bytes are not a valid object.
  static func title(of bytes: [UInt8]) -> (kind: String, name: String)? {
    bytes.withUnsafeBytes { bytes in
      var reader = RecordReader(bytes)
      let words = [
        "schema", "relation", "index", "type", "routine", "extension", "entry", "schema",
        "extension", "aggregate",
      ]
      guard let kind = try? reader.byte(), (1...words.count).contains(Int(kind)),
        (try? reader.varint()) != nil, kind == 1 || (try? reader.varint()) != nil,
        let name = try? reader.text()
      else { return nil }
      return (words[Int(kind) - 1], name)
    }
  }

  private static func append(_ entry: CatalogEntry, to bytes: inout [UInt8]) {
    bytes.append(number: entry.id)
    bytes.append(number: entry.container)
    bytes.append(text: entry.name)
    bytes.append(text: entry.kind.rawValue)
    bytes.append(optional: entry.comment) { $0.append(text: $1) }
    bytes.append(list: entry.attributes.sorted { $0.key < $1.key }) { bytes, fact in
      bytes.append(text: fact.key)
      bytes.append(list: fact.value) { $0.append(text: $1) }
    }
  }

  // MARK: - Expressions

  static func append(
    _ syntax: Expression, _ bound: BoundExpression, to bytes: inout [UInt8]
  ) {
    bytes.append(text: Deparser.text(syntax))
    append(bound, to: &bytes)
  }

  /// Encodes a bound expression with a length prefix, so that a decoder can skip it.
  static func append(_ bound: BoundExpression, to bytes: inout [UInt8]) {
    var inner: [UInt8] = []
    ExpressionCodec.append(bound, to: &inner)
    bytes.append(sized: inner)
  }
}
