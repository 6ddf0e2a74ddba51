import EngineAPI
import Storage

/// The engine's persistent state: its indices and their shared metadata.
final class Catalog {
  private(set) var indices: [String: SearchIndex] = [:]
  /// Templates, scripts, pipelines and settings, by kind and name.
  private(set) var entries: [String: [String: JSON]] = [:]
  /// During recovery, the documents read from the log that have not been indexed yet.
  private(set) var recoveredDocuments: RecoveredDocuments?
  /// The number of documents in the newest ``SegmentFile``, including those deleted since.
  private var savedCount = 0
  /// The UUIDs of all indices recorded on disk, including deleted ones. A new index that reused one
  /// would be mistaken for the old index.
  private(set) var usedUUIDs: Set<String> = []

  /// The primaries and replicas of all open indices, and of each one.
  private(set) var openShardCount = 0
  private var openShardCounts: [String: Int] = [:]

  private(set) var aliasTable = AliasTable()
  /// The pattern lookup tables for the kinds `template` and `index_template`.
  private var templateTables: [String: TemplateTable] = [:]
  let activity = IndexActivity()
  /// The schedules for refreshes that a request triggers, and for background refreshes.
  private var onDemandRefreshes = RefreshSchedule()
  private var backgroundRefreshes = RefreshSchedule()

  /// The index of the last document that recovery applied. Views show it by default.
  var lastReplayedIndex: String?

  /// Set in a cluster node's catalog.
  var access: ShardAccess?

  /// Lets a shard use its node's scripts, pipelines and settings without storing them.
  func withEntries<Value>(of other: Catalog, _ work: () -> Value) -> Value {
    let own = (entries, templateTables)
    (entries, templateTables) = (other.entries, other.templateTables)
    defer { (entries, templateTables) = own }
    return work()
  }

  /// Recovers the catalog from disk.
  static func open(on disk: any Disk, now: Int64, _ budget: StatementBudget) throws(StorageError)
    -> (Catalog, SnapshotLog)
  {
    let catalog = Catalog()
    let opening = RecoveredDocuments(now: now)
    catalog.recoveredDocuments = opening
    defer { catalog.recoveredDocuments = nil }
    let log = try SnapshotLog(
      format, of: catalog, on: disk, subject: "search", viewTitle: "translog",
      segmentSizeBytesMax: 64 << 20)
    do throws(SearchError) {
      catalog.usedUUIDs.formUnion(try opening.finish(catalog.sorted, on: disk, budget))
    } catch { throw disk.damage(in: "log-*", error.reason) }
    catalog.savedCount = catalog.indices.values.reduce(0) {
      $0 + $1.readers.reduce(0) { $0 + $1.segment.count }
    }
    return (catalog, log)
  }

  /// Applies a change, either from a request or during log replay.
  func apply(_ change: SearchChange, now: Int64, _ budget: StatementBudget? = nil)
    throws(SearchError)
  {
    switch change {
    case .index(let name, let description):
      try Options.readingStored { () throws(SearchError) in try apply(name, description) }
    case .fields(let name, let additions):
      guard let index = indices[name] else { throw .noIndex(name) }
      try index.change(mapping: index.mapping.adding(dynamic: additions))
      recoveredDocuments?.endRun(of: name)
    case .deleted(let name):
      removeIndex(name)
      recoveredDocuments?.endRun(of: name)
    case .document(let index, let id, let routing, let version, let sequenceNumber, let source):
      guard let target = indices[index] else { throw .noIndex(index) }
      let document = StoredDocument(
        id: id, source: source, routing: routing, version: version, sequenceNumber: sequenceNumber,
        ignored: [])
      if let recoveredDocuments { return recoveredDocuments.add(document, to: target) }
      guard let json = try? JSON(parsing: source) else { throw .parsing("no JSON") }
      let parsed = try DocumentParser.parse(json, id: id, target.mapping, isStored: true)
      document.ignored = parsed.ignored
      target.put(document, try target.analyze(parsed.documents, budget), now: now)
    case .removed(let index, let id, let routing, let version, let sequenceNumber):
      indices[index]?.remove(
        id, routing: routing, version: version, sequenceNumber: sequenceNumber, now: now)
    case .entry(let kind, let name, let value):
      if kind == "template" || kind == "index_template" {
        templateTables[kind, default: TemplateTable()]
          .update(name, from: entries[kind]?[name], to: value)
      }
      if case .null = value {
        entries[kind]?[name] = nil
      } else {
        entries[kind, default: [:]][name] = value
      }
    }
  }

  private func apply(_ name: String, _ description: JSON) throws(SearchError) {
    let settings = IndexSettings(description["settings"] ?? .object([]))
    let mapping = try Mapping(stored: description["mappings"] ?? .object([]))
    usedUUIDs.insert(description["uuid"]?.text ?? "")
    var aliases: [String: JSON] = [:]
    for member in description["aliases"]?.members ?? [] { aliases[member.name] = member.value }
    if let index = indices[name], index.uuid == description["uuid"]?.text {
      try index.change(settings: settings, mapping: mapping)
      setAliases(aliases, of: index)
    } else {
      let index = try SearchIndex(
        name: name, uuid: description["uuid"]?.text ?? "",
        creationMilliseconds: Int64(description["created"]?.int ?? 0), settings: settings,
        mapping: mapping, aliases: [:])
      removeIndex(name)
      (indices[name], index.activity) = (index, activity)
      setAliases(aliases, of: index)
    }
    indices[name]?.access = access
    indices[name]?.hasIDsPerShard = description["ids_per_shard"] != nil
    indices[name]?.shard = description["shard"].map { ShardIdentity($0) }
    indices[name]?.isClosed = description["closed"]?.bool ?? false
    recountShards(of: name)
    indices[name]?.rolledOverMilliseconds = description["rolled_over"]?.int.map { Int64($0) }
    indices[name]?.advanceSequenceNumber(to: Int64(description["next"]?.int ?? 0))
    recoveredDocuments?.endRun(of: name)
  }

  private func removeIndex(_ name: String) {
    guard let index = indices.removeValue(forKey: name) else { return }
    aliasTable.update(index, from: index.aliases, to: [:])
    activity.itemRecorder?.noteRemoval(of: index)
    index.activity = nil
    recountShards(of: name)
    onDemandRefreshes.set(name, due: nil)
    backgroundRefreshes.set(name, due: nil)
  }

  /// The only way to change the aliases of an index in the catalog.
  func setAliases(_ aliases: [String: JSON], of index: SearchIndex) {
    aliasTable.update(index, from: index.aliases, to: aliases)
    index.aliases = aliases
  }

  /// The templates of a kind that may match the given index names or patterns.
  func templates(_ kind: String, near patterns: [String]) -> [String: JSON] {
    var found: [String: JSON] = [:]
    for name in patterns.flatMap({ templateTables[kind]?.candidates(for: $0) ?? [] }) {
      found[name] = entries[kind]?[name]
    }
    return found
  }

  func clusterSetting(_ name: String) -> JSON? {
    entries["setting"]?["transient." + name] ?? entries["setting"]?["persistent." + name]
  }

  var shardCountPerNodeMax: Int {
    Int(Int32(clamping: clusterSetting("cluster.max_shards_per_node")?.int ?? 1000))
  }

  /// Updates ``openShardCount`` after an index has been created, changed or deleted.
  func recountShards(of name: String) {
    let count = indices[name].map { $0.isClosed ? 0 : $0.settings.shardCopyCount }
    openShardCount += (count ?? 0) - (openShardCounts[name] ?? 0)
    openShardCounts[name] = count
  }

  /// Whether lifecycle policies run. `_ilm/stop` turns them off.
  var runsLifecycles: Bool { entries["lifecycle_mode"]?["stopped"] == nil }

  private var sorted: [SearchIndex] { indices.sorted { $0.key < $1.key }.map(\.value) }

  /// Writes a ``SegmentFile`` if reopening would otherwise be slow, or would change which documents
  /// match.
  /// - Parameter threshold: the document count below which reindexing is considered fast enough.
  func saveSegments(on disk: any Disk, threshold: Int = 20_000) throws(StorageError) {
    let indices = sorted
    let count = indices.reduce(0) { $0 + $1.readers.reduce(0) { $0 + $1.segment.count } }
    let newCount = indices.reduce(0) { $0 + $1.unsavedCount }
    // The file is outdated if most of its documents have since been deleted.
    let isOutdated = savedCount > max(2 * count, threshold)
    guard
      newCount >= max(count / 4, threshold) || isOutdated
        || indices.contains(where: \.hasOutdatedDocuments)
    else { return }
    try SegmentFile.write(indices, on: disk)
    for index in indices { index.markSaved() }
    savedCount = count
  }

  /// Refreshes the indices that are due.
  /// - Parameter isOnDemand: whether a request is about to read, as opposed to a background poll.
  /// - Returns: the names of the refreshed indices.
  @discardableResult
  func refreshDue(now: Int64, isOnDemand: Bool, _ budget: StatementBudget) -> [String] {
    updateSchedules()
    let due =
      isOnDemand ? onDemandRefreshes.removeDue(now: now) : backgroundRefreshes.removeDue(now: now)
    for name in due { indices[name]?.refresh(now: now, budget) }
    return due
  }

  /// The time of the next background refresh.
  var backgroundRefreshMilliseconds: Int64? {
    updateSchedules()
    return backgroundRefreshes.firstMilliseconds
  }

  private func updateSchedules() {
    while let name = activity.changedNames.popLast() {
      guard let index = indices[name] else { continue }
      index.isReported = false
      onDemandRefreshes.set(name, due: index.refreshDueMilliseconds)
      backgroundRefreshes.set(name, due: index.backgroundRefreshMilliseconds)
    }
  }

  /// Refreshes all indices, as opening the database does.
  func refresh(now: Int64, _ budget: StatementBudget) {
    for (_, index) in indices.sorted(by: { $0.key < $1.key }) { index.refresh(now: now, budget) }
  }

  /// Enumerates the whole catalog as changes that recreate it.
  func forEachChange<Failure: Error>(_ body: (SearchChange) throws(Failure) -> Void) throws(Failure)
  {
    for (kind, values) in entries.sorted(by: { $0.key < $1.key }) {
      for (name, value) in values.sorted(by: { $0.key < $1.key }) {
        try body(.entry(kind: kind, name: name, value))
      }
    }
    for (name, index) in indices.sorted(by: { $0.key < $1.key }) {
      // Save the next sequence number, because the highest one may belong to a deleted document.
      var description = index.description
      description.set("next", .int(index.nextSequenceNumber))
      try body(.index(name, description))
      for (id, routing, version) in index.deletedVersions {
        try body(
          .removed(
            index: name, id: id, routing: routing, version: version,
            sequenceNumber: index.nextSequenceNumber - 1))
      }
      for reader in index.readers {
        for (number, stored) in reader.segment.stored.enumerated() {
          guard let stored, reader.live[UInt32(number)], index.documents.contains(stored)
          else { continue }
          try body(.init(stored, in: name))
        }
      }
      for document in index.bufferedDocuments { try body(.init(document, in: name)) }
    }
  }
}

extension SearchChange {
  init(_ document: StoredDocument, in index: String) {
    self = .document(
      index: index, id: document.id, routing: document.routing, version: document.version,
      sequenceNumber: document.sequenceNumber, source: document.source)
  }
}
