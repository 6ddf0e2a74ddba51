import EngineAPI
import Shell

/// Read-only files whose contents are compiled into the program.
public final class StaticFiles: FileStore {
  private let files: [(path: String, text: StaticString)]

  public init(_ files: [(path: String, text: StaticString)]) { self.files = files }

  public func open(_ path: String) throws(EngineError) -> any InputSource {
    let name = path.split(separator: "/").filter { $0 != "." }.joined(separator: "/")
    guard let file = files.first(where: { $0.path == name }) else {
      throw EngineError("file", .device, "\(path): no such file or directory")
    }
    return MemoryInput(file.text.withUTF8Buffer { Array($0) })
  }

  public func create(_ path: String) throws(EngineError) -> any TextOutput {
    throw EngineError("file", .device, "\(path): read-only file system")
  }

  public func paths(startingWith prefix: String) -> [String] {
    files.map(\.path).filter { $0.hasPrefix(prefix) }
  }
}
