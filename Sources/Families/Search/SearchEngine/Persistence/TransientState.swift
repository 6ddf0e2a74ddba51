import EngineAPI

/// The state that a disk image lacks: the cursors, the writes that searches do not see yet, and the
/// results of tasks and async searches.
///
/// It is saved as one statement: a prefix, and then in Base64 the next cursor number, the cursors,
/// the unrefreshed indices and, if there are any, the results.
package struct TransientState {
  private static let prefix = "POST /_loupe_state "
  /// The limit on the replaced documents that are saved for an index, and for all cursors together.
  private static let retiredSizeBytesMax = 1 << 20
  /// The limit on the documents that are visited to save the cursors.
  private static let visitedCountMax = 200_000

  let engine: SearchEngine

  package static func isStatement(_ text: some Sequence<UInt8>) -> Bool {
    text.starts(with: prefix.utf8)
  }

  private var unrefreshed: [SearchIndex] {
    engine.catalog.indices.values.filter { $0.dirtySinceMilliseconds != nil }
      .sorted { $0.name < $1.name }
  }

  /// Restoring indexes documents again, which would change those that predate their mapping. A full
  /// buffer is refreshed to limit memory use, because a virtual clock may never trigger a refresh.
  private func canSave(_ index: SearchIndex) -> Bool {
    !index.hasOutdatedDocuments && !index.isFull
      && index.staleSizeBytes < SearchIndex.staleSizeBytesMax
      && SavedView(index).sizeBytes <= Self.retiredSizeBytesMax
  }

  /// Refreshes the indices that ``statements`` omits, as opening the image does.
  func refreshUnsavedIndices() {
    for index in unrefreshed where !canSave(index) {
      index.refresh(now: engine.now, engine.environment.budget)
    }
  }

  // MARK: - Saving

  var statements: [String] {
    let indices = unrefreshed.filter(canSave)
    let hasResults = engine.nextTask > 1 || engine.asyncSearches.next > 1
    guard engine.cursors.next > 1 || !indices.isEmpty || hasResults else { return [] }
    var bytes: [UInt8] = []
    bytes.append(count: engine.cursors.next)
    bytes.append(list: encodedCursors) { $0 += $1 }
    bytes.append(list: indices) { bytes, index in
      bytes.append(text: index.name)
      SavedView(index).append(to: &bytes)
      Varint.append(signed: index.dirtySinceMilliseconds ?? 0, to: &bytes)
      Varint.append(signed: index.changedMilliseconds, to: &bytes)
    }
    if hasResults { appendResults(to: &bytes) }
    return [Self.prefix + Base64.text(of: bytes)]
  }

  private func appendResults(to bytes: inout [UInt8]) {
    bytes.append(count: engine.nextTask)
    bytes.append(list: engine.tasks.sorted { $0.key < $1.key }) { bytes, task in
      bytes.append(count: task.key)
      bytes.append(sized: task.value.bytes)
    }
    bytes.append(count: engine.asyncSearches.next)
    bytes.append(list: engine.asyncSearches.results) { bytes, result in
      bytes.append(text: result.id)
      bytes.append(sized: result.json.bytes)
    }
  }

  /// An omitted cursor stays open in this engine. No write depends on it, so replays stay exact.
  private var encodedCursors: [[UInt8]] {
    var (visitedCount, sizeBytes) = (0, 0)
    return engine.cursors.ids.compactMap { id in
      guard let cursor = engine.cursors[id], cursor.request.fusion == nil,
        cursor.indices.allSatisfy({ engine.catalog.indices[$0.index.name] === $0.index })
      else { return nil }
      visitedCount += cursor.readers.joined().reduce(0) { $0 + $1.rootCount }
      guard visitedCount <= Self.visitedCountMax else { return nil }
      let views = zip(cursor.indices, cursor.readers).map { ($0, SavedView($1, of: $0.index)) }
      sizeBytes += views.reduce(0) { $0 + $1.1.sizeBytes }
      guard sizeBytes <= Self.retiredSizeBytesMax else { return nil }
      var bytes: [UInt8] = []
      bytes.append(text: id)
      bytes.append(sized: cursor.request.body.bytes)
      cursor.request.transport.appendScrollOptions(to: &bytes)
      bytes.append(count: cursor.offset)
      Varint.append(signed: cursor.expiresMilliseconds, to: &bytes)
      bytes.append(count: views.count)
      for (resolved, view) in views {
        bytes.append(text: resolved.index.name)
        bytes.append(sized: resolved.filter?.bytes ?? [])
        bytes.append(list: resolved.routings) { $0.append(text: $1) }
        view.append(to: &bytes)
      }
      return bytes
    }
  }

  // MARK: - Restoring

  func restore(from statement: [UInt8]) throws(EngineError) {
    let text = String(decoding: statement.dropFirst(Self.prefix.utf8.count), as: UTF8.self)
    let isRestored = (Base64.bytes(of: text) ?? []).withUnsafeBytes { bytes in
      var reader = RecordReader(bytes)
      return (try? restore(&reader)) != nil
    }
    guard isRestored else { throw EngineError("usage", .usage, "the saved state is not valid") }
  }

  private func restore(_ reader: inout RecordReader) throws(RecordError) {
    engine.cursors.next = Int(try reader.number(UInt32.self))
    for _ in 0..<(try reader.count()) { try restoreCursor(&reader) }
    for _ in 0..<(try reader.count()) {
      let index = try refreshedIndex(&reader)
      let view = try SavedView(&reader)
      let (first, last) = (try reader.signed(), try reader.signed())
      view.install(in: index)
      index.dirtySinceMilliseconds = min(max(0, first), engine.now)
      index.changedMilliseconds = min(max(0, last), engine.now)
      index.reportChange()
    }
    if !reader.isAtEnd { try restoreResults(&reader) }
  }

  private func restoreResults(_ reader: inout RecordReader) throws(RecordError) {
    engine.nextTask = Int(try reader.number(UInt32.self))
    for _ in 0..<(try reader.count()) {
      let number = Int(try reader.number(UInt32.self))
      engine.tasks[number] = try reader.json()
    }
    let next = Int(try reader.number(UInt32.self))
    let results = try reader.list { (reader) throws(RecordError) in
      (id: try reader.text(), json: try reader.json())
    }
    engine.asyncSearches = AsyncSearchStore(results: results, next: next)
  }

  /// A restored scroll has no last hit, so it finds its next page by the offset.
  private func restoreCursor(_ reader: inout RecordReader) throws(RecordError) {
    let (id, body) = (try reader.text(), try reader.array())
    let transport = try SearchTransport(scrollOptions: &reader)
    let (offset, expiry) = (try reader.number(UInt32.self), try reader.signed())
    var (indices, readers): ([ResolvedIndex], [[SegmentReader]]) = ([], [])
    for _ in 0..<(try reader.count()) {
      let (index, filter) = (try refreshedIndex(&reader), try reader.array())
      let routings = try reader.list { (reader) throws(RecordError) in try reader.text() }
      indices.append(
        ResolvedIndex(index: index, filter: try? JSON(parsing: filter), routings: routings))
      readers.append(try SavedView(&reader).readers(from: index))
    }
    guard let request = try? SearchRequest(JSON(parsing: body), transport) else { return }
    engine.cursors[id] = Cursor(
      request: request, indices: indices, readers: readers, offset: Int(offset),
      expiresMilliseconds: expiry)
  }

  private func refreshedIndex(_ reader: inout RecordReader) throws(RecordError) -> SearchIndex {
    guard let index = engine.catalog.indices[try reader.text()] else {
      throw reader.makeError("unknown index")
    }
    index.refresh(now: engine.now)
    return index
  }
}
