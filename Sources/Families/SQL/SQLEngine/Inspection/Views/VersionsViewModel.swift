import EngineAPI

/// `\view sql.mvcc [TABLE [KEY]]`: the versions of one row, or of the rows written last, and the
/// version that each session sees.
struct VersionsViewModel: ViewModel {
  static let versionsShownMax = 10
  static let recentVersionsMax = 8
  static let viewersShownMax = 6

  struct Version: Equatable, Sendable {
    /// The 1-based creation order within the row, or within the table if no key was given.
    var number: Int
    var xmin: TransactionID
    var xmax: TransactionID
    /// Status markers for `xmin` and `xmax`: `?` if in progress, `✗` if rolled back, and empty if
    /// committed.
    var xminMark: String
    var xmaxMark: String
    /// The tuple ID, such as `(0,1)`.
    var ctid: String
    var text: String
    /// True if VACUUM can remove this version.
    var isRemovable: Bool
    /// True if a committed transaction has updated or deleted this version.
    var isDead: Bool
  }

  /// A session and the row versions that it sees.
  struct Viewer: Equatable, Sendable {
    var session: String
    var transaction: TransactionID?
    var isolation: String?
    /// The numbers of the versions visible to the session, at most one per row.
    var sees: [Int]
    /// The tuple IDs of the visible versions, in scan order.
    var ctids: [String]
    /// True if the session can run a verification query now.
    var canQuery: Bool
    /// The snapshot that the session holds, or nil if its next statement takes a new one.
    var snapshot: Bounds?
    /// On a real server: the only known part of the snapshot, and the versions that it leaves open.
    var xmin: TransactionID?
    var undecided: [Int]?
  }

  /// A snapshot's bounds. Transactions at or above `xmax`, and those in `running`, are invisible.
  struct Bounds: Equatable, Sendable {
    var xmin: TransactionID
    var xmax: TransactionID
    var running: [TransactionID]
  }

  /// The view's arguments: the table name, followed by the key values.
  var arguments: [String]
  var table: String
  /// The row's key, or empty when showing the most recently written rows.
  var key: String
  /// The newest row versions.
  var versions: [Version]
  var versionCount: Int
  var removableCount: Int
  var viewers: [Viewer]
  /// A hypothetical session that starts now.
  var newcomer: Viewer
  var waits: [String]
  var blocked: [LocksViewModel.Row]
  /// Without a key: the table may have versions that are not listed.
  var isPartial = false
  var nextID: TransactionID
  /// A query that selects the row.
  var query: String
  var reach: ProofTable

  init(_ engine: SQLEngine, _ relation: Relation, key parts: [String]) throws(EngineError) {
    let reader = try VersionReader(engine, relation)
    reach = ProofTable(relation, engine)
    table = relation.name
    key = parts.joined(separator: ",")
    arguments = [reach.typedName] + parts
    let found: [(number: Int, index: Int)]
    let condition: String
    if parts.isEmpty {
      let recent = reader.recentVersions(countMax: Self.recentVersionsMax)
      found = recent.versions.map { ($0 + 1, $0) }
      isPartial = recent.isPartial
      let ctids = found.map { "'\(reader.ctid($0.index))'" }
      condition = ctids.isEmpty ? "false" : "ctid IN (\(ctids.joined(separator: ", ")))"
    } else {
      found = reader.versions(withKey: parts).enumerated().map { ($0 + 1, $1) }
      guard let first = found.first else {
        throw EngineError("view", .reference, "no version of table '\(table)' has the key \(key)")
      }
      condition = reader.condition(for: first.index, partCount: parts.count)
    }
    query = "SELECT ctid FROM ONLY \(reach.name) WHERE \(condition) ORDER BY 1"
    versionCount = found.count
    removableCount = found.count { reader.isRemovable($0.index) }
    versions = found.suffix(Self.versionsShownMax).map {
      reader.describe($0.index, number: $0.number)
    }
    viewers = engine.sessions.map { reader.viewer($0, found) }
    newcomer = reader.viewer(nil, found)
    let all = Waits(engine)
    waits = all.all.map { "\($0.session) waits for \($0.blockers.joined(separator: ", "))" }
    blocked = engine.waiting.compactMap { LockReader(engine).wait(of: $0, all) }
    nextID = engine.database.transactions.nextID
  }

  var claim: Claim? {
    if let claim = reach.claim { return claim }
    guard !versions.isEmpty else { return nil }
    let others = viewers.filter { $0.sees != newcomer.sees && $0.undecided?.isEmpty != false }
    var words: String
    if let open = viewers.first(where: { $0.undecided?.isEmpty == false }) {
      let known = others.prefix(Self.viewersShownMax).map {
        "\($0.session) \(visibleVersionsText(of: $0)); "
      }
      words = known.joined() + "the server does not reveal all that \(open.session) sees"
    } else if others.isEmpty {
      words =
        "every session " + (key.isEmpty ? "sees the same rows" : visibleVersionsText(of: newcomer))
    } else {
      let groups = others.prefix(Self.viewersShownMax).map {
        "\($0.session) \(visibleVersionsText(of: $0))"
      }
      words =
        groups.joined(separator: key.isEmpty ? "; " : ", ")
        + (others.count > groups.count ? "; a new session " : "; every other session ")
        + visibleVersionsText(of: newcomer)
    }
    var steps = others.filter(\.canQuery).map { step(of: $0, in: $0.session) }
    steps.append(step(of: newcomer, in: "proof"))
    let keptCount = versionCount - removableCount
    if !key.isEmpty, removableCount > 0, keptCount > 0, reach.vacuumWaitsFor.isEmpty {
      words += "; VACUUM can remove \(removableCount) of \(counted(versionCount, "version"))"
      steps += [
        Experiment.Step(.housekeeping(.compact(oneStep: false))),
        .inspect("versionCount", of: "sql.mvcc", arguments, due: keptCount),
      ]
    }
    return Claim(words, shownBy: steps)
  }

  /// Describes the versions that a session sees. Without a key, those that every session sees are
  /// omitted.
  private func visibleVersionsText(of viewer: Viewer) -> String {
    let seen = viewer.sees.filter { number in
      !key.isEmpty || !(viewers + [newcomer]).allSatisfy { $0.sees.contains(number) }
    }
    guard seen.isEmpty else { return "sees " + list(seen, "and") }
    guard key.isEmpty else { return "sees no such row" }
    let missed = Set((viewers + [newcomer]).flatMap(\.sees)).subtracting(viewer.sees)
    return "does not see " + list(Array(missed), "or")
  }

  /// Formats version numbers as `v1, v2 and v4`, or only their count if there are many.
  private func list(_ numbers: [Int], _ conjunction: String) -> String {
    guard numbers.count <= 3 else { return "\(numbers.count) of these versions" }
    let names = numbers.sorted().map { "v\($0)" }
    guard let last = names.last, names.count > 1 else { return names.joined() }
    return names.dropLast().joined(separator: ", ") + " \(conjunction) " + last
  }

  private func step(of viewer: Viewer, in session: String) -> Experiment.Step {
    let due = viewer.ctids.isEmpty ? "SELECT 0" : viewer.ctids.joined(separator: "; ")
    return .run(query, in: session, due: due)
  }
}
