import EngineAPI
import POSIX
import Sockets

/// The Unix socket of `loupe control`, which only its owner can open.
struct ControlSocket {
  static let variableName = "LOUPE_CONTROL"
  /// The path of a Unix socket is limited to 104 bytes on some systems.
  private static let parentSizeBytesMax = 80

  let path: String
  /// The temporary directory created for the socket, if any.
  private var directory: String?

  /// Listens at a chosen path. It replaces a killed server's socket, but no other file.
  init(on server: SocketServer, at chosen: String) throws(EngineError) {
    if chosen.hasPrefix("/") {
      path = chosen
    } else {
      // Make the path absolute, because the child program may change its working directory.
      guard let current = getcwd(nil, 0) else { throw .file(chosen, errno) }
      defer { free(current) }
      path = String(cString: current) + "/" + chosen
    }
    if Self.isAbandonedSocket(path) { unlink(path) }
    do throws(SocketError) { try server.listen(atPath: path) } catch {
      guard error.code == EADDRINUSE else { throw .file(path, error.code) }
      throw EngineError("control", .device, "\(path) is another server's socket, or another file")
    }
  }

  private static func isAbandonedSocket(_ path: String) -> Bool {
    var status = stat()
    guard lstat(path, &status) == 0, status.st_mode & S_IFMT == S_IFSOCK else { return false }
    do throws(SocketError) {
      _ = try ClientSocket(toPath: path, interrupt: Signals.interrupt)
    } catch {
      return error.code == ECONNREFUSED
    }
    return false
  }

  /// Listens in a new temporary directory.
  init(on server: SocketServer) throws(EngineError) {
    let preferred = TerminalState.variable("TMPDIR").flatMap {
      $0.hasPrefix("/") && $0.utf8.count <= Self.parentSizeBytesMax ? $0 : nil
    }
    guard let created = preferred.flatMap(Self.makeDirectory) ?? Self.makeDirectory(in: "/tmp")
    else { throw .file("/tmp", errno) }
    (directory, path) = (created, created + "/control")
    do throws(SocketError) { try server.listen(atPath: path) } catch {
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
    var status = stat()
    if lstat(path, &status) == 0, status.st_mode & S_IFMT == S_IFSOCK { unlink(path) }
    if let directory { rmdir(directory) }
  }
}
