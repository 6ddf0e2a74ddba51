import EngineAPI

/// Something that distributed systems do, shown by letting it happen.
///
/// The same clients and the same faults meet several settings; the verdicts are those of checkers,
/// and every figure is measured.
public struct Demonstration: Sendable {
  /// What a run is given.
  public struct Settings: Sendable {
    public var seed: UInt64
    /// Fewer repetitions, and wider tolerances: for tests, whose builds are slow.
    public var isQuick: Bool
    /// That of ``Demonstration/family``, where there is one.
    var family: Family?
    /// All that can be had.
    public var families: [Family]

    public init(seed: UInt64, isQuick: Bool, families: [Family]) {
      (self.seed, self.isQuick, self.families) = (seed, isQuick, families)
    }

    /// - Returns: how often to repeat something.
    public func count(_ full: Int, quick: Int) -> Int { isQuick ? quick : full }

    public func random(for concern: String) -> SeededRandom { RandomStreams.stream(concern, seed) }
  }

  /// What `loupe demo` takes.
  public let name: String
  /// One line.
  public let summary: String
  /// The family whose databases it needs; nil for those that simulate all they need.
  let family: String?
  let run: @Sendable (Settings) -> DemonstrationReport

  /// It shows nothing without a database.
  public var needsDatabase: Bool { family != nil }

  public init(
    name: String, summary: String, family: String? = nil,
    run: @escaping @Sendable (Settings) -> DemonstrationReport
  ) {
    (self.name, self.summary, self.family, self.run) = (name, summary, family, run)
  }

  /// Those of clusters, from those to begin with on.
  public static let ofClusters: [Demonstration] = [
    partitionDemonstration, raftDemonstration, paxosDemonstration, gossipDemonstration,
    membershipDemonstration, quorumDemonstration, replicationDemonstration, mergingDemonstration,
    ringDemonstration, repairDemonstration, sessionDemonstration, isolationDemonstration,
    commitDemonstration, paxosCommitDemonstration, commitWaitDemonstration, shardKeyDemonstration,
    hotKeyDemonstration, placementDemonstration, moveDemonstration, fleetDemonstration,
    clockDemonstration,
  ]

  /// The one of a name.
  /// - Throws: `reference`, with the nearest name.
  public static func named(_ name: String, among known: [Demonstration]) throws(EngineError)
    -> Demonstration
  {
    guard let found = known.first(where: { $0.name == name }) else {
      let names = known.map(\.name)
      throw EngineError(
        "reference", .reference, "there is no demonstration '\(name)'",
        hint: NearestName.hint(name, among: names) ?? "There are: \(names.joined(separator: ", "))."
      )
    }
    return found
  }

  /// Runs it.
  /// - Parameters:
  ///   - isQuick: repeats less, and allows wider margins.
  ///   - families: what databases can be had, for those that need one.
  public func play(seed: UInt64, isQuick: Bool = false, families: [Family] = [])
    -> DemonstrationReport
  {
    var settings = Settings(seed: seed, isQuick: isQuick, families: families)
    settings.family = families.first { $0.name == family }
    var report = run(settings)
    (report.name, report.seed) = (name, seed)
    return report
  }
}

/// What a demonstration has shown.
public struct DemonstrationReport: Snapshot {
  var name = ""
  var seed: UInt64 = 0
  /// What is done, for somebody who does not know.
  var introduction: String
  var figures: [Figure]
  var verdicts: [Verdict]
  /// What one can say of it afterwards, made from the figures.
  var conclusion: String

  public init(
    _ introduction: String, figures: [Figure], verdicts: [Verdict], conclusion: String
  ) {
    (self.introduction, self.figures) = (introduction, figures)
    (self.verdicts, self.conclusion) = (verdicts, conclusion)
  }

  /// Whether everything came out as it had to, failures too.
  public var isAsExpected: Bool { verdicts.allSatisfy(\.isAsExpected) }

  public var claim: Claim? { Claim(conclusion, .observation) }

  public func figure() -> Figure {
    let rows = verdicts.map { verdict in
      FigureTable.Row(
        [
          verdict.isAsExpected ? "✓" : "✗", verdict.property, verdict.measured, verdict.expected,
        ],
        role: verdict.isAsExpected ? .good : .bad)
    }
    let table = FigureTable(
      [.init(""), .init("property"), .init("measured"), .init("expected")], rows: rows)
    return .panel(
      Figure.Panel(
        title: "demo", subject: name, facts: ["seed \(seed)"],
        body: .stack([.text(introduction), .text("")] + figures + [.text(""), .table(table)]),
        claim: claim))
  }
}

extension Array where Element == Double {
  var mean: Double { isEmpty ? 0 : reduce(0, +) / Double(count) }

  /// The value below which a share of all lie.
  func quantile(_ share: Double) -> Double {
    isEmpty ? 0 : sorted()[Swift.min(count - 1, Int(share * Double(count)))]
  }
}

extension Double {
  /// `95 %`.
  package var percent: String { isFinite ? "\(Int((self * 100).rounded())) %" : "none" }
}
