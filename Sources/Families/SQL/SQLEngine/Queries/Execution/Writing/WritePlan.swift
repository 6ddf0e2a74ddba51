import EngineAPI

/// The compiled indexes, constraints, and generated columns needed to write to a table. A session
/// reuses it until the catalog changes.
final class WritePlan {
  /// A row's encoded index key, without the row version number.
  struct Key {
    var bytes: TreeKey
    var hasNull: Bool
  }

  /// An index, with the evaluators that compute a row's key.
  final class Index {
    let definition: IndexDefinition
    let tree: BTreeIndex
    let storage: ObjectID
    let isUnique: Bool
    /// The deferrable constraint that this index backs, if any.
    let deferrable: Constraint?
    /// True if uniqueness is checked immediately for each row.
    let isImmediateUnique: Bool
    /// True if the index's exclusion constraint is checked immediately for each row.
    let isImmediateExclusion: Bool
    let isNullsDistinct: Bool
    /// The compiled EXCLUDE constraint, if the index backs one.
    let exclusion: Exclusion?
    /// The key attributes, or nil for an expression index.
    let attributes: [Int]?
    private let singleAttribute: Int?
    private let keys: [any Evaluator]
    private let predicate: (any Evaluator)?

    init(
      _ definition: IndexDefinition, _ tree: BTreeIndex, of relation: Relation,
      keys: [any Evaluator], predicate: (any Evaluator)?, exclusion: Exclusion?
    ) {
      self.exclusion = exclusion
      self.definition = definition
      self.tree = tree
      storage = definition.storage
      isUnique = definition.isUnique
      deferrable = relation.constraints.first { $0.isDeferrable && $0.index == definition.id }
      isImmediateUnique = isUnique && deferrable == nil
      isImmediateExclusion = exclusion != nil && deferrable == nil
      isNullsDistinct = definition.isNullsDistinct
      attributes = definition.attributes
      singleAttribute = attributes?.count == 1 ? attributes?.first : nil
      self.keys = keys
      self.predicate = predicate
    }

    /// True if the index is neither partial nor an expression index.
    var hasEveryRow: Bool { predicate == nil && attributes != nil }

    /// Returns the row's key, or nil if a partial index excludes the row.
    func key(_ row: [SQLValue], _ context: ExecutionContext) throws(EngineError) -> [SQLValue]? {
      guard try predicate?.isTrue(row, context) != false else { return nil }
      if let attributes { return attributes.map { row[$0] } }
      return try keys.values(row, context)
    }

    /// Returns the encoded key of one row in a columnar batch.
    /// - Parameter bytes: a scratch buffer, reused across rows.
    func treeKey(
      _ columns: [ColumnVector], _ row: Int, _ bytes: inout [UInt8], _ context: ExecutionContext
    ) throws(EngineError) -> Key? {
      if predicate == nil, let attributes {
        bytes.removeAll(keepingCapacity: true)
        var hasNull = false
        for (attribute, term) in zip(attributes, tree.order.terms) {
          columns[attribute].appendOrdered(row, term, to: &bytes)
          hasNull = hasNull || columns[attribute].isNull(at: row)
        }
        return Key(bytes: TreeKey(bytes, version: 0), hasNull: hasNull)
      }
      return try treeKey(columns.map { $0[row] }, context)
    }

    /// Like ``key(_:_:)``, but returns the key encoded for the B-tree.
    func treeKey(_ row: [SQLValue], _ context: ExecutionContext) throws(EngineError) -> Key? {
      if predicate == nil, let attribute = singleAttribute {
        return Key(bytes: tree.key(row[attribute]), hasNull: row[attribute].isNull)
      }
      guard let values = try key(row, context) else { return nil }
      return Key(bytes: tree.key(values), hasNull: values.contains(where: \.isNull))
    }
  }

  /// A foreign key that references this table.
  struct Reference {
    var constraint: Constraint
    var key: ForeignKey
    var child: ObjectID
    /// The referenced columns, as attribute numbers of this table.
    var columns: [Int]
  }

  let relation: Relation
  /// Stored separately because reading it from ``relation`` would copy the whole struct.
  let relationID: ObjectID
  let columnCount: Int
  let heap: Heap
  let catalogVersion: Int
  /// The B+tree indexes.
  let indexes: [Index]
  /// The GIN and BRIN indexes, which enforce no constraints and take values, not encoded keys.
  let lossyIndexes: [Index]
  /// Set if the index of a constraint is unusable, so that no new row can be accepted.
  private(set) var refusal: EngineError?
  let checks: [(name: String, condition: any Evaluator)]
  let generated: [(attribute: Int, value: any Evaluator, inputs: [Int])]
  /// The NOT NULL columns.
  let notNullColumns: [(attribute: Int, name: String)]
  /// The foreign keys declared on this table.
  let foreignKeys: [(constraint: Constraint, key: ForeignKey)]
  let references: [Reference]
  let claimed: RowClaims.Table
  /// True if the table has no triggers and no partitioning, so rows are written directly.
  let isPlain: Bool
  /// True if some constraints are checked only after all rows have been written.
  let hasLateChecks: Bool

  init(_ relation: Relation, _ session: any RunContext) throws(EngineError) {
    guard let heap = session.database.heaps[relation.heap] else {
      throw .internalError("a table without rows")
    }
    self.relation = relation
    relationID = relation.id
    columnCount = relation.columns.count
    self.heap = heap
    catalogVersion = session.catalogVersion
    let compiler = ExpressionCompiler(Array(relation.columns.indices), session.plainPlanner())
    var indexes: [Index] = []
    for id in relation.indexes {
      guard let definition = session.catalog.index(id),
        let tree = session.database.indexes[definition.storage], definition.state != .unbuilt
      else { continue }
      if let failure = tree.failure {
        if definition.isUnique || definition.isConstraint {
          refusal = .unusableConstraint(definition, failure)
        }
        continue
      }
      // An index that was created with its table has not been filled.
      if tree.pages == nil, tree.entryCount == 0 {
        session.buildPages(of: definition, tree, relation, heap, [])
      }
      let predicate = try compiler.compile(ifAny: definition.predicate?.bound)
      let isDeferrable = relation.constraints.contains { $0.isDeferrable && $0.index == id }
      indexes.append(
        Index(
          definition, tree, of: relation, keys: try compiler.compile(definition.keys.map(\.bound)),
          predicate: predicate,
          exclusion: try Exclusion(definition, isImmediate: !isDeferrable, session)))
    }
    self.indexes = indexes.filter { !$0.definition.isLossy }
    lossyIndexes = indexes.filter(\.definition.isLossy)
    var checks: [(name: String, condition: any Evaluator)] = []
    for constraint in relation.constraints.sorted(by: { $0.name < $1.name }) {
      if case .check(_, let bound) = constraint.kind {
        checks.append((constraint.name, try compiler.compile(bound)))
      }
    }
    self.checks = checks
    foreignKeys = relation.constraints.compactMap {
      if case .foreignKey(let key) = $0.kind { ($0, key) } else { nil }
    }
    var generated: [(attribute: Int, value: any Evaluator, inputs: [Int])] = []
    for (index, column) in relation.liveColumns {
      guard let value = column.defaultValue, value.isGenerated else { continue }
      generated.append((index, try compiler.compile(value.bound), value.bound.columns.sorted()))
    }
    self.generated = generated
    notNullColumns = relation.liveColumns.filter(\.column.isNotNull).map {
      ($0.index, $0.column.name)
    }
    references = Self.references(to: relation, session.catalog)
    claimed = RowClaims.Table(relation, session)
    hasLateChecks = !foreignKeys.isEmpty || indexes.contains { $0.deferrable != nil }
    isPlain = relation.triggers.isEmpty && !relation.isPartitioned && !relation.isPartition
  }

  /// Locks a table for writing, and returns the plan that holds from then on.
  static func locking(_ table: ObjectID, _ session: any RunContext) throws(EngineError) -> WritePlan
  {
    try session.lockWhileRunning(table, .rowExclusive)
    if let plan = try session.writePlans.plan(table, session) { return plan }
    throw .internalError("a table without rows")
  }

  /// Returns the foreign keys that reference a table or one of its partitioned ancestors. A
  /// partitioned table's key stands for the copies on its partitions.
  static func references(to relation: Relation, _ catalog: Catalog) -> [Reference] {
    let targets = catalog.containers(of: relation)
    var references: [Reference] = []
    for other in catalog.referrers(ofRowsIn: relation).compactMap(catalog.relation) {
      for constraint in other.constraints {
        guard case .foreignKey(let key) = constraint.kind,
          let target = targets.first(where: { $0.id == key.target }),
          catalog.parents(of: constraint, in: other).isEmpty
        else { continue }
        references.append(
          Reference(
            constraint: constraint, key: key, child: other.id,
            columns: key.targetColumns.compactMap {
              relation.attribute(named: target.columns[$0].name)
            }))
      }
    }
    return references
  }
}

extension RunContext {
  /// Builds the page model of a B-tree.
  func buildPages(
    of index: IndexDefinition, _ tree: BTreeIndex, _ relation: Relation, _ heap: Heap,
    _ entries: [TreeKey]
  ) {
    guard index.method == "btree", database.remote == nil else { return }
    var (entries, dead) = (entries, DeadVersions(snapshotRegistry))
    if heap.deletedCount > 0 { entries.removeAll { dead.contains(heap.version($0.version)) } }
    let tuples = IndexTupleLayout(index, of: relation, self)
    tree.pages = IndexPages(tree, storage: index.storage, tuples, of: heap, entries: entries)
    tree.pages?.file.cache = heap.layout.file.cache
    tree.pages?.log()
  }
}
