import EngineAPI
import Storage

/// Persists the indices in a ``SnapshotLog``, the equivalent of Elasticsearch's translog. Log
/// records and snapshot chunks are lists of ``SearchChange``.
extension Catalog: LoggedStore {
  static let format = CheckpointFormat(name: "snapshot", magic: "LOUPESE1")

  func apply(record: [UInt8]) throws(RecordError) {
    for change in try SearchChange.changes(in: record) {
      if let name = change.documentIndex { lastReplayedIndex = name }
      do throws(SearchError) { try apply(change, now: recoveredDocuments?.now ?? 0) } catch {
        throw RecordError(offset: 0, reason: "\(change.summary): \(error.reason)")
      }
    }
  }

  func write(to snapshot: inout CheckpointRecordWriter) throws(StorageError) {
    try forEachChange { (change) throws(StorageError) in
      try snapshot.add { change.append(to: &$0) }
    }
  }

  static var toleratesGaps: Bool { true }

  var contents: String { counted(indices.values.reduce(0) { $0 + $1.documents.count }, "document") }

  static func recordSummary(of record: [UInt8]) -> String {
    let all: [SearchChange] = (try? SearchChange.changes(in: record)) ?? []
    // Elasticsearch keeps an index's creation and mapping in the cluster state, not the translog.
    let operations: [SearchChange] = all.filter { $0.documentIndex != nil }
    let changes: [SearchChange] = operations.isEmpty ? all : operations
    var text: String = changes.first?.summary ?? "?"
    if case .document(_, _, _, _, _, let source)? = changes.first {
      text += " " + Excerpt.line(of: source[...], lengthMax: 160)
    }
    return text + (changes.count > 1 ? ", and \(changes.count - 1) more" : "")
  }
}

extension SearchChange {
  /// The index of a written or removed document; nil for another change.
  fileprivate var documentIndex: String? {
    switch self {
    case .document(let index, _, _, _, _, _), .removed(let index, _, _, _, _): index
    default: nil
    }
  }
}
