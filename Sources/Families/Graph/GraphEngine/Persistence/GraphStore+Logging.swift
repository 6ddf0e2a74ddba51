import EngineAPI
import Storage

/// Persists the graph in a ``SnapshotLog``. Records and chunks are lists of ``GraphChange``.
extension GraphStore: LoggedStore {
  static let format = CheckpointFormat(name: "snapshot", magic: "LOUPECY1")

  func apply(record: [UInt8]) throws(RecordError) {
    for change in try GraphChange.changes(in: record) {
      if case .node(let id, _, _) = change { lastReplayedNode = id }
      apply(change)
    }
    reclaimMemory()
  }

  func write(to snapshot: inout CheckpointRecordWriter) throws(StorageError) {
    try encodeAll { (write) throws(StorageError) in try snapshot.add(nil, write) }
  }

  /// Encodes the changes that build this graph from an empty one, one change per call of `add`.
  func encodeAll<Failure>(_ add: ((inout [UInt8]) -> Void) throws(Failure) -> Void) throws(Failure)
  {
    try add(GraphChange.numbers(nodes: nextNode, relationships: nextRelationship).append)
    for number in nodeNumbers {
      try add { appendChange(of: NodeID(number: UInt32(number)), to: &$0) }
    }
    for number in relationshipNumbers {
      try add { appendChange(of: RelationshipID(number: UInt32(number)), to: &$0) }
    }
    for index in indexes { try add(GraphChange.index(index.definition).append) }
    for constraint in constraints { try add(GraphChange.constraint(constraint).append) }
    if transactionID > 0 { try add(GraphChange.transactionID(transactionID).append) }
  }

  static var toleratesGaps: Bool { true }

  var contents: String {
    "\(counted(nodeCount, "node")) and \(counted(relationshipCount, "relationship"))"
  }

  static func recordSummary(of record: [UInt8]) -> String {
    (try? GraphChange.changes(in: record)).map(ChangeText.summary) ?? "?"
  }
}
