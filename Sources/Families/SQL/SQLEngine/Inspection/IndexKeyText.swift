import EngineAPI

/// Formats an index's keys for display.
struct IndexKeyText {
  static let lengthMax = 60

  let relation: Relation
  let columns: [String]
  private let heap: Heap
  private let session: SQLSession
  private let keys: [any Evaluator]
  private let types: [SQLType]

  /// Returns nil if the table has no heap storage.
  init?(_ definition: IndexDefinition, _ engine: SQLEngine) throws(EngineError) {
    guard let relation = engine.database.catalog.relation(definition.relation),
      let heap = engine.database.heaps[relation.heap]
    else { return nil }
    self.relation = relation
    self.heap = heap
    session = SQLSession(name: "view", number: 0, engine: engine)
    columns = definition.keys.map { key in
      key.attribute.map { relation.columns[$0].name } ?? "(expression)"
    }
    types = definition.keys.map(\.bound.type)
    keys = try ExpressionCompiler(Array(relation.columns.indices), session.plainPlanner())
      .compile(definition.keys.map(\.bound))
  }

  /// Returns a row version's key values, truncated for display, or `·` if the version has been
  /// removed.
  func text(ofVersion version: Int) -> String {
    guard version >= 0, version < heap.versionCount, !heap.version(version).isRemoved else {
      return "·"
    }
    var row = heap.row(version)
    while row.count < relation.columns.count { row.append(.null) }
    let context = session.plainContext()
    var parts: [String] = []
    for (key, type) in zip(keys, types) {
      guard let value = try? key.value(row, context), !value.isNull else {
        parts.append("null")
        continue
      }
      var evaluation = session.evaluation
      let bytes = (try? TextForm.printed(value, as: type, &evaluation)) ?? Array("…".utf8)
      parts.append(String(decoding: bytes, as: UTF8.self))
    }
    let text = parts.joined(separator: ",")
    return text.count > Self.lengthMax ? text.prefix(Self.lengthMax - 1) + "…" : text
  }
}
