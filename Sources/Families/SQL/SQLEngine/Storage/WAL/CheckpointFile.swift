import Storage

/// A checkpoint: the full database state at one LSN, stored in a ``CheckpointFormat`` file.
///
/// Each chunk body is a kind followed by a list of entries of that kind. Numbers are varints.
///
/// | kind | entries |
/// | --- | --- |
/// | 1 counters | a single entry: next object ID, next transaction ID |
/// | 2 object | ID, bytes encoded by ``ObjectCodec`` |
/// | 3 sequence | state ID, last value, whether that value has been returned |
/// | 4 running transaction | ID, subtransactions, catalog changes (subtransaction, object, previous definition) |
/// | 5 version | heap, index, xmin, xmax (0 for none), offset to the next version's index, values |
/// | 6 heap | ID, total versions written and ended, VACUUM's ``VacuumMark`` |
/// | 7 statistics | heap, size, bytes encoded by ``StatisticsCodec`` |
/// | 8 prepared transaction | ID, prepare time, ``PreparedState``; its changes are in kind 4 |
/// | 9 slot | a ``LogicalDecodingRecord`` |
/// | 10 heap pages | heap, size, ``HeapLayout/encoded`` |
/// | 11 index pages | index storage, ``IndexStructure`` |
///
/// Older checkpoints lack kinds 6, 7, 10 and 11. Their rows get pages as if just loaded.
///
/// Row versions that no transaction can see after a crash are omitted. The others keep their
/// indices, because the WAL refers to them by index.
enum CheckpointFile {
  static let format = CheckpointFormat(name: "checkpoint", magic: "LOUPESQ1")

  /// The kind of the entries in a chunk.
  enum Kind: UInt8 {
    case counters = 1, object, sequence, running, version, heap, statistics, prepared, slot
    case heapPages, indexPages
  }
}

extension CheckpointRecordWriter {
  /// Appends an entry of the given kind.
  mutating func add(_ kind: CheckpointFile.Kind, _ write: (inout [UInt8]) -> Void)
    throws(StorageError)
  { try add(kind.rawValue, write) }
}
