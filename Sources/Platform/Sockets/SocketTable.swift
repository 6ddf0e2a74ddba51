import CSockets
import EngineAPI
import POSIX
import TLS

/// An event on a connection.
public enum SocketEvent: Sendable {
  /// - Parameters:
  ///   - port: the listening port, or ``SocketServer/localPort``.
  ///   - address: the client's address, such as `127.0.0.1:51734`.
  ///   - serverAddress: the local address that the client connected to.
  case opened(Int, port: Int, address: String, serverAddress: String)
  case received(Int, [UInt8])
  /// Some of the buffered output has been sent.
  case drained(Int, unsentSizeBytes: Int)
  case closed(Int)
}

/// How a port treats its clients.
public enum PortMode: Sendable {
  case open
  /// Connections are accepted, but nothing is read from them.
  case paused
  /// Connections are refused. The port stays reserved.
  case closed
}

/// All listeners and connections, and their pending events. Only one thread may use it at a time.
struct SocketTable {
  private struct Binding {
    let host: String
    let port: Int
    /// Listens, or reserves the address while the port is closed; negative if that failed.
    var descriptor: Int32
  }

  private static let readSizeBytes = 256 << 10

  let poller: Int32
  private let tls: TLSContext?
  private let handleEarly: @Sendable ([UInt8]) -> [UInt8]?
  /// Ports by their listening descriptors.
  private var listeners: [Int32: Int] = [:]
  /// The addresses of each port: its own, then its aliases.
  private var bindings: [Int: [Binding]] = [:]
  /// The ports that are not open.
  private var modes: [Int: PortMode] = [:]
  /// The connections, indexed by file descriptor.
  private var sockets: [Socket?] = []
  private var openedCount = 0
  private var buffer = [UInt8](unsafeUninitializedCapacity: readSizeBytes) { $1 = readSizeBytes }
  /// A reserved descriptor, closed briefly when descriptors run out so that a client can be
  /// accepted and rejected.
  private var spare = open("/dev/null", O_RDONLY | O_CLOEXEC)
  private(set) var events: [SocketEvent] = []

  init(poller: Int32, tls: TLSContext?, handleEarly: @escaping @Sendable ([UInt8]) -> [UInt8]?) {
    (self.poller, self.tls, self.handleEarly) = (poller, tls, handleEarly)
  }

  /// Looks up a connection. An ID has a connection counter in its high half and the descriptor in
  /// its low half.
  subscript(id: Int) -> Socket? {
    let index = id & 0xFFFF_FFFF
    return index < sockets.count && sockets[index]?.id == id ? sockets[index] : nil
  }

  mutating func listen(on host: String, port: Int) throws(SocketError) -> Int {
    let descriptor = loupe_listen(host, Int32(port))
    guard descriptor >= 0 else { throw SocketError() }
    let port = Socket.address(of: descriptor, isLocal: true).port
    bindings[port] = [Binding(host: host, port: port, descriptor: descriptor)]
    addListener(descriptor, port: port)
    return port
  }

  mutating func listen(on host: String, port: Int, aliasOf target: Int) throws(SocketError) {
    let isClosed = modes[target] == .closed
    let descriptor = isClosed ? loupe_reserve(host, Int32(port)) : loupe_listen(host, Int32(port))
    guard descriptor >= 0 else { throw SocketError() }
    bindings[target]?.append(Binding(host: host, port: port, descriptor: descriptor))
    if !isClosed { addListener(descriptor, port: target) }
  }

  mutating func listen(atPath path: String) throws(SocketError) {
    let descriptor = loupe_listen_local(path)
    guard descriptor >= 0 else { throw SocketError() }
    addListener(descriptor, port: SocketServer.localPort)
  }

  private mutating func addListener(_ descriptor: Int32, port: Int) {
    listeners[descriptor] = port
    loupe_poll_for(poller, descriptor, true, false)
  }

  mutating func set(_ mode: PortMode, forPort port: Int) throws(SocketError) {
    let old = modes[port] ?? .open
    guard mode != old, let all = bindings[port] else { return }
    for (index, binding) in all.enumerated() {
      if old == .closed, listeners[binding.descriptor] == nil {
        let descriptor = reopen(binding)
        bindings[port]?[index].descriptor = descriptor
        guard descriptor >= 0 else { throw SocketError() }
        addListener(descriptor, port: port)
      } else if mode == .closed {
        listeners[binding.descriptor] = nil
        loupe_poll_for(poller, binding.descriptor, false, false)
        close(binding.descriptor)
        bindings[port]?[index].descriptor = loupe_reserve(binding.host, Int32(binding.port))
      }
    }
    modes[port] = mode == .open ? nil : mode
    for case let socket? in sockets where socket.port == port { socket.isPaused = mode == .paused }
  }

  private func reopen(_ binding: Binding) -> Int32 {
    if loupe_listen_reserved(binding.descriptor) == 0 { return binding.descriptor }
    close(binding.descriptor)
    return loupe_listen(binding.host, Int32(binding.port))
  }

  /// Accepts, writes or reads on a descriptor that polled as ready. Stale readiness is harmless.
  mutating func handleReadiness(of descriptor: Int32) {
    guard descriptor < sockets.count, let socket = sockets[Int(descriptor)] else {
      if let port = listeners[descriptor] { accept(at: descriptor, port: port) }
      return
    }
    if socket.unsentSizeBytes > 0 {
      guard send([], to: socket) else { return }
      events.append(.drained(socket.id, unsentSizeBytes: socket.unsentSizeBytes))
    }
    if socket.isReading { read(socket) }
  }

  private mutating func accept(at listener: Int32, port: Int) {
    while case let descriptor = loupe_accept(listener), descriptor >= 0 {
      openedCount += 1
      let id = openedCount << 32 | Int(descriptor)
      while sockets.count <= descriptor { sockets.append(nil) }
      let socket = Socket(id: id, descriptor: descriptor, port: port, poller: poller)
      socket.isPaused = modes[port] == .paused
      // Neither TLS nor an early response applies to the Unix socket.
      socket.isNew = port != SocketServer.localPort
      sockets[Int(descriptor)] = socket
      events.append(
        .opened(
          id, port: port, address: Socket.address(of: descriptor, isLocal: false).text,
          serverAddress: Socket.address(of: descriptor, isLocal: true).text))
    }
    guard errno == EMFILE || errno == ENFILE else { return }
    close(spare)
    close(loupe_accept(listener))
    spare = open("/dev/null", O_RDONLY | O_CLOEXEC)
  }

  private mutating func read(_ socket: Socket) {
    let count = recv(socket.descriptor, &buffer, Self.readSizeBytes, 0)
    guard count > 0 else {
      if count == 0 || errno != EAGAIN && errno != EINTR { disconnect(socket) }
      return
    }
    var bytes = buffer.withUnsafeBufferPointer { Array($0[..<count]) }
    do throws(EngineError) {
      if socket.isNew, socket.tls == nil, let tls, TLSSession.isHello(bytes) {
        socket.tls = try TLSSession(tls)
      }
      if let session = socket.tls {
        bytes = try session.decrypt(bytes)
        // Send any output that the TLS handshake produced.
        guard send([], to: socket), !bytes.isEmpty else { return }
      }
    } catch { return disconnect(socket) }
    if socket.isNew, let reply = handleEarly(bytes) {
      if reply.isEmpty { disconnect(socket) } else { send(reply, to: socket) }
      return
    }
    socket.isNew = false
    socket.unconsumedCount += bytes.count
    events.append(.received(socket.id, bytes))
  }

  /// - Returns: whether the connection is still open.
  @discardableResult
  mutating func send(_ bytes: [UInt8], to socket: Socket) -> Bool {
    if socket.send(bytes), !socket.closesWhenDrained || socket.unsentSizeBytes > 0 { return true }
    disconnect(socket)
    return false
  }

  mutating func disconnect(_ socket: Socket) {
    sockets[Int(socket.descriptor)] = nil
    events.append(.closed(socket.id))
  }

  mutating func takeEvents() -> [SocketEvent] {
    for case .received(let id, _) in events { self[id]?.unconsumedCount = 0 }
    defer { events = [] }
    return events
  }

  mutating func closeAll() {
    for descriptor in listeners.keys { close(descriptor) }
    for binding in bindings.values.joined() where listeners[binding.descriptor] == nil {
      close(binding.descriptor)
    }
    (listeners, bindings, sockets) = ([:], [:], [])
  }
}
