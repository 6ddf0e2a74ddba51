/// What a planner knows of how much there is, and what it has asked for.
///
/// Counts are seen in steps, each an eighth larger or less, and small ones as they are. A plan
/// follows from them alone. So one that was kept is the one that would be made now, as long as they
/// are what they were: whoever asks, and whatever was asked before.
final class PlanStatistics {
  enum Subject: Equatable {
    case nodes, relationships
    case label(String)
    case type(String)
  }

  private let store: GraphStore
  private let schemaVersion: Int
  private var seen: [(subject: Subject, count: Int)] = []
  /// The graph's ``GraphStore/version`` at which all was last found to be so.
  private var checkedVersion = -1

  init(_ store: GraphStore) {
    self.store = store
    schemaVersion = store.schemaVersion
  }

  func count(of subject: Subject) -> Int {
    if let known = seen.first(where: { $0.subject == subject }) { return known.count }
    let count = Self.rounded(now(subject))
    seen.append((subject, count))
    return count
  }

  /// Whether all that was seen is still so.
  var isCurrent: Bool {
    guard schemaVersion == store.schemaVersion else { return false }
    if checkedVersion == store.version { return true }
    guard seen.allSatisfy({ Self.rounded(now($0.subject)) == $0.count }) else { return false }
    checkedVersion = store.version
    return true
  }

  private func now(_ subject: Subject) -> Int {
    switch subject {
    case .nodes: return store.nodeCount
    case .relationships: return store.relationshipCount
    case .label(let name): return store.scan(of: name)?.count ?? 0
    case .type(let name):
      guard let number = store.types.number(of: name), number < store.countOfType.count else {
        return 0
      }
      return store.countOfType[Int(number)]
    }
  }

  /// Of large counts, the highest four bits.
  private static func rounded(_ count: Int) -> Int {
    let width = Int.bitWidth - max(0, count).leadingZeroBitCount
    return width <= 6 ? count : count & -(1 << (width - 4))
  }
}
