import EngineAPI
import EngineHost
import KeyValueFamily
import QueueFamily
import SearchFamily
import Server
import Topologies
import Workbench

/// Clients without sockets: what they send goes in, what they are to get comes out, and time stands
/// still until it is moved.
final class Harness {
  let workbench: Workbench
  let reception: ConnectionManager
  private var received: [Int: [UInt8]] = [:]
  private var lastID = 0
  /// Clients whose connection the server has closed.
  private(set) var ended: Set<Int> = []

  init(_ families: [Family] = [keyValueFamily, queueFamily, searchFamily]) {
    workbench = Workbench(
      families: families, disks: .memory, clock: WorkbenchClock(virtual: VirtualClock()),
      interrupt: InterruptFlag())
    reception = ConnectionManager(workbench)
  }

  /// Puts the first family on shards.
  func shard(_ options: String...) throws {
    try workbench.replicate(0, on: Topology(parsing: ["sharded"] + options))
  }

  /// A client of a family comes.
  func open(_ id: Int, _ family: String) {
    guard let service = services.first(where: { $0.family == family }) else { return }
    lastID = max(lastID, id)
    reception.open(
      id, service, address: "127.0.0.1:\(50_000 + id)", serverAddress: "127.0.0.1:\(service.port)")
  }

  /// One more client comes.
  /// - Parameter family: nil for the first one.
  func connect(_ family: String? = nil) -> Int {
    open(lastID + 1, family ?? workbench.familyNames[0])
    return lastID
  }

  /// Gives bytes to the dialogue, and takes what the client gets by that.
  func send(_ bytes: [UInt8], from id: Int) -> [UInt8] {
    reception.receive(bytes, from: id)
    return take(id)
  }

  func send(_ text: String, from id: Int) -> String {
    String(decoding: send(Array(text.utf8), from: id), as: UTF8.self)
  }

  /// As ``send(_:from:)`` for a client that reads nothing more.
  func sendOnce(_ bytes: [UInt8], from id: Int) -> [UInt8] {
    reception.receive(bytes, from: id)
    return reception.takeDeliveries().filter { $0.id == id }.flatMap(\.bytes)
  }

  /// What a client has got since it was asked last.
  func take(_ id: Int) -> [UInt8] {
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
  func sendMangled(_ messages: [[UInt8]], _ random: inout SeededRandom) -> Int {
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

  func leave(_ id: Int) { reception.close(id) }

  func wait(milliseconds: Int64) { workbench.clock.advance(byMilliseconds: milliseconds) }

  /// The first bytes of a connection of its own, as the thread of the sockets sees them.
  func handleEarly(at bytes: [UInt8]) -> [UInt8]? {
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
