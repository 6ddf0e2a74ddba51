import EngineAPI
import UnicodeText

/// An index: its documents, and the segments that make them searchable.
///
///     index ─► current versions (real-time get by ID)
///         └──► builder ── refresh ──► segment ─┬─► search
///                                     segment ─┤      ten segments merge into one
///
/// Invariants:
/// 1. ``documents`` has each document's newest version, and a document has at most one live copy.
/// 2. Only ``refresh()`` changes the data that searches see.
final class SearchIndex {
  static let mergeFactor = 10
  /// This many buffered tokens (12 bytes each) force a refresh, even without a search.
  static let bufferedTokenCountMax = 8 << 20
  /// Replaced versions stay in the builder until a refresh. This many bytes of them force one.
  static let staleSizeBytesMax = 8 << 20

  let name: String
  let uuid: String
  let creationMilliseconds: Int64
  private(set) var settings: IndexSettings
  private(set) var mapping: Mapping
  var aliases: [String: JSON]
  var isClosed = false
  /// The time of the rollover that replaced this index as an alias's write index; nil before that.
  var rolledOverMilliseconds: Int64?
  private(set) var analysis: FieldAnalysis
  let layout: ShardLayout
  /// False in the log of an earlier release, where a write replaced its ID on every shard.
  var hasIDsPerShard = true
  /// The layout under which a write finds the document that it replaces.
  private var writeLayout: ShardLayout { hasIDsPerShard && shard == nil ? layout : .single }

  /// The newest version of each document.
  private(set) var documents = DocumentTable()
  /// The versions of recently deleted documents.
  private var deletions:
    [ShardLayout.Key: (routing: String?, version: Int64, milliseconds: Int64)] = [:]
  /// Recent deletions in time order, including entries that later writes have superseded.
  private var deletionQueue: ArraySlice<(key: ShardLayout.Key, milliseconds: Int64)> = []
  private(set) var nextSequenceNumber: Int64 = 0
  /// The change tracker of the catalog that contains the index, if any.
  var activity: IndexActivity?
  /// Whether the index is among ``IndexActivity/changedNames``.
  var isReported = false

  /// In a cluster node's catalog, the index has no documents and reads from its shards.
  var access: ShardAccess?
  /// Set if this is one shard of an index in a cluster.
  var shard: ShardIdentity?

  var localReaders: [SegmentReader] = []
  var readers: [SegmentReader] { access?.readers(of: self) ?? localReaders }
  /// Buffers new documents until the next refresh turns them into a segment.
  var builder = SegmentBuilder()
  /// The number of buffered documents that have since been replaced or deleted.
  var staleCount = 0
  var staleSizeBytes = 0
  /// The document that was written last, for views; nil once it is deleted.
  private(set) var lastDocument: StoredDocument?
  /// Deleted or replaced documents that stay searchable until the next refresh. A merge may move
  /// them.
  var pendingDeletions: [StoredDocument] = []
  var segmentCount = 0
  /// The shards of an index use different numbers, because a search combines their segments.
  var nextSegmentNumber: Int { segmentCount * segmentStride + (shard?.number ?? 0) }
  private var segmentStride: Int { shard == nil ? 1 : shardCount }
  /// The time of the oldest change that is not yet searchable.
  var dirtySinceMilliseconds: Int64?
  var changedMilliseconds: Int64 = 0
  /// The number of segment merges, for views.
  var mergeCount = 0
  var refreshCount = 0
  var operations = OperationCounts()
  /// The number of documents indexed since the segments were last saved to disk.
  private(set) var unsavedCount = 0
  /// Whether some documents were indexed under another mapping or other analyzers. Reindexing them
  /// would change which queries they match.
  private(set) var hasOutdatedDocuments = false
  /// Whether some documents that predate the mapping are still buffered, and so in no segment file.
  var hasOutdatedBufferedDocuments = false

  init(
    name: String, uuid: String, creationMilliseconds: Int64, settings: IndexSettings,
    mapping: Mapping, aliases: [String: JSON]
  ) throws(SearchError) {
    self.name = name
    self.uuid = uuid
    self.creationMilliseconds = creationMilliseconds
    self.settings = settings
    layout = ShardLayout(settings)
    self.mapping = mapping
    self.mapping.settings = MappingSettings(settings)
    self.aliases = aliases
    analysis = FieldAnalysis(
      try AnalysisRegistry(settings.nested["index"] ?? .object([]), isStored: true))
    try Self.check(Array(mapping.fields.values), analysis)
    cacheSettings()
  }

  /// Creates a view of the same documents under another mapping, for one search.
  init(_ other: SearchIndex, viewedWith mapping: Mapping) {
    (name, uuid, layout) = (other.name, other.uuid, other.layout)
    creationMilliseconds = other.creationMilliseconds
    (settings, aliases, isClosed) = (other.settings, other.aliases, other.isClosed)
    self.mapping = mapping
    analysis = FieldAnalysis(other.analysis.registry)
    (documents, localReaders) = (other.documents, other.localReaders)
    access = other.access
  }

  /// - Throws: if a field's analyzer cannot be built.
  static func check(_ fields: [Field], _ analysis: FieldAnalysis) throws(SearchError) {
    for field in fields.sorted(by: { $0.name < $1.name }) {
      _ = try analysis.indexAnalyzer(for: field)
      _ = try analysis.searchAnalyzer(for: field)
    }
  }

  var shardCount: Int { layout.count }
  var replicaCount: Int { settings.int("index.number_of_replicas", 1) }
  var isHidden: Bool { settings["index.hidden"]?.bool ?? false }

  /// Whether the index backs a data stream, so that every document needs a timestamp.
  private(set) var isInDataStream = false
  private(set) var blocks: [IndexBlock] = []
  /// `_routing.required` of the mapping.
  private(set) var requiresRouting = false
  /// `index.write.wait_for_active_shards`.
  private(set) var activeShards: String?

  /// Caches the settings that every document write reads.
  private func cacheSettings() {
    isInDataStream = mapping.description["_data_stream_timestamp"]?["enabled"]?.bool ?? false
    requiresRouting = mapping.description["_routing"]?["required"]?.bool ?? false
    activeShards = settings["index.write.wait_for_active_shards"]?.text
    blocks = IndexBlock.allCases.filter { settings[$0.setting]?.bool == true }
  }

  /// Atomically updates the settings, the mapping, or both.
  func change(settings: IndexSettings? = nil, mapping: Mapping? = nil) throws(SearchError) {
    let newSettings = settings ?? self.settings
    var newMapping = mapping ?? self.mapping
    newMapping.settings = settings.map { MappingSettings($0) } ?? self.mapping.settings
    // Reuse the analyzer registry unless the settings change.
    let registry =
      settings == nil
      ? analysis.registry
      : try AnalysisRegistry(newSettings.nested["index"] ?? .object([]), isStored: true)
    let analysis = FieldAnalysis(registry)
    let changed = newMapping.changedFields(since: self.mapping)
    try Self.check(settings == nil ? changed : Array(newMapping.fields.values), analysis)
    let isAnalysisChanged =
      settings.map { $0.nested["index"]?["analysis"] != self.settings.nested["index"]?["analysis"] }
      ?? false
    if !documents.isEmpty,
      isAnalysisChanged || newMapping.indexesMore(than: self.mapping, in: changed)
    {
      hasOutdatedDocuments = true
      hasOutdatedBufferedDocuments = builder.count > 0
    }
    (self.settings, self.mapping, self.analysis) = (newSettings, newMapping, analysis)
    cacheSettings()
    reportChange()
    for position in localReaders.indices { localReaders[position].load(newMapping.fielddataFields) }
  }

  /// The index metadata, without the documents.
  var description: JSON {
    var json: JSON = [
      "uuid": .string(uuid), "created": .int(creationMilliseconds), "settings": settings.flat,
      "mappings": mapping.description,
      "aliases": .object(aliases.sorted { $0.key < $1.key }.map { .init($0.key, $0.value) }),
      "closed": .bool(isClosed),
    ]
    if shardCount > 1 { json.set("ids_per_shard", true) }
    if let shard { json.set("shard", shard.json) }
    if let rolledOverMilliseconds { json.set("rolled_over", .int(rolledOverMilliseconds)) }
    return json
  }

  // Documents.

  /// The last version of a recently deleted document; nil if there is none.
  func lastVersion(ofDeleted id: String, routing: String?) -> Int64? {
    deletions.isEmpty ? nil : deletions[layout.key(id, routing: routing)]?.version
  }

  /// The last versions of all recently deleted documents, sorted by ID.
  var deletedVersions: [(id: String, routing: String?, version: Int64)] {
    deletions.sorted { ($0.key.id, $0.key.shard) < ($1.key.id, $1.key.shard) }
      .map { ($0.key.id.text, $0.value.routing, $0.value.version) }
  }

  /// Ensures that future sequence numbers are at least `sequenceNumber`.
  func advanceSequenceNumber(to sequenceNumber: Int64) {
    nextSequenceNumber = max(nextSequenceNumber, sequenceNumber)
  }

  /// The part of a write that can fail; it changes nothing.
  func analyze(_ parts: [ParsedDocument], _ budget: StatementBudget?) throws(SearchError)
    -> SegmentBuilder.Analyzed
  {
    try builder.analyze(parts, analysis, budget)
  }

  /// - Parameter analyzed: the result of the last call of ``analyze(_:_:)``.
  func put(_ document: StoredDocument, _ analyzed: SegmentBuilder.Analyzed, now: Int64) {
    builder.add(document, analyzed)
    unsavedCount += 1
    operations.indexed += 1
    activity?.itemRecorder?.noteWrite(of: document.id, document, in: self)
    retire(adopt(document))
    lastDocument = document
    recordChange(now)
  }

  /// Indexes a stored document while the database opens. The budget never rejects it, but low
  /// memory results in smaller segments.
  func index(
    _ document: StoredDocument, _ parts: [ParsedDocument], _ analysis: FieldAnalysis, now: Int64,
    _ budget: StatementBudget
  ) throws(SearchError) {
    let analyzed = try builder.analyze(parts, analysis, nil)
    builder.add(document, analyzed)
    unsavedCount += 1
    if isFull || builder.isShortOfMemory(budget) { refresh(now: now, budget) }
  }

  /// Registers a document. The caller must also make it searchable.
  /// - Returns: the version that it replaces.
  @discardableResult
  func adopt(_ document: StoredDocument) -> StoredDocument? {
    if !deletions.isEmpty { deletions[layout.key(document.id, routing: document.routing)] = nil }
    nextSequenceNumber = max(nextSequenceNumber, document.sequenceNumber + 1)
    return documents.put(document) { writeLayout.isOnShard($0, of: document.routing) }
  }

  /// Installs segments loaded from disk. Documents deleted since have no ``StoredDocument``.
  func install(_ segments: [Segment]) {
    for segment in segments {
      segmentCount = max(segmentCount, segment.number / segmentStride + 1)
      adopt(segment)
      let reader = localReaders.count - 1
      for (number, document) in segment.stored.enumerated()
      where document == nil && segment.roots[number] == number {
        localReaders[reader].delete(UInt32(number))
      }
    }
    localReaders.removeAll { $0.live.count == 0 }
  }

  /// Records that all segments were saved to disk. Buffered documents remain unsaved.
  func markSaved() {
    unsavedCount = builder.rootCount
    hasOutdatedDocuments = hasOutdatedBufferedDocuments
  }

  func remove(_ id: String, routing: String?, version: Int64, sequenceNumber: Int64, now: Int64) {
    activity?.itemRecorder?.noteWrite(of: id, nil, in: self)
    let old = documents.remove(id) { writeLayout.isOnShard($0, of: routing) }
    retire(old)
    operations.deleted += 1
    let routing = shardCount > 1 ? routing ?? old?.routing : nil
    let key = layout.key(id, routing: routing)
    deletions[key] = (routing, version, now)
    deletionQueue.append((key, now))
    nextSequenceNumber = max(nextSequenceNumber, sequenceNumber + 1)
    recordChange(now)
  }

  private func recordChange(_ now: Int64) {
    if dirtySinceMilliseconds == nil { dirtySinceMilliseconds = now }
    changedMilliseconds = now
    reportChange()
  }

  /// Notifies the catalog that the time of the next refresh may have changed.
  func reportChange() {
    guard !isReported, let activity else { return }
    isReported = true
    activity.changedNames.append(name)
  }

  /// Discards the versions of documents that were deleted more than `index.gc_deletes` ago.
  func expireDeletions(now: Int64) {
    guard !deletionQueue.isEmpty else { return }
    let kept = settings["index.gc_deletes"]?.text.flatMap { Duration.milliseconds($0) } ?? 60_000
    while let (key, time) = deletionQueue.first, Double(now - time) >= kept {
      deletionQueue.removeFirst()
      if deletions[key]?.milliseconds == time { deletions[key] = nil }
    }
    if deletionQueue.isEmpty { deletionQueue = [] }
  }

  private func retire(_ document: StoredDocument?) {
    guard let document else { return }
    if document === lastDocument { lastDocument = nil }
    if document.location != nil {
      pendingDeletions.append(document)
    } else if builder.count > 0 {
      staleCount += 1
      staleSizeBytes += document.source.count + 256
    }
  }

  /// The newest versions of the documents that are not yet searchable.
  var bufferedDocuments: [StoredDocument] {
    builder.stored.compactMap { $0 }.filter(documents.contains)
  }

  /// The number of current documents that are not yet searchable.
  var unsearchableCount: Int { max(0, builder.rootCount - staleCount) }
}
