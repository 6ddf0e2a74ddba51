import EngineAPI
import Storage

/// All that the family keeps: indices, and what they share.
final class Catalog {
  private(set) var indices: [String: SearchIndex] = [:]
  /// Templates, scripts, pipelines and settings, by kind and name.
  private(set) var entries: [String: [String: JSON]] = [:]
  /// While the log is read, what of it is still to be indexed.
  private(set) var opening: OpeningDocuments?
  /// Documents in the newest ``SegmentFile``, with those that are gone since.
  private var savedCount = 0
  /// Of all indices that the disk tells of, also of those that are deleted: no other index may have
  /// one of them, or it would be taken for the old one.
  private(set) var takenUUIDs: Set<String> = []

  private(set) var aliasTable = AliasTable()
  /// For the kinds `template` and `index_template`.
  private var templateTables: [String: TemplateTable] = [:]
  let activity = IndexActivity()
  /// When changes become visible to a request that looks, and when they do without one.
  private var askedRefreshes = RefreshSchedule()
  private var unaskedRefreshes = RefreshSchedule()

  /// Set in a cluster node's catalog.
  var access: ShardAccess?

  /// Lets a shard use its node's scripts, pipelines and settings without storing them.
  func withEntries<Value>(of other: Catalog, _ work: () -> Value) -> Value {
    let own = (entries, templateTables)
    (entries, templateTables) = (other.entries, other.templateTables)
    defer { (entries, templateTables) = own }
    return work()
  }

  /// Reads what is on the disk.
  static func open(on disk: any Disk, now: Int64, _ budget: StatementBudget) throws(StorageError)
    -> (Catalog, SnapshotLog)
  {
    let catalog = Catalog()
    let opening = OpeningDocuments(now: now)
    catalog.opening = opening
    defer { catalog.opening = nil }
    let log = try SnapshotLog(
      format, of: catalog, on: disk, subject: "search", segmentSizeBytesMax: 64 << 20)
    do throws(SearchFault) {
      catalog.takenUUIDs.formUnion(try opening.finish(catalog.sorted, on: disk, budget))
    } catch { throw .damaged(file: "log", offset: 0, reason: error.reason) }
    catalog.savedCount = catalog.indices.values.reduce(0) {
      $0 + $1.readers.reduce(0) { $0 + $1.segment.count }
    }
    return (catalog, log)
  }

  /// Makes a change, as a request does it and as the log tells of it.
  func apply(_ change: SearchChange, now: Int64, _ budget: StatementBudget? = nil)
    throws(SearchFault)
  {
    switch change {
    case .index(let name, let description):
      try Options.readingStored { () throws(SearchFault) in try apply(name, description) }
    case .fields(let name, let additions):
      guard let index = indices[name] else { throw .noIndex(name) }
      try index.change(mapping: index.mapping.adding(dynamic: additions))
      opening?.endRun(of: name)
    case .deleted(let name):
      removeIndex(name)
      opening?.endRun(of: name)
    case .document(let index, let id, let routing, let version, let sequenceNumber, let source):
      guard let target = indices[index] else { throw .noIndex(index) }
      let document = StoredDocument(
        id: id, source: source, routing: routing, version: version, sequenceNumber: sequenceNumber,
        ignored: [])
      if let opening { return opening.add(document, to: target) }
      guard let json = try? JSON(parsing: source) else { throw .parsing("no JSON") }
      let parsed = try DocumentParser.parse(json, id: id, target.mapping, isKept: true)
      document.ignored = parsed.ignored
      target.put(document, try target.analyze(parsed.documents, budget), now: now)
    case .removed(let index, let id, let version, let sequenceNumber):
      indices[index]?.remove(id, version: version, sequenceNumber: sequenceNumber, now: now)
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

  private func apply(_ name: String, _ description: JSON) throws(SearchFault) {
    let settings = IndexSettings(description["settings"] ?? .object([]))
    let mapping = try Mapping(kept: description["mappings"] ?? .object([]))
    takenUUIDs.insert(description["uuid"]?.text ?? "")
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
    indices[name]?.shard = description["shard"].map { ShardIdentity($0) }
    indices[name]?.isClosed = description["closed"]?.bool ?? false
    indices[name]?.rolledOverMilliseconds = description["rolled_over"]?.int.map { Int64($0) }
    indices[name]?.goOn(from: Int64(description["next"]?.int ?? 0))
    opening?.endRun(of: name)
  }

  private func removeIndex(_ name: String) {
    guard let index = indices.removeValue(forKey: name) else { return }
    aliasTable.update(index, from: index.aliases, to: [:])
    index.activity = nil
    askedRefreshes.set(name, due: nil)
    unaskedRefreshes.set(name, due: nil)
  }

  /// The only way to change the aliases of an index in the catalog.
  func setAliases(_ aliases: [String: JSON], of index: SearchIndex) {
    aliasTable.update(index, from: index.aliases, to: aliases)
    index.aliases = aliases
  }

  /// The templates of a kind that may match some index names or patterns; others cannot.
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

  /// Whether policies are followed, which `_ilm/stop` ends.
  var runsLifecycles: Bool { entries["lifecycle_mode"]?["stopped"] == nil }

  private var sorted: [SearchIndex] { indices.sorted { $0.key < $1.key }.map(\.value) }

  /// Writes a ``SegmentFile`` if opening would take long without one, or would find documents that
  /// are not found now.
  /// - Parameter least: fewer documents are indexed in no time.
  func saveSegments(on disk: any Disk, least: Int = 20_000) throws(StorageError) {
    let indices = sorted
    let count = indices.reduce(0) { $0 + $1.readers.reduce(0) { $0 + $1.segment.count } }
    let newCount = indices.reduce(0) { $0 + $1.unsavedCount }
    // Most that the file tells may be of indices and documents that are gone.
    let isOutdated = savedCount > max(2 * count, least)
    guard
      newCount >= max(count / 4, least) || isOutdated
        || indices.contains(where: \.hasOlderDocuments)
    else { return }
    try SegmentFile.write(indices, on: disk)
    for index in indices { index.noteSaved() }
    savedCount = count
  }

  /// Makes found whatever is due.
  /// - Parameter isAsked: whether somebody is about to look.
  /// - Returns: the names of the refreshed indices.
  @discardableResult
  func refreshDue(now: Int64, isAsked: Bool, _ budget: StatementBudget) -> [String] {
    updateSchedules()
    let due = isAsked ? askedRefreshes.removeDue(now: now) : unaskedRefreshes.removeDue(now: now)
    for name in due { indices[name]?.refresh(now: now, budget) }
    return due
  }

  /// When the next index is refreshed without a request.
  var unaskedRefreshMilliseconds: Int64? {
    updateSchedules()
    return unaskedRefreshes.firstMilliseconds
  }

  private func updateSchedules() {
    while let name = activity.changedNames.popLast() {
      guard let index = indices[name] else { continue }
      index.isReported = false
      askedRefreshes.set(name, due: index.refreshDueMilliseconds)
      unaskedRefreshes.set(name, due: index.unaskedRefreshMilliseconds)
    }
  }

  /// Makes all changes found, as opening does.
  func refresh(now: Int64, _ budget: StatementBudget) {
    for (_, index) in indices.sorted(by: { $0.key < $1.key }) { index.refresh(now: now, budget) }
  }

  /// Everything as changes that bring it back.
  func forEachChange<Failure: Error>(_ body: (SearchChange) throws(Failure) -> Void) throws(Failure)
  {
    for (kind, values) in entries.sorted(by: { $0.key < $1.key }) {
      for (name, value) in values.sorted(by: { $0.key < $1.key }) {
        try body(.entry(kind: kind, name: name, value))
      }
    }
    for (name, index) in indices.sorted(by: { $0.key < $1.key }) {
      // Numbers of changes go on where they were, also behind documents that are gone.
      var description = index.description
      description.set("next", .int(index.nextSequenceNumber))
      try body(.index(name, description))
      for (id, version) in index.deletedVersions {
        try body(
          .removed(
            index: name, id: id, version: version, sequenceNumber: index.nextSequenceNumber - 1))
      }
      for reader in index.readers {
        for (number, stored) in reader.segment.stored.enumerated() {
          guard let stored, reader.live[UInt32(number)], index.documents[stored.id] === stored
          else { continue }
          try body(.init(stored, in: name))
        }
      }
      for document in index.waitingDocuments { try body(.init(document, in: name)) }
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
