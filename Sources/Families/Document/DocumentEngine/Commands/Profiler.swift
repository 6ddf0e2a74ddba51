import EngineAPI

/// The database profiler (`db.setProfilingLevel()`), which records all commands or only slow ones.
struct Profiler {
  static let entryCountMax = 1000

  /// The profiler settings of one database.
  struct Settings {
    /// The profiling level: 0 for off, 1 for slow commands, 2 for all commands.
    var level = 0
    var slowMilliseconds = 100
    /// At level 1, a filter that selects the entries to record instead of ``slowMilliseconds``.
    var filter: (document: BSONDocument, test: DocumentTest)?
  }

  private var levels: [String: Settings] = [:]
  /// Whether profiling is enabled for any database.
  private(set) var isOn = false
  private(set) var entries: [String: [BSONDocument]] = [:]

  /// The `profile` command.
  @Sendable
  static func configure(_ command: Command) throws(EngineError) -> BSONDocument {
    let old = command.engine.profiler.levels[command.database] ?? Settings()
    var new = old
    try command.read { (options) throws(EngineError) in
      let level = try options.requiredInteger("profile")
      guard (-1...2).contains(level) else {
        throw .server(.badValue, "the profiling level must be 0, 1 or 2, not \(level)")
      }
      if level >= 0 { new.level = level }
      new.slowMilliseconds = try options.integer("slowms") ?? old.slowMilliseconds
      guard try options.double("sampleRate") ?? 1 == 1 else {
        throw .server(.badValue, "a 'sampleRate' other than 1 is not supported")
      }
      if options.value("filter") == "unset" { return new.filter = nil }
      guard let filter = try options.document("filter") else { return }
      let test = FilterCompiler(command.context).compile(
        try FilterParser(command.context).parse(filter))
      new.filter = (filter, test)
    }
    command.engine.profiler.set(new, for: command.database)
    let reply: BSONDocument = [
      "was": .integer(old.level), "slowms": .integer(old.slowMilliseconds), "sampleRate": 1,
    ]
    return old.filter.map { reply.setting("filter", .document($0.document)) } ?? reply
  }

  private mutating func set(_ settings: Settings?, for database: String) {
    levels[database] = settings
    isOn = levels.values.contains { $0.level > 0 }
  }

  /// Empties a database's `system.profile`.
  mutating func drop(_ database: String) throws(EngineError) {
    guard levels[database]?.level ?? 0 == 0 else {
      throw .server(
        .illegalOperation, "turn off profiling before dropping system.profile collection")
    }
    entries[database] = nil
  }

  /// Removes the profiler state of a dropped database.
  mutating func remove(_ database: String) {
    entries[database] = nil
    set(nil, for: database)
  }

  mutating func add(_ entry: BSONDocument, to database: String) {
    guard let settings = levels[database], settings.level > 0 else { return }
    let isSelected =
      settings.filter.map { filter in entry.withView { (try? filter.test($0.start)) ?? false } }
      ?? (entry["millis"]?.integer ?? 0 > settings.slowMilliseconds)
    guard settings.level == 2 || isSelected else { return }
    entries[database, default: []].append(entry)
    if entries[database]?.count ?? 0 > Self.entryCountMax {
      entries[database]?.removeFirst(Self.entryCountMax / 10)
    }
  }
}

extension DocumentEngine {
  /// The timestamp for the start of an operation. The clock is read only while the profiler is on.
  var profilerTime: UInt64 { profiler.isOn ? environment.time.monotonicNanoseconds : 0 }
}

extension Command {
  /// Records the command, unless its statements have their own entries.
  func profile(_ error: EngineError?, since start: UInt64) {
    guard engine.profiler.isOn, name != "profile",
      error != nil || name != "update" && name != "delete"
    else { return }
    var counts = BSONDocument()
    if let error {
      counts = [
        "ok": 0.0, "errMsg": .string(error.message), "errName": .string(error.code),
        "errCode": .integer(ErrorCode.number(of: error.code)),
      ]
    } else if name == "insert" {
      counts = ["ninserted": .integer(trace.returned)]
    } else if let batchCount {
      counts = ["nreturned": .integer(batchCount)]
    }
    let operation = ["find": "query", "insert": "insert", "getMore": "getmore"][name] ?? "command"
    record(operation, document.removing("documents"), counts, since: start)
  }

  /// Records one statement of an `update` or a `delete`.
  func profile(
    _ statement: WriteRequest.Statement, _ outcome: WriteCommands.Outcome, since start: UInt64
  ) {
    guard engine.profiler.isOn else { return }
    var request = statement.document
    if let comment = document["comment"] { request.set("comment", comment) }
    guard statement.change != nil else {
      return record(
        "remove", request, ["ndeleted": .integer(outcome.matched)], since: start)
    }
    let counts: BSONDocument = [
      "nMatched": .integer(outcome.matched), "nModified": .integer(outcome.modified),
      "nUpserted": outcome.upserted == nil ? 0 : 1,
    ]
    record("update", request, counts, since: start)
  }

  private func record(
    _ operation: String, _ request: BSONDocument, _ counts: BSONDocument, since start: UInt64
  ) {
    let collection = document[name == "getMore" ? "collection" : name]?.text ?? "$cmd"
    var entry: BSONDocument = [
      "op": .string(operation), "ns": .string("\(database).\(collection)"),
      "command": .document(request["pwd"] == nil ? request : request.setting("pwd", "xxx")),
    ]
    if let plan = trace.plan {
      entry.append("keysExamined", .integer(trace.counts?.keysExamined ?? trace.keysExamined))
      entry.append(
        "docsExamined", .integer(trace.counts?.documentsExamined ?? trace.documentsExamined))
      if plan.needsSort { entry.append("hasSortStage", true) }
    }
    for (name, value) in counts { entry.append(name, value) }
    entry.append("millis", .integer(Int((engine.profilerTime &- start) / 1_000_000)))
    if trace.plan != nil { entry.append("planSummary", .string(planSummary)) }
    entry.append("ts", .date(context.nowMilliseconds))
    entry.append("appName", "loupe")
    engine.profiler.add(entry, to: database)
  }

  /// A summary of the plan, such as `COLLSCAN` or `IXSCAN { age: 1 }`.
  private var planSummary: String {
    let indexes = Namespace(text: trace.namespace).flatMap(catalog.collection)?.indexes ?? []
    let scans = (trace.plan?.path.scans ?? []).compactMap { scan in
      indexes.first { $0.name == scan.name }.map { index in
        let fields = index.definition.key.map {
          "\($0.name): \(ExtendedJSONWriter.text(of: $0.value))"
        }
        return "IXSCAN { \(fields.joined(separator: ", ")) }"
      }
    }
    return scans.isEmpty ? trace.stages.last ?? "" : scans.joined(separator: ", ")
  }
}
