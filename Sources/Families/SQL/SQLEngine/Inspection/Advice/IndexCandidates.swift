import EngineAPI
import SQLSyntax

/// Derives the indexes that might speed up a statement from its costly scans.
///
/// | found | candidate |
/// | --- | --- |
/// | equalities, join keys | each; all; with one range; with the keys of ORDER BY … LIMIT |
/// | a pattern | `text_pattern_ops` for a prefix, or else trigrams |
/// | containment, text search | GIN, or GiST for ranges |
/// | any other condition | a partial index |
/// | OR | those of each arm |
/// | a foreign key's scan | its columns |
struct IndexCandidates {
  /// A scan of fewer pages is not worth an index.
  static let scanPageCountMin = 8
  private static let countMax = 24

  private(set) var all: [IndexCandidate] = []
  private let session: SQLSession

  /// - Parameter tables: tables whose scans count as costly, however few pages they have read.
  init(for last: LastPlan, including tables: [ObjectID], _ session: SQLSession) {
    self.session = session
    for key in last.parts.flatMap(\.scannedKeys) {
      guard let table = session.catalog.relation(key.table), isLarge(table) else { continue }
      add(key.attributes.map { Deparser.quoted(table.columns[$0].name) }, on: table)
    }
    add(PlanConditions(last)) { node in
      last.meter?.reading(of: node).buffers.accessCount ?? .max >= Self.scanPageCountMin
        || node.detail.target?.relation.map(tables.contains) == true
    }
    for (plan, parameters) in session.indirectWork.plans {
      add(PlanConditions(plan.node, plan.subplans, plan.columnOrigins, parameters)) { _ in true }
    }
  }

  private func isLarge(_ table: Relation) -> Bool {
    session.database.heaps[table.heap]?.blockCount ?? 0 >= Self.scanPageCountMin
  }

  private mutating func add(_ plan: PlanConditions, where isCostly: (PlanNode) -> Bool) {
    for node in plan.scans where isCostly(node) {
      guard let keys = ScanKeys(node, plan.conditions, session), isLarge(keys.table) else {
        continue
      }
      // With the sort keys, PostgreSQL is not tempted to read another index in that order, so these
      // come first.
      let orders = plan.orders.map(keys.keys).filter { !$0.isEmpty }
      for order in orders {
        add(keys.equal + order, on: keys.table, isRowComparison: !keys.rows.isEmpty)
        for key in keys.joined.unique { add([key] + keys.equal + order, on: keys.table) }
      }
      addSearches(keys)
      addPartial(keys, order: orders.first ?? [])
      addCovering(keys, node)
    }
  }

  private mutating func addSearches(_ keys: ScanKeys) {
    let (table, equal, joined) = (keys.table, keys.equal.unique, keys.joined.unique)
    let ranges = keys.ranges.unique.prefix(3)
    for key in equal + joined + ranges { add([key], on: table) }
    for list in [equal, joined + equal] {
      add(list, on: table)
      for range in ranges { add(list + [range], on: table) }
    }
    if ranges.count > 1 { add(equal + ranges, on: table) }
    for row in keys.rows { add(equal + row, on: table, isRowComparison: true) }
    for (key, kind) in keys.special {
      switch kind {
      case .prefix:
        add([key], on: table)
        add(equal + [key], on: table)
      case .trigrams: addTrigrams(key, on: table)
      case .inverted: add("USING gin (\(key))", on: table, rowNanoseconds: 4000)
      case .ranges: add("USING gist (\(key))", on: table, rowNanoseconds: 2000)
      }
    }
    for arm in keys.arms { addSearches(arm) }
  }

  private mutating func addPartial(_ keys: ScanKeys, order: [String]) {
    guard let first = keys.predicates.first else { return }
    let predicate = keys.predicates.map(\.text).unique.joined(separator: " AND ")
    let searched = (keys.equal + (order.isEmpty ? keys.joined + keys.ranges.prefix(1) : order))
    let list = (searched.isEmpty ? [first.column] : searched.unique).joined(separator: ", ")
    add("(\(list)) WHERE \(predicate)", on: keys.table, rowNanoseconds: 300)
  }

  /// An index-only scan helps if a selective condition still finds rows in most pages.
  private mutating func addCovering(_ keys: ScanKeys, _ node: PlanNode) {
    let searched = (keys.equal + keys.ranges.prefix(1)).unique
    guard let heap = session.database.heaps[keys.table.heap], !searched.isEmpty,
      node.facts.rows * 5 < Double(heap.liveCount), node.facts.rows >= 20
    else { return }
    var needed = Set(node.outputs)
    for condition in node.detail.expressions { condition.collectColumns(into: &needed) }
    let attributes = (node.detail.target?.scan?.outputs ?? []).filter { needed.contains($0.id) }
    guard attributes.allSatisfy({ $0.attribute >= 0 }) else { return }
    let others = attributes.map { keys.table.columns[$0.attribute] }.filter {
      !searched.contains(Deparser.quoted($0.name))
    }
    guard (1...2).contains(others.count),
      others.allSatisfy({ !$0.type.isText && $0.type.id != .jsonb })
    else { return }
    let lists = [searched, others.map { Deparser.quoted($0.name) }].map {
      $0.joined(separator: ", ")
    }
    add("(\(lists[0])) INCLUDE (\(lists[1]))", on: keys.table, rowNanoseconds: 600)
  }

  private mutating func addTrigrams(_ key: String, on table: Relation) {
    let attribute = table.columns.firstIndex { Deparser.quoted($0.name) == key }
    let statistics = session.database.statistics.cached(table.heap)
    let width = attribute.flatMap { statistics?.columns[$0]?.averageWidth } ?? 32
    let isInstalled = session.catalog.find(.extension, "pg_trgm", in: session.databaseID) != nil
    add(
      "USING gin (\(key) gin_trgm_ops)", on: table, rowNanoseconds: 600 * Int(width),
      after: isInstalled ? [] : ["CREATE EXTENSION IF NOT EXISTS pg_trgm;"])
  }

  /// Adds a B-tree, unless one begins with the same columns.
  private mutating func add(_ keys: [String], on table: Relation, isRowComparison: Bool = false) {
    let keys = keys.unique
    let exists = session.searchableIndexes(of: table).contains { index in
      index.method == "btree" && index.predicate == nil
        && index.keys.prefix(keys.count).map { key in
          key.isDescending || key.hasPatternClass
            ? nil : key.attribute.map { Deparser.quoted(table.columns[$0].name) }
        } == keys
    }
    guard !keys.isEmpty, !exists else { return }
    let hasExpression = keys.contains { $0.contains("(") }
    let isNarrow =
      keys.count == 1
      && table.columns.contains { Deparser.quoted($0.name) == keys[0] && !$0.type.isText }
    var caveat =
      hasExpression ? "Run ANALYZE afterward, which gives the expression statistics." : nil
    if isRowComparison { caveat = PlannerDifferences.rowComparison }
    add(
      "(\(keys.joined(separator: ", ")))", on: table,
      rowNanoseconds: hasExpression ? 1500 : isNarrow ? 250 : 600, caveat: caveat)
  }

  /// - Parameter rowNanoseconds: the cost of the build for each row, as measured for this kind.
  private mutating func add(
    _ shape: String, on member: Relation, rowNanoseconds: Int, after preparation: [String] = [],
    caveat: String? = nil
  ) {
    let table = member.isPartition ? session.catalog.ancestors(of: member).last ?? member : member
    let summary = "\(session.names.typedName(of: table)) \(shape)"
    guard all.count < Self.countMax, !all.contains(where: { $0.summary == summary }) else { return }
    let rowCount = session.catalog.leaves(of: table).reduce(0) {
      $0 + (session.database.heaps[$1.heap]?.versionCount ?? 0)
    }
    all.append(
      IndexCandidate(
        preparation + ["CREATE INDEX ON \(summary);"], summary: summary,
        buildMicroseconds: rowCount * rowNanoseconds / 1000, caveat: caveat))
  }
}

extension NameResolver {
  /// A table's name for a statement to paste, with its schema unless that is the usual one.
  func typedName(of table: Relation) -> String {
    let (name, schema) = (Deparser.quoted(table.name), session.catalog.schemaName(table.schema))
    guard table.isTemporary || schema == "public",
      case .relation(let found)? = findRelation(QualifiedName(Identifier(table.name))),
      found.id == table.id
    else { return "\(Deparser.quoted(schema)).\(name)" }
    return name
  }
}
