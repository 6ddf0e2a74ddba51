import EngineAPI
import EngineHost
import Rendering
import Workbench

/// Runs the requests of `loupe control` in a serving process. It reads and writes bytes, not
/// sockets.
///
/// Requests share one console, so variables and `\record` last from one to the next. A request
/// whose statement is blocked is set aside, and clients and other requests continue meanwhile.
/// While a long command holds the shared console, other requests get a temporary one with the same
/// variables.
public final class ControlServer {
  /// Collects the output of the running command.
  private final class Capture: TextOutput {
    var bytes: [UInt8] = []
    var willFlush: () -> Void = {}
    var isClosed: Bool { bytes.count > ControlServer.outputSizeBytesMax }

    func write(_ newBytes: [UInt8]) { if !isClosed { bytes += newBytes } }
    func write(_ text: String) { if !isClosed { bytes += text.utf8 } }
    func flush() { willFlush() }
  }

  /// A console with its output.
  private final class Terminal {
    let (output, errors) = (Capture(), Capture())
    let console: Console
    var call: Call?
    /// Set if the output was discarded, because the changes that it reports are not on the disk.
    var logFailure: EngineError?

    init(_ makeConsole: (any TextOutput, any TextOutput) -> Console) {
      console = makeConsole(output, errors)
    }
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
    var isRunning = false
    var isFinished = false

    init(id: Int) { self.id = id }
  }

  private static let outputSizeBytesMax = 128 << 20

  private let workbench: Workbench
  private let makeConsole: (_ output: any TextOutput, _ errors: any TextOutput) -> Console
  private var sharedTerminal: Terminal?
  private var calls: [Call] = []
  /// Serves clients for up to this long, while a command waits between two of its statements.
  public var serveClients: (_ milliseconds: Int) -> Void = { _ in }
  /// Describes the server's ports for ``ControlRequest/wantsAddresses``.
  public var describeAddresses: () -> JSON = { .null }

  /// - Parameter makeConsole: called for the first request.
  public init(
    _ workbench: Workbench,
    makeConsole: @escaping (_ output: any TextOutput, _ errors: any TextOutput) -> Console
  ) {
    self.workbench = workbench
    self.makeConsole = makeConsole
  }

  private func makeTerminal() -> Terminal {
    let terminal = Terminal(makeConsole)
    terminal.console.printer.errorRenderer = Renderer(Presentation())
    terminal.console.printer.hints.familyHints = FamilyHints()
    terminal.output.willFlush = { [unowned workbench, unowned terminal] in
      do throws(EngineError) { try workbench.engines.flushChanges() } catch {
        terminal.output.bytes = []
        terminal.logFailure = error
      }
    }
    terminal.console.hooks.sleep = { [unowned self, unowned terminal] milliseconds in
      serveClients(milliseconds)
      if !calls.contains(where: { $0 === terminal.call }) { workbench.interrupt.set() }
    }
    return terminal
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
      return reject(call, "the control request is larger than 16 MB")
    }
    guard end != nil else { return }
    guard let request = ControlRequest(line: call.input) else {
      return reject(call, "this socket accepts only the requests of `loupe control`")
    }
    call.request = request
    call.input = []
    if let width = request.width {
      call.presentation = Presentation(format: .box, isTerminal: true, width: width)
    }
    do throws(EngineError) {
      if let name = request.format { call.presentation.format = try OutputFormat.named(name) }
      call.route.family = workbench.current.familyIndex
      if let name = request.family {
        call.route.family = try workbench.families.requireIndex(named: name)
      }
    } catch { reject(call, error.message + (error.hint.map { "\nHINT:  \($0)" } ?? "")) }
  }

  private func reject(_ call: Call, _ message: String) {
    call.response.errors = Array("loupe: \(message)\n".utf8)
    call.response.status = .usage
    call.isFinished = true
    call.input = []
  }

  /// Ends a connection, and cancels the statements that it waits for.
  public func close(_ id: Int) {
    guard let index = calls.firstIndex(where: { $0.id == id }) else { return }
    for session in calls.remove(at: index).waits {
      session.listener = nil
      if session.isOpen, session.isWaiting { workbench.engines.cancelWait(of: session) }
    }
  }

  /// The responses to the finished requests. Their connections must be closed afterward.
  public func takeResponses() -> [(id: Int, bytes: [UInt8])] {
    guard !calls.isEmpty else { return [] }
    defer { calls.removeAll { $0.isFinished && !$0.isRunning } }
    return calls.filter { $0.isFinished && !$0.isRunning }.map { ($0.id, $0.response.bytes) }
  }

  /// Completes the files of `\record` and `\o`.
  public func finish() {
    sharedTerminal?.console.endRecording()
    _ = sharedTerminal?.console.endRedirection()
  }

  // MARK: - Commands

  /// Runs the next command of each request that is not waiting.
  /// - Returns: whether anything ran.
  public func runPendingCommands() -> Bool {
    var hasRun = false
    for call in calls where call.request != nil && !call.isFinished && !call.isRunning {
      guard owns(call.id), !call.waits.contains(where: { $0.isOpen && $0.isWaiting }) else {
        continue
      }
      let shared = sharedTerminal ?? makeTerminal()
      sharedTerminal = shared
      if shared.call == nil {
        step(call, on: shared)
      } else if mayUseTemporaryConsole(call, beside: shared.console) {
        let terminal = makeTerminal()
        terminal.console.script.variables = shared.console.script.variables
        step(call, on: terminal)
      } else {
        continue
      }
      hasRun = true
    }
    return hasRun
  }

  /// False for a command that depends on more of the shared console than its variables, or that may
  /// change it.
  private func mayUseTemporaryConsole(_ call: Call, beside shared: Console) -> Bool {
    guard shared.recorder == nil, shared.printer.redirection == nil else { return false }
    let lines = call.request?.commands.first?.split(whereSeparator: \.isNewline) ?? []
    return lines.allSatisfy { line in
      let words = line.split(whereSeparator: \.isWhitespace).prefix(2)
      guard let name = words.first(where: { $0.hasPrefix("\\") }) else { return true }
      return shared.effect(ofCommand: String(line[name.startIndex...]))?.leavesConsoleUnchanged
        != false
    }
  }

  /// Runs one command of a request on a borrowed console.
  private func step(_ call: Call, on terminal: Terminal) {
    let (console, output, errors) = (terminal.console, terminal.output, terminal.errors)
    terminal.call = call
    call.isRunning = true
    call.presentation.isRedirected = console.printer.redirection != nil
    console.printer.presentation = call.presentation
    console.script.keepsGoing = call.request?.keepsGoing == true
    var route = call.route
    workbench.lendShell(to: &route, isAbandoned: { [unowned self] in !owns(call.id) }) {
      workbench.interrupt.clear()
      runNextCommand(of: call, in: console)
      workbench.interrupt.clear()
      console.flushBeforeWaiting()
    }
    if let error = terminal.logFailure.take() {
      call.response.status = console.report(error, in: "", at: nil)
    }
    if output.isClosed {
      output.bytes = []
      fail(
        call, "the result is larger than 128 MB", hint: "`\\o FILE` writes results to a file.",
        in: console)
    }
    call.route = route
    call.presentation = console.printer.presentation
    call.response.output += output.bytes
    call.response.errors += errors.bytes
    output.bytes = []
    errors.bytes = []
    terminal.call = nil
    call.isRunning = false
  }

  private func runNextCommand(of call: Call, in console: Console) {
    showEndedWaits(of: call, in: console)
    let status = call.response.status
    guard status == .ok || console.script.keepsGoing && status.allowsContinuing,
      let command = call.request?.commands.first
    else {
      // An unclosed `\if` must not skip the commands of later requests.
      console.script.conditions.close(to: 0)
      if status == .ok, call.request?.wantsAddresses == true {
        call.response.output += (describeAddresses().serialized() + "\n").utf8
      }
      call.isFinished = true
      return
    }
    call.request?.commands.removeFirst()
    let earlier = waitingSessions
    let result = console.runText(command)
    call.response.status.record(result)
    if console.isQuitting {
      call.request?.commands = []
      console.isQuitting = false
    }
    call.waits = waitingSessions.filter { new in !earlier.contains { $0 === new } }
    for session in call.waits {
      session.listener = { [weak call] in call?.events.append($0) }
      // The caller can disconnect while its command runs.
      if !owns(call.id) {
        session.listener = nil
        workbench.engines.cancelWait(of: session)
      }
    }
  }

  /// The blocked sessions that belong to no client and no other request.
  private var waitingSessions: [HostedSession] {
    workbench.engines.activeHosts.flatMap(\.hostedSessions).filter {
      $0.isWaiting && $0.listener == nil
    }
  }

  private func showEndedWaits(of call: Call, in console: Console) {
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
    if finishedCount < call.waits.count {
      fail(call, "the session ended before its statement", in: console)
    }
    for session in call.waits { session.listener = nil }
    call.waits = []
    call.events = []
  }

  private func fail(_ call: Call, _ message: String, hint: String? = nil, in console: Console) {
    let error = EngineError("control", .conflict, message, hint: hint)
    call.response.status = console.report(error, in: "", at: nil)
  }
}
