import EngineAPI

/// The `\view` topics of the kv engine.
extension KeyValueEngine {
  var topics: [Topic] {
    [
      Topic(
        "kv.keyspace", "the hash table: slots, load, a rehash in progress", syntax: "[DB]",
        pane: 1),
      Topic("kv.wal", "the append-only log: its records, and which are durable", pane: 2),
      Topic("kv.expiry", "the keys with a TTL, soonest to expire first", syntax: "[DB]", pane: 3),
      Topic("kv.encoding", "the memory layout of one value", syntax: "KEY [DB]"),
      Topic(
        "kv.skiplist", "a sorted set as Redis's skip list: levels, spans and a search",
        syntax: "KEY [MEMBER|SCORE [DB]]"),
      Topic(
        "kv.stream",
        "a stream's consumer groups, with lag and pending "
          + "entries", syntax: "KEY [DB]"),
      Topic("kv.pubsub", "subscribers, blocked clients and watched keys"),
      Topic("kv.memory", "memory use by type, and what happens at maxmemory"),
      Topic("kv.recovery", "the snapshot and log records replayed at the last startup"),
    ]
  }

  private static let argumentsOfferedMax = 100

  func arguments(of topic: String, after words: [String]) -> [String] {
    switch (topic, words.count) {
    case ("kv.encoding", 0): names { _ in true }
    case ("kv.skiplist", 0): names { $0.isSortedSet }
    case ("kv.stream", 0): names { $0.kind == .stream }
    case ("kv.keyspace", 0), ("kv.expiry", 0):
      (0..<Keyspace.databaseCount)
        .filter { $0 == 0 || keyspace.databases[$0].pointee.table.count > 0 }.map(String.init)
    default: []
    }
  }

  /// The first keys that a view accepts, for completion.
  private func names(where isEligible: (Entry) -> Bool) -> [String] {
    keyspace.databases[0].pointee.table.entries.lazy.filter(isEligible)
      .prefix(Self.argumentsOfferedMax).map { String(decoding: $0.key, as: UTF8.self) }
  }

  func viewModel(of topic: String, arguments: [String]) throws(EngineError) -> any ViewModel {
    let now = environment.time.nowMilliseconds
    switch topic {
    case "kv.keyspace":
      let index = try database(arguments, at: 0)
      let recent = sessions.suffix(KeyspaceViewModel.keysShownMax).map(\.lastTrace).filter {
        $0.commandIndex >= 0 && $0.databaseIndex == index && !$0.isKeyTruncated && !$0.key.isEmpty
      }
      return KeyspaceViewModel(
        keyspace, databaseIndex: index, recentKeys: recent.map(\.key), now: now)
    case "kv.expiry":
      return ExpiryViewModel(keyspace, databaseIndex: try database(arguments, at: 0), now: now)
    case "kv.wal":
      guard let viewModel = try LogViewModel(self) else {
        throw EngineError("view", .reference, "there is no log")
      }
      return viewModel
    case "kv.encoding":
      let (entry, index) = try entry(arguments, topic, now: now)
      return EncodingViewModel(entry, keyspace, databaseIndex: index)
    case "kv.stream":
      let (entry, index) = try entry(arguments, topic, now: now)
      guard entry.kind == .stream else {
        throw EngineError(
          "view", .reference, "'\(arguments[0])' is a \(entry.typeName), not a stream")
      }
      return StreamViewModel(entry, keyspace, databaseIndex: index, now: now)
    case "kv.skiplist": return try skipList(arguments, now: now)
    case "kv.pubsub": return PublicationViewModel(keyspace, now: now)
    case "kv.memory": return MemoryViewModel(keyspace)
    case "kv.recovery": return recoveryReport
    default:
      throw EngineError(
        "view", .reference, "there is no view '\(topic)'",
        hint: NearestName.hint(topic, among: topics.map(\.name)))
    }
  }

  private func skipList(_ arguments: [String], now: Int64) throws(EngineError) -> SkipListViewModel
  {
    let index = try database(arguments, at: 2)
    let key = arguments.first.map(QuotedBytes.bytes(ofPlain:))
    let found = key.flatMap { key in withWord(key) { keyspace.databases[index].pointee.find($0) } }
    guard let found, found.expiry ?? .max > now else {
      return SkipListViewModel(key: key.map(QuotedBytes.plain) ?? "", bound: MemoryLimit(keyspace))
    }
    guard found.isSortedSet else {
      throw EngineError(
        "view", .reference, "'\(arguments[0])' is a \(found.typeName), not a sorted set")
    }
    return try SkipListViewModel(
      keyspace.sortedSet(of: found), searching: arguments.dropFirst().first, keyspace,
      databaseIndex: index)
  }

  /// Resolves the view arguments `KEY [DB]`.
  private func entry(
    _ arguments: [String], _ topic: String, now: Int64
  ) throws(EngineError) -> (entry: Entry, databaseIndex: Int) {
    guard let name = arguments.first else {
      throw EngineError("usage", .usage, "\(topic) needs a key", hint: "\\view \(topic) KEY")
    }
    let index = try database(arguments, at: 1)
    let found = withWord(Array(name.utf8)) {
      keyspace.peek($0, in: keyspace.databases[index], now: now)
    }
    guard let found else { throw EngineError("view", .reference, "there is no key '\(name)'") }
    return (found, index)
  }

  private func database(_ arguments: [String], at index: Int) throws(EngineError) -> Int {
    guard index < arguments.count else { return 0 }
    guard let number = Int(arguments[index]), (0..<Keyspace.databaseCount).contains(number) else {
      throw EngineError(
        "usage", .usage, "'\(arguments[index])' is not a database: databases are numbered 0 to 15")
    }
    return number
  }
}

extension KeyValueEngine: BrowsableEngine {
  var itemRecorder: ItemRecorder? {
    get { keyspace.watches.marker?.recorder }
    set {
      guard newValue !== itemRecorder else { return }
      keyspace.watches.marker = newValue.map { KeyMarker($0, engine: self) }
    }
  }

  func itemList(of topic: String, arguments: [String]) throws(EngineError) -> ItemList? {
    if topic == "kv.wal" { return try logItemList() }
    guard topic == "kv.keyspace" || topic == "kv.expiry" else { return nil }
    let last = itemRecorder?.lastCollection(withPrefix: KeyList.keyspace.rawValue)
    let lastIndex = (0..<Keyspace.databaseCount).first { KeyList.keyspace.collection($0) == last }
    let index = try arguments.isEmpty ? lastIndex ?? 0 : database(arguments, at: 0)
    let rows = KeyRows(self, databaseIndex: index)
    return topic == "kv.keyspace" ? rows.keyspaceList() : rows.expiryList()
  }
}
