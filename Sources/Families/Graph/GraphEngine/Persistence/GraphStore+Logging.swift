import EngineAPI
import Storage

/// The graph in a ``SnapshotLog``: records and chunks are lists of ``GraphChange``.
extension GraphStore: LoggedStore {
  static let format = CheckpointFormat(name: "snapshot", magic: "LOUPECY1")

  func apply(record: [UInt8]) throws(RecordFault) {
    for change in try GraphChange.changes(in: record) { apply(change) }
  }

  func write(to snapshot: inout CheckpointRecordWriter) throws(StorageError) {
    func add(_ change: GraphChange) throws(StorageError) {
      try snapshot.add { change.append(to: &$0) }
    }
    try add(.numbers(nodes: nextNode, relationships: nextRelationship))
    for number in 0..<nextNode {
      let id = NodeID(number: UInt32(number))
      if isThere(id) { try snapshot.add { appendChange(of: id, to: &$0) } }
    }
    for number in 0..<nextRelationship {
      let id = RelationshipID(number: UInt32(number))
      if isThere(id) { try snapshot.add { appendChange(of: id, to: &$0) } }
    }
    for index in indexes { try add(.index(index.definition)) }
    for constraint in constraints { try add(.constraint(constraint)) }
  }

  var contents: String {
    "\(counted(nodeCount, "node")) and \(counted(relationshipCount, "relationship"))"
  }

  static func words(of record: [UInt8]) -> String {
    (try? GraphChange.changes(in: record)).map(ChangeText.words) ?? "?"
  }
}
