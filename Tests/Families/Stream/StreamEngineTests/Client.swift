import EngineAPI
import TestKit

@testable import StreamEngine

/// An engine over a disk in memory, and its sessions: what properties are tried with.
final class Client {
  let disk = MemoryDisk()
  let clock = VirtualClock()
  private(set) var engine: StreamEngine
  private var sessions: [String: any Session] = [:]

  init() throws { engine = try Self.open(disk, clock) }

  private static func open(_ disk: MemoryDisk, _ clock: VirtualClock) throws -> StreamEngine {
    try StreamEngine(Environment(time: clock, disk: disk, interrupt: InterruptFlag(), seed: 1))
  }

  /// Runs a statement and gives the records that it answers.
  @discardableResult
  func run(_ statement: String, as name: String = "main") throws -> [Record] {
    try engine.advance()
    let session = sessions[name] ?? engine.openSession(named: name)
    sessions[name] = session
    guard case .records(let records) = try session.execute(statement) else { return [] }
    return records
  }

  /// Ends a session as a program does that ends well.
  func close(_ name: String) { sessions.removeValue(forKey: name)?.close() }

  func pass(_ milliseconds: Int64) throws {
    clock.advance(byMilliseconds: milliseconds)
    try engine.advance()
  }

  /// Loses power; of what was not synced, a random part is on the disk.
  func crash(_ random: inout SeededRandom) throws {
    disk.crash(tearing: &random)
    sessions.removeAll()
    engine = try Self.open(disk, clock)
  }

  /// The values of a topic, partition by partition.
  func values(of topic: String, isCommittedOnly: Bool = false) throws -> [[String]] {
    try engine.broker.topic(topic).partitions.map { log in
      try log.fetch(from: log.startOffset, isCommittedOnly: isCommittedOnly).messages.map {
        String(decoding: $0.value ?? [], as: UTF8.self)
      }
    }
  }
}

extension Record {
  func text(_ name: String) -> String {
    guard case .text(let text)? = fields.first(where: { $0.name == name })?.value else { return "" }
    return text
  }
}
