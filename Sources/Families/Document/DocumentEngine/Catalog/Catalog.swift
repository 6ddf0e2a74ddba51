/// All collections by their names. A transaction has a copy.
final class Catalog {
  private(set) var collections: [Namespace: Collection] = [:] { didSet { version += 1 } }
  /// Another number whenever a name may stand for another collection.
  private(set) var version = 0
  private var collectionsByID: [Int: Collection] = [:]
  /// The collections that have had an expiry time. They may since have lost it.
  private var expiringIDs: Set<Int> = []
  /// What the next collection gets.
  private(set) var nextID = 1
  /// Empty unless the engine is a member of a replica set.
  var sessions = SessionTable()

  func collection(_ namespace: Namespace) -> Collection? { collections[namespace] }

  func collection(id: Int) -> Collection? { collectionsByID[id] }

  /// Whether the TTL monitor has a collection to check.
  var hasExpiry: Bool { expiringIDs.contains { collectionsByID[$0]?.hasExpiry == true } }

  /// Must follow each change of a collection's indexes or options.
  func noteDefinition(of collection: Collection) {
    if collection.hasExpiry { expiringIDs.insert(collection.id) }
  }

  /// In the order of their names.
  func collections(of database: String) -> [Collection] {
    collections.values.filter { $0.namespace.database == database }
      .sorted { $0.namespace < $1.namespace }
  }

  var databases: [String] { Set(collections.keys.map(\.database)).sorted() }

  var sorted: [Collection] { collections.values.sorted { $0.id < $1.id } }

  func takeID() -> Int {
    defer { nextID += 1 }
    return nextID
  }

  func add(_ collection: Collection) {
    if let replaced = collections[collection.namespace] { remove(replaced) }
    collections[collection.namespace] = collection
    collectionsByID[collection.id] = collection
    noteDefinition(of: collection)
    nextID = max(nextID, collection.id + 1)
  }

  func reserve(nextID: Int) { self.nextID = max(self.nextID, nextID) }

  func remove(_ collection: Collection) {
    guard let removed = collections.removeValue(forKey: collection.namespace) else { return }
    collectionsByID[removed.id] = nil
    expiringIDs.remove(removed.id)
  }

  func rename(_ collection: Collection, to namespace: Namespace) {
    remove(collection)
    collection.namespace = namespace
    add(collection)
  }

  func copy() -> Catalog {
    let catalog = Catalog()
    catalog.collections = collections.mapValues { $0.copy() }
    for copy in catalog.collections.values { catalog.collectionsByID[copy.id] = copy }
    (catalog.nextID, catalog.sessions, catalog.expiringIDs) = (nextID, sessions, expiringIDs)
    return catalog
  }
}

extension Catalog {
  /// Remembers a collection as it is now, or that it does not exist. Costs no copy of its data.
  /// - Returns: a function that rolls it back.
  func savepoint(of namespace: Namespace) -> () -> Void {
    guard let collection = collection(namespace) else {
      return { if let created = self.collection(namespace) { self.remove(created) } }
    }
    let saved = collection.copy()
    return { collection.restore(saved) }
  }
}
