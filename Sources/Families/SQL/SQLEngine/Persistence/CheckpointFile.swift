import Storage

/// A checkpoint: everything at one LSN of the log, in a file of ``CheckpointFormat``.
///
/// A body is a kind and a list of things of that kind; numbers are varints:
///
/// | kind | things |
/// | --- | --- |
/// | 1 counters | one: next object, next transaction |
/// | 2 object | number, bytes as ``ObjectCodec`` writes them |
/// | 3 sequence | place of its state, last value, whether it was given out |
/// | 4 running transaction | number, its parts, its changes of the catalog (part, object, what was there before) |
/// | 5 version | heap, index, writer, who ended it (0: nobody), by how much the next version's index is above, values |
/// | 6 heap | number, versions ever written and ever ended, what VACUUM noted (see ``VacuumMark``) |
/// | 7 statistics | heap, size, bytes as ``StatisticsCodec`` writes them |
/// | 8 prepared transaction | number, when it was prepared, its ``PreparedTransaction/State``; its changes are under 4 |
/// | 9 slot | as a ``DecodingNote`` |
///
/// The first checkpoints had no kinds 6 and 7.
///
/// Versions that no transaction can see after a crash are left out, and those that stay keep their
/// indices: the log names them so.
enum CheckpointFile {
  static let format = CheckpointFormat(name: "checkpoint", magic: "LOUPESQ1")

  /// What a chunk's things are.
  enum Kind: UInt8 {
    case counters = 1, object, sequence, running, version, heap, statistics, prepared, slot
  }
}

extension CheckpointRecordWriter {
  /// Adds a thing.
  mutating func add(_ kind: CheckpointFile.Kind, _ write: (inout [UInt8]) -> Void)
    throws(StorageError)
  { try add(kind.rawValue, write) }
}
