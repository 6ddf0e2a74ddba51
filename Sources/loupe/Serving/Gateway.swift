import EngineAPI
import LineEditor
import POSIX
import Server
import Shell
import Sockets
import TLS
import Workbench

/// Connects the socket layer to the ``ConnectionManager``, so that sockets do not depend on engines
/// and engines do not depend on sockets.
///
///     sockets ──events──► Gateway.serve() ──► ConnectionManager ──► engines
///        ▲──────────────── deliveries ◄───────────────┘
final class Gateway {
  let workbench: Workbench
  let connectionManager: ConnectionManager
  let server: SocketServer
  let host: String
  let advertisement: Advertisement
  private(set) var familyPorts: [FamilyPorts] = []
  private(set) var auxiliaryPorts: [(auxiliary: AuxiliaryService, port: Int)] = []
  /// Whether cluster time follows the wall clock.
  var runsClusterTime = false
  var hasClusters = false
  private let control: ControlServer
  let fibers: Fibers
  /// The events that have been taken from the sockets and not yet handled, last first.
  private var events: [SocketEvent] = []
  private(set) var controlSocket: ControlSocket?
  private let errors: DescriptorOutput
  private var lastWarning = ""
  /// Whether the gateway runs without a prompt, in which case Ctrl-C ends the process.
  var ownsMainLoop = false
  /// Called after clients have been served while a statement is paused.
  var didServeBetweenSlices: () -> Void = {}

  /// - Parameter tls: nil if there is no certificate.
  init(
    _ workbench: Workbench, host: String, advertisement: Advertisement, tls: TLSContext?,
    control: ControlServer, fibers: Fibers, errors: DescriptorOutput
  ) {
    connectionManager = ConnectionManager(
      workbench, secret: .random(in: 0...UInt64.max), nonceSecret: .random(in: 0...UInt128.max),
      offersTLS: tls != nil)
    self.workbench = workbench
    self.host = host
    self.control = control
    self.errors = errors
    self.fibers = fibers
    self.advertisement = advertisement
    let cancellations = connectionManager.cancellations
    TerminalSignals.install()
    server = SocketServer(
      tls: tls, handleEarly: { cancellations.handleEarly(at: $0, for: services) },
      interrupt: workbench.interrupt, wake: { TerminalSignals.wake() })
    connectionManager.report = { [unowned self] in warn($0.message) }
    workbench.hub.didChangeCluster = { [weak self] in _ = self?.syncWithClusters() }
    control.describeAddresses = { [unowned self] in addresses }
    control.serveClients = { [unowned self] milliseconds in
      serve(waitingAtMost: milliseconds)
      if ownsMainLoop, Signals.shutdown.isSet { workbench.interrupt.set() }
    }
  }

  /// Opens a listening port for every family.
  /// - Parameters:
  ///   - ports: overrides of the default ports.
  ///   - isAnyFree: whether families that are not in `ports` get any free port.
  func open(_ ports: [Arguments.Port], isAnyFree: Bool) throws(EngineError) {
    for service in services {
      let requested = ports.last { $0.family == service.family }?.number
      let port = requested ?? (isAnyFree ? 0 : service.port)
      let familyIndex = try workbench.families.requireIndex(named: service.family)
      do throws(SocketError) {
        let bound = try server.listen(on: host, port: port)
        workbench.budget.ports[service.family] = bound
        familyPorts.append(
          FamilyPorts(
            service, familyIndex: familyIndex, host: host, port: bound, picksAnyPort: port == 0,
            advertisement: advertisement))
      } catch {
        throw failure(error, at: port, of: service, named: service.family)
      }
    }
    for family in familyPorts {
      let name = Arguments.primaryPortName(of: family.service)
      guard let port = ports.last(where: { $0.family == name })?.number else { continue }
      do throws(SocketError) {
        family.primaryPort = try server.listen(on: host, port: port)
      } catch {
        throw failure(error, at: port, of: family.service, named: name)
      }
    }
    for auxiliary in auxiliaryServices {
      try open(auxiliary, requested: ports.last { $0.family == auxiliary.name }?.number)
    }
  }

  /// Only an explicitly requested port must be free. The default port is used only while the family
  /// has its own default port, because otherwise the real server may need both.
  private func open(_ auxiliary: AuxiliaryService, requested: Int?) throws(EngineError) {
    let service = auxiliary.service
    let isFamilyAtDefault = familyPorts.contains {
      $0.service.family == service.family && $0.ports[0] == $0.service.port
    }
    let port = requested ?? (isFamilyAtDefault ? service.port : 0)
    do throws(SocketError) {
      auxiliaryPorts.append((auxiliary, try server.listen(on: host, port: port)))
    } catch {
      let failure = failure(error, at: port, of: service, named: auxiliary.name)
      guard requested == nil else { throw failure }
      guard let free = try? server.listen(on: host, port: 0) else {
        return warn("the \(auxiliary.title) is not available: \(failure.message)")
      }
      warn("\(failure.message); the \(auxiliary.title) uses port \(free)")
      auxiliaryPorts.append((auxiliary, free))
    }
  }

  private func failure(
    _ error: SocketError, at port: Int, of service: Service, named name: String
  )
    -> EngineError
  {
    guard error.code == EADDRINUSE else {
      return EngineError("port", .device, "port \(port) of \(host): \(error.reason)")
    }
    let isUsual = port == service.port
    return EngineError(
      "port", .device,
      "port \(port) is already in use"
        + (isUsual ? ", perhaps by the real server that \(service.family) emulates" : ""),
      hint: "`--port \(name)=0` picks a free port.")
  }

  /// - Throws: only for the path of `--control`. Without a control socket, everything else works.
  func openControlSocket(_ options: Arguments) throws(EngineError) {
    if let path = options.controlPath {
      return controlSocket = try ControlSocket(on: server, at: path)
    }
    let name = ControlSocket.variableName
    if let path = TerminalState.variable(name), !path.isEmpty {
      do throws(EngineError) {
        return controlSocket = try ControlSocket(on: server, at: path)
      } catch {
        // A server started by another server inherits its parent's socket path.
        if !options.runsProgram { warn("\(name) is not used: \(error.message)") }
      }
    }
    do throws(EngineError) { controlSocket = try ControlSocket(on: server) } catch {
      warn("`loupe control` is not available: \(error.message)")
    }
  }

  /// Reports a problem, but not twice in a row.
  func warn(_ message: String) {
    guard message != lastWarning else { return }
    lastWarning = message
    errors.write("loupe: \(message)\n")
    errors.flush()
  }

  /// Processes all input and sends all output. A control request gets its reply last, after its
  /// effect on ports and connections is complete.
  func servePending() {
    syncWithClusters()
    // Events left unhandled by a suspended fiber are processed first.
    events.insert(contentsOf: server.takeEvents().reversed(), at: 0)
    while let event = events.popLast() { handle(event) }
    var hasChanged = true
    while hasChanged {
      let deliveries = connectionManager.takeDeliveries()
      hasChanged = syncWithClusters()
      for delivery in deliveries {
        let size = server.send(delivery.bytes, to: delivery.id, isLast: delivery.isLast)
        connectionManager.note(unsentSizeBytes: size, of: delivery.id)
        if size > Connection.outputSizeMax { server.disconnect(delivery.id) }
      }
      if control.runPendingCommands() { hasChanged = true }
      if workbench.hub.injection.trial?.advance() == true { hasChanged = true }
    }
    for (id, bytes) in control.takeResponses() { _ = server.send(bytes, to: id, isLast: true) }
  }

  private func handle(_ event: SocketEvent) {
    switch event {
    case .opened(let id, SocketServer.localPort, _, _): control.open(id)
    case .opened(let id, let port, let address, let serverAddress):
      open(id, at: port, address: address, serverAddress: serverAddress)
    case .received(let id, let bytes) where control.owns(id): control.receive(bytes, from: id)
    case .received(let id, let bytes): connectionManager.receive(bytes, from: id)
    case .drained(let id, let size): connectionManager.note(unsentSizeBytes: size, of: id)
    case .closed(let id):
      for family in familyPorts { family.primaryConnections.remove(id) }
      control.close(id)
      connectionManager.close(id)
    }
  }

  private func open(_ id: Int, at port: Int, address: String, serverAddress: String) {
    func advertised(_ name: String, _ outside: Int) -> String? {
      advertisement.applies(to: name) || outside != port
        ? Service.address(advertisedHost, outside) : nil
    }
    if let auxiliary = auxiliaryPorts.first(where: { $0.port == port })?.auxiliary {
      let outside = advertisement.port(of: auxiliary.name) ?? port
      return connectionManager.open(
        id, auxiliary.service, address: address, serverAddress: serverAddress,
        advertisedAddress: advertised(auxiliary.name, outside))
    }
    for family in familyPorts where port == family.primaryPort || family.ports.contains(port) {
      let node = port == family.primaryPort ? family.primary : family.ports.firstIndex(of: port)
      guard family.mode(of: node) != .closed else { return server.disconnect(id) }
      if port == family.primaryPort { family.primaryConnections.insert(id) }
      connectionManager.open(
        id, family.service, address: address, serverAddress: serverAddress,
        advertisedAddress: advertised(family.service.family, family.advertised(port)),
        node: family.nodes.isEmpty ? nil : node)
    }
  }

  func close() {
    stopScheduler()
    workbench.hub.didChangeCluster = nil
    controlSocket.take()?.remove()
    control.finish()
    connectionManager.closeAll()
    server.close()
  }

  /// A notice about which ports check passwords. It holds for any data, so no engine has to be
  /// opened.
  static let passwordNotice =
    "passwords are required only by queue, and by sql for roles that have one; "
    + "doc, kv, cql, cypher, search and stream accept any client"
}
