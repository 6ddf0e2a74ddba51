import EngineAPI
import SQLSyntax

/// Runs the VACUUM statement. ``Vacuum`` removes the dead row versions of each table.
struct VacuumCommand {
  private static let ignoredOptions = [
    "freeze", "disable_page_skipping", "process_toast", "parallel",
  ]

  let session: SQLSession

  func vacuum(_ statement: VacuumStatement) throws(EngineError) -> Outcome {
    try session.preventInTransactionBlock("VACUUM")
    func flag(_ name: String) throws(EngineError) -> Bool? {
      let option = statement.options.last { $0.name.text == name }
      return option?.value?.text.lowercased() == "auto" ? nil : try option?.flag()
    }
    let (analyzes, isFull) = (try flag("analyze") ?? false, try flag("full") ?? false)
    var targets: [(relation: Relation, attributes: Set<Int>?)] = []
    for target in statement.tables {
      let relation = try session.names.relation(named: target.table)
      guard session.database.heaps[relation.heap] != nil || relation.isPartitioned else {
        session.warn(
          "skipping \"\(relation.name)\" --- cannot vacuum non-tables or special "
            + "system tables"
        )
        continue
      }
      guard mayMaintain(relation, "vacuum") else { continue }
      for column in target.columns where relation.attribute(named: column.text) == nil {
        throw .undefinedColumn(column.text, of: relation.name, at: column.span)
      }
      targets += leaves(of: relation, target.columns)
    }
    if statement.tables.isEmpty {
      targets = session.names.relations.filter {
        session.database.heaps[$0.heap] != nil && $0.heap != 0 && mayMaintain($0, "vacuum")
      }.map { ($0, nil) }
    }
    let mode: LockMode = isFull ? .accessExclusive : .shareUpdateExclusive
    if try flag("skip_locked") == true {
      targets.removeAll { skips($0.relation, "vacuum", mode, warns: !statement.tables.isEmpty) }
    }
    for target in targets { try session.lock(target.relation.id, mode) }
    for (relation, attributes) in targets {
      var options = PageVacuum.Options(for: relation)
      options.cleansIndexes = try flag("index_cleanup")
      options.truncates = try flag("truncate") ?? options.truncates
      if isFull {
        try ClusterCommand(session: session).rewrite(
          relation, isVerbose: try flag("verbose") == true)
      } else {
        try vacuum(relation, options, isVerbose: try flag("verbose") == true)
      }
      guard analyzes, let current = session.catalog.relation(relation.id) else { continue }
      try AnalyzeCommand(session: session).analyze(current, of: attributes)
    }
    return session.tag("VACUUM")
  }

  private func vacuum(_ relation: Relation, _ options: PageVacuum.Options, isVerbose: Bool)
    throws(EngineError)
  {
    guard session.gateway?.layouts[relation.heap] == nil else { return }
    let reported = try session.stores(of: relation)
    for store in [session] + (try session.shardSessions(of: relation)) {
      guard var vacuum = Vacuum(relation, store.database) else { continue }
      var options = options
      options.owner = store.number
      vacuum.run(store.engine, options)
      if !relation.isTemporary { store.database.log.hasMaintenance = true }
      if isVerbose, reported.contains(where: { $0 === store }) {
        session.inform(vacuum.report.text)
      }
    }
  }

  /// A table, or the partitions that store its rows, each with the attributes of the named columns.
  func leaves(of relation: Relation, _ columns: [Identifier])
    -> [(relation: Relation, attributes: Set<Int>?)]
  {
    let tables = relation.isPartitioned ? session.catalog.hierarchy(of: relation.id) : [relation]
    return tables.filter { !$0.isPartitioned }.map { table in
      (table, columns.isEmpty ? nil : Set(columns.compactMap { table.attribute(named: $0.text) }))
    }
  }

  /// SKIP_LOCKED: whether another session holds a conflicting lock on a table.
  func skips(_ relation: Relation, _ word: String, _ mode: LockMode, warns: Bool) -> Bool {
    let lock = session.database.locks.states[.relation(relation.id)]
    guard lock?.blockers(of: mode, owner: session.number).isEmpty == false else { return false }
    if warns {
      session.warn(
        "skipping \(word) of \"\(relation.name)\" --- lock not available")
    }
    return true
  }

  /// Whether the current role may VACUUM or ANALYZE a table. Emits a warning if not.
  func mayMaintain(_ relation: Relation, _ word: String) -> Bool {
    let isOwner =
      session.privileges.owns(.relation(relation))
      || session.roles.rolesHeld(by: session.roles.current.id).contains(
        session.privileges.owner(of: session.databaseID))
    if !isOwner {
      session.warn(
        "skipping \"\(relation.name)\" --- only table or database owner can \(word) it")
    }
    return isOwner
  }

  /// Checks the options, tables and columns of a VACUUM or ANALYZE.
  func check(_ command: String, _ options: [OptionSetting], _ tables: [VacuumTarget])
    throws(EngineError)
  {
    var known = ["verbose", "skip_locked"]
    if command == "VACUUM" {
      known += [
        "analyze", "freeze", "full", "disable_page_skipping", "index_cleanup", "process_toast",
        "truncate", "parallel",
      ]
    }
    for name in options.map(\.name) where !known.contains(name.text) {
      throw .sql(.syntaxError, "unrecognized \(command) option \"\(name.text)\"", at: name.span)
    }
    for name in options.map(\.name.text) where Self.ignoredOptions.contains(name) {
      session.noteOnce("\(command) option \(name.uppercased()) has no effect in Loupe")
    }
    for table in tables {
      let relation = try session.names.relation(named: table.table)
      var seen: Set<String> = []
      for column in table.columns {
        guard relation.attribute(named: column.text) != nil else {
          throw .undefinedColumn(column.text, of: relation.name, at: column.span)
        }
        if !seen.insert(column.text).inserted {
          throw .sql(
            .duplicateColumn,
            "column \"\(column.text)\" of relation \"\(relation.name)\" appears more than once",
            at: column.span)
        }
      }
    }
  }
}

extension Vacuum.Report {
  var text: String {
    "finished vacuuming \"\(table)\": \(counted(pageCount, "page")), "
      + "\(counted(removedCount, "version")) removed, "
      + "\(counted(keptCount + recentlyDeadCount, "remains", "remain")), "
      + "\(counted(recentlyDeadCount, "is", "are")) dead but not yet removable"
  }
}

extension SQLEngine {
  /// `\compact`: vacuums all tables, or one more page if `oneStep` is set. Skips tables that it
  /// cannot lock immediately.
  func compact(oneStep: Bool) -> Outcome {
    guard oneStep else {
      self.vacuum = nil
      self.vacuumQueue = []
      let reports = vacuumable.compactMap { relation -> Notice? in
        guard var vacuum = nextVacuum(of: relation.id) else { return nil }
        vacuum.run(self, PageVacuum.Options(for: relation))
        return Notice(vacuum.report.text)
      }
      return .tag("VACUUM", notices: reports)
    }
    if self.vacuum == nil, self.vacuumQueue.isEmpty {
      self.vacuumQueue = vacuumable.map(\.id)
    }
    if self.vacuum?.isCurrent(in: database) != true { self.vacuum = nil }
    while self.vacuum == nil, !self.vacuumQueue.isEmpty {
      self.vacuum = nextVacuum(of: self.vacuumQueue.removeFirst())
    }
    guard var vacuum = self.vacuum else { return .tag("VACUUM", notices: []) }
    vacuum.step(self)
    self.vacuum = vacuum.isDone ? nil : vacuum
    return .tag("VACUUM", notices: [Notice(vacuum.report.text)])
  }

  private var vacuumable: [Relation] {
    database.catalog.relations.filter { $0.heap != 0 && database.heaps[$0.heap] != nil }
  }

  private func nextVacuum(of id: ObjectID) -> Vacuum? {
    guard !isLocked(id, for: .shareUpdateExclusive), let relation = database.catalog.relation(id)
    else { return nil }
    return Vacuum(relation, database)
  }
}
