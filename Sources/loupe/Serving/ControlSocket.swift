import EngineAPI
#if canImport(Glibc)
  import Glibc
#else
  import Darwin
#endif
import Sockets

/// The Unix socket of `loupe control`, in a temporary directory that only its owner can enter.
struct ControlSocket {
  static let variableName = "LOUPE_CONTROL"
  /// The path of a Unix socket is limited to 104 bytes on some systems.
  private static let parentSizeBytesMax = 80

  private let directory: String

  var path: String { directory + "/control" }

  init(on server: SocketServer) throws(EngineError) {
    let preferred = TerminalState.variable("TMPDIR").flatMap {
      $0.hasPrefix("/") && $0.utf8.count <= Self.parentSizeBytesMax ? $0 : nil
    }
    guard let created = preferred.flatMap(Self.makeDirectory) ?? Self.makeDirectory(in: "/tmp")
    else { throw .file("/tmp", errno) }
    directory = created
    do throws(SocketRefusal) { try server.listen(atPath: path) } catch {
      remove()
      throw .file(path, error.code)
    }
  }

  private static func makeDirectory(in parent: String) -> String? {
    var template = Array((parent + (parent.hasSuffix("/") ? "" : "/") + "loupe-XXXXXX").utf8CString)
    guard mkdtemp(&template) != nil else { return nil }
    return String(decoding: template.dropLast().map { UInt8(bitPattern: $0) }, as: UTF8.self)
  }

  func remove() {
    unlink(path)
    rmdir(directory)
  }
}
