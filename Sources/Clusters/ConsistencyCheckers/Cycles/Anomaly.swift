/// An isolation anomaly, named as in Elle.
struct Anomaly: Hashable, Comparable {
  enum Kind: String, CaseIterable {
    case duplicates = "duplicate-elements"
    case internalFault = "internal"
    case writeCycle = "G0"
    case abortedRead = "G1a"
    case intermediateRead = "G1b"
    case informationCycle = "G1c"
    case incompatibleOrder = "incompatible-order"
    case dirtyUpdate = "dirty-update"
    case lostUpdate = "lost-update"
    /// A cycle with exactly one anti-dependency (rw) edge.
    case single = "G-single-item"
    /// A cycle with several anti-dependency (rw) edges, no two of them adjacent.
    case nonadjacent = "G-nonadjacent-item"
    case item = "G2-item"
  }

  /// The edges that a cycle needs besides data dependencies: none, session order or real-time
  /// order.
  enum Order: Int, CaseIterable {
    case dependencies, client, realTime

    var kinds: DependencyGraph.Kinds {
      switch self {
      case .dependencies: []
      case .client: .client
      case .realTime: [.client, .realTime]
      }
    }
  }

  var kind: Kind
  var order: Order

  init(_ kind: Kind, _ order: Order = .dependencies) {
    self.kind = kind
    self.order = order
  }

  var name: String { kind.rawValue + ["", "-process", "-realtime"][order.rawValue] }

  static func < (one: Anomaly, other: Anomaly) -> Bool { one.name < other.name }

  /// The weakest isolation levels that forbid this anomaly.
  var violatedLevels: [IsolationLevel] {
    switch (kind, order) {
    case (.duplicates, _), (.internalFault, _), (.writeCycle, .dependencies): [.readUncommitted]
    case (.abortedRead, _), (.intermediateRead, _), (.incompatibleOrder, _), (.dirtyUpdate, _),
      (.informationCycle, .dependencies):
      [.readCommitted]
    case (.lostUpdate, _): [.updateAtomic, .cursorStability]
    case (.single, .dependencies): [.consistentView, .repeatableRead]
    case (.nonadjacent, .dependencies): [.snapshotIsolation, .repeatableRead]
    case (.item, .dependencies): [.repeatableRead]
    case (.writeCycle, .client): [.sessionReadUncommitted]
    case (.informationCycle, .client): [.sessionReadCommitted]
    case (.single, .client), (.nonadjacent, .client): [.sessionSnapshotIsolation]
    case (.item, .client): [.sessionSerializable]
    case (.writeCycle, .realTime): [.strongReadUncommitted]
    case (.informationCycle, .realTime): [.strongReadCommitted]
    case (.single, .realTime), (.nonadjacent, .realTime): [.strongSnapshotIsolation]
    case (.item, .realTime): [.strictSerializable]
    }
  }
}

/// A transaction isolation level, named as in Elle.
enum IsolationLevel: String, CaseIterable {
  case readUncommitted = "read-uncommitted"
  case readCommitted = "read-committed"
  case updateAtomic = "update-atomic"
  case cursorStability = "cursor-stability"
  case consistentView = "consistent-view"
  case repeatableRead = "repeatable-read"
  case snapshotIsolation = "snapshot-isolation"
  case serializable
  case sessionReadUncommitted = "strong-session-read-uncommitted"
  case sessionReadCommitted = "strong-session-read-committed"
  case sessionSnapshotIsolation = "strong-session-snapshot-isolation"
  case sessionSerializable = "strong-session-serializable"
  case strongReadUncommitted = "strong-read-uncommitted"
  case strongReadCommitted = "strong-read-committed"
  case strongSnapshotIsolation = "strong-snapshot-isolation"
  case strictSerializable = "strict-serializable"

  /// The immediately weaker levels. A history that violates one of them also violates this level.
  private var weaker: [IsolationLevel] {
    switch self {
    case .readUncommitted: []
    case .readCommitted: [.readUncommitted]
    case .updateAtomic, .cursorStability: [.readCommitted]
    case .consistentView, .repeatableRead: [.cursorStability]
    case .snapshotIsolation: [.consistentView, .updateAtomic]
    case .serializable: [.repeatableRead, .snapshotIsolation]
    case .sessionReadUncommitted: [.readUncommitted]
    case .sessionReadCommitted: [.sessionReadUncommitted, .readCommitted]
    case .sessionSnapshotIsolation: [.sessionReadCommitted, .snapshotIsolation]
    case .sessionSerializable: [.sessionSnapshotIsolation, .serializable]
    case .strongReadUncommitted: [.sessionReadUncommitted]
    case .strongReadCommitted: [.strongReadUncommitted, .sessionReadCommitted]
    case .strongSnapshotIsolation: [.strongReadCommitted, .sessionSnapshotIsolation]
    case .strictSerializable: [.strongSnapshotIsolation, .sessionSerializable]
    }
  }

  /// Whether every history that satisfies this level also satisfies `other`.
  func implies(_ other: IsolationLevel) -> Bool {
    self == other || weaker.contains { $0.implies(other) }
  }

  /// The weakest isolation levels that the anomalies violate.
  static func violated(by anomalies: some Sequence<Anomaly>) -> [IsolationLevel] {
    let all = Set(anomalies.flatMap(\.violatedLevels))
    return allCases.filter { level in
      all.contains(level) && !all.contains { $0 != level && level.implies($0) }
    }
  }
}
