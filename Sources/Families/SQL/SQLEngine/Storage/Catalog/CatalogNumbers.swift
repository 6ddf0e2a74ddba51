/// Allocates object IDs and catalog versions for all copies of a catalog.
///
/// Each transaction that runs DDL has a private copy (``Transaction/catalog``). A shared allocator
/// keeps IDs unique across copies, and prevents a plan built from one copy from appearing valid for
/// another.
final class CatalogNumbers {
  private(set) var nextID: ObjectID = Catalog.firstUserID
  private(set) var lastVersion: Int

  /// - Parameter lastVersion: the last version of the catalog that this one replaces.
  init(lastVersion: Int = 0) { self.lastVersion = lastVersion }

  func newID() -> ObjectID {
    defer { nextID += 1 }
    return nextID
  }

  /// Skips the IDs below `id`, which were allocated before the database was opened.
  func skip(to id: ObjectID) { nextID = max(nextID, id) }

  func newVersion() -> Int {
    lastVersion += 1
    return lastVersion
  }
}
