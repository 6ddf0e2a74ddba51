import EngineAPI
import SQLSyntax

/// Chooses each table's shard key, from its definition alone.
///
/// Only unique and exclusion constraints limit the choice, because a shard checks them among its
/// own rows. The router runs checks, foreign keys, policies and triggers, and sees all rows.
package struct ShardKeyChoice: Sendable {
  private let columns: [(table: String?, name: String)]
  private let copiedTables: Set<String>

  /// - Parameters:
  ///   - columns: those of `by=`; none to use a column of each primary key.
  ///   - copiedTables: the names of the tables that are never sharded.
  package init(_ columns: [(table: String?, name: String)], copiedTables: Set<String>) {
    (self.columns, self.copiedTables) = (columns, copiedTables)
  }

  func placement(of table: Relation, _ session: SQLSession) -> Placement {
    let candidates = columns.isEmpty ? Self.primaryKey(of: table) : requested(for: table)
    guard !copiedTables.contains(table.name),
      let key = Self.firstSafe(of: candidates, in: table, session)
    else { return .copied }
    return .sharded(.init(attribute: key, type: ShardKeyType(table.columns[key].type, session)))
  }

  /// Refuses a table that cannot have the key which `by=` names for it.
  func check(_ table: Relation, _ session: SQLSession, _ host: any ShardHost) throws(EngineError) {
    guard Self.holdsUserRows(table, session), let key = requested(for: table).first,
      let obstacle = Self.obstacle(to: key, in: table, session)
    else { return }
    // Unless `by=` names it, a table that others refer to, or soon may, is a reference table.
    let committed = session.database.catalog.relation(table.id)
    let isReferenced = session.catalog.referrers(ofRowsIn: table).contains { $0 != table.id }
    if !columns.contains(where: { $0.table == table.name }),
      isReferenced || committed == nil && Self.primaryKey(of: table) == [key]
    {
      return
    }
    if let old = committed, !requested(for: old).isEmpty,
      session.placement(of: old) == .copied
    {
      return
    }
    let command = host.command(by: workingKeys(session))
    throw .sql(
      .featureNotSupported, obstacle.message,
      hint: obstacle.advice
        + (session.run == nil
          ? " These keys work: " : " Or start a new cluster, without this one's writes: ") + command
    )
  }

  /// The requested keys, with each unsafe one replaced or left out.
  private func workingKeys(_ session: SQLSession) -> [String] {
    let tables = session.catalog.userRelations.filter { Self.holdsUserRows($0, session) }
    var keys: [String] = []
    for table in tables {
      guard let wanted = requested(for: table).first else { continue }
      let indexed = table.indexes.compactMap(session.catalog.index).flatMap(\.keys)
      // A name in by= applies to the tables of that name in all schemas.
      let name = ([wanted] + indexed.compactMap(\.attribute)).map { table.columns[$0].name }.first {
        name in
        tables.filter { $0.name == table.name }.allSatisfy { other in
          other.attribute(named: name).flatMap { Self.obstacle(to: $0, in: other, session) } == nil
        }
      }
      guard let name, case let key = "\(table.name).\(name)", !keys.contains(key),
        !key.contains(where: { $0.isWhitespace || $0 == "," })
      else { continue }
      keys.append(key)
    }
    return keys
  }

  private func requested(for table: Relation) -> [Int] {
    guard !copiedTables.contains(table.name) else { return [] }
    let own = columns.filter { $0.table == table.name }
    let names = (own.isEmpty ? columns.filter { $0.table == nil } : own).map(\.name)
    return Array(names.compactMap(table.attribute).prefix(1))
  }

  private static func primaryKey(of table: Relation) -> [Int] {
    table.constraints.first { if case .primaryKey = $0.kind { true } else { false } }?.columns ?? []
  }

  static func holdsUserRows(_ table: Relation, _ session: SQLSession) -> Bool {
    table.kind == .table && !table.isTemporary
      && session.catalog.schemaName(table.schema) != Catalog.largeObjectSchemaName
  }

  static func firstSafe(of candidates: [Int], in table: Relation, _ session: SQLSession) -> Int? {
    guard holdsUserRows(table, session) else { return nil }
    return candidates.first { obstacle(to: $0, in: table, session) == nil }
  }

  /// An index is safe only if any two rows that conflict in it have equal shard keys.
  private static func obstacle(to attribute: Int, in table: Relation, _ session: SQLSession)
    -> (message: String, advice: String)?
  {
    let (catalog, column) = (session.catalog, table.columns[attribute])
    // The shards know no temporary child.
    let hasChildren = catalog.children(of: table.id).contains {
      catalog.relation($0)?.isTemporary == false
    }
    if table.isPartitioned || !table.parents.isEmpty || hasChildren {
      return (
        "\"\(table.name)\" cannot be sharded, because it uses partitioning or inheritance",
        "A table without a shard key is copied to every shard."
      )
    }
    let type = ShardKeyType(column.type, session)
    guard type.isSafe else {
      return (
        "\"\(table.name)\" cannot be sharded by \(column.name), because its type can be altered",
        "Use a built-in type, an enum, or a domain over one."
      )
    }
    for index in table.indexes.compactMap(catalog.index)
    where index.isUnique || !index.exclusion.isEmpty {
      let isSafe = index.keys.enumerated().contains { position, key in
        key.attribute == attribute && ShardKeyType(key.bound.type, session) == type
          && (index.exclusion.isEmpty || index.exclusion[position].symbol == "=")
      }
      guard !isSafe else { continue }
      let fault =
        index.isUnique
        ? "unique index \"\(index.name)\" does not include"
        : "exclusion constraint \"\(index.name)\" does not compare with ="
      return (
        "\"\(table.name)\" is sharded by \(column.name), which its \(fault)",
        "A shard checks a constraint only among its own rows, so add the shard key to it."
      )
    }
    return nil
  }
}
