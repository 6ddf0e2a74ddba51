import EngineAPI
import EngineHost
import Rendering
import Workbench

/// Runs the requests of `loupe control` in a serving process. It reads and writes bytes, not
/// sockets.
///
/// All requests share one console, so variables and `\record` last from one to the next. A request
/// whose statement is blocked is set aside, and clients and other requests continue meanwhile.
public final class ControlServer {
  /// Collects the text of the running command.
  private final class Capture: TextOutput {
    var bytes: [UInt8] = []
    var isClosed: Bool { bytes.count > ControlServer.outputSizeBytesMax }

    func write(_ newBytes: [UInt8]) { if !isClosed { bytes += newBytes } }
    func write(_ text: String) { if !isClosed { bytes += text.utf8 } }
    func flush() {}
  }

  /// One connection and the progress of its request.
  private final class Call {
    let id: Int
    var input: [UInt8] = []
    var request: ControlRequest?
    var response = ControlResponse()
    var presentation = Presentation()
    var route = (family: 0, session: Workbench.mainSession)
    var waits: [HostedSession] = []
    var events: [HostEvent] = []
    var isFinished = false

    init(id: Int) { self.id = id }
  }

  private static let outputSizeBytesMax = 128 << 20

  private let workbench: Workbench
  private let makeConsole: (_ output: any TextOutput, _ errors: any TextOutput) -> Console
  private let (output, errors) = (Capture(), Capture())
  private var storedConsole: Console?
  private var calls: [Call] = []
  private var running: Call?
  /// Serves clients for up to this long, while a command waits between two of its statements.
  public var serveClients: (_ milliseconds: Int) -> Void = { _ in }

  /// - Parameter makeConsole: called for the first request.
  public init(
    _ workbench: Workbench,
    makeConsole: @escaping (_ output: any TextOutput, _ errors: any TextOutput) -> Console
  ) { (self.workbench, self.makeConsole) = (workbench, makeConsole) }

  private var console: Console {
    if let storedConsole { return storedConsole }
    let console = makeConsole(output, errors)
    console.errorRenderer = Renderer(Presentation())
    console.familyHints = FamilyHints()
    console.sleep = { [unowned self] milliseconds in
      serveClients(milliseconds)
      if !calls.contains(where: { $0 === running }) { workbench.interrupt.set() }
    }
    storedConsole = console
    return console
  }

  // MARK: - Connections

  /// Starts a connection.
  public func open(_ id: Int) { calls.append(Call(id: id)) }

  /// Whether a connection is one of this server's.
  public func owns(_ id: Int) -> Bool { !calls.isEmpty && calls.contains { $0.id == id } }

  /// Buffers bytes until the request is complete. Whatever follows it is ignored.
  public func receive(_ bytes: [UInt8], from id: Int) {
    guard let call = calls.first(where: { $0.id == id }), call.request == nil, !call.isFinished
    else { return }
    let end = bytes.firstIndex(of: 0x0A)
    call.input += bytes[..<(end ?? bytes.count)]
    guard call.input.count <= ControlRequest.sizeBytesMax else {
      return refuse(call, "the control request is larger than 16 MB")
    }
    guard end != nil else { return }
    guard let request = ControlRequest(line: call.input) else {
      return refuse(call, "this socket accepts only the requests of `loupe control`")
    }
    (call.request, call.input) = (request, [])
    if let width = request.width {
      call.presentation = Presentation(format: .box, isTerminal: true, width: width)
    }
    do throws(EngineError) {
      if let name = request.format { call.presentation.format = try OutputFormat.named(name) }
      call.route.family = workbench.currentFamilyIndex
      if let name = request.family { call.route.family = try workbench.familyIndex(named: name) }
    } catch { refuse(call, error.message + (error.hint.map { "\nHINT:  \($0)" } ?? "")) }
  }

  private func refuse(_ call: Call, _ message: String) {
    call.response.errors = Array("loupe: \(message)\n".utf8)
    (call.response.status, call.isFinished, call.input) = (.usage, true, [])
  }

  /// Ends a connection, and cancels the statements that it waits for.
  public func close(_ id: Int) {
    guard let index = calls.firstIndex(where: { $0.id == id }) else { return }
    for conversation in calls.remove(at: index).waits {
      conversation.listener = nil
      if conversation.isOpen, conversation.isWaiting { workbench.cancelWait(of: conversation) }
    }
  }

  /// The responses to the finished requests. Their connections must be closed afterward.
  public func takeResponses() -> [(id: Int, bytes: [UInt8])] {
    guard !calls.isEmpty else { return [] }
    defer { calls.removeAll(where: \.isFinished) }
    return calls.filter(\.isFinished).map { ($0.id, $0.response.bytes) }
  }

  /// Completes the files of `\record` and `\o`.
  public func finish() {
    storedConsole?.endRecording()
    _ = storedConsole?.endRedirection()
  }

  // MARK: - Commands

  /// Runs the next command of each request that is not waiting.
  /// - Returns: whether anything ran.
  public func proceed() -> Bool {
    guard running == nil else { return false }
    var hasRun = false
    for call in calls where call.request != nil && !call.isFinished {
      guard !call.waits.contains(where: { $0.isOpen && $0.isWaiting }) else { continue }
      withConsole(of: call) { step(call) }
      hasRun = true
    }
    return hasRun
  }

  /// Lends the console to a request.
  private func withConsole(of call: Call, _ work: () -> Void) {
    running = call
    call.presentation.isRedirected = console.redirection != nil
    (console.presentation, console.keepsGoing) = (
      call.presentation, call.request?.keepsGoing == true
    )
    var route = call.route
    workbench.lendShell(to: &route, isAbandoned: { [unowned self] in !owns(call.id) }) {
      workbench.interrupt.clear()
      work()
      workbench.interrupt.clear()
      console.flushBeforeWaiting()
    }
    if output.isClosed {
      output.bytes = []
      fail(call, "the result is larger than 128 MB", hint: "`\\o FILE` writes results to a file.")
    }
    call.route = route
    call.presentation = console.presentation
    call.response.output += output.bytes
    call.response.errors += errors.bytes
    (output.bytes, errors.bytes, running) = ([], [], nil)
  }

  private func step(_ call: Call) {
    showEndedWaits(of: call)
    let status = call.response.status
    guard status == .ok || console.keepsGoing && status == .statementFailed,
      let command = call.request?.commands.first
    else {
      // An unclosed `\if` must not skip the commands of later requests.
      console.conditions.close(to: 0)
      call.isFinished = true
      return
    }
    call.request?.commands.removeFirst()
    let earlier = waitingSessions
    let result = console.runText(command)
    if result != .ok { call.response.status = result }
    if console.isQuitting {
      call.request?.commands = []
      console.isQuitting = false
    }
    call.waits = waitingSessions.filter { new in !earlier.contains { $0 === new } }
    for conversation in call.waits {
      conversation.listener = { [weak call] in call?.events.append($0) }
      // The caller can disconnect while its command runs.
      if !owns(call.id) {
        conversation.listener = nil
        workbench.cancelWait(of: conversation)
      }
    }
  }

  /// The blocked sessions that belong to no client and no other request.
  private var waitingSessions: [HostedSession] {
    workbench.spokenHosts.flatMap(\.hostedSessions).filter { $0.isWaiting && $0.listener == nil }
  }

  private func showEndedWaits(of call: Call) {
    var finishedCount = 0
    for event in call.events {
      guard case .finished(_, let result) = event else {
        console.show([event], beside: nil)
        continue
      }
      finishedCount += 1
      if case .failure(let error) = result {
        call.response.status = console.report(error, in: "", at: nil)
      } else {
        console.show([event], beside: nil)
      }
    }
    if finishedCount < call.waits.count { fail(call, "the session ended before its statement") }
    for conversation in call.waits { conversation.listener = nil }
    (call.waits, call.events) = ([], [])
  }

  private func fail(_ call: Call, _ message: String, hint: String? = nil) {
    let error = EngineError("control", .conflict, message, hint: hint)
    call.response.status = console.report(error, in: "", at: nil)
  }
}
