import CSockets
import EngineAPI
#if canImport(Glibc)
  import Glibc
#else
  import Darwin
#endif
import Synchronization
import TLS

/// Listens on ports. The thread that owns the engines reads and writes for itself; another one
/// reads in its place while it runs a long statement, or waits at the prompt.
///
///     owner:   look ─► events ─► engines ─► send ─► look ─► events ─► a long statement …
///     deputy:  asleep ─────────────────────────────────────────────────── look ─► wake
///
/// So a request is handed from thread to thread only where that is needed: to hear that a client
/// has gone, or asks for the end of its statement. The deputy also asks a long statement to pause.
public final class SocketServer: Sendable {
  /// Stands for the Unix socket where an event names a port.
  public static let localPort = -1
  /// The deputy takes over when the owner has not looked for so long.
  private static let absenceMicroseconds: UInt32 = 10_000
  /// How long a statement may run between two pauses.
  private static let sliceMilliseconds: Int32 = 5
  /// The deputy waits this long while no statement takes its requests.
  private static let idleMilliseconds: Int32 = 20
  private static let readyCountMax = 256

  /// Is readable while something can be done.
  public let descriptor = loupe_new_poller()
  private let table: Mutex<SocketTable>
  private let wake: @Sendable () -> Void
  private let interrupt: InterruptFlag
  private let lingering = Mutex(Lingering())
  private let lookCount = Atomic<Int>(0)
  private let isAwaited = Atomic<Bool>(false)
  private let wasAsked = Atomic<Bool>(false)
  private let isClosed = Atomic<Bool>(false)

  /// - Parameters:
  ///   - tls: for clients that begin with its handshake; nil if there is no certificate.
  ///   - glance: looks at the first bytes of a connection while the owner may be busy. What it
  ///     gives is sent at once, and the bytes are done with; if that is nothing, the connection
  ///     ends. Nil leaves them to the owner.
  ///   - interrupt: receives the requests to pause.
  ///   - wake: is called by the deputy when there are events.
  public init(
    tls: TLSContext?, handleEarly: @escaping @Sendable ([UInt8]) -> [UInt8]?,
    interrupt: InterruptFlag, wake: @escaping @Sendable () -> Void
  ) {
    table = Mutex(SocketTable(poller: descriptor, tls: tls, handleEarly: handleEarly))
    (self.interrupt, self.wake) = (interrupt, wake)
    _ = QuietThread { [self] in deputize() }
  }

  /// Listens on a port.
  /// - Parameter port: 0 for one that is free.
  /// - Returns: the port.
  public func listen(on host: String, port: Int) throws(SocketRefusal) -> Int {
    try table.withLock { (table) throws(SocketRefusal) in try table.listen(on: host, port: port) }
  }

  /// Listens on a further address, which counts as the port `target` in events and modes.
  public func listen(on host: String, port: Int, aliasOf target: Int) throws(SocketRefusal) {
    try table.withLock { (table) throws(SocketRefusal) in
      try table.listen(on: host, port: port, aliasOf: target)
    }
  }

  /// Listens on a new Unix socket, which only its owner can open.
  public func listen(atPath path: String) throws(SocketRefusal) {
    try table.withLock { (table) throws(SocketRefusal) in try table.listen(atPath: path) }
  }

  /// Changes how a port treats clients. The caller ends the connections of a closed port.
  public func set(_ mode: PortMode, forPort port: Int) throws(SocketRefusal) {
    try table.withLock { (table) throws(SocketRefusal) in try table.set(mode, forPort: port) }
  }

  /// The owner waits for ``descriptor``, and then reads what has come.
  public func look(after wait: () -> Void) {
    isAwaited.store(true, ordering: .relaxed)
    lookCount.add(1, ordering: .relaxed)
    if table.withLock({ $0.events.isEmpty }), !linger() {
      wait()
      attend(waitingMilliseconds: 0)
    }
    lookCount.add(1, ordering: .relaxed)
    isAwaited.store(false, ordering: .relaxed)
  }

  /// Reads what comes within a time, while the deputy stays on duty.
  /// - Returns: whether there are events.
  public func glance(waitingMilliseconds: Int32) -> Bool {
    attend(waitingMilliseconds: waitingMilliseconds)
  }

  /// Polls for a moment after a request, if that has paid recently.
  /// - Returns: whether there are events.
  private func linger() -> Bool {
    guard wasAsked.load(ordering: .relaxed), lingering.withLock({ $0.isWorthTrying() }) else {
      return false
    }
    let end = Self.nowNanoseconds + Lingering.nanosecondsMax
    var isFound = attend(waitingMilliseconds: 0)
    while !isFound, Self.nowNanoseconds < end {
      sched_yield()
      isFound = attend(waitingMilliseconds: 0)
    }
    lingering.withLock { $0.note(foundRequest: isFound) }
    return isFound
  }

  private static var nowNanoseconds: UInt64 {
    var time = timespec()
    clock_gettime(CLOCK_MONOTONIC, &time)
    return UInt64(time.tv_sec) * 1_000_000_000 + UInt64(time.tv_nsec)
  }

  /// What came since it was asked last, in order.
  public func takeEvents() -> [SocketEvent] {
    let events = table.withLock { $0.takeEvents() }
    wasAsked.store(!events.isEmpty, ordering: .relaxed)
    return events
  }

  /// - Parameter isLast: the connection is closed behind the bytes.
  /// - Returns: how much waits to be sent.
  public func send(_ bytes: [UInt8], to id: Int, isLast: Bool) -> Int {
    table.withLock { table in
      guard let socket = table[id] else { return 0 }
      socket.isEnding = isLast
      return table.send(bytes, to: socket) ? socket.unsentSizeBytes : 0
    }
  }

  /// Ends a connection at once.
  public func end(_ id: Int) {
    table.withLock { table in
      if let socket = table[id] { table.end(socket) }
    }
  }

  /// Closes all ports and connections.
  public func close() {
    isClosed.store(true, ordering: .relaxed)
    table.withLock { $0.closeAll() }
  }

  /// - Returns: whether there are events.
  @discardableResult
  private func attend(waitingMilliseconds: Int32) -> Bool {
    withUnsafeTemporaryAllocation(of: Int32.self, capacity: Self.readyCountMax) { ready in
      let count = loupe_poll(descriptor, ready.baseAddress, Int32(ready.count), waitingMilliseconds)
      return table.withLock { table in
        for index in 0..<max(0, Int(count)) { table.attend(to: ready[index]) }
        return !table.events.isEmpty
      }
    }
  }

  // The deputy.

  private func deputize() {
    while !isClosed.load(ordering: .relaxed) {
      let count = lookCount.load(ordering: .relaxed)
      usleep(Self.absenceMicroseconds)
      while lookCount.load(ordering: .relaxed) == count, !isAwaited.load(ordering: .relaxed),
        !isClosed.load(ordering: .relaxed)
      {
        let isIdle = interrupt.isPauseRequested
        interrupt.isPauseRequested = true
        let milliseconds = isIdle ? Self.idleMilliseconds : Self.sliceMilliseconds
        guard attend(waitingMilliseconds: milliseconds) else { continue }
        wake()
        // Otherwise a stream of requests would leave a statement no time between two pauses.
        usleep(1_000)
      }
    }
  }
}
