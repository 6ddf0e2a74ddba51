import EngineAPI

/// The documents that recovery has read from the log but not yet made searchable.
///
///     log ─► documents ─┬─ in the ``SegmentFile`` ─► its segments
///                       └─ others ─► reindexed from source, under their original mapping
final class RecoveredDocuments {
  /// Consecutive documents of one index that share a mapping.
  private struct Run {
    let index: SearchIndex
    let mapping: Mapping
    let analysis: FieldAnalysis
    var documents: [StoredDocument] = []
  }

  let now: Int64
  private var runs: [Run] = []
  /// For each index, the run that its next document is appended to.
  private var openRuns: [String: Int] = [:]

  init(now: Int64) { self.now = now }

  func add(_ document: StoredDocument, to index: SearchIndex) {
    index.adopt(document)
    if let run = openRuns[index.name] { return runs[run].documents.append(document) }
    openRuns[index.name] = runs.count
    runs.append(
      Run(
        index: index, mapping: index.mapping, analysis: index.analysis, documents: [document]))
  }

  /// Ends an index's current run, because its metadata has changed.
  func endRun(of name: String) { openRuns[name] = nil }

  /// Makes all documents that still exist searchable.
  /// - Returns: the UUIDs of the indices in the ``SegmentFile``.
  func finish(_ indices: [SearchIndex], on disk: any Disk, _ budget: StatementBudget)
    throws(SearchError) -> Set<String>
  {
    let existing = Set(indices.map { ObjectIdentifier($0) })
    runs.removeAll { !existing.contains(ObjectIdentifier($0.index)) }
    for runIndex in runs.indices {
      let index = runs[runIndex].index
      runs[runIndex].documents.removeAll { !index.documents.contains($0) }
    }
    let (entries, uuids) = SegmentFile.read(for: indices, on: disk)
    let runsByName = Dictionary(grouping: runs, by: \.index.name)
    for index in indices {
      guard let entries = entries[index.uuid] else { continue }
      let documents = (runsByName[index.name] ?? []).flatMap(\.documents)
      index.install(Self.segments(entries, documents))
    }
    for run in runs {
      for document in run.documents where document.location == nil {
        guard let source = try? JSON(parsing: document.source) else { throw .parsing("no JSON") }
        let parsed = try DocumentParser.parse(
          source, id: document.id, run.mapping, isStored: true)
        document.ignored = parsed.ignored
        try run.index.index(document, parsed.documents, run.analysis, now: now, budget)
      }
    }
    for index in indices { index.operations = OperationCounts() }
    return uuids
  }

  /// Builds segments from the file's entries, linking each to those of its documents that still
  /// exist.
  private static func segments(_ entries: [SegmentFile.Entry], _ documents: [StoredDocument])
    -> [Segment]
  {
    let documents = documents.sorted { $0.sequenceNumber < $1.sequenceNumber }
    let numbers = documents.map(\.sequenceNumber)
    var next = 0
    return entries.map { entry in
      var stored = [StoredDocument?](repeating: nil, count: entry.head.count)
      for wanted in entry.head.documents {
        // The documents are usually in the same order, so search only on a mismatch.
        if next >= numbers.count || numbers[next] != wanted.sequenceNumber {
          next = numbers.lowerBound(wanted.sequenceNumber)
        }
        guard next < numbers.count, numbers[next] == wanted.sequenceNumber,
          documents[next].checksum == wanted.checksum
        else { continue }
        documents[next].ignored = entry.head.ignored[wanted.index] ?? []
        stored[wanted.index] = documents[next]
        next += 1
      }
      return Segment(
        number: entry.head.number, stored: stored, roots: entry.head.roots,
        nested: entry.head.nested, fields: entry.fields)
    }
  }
}
