import EngineAPI

/// Where sessions in memory leave their data for `\recover`.
public protocol RecoveryStorage {
  /// A new, private folder for this process's copy.
  func create() throws(DiskError) -> any StoredSession
  /// What ended processes have left, newest first. No file's content is read.
  func endedSessions() -> [any StoredSession]
}

/// The files of one session. No other process uses them while this exists.
public protocol StoredSession: AnyObject {
  var path: String { get }
  var content: StoredContent { get }
  /// The time since its last write.
  var ageSeconds: Int { get }
  var sizeBytes: Int { get }
  func remove()
}

/// The two forms of a ``StoredSession``.
public enum StoredContent {
  /// The files of an `ImageStore`.
  case copy(any Disk)
  /// The statements that release 0.4.0 has logged.
  case log(hasExited: Bool)
}
