import EngineAPI
import EngineHost
import RemoteClient
import Server
import Testing
import Topologies
import Workbench

/// Clients without sockets: what they send goes in, what they are to get comes out, and time stands
/// still until it is moved.
package final class Harness {
  package let workbench: Workbench
  package let reception: ConnectionManager
  package let services: [Service]
  private var received: [Int: [UInt8]] = [:]
  private var lastID = 0
  /// Clients whose connection the server has closed.
  package private(set) var ended: Set<Int> = []

  package init(_ families: [Family]) {
    services = families.compactMap { $0.support(WireProtocol.self)?.service }
    workbench = Workbench(
      families: families, disks: .memory, clock: WorkbenchClock(virtual: VirtualClock()),
      interrupt: InterruptFlag())
    reception = ConnectionManager(workbench)
  }

  /// Puts the first family on shards.
  package func shard(_ options: String...) throws {
    try workbench.replicate(0, on: Topology(parsing: ["sharded"] + options))
  }

  /// A client of a family comes.
  package func open(_ id: Int, _ family: String) {
    guard let service = services.first(where: { $0.family == family }) else {
      Issue.record("the harness has no family '\(family)'")
      return
    }
    lastID = max(lastID, id)
    reception.open(
      id, service, address: "127.0.0.1:\(50_000 + id)", serverAddress: "127.0.0.1:\(service.port)")
  }

  /// One more client comes.
  /// - Parameter family: nil for the first one.
  package func connect(_ family: String? = nil) -> Int {
    open(lastID + 1, family ?? workbench.familyNames[0])
    return lastID
  }

  /// Gives bytes to the dialogue, and takes what the client gets by that.
  package func send(_ bytes: [UInt8], from id: Int) -> [UInt8] {
    reception.receive(bytes, from: id)
    return take(id)
  }

  package func send(_ text: String, from id: Int) -> String {
    String(decoding: send(Array(text.utf8), from: id), as: UTF8.self)
  }

  /// As ``send(_:from:)`` for a client that reads nothing more.
  package func sendOnce(_ bytes: [UInt8], from id: Int) -> [UInt8] {
    reception.receive(bytes, from: id)
    return reception.takeDeliveries().filter { $0.id == id }.flatMap(\.bytes)
  }

  /// What a client has got since it was asked last.
  package func take(_ id: Int) -> [UInt8] {
    reception.note(unsentSizeBytes: 0, of: id)
    repeat {
      for delivery in reception.takeDeliveries() {
        received[delivery.id, default: []] += delivery.bytes
        if delivery.isLast { ended.insert(delivery.id) }
        reception.note(unsentSizeBytes: 0, of: delivery.id)
      }
    } while reception.isBusy
    return received.removeValue(forKey: id) ?? []
  }

  /// Sends what a driver has sent with some bytes changed, left out or doubled, on a connection of
  /// its own, until the server ends it.
  /// - Returns: how many messages were sent.
  package func sendMangled(_ messages: [[UInt8]], _ random: inout SeededRandom) -> Int {
    let id = connect()
    defer { leave(id) }
    // Mostly some messages are whole, so that the later ones are reached.
    let wholeCount = random.below(2) == 0 ? 0 : random.below(messages.count)
    for (index, message) in messages.enumerated() {
      guard !ended.contains(id) else { return index }
      _ = send(index < wholeCount ? message : message.mangled(&random), from: id)
    }
    return messages.count
  }

  package func leave(_ id: Int) { reception.close(id) }

  package func wait(milliseconds: Int64) { workbench.clock.advance(byMilliseconds: milliseconds) }

  /// The first bytes of a connection of its own, as the thread of the sockets sees them.
  package func handleEarly(at bytes: [UInt8]) -> [UInt8]? {
    reception.cancellations.handleEarly(at: bytes, for: services)
  }
}

extension [UInt8] {
  /// With up to three bytes changed, left out or doubled.
  func mangled(_ random: inout SeededRandom) -> [UInt8] {
    var bytes = self
    for _ in 0..<random.below(4) where !bytes.isEmpty {
      let place = random.below(bytes.count)
      switch random.below(8) {
      case 0: bytes.remove(at: place)
      case 1: bytes.insert(bytes[place], at: place)
      case 2: bytes[place] = [0, 0x7F, 0x80, 0xFF][random.below(4)]
      default: bytes[place] = UInt8(truncatingIfNeeded: random.next())
      }
    }
    return bytes
  }
}
