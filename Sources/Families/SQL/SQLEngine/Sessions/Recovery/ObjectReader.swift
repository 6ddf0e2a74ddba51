import EngineAPI
import SQLSyntax

/// Decodes the output of ``ObjectCodec``.
///
/// The types that an object refers to must already be in the session's catalog. Expressions may
/// call functions that are loaded later, so `skipsExpressions` omits the expressions of domains.
struct ObjectReader {
  let session: SQLSession
  var bytes: RecordReader
  var skipsExpressions = false
  /// See ``ExpressionReader/allowsOrphans``.
  private var allowsOrphans = false
  /// Whether to skip all expressions, because the functions that they call may have been dropped.
  private var isOutline = false

  init(_ bytes: UnsafeRawBufferPointer, _ session: SQLSession) {
    self.bytes = RecordReader(bytes)
    self.session = session
  }

  /// - Parameter skipsExpressions: whether to omit the CHECK constraints of domains.
  static func object(
    _ bytes: [UInt8], _ session: SQLSession, skipsExpressions: Bool = false,
    allowsOrphans: Bool = false
  ) throws(RecordError) -> CatalogObject {
    let result = bytes.withUnsafeBytes { bytes -> Result<CatalogObject, RecordError> in
      var reader = ObjectReader(bytes, session)
      (reader.skipsExpressions, reader.allowsOrphans) = (skipsExpressions, allowsOrphans)
      do throws(RecordError) { return .success(try reader.object()) } catch {
        return .failure(error)
      }
    }
    return try result.get()
  }

  /// Decodes a table without its expressions; nil for any other kind of object.
  static func tableOutline(_ bytes: [UInt8], _ session: SQLSession) throws(RecordError)
    -> Relation?
  {
    let result = bytes.withUnsafeBytes { bytes -> Result<Relation?, RecordError> in
      var reader = ObjectReader(bytes, session)
      reader.isOutline = true
      do throws(RecordError) { return .success(try reader.tableOutline()) } catch {
        return .failure(error)
      }
    }
    return try result.get()
  }

  mutating func sqlType() throws(RecordError) -> SQLType {
    session.access.resolved(type: try bytes.type())
  }

  private mutating func tableOutline() throws(RecordError) -> Relation? {
    guard try bytes.byte() == 2 else { return nil }
    var head = bytes
    for _ in 0..<2 { _ = try head.varint() }
    _ = try head.text()
    guard try head.byte() == Relation.Kind.table.code else { return nil }
    return try relation()
  }

  mutating func object() throws(RecordError) -> CatalogObject {
    let object: CatalogObject
    switch try bytes.byte() {
    case 1:
      object = .schema(
        SchemaDefinition(
          id: try bytes.number(), name: try bytes.text(), comment: try optionalText()))
    case 2: object = .relation(try relation())
    case 3: object = .index(try index())
    case 4: object = .type(try userType())
    case 5: object = .routine(try routine())
    case 6: object = .extension(try extensionDefinition())
    case 7: object = .entry(try entry())
    case 8:
      let id: ObjectID = try bytes.number()
      let database: ObjectID = try bytes.number()
      object = .schema(
        SchemaDefinition(
          id: id, name: try bytes.text(), comment: try optionalText(), database: database))
    case 9:
      var found = try extensionDefinition()
      found.database = try bytes.number()
      object = .extension(found)
    case 10: object = .routine(try aggregate())
    default: throw bytes.makeError("unknown kind of object")
    }
    try bytes.finish()
    return object
  }

  private mutating func extensionDefinition() throws(RecordError) -> ExtensionDefinition {
    ExtensionDefinition(
      id: try bytes.number(), schema: try bytes.number(), name: try bytes.text(),
      version: try bytes.text(), comment: try optionalText())
  }

  private mutating func entry() throws(RecordError) -> CatalogEntry {
    let id: ObjectID = try bytes.number()
    let home: ObjectID = try bytes.number()
    let name = try bytes.text()
    guard let kind = CatalogEntry.Kind(rawValue: try bytes.text()) else {
      throw bytes.makeError("unknown kind of entry")
    }
    var entry = CatalogEntry(id: id, kind: kind, container: home, name: name)
    entry.comment = try optionalText()
    for _ in 0..<(try bytes.count()) {
      let fact = try bytes.text()
      entry[all: fact] = try texts()
    }
    return entry
  }

  // MARK: - Fields

  mutating func optionalText() throws(RecordError) -> String? {
    try bytes.flag() ? try bytes.text() : nil
  }

  mutating func texts() throws(RecordError) -> [String] {
    try bytes.list { (reader) throws(RecordError) in try reader.text() }
  }

  mutating func numbers() throws(RecordError) -> [ObjectID] {
    try bytes.list { (reader) throws(RecordError) in try reader.number() }
  }

  /// Reads a list of column numbers.
  mutating func attributes() throws(RecordError) -> [Int] {
    try bytes.list { (reader) throws(RecordError) in Int(try reader.number(UInt16.self)) }
  }

  mutating func list<Item>(_ item: (inout ObjectReader) throws(RecordError) -> Item)
    throws(RecordError) -> [Item]
  {
    var items: [Item] = []
    for _ in 0..<(try bytes.count()) { items.append(try item(&self)) }
    return items
  }

  mutating func optional<Item>(_ item: (inout ObjectReader) throws(RecordError) -> Item)
    throws(RecordError) -> Item?
  {
    try bytes.flag() ? try item(&self) : nil
  }

  /// Reads a byte and returns the item at that index.
  mutating func choice<Item>(_ items: [Item]) throws(RecordError) -> Item {
    let code = Int(try bytes.byte())
    guard code < items.count else { throw bytes.makeError("no such choice") }
    return items[code]
  }

  mutating func syntax() throws(RecordError) -> Expression {
    let text = try bytes.text()
    if isOutline { return Expression(.defaultValue) }
    do throws(EngineError) { return try SQLText.expression(text, for: session) } catch {
      throw bytes.makeError("'\(text.prefix(60))' is not an expression: \(error.message)")
    }
  }

  mutating func bound() throws(RecordError) -> BoundExpression {
    let inner = try bytes.sized()
    if isOutline { return .constant(.null, .text) }
    var reader = ExpressionReader(RecordReader(inner), session)
    reader.allowsOrphans = allowsOrphans
    let expression = try reader.expression()
    try reader.reader.finish()
    return expression
  }

  mutating func query() throws(RecordError) -> Query {
    let text = try bytes.text()
    do throws(EngineError) {
      if case .query(let query)? = try SQLText.statements(text, for: session).first?.statement {
        return query
      }
    } catch { throw bytes.makeError("'\(text.prefix(60))' is not a query: \(error.message)") }
    throw bytes.makeError("'\(text.prefix(60))' is no query")
  }
}
