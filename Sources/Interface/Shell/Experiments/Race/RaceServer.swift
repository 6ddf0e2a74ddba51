import EngineAPI
import EngineHost
import Experiments
import Rendering
import Workbench

/// The real server of `\race there`. Each order runs in its scratch database, which is filled
/// anew from the built-in engine. That engine remains the reference for the serial orders.
final class RaceServer {
  private static let dumpSizeBytesMax = 1 << 20
  /// The server's defaults may differ from the built-in engine's in the three that it names.
  private static let settingsQuery = """
    SELECT 'SELECT ' || string_agg(format('set_config(%L, %L, false)', name, current_setting(name)),
      ', ') FROM pg_settings
    WHERE context = 'user' AND name !~ '^(loupe\\.|transaction_)' AND (source <> 'default'
      OR name IN ('default_transaction_isolation', 'search_path', 'TimeZone'))
    """
  private static let analyzeQuery = """
    SELECT format('ANALYZE %I.%I;', schemaname, relname) FROM pg_stat_user_tables
    WHERE coalesce(last_analyze, last_autoanalyze) IS NOT NULL AND schemaname !~ '^pg_'
    """

  let summary: String
  private let workbench: Workbench
  private let connected: ConnectedServer
  private let database: any ScratchDatabase
  private var dump: [UInt8] = []
  /// By session: the statements that give it the settings that it has before the race.
  private var settings: [String: [String]] = [:]

  /// Creates the database, and sends the family's statements to its built-in engine until
  /// ``close()``.
  init(for race: RaceScript, in workbench: Workbench) throws(EngineError) {
    let family = race.racing.first?.family ?? workbench.current.familyIndex
    guard let connected = workbench.servers.server(of: family) else {
      throw .notConnected(workbench.familyNames[family])
    }
    guard (race.setup + race.racing + race.checks).allSatisfy({ $0.family == family }) else {
      throw .usage("a race on a server takes the statements of one family")
    }
    self.workbench = workbench
    self.connected = connected
    summary = connected.engine.connection.summary
    database = try connected.engine.makeScratchDatabase()
    try workbench.servers.choose(server: false, of: family)
    do throws(EngineError) {
      for statement in race.racing + race.checks { try database.check(statement.text) }
    } catch {
      try close()
      throw error
    }
  }

  /// Takes the data and the settings with which every order begins.
  func prepare(from origin: Workbench, sessions: [String]) throws(EngineError) {
    for name in sessions + [Workbench.mainSession] {
      let session = try origin.hostedSession(family: connected.familyIndex, session: name)
      let result = HostedClient(session, on: origin).submit(Self.settingsQuery)
      if let error = result?.failure { throw error }
      settings[name] = result?.value.scalars ?? []
    }
    let main = try origin.hostedSession(
      family: connected.familyIndex, session: Workbench.mainSession)
    guard
      case .rows(let rows)? = try main.session.promptSupport?.listing(
        "dump", pattern: nil, isLong: false)
    else { throw .usage("the data of this topology cannot be copied to a server") }
    dump = []
    while let batch = try rows.nextBatch() {
      for row in 0..<batch.rowCount { dump += (batch.cell(row: row, column: 0) ?? []) + [0x0A] }
      guard dump.count <= Self.dumpSizeBytesMax else {
        throw .usage(
          "a race on a server copies the data for each order, so it takes at most 1 MB of it")
      }
    }
    let analyzed = HostedClient(main, on: origin).submit(Self.analyzeQuery)
    if let error = analyzed?.failure { throw error }
    let text = dump
    let statements = main.session.statementRanges(in: text.span).map {
      String(decoding: text[$0], as: UTF8.self)
    }
    let script = Self.buildingIndexesFirst(statements) + (analyzed?.value.scalars ?? [])
    dump = Array(script.joined(separator: "\n").utf8)
  }

  /// Building an index over rows tells PostgreSQL's planner how small the table is. It would then
  /// scan the table, and SERIALIZABLE would lock all of it, although the user never ran ANALYZE.
  private static func buildingIndexesFirst(_ statements: [String]) -> [String] {
    func code(of statement: String) -> String {
      statement.split(separator: "\n").drop { $0.hasPrefix("--") }.prefix(2).joined()
    }
    guard let data = statements.firstIndex(where: { code(of: $0).hasPrefix("COPY ") }) else {
      return statements
    }
    let index = /CREATE (UNIQUE )?INDEX |ALTER TABLE .* ADD CONSTRAINT \S+ (PRIMARY KEY|UNIQUE)\s/
    func buildsIndex(_ text: String) -> Bool { code(of: text).prefixMatch(of: index) != nil }
    let rest = statements[data...]
    return Array(statements[..<data]) + rest.filter(buildsIndex) + rest.filter { !buildsIndex($0) }
  }

  /// Runs `play` on a workbench whose sessions are on the server.
  func run(from origin: Workbench, _ play: (Workbench) throws(EngineError) -> RacePlay)
    throws(EngineError) -> RacePlay
  {
    try database.fill(from: dump)
    let copy = origin.blank()
    try copy.servers.connect(database.family)
    defer { copy.servers.disconnect(connected.familyIndex) }
    for (name, statements) in settings {
      let session = try copy.hostedSession(family: connected.familyIndex, session: name)
      // Only a superuser can have a deadlock found sooner than after a second.
      HostedClient(session, on: copy).submit("SET deadlock_timeout = '20ms'")
      for statement in statements {
        if let error = HostedClient(session, on: copy).submit(statement)?.failure { throw error }
      }
    }
    return try play(copy)
  }

  func close() throws(EngineError) {
    try workbench.servers.choose(server: connected.isChosen, of: connected.familyIndex)
    try database.drop()
  }
}
