import EngineAPI
import Storage

extension EngineError {
  /// A key in the table's LSM tree does not match the table's schema.
  static func damagedKey(of table: TableSchema) -> EngineError {
    EngineError(
      "ServerError", .corruption,
      "table \(table.qualifiedName) contains a key that does not match its schema")
  }
}

extension EngineError {
  /// The table has no LSM tree because it was dropped during the read.
  static func missingTree(_ id: UInt32) -> EngineError {
    EngineError("ServerError", .reference, "table \(id) was dropped while it was being read")
  }
}

/// Runs a storage operation and converts its error to an `EngineError`.
func withStorageErrors<Result>(
  _ work: () throws(StorageError) -> Result
) throws(EngineError) -> Result {
  do throws(StorageError) { return try work() } catch { throw error.engineError }
}
