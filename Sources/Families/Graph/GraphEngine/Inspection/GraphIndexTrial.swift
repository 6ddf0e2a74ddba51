import EngineAPI

/// Measures a query's db hits with candidate indexes, in the copy of its session. Each run is a
/// PROFILE in a transaction that is rolled back.
final class GraphIndexTrial: IndexTrial {
  /// A query with fewer db hits needs no index.
  private static let hitCountMin = 1000
  /// A scan of fewer nodes is not worth a trial, even if it is repeated.
  private static let scanNodeCountMin = 200
  private static let candidateCountMax = 12
  private static let nodeNanoseconds = 600

  private let session: GraphSession
  private let last: LastStatement
  private let profile: [UInt8]
  /// Each candidate's `FOR … ON …`.
  private let shapes: [String]
  private var existing: Set<Int> = []
  private(set) var readCount = 0

  static func search(for session: GraphSession) -> IndexSearch? {
    let store = session.database.store
    guard let last = session.last, last.error == nil, !last.wasInTransaction,
      last.plan?.scans?.contains(where: { $0.readCount >= scanNodeCountMin }) == true,
      session.database.replication == nil, let (query, mode) = session.parsed(last)
    else { return nil }
    let properties = MatchDiagnosis(query, last.parameters, store).searchedProperties
      .filter { store.scan(of: $0.label)?.count ?? 0 >= scanNodeCountMin }
      .prefix(candidateCountMax)
    let shapes = properties.map {
      "FOR (n:\(ValueText.name($0.label))) ON (n.\(ValueText.name($0.key)))"
    }
    let candidates = zip(properties, shapes).map { property, shape in
      IndexCandidate(
        ["CREATE INDEX \(shape);"], summary: ":\(property.label)(\(property.key))",
        buildMicroseconds: (store.scan(of: property.label)?.count ?? 0) * nodeNanoseconds / 1000)
    }
    let profile = (mode == .profile ? [] : Array("PROFILE ".utf8)) + last.text
    return IndexSearch(
      unit: "db hit", readCount: nil, readCountMin: hitCountMin, candidates: candidates
    ) { (copy) throws(EngineError) in
      guard let copy = copy as? GraphSession else {
        throw EngineError("usage", .usage, "not a session of cypher")
      }
      return GraphIndexTrial(copy, last, profile: profile, shapes)
    }
  }

  private init(_ session: GraphSession, _ last: LastStatement, profile: [UInt8], _ shapes: [String])
  {
    (self.session, self.last, self.profile, self.shapes) = (session, last, profile, shapes)
    session.isInReadMode = false
  }

  func build(_ candidate: Int) throws(EngineError) {
    _ = try session.execute("CREATE INDEX loupe_trial_\(candidate) \(shapes[candidate])")
    existing.insert(candidate)
  }

  func run(with candidates: Set<Int>) throws(EngineError) -> Set<Int> {
    readCount = 0
    for candidate in existing.subtracting(candidates).sorted() {
      _ = try session.execute("DROP INDEX loupe_trial_\(candidate)")
      existing.remove(candidate)
    }
    for candidate in candidates.subtracting(existing).sorted() { try build(candidate) }
    _ = try session.begin()
    defer { session.abort() }
    _ = try session.run(profile, last.parameters)
    guard session.last?.changes == last.changes else {
      throw EngineError("history", .limit, "the query made other changes on the copy")
    }
    readCount = (session.last?.plan?.lines ?? []).reduce(0) { $0 + ($1.work?.hitCount ?? 0) }
    return candidates
  }
}
