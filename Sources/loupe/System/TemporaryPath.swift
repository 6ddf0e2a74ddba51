import POSIX

/// Names for a file or folder that is renamed once it is complete.
enum TemporaryPath {
  /// Finds a name that nothing has yet.
  /// - Parameter create: creates the entry, and fails with `EEXIST` if there is one.
  /// - Returns: nil after any other failure, with `errno` set.
  static func make(beside path: String, _ create: (String) -> Bool) -> String? {
    for attempt in 0... {
      let candidate = "\(path).part-\(getpid())" + (attempt == 0 ? "" : "-\(attempt)")
      if create(candidate) { return candidate }
      guard errno == EEXIST else { break }
    }
    return nil
  }
}
