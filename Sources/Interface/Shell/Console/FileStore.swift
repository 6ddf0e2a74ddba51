import EngineAPI
import Workbench

/// Access to user-specified files, such as scripts and recordings. The shell never opens files
/// directly.
public protocol FileStore: AnyObject {
  func open(_ path: String) throws(EngineError) -> any InputSource
  /// Creates a file, or truncates an existing one.
  func create(_ path: String) throws(EngineError) -> any TextOutput
  /// A file that is created or replaced only when it is finished. Until then, an existing file is
  /// untouched.
  func replace(_ path: String) throws(EngineError) -> any TextOutput
  /// Whether a nonempty file exists at the path.
  func hasContent(_ path: String) -> Bool
  /// The absolute path of a file, without symbolic links; nil if there is no such file.
  func realPath(_ path: String) -> String?
  /// The paths that start with `prefix`. Directories end with `/`.
  func paths(startingWith prefix: String) -> [String]
  /// Starts creating a data directory, which gets its final name only when it is finished.
  /// - Throws: if the path already exists or is not writable.
  func createFolder(_ path: String) throws(EngineError) -> DataFolder
  /// Opens an existing data directory.
  func openFolder(_ path: String) throws(EngineError) -> DataFolder
  /// Whether these are the user's own files rather than a sandbox.
  var isUnrestricted: Bool { get }
  /// Sets the directory against which relative paths are resolved.
  func changeDirectory(to path: String) throws(EngineError)
}

extension FileStore {
  public var isUnrestricted: Bool { false }

  public func changeDirectory(to path: String) throws(EngineError) {
    throw .usage("cannot change to '\(path)': folders are not available here")
  }

  public func createFolder(_ path: String) throws(EngineError) -> DataFolder {
    throw .usage("cannot save to '\(path)': folders are not available here")
  }

  public func openFolder(_ path: String) throws(EngineError) -> DataFolder {
    throw .usage("cannot open '\(path)': folders are not available here")
  }

  public func replace(_ path: String) throws(EngineError) -> any TextOutput { try create(path) }

  /// Replaces a file with a text.
  func save(_ text: String, to path: String) throws(EngineError) {
    let file = try replace(path)
    file.write(text)
    try file.finish()
  }

  public func hasContent(_ path: String) -> Bool { false }

  public func realPath(_ path: String) -> String? { nil }
}

/// A file store for consoles that have no file access.
public final class NoFiles: FileStore {
  public init() {}

  public func open(_ path: String) throws(EngineError) -> any InputSource {
    throw .usage("cannot open '\(path)': files are not available here")
  }

  public func create(_ path: String) throws(EngineError) -> any TextOutput {
    throw .usage("cannot write '\(path)': files are not available here")
  }

  public func paths(startingWith prefix: String) -> [String] { [] }
}
