/// The cardinality statistics that the planner uses. It records each count that was requested.
///
/// Small counts are exact, and large ones are rounded to steps of at most one eighth. A plan
/// depends only on these counts, so a cached plan equals a fresh one while they are unchanged,
/// regardless of the session or of earlier queries.
final class PlanStatistics {
  enum Subject: Equatable {
    case nodes, relationships
    case label(String)
    case type(String)
    /// The entries of the index at a position, and its distinct values.
    case entries(Int), values(Int)
  }

  private let store: GraphStore
  private let schemaVersion: Int
  private var seen: [(subject: Subject, count: Int)] = []
  /// The ``GraphStore/version`` at which the recorded counts were last verified.
  private var checkedVersion = -1

  init(_ store: GraphStore) {
    self.store = store
    schemaVersion = store.schemaVersion
  }

  func count(of subject: Subject) -> Int {
    if let known = seen.first(where: { $0.subject == subject }) { return known.count }
    let count = Self.rounded(currentCount(subject))
    seen.append((subject, count))
    return count
  }

  /// Whether the schema and all recorded counts are unchanged.
  var isCurrent: Bool {
    guard schemaVersion == store.schemaVersion else { return false }
    if checkedVersion == store.version { return true }
    guard seen.allSatisfy({ Self.rounded(currentCount($0.subject)) == $0.count }) else {
      return false
    }
    checkedVersion = store.version
    return true
  }

  private func currentCount(_ subject: Subject) -> Int {
    switch subject {
    case .nodes: return store.nodeCount
    case .relationships: return store.relationshipCount
    case .label(let name): return store.scan(of: name)?.count ?? 0
    case .entries(let index): return store.indexes[index].entries.count
    case .values(let index): return store.indexes[index].entries.usedCount
    case .type(let name):
      guard let number = store.types.number(of: name), number < store.countOfType.count else {
        return 0
      }
      return store.countOfType[Int(number)]
    }
  }

  /// Rounds a count of 64 or more down to its four most significant bits.
  private static func rounded(_ count: Int) -> Int {
    let width = Int.bitWidth - max(0, count).leadingZeroBitCount
    return width <= 6 ? count : count & -(1 << (width - 4))
  }
}
