import CSockets
import EngineAPI
import POSIX
import Synchronization
import TLS

/// Listens on ports and performs socket I/O. The main thread, which owns the engines, normally does
/// its own I/O. A watchdog thread takes over while the main thread runs a long statement or waits
/// at the prompt.
///
///     main:      poll ─► events ─► engines ─► send ─► poll ─► events ─► a long statement …
///     watchdog:  asleep ─────────────────────────────────────────────────── poll ─► wake
///
/// Requests therefore cross threads only when necessary: to detect that a client has disconnected
/// or canceled its statement. The watchdog also requests that a long statement pause.
public final class SocketServer: Sendable {
  /// The port number that events use for the Unix socket.
  public static let localPort = -1
  /// The watchdog takes over when the main thread has not polled for this long.
  private static let takeoverDelayMicroseconds: UInt32 = 10_000
  /// How long a statement may run between two pauses.
  private static let sliceMilliseconds: Int32 = 5
  /// The watchdog's poll timeout while no statement responds to its pause requests.
  private static let idleMilliseconds: Int32 = 20
  private static let readyCountMax = 256

  /// A descriptor that is readable whenever a socket is ready.
  public let descriptor = loupe_new_poller()
  private let table: Mutex<SocketTable>
  private let wake: @Sendable () -> Void
  private let interrupt: InterruptFlag
  private let busyPollPolicy = Mutex(BusyPollPolicy())
  private let pollCount = Atomic<Int>(0)
  private let isMainThreadPolling = Atomic<Bool>(false)
  private let hadRecentEvents = Atomic<Bool>(false)
  private let isWatchdogPolling = Atomic<Bool>(false)
  /// While the server is idle, the watchdog waits for a byte on ``parkingPipe``.
  private let isWatchdogParked = Atomic<Bool>(false)
  private let parkingPipe: [Int32]
  private let isClosed = Atomic<Bool>(false)

  /// - Parameters:
  ///   - tls: the context for clients that start with a TLS handshake; nil if there is no
  ///     certificate.
  ///   - handleEarly: inspects a connection's first bytes, even while the main thread is busy. A
  ///     non-nil result consumes the bytes and is sent immediately; an empty one closes the
  ///     connection. Nil leaves the bytes to the main thread.
  ///   - interrupt: receives the watchdog's pause requests.
  ///   - wake: called by the watchdog when there are events.
  public init(
    tls: TLSContext?, handleEarly: @escaping @Sendable ([UInt8]) -> [UInt8]?,
    interrupt: InterruptFlag, wake: @escaping @Sendable () -> Void
  ) {
    table = Mutex(SocketTable(poller: descriptor, tls: tls, handleEarly: handleEarly))
    (self.interrupt, self.wake) = (interrupt, wake)
    var ends: [Int32] = [-1, -1]
    if pipe(&ends) == 0 { for end in ends { _ = fcntl(end, F_SETFD, FD_CLOEXEC) } }
    parkingPipe = ends
    _ = QuietThread { [self] in runWatchdog() }
  }

  /// Listens on a port.
  /// - Parameter port: 0 selects any free port.
  /// - Returns: the bound port number.
  public func listen(on host: String, port: Int) throws(SocketError) -> Int {
    try table.withLock { (table) throws(SocketError) in try table.listen(on: host, port: port) }
  }

  /// Listens on an additional address, which counts as the port `target` in events and modes.
  public func listen(on host: String, port: Int, aliasOf target: Int) throws(SocketError) {
    try table.withLock { (table) throws(SocketError) in
      try table.listen(on: host, port: port, aliasOf: target)
    }
  }

  /// Listens on a new Unix socket, which only its owner can open.
  public func listen(atPath path: String) throws(SocketError) {
    try table.withLock { (table) throws(SocketError) in try table.listen(atPath: path) }
  }

  /// Changes how a port treats clients. The caller ends the connections of a closed port.
  public func set(_ mode: PortMode, forPort port: Int) throws(SocketError) {
    try table.withLock { (table) throws(SocketError) in try table.set(mode, forPort: port) }
  }

  /// Polls from the main thread: calls `wait` to block on ``descriptor`` unless events are pending,
  /// then reads the ready sockets.
  ///
  /// Between the requests of a burst it blocks in the poller itself, which saves a system call.
  /// That misses wakeups, so the wait is short, and the watchdog must not be taking events.
  public func pollEvents(waitingAtMost milliseconds: () -> Int?, _ wait: (Int?) -> Void) {
    isMainThreadPolling.store(true, ordering: .sequentiallyConsistent)
    pollCount.add(1, ordering: .relaxed)
    let isAlone = !isWatchdogPolling.load(ordering: .sequentiallyConsistent)
    if table.withLock({ $0.events.isEmpty }), !busyPoll() {
      let isInBurst = isAlone && hadRecentEvents.load(ordering: .relaxed)
      if !isInBurst { wait(milliseconds()) }
      serviceReadySockets(waitingMilliseconds: isInBurst ? Int32(min(milliseconds() ?? 50, 50)) : 0)
    }
    pollCount.add(1, ordering: .relaxed)
    isMainThreadPolling.store(false, ordering: .sequentiallyConsistent)
    if isWatchdogParked.exchange(false, ordering: .sequentiallyConsistent) {
      _ = write(parkingPipe[1], " ", 1)
    }
  }

  /// Polls the sockets with a timeout, without putting the watchdog back to sleep.
  /// - Returns: whether there are events.
  public func pollBriefly(waitingMilliseconds: Int32) -> Bool {
    serviceReadySockets(waitingMilliseconds: waitingMilliseconds)
  }

  /// Busy-polls briefly after a request, if that has recently been effective.
  /// - Returns: whether there are events.
  private func busyPoll() -> Bool {
    guard hadRecentEvents.load(ordering: .relaxed), busyPollPolicy.withLock({ $0.shouldPoll() })
    else {
      return false
    }
    let end = Self.nowNanoseconds + BusyPollPolicy.nanosecondsMax
    var isFound = serviceReadySockets(waitingMilliseconds: 0)
    while !isFound, Self.nowNanoseconds < end {
      sched_yield()
      isFound = serviceReadySockets(waitingMilliseconds: 0)
    }
    busyPollPolicy.withLock { $0.record(foundRequest: isFound) }
    return isFound
  }

  private static var nowNanoseconds: UInt64 {
    var time = timespec()
    clock_gettime(CLOCK_MONOTONIC, &time)
    return UInt64(time.tv_sec) * 1_000_000_000 + UInt64(time.tv_nsec)
  }

  /// Removes and returns the pending events, oldest first.
  public func takeEvents() -> [SocketEvent] {
    let events = table.withLock { $0.takeEvents() }
    hadRecentEvents.store(!events.isEmpty, ordering: .relaxed)
    return events
  }

  /// Sends bytes on a connection, buffering any that the kernel does not accept.
  /// - Parameter isLast: close the connection after these bytes.
  /// - Returns: the number of bytes still buffered.
  public func send(_ bytes: [UInt8], to id: Int, isLast: Bool) -> Int {
    table.withLock { table in
      guard let socket = table[id] else { return 0 }
      socket.closesWhenDrained = isLast
      return table.send(bytes, to: socket) ? socket.unsentSizeBytes : 0
    }
  }

  /// Closes a connection immediately.
  public func disconnect(_ id: Int) {
    table.withLock { table in
      if let socket = table[id] { table.disconnect(socket) }
    }
  }

  /// Closes all ports and connections.
  public func close() {
    isClosed.store(true, ordering: .relaxed)
    table.withLock { $0.closeAll() }
  }

  /// - Returns: whether there are events.
  @discardableResult
  private func serviceReadySockets(waitingMilliseconds: Int32) -> Bool {
    withUnsafeTemporaryAllocation(of: Int32.self, capacity: Self.readyCountMax) { ready in
      let count = loupe_poll(descriptor, ready.baseAddress, Int32(ready.count), waitingMilliseconds)
      return table.withLock { table in
        for index in 0..<max(0, Int(count)) { table.handleReadiness(of: ready[index]) }
        return !table.events.isEmpty
      }
    }
  }

  // The watchdog thread.

  private func runWatchdog() {
    while !isClosed.load(ordering: .relaxed) {
      let count = pollCount.load(ordering: .relaxed)
      usleep(Self.takeoverDelayMicroseconds)
      guard pollCount.load(ordering: .relaxed) == count else { continue }
      isWatchdogParked.store(true, ordering: .sequentiallyConsistent)
      if !hadRecentEvents.load(ordering: .relaxed),
        isMainThreadPolling.load(ordering: .sequentiallyConsistent)
      {
        var bytes: UInt64 = 0
        _ = read(parkingPipe[0], &bytes, 8)
      }
      isWatchdogParked.store(false, ordering: .relaxed)
      isWatchdogPolling.store(true, ordering: .sequentiallyConsistent)
      defer { isWatchdogPolling.store(false, ordering: .sequentiallyConsistent) }
      while pollCount.load(ordering: .relaxed) == count,
        !isMainThreadPolling.load(ordering: .sequentiallyConsistent),
        !isClosed.load(ordering: .relaxed)
      {
        let isIdle = interrupt.isPauseRequested
        interrupt.isPauseRequested = true
        let milliseconds = isIdle ? Self.idleMilliseconds : Self.sliceMilliseconds
        guard serviceReadySockets(waitingMilliseconds: milliseconds) else { continue }
        wake()
        // Without this delay, a stream of requests would leave a statement no time between pauses.
        usleep(1_000)
      }
    }
  }
}
