import EngineAPI

/// Merges the shards of a folder from before ``RouterEngine`` into one database.
///
/// Those shards ran each definition on their own, so their object IDs can differ. Tables are
/// matched by name, and values pass as text. No constraint is checked, because some held only
/// within a shard, and every row must survive.
package struct ShardMerger {
  private let target: SQLEngine

  /// - Parameter engine: a copy of the first shard. It must be reopened to rebuild its indexes.
  package init(into engine: any Engine) throws(EngineError) {
    guard let engine = engine as? SQLEngine else { throw .internalError("a shard of another kind") }
    target = engine
  }

  /// Adds a shard's rows of the given tables, and advances the sequences to its values.
  /// - Parameter tables: the schema and the name of each sharded table.
  package func add(_ engine: any Engine, tables: [[String]]) throws(EngineError) {
    guard let source = engine as? SQLEngine else { return }
    try target.withInternalSession { (merged) throws(EngineError) in
      try merged.begin(isExplicit: false)
      try source.withInternalSession { (shard) throws(EngineError) in
        let known = Dictionary(merged.names.relations.map { (Self.path($0, merged), $0) }) { $1 }
        for relation in shard.names.relations {
          let path = Self.path(relation, shard)
          if let own = known[path], let state = source.database.sequences[relation.heap] {
            target.database.advance(own, to: state)
          }
          guard tables.contains(path) else { continue }
          guard let own = known[path], own.columns.count == relation.columns.count else {
            throw .internalError("the shards define \"\(relation.name)\" differently")
          }
          try copy(relation, of: shard, to: own, of: merged)
        }
      }
    }
  }

  private static func path(_ relation: Relation, _ session: SQLSession) -> [String] {
    [session.catalog.schemaName(relation.schema), relation.name]
  }

  private func copy(
    _ table: Relation, of shard: SQLSession, to own: Relation, of merged: SQLSession
  ) throws(EngineError) {
    var (reading, writing) = (shard.evaluation, merged.evaluation)
    try shard.forEachBatch(of: table) { (rows, _) throws(EngineError) in
      var rows = rows
      for (index, column) in table.columns.enumerated() {
        let type = merged.access.baseType(of: own.columns[index].type)
        if column.isDropped { rows.columns[index] = ColumnVector(nullCount: rows.count) }
        guard !column.isDropped, type.id >= .firstUserDefined else { continue }
        let values = try (0..<rows.count).map { (row) throws(EngineError) -> SQLValue in
          let value = rows.columns[index][row]
          guard !value.isNull else { return value }
          let text = try TextForm.printed(value, as: column.type, &reading)
          return try TextForm.parse(text, as: type, &writing)
        }
        rows.columns[index] = ColumnVector(values, type: type)
      }
      merged.rewriter.append(rows, to: own)
      merged.transaction?.hasWritten = true
    }
  }

  /// Seeds a session as it was when it first ran a stored statement of a decided transaction.
  package static func seed(_ session: any Session, with seed: UInt64) {
    let fraction = Double(seed >> 11) / Double(1 << 53)
    (session as? SQLSession)?.evaluation.random = SessionRandom(
      primary: SeededRandom(seed: fraction.bitPattern))
  }
}
