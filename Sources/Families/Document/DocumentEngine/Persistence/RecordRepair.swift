import EngineAPI

/// Repairs a data directory in which an earlier release lost documents (see ``LegacyPages``).
///
/// | damage | repair |
/// | --- | --- |
/// | a lost document is in the journal | replay has restored it |
/// | a checkpoint lacks it | it is rebuilt from the checkpoint's oplog, if that reaches back |
/// | a later write took its `_id` or a unique key | the later write wins; the document is moved |
///
/// Documents move to `local.lost_and_found.DATABASE.COLLECTION`, which has no indexes. The repair
/// is one journal record, so it is atomic, and the next startup has nothing to repair.
///
/// **Source:** MongoDB 7.0, `mongod --repair`, which moves duplicates to `local.lost_and_found`.
struct RecordRepair {
  /// The maximum number of documents per collection that a repair notice lists.
  private static let namedCountMax = 5

  private let engine: DocumentEngine
  private let catalog: Catalog
  private(set) var batch = OperationBatch()
  /// One notice for each repaired collection.
  private(set) var notices: [String] = []
  /// By collection: documents that the oplog has inserted and not deleted, and the store lacks.
  private var missing: [Int: [Int: BSONDocument]] = [:]
  /// By collection and `_id`: the newest record that a delete has removed.
  private var deleted: [Int: [[UInt8]: Int]] = [:]

  init(_ engine: DocumentEngine, _ catalog: Catalog, _ operations: OperationLog) {
    self.engine = engine
    self.catalog = catalog
    let now = engine.environment.time.nowMilliseconds
    batch.begin(atMilliseconds: now, operations.next(atMilliseconds: now), isTransaction: false)
    let stores = Dictionary(uniqueKeysWithValues: catalog.sorted.map { ($0.id, $0.records) })
    for entry in operations.live {
      OperationLog.visit(entry) { operation, reader, _ in
        if let store = stores[reader.collection] { follow(operation, reader.collection, store) }
      }
    }
  }

  private mutating func follow(_ operation: Operation, _ id: Int, _ store: RecordStore) {
    switch operation {
    case .insert(let record, let document), .update(let record, _, let document, false, _):
      if store.document(record) == nil { missing[id, default: [:]][record] = document }
    case .update(let record, _, let change, true, _):
      guard let old = missing[id]?[record] else { return }
      missing[id]?[record] = old.withView { DocumentDiff.apply(change, to: $0.start) }
    case .delete(let record, let key, _):
      missing[id]?[record] = nil
      guard let key = Self.idKey(key) else { return }
      let newest = max(record, deleted[id]?[key] ?? 0)
      deleted[id, default: [:]][key] = newest
    case .command: break
    }
  }

  private static func idKey(_ document: BSONDocument) -> [UInt8]? {
    document["_id"].map { KeyInterval.key($0, nil) }
  }

  /// Restores a collection's lost documents and builds its indexes.
  /// - Parameter replayed: lost records that replaying the journal has brought back.
  mutating func repair(_ collection: Collection, replayed: Set<Int>) throws(EngineError) {
    var lost = missing[collection.id] ?? [:]
    for record in replayed {
      lost[record] = collection.records.document(record).map { BSONDocument(copying: $0) }
      collection.records.remove(record)
    }
    var rejected: [BSONDocument] = []
    for (record, document) in buildIndexes(of: collection) {
      document.withView { batch.delete(record, $0.start, from: collection) }
      rejected.append(document)
    }
    var restored: [BSONDocument] = []
    for (record, document) in lost.sorted(by: { $0.key > $1.key }) {
      // The user has since inserted this `_id` again, and deleted it.
      let isDeleted = (Self.idKey(document).flatMap { deleted[collection.id]?[$0] } ?? 0) > record
      document.withView { view in
        if !isDeleted, (try? collection.insert(view.start, at: record)) != nil {
          if !replayed.contains(record) { batch.insert(view.start, at: record, into: collection) }
          restored.append(document)
        } else {
          batch.delete(record, view.start, from: collection)
          rejected.append(document)
        }
      }
    }
    guard !restored.isEmpty || !rejected.isEmpty else { return }
    var notice = "repaired \(collection.name), which a bug in an earlier release had damaged:"
    if !restored.isEmpty { notice += " restored \(Self.list(restored.reversed()));" }
    if !rejected.isEmpty {
      let target = try move(rejected, outOf: collection)
      notice += " moved \(Self.list(rejected)) to \(target.name) because of a conflict with a later"
      notice += " write or an index;"
    }
    notices.append(notice + " rebuilt its indexes and counts")
  }

  /// Builds the indexes. When documents conflict in an index, the newest one is kept.
  /// - Returns: the documents that had to be removed.
  private func buildIndexes(of collection: Collection) -> [(record: Int, document: BSONDocument)] {
    if (try? collection.rebuildIndexes()) != nil { return [] }
    let all = collection.records
    collection.removeAll()
    var removed: [(record: Int, document: BSONDocument)] = []
    var next = Int.max
    while let (record, document) = all.previous(from: next) {
      next = record - 1
      if (try? collection.insert(document, at: record)) == nil {
        removed.append((record, BSONDocument(copying: document)))
      }
    }
    withExtendedLifetime(all) {}
    return removed
  }

  private mutating func move(_ documents: [BSONDocument], outOf source: Collection)
    throws(EngineError) -> Collection
  {
    let namespace = Namespace(database: "local", collection: "lost_and_found." + source.name)
    if catalog.collection(namespace) == nil {
      // Startup uses no random numbers, so the UUID is derived from the source collection's.
      let creation: BSONDocument = [
        "create": .string(namespace.collection), "id": .integer(catalog.takeID()),
        "uuid": .binary(source.uuid.dropLast(6) + source.uuid.suffix(6).map(~), subtype: 4),
      ]
      let unindexing: BSONDocument = [
        "dropIndexes": .string(namespace.collection), "index": ["_id_"],
      ]
      for command in [creation, unindexing] {
        try Definitions(engine, catalog).apply(command, in: namespace.database)
        batch.command(command, in: namespace.database)
      }
    }
    guard let target = catalog.collection(namespace) else {
      throw .server(.namespaceNotFound, "ns does not exist: \(namespace.text)")
    }
    for document in documents {
      let record = target.records.nextRecord
      try document.withView { (view) throws(EngineError) in
        try target.insert(view.start, at: record)
        batch.insert(view.start, at: record, into: target)
      }
    }
    return target
  }

  /// Describes documents for a notice, as in `2 documents (_id 3, 70)`.
  private static func list(_ documents: [BSONDocument]) -> String {
    let ids = documents.prefix(namedCountMax).map {
      String(ExtendedJSONWriter.text(of: $0["_id"] ?? .null).prefix(60))
    }
    let more = documents.count > namedCountMax ? ", …" : ""
    let noun = agreeing(documents.count, "document")
    return "\(documents.count) \(noun) (_id \(ids.joined(separator: ", "))\(more))"
  }
}
