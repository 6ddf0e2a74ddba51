import EngineAPI
import EngineHost
import Workbench

/// A client with the bytes that came from it and those that it is to get.
///
///     socket ─► input ─► dialogue ─► client's sessions
///     socket ◄─ output ◄─┘
public final class Connection {
  /// What a client may leave unread before it is given up.
  public static let outputSizeMax = 256 << 20
  /// Above this a dialogue that can wait does so.
  public static let outputPauseSize = 1 << 20

  public let client: Client
  public let protocolName: String
  /// Where the client has found the server, as `127.0.0.1:27017`.
  public let serverAddress: String
  /// What connections of one protocol tell each other.
  package let notes: SharedNotes
  package let cancellations: Cancellations
  /// Of its socket.
  var id = 0
  /// Tells the reception that it has something to do or to send.
  var markReady: (Connection) -> Void = { _ in }
  /// The reception knows that already.
  var isStirred = false
  private var dialogue: (any ProtocolHandler)?
  private var input: [UInt8] = []
  private var start = 0
  private var isReceiving = false
  /// What the client is to get.
  public var output: [UInt8] = []
  /// Nothing more is taken from it, and when it has its output the socket is closed.
  public private(set) var isEnding = false
  /// Until then the client gets nothing, by the stopwatch; nil for no delay.
  private var heldUntilNanoseconds: UInt64?
  /// Set when a wait is over, so that ``receive(_:)`` is to be called again.
  var isReady = false
  /// What has been sent and lies in the system still.
  private var unsentSizeBytes = 0
  /// The dialogue waits for the client to read.
  private var isPaused = false

  /// - Parameter serverAddress: the client's own one is in `client`.
  init(
    _ client: Client, _ service: Service, _ cancellations: Cancellations,
    serverAddress: String = "", notes: SharedNotes = SharedNotes()
  ) {
    self.client = client
    self.cancellations = cancellations
    (self.serverAddress, self.notes) = (serverAddress, notes)
    protocolName = service.protocolName
    dialogue = service.makeHandler(self)
    client.resume = { [unowned self] in
      isReady = true
      markReady(self)
    }
    client.takePush = { [unowned self] push, session in
      dialogue?.take(push, for: session)
      markReady(self)
    }
  }

  /// The client is to get bytes, or the end.
  var hasOutput: Bool { !output.isEmpty || isEnding }

  /// Whether the client keeps up with what it is sent. Who is told that it does not gets another
  /// chance when it has.
  package func hasRoom() -> Bool {
    if output.count + unsentSizeBytes > Self.outputPauseSize { isPaused = true }
    return !isPaused
  }

  /// - Returns: whether it can go on by that.
  func note(unsentSizeBytes: Int) -> Bool {
    self.unsentSizeBytes = unsentSizeBytes
    guard isPaused, output.count + unsentSizeBytes <= Self.outputPauseSize else { return false }
    (isPaused, isReady) = (false, true)
    return true
  }

  /// Takes bytes that came, and does what is whole of them.
  func receive(_ bytes: [UInt8]) {
    if start == input.count {
      input = bytes
    } else {
      input.removeFirst(start)
      input += bytes
    }
    start = 0
    proceed()
  }

  /// Does what is there as far as nothing waits.
  func proceed() {
    guard !isReceiving, let dialogue else { return }
    isReceiving = true
    defer { isReceiving = false }
    isReady = false
    // It was given away with the last delivery, and would grow by doubling from a few bytes.
    if output.capacity == 0, start < input.count { output.reserveCapacity(480) }
    while !isEnding, dialogue.isConcurrent || !client.isWaiting {
      let isFree = dialogue.resume()
      if client.isLost { end() }
      guard isFree, !isEnding, start < input.count else { break }
      let all = input
      let used = dialogue.receive(all.span.extracting(start..<all.count))
      guard used > 0 else { break }
      start += used
      if client.isLost { end() }
    }
    if client.isLost { end() }
  }

  /// Lets the dialogue see whether what it holds back can go now.
  func pollPending() {
    guard client.wakeMilliseconds != nil, !isEnding else { return }
    dialogue?.pollPending()
    if client.wakeMilliseconds == nil { isReady = true }
  }

  private var now: UInt64 { client.workbench.clock.stopwatch.monotonicNanoseconds }

  /// How long its output is still held back, or its dialogue has nothing to look at; nil for ever.
  var millisecondsToDeadline: Int? {
    if let end = heldUntilNanoseconds {
      let now = now
      return end <= now ? 0 : Int((end - now + 999_999) / 1_000_000)
    }
    guard let wake = client.wakeMilliseconds, !client.workbench.clock.isVirtual else { return nil }
    return max(0, Int(wake - client.nowMilliseconds))
  }

  /// Whether `\fault` holds back what the client is to get.
  func isHeld() -> Bool {
    if let milliseconds = client.delayMilliseconds {
      heldUntilNanoseconds = now + UInt64(milliseconds) * 1_000_000
      client.delayMilliseconds = nil
    }
    guard let heldUntilNanoseconds else { return false }
    if now >= heldUntilNanoseconds { self.heldUntilNanoseconds = nil }
    return now < heldUntilNanoseconds
  }

  func interrupt() { dialogue?.interrupt() }

  /// Closes the connection when the output has been sent.
  public func end() { isEnding = true }

  /// The socket is gone, or is to go.
  func leave() {
    isEnding = true
    client.leave()
    dialogue = nil
  }
}
