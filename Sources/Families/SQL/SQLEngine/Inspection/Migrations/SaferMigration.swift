import EngineAPI
import SQLSyntax

/// Rewrites a statement that has scanned or rewritten a table under a blocking lock into steps that
/// do not. Each step is a transaction of its own.
///
/// **Source:** PostgreSQL 15 manual, "ALTER TABLE" (Notes), "Building Indexes Concurrently" and
/// "Partition Maintenance".
struct SaferMigration {
  /// The advice as clauses, and the statements without their semicolons.
  struct Steps {
    var remedies: [String] = []
    var statements: [String] = []

    mutating func add(_ remedy: String, _ more: [String] = []) {
      if !remedies.contains(remedy) { remedies.append(remedy) }
      statements += more
    }
  }

  private let statement: Statement
  private let text: [UInt8]
  private let effects: TableEffects
  private let before: Catalog
  private let session: SQLSession

  /// - Parameter session: its catalog has the statement's changes.
  init(
    _ statement: Statement, text: [UInt8], _ effects: TableEffects, before: Catalog,
    _ session: SQLSession
  ) {
    self.statement = statement
    self.text = Array(text.reversed().drop { $0 == UInt8(ascii: ";") || $0 <= 0x20 }.reversed())
    (self.effects, self.before, self.session) = (effects, before, session)
  }

  func advice(isInTransaction: Bool) -> (remedy: String, statements: [String]) {
    var steps = self.steps
    if steps.remedies.isEmpty {
      // The statement blocks nothing by itself, unless it is a routine that takes a lock.
      guard isInTransaction, !isRoutine else {
        return ("take the lock and scan the table in separate transactions", [])
      }
      steps.add("commit first, which releases the lock", [String(decoding: text, as: UTF8.self)])
    } else if isInTransaction, !steps.statements.isEmpty {
      steps.remedies[0] = "outside a transaction, " + steps.remedies[0]
    }
    let isWrapped = isInTransaction && !steps.statements.isEmpty
    let statements = isWrapped ? ["COMMIT"] + steps.statements + ["BEGIN"] : steps.statements
    return (steps.remedies.joined(separator: "; "), statements.map { $0 + ";" })
  }

  private var isRoutine: Bool {
    switch statement {
    case .doBlock, .call: true
    default: false
    }
  }

  private var steps: Steps {
    var steps = Steps()
    let indexes = SaferIndexes(effects, session)
    switch statement {
    case .createIndex(let index):
      guard case .relation(let table)? = session.names.findRelation(index.table) else { break }
      steps.add(SaferIndexes.remedy, indexes.concurrentBuilds)
      guard table.isPartitioned else { break }
      steps.add(
        "the partitioned index then adopts those of the partitions",
        [String(decoding: text, as: UTF8.self)])
    case .reindex:
      steps.add(
        "rebuild concurrently",
        indexes.built.filter(\.exclusion.isEmpty).map {
          "REINDEX INDEX CONCURRENTLY \(indexes.name(of: $0))"
        })
    case .refresh(let refresh) where !refresh.isConcurrent:
      guard case .relation(let view)? = session.names.findRelation(refresh.name) else { break }
      let isReady = view.indexes.compactMap(session.catalog.index).contains {
        $0.isUnique && $0.attributes != nil && $0.predicate == nil
      }
      steps.add(
        "refresh concurrently, which needs a unique index",
        isReady ? ["REFRESH MATERIALIZED VIEW CONCURRENTLY \(Deparser.text(refresh.name))"] : [])
    case .vacuum, .cluster:
      steps.add("use a plain VACUUM, or a tool that rewrites online, such as pg_repack")
    case .alterDomain:
      steps.add("add the constraint to the domain as NOT VALID, or check each table on its own")
    case .createTable:
      guard effects.passes.contains(where: { $0.reason == .partitionBound }) else { break }
      steps.add("first exclude the new range from the default partition with a validated CHECK")
    case .alterTable(let alter):
      steps = SaferAlteration(alter, text: text, effects, before: before, session)?.steps ?? steps
    default: break
    }
    return steps
  }
}

/// The indexes that a statement has built.
struct SaferIndexes {
  static let remedy = "build the index concurrently"

  let built: [IndexDefinition]
  private let session: SQLSession

  init(_ effects: TableEffects, _ session: SQLSession) {
    self.session = session
    built = effects.passes.compactMap {
      if case .index(let id) = $0.reason { session.catalog.index(id) } else { nil }
    }
  }

  var concurrentBuilds: [String] { built.compactMap(concurrentBuild) }

  func concurrentBuild(of index: IndexDefinition) -> String? {
    guard index.exclusion.isEmpty,
      let text = session.printer.indexDefinition(of: index, style: .pretty)
    else { return nil }
    let head = index.isUnique ? "CREATE UNIQUE INDEX " : "CREATE INDEX "
    let rest = text.dropFirst(head.count).replacing(
      " USING btree (", with: " (", maxReplacements: 1)
    return head + "CONCURRENTLY " + rest
  }

  func name(of index: IndexDefinition) -> String {
    let isQualified = session.catalog.relation(index.relation).map {
      session.names.typedName(of: $0) != Deparser.quoted($0.name)
    }
    let schema = Deparser.quoted(session.catalog.schemaName(index.schema))
    return (isQualified == true ? schema + "." : "") + Deparser.quoted(index.name)
  }
}
