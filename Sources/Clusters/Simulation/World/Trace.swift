import EngineAPI

/// The record of a simulation: a hash of all events and, if tracing is enabled, a readable log.
package struct Trace: Equatable, Sendable {
  /// One entry of the readable log.
  package struct Line: Equatable, Sendable {
    package var time: Tick
    /// The node or link of the event: `n1`, `n1 → n2`.
    package var location: String
    package var words: String
    package var kind: Kind

    package init(time: Tick, location: String, words: String, kind: Kind) {
      (self.time, self.location, self.words, self.kind) = (time, location, words, kind)
    }
  }

  package enum Kind: Equatable, Sendable {
    /// A message was delivered. `sent` is its departure time.
    case arrival(from: Int, to: Int, sent: Tick)
    /// A message was lost.
    case loss(from: Int, to: Int, sent: Tick)
    /// A remark that a node logged.
    case remark(node: Int)
    /// An injected fault.
    case fault
  }

  static let lineCountMax = 10_000

  /// A hash of all events, which is the same for a given seed in every process.
  private(set) var hash: UInt64 = 0
  package private(set) var lines: [Line] = []
  package var isEnabled = false

  package init() {}

  mutating func mix(_ event: Event) {
    let nodeAndKind = UInt64(UInt32(bitPattern: event.node)) << 8 | UInt64(event.kind.rawValue)
    hash = StableHash.hash(UInt64(event.time) ^ nodeAndKind << 40, seed: hash)
  }

  package mutating func record(_ line: Line) {
    guard isEnabled else { return }
    if lines.count == Self.lineCountMax { lines.removeFirst(Self.lineCountMax / 2) }
    lines.append(line)
  }

  package mutating func clearLines() { lines.removeAll() }
}
