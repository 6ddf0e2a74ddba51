import EngineAPI
import EngineHost
import RemoteClient
import Server
import Testing
import Topologies
import Workbench

/// A server harness with simulated clients instead of sockets, and a manual clock.
package final class Harness {
  package let workbench: Workbench
  package let connections: ConnectionManager
  package let services: [Service]
  private var received: [Int: [UInt8]] = [:]
  private var lastID = 0
  /// Clients whose connection the server has closed.
  package private(set) var closedClients: Set<Int> = []

  package init(_ families: [Family]) {
    services = families.compactMap { $0.support(WireProtocol.self)?.service }
    workbench = Workbench(
      families: families, disks: .memory, clock: WorkbenchClock(virtual: VirtualClock()),
      interrupt: InterruptFlag())
    connections = ConnectionManager(workbench)
  }

  /// Shards the first family.
  package func shard(_ options: String...) throws {
    try workbench.replicate(0, on: Topology(parsing: ["sharded"] + options))
  }

  /// Opens a client connection to `family` with the given ID.
  package func open(_ id: Int, _ family: String) {
    guard let service = services.first(where: { $0.family == family }) else {
      Issue.record("the harness has no family '\(family)'")
      return
    }
    lastID = max(lastID, id)
    connections.open(
      id, service, address: "127.0.0.1:\(50_000 + id)", serverAddress: "127.0.0.1:\(service.port)")
  }

  /// Opens a new client connection and returns its ID.
  /// - Parameter family: nil for the first one.
  package func connect(_ family: String? = nil) -> Int {
    open(lastID + 1, family ?? workbench.familyNames[0])
    return lastID
  }

  /// Sends bytes to the server and returns what the client receives.
  package func send(_ bytes: [UInt8], from id: Int) -> [UInt8] {
    connections.receive(bytes, from: id)
    return take(id)
  }

  package func send(_ text: String, from id: Int) -> String {
    String(decoding: send(Array(text.utf8), from: id), as: UTF8.self)
  }

  /// Like ``send(_:from:)``, for a client that stops reading after the first delivery.
  package func sendOnce(_ bytes: [UInt8], from id: Int) -> [UInt8] {
    connections.receive(bytes, from: id)
    return connections.takeDeliveries().filter { $0.id == id }.flatMap(\.bytes)
  }

  /// Returns the bytes that a client has received since the last call.
  package func take(_ id: Int) -> [UInt8] {
    connections.note(unsentSizeBytes: 0, of: id)
    repeat {
      for delivery in connections.takeDeliveries() {
        received[delivery.id, default: []] += delivery.bytes
        if delivery.isLast { closedClients.insert(delivery.id) }
        connections.note(unsentSizeBytes: 0, of: delivery.id)
      }
    } while connections.isBusy
    return received.removeValue(forKey: id) ?? []
  }

  /// Sends randomly corrupted copies of a driver's messages on a new connection, until the server
  /// closes it.
  /// - Returns: how many messages were sent.
  package func sendMangled(_ messages: [[UInt8]], _ random: inout SeededRandom) -> Int {
    let id = connect()
    defer { disconnect(id) }
    // Often leave the first messages intact, so that later ones are reached.
    let wholeCount = random.below(2) == 0 ? 0 : random.below(messages.count)
    for (index, message) in messages.enumerated() {
      guard !closedClients.contains(id) else { return index }
      _ = send(index < wholeCount ? message : message.mangled(&random), from: id)
    }
    return messages.count
  }

  package func disconnect(_ id: Int) { connections.close(id) }

  package func wait(milliseconds: Int64) { workbench.clock.advance(byMilliseconds: milliseconds) }

  /// Handles the first bytes of a new connection as the socket thread would, such as a cancel
  /// request.
  package func handleEarly(at bytes: [UInt8]) -> [UInt8]? {
    connections.cancellations.handleEarly(at: bytes, for: services)
  }
}

extension [UInt8] {
  /// Returns a copy with up to three bytes changed, removed or duplicated.
  func mangled(_ random: inout SeededRandom) -> [UInt8] {
    var bytes = self
    for _ in 0..<random.below(4) where !bytes.isEmpty {
      let index = random.below(bytes.count)
      switch random.below(8) {
      case 0: bytes.remove(at: index)
      case 1: bytes.insert(bytes[index], at: index)
      case 2: bytes[index] = [0, 0x7F, 0x80, 0xFF][random.below(4)]
      default: bytes[index] = UInt8(truncatingIfNeeded: random.next())
      }
    }
    return bytes
  }
}
