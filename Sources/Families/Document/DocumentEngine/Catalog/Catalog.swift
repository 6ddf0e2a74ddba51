import EngineAPI

/// All collections, by namespace. Each transaction has its own copy.
final class Catalog {
  private(set) var collections: [Namespace: Collection] = [:] { didSet { version += 1 } }
  /// Incremented whenever a namespace may resolve to a different collection.
  private(set) var version = 0
  private var collectionsByID: [Int: Collection] = [:]
  /// The number of collections in each database that has any.
  private var collectionCounts: [String: Int] = [:]
  /// The IDs of the collections that have ever had a TTL. Some may no longer have one.
  private var expiringIDs: Set<Int> = []
  /// Whether a name has ever had a character outside ASCII.
  private(set) var hasUnicodeNames = false
  /// The ID to assign to the next collection.
  private(set) var nextID = 1
  /// Empty unless the engine is a member of a replica set.
  var sessions = SessionTable()
  /// Set only on the engine's own catalog, not on copies.
  var itemRecorder: ItemRecorder? {
    didSet { for collection in collections.values { collection.itemRecorder = itemRecorder } }
  }

  func collection(_ namespace: Namespace) -> Collection? { collections[namespace] }

  func collection(id: Int) -> Collection? { collectionsByID[id] }

  /// Whether the TTL monitor has a collection to check.
  var hasExpiry: Bool { expiringIDs.contains { collectionsByID[$0]?.hasExpiry == true } }

  /// Must be called after each change to a collection's indexes or options.
  func noteDefinition(of collection: Collection) {
    if collection.hasExpiry { expiringIDs.insert(collection.id) }
    if collection.names.joined().utf8.contains(where: { $0 >= 0x80 }) { hasUnicodeNames = true }
  }

  /// Returns a database's collections, sorted by name.
  func collections(of database: String) -> [Collection] {
    collections.values.filter { $0.namespace.database == database }
      .sorted { $0.namespace < $1.namespace }
  }

  var databases: [String] { collectionCounts.keys.sorted() }

  /// The existing database whose name differs from a new one's only in case.
  func database(resembling name: String) -> String? {
    guard collectionCounts[name] == nil else { return nil }
    func folded(_ byte: UInt8) -> UInt8 { (65...90).contains(byte) ? byte + 32 : byte }
    return collectionCounts.keys.filter {
      $0.utf8.elementsEqual(name.utf8) { folded($0) == folded($1) }
    }.min()
  }

  var sorted: [Collection] { collections.values.sorted { $0.id < $1.id } }

  func takeID() -> Int {
    defer { nextID += 1 }
    return nextID
  }

  func add(_ collection: Collection) {
    if let replaced = collections[collection.namespace] { remove(replaced) }
    collections[collection.namespace] = collection
    collectionsByID[collection.id] = collection
    collectionCounts[collection.namespace.database, default: 0] += 1
    collection.itemRecorder = itemRecorder
    itemRecorder?.noteUse(of: collection.itemCollection)
    noteDefinition(of: collection)
    nextID = max(nextID, collection.id + 1)
  }

  func reserve(nextID: Int) { self.nextID = max(self.nextID, nextID) }

  func remove(_ collection: Collection) {
    guard let removed = collections.removeValue(forKey: collection.namespace) else { return }
    collectionsByID[removed.id] = nil
    let database = removed.namespace.database
    collectionCounts[database] = collectionCounts[database].flatMap { $0 > 1 ? $0 - 1 : nil }
    expiringIDs.remove(removed.id)
    if let recorder = removed.itemRecorder { removed.reportDrop(to: recorder) }
    removed.itemRecorder = nil
  }

  func rename(_ collection: Collection, to namespace: Namespace) {
    // The documents keep their identity, so they are not reported as removed.
    collection.itemRecorder = nil
    remove(collection)
    collection.namespace = namespace
    add(collection)
  }

  /// Reserves the collection and record IDs that a transaction has taken, which are not on disk.
  func reserveIDs(of transaction: Transaction) {
    reserve(nextID: transaction.catalog.nextID)
    for copy in transaction.catalog.sorted {
      collection(id: copy.id)?.records.reserve(nextRecord: copy.records.nextRecord)
    }
  }

  /// Moves the contents into the collection objects of the catalog that this one replaces, because
  /// cursors still read those.
  func adoptCollections(of previous: Catalog) {
    for recovered in sorted {
      guard let live = previous.collection(id: recovered.id), live.uuid == recovered.uuid else {
        continue
      }
      (live.itemRecorder, live.namespace) = (nil, recovered.namespace)
      live.restore(recovered)
      add(live)
    }
  }

  func copy() -> Catalog {
    let catalog = Catalog()
    catalog.collections = collections.mapValues { $0.copy() }
    for copy in catalog.collections.values { catalog.collectionsByID[copy.id] = copy }
    (catalog.nextID, catalog.sessions, catalog.expiringIDs) = (nextID, sessions, expiringIDs)
    (catalog.collectionCounts, catalog.hasUnicodeNames) = (collectionCounts, hasUnicodeNames)
    return catalog
  }
}

extension Catalog {
  /// Records the current state of a collection, or its absence, without copying its data.
  /// - Returns: a function that restores the recorded state.
  func savepoint(of namespace: Namespace) -> () -> Void {
    guard let collection = collection(namespace) else {
      return { if let created = self.collection(namespace) { self.remove(created) } }
    }
    let saved = collection.copy()
    return { collection.restore(saved) }
  }
}
