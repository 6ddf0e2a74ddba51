import EngineAPI

/// An undo is not a restart, so it keeps the buffer caches.
extension SQLEngine: CachingEngine {
  private var caches: [BufferCache] { [database.sharedBuffers, database.localBuffers] }

  var savedCaches: any Sendable { caches.map { $0.saved(with: files(in: $0)) } }

  func restoreCaches(_ saved: any Sendable) {
    for (cache, contents) in zip(caches, saved as? [BufferCache.Saved] ?? []) {
      cache.restore(contents, with: files(in: cache))
    }
  }

  /// The tables and indexes that use a cache, by storage ID.
  private func files(in cache: BufferCache) -> [ObjectID: BufferFile] {
    var files = database.heaps.mapValues { $0.layout.file }
    for (storage, tree) in database.indexes {
      if let file = tree.pages?.file { files[storage] = file }
    }
    return files.filter { $0.value.cache === cache }
  }
}
