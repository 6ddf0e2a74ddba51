import EngineAPI
import TestKit

@testable import StreamEngine

/// A stream engine on an in-memory disk and its sessions, for property tests.
final class Client {
  let disk = MemoryDisk()
  let clock = VirtualClock()
  private(set) var engine: StreamEngine
  private var sessions: [String: any Session] = [:]

  init() throws { engine = try Self.open(disk, clock) }

  private static func open(_ disk: MemoryDisk, _ clock: VirtualClock) throws -> StreamEngine {
    try StreamEngine(Environment(time: clock, disk: disk, interrupt: InterruptFlag(), seed: 1))
  }

  /// Runs a statement and returns its result records.
  @discardableResult
  func run(_ statement: String, as name: String = "main") throws -> [Record] {
    try engine.advance()
    let session = sessions[name] ?? engine.openSession(named: name)
    sessions[name] = session
    guard case .records(let records) = try session.execute(statement) else { return [] }
    return records
  }

  /// Closes a session cleanly.
  func close(_ name: String) { sessions.removeValue(forKey: name)?.close() }

  func advance(_ milliseconds: Int64) throws {
    clock.advance(byMilliseconds: milliseconds)
    try engine.advance()
  }

  /// Simulates a power failure in which a random part of the unsynced data survives.
  func crash(_ random: inout SeededRandom) throws {
    disk.crash(tearing: &random)
    sessions.removeAll()
    engine = try Self.open(disk, clock)
  }

  /// Returns a topic's record values, grouped by partition.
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
