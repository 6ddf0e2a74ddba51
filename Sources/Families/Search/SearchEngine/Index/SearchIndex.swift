import EngineAPI

/// An index: its documents, and the segments that they are found in.
///
///     index ─► current versions (read by id at once)
///         └──► builder ── refresh ──► segment ─┬─► search
///                                     segment ─┤      merges make one of ten
///
/// Invariants:
/// 1. A document is in ``documents`` in its newest version, and in at most one live place.
/// 2. What a search sees changes by ``refresh()`` only.
final class SearchIndex {
  static let mergedCount = 10
  /// So many words that wait become a segment, searched or not: they take 12 bytes each.
  static let waitingWordCountMax = 8 << 20
  /// Replaced versions stay in the builder until a refresh, which this many bytes of them force.
  static let staleSizeBytesMax = 8 << 20

  let name: String
  let uuid: String
  let creationMilliseconds: Int64
  private(set) var settings: IndexSettings
  private(set) var mapping: Mapping
  var aliases: [String: JSON]
  var isClosed = false
  /// When another index took its place behind an alias; nil until then.
  var rolledOverMilliseconds: Int64?
  private(set) var analysis: FieldAnalysis

  /// The newest version of each document.
  private(set) var documents = DocumentTable()
  /// Versions that were deleted a short while ago.
  private var deletions: [String: (version: Int64, milliseconds: Int64)] = [:]
  /// The same in the order of their times, including entries that later writes have outdated.
  private var deletionQueue: ArraySlice<(id: String, milliseconds: Int64)> = []
  private(set) var nextSequenceNumber: Int64 = 0
  /// Set while the index is in a catalog.
  var activity: IndexActivity?
  /// Whether the index is among ``IndexActivity/changedNames``.
  var isReported = false

  /// In a cluster node's catalog, the index has no documents and reads from its shards.
  var access: ShardAccess?
  /// Set if this is one shard of an index in a cluster.
  var shard: ShardIdentity?

  var ownReaders: [SegmentReader] = []
  var readers: [SegmentReader] { access?.readers(of: self) ?? ownReaders }
  /// Takes up what comes; the next refresh makes a segment of it.
  var builder = SegmentBuilder()
  /// How many of the builder's documents have been replaced or deleted since.
  var staleCount = 0
  var staleSizeBytes = 0
  /// The document that was written last, for views; nil once it is deleted.
  private(set) var lastDocument: StoredDocument?
  /// Searches find them until the next refresh; a merge may move them.
  var pendingDeletions: [StoredDocument] = []
  var segmentCount = 0
  /// The shards of an index use different numbers, because a search combines their segments.
  var nextSegmentNumber: Int { segmentCount * segmentStride + (shard?.number ?? 0) }
  private var segmentStride: Int { shard == nil ? 1 : shardCount }
  /// When the first change came that no search sees yet.
  var dirtySinceMilliseconds: Int64?
  var changedMilliseconds: Int64 = 0
  /// For ``Inspection``: how many segments were made of others.
  var mergeCount = 0
  var refreshCount = 0
  var operations = OperationCounts()
  /// Documents that have been indexed since segments were written to the disk.
  private(set) var unsavedCount = 0
  /// Some were indexed before the mapping had fields that they have values for. Indexed anew they
  /// would be found by these as well.
  private(set) var hasOlderDocuments = false
  /// Some of these wait in the builder, so that no file of segments has them.
  var hasOlderWaiting = false

  init(
    name: String, uuid: String, creationMilliseconds: Int64, settings: IndexSettings,
    mapping: Mapping, aliases: [String: JSON]
  ) throws(SearchFault) {
    self.name = name
    self.uuid = uuid
    self.creationMilliseconds = creationMilliseconds
    self.settings = settings
    self.mapping = mapping
    self.mapping.settings = MappingSettings(settings)
    self.aliases = aliases
    analysis = FieldAnalysis(
      try AnalysisRegistry(settings.nested["index"] ?? .object([]), isStored: true))
    try Self.check(Array(mapping.fields.values), analysis)
    noteSettings()
  }

  /// The same documents with another mapping, for a search.
  init(_ other: SearchIndex, seenWith mapping: Mapping) {
    (name, uuid) = (other.name, other.uuid)
    creationMilliseconds = other.creationMilliseconds
    (settings, aliases, isClosed) = (other.settings, other.aliases, other.isClosed)
    self.mapping = mapping
    analysis = FieldAnalysis(other.analysis.registry)
    (documents, ownReaders) = (other.documents, other.ownReaders)
    access = other.access
  }

  /// - Throws: if a field's analyzer can't be made.
  static func check(_ fields: [Field], _ analysis: FieldAnalysis) throws(SearchFault) {
    for field in fields.sorted(by: { $0.name < $1.name }) {
      _ = try analysis.indexAnalyzer(for: field)
      _ = try analysis.searchAnalyzer(for: field)
    }
  }

  var shardCount: Int { settings.int("index.number_of_shards", 1) }
  var replicaCount: Int { settings.int("index.number_of_replicas", 1) }
  var isHidden: Bool { settings["index.hidden"]?.bool ?? false }

  /// Whether every document must say when it is of.
  private(set) var isInDataStream = false
  private(set) var blocks: [IndexBlock] = []
  /// `_routing.required` of the mapping.
  private(set) var requiresRouting = false
  /// `index.write.wait_for_active_shards`.
  private(set) var activeShards: String?

  /// What every change to a document asks for is looked up once.
  private func noteSettings() {
    isInDataStream = mapping.description["_data_stream_timestamp"]?["enabled"]?.bool ?? false
    requiresRouting = mapping.description["_routing"]?["required"]?.bool ?? false
    activeShards = settings["index.write.wait_for_active_shards"]?.text
    blocks = IndexBlock.allCases.filter { settings[$0.setting]?.bool == true }
  }

  /// Changes settings, fields or other names, all or none.
  func change(settings: IndexSettings? = nil, mapping: Mapping? = nil) throws(SearchFault) {
    let newSettings = settings ?? self.settings
    var newMapping = mapping ?? self.mapping
    newMapping.settings = settings.map { MappingSettings($0) } ?? self.mapping.settings
    // New fields need no new analyzers.
    let registry =
      settings == nil
      ? analysis.registry
      : try AnalysisRegistry(newSettings.nested["index"] ?? .object([]), isStored: true)
    let analysis = FieldAnalysis(registry)
    let changed = newMapping.changedFields(since: self.mapping)
    try Self.check(settings == nil ? changed : Array(newMapping.fields.values), analysis)
    if !documents.isEmpty, newMapping.findsMore(than: self.mapping, in: changed) {
      hasOlderDocuments = true
      hasOlderWaiting = builder.count > 0
    }
    (self.settings, self.mapping, self.analysis) = (newSettings, newMapping, analysis)
    noteSettings()
    reportChange()
    for position in ownReaders.indices { ownReaders[position].load(newMapping.fielddataFields) }
  }

  /// Everything but the documents.
  var description: JSON {
    var json: JSON = [
      "uuid": .string(uuid), "created": .int(creationMilliseconds), "settings": settings.flat,
      "mappings": mapping.description,
      "aliases": .object(aliases.sorted { $0.key < $1.key }.map { .init($0.key, $0.value) }),
      "closed": .bool(isClosed),
    ]
    if let shard { json.set("shard", shard.json) }
    if let rolledOverMilliseconds { json.set("rolled_over", .int(rolledOverMilliseconds)) }
    return json
  }

  // Documents.

  /// The version that a document had when it was deleted a short while ago; 0 if there was none.
  func lastVersion(ofDeleted id: String) -> Int64 {
    deletions.isEmpty ? 0 : deletions[id]?.version ?? 0
  }

  /// The same for all of them, in order.
  var deletedVersions: [(id: String, version: Int64)] {
    deletions.sorted { $0.key < $1.key }.map { ($0.key, $0.value.version) }
  }

  /// Gives out no number of a change below another one.
  func goOn(from sequenceNumber: Int64) {
    nextSequenceNumber = max(nextSequenceNumber, sequenceNumber)
  }

  /// The part of a write that can fail; it changes nothing.
  func analyze(_ parts: [ParsedDocument], _ budget: StatementBudget?) throws(SearchFault)
    -> SegmentBuilder.Analyzed
  {
    try builder.analyze(parts, analysis, budget)
  }

  /// - Parameter analyzed: the result of the last call of ``analyze(_:_:)``.
  func put(_ document: StoredDocument, _ analyzed: SegmentBuilder.Analyzed, now: Int64) {
    builder.add(document, analyzed)
    unsavedCount += 1
    operations.indexed += 1
    retire(documents.put(document))
    lastDocument = document
    if !deletions.isEmpty { deletions[document.id] = nil }
    nextSequenceNumber = max(nextSequenceNumber, document.sequenceNumber + 1)
    noteChange(now)
  }

  /// Indexes a stored document while a folder opens. The budget never refuses it, but makes
  /// segments smaller when memory is short.
  func index(
    _ document: StoredDocument, _ parts: [ParsedDocument], _ analysis: FieldAnalysis, now: Int64,
    _ budget: StatementBudget
  ) throws(SearchFault) {
    let analyzed = try builder.analyze(parts, analysis, nil)
    builder.add(document, analyzed)
    unsavedCount += 1
    if isFull || builder.isShortOfMemory(budget) { refresh(now: now, budget) }
  }

  /// Takes up a document that is on the disk. Whoever does so makes it found, too.
  func adopt(_ document: StoredDocument) {
    documents.put(document)
    if !deletions.isEmpty { deletions[document.id] = nil }
    nextSequenceNumber = max(nextSequenceNumber, document.sequenceNumber + 1)
  }

  /// Takes over segments from the disk. Documents that are gone since have no ``StoredDocument``.
  func install(_ segments: [Segment]) {
    for segment in segments {
      segmentCount = max(segmentCount, segment.number / segmentStride + 1)
      adopt(segment)
      let reader = ownReaders.count - 1
      for (place, document) in segment.stored.enumerated()
      where document == nil && segment.roots[place] == place {
        ownReaders[reader].delete(UInt32(place))
      }
    }
    ownReaders.removeAll { $0.live.count == 0 }
  }

  /// All segments are on the disk. What waits for a refresh is in none.
  func noteSaved() {
    unsavedCount = builder.rootCount
    hasOlderDocuments = hasOlderWaiting
  }

  func remove(_ id: String, version: Int64, sequenceNumber: Int64, now: Int64) {
    retire(documents.remove(id))
    operations.deleted += 1
    deletions[id] = (version, now)
    deletionQueue.append((id, now))
    nextSequenceNumber = max(nextSequenceNumber, sequenceNumber + 1)
    noteChange(now)
  }

  private func noteChange(_ now: Int64) {
    if dirtySinceMilliseconds == nil { dirtySinceMilliseconds = now }
    changedMilliseconds = now
    reportChange()
  }

  /// Tells the catalog that the time of the next refresh may have changed.
  func reportChange() {
    guard !isReported, let activity else { return }
    isReported = true
    activity.changedNames.append(name)
  }

  /// Forgets the versions of documents that were deleted more than `index.gc_deletes` ago.
  func expireDeletions(now: Int64) {
    guard !deletionQueue.isEmpty else { return }
    let kept = settings["index.gc_deletes"]?.text.flatMap { Duration.milliseconds($0) } ?? 60_000
    while let (id, time) = deletionQueue.first, Double(now - time) >= kept {
      deletionQueue.removeFirst()
      if deletions[id]?.milliseconds == time { deletions[id] = nil }
    }
    if deletionQueue.isEmpty { deletionQueue = [] }
  }

  private func retire(_ document: StoredDocument?) {
    guard let document else { return }
    if document === lastDocument { lastDocument = nil }
    if document.place != nil {
      pendingDeletions.append(document)
    } else if builder.count > 0 {
      staleCount += 1
      staleSizeBytes += document.source.count + 256
    }
  }

  /// Documents that no search finds yet, in their newest versions.
  var waitingDocuments: [StoredDocument] {
    builder.stored.compactMap { $0 }.filter { documents[$0.id] === $0 }
  }

  /// How many current documents wait for a refresh.
  var unsearchableCount: Int { max(0, builder.rootCount - staleCount) }
}
