import EngineAPI
import POSIX
import Shell
import Sockets

/// `loupe control`: sends commands to a running `loupe serve`, and prints their results.
struct ControlClient {
  private static let sliceMilliseconds = 200
  private static let retryMilliseconds: Int32 = 20

  let output: DescriptorOutput
  let errors: DescriptorOutput

  func run(_ options: Arguments) -> ExitStatus {
    defer { errors.flush() }
    let name = ControlSocket.variableName
    guard let path = options.controlPath ?? TerminalState.variable(name), !path.isEmpty else {
      errors.write(
        "loupe: \(name) is not set, so there is no server to control\n"
          + "HINT:  `loupe serve -- PROGRAM` sets it for PROGRAM, and `loupe serve` prints it.\n")
      return .cannotOpen
    }
    var request = ControlRequest(commands: options.controlCommands)
    (request.format, request.family) = (options.format, options.family)
    (request.keepsGoing, request.wantsAddresses) = (options.keepsGoing, options.printsAddresses)
    if isatty(STDOUT_FILENO) == 1 { request.width = TerminalState.size(of: STDOUT_FILENO).width }
    let socket: ClientSocket
    do throws(SocketError) {
      socket = try connect(to: path, waits: options.waitsForServer)
    } catch {
      let source = options.controlPath == nil ? name : "--control"
      let hint =
        options.waitsForServer && Signals.timeLimit.isSet
        ? "No server became ready before --timeout. See the error output of `loupe serve`."
        : "\(source) must name the socket of a `loupe serve` that is still running."
      errors.write(
        "loupe: cannot reach a server at \(path): \(SystemMessage.text(of: error.code))\n"
          + "HINT:  \(hint)\n")
      return Signals.interrupt.isSet ? interruptedStatus : .cannotOpen
    }
    guard let response = ControlResponse(bytes: exchange(request, over: socket)) else {
      if Signals.interrupt.isSet { return interruptedStatus }
      errors.write("loupe: the server closed the connection without a complete response\n")
      return .cannotOpen
    }
    output.write(response.output)
    output.flush()
    errors.write(response.errors)
    return response.status
  }

  private var interruptedStatus: ExitStatus { Signals.timeLimit.isSet ? .timeLimit : .interrupted }

  /// A server creates its socket when its data is loaded and its ports are open.
  private func connect(to path: String, waits: Bool) throws(SocketError) -> ClientSocket {
    while true {
      do throws(SocketError) {
        return try ClientSocket(toPath: path, interrupt: Signals.interrupt)
      } catch {
        guard waits, [ENOENT, ECONNREFUSED].contains(error.code), !Signals.interrupt.isSet else {
          throw error
        }
        poll(nil, 0, Self.retryMilliseconds)
      }
    }
  }

  /// - Returns: everything that the server sent before it closed the connection.
  private func exchange(_ request: ControlRequest, over socket: ClientSocket) -> [UInt8] {
    var received: [UInt8] = []
    do throws(SocketError) {
      try socket.send(request.bytes)
      while !Signals.interrupt.isSet {
        received += try socket.receive(waitingMilliseconds: Self.sliceMilliseconds)
      }
    } catch {}
    return received
  }
}
