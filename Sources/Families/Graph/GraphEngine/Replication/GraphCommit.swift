import EngineAPI

/// The changes that take a cluster's database from one transaction ID to a later one. It holds the
/// transactions of one statement, or a store copy, which starts from an empty graph.
///
/// Its encoding is the payload of a Raft entry or snapshot: the two IDs as varints, and then a log
/// record of ``GraphChange`` values that includes the new ID.
package struct GraphCommit {
  package let previousID: Int
  package let lastID: Int
  let record: [UInt8]

  init(previousID: Int, lastID: Int, record: [UInt8]) {
    (self.previousID, self.lastID, self.record) = (previousID, lastID, record)
  }

  package init(decoding bytes: [UInt8]) throws(EngineError) {
    do throws(RecordError) {
      self = try RecordReader.read(bytes) { (reader) throws(RecordError) in
        GraphCommit(
          previousID: try reader.number(), lastID: try reader.number(),
          record: reader.remainingBytes())
      }
    } catch { throw Self.damaged(error.reason) }
  }

  package var sizeBytes: Int { record.count }

  package var encoded: [UInt8] {
    var bytes: [UInt8] = []
    bytes.append(number: previousID)
    bytes.append(number: lastID)
    return bytes + record
  }

  static func damaged(_ reason: String) -> EngineError {
    EngineError("corruption", .corruption, "a replicated transaction is damaged: \(reason)")
  }
}
