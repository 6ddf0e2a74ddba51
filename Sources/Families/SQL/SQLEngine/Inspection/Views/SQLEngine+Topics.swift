import EngineAPI

/// The `\view` topics of the SQL engine.
extension SQLEngine {
  var viewTopics: [Topic] {
    Self.standardTopics
      + (recoveryReport.warnings.isEmpty
        ? [] : [Topic("sql.repair", "the indexes that the last recovery could not rebuild")])
  }

  static var standardTopics: [Topic] {
    [
      Topic(
        "sql.mvcc", "row versions, and the version that each session sees",
        syntax: "[TABLE [KEY]]", pane: 1, sessionPane: 1),
      Topic(
        "sql.btree", "the pages of an index, and the path of the last search or insert",
        syntax: "[INDEX]", pane: 2),
      Topic("sql.split", "the last page split of an index, step by step", syntax: "[INDEX]"),
      Topic("sql.gin", "the keys of a GIN index and their posting lists", syntax: "[INDEX]"),
      Topic("sql.brin", "the block ranges of a BRIN index and their summaries", syntax: "[INDEX]"),
      Topic(
        "sql.page", "a heap page as PostgreSQL lays it out: line pointers, HOT chains, free space",
        syntax: "[TABLE [PAGE]]"),
      Topic("sql.buffers", "a model of the buffer cache: cached and dirty pages, hits and reads"),
      Topic(
        "sql.pages", "Loupe's own columnar pages: live and dead row versions, and encodings",
        syntax: "TABLE"),
      Topic(
        "sql.stats", "the planner's statistics: common values, histograms and age",
        syntax: "[TABLE [COLUMN]]"),
      Topic(
        "sql.plan", "the last plan, with estimated and actual rows for each node",
        syntax: "[SESSION]"),
      Topic(
        "sql.steps", "the last query, clause by clause: the rows that each one keeps and drops",
        syntax: "[SESSION]"),
      Topic(
        "sql.slow", "the slowest and most expensive statements, with their plans",
        syntax: "[NUMBER]"),
      Topic(
        "sql.locks", "the locks that sessions hold, and those they wait for", syntax: "[TABLE]",
        sessionPane: 2),
      Topic("sql.waits", "which session blocks which (the wait-for graph), and the last deadlock"),
      Topic("sql.transactions", "open transactions: isolation level, snapshot, reads and writes"),
      Topic("sql.wal", "the write-ahead log: its records, and which are durable", pane: 3),
      Topic("sql.recovery", "the WAL records that the last recovery replayed"),
    ]
  }

  func inspect(_ topic: String, arguments: [String]) throws(EngineError) -> any ViewModel {
    try database.statistics.inspecting { () throws(EngineError) in
      try makeSnapshot(of: topic, arguments)
    }
  }

  private func makeSnapshot(of topic: String, _ arguments: [String]) throws(EngineError)
    -> any ViewModel
  {
    switch topic {
    case "sql.mvcc":
      let relation = arguments.isEmpty ? lastWrittenTable : try table(named: arguments[0])
      guard let relation else { return NoTableViewModel(view: "mvcc") }
      return try VersionsViewModel(self, relation, key: Array(arguments.dropFirst()))
    case "sql.btree", "sql.split":
      let isSplit = topic == "sql.split"
      guard let definition = try indexOrDefault(arguments.first) else {
        return NoTableViewModel(view: isSplit ? "split" : "btree", table: lastWrittenTable?.name)
      }
      // Earlier releases accepted every index here.
      if definition.isLossy {
        return try lossyIndexView(method: definition.method, arguments.first)
      }
      if let view = try SmallTreeViewModel(self, definition, showsSplit: isSplit) { return view }
      if let view = try UndrawnIndexViewModel(self, definition, showsSplit: isSplit) { return view }
      if isSplit { return try SplitViewModel(self, definition) }
      return try BTreeViewModel(self, definition)
    case "sql.gin": return try lossyIndexView(method: "gin", arguments.first)
    case "sql.brin": return try lossyIndexView(method: "brin", arguments.first)
    case "sql.page":
      let relation = arguments.isEmpty ? lastWrittenTable : try table(named: arguments[0])
      guard let relation else { return NoTableViewModel(view: "page") }
      return try HeapBlockViewModel(self, relation, Array(arguments.dropFirst()))
    case "sql.buffers": return BuffersViewModel(self)
    case "sql.pages": return try PagesViewModel(self, arguments)
    case "sql.stats": return try StatisticsViewModel(self, arguments)
    case "sql.plan": return try PlanViewModel(self, arguments)
    case "sql.steps": return try StepsViewModel.of(self, session: arguments.first)
    case "sql.slow": return try SlowViewModel(self, arguments)
    case "sql.locks": return try LocksViewModel(self, arguments)
    case "sql.waits": return WaitsViewModel(self)
    case "sql.transactions": return TransactionsViewModel(self)
    case "sql.wal":
      if let viewModel = WALViewModel(self) { return viewModel }
    case "sql.recovery": return recoveryReport
    case "sql.repair" where !recoveryReport.warnings.isEmpty:
      var report = recoveryReport
      report.view = "repair"
      return report
    default: break
    }
    throw EngineError(
      "view", .reference, "there is no view '\(topic)'",
      hint: NearestName.hint(topic, among: topics.map(\.name)))
  }

  /// The maximum number of names offered as argument completions.
  private static let argumentCountMax = 200

  func viewArguments(of topic: String, after words: [String]) -> [String] {
    let tables = database.catalog.relations.filter {
      $0.heap != 0 && ($0.kind == .table || $0.kind == .materializedView)
        && database.heaps[$0.heap] != nil
    }
    var names: [String] = []
    switch (topic, words.count) {
    case ("sql.btree", 0), ("sql.split", 0): names = indexNames
    case ("sql.gin", 0): names = lossyIndexes(method: "gin").map(\.name).sorted()
    case ("sql.brin", 0): names = lossyIndexes(method: "brin").map(\.name).sorted()
    case ("sql.page", 0), ("sql.pages", 0), ("sql.mvcc", 0), ("sql.locks", 0), ("sql.stats", 0):
      names = tables.map(\.name).sorted()
    case ("sql.stats", 1):
      let table = tables.first { $0.name == words[0] }
      names = table?.liveColumns.map(\.column.name) ?? []
    case ("sql.plan", 0), ("sql.steps", 0): names = sessions.map(\.name)
    case ("sql.slow", 0): names = slowStatements.entries.isEmpty ? [] : ["1"]
    default: break
    }
    return Array(names.prefix(Self.argumentCountMax))
  }

  /// The table that was written last, or else the newest table. Views without arguments show it.
  var lastWrittenTable: Relation? {
    let tables = database.catalog.relations.filter {
      $0.kind == .table && database.heaps[$0.heap] != nil
    }
    return tables.first { $0.heap == database.log.lastChange.heap } ?? tables.last
  }

  /// Returns the named index, or by default the primary key or first index of the last written
  /// table.
  private func indexOrDefault(_ name: String?) throws(EngineError) -> IndexDefinition? {
    if let name { return try index(named: name) }
    return lastWrittenTable.flatMap { storedIndexes(of: $0).first }
  }

  /// A table's B+tree indexes that have pages, beginning with its primary key.
  func storedIndexes(of table: Relation) -> [IndexDefinition] {
    ([table.primaryKeyIndex].compactMap { $0 } + table.indexes)
      .compactMap(database.catalog.index)
      .filter { !$0.isLossy && database.indexes[$0.storage] != nil }
  }

  /// Whether a session at the prompt is connected to the database of an object. Views prefer such
  /// an object, because the copies of a template repeat its names.
  func isAtPrompt(_ id: ObjectID) -> Bool {
    sessions.contains { !$0.isDriver && $0.names.isInCurrentDatabase(id) }
  }

  /// Resolves the session name passed to a `\view` command.
  func viewedSession(named name: String?) throws(EngineError) -> SQLSession? {
    guard let name else { return sessions.first { $0.number == lastPlanned } ?? sessions.first }
    if let session = sessions.first(where: { $0.name == name }) { return session }
    throw EngineError(
      "view", .reference, "there is no session '\(name)'",
      hint: NearestName.hint(name, among: sessions.map(\.name)))
  }

  /// Resolves the table name passed to a `\view` command.
  func table(named name: String) throws(EngineError) -> Relation {
    let parts = name.split(separator: ".").map { part in part.filter { $0 != "\"" } }
    let tables = database.catalog.relations.filter { relation in
      relation.heap != 0 && database.heaps[relation.heap] != nil
        && relation.name == (parts.last ?? "")
        && (parts.count < 2 || database.catalog.schemaName(relation.schema) == parts[0])
    }
    if let found = tables.first(where: { isAtPrompt($0.id) }) ?? tables.first { return found }
    if (try? index(named: name)) != nil {
      throw EngineError(
        "view", .usage, "'\(name)' is an index, not a table", hint: "\\view sql.btree \(name)")
    }
    let names = database.catalog.relations.filter { $0.kind == .table }.map(\.name)
    throw EngineError(
      "view", .reference, "there is no table '\(name)'",
      hint: NearestName.hint(name, among: names))
  }
}

extension Relation {
  /// The index that enforces the primary key; nil if there is none.
  var primaryKeyIndex: ObjectID? {
    for constraint in constraints {
      if case .primaryKey(let index) = constraint.kind { return index }
    }
    return nil
  }
}
