import EngineAPI
import POSIX
import RemoteClient
import Sockets

/// Connects to external servers through operating system sockets.
struct SystemNetwork: Network {
  private static let fileSizeBytesMax = 16 << 20

  func open(_ host: String, port: Int, timeoutMilliseconds: Int) throws(EngineError) -> any Link {
    do throws(SocketError) {
      let socket = try ClientSocket(
        to: host, port: port, timeoutMilliseconds: timeoutMilliseconds, interrupt: Signals.interrupt
      )
      return SocketLink(socket, address: "\(host):\(port)")
    } catch { throw Signals.interrupt.isSet ? .interrupted() : Self.failure(error, host, port) }
  }

  func beginOpening(_ host: String, port: Int, timeoutMilliseconds: Int)
    -> () throws(EngineError) -> (any Link)?
  {
    let pending = PendingSocket(to: host, port: port, timeoutMilliseconds: timeoutMilliseconds)
    return { () throws(EngineError) in
      do throws(SocketError) {
        return try pending.take(interrupt: Signals.interrupt).map {
          SocketLink($0, address: "\(host):\(port)")
        }
      } catch { throw Self.failure(error, host, port) }
    }
  }

  private static func failure(_ error: SocketError, _ host: String, _ port: Int) -> EngineError {
    .connection(
      "could not connect to \(host):\(port): \(error.reason)", hint: "Is the server running there?")
  }

  func variable(_ name: String) -> String? { TerminalState.variable(name) }

  func nonce() -> String { Base64.text(of: (0..<18).map { _ in .random(in: .min ... .max) }) }

  func file(at path: String) -> ClientFile? {
    var status = stat()
    guard stat(path, &status) == 0 else { return nil }
    var file = ClientFile(
      contents: nil, permissions: Int(status.st_mode & 0o777), isOwnedByRoot: status.st_uid == 0)
    guard status.st_mode & S_IFMT == S_IFREG else { return file }
    guard let stream = fopen(path, "r") else { return nil }
    defer { fclose(stream) }
    var bytes = [UInt8](repeating: 0, count: min(Int(status.st_size), Self.fileSizeBytesMax))
    let count = bytes.isEmpty ? 0 : fread(&bytes, 1, bytes.count, stream)
    file.contents = Array(bytes[..<Int(count)])
    return file
  }

  var nowMilliseconds: Int64 { Int64(SystemClock().monotonicNanoseconds / 1_000_000) }

  func sleep(milliseconds: Int) { SystemClock().wait(milliseconds: Int64(milliseconds)) }
}

private final class SocketLink: Link {
  private let socket: ClientSocket
  private let address: String

  init(_ socket: ClientSocket, address: String) { (self.socket, self.address) = (socket, address) }

  func send(_ bytes: [UInt8]) throws(EngineError) {
    do throws(SocketError) { try socket.send(bytes) } catch { throw failure(error) }
  }

  func receive(waitingMilliseconds: Int) throws(EngineError) -> [UInt8] {
    do throws(SocketError) {
      return try socket.receive(waitingMilliseconds: waitingMilliseconds)
    } catch { throw failure(error) }
  }

  private func failure(_ refusal: SocketError) -> EngineError {
    switch refusal.code {
    case EINTR: .interrupted()
    case ECONNRESET, EPIPE: .connection("\(address) has closed the connection")
    default: .connection("the connection to \(address) is broken: \(refusal.reason)")
    }
  }
}
