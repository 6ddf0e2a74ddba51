import EngineAPI
import EngineHost
import Workbench

/// A client connection with its input and output buffers.
///
///     socket ─► input ─► handler ─► client's sessions
///     socket ◄─ output ◄─┘
public final class Connection {
  /// The limit on unread output, beyond which a client is disconnected.
  public static let outputSizeMax = 256 << 20
  /// Above this amount of pending output, a handler that supports backpressure pauses.
  public static let outputPauseSize = 1 << 20

  public let client: Client
  public let protocolName: String
  /// The address that discovery reports, such as `127.0.0.1:27017`: the advertised one, or else
  /// ``socketAddress``.
  public let serverAddress: String
  /// The address at which the connection arrived.
  public let socketAddress: String
  /// State shared by the connections of one protocol.
  package let notes: SharedNotes
  package let cancellations: Cancellations
  /// The ID of the connection's socket.
  var id = 0
  /// Notifies the connection manager that this connection has work or output.
  var markReady: (Connection) -> Void = { _ in }
  /// Whether the connection is already in the manager's active list.
  var hasActivity = false
  private var handler: (any ProtocolHandler)?
  private var input: [UInt8] = []
  private var start = 0
  /// Called when its sessions are about to be closed.
  var willClose: (Connection) -> Void = { _ in }
  /// Whether its handler is in a call. Another fiber sees this only while that call is suspended.
  private(set) var isInCall = false
  /// The bytes to send to the client.
  public var output: [UInt8] = []
  /// Whether the connection is closing: it accepts no more input, and closes once its output is
  /// sent.
  public private(set) var isClosing = false
  /// The monotonic time until which output is held back; nil for no delay.
  private var heldUntilNanoseconds: UInt64?
  /// Set when a wait ends, so that ``receive(_:)`` must be called again.
  var isReady = false
  /// The number of bytes that are still in the operating system's send buffer.
  private var unsentSizeBytes = 0
  /// Whether the handler is paused until the client reads its pending output.
  private var isPaused = false
  /// Its node is paused, so no input is processed and no output is sent.
  var isFrozen = false

  init(
    _ client: Client, _ service: Service, _ cancellations: Cancellations,
    serverAddress: String = "", advertisedAddress: String? = nil, notes: SharedNotes = SharedNotes()
  ) {
    self.client = client
    self.cancellations = cancellations
    self.serverAddress = advertisedAddress ?? serverAddress
    socketAddress = serverAddress
    self.notes = notes
    protocolName = service.protocolName
    handler = service.makeHandler(self)
    client.resume = { [unowned self] in
      isReady = true
      markReady(self)
    }
    client.isCanceledByDisconnect = { [unowned self] in handler?.disconnectRule == .cancel }
    client.takePush = { [unowned self] push, session in
      handler?.take(push, for: session)
      markReady(self)
    }
  }

  /// Whether there are bytes to send, or the connection must be closed.
  var hasOutput: Bool { !isInCall && (!output.isEmpty || isClosing) }

  /// Whether the client keeps up with its output. After a false result, the caller is resumed once
  /// there is room.
  package func hasRoom() -> Bool {
    if output.count + unsentSizeBytes > Self.outputPauseSize { isPaused = true }
    return !isPaused
  }

  /// Updates the size of the unsent output.
  /// - Returns: whether this lets a paused handler resume.
  func note(unsentSizeBytes: Int) -> Bool {
    self.unsentSizeBytes = unsentSizeBytes
    guard isPaused, output.count + unsentSizeBytes <= Self.outputPauseSize else { return false }
    isPaused = false
    isReady = true
    return true
  }

  /// Buffers received bytes and processes the complete messages.
  func receive(_ bytes: [UInt8]) {
    if start == input.count {
      input = bytes
    } else {
      input.removeFirst(start)
      input += bytes
    }
    client.noteInput()
    start = 0
    isReady = true
    proceed()
  }

  /// Processes buffered input until a request has to wait.
  func proceed() {
    guard !isFrozen else { return }
    call { proceed($0) }
  }

  /// Calls the handler, unless it is in a call already.
  private func call(_ work: (any ProtocolHandler) -> Void) {
    guard !isInCall, let handler else { return }
    isInCall = true
    work(handler)
    isInCall = false
    client.isCancelRequested = false
    // Other fibers may have removed it from the active list or seen its socket close in the
    // meantime.
    if !hasActivity { markReady(self) }
    if client.hasLeft { leave() }
  }

  private func proceed(_ handler: any ProtocolHandler) {
    isReady = false
    // The last delivery took the buffer, so reserve capacity to avoid repeated doubling.
    if output.capacity == 0, start < input.count { output.reserveCapacity(480) }
    if client.isLost, client.hasLostNode { end() }
    while !isClosing, client.heldRequest == nil, handler.isConcurrent || !client.isWaiting {
      let isFree = handler.resume()
      if client.isLost { end() }
      guard isFree, !isClosing, start < input.count else { break }
      let all = input
      let result = handler.receive(all.span.extracting(start..<all.count))
      guard case .consumed(let count) = result, count > 0 else { break }
      start += count
      if client.isLost { end() }
    }
    if client.isLost { end() }
    if client.losesResponse, isClosing || !client.isWaiting { withholdOutput() }
  }

  /// Lets the protocol handler check whether a delayed response can be sent now.
  func pollPending() {
    if let held = client.heldRequest, held.dueMilliseconds <= client.nowMilliseconds, !isFrozen,
      !isInCall
    {
      client.heldRequest = nil
      if !isClosing { call { _ in held.run() } }
    }
    guard client.wakeMilliseconds != nil, !isClosing, !isFrozen, !isInCall else { return }
    call { $0.pollPending() }
    if client.wakeMilliseconds == nil { isReady = true }
  }

  private var now: UInt64 { client.clock.stopwatch.monotonicNanoseconds }

  /// The time until held output is released or the handler must be woken; nil if there is no
  /// deadline.
  var millisecondsToDeadline: Int? {
    guard !isFrozen, !isInCall else { return nil }
    if let end = heldUntilNanoseconds {
      let now = now
      return end <= now ? 0 : Int((end - now + 999_999) / 1_000_000)
    }
    guard let wake = client.heldRequest?.dueMilliseconds ?? client.wakeMilliseconds,
      !client.clock.isVirtual
    else { return nil }
    return max(0, Int(wake - client.nowMilliseconds))
  }

  /// Whether a paused node, a paused statement or `\fault` is delaying the client's output.
  func isHeld() -> Bool {
    guard !isFrozen, !client.isResponseHeld else { return true }
    if client.losesResponse, !isInCall { output = [] }
    if client.hub.engines.hasPausedStatements, client.holdsResponses { return true }
    if let milliseconds = client.delayMilliseconds {
      heldUntilNanoseconds = now + UInt64(milliseconds) * 1_000_000
      client.delayMilliseconds = nil
    }
    guard let heldUntilNanoseconds else { return false }
    if now >= heldUntilNanoseconds { self.heldUntilNanoseconds = nil }
    return now < heldUntilNanoseconds
  }

  func interrupt() {
    if isInCall { client.isCancelRequested = true } else { call { $0.interrupt() } }
  }

  /// Closes the connection when the output has been sent.
  public func end() { isClosing = true }

  /// Closes the connection because its node is gone. Output that was still held back is lost.
  func drop() {
    if isHeld() { output = [] }
    isClosing = true
    isFrozen = false
    heldUntilNanoseconds = nil
    client.isResponseHeld = false
  }

  /// Discards the output and closes the connection, after a failed log write or for `\fault`.
  func withholdOutput() {
    output = []
    isClosing = true
  }

  /// Called when the socket has closed or is about to. The sessions stay open until the request in
  /// progress has ended, if its ``DisconnectRule`` says so.
  func leave() {
    client.hasLeft = true
    guard !isInCall else { return }
    let hasWork = (client.isWaiting || isReady && !isFrozen) && !isClosing && !client.isLost
    // Without work, the rule may refer to an engine that a rewind has replaced.
    if hasWork, client.heldRequest != nil || handler?.disconnectRule == .finish { return }
    isClosing = true
    isInCall = true
    willClose(self)
    client.leave()
    handler = nil
  }
}
