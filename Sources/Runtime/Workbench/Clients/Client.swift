import EngineAPI
import EngineHost
import Simulation
import Topologies

/// An external program connected to one family, with its sessions and statement statistics.
///
/// A client belongs to the thread that owns the engines. It does no network I/O.
public final class Client {
  /// The client's sequence number, starting at 1 in each run of the program.
  public let number: Int
  /// The client's address, such as `127.0.0.1:51734`.
  public let address: String
  public let familyIndex: Int
  /// The node whose port it connected to, from 0; nil if the family has a single port.
  public let node: Int?
  package let hub: ClientHub
  /// The program name that the client reports.
  public var program = ""
  public private(set) var statementCount = 0
  /// The first bytes of the client's last statement.
  private(set) var lastStatement: [UInt8] = []
  /// The error of that statement, which can show that it was a mistyped login.
  var lastError: EngineError?
  /// The name of the data copy that the client uses; nil for the original data.
  public private(set) var copyName: String?
  /// All copies that the client has used. They are kept until it disconnects.
  private var copyNames: [String] = []
  /// The time at which its protocol rechecks a delayed response; nil if there is none.
  public var wakeMilliseconds: Int64?
  /// Whether the client's engine has been replaced. A real server would have closed the connection.
  public var isLost = false
  /// Set by a cancel request while the client's statement is paused or waits for a busy engine.
  public var isCancelRequested = false
  /// The connection has closed. A request that it has sent may still be completed.
  public var hasLeft = false
  /// Whether its current request arrived together with an earlier one, without a round trip.
  var hasPipelinedInput = false
  /// Whether a disconnect cancels the request that is running or queued now.
  public var isCanceledByDisconnect: () -> Bool = { false }
  /// The delay for the client's next response. The connection consumes it.
  public var delayMilliseconds: Int?
  /// Whether the connection closes, instead of responding, once its request has completed.
  package var losesResponse = false
  /// Whether a race search delays its response until no other actor runs.
  package var isResponseHeld = false
  /// Saves the session state of an idle connection. The result, if any, is called after a restore.
  package var prepareForRestore: () -> (() -> Void)? = { nil }
  /// The request that `\fault … hold` has kept back, and when it is due on the workbench's clock.
  package var heldRequest: (dueMilliseconds: Int64, run: () -> Void)?
  /// An error for the connection, which its first request reports.
  private var connectionFault: ClientFault.Action?
  /// Receives the messages pushed to a session.
  public var takePush: (Push, ClientSession) -> Void = { _, _ in }
  /// Called when a wait ends, so that buffered input can be processed.
  public var resume: () -> Void = {}
  /// The engines whose changes its unsent responses report, each with its count of failed log
  /// writes at the time.
  private var reportedChanges: [(host: EngineHost, failedSettleCount: Int)] = []
  private(set) var sessions: [ClientSession] = []
  /// The cluster that it connected to, and the generation of its node at that time.
  private var attachment: (engine: any Engine, generation: Int)?

  private static let statementSizeMax = 200

  /// Registers a new client with a hub.
  /// - Parameter address: the client's address in display form.
  package init(number: Int, address: String, familyIndex: Int, node: Int? = nil, of hub: ClientHub)
  {
    self.number = number
    self.address = address
    self.familyIndex = familyIndex
    self.node = node
    self.hub = hub
    hub.add(self)
    if let node, let cluster = servedCluster, node < cluster.nodes.count {
      attachment = (cluster.engine, cluster.nodes[node].generation)
    }
    isLost = nodeState == .stopped
    let injection = hub.injection
    guard !injection.faults.isEmpty else { return }
    if injection.isInOutage(self) || injection.requestLog?.idleConnections.refuses(self) == true {
      injection.requestLog?.refusedCount += 1
      isLost = true
      return
    }
    if injection.requestLog?.programState == .disconnected { isLost = true }
    let fault = injection.fault(for: self) { $0.event == ClientFault.connection }
    switch fault {
    case .delay(let milliseconds)?: delayMilliseconds = milliseconds
    case .error?: connectionFault = fault
    case .some: isLost = true
    case nil: break
    }
  }

  var family: Family { hub.engines.families[familyIndex] }

  /// The workbench's clock.
  package var clock: WorkbenchClock { hub.engines.clock }

  /// The current time on that clock.
  public var nowMilliseconds: Int64 { clock.nowMilliseconds }

  private var servedCluster: ServedCluster? { hub.servedCluster(of: familyIndex)?.cluster }

  /// The state of its node. It stays `stopped` permanently once the node has closed its
  /// connections.
  private var nodeState: ServedCluster.Node.State {
    guard let node else { return .running }
    guard let attachment, let cluster = servedCluster, cluster.engine === attachment.engine,
      cluster.nodes[node].generation == attachment.generation || !cluster.nodes[node].isReachable
    else { return .stopped }
    return cluster.nodes[node].state
  }

  /// Whether its node has stopped or has closed the connection.
  package var hasLostNode: Bool { nodeState == .stopped }

  package var isNodePaused: Bool { nodeState == .paused }

  /// Its session is named `client7`, or `client7@n2` on the port of a node. If the user has a
  /// session of that name, it is `client7'`.
  private func identity(_ suffix: String, at host: EngineHost) -> ClientIdentity {
    let own = ClientIdentity("client\(number)\(suffix)", kind: .driver(number), node: node)
    guard host.existingSession(named: own.name)?.client.kind == .user else { return own }
    return ClientIdentity("client\(number)'\(suffix)", kind: own.kind, node: node)
  }

  /// Notes that more input has arrived from the network.
  package func noteInput() { hasPipelinedInput = false }

  public var isWaiting: Bool { sessions.contains { $0.isWaiting } }

  /// Whether its statement is paused.
  package var isRunning: Bool { sessions.contains { $0.isRunning } }

  /// Whether its statement waits for a busy engine.
  package var isQueued: Bool { sessions.contains { $0.isQueued } }

  var hasAbandonedRequest: Bool { hasLeft && isCanceledByDisconnect() }

  /// Notes that a response is valid only if a host's next log write succeeds.
  func noteReportedChange(at host: EngineHost) {
    guard !reportedChanges.contains(where: { $0.host === host }) else { return }
    reportedChanges.append((host, host.failedFlushCount))
  }

  /// Called before its responses are sent, and after the logs have been written.
  /// - Returns: false if they report a change that may not be on the disk.
  package func confirmReportedChanges() -> Bool {
    defer { reportedChanges.removeAll(keepingCapacity: true) }
    return reportedChanges.allSatisfy { $0.host.failedFlushCount == $0.failedSettleCount }
  }

  /// Continues the statements that this client has unblocked.
  package func runDeferredWork() {
    if let host = sessions.first?.host { _ = hub.runDeferredWork(at: host) }
  }

  /// Whether its responses must wait until a busy engine has written its log.
  package var holdsResponses: Bool { sessions.contains { $0.host.holdsResponses } }

  /// Selects the data copy for subsequent sessions, or the original data if `name` is nil. A copy
  /// is created from the current data on first use, and discarded when its last client leaves.
  public func useCopy(named name: String?) throws(EngineError) {
    if let name, !copyNames.contains(name) {
      guard node == nil else {
        // A copy would have nodes of its own, which no fault and no port could reach.
        throw EngineError(
          "unsupported", .unsupported,
          "the copy '@\(name)' is not available while \(family.name) runs as a cluster; "
            + "for fresh data, repeat the \\topology command")
      }
      try hub.joinCopy(named: name, of: familyIndex)
      copyNames.append(name)
    }
    copyName = name
  }

  /// Returns one of the client's sessions, opening it if necessary. Most protocols use one per
  /// connection.
  public func session(named suffix: String = "") throws(EngineError) -> ClientSession {
    if let open = sessions.first(where: { $0.suffix == suffix && $0.copyName == copyName }) {
      return open
    }
    let host = try hub.host(of: familyIndex, copy: copyName)
    let session = try ClientSession(identity(suffix, at: host), suffix, of: self, at: host)
    sessions.append(session)
    return session
  }

  /// Whether the family's own data, rather than a copy, has a database of exactly this name.
  public func hasDatabase(named name: String) throws(EngineError) -> Bool {
    let host = try hub.host(of: familyIndex, copy: nil)
    let hosted = try hub.engines.hostedSession(for: identity(".lookup", at: host), at: host)
    defer { hub.engines.closeHostedSession(hosted) }
    let words = ["has", "database", name].map { Array($0.utf8) }
    if case .value(.boolean(true))? = try hosted.session.peek(words: words) { return true }
    return false
  }

  public func close(_ session: ClientSession) {
    session.close()
    sessions.removeAll { $0 === session }
  }

  /// Closes the client's sessions and unregisters it after a disconnect.
  public func leave() {
    for session in sessions { session.close() }
    sessions.removeAll()
    heldRequest = nil
    hub.remove(self)
    for name in copyNames { hub.leaveCopy(named: name, of: familyIndex) }
    copyNames = []
    copyName = nil
  }

  /// Rebinds the client's sessions, which an undo may have replaced.
  func refreshSessions() { for session in sessions { session.reattach() } }

  /// Records a statement in the client's statistics.
  /// - Parameter count: the number of statements, of which this was the last.
  func note(_ statement: Span<UInt8>, count: Int = 1) {
    statementCount += count
    if lastError != nil { lastError = nil }
    let size = min(statement.count, Self.statementSizeMax)
    lastStatement.removeAll(keepingCapacity: true)
    statement.extracting(0..<size).withUnsafeBufferPointer { lastStatement.append(contentsOf: $0) }
  }

  func note(text: some Collection<UInt8>) {
    statementCount += 1
    lastError = nil
    lastStatement = Array(text.prefix(Self.statementSizeMax))
  }

  /// The start of the last statement on one line, with a space for each unprintable byte.
  package var lastStatementText: String {
    let bytes = lastStatement.map { (0x20..<0x7F).contains($0) || $0 >= 0x80 ? $0 : 0x20 }
    let words = String(decoding: bytes, as: UTF8.self).split(separator: " ")
      .filter { lastStatement.first != UInt8(ascii: "*") || !"*$".contains($0.first ?? " ") }
    return words.joined(separator: " ")
  }

  /// The start of the last statement, cut off where a secret may begin.
  package var redactedLastStatement: String { redacted.line }

  private var redacted: RedactedText {
    let support = family.support(MonitorSupport.self) ?? MonitorSupport()
    let readable = support.readable(lastStatement, lastError)
    return RedactedText(
      readable.hasSecret ? readable.text : Array(lastStatementText.utf8), isCut: readable.hasSecret
    )
  }

  /// The execution path of the first session's last statement, for `\why`.
  package func why() throws(EngineError) -> Outcome? {
    if let host = sessions.first?.host { try hub.engines.waitUntilFree(host) }
    guard let why = sessions.first?.session.why() else { return nil }
    let hasSecret = redacted.hasSecret || why.figure().texts.contains { RedactedText($0).hasSecret }
    return hasSecret ? .hiddenExplanation : .view(name: "why", why)
  }

  /// The `\fault` action for the statement that was just noted.
  /// - Parameter canWait: false for a step of the protocol, whose handler needs its result at once.
  func takeFault(for words: [String], canWait: Bool) -> ClientFault.Action? {
    connectionFault.take()
      ?? hub.injection.fault(for: self) {
        if case .hold = $0.action, !canWait { return false }
        return $0.event == ClientFault.any || words.contains($0.event)
      }
  }
}
