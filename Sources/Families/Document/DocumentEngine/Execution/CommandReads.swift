import EngineAPI

/// What one command reads: with its own query, and in other collections for `$lookup`,
/// `$graphLookup` and `$unionWith`. The counts keep growing while its cursor is read.
///
/// A lookup without an index counts as a scan of the collection, which is what MongoDB does unless
/// that is small. Loupe itself scans once, into a hash table.
final class CommandReads {
  /// The lookups of one field, or the runs of a subpipeline, in one collection.
  final class Joined {
    let namespace: Namespace
    /// Nil for a subpipeline.
    let field: String?
    /// The first run's query, for a subpipeline.
    var query: (filter: Filter, sort: BSONDocument)?
    var lookupCount = 0
    var isScanned = false
    /// The keys and documents of all lookups, apart from those in `running`.
    var settledCount = 0
    fileprivate var running: ExecutionCounts?

    fileprivate init(_ namespace: Namespace, _ field: String?) {
      (self.namespace, self.field) = (namespace, field)
    }

    var readCount: Int { settledCount + (running?.readCount ?? 0) }
  }

  var own: ExecutionCounts?
  private(set) var joined: [Joined] = []

  /// The keys and documents that have been examined.
  var count: Int { joined.reduce(own?.readCount ?? 0) { $0 + $1.readCount } }

  func entry(for namespace: Namespace, field: String?) -> Joined {
    if let known = joined.first(where: { $0.namespace == namespace && $0.field == field }) {
      return known
    }
    let entry = Joined(namespace, field)
    joined.append(entry)
    return entry
  }

  /// Adds the query with which a subpipeline starts.
  func add(_ query: PreparedQuery) {
    guard let collection = query.collection else { return }
    let entry = entry(for: collection.namespace, field: nil)
    entry.query = entry.query ?? (query.filter, query.sort)
    (entry.lookupCount, entry.settledCount) = (entry.lookupCount + 1, entry.readCount)
    entry.running = query.counts
    guard case .scan = query.plan.path else { return }
    entry.isScanned = true
    // A ``HashProbe`` may replace this scan.
    guard !query.filter.expressionBounds.isEmpty else { return }
    (entry.settledCount, entry.running) = (entry.settledCount + collection.records.count, nil)
  }
}

extension ExecutionCounts {
  fileprivate var readCount: Int { keysExamined + documentsExamined }
}
