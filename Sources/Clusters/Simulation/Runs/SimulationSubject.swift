import EngineAPI

/// The system under test: a replication protocol and an optional injected defect.
struct SimulationSubject: Equatable, Sendable, CustomStringConvertible {
  enum Replication: String, CaseIterable, Sendable {
    case raft
    /// Leader-follower replication. The three modes differ in when a write is acknowledged.
    case asynchronous = "async"
    case semiSynchronous = "semi"
    case synchronous = "sync"
    /// Leaderless replication with N = 3 and R = W = 2.
    case quorum

    var summary: String {
      switch self {
      case .raft: "a log replicated by majority consensus"
      case .asynchronous: "a leader that does not wait for followers"
      case .semiSynchronous: "a leader that waits for one follower"
      case .synchronous: "a leader that waits for all followers"
      case .quorum: "leaderless; reads and writes wait for 2 of 3 replicas"
      }
    }
  }

  static let standard = SimulationSubject(replication: .raft)

  var replication: Replication
  var defect: String?

  init(replication: Replication, defect: String? = nil) {
    (self.replication, self.defect) = (replication, defect)
  }

  var description: String { replication.rawValue + (defect.map { " \($0)" } ?? "") }

  /// Why the protocol behaves the same with its defect as without it; nil if it does not.
  var reasonForNoEffect: String? {
    switch defect.flatMap(RaftOptions.Defect.init) {
    case .readsUnconfirmed? where replication != .raft: "already serves reads from any node"
    case .acknowledgesEarly? where replication == .asynchronous: "never waits for a follower"
    default: nil
    }
  }

  /// The names of the defects that can be injected into a protocol.
  static func defects(of replication: Replication) -> [String] {
    replication == .quorum
      ? RingSimulation.Defect.allCases.map(\.rawValue)
      : RaftOptions.Defect.allCases.map(\.rawValue)
  }

  /// Parses a protocol and an optional defect, such as `raft` or `quorum small-quorum`.
  init(parsing text: Substring) throws(EngineError) {
    let words = text.split(separator: " ").map(String.init)
    let names = Replication.allCases.map(\.rawValue)
    guard let name = words.first, let replication = Replication(rawValue: name) else {
      throw .cluster(
        "there is no protocol '\(words.first ?? "")'",
        hint: "Choose one of: \(names.joined(separator: ", ")).")
    }
    self.replication = replication
    guard words.count > 1 else { return }
    let known = Self.defects(of: replication)
    guard words.count == 2, known.contains(words[1]) else {
      throw .cluster(
        "\(name) has no deliberate bug named '\(words[1])'",
        hint: NearestName.hint(words[1], among: known)
          ?? "Choose one of: \(known.joined(separator: ", ")).")
    }
    defect = words[1]
  }
}
