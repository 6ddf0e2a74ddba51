import EngineAPI
import POSIX
import Rendering
import Shell
import TLS
import Workbench

/// `loupe serve`.
extension Program {
  func openGateway(_ workbench: Workbench, _ options: Arguments) throws(EngineError) -> Gateway {
    let address = options.listeningAddress
    if !["127.0.0.1", "::1", "localhost"].contains(address) {
      errors.write(
        "loupe: any client of \(address) can read and change everything that no password "
          + "protects\n")
    }
    let tls = try options.certificatePath.map { (path) throws(EngineError) in
      try TLSContext(certificatePath: path, keyPath: options.keyPath ?? path)
    }
    if TerminalState.variable("LOUPE_MONITOR") != "off" {
      workbench.hub.startRequestMonitor(clock: SystemClock())
    }
    let control = ControlServer(workbench) { output, errors in
      let files = DirectoryFiles(interrupt: Signals.interrupt, readsStandardInput: false)
      return makeConsole(workbench, options, output: output, errors: errors, files: files)
    }
    let gateway = Gateway(
      workbench, host: address, advertisement: Advertisement(options), tls: tls, control: control,
      fibers: Fibers(callDepthMax: StackLimit.callDepthMax(), timer: statementTimer), errors: errors
    )
    try gateway.open(options.ports, isAnyFree: options.runsProgram)
    errors.write("loupe: \(Gateway.passwordNotice)\n")
    errors.flush()
    gateway.openSavedClusters()
    return gateway
  }

  /// Runs the inputs of `-c` and `-f`, and ends the process if one fails. No request of a client is
  /// read before this returns.
  func prepareToServe(_ gateway: Gateway, _ console: Console, _ options: Arguments) {
    if !options.inputs.isEmpty || options.importedPath != nil {
      let status = play(options, console)
      guard status == .ok else {
        gateway.close()
        finish(console, status)
      }
      console.flushBeforeWaiting()
      console.printer.hints.familyHints = nil
      console.printer.progress = nil
    }
    do throws(EngineError) { try gateway.openControlSocket(options) } catch {
      errors.write("loupe: --control: \(error.message)\n")
      gateway.close()
      finish(console, .cannotOpen)
    }
    gateway.startScheduler()
    gateway.startClusterTime()
  }

  /// Serves without a prompt until the process is signaled to stop or the child program exits.
  func serve(_ gateway: Gateway, _ console: Console, _ options: Arguments) -> Never {
    let workbench = console.workbench
    func close() {
      gateway.close()
      console.endRecording()
      _ = console.endRedirection()
    }
    guard options.runsProgram else {
      for line in gateway.otherAddresses { errors.write("loupe: \(line)\n") }
      errors.flush()
      for line in gateway.summary { output.write(line + "\n") }
      output.flush()
      gateway.run()
      close()
      end(workbench, .interrupted)
    }
    // If this server has no control socket, the child program must not inherit the path of a parent
    // server's socket.
    unsetenv(ControlSocket.variableName)
    Signals.wakeWhenChildEnds()
    let runner = ShakeRunner(
      gateway: gateway, options: options, words: arguments, output: output, errors: errors)
    if let status = runner.run() {
      close()
      end(workbench, status)
    }
    guard let child = ChildProgram(options.program, variables: gateway.variables) else {
      errors.write("loupe: \(options.program[0]): \(String(cString: strerror(errno)))\n")
      close()
      end(workbench, .cannotOpen)
    }
    var status: Int32?
    gateway.run(until: {
      guard status == nil, Signals.childChanged.isSet else { return status != nil }
      Signals.childChanged.clear()
      status = child.exitStatus()
      return status != nil
    })
    if status == nil { child.terminate() }
    close()
    do throws(EngineError) { try workbench.close() } catch {
      errors.write("loupe: \(error.message)\n")
    }
    errors.flush()
    exit(status ?? Signals.terminationStatus ?? ExitStatus.interrupted.rawValue)
  }
}
