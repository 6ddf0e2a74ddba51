import EngineAPI

/// An experiment that reproduces a classic result of distributed systems.
///
/// It runs the same clients and faults under several configurations, and compares what it measures
/// with what theory predicts for its parameters.
public struct Demonstration: Sendable {
  /// The input of one run.
  public struct Settings: Sendable {
    public var seed: UInt64
    /// Fewer repetitions and wider tolerances, for slow debug builds.
    public var isQuick: Bool
    /// The family that ``Demonstration/family`` names.
    var family: Family?
    /// All available families.
    public var families: [Family]
    /// The parameters that the user gave, by name.
    var values: [String: Int] = [:]

    public init(seed: UInt64, isQuick: Bool, families: [Family]) {
      (self.seed, self.isQuick, self.families) = (seed, isQuick, families)
    }

    /// A parameter's value. A duration is in ticks, and a percentage from 0 to 100.
    public subscript(parameter: Parameter) -> Int {
      values[parameter.name] ?? parameter.defaultValue
    }

    /// The value of one of the demo's parameters, for its story.
    package func value(of name: String) -> Int { values[name] ?? 0 }

    /// - Returns: the number of repetitions, which is `quick` in quick mode and `full` otherwise.
    public func count(_ full: Int, quick: Int) -> Int { isQuick ? quick : full }

    public func random(for concern: String) -> SeededRandom { RandomStreams.stream(concern, seed) }
  }

  /// Computes the scenes that the screen plays before the results.
  package typealias Story = @Sendable (Settings) throws(EngineError) -> [Playback.Frame]

  /// The name that selects the demo in `loupe demo`.
  public let name: String
  /// A one-line description of the demo.
  public let summary: String
  public let parameters: [Parameter]
  /// The family whose engine the demo needs; nil if it simulates everything.
  let family: String?
  let source: Source
  private(set) var conflict: @Sendable (Settings) -> String? = { _ in nil }
  private var story: Story?
  let run: @Sendable (Settings) -> DemonstrationReport
  /// The parameters that the user gave, by name.
  var values: [String: Int] = [:]

  /// Whether the demo needs a database engine.
  public var needsDatabase: Bool { family != nil }

  /// - Parameter source: the default source of the demo's figures and verdicts.
  public init(
    name: String, summary: String, family: String? = nil, source: Source = .simulation,
    parameters: [Parameter] = [],
    run: @escaping @Sendable (Settings) -> DemonstrationReport
  ) {
    (self.name, self.summary, self.family, self.run) = (name, summary, family, run)
    (self.source, self.parameters) = (source, parameters)
  }

  /// Returns a copy of the demo that validates the combination of its parameters.
  /// - Parameter conflict: returns an error message if the parameters contradict each other.
  public func validating(_ conflict: @escaping @Sendable (Settings) -> String?) -> Demonstration {
    var copy = self
    copy.conflict = conflict
    return copy
  }

  package func withStory(_ story: Story?) -> Demonstration {
    var copy = self
    copy.story = story
    return copy
  }

  /// The demos about clusters, starting with the most basic.
  public static let ofClusters: [Demonstration] = [
    partitionDemonstration, raftDemonstration, paxosDemonstration, gossipDemonstration,
    membershipDemonstration, quorumDemonstration, replicationDemonstration, mergingDemonstration,
    ringDemonstration, repairDemonstration, sessionDemonstration, isolationDemonstration,
    commitDemonstration, paxosCommitDemonstration, commitWaitDemonstration,
    hotKeyDemonstration, moveDemonstration, fleetDemonstration,
    clockDemonstration,
  ]

  /// Finds a demo by name.
  /// - Throws: `reference`, with the nearest name.
  public static func named(_ name: String, among known: [Demonstration]) throws(EngineError)
    -> Demonstration
  {
    guard let found = known.first(where: { $0.name == name }) else {
      let names = known.map(\.name)
      throw EngineError(
        "reference", .reference, "there is no demonstration '\(name)'",
        hint: NearestName.hint(name, among: names)
          ?? "Choose one of: \(names.joined(separator: ", "))."
      )
    }
    return found
  }

  /// Runs the demo and returns its report.
  /// - Parameters:
  ///   - isQuick: use fewer repetitions and wider tolerances.
  ///   - families: the available families, for a demo that needs an engine.
  public func play(seed: UInt64, isQuick: Bool = false, families: [Family] = [])
    -> DemonstrationReport
  {
    var settings = Settings(seed: seed, isQuick: isQuick, families: families)
    (settings.family, settings.values) = (families.first { $0.name == family }, values)
    var report = run(settings)
    (report.name, report.seed, report.source) = (name, seed, source)
    report.parameters = parameters.map { $0.assignment(settings[$0]) }
    for parameter in parameters { settings.values[parameter.name] = settings[parameter] }
    report.scenes = DeferredFrames { [settings, story] in (try? story?(settings)) ?? [] }
    return report
  }
}

extension Array where Element == Double {
  var mean: Double { isEmpty ? 0 : reduce(0, +) / Double(count) }

  /// The value below which the fraction `share` of the samples falls.
  func quantile(_ share: Double) -> Double {
    isEmpty ? 0 : sorted()[Swift.min(count - 1, Int(share * Double(count)))]
  }
}

extension Double {
  /// Formats a fraction as a percentage, such as `95 %`.
  package var percent: String { isFinite ? "\(Int((self * 100).rounded())) %" : "none" }
}
