import EngineAPI
import Simulation
import Storage

/// A durable list of records on a node's disk, for a replication protocol's own log.
package final class NodeLog: RaftStorage {
  private final class Records: LoggedStore {
    var all: [[UInt8]] = []
    var contents: String { counted(all.count, "record") }

    func apply(record: [UInt8]) { all.append(record) }

    func write(to snapshot: inout CheckpointRecordWriter) throws(StorageError) {
      for record in all {
        try snapshot.add { $0 += record }
        try snapshot.endChunk()
      }
    }

    static func recordSummary(of record: [UInt8]) -> String { counted(record.count, "byte") }
  }

  private let records = Records()
  private let log: SnapshotLog

  /// - Parameter name: no other name on the disk may start with it and a hyphen.
  package init(_ name: String, on disk: any Disk) throws(EngineError) {
    do throws(StorageError) {
      log = try SnapshotLog(
        CheckpointFormat(name: "base", magic: "LOUPENL1"), of: records,
        on: FolderDisk("\(name)-", of: disk), subject: name, segmentSizeBytesMax: 1 << 20)
    } catch { throw error.engineError }
  }

  package func takeRecords() -> [[UInt8]] {
    defer { records.all = [] }
    return records.all
  }

  /// Appends a record, which must not be empty, and syncs it.
  package func append(_ record: [UInt8]) throws(EngineError) {
    do throws(StorageError) { try log.commit(record) } catch { throw error.engineError }
  }

  package func replace(with new: [[UInt8]]) throws(EngineError) {
    records.all = new
    defer { records.all = [] }
    do throws(StorageError) { try log.checkpoint() } catch { throw error.engineError }
  }
}
