import EngineAPI
import Workbench

/// Manages all client connections: it takes in received bytes and hands out the bytes to send.
///
/// It runs on the thread that owns the engines. Responses are released after the engines have
/// written their logs, so killing the process loses no acknowledged write. If a log cannot be
/// written, the clients whose responses depend on it are disconnected instead.
public final class ConnectionManager {
  public let workbench: Workbench
  public let cancellations: Cancellations
  private var connections: [Int: Connection] = [:]
  private var clientCount = 0
  private var notes: [String: SharedNotes] = [:]
  /// The connections that may have work or output, in the order in which they became active. Idle
  /// connections are not visited.
  private var activeConnections: [Connection] = []
  /// The connections whose last output has been handed out, and which are still to be closed.
  private var ended: [Int] = []
  /// Receives the errors of log writes and timers, which belong to no single request.
  public var report: (EngineError) -> Void = { _ in }

  /// Whether a client that was waiting for the network can continue.
  public private(set) var isBusy = false

  /// Creates a manager with no connections.
  /// - Parameters:
  ///   - secret: the secret from which clients' cancel keys are derived.
  ///   - nonceSecret: the secret from which password authentication nonces are derived.
  ///   - offersTLS: whether to accept clients' requests to start a TLS handshake.
  public init(
    _ workbench: Workbench, secret: UInt64 = 0, nonceSecret: UInt128 = 0, offersTLS: Bool = false
  ) {
    self.workbench = workbench
    cancellations = Cancellations(secret: secret, nonceSecret: nonceSecret, offersTLS: offersTLS)
  }

  /// Registers a newly accepted connection.
  /// - Parameters:
  ///   - id: the ID of its socket.
  ///   - address: the client's address.
  ///   - serverAddress: the local address that the client connected to.
  ///   - advertisedAddress: the address that discovery reports instead of `serverAddress`.
  ///   - node: the cluster node that owns the port; nil if the family has a single port.
  public func open(
    _ id: Int, _ service: Service, address: String, serverAddress: String = "",
    advertisedAddress: String? = nil, node: Int? = nil
  ) {
    guard let family = workbench.familyNames.firstIndex(of: service.family) else { return }
    clientCount += 1
    let client = Client(
      number: clientCount, address: address, familyIndex: family, node: node, of: workbench.hub)
    let notes = notes[service.protocolName] ?? SharedNotes()
    self.notes[service.protocolName] = notes
    let connection = Connection(
      client, service, cancellations, serverAddress: serverAddress,
      advertisedAddress: advertisedAddress, notes: notes)
    connection.id = id
    connection.markReady = { [unowned self] in markReady($0) }
    connection.willClose = { [unowned self] in remove($0) }
    connections[id] = connection
    if client.isLost { connection.end() }
    connection.isFrozen = client.isNodePaused
    markReady(connection)
  }

  /// Closes the connections of a family's stopped nodes, and freezes those of its paused nodes.
  /// - Parameter dropsAll: the family has entered or left a cluster.
  public func followNodes(of familyIndex: Int, dropsAll: Bool) {
    let affected = connections.values.filter { $0.client.familyIndex == familyIndex }
    for connection in affected.sorted(by: { $0.client.number < $1.client.number }) {
      if dropsAll || connection.client.hasLostNode {
        connection.drop()
      } else if connection.isFrozen != connection.client.isNodePaused {
        connection.isFrozen.toggle()
        connection.isReady = true
      } else {
        continue
      }
      markReady(connection)
      isBusy = true
    }
  }

  /// Closes a connection without a response, as a proxy does.
  public func drop(_ id: Int) {
    guard let connection = connections[id] else { return }
    connection.drop()
    markReady(connection)
    isBusy = true
  }

  private func markReady(_ connection: Connection) {
    guard !connection.hasActivity else { return }
    connection.hasActivity = true
    activeConnections.append(connection)
  }

  public func receive(_ bytes: [UInt8], from id: Int) {
    guard let connection = connections[id] else { return }
    markReady(connection)
    connection.receive(bytes)
    // Statements that this one has unblocked come before later requests.
    connection.client.runDeferredWork()
  }

  /// Records how much of a client's output is still in the operating system's send buffer.
  public func note(unsentSizeBytes: Int, of id: Int) {
    guard let connection = connections[id], connection.note(unsentSizeBytes: unsentSizeBytes) else {
      return
    }
    markReady(connection)
    isBusy = true
  }

  /// Handles a client's disconnect. Its transactions are rolled back when its last request has
  /// ended.
  public func close(_ id: Int) {
    guard let connection = connections[id] else { return }
    // A cancel request has a connection of its own. Acting on it now keeps it from stopping a
    // statement that was sent later.
    if connection.client.statementCount == 0 { deliverMissedCancels() }
    connection.leave()
  }

  private func deliverMissedCancels() {
    for number in cancellations.takeMissed() {
      guard let connection = connections.values.first(where: { $0.client.number == number }) else {
        continue
      }
      markReady(connection)
      connection.interrupt()
    }
  }

  private func remove(_ connection: Connection) {
    connections[connection.id] = nil
    if connection.hasActivity { activeConnections.removeAll { $0 === connection } }
    // Leave the flag set so that nothing re-adds the connection while it closes.
    connection.hasActivity = true
  }

  /// The time until the next timer is due, if no input arrives; nil if there is none.
  public var millisecondsToDeadline: Int? {
    var earliest = workbench.timekeeper.millisecondsToDeadline
    for connection in activeConnections {
      guard let milliseconds = connection.millisecondsToDeadline else { continue }
      earliest = min(earliest ?? milliseconds, milliseconds)
    }
    return earliest
  }

  /// The output for one connection.
  public struct Delivery {
    public var id: Int
    public var bytes: [UInt8]
    /// Whether the socket is closed after this delivery.
    public var isLast: Bool
  }

  /// Processes due timers, resumes waiting clients, and returns the output to send.
  public func takeDeliveries() -> [Delivery] {
    isBusy = false
    closeEnded()
    do throws(EngineError) { try workbench.timekeeper.advanceDue() } catch { report(error) }
    deliverMissedCancels()
    processEvents()
    defer {
      do throws(EngineError) {
        while try workbench.hub.injection.runDueFailovers() { isBusy = true }
      } catch {
        report(error)
      }
    }
    guard !activeConnections.isEmpty else { return [] }
    do throws(EngineError) { try workbench.engines.flushBuffers() } catch { report(error) }
    var deliveries: [Delivery] = []
    deliveries.reserveCapacity(activeConnections.count)
    for connection in activeConnections where connection.hasOutput && !connection.isHeld() {
      if !connection.client.confirmReportedChanges() { connection.withholdOutput() }
      deliveries.append(
        Delivery(id: connection.id, bytes: connection.output, isLast: connection.isClosing))
      connection.output = []
    }
    for connection in activeConnections {
      connection.hasActivity =
        connection.hasOutput || connection.client.wakeMilliseconds != nil
        || connection.client.heldRequest != nil
    }
    activeConnections.removeAll { !$0.hasActivity }
    for delivery in deliveries where delivery.isLast {
      ended.append(delivery.id)
      // Other clients may have been waiting for its locks.
      isBusy = true
    }
    // Closing a session may wait for a busy engine, which must not delay the deliveries.
    if !workbench.engines.hasPausedStatements { closeEnded() }
    return deliveries
  }

  private func closeEnded() { while !ended.isEmpty { close(ended.removeFirst()) } }

  /// Delivers events and resumes finished waits until no more work results.
  private func processEvents() {
    var isGoingOn = true
    while isGoingOn {
      workbench.hub.closeAbandonedSessions()
      isGoingOn = workbench.hub.runDeferredWork()
      workbench.hub.notifyClients()
      for connection in activeConnections {
        connection.pollPending()
        guard connection.isReady, !connection.isFrozen, !connection.isInCall else { continue }
        connection.proceed()
        isGoingOn = true
      }
    }
  }

  /// Closes all connections, in the order in which they were opened.
  public func closeAll() {
    for connection in connections.values.sorted(by: { $0.client.number < $1.client.number }) {
      connection.end()
      connection.leave()
    }
  }
}
