import EngineAPI
import EngineHost
import Rendering

/// Tests the conclusions of views in random states, by running each experiment on a copy.
public final class ClaimProperty {
  /// Counts of one view's claims, by kind.
  public struct Count {
    public var shownCount = 0
    public var ruleCount = 0
    public var observationCount = 0
    /// How often the view made no claim.
    public var noClaimCount = 0
  }

  public private(set) var counts: [String: Count] = [:]
  private let property: ReplayProperty
  private let workload: Workload
  /// Selects the views to test by name.
  public var includesTopic: (String) -> Bool = { _ in true }

  public init(_ family: Family, _ workload: Workload) {
    property = ReplayProperty(family, workload)
    self.workload = workload
  }

  /// Generates steps that lead to a random state.
  public func steps(_ random: inout SeededRandom) -> [ReplayProperty.Step] {
    property.steps(&random, countMax: 40)
  }

  /// Runs the steps on a host, then tests every view's claim in the resulting state.
  /// - Returns: the first claim that its experiment refutes, or nil if there is none.
  public func refutation(after steps: [ReplayProperty.Step]) throws -> String? {
    let host = try property.host(after: steps).host
    // Seed from the steps, so that rerunning a shrunk case passes the same arguments to each view.
    var random = SeededRandom(seed: UInt64(steps.count))
    for session in host.hostedSessions {
      guard let why = session.session.why() else { continue }
      if let refutation = try refutation(of: why, "\\why of \(session.name)", "why", host) {
        return refutation
      }
    }
    // The workbench runs the timers that are due before it draws a view.
    try host.advance()
    for topic in host.engine.topics where includesTopic(topic.name) {
      let isBare = topic.pane != nil && random.chance(1, in: 3)
      let arguments = isBare ? [] : arguments(of: topic, host.engine, &random)
      let viewModel: any ViewModel
      do throws(EngineError) {
        viewModel = try host.engine.viewModel(of: topic.name, arguments: arguments)
      } catch {
        // A view may require arguments that cannot be generated, so only internal errors count.
        if error.code == "XX000" { throw error }
        continue
      }
      let name = ([topic.name] + arguments).joined(separator: " ")
      if let refutation = try refutation(of: viewModel, name, topic.name, host) {
        return refutation
      }
    }
    return nil
  }

  private func arguments(
    of topic: Topic, _ engine: any Engine, _ random: inout SeededRandom
  ) -> [String] {
    var arguments: [String] = []
    while arguments.count < 3 {
      let offered =
        workload.arguments[topic.name].map { $0.count > arguments.count ? $0[arguments.count] : [] }
        ?? engine.arguments(of: topic.name, after: arguments)
      guard !offered.isEmpty else { break }
      arguments.append(offered[random.below(offered.count)])
    }
    return arguments
  }

  private func refutation(
    of viewModel: any ViewModel, _ name: String, _ topic: String, _ host: EngineHost
  ) throws -> String? {
    guard let claim = viewModel.claim else {
      counts[topic, default: Count()].noClaimCount += 1
      return nil
    }
    guard case .experiment(let experiment) = claim.basis else {
      if case .rule = claim.basis {
        counts[topic, default: Count()].ruleCount += 1
      } else {
        counts[topic, default: Count()].observationCount += 1
      }
      return nil
    }
    let proof = try host.run(experiment, for: claim.words, brief: Renderer.brief)
    counts[topic, default: Count()].shownCount += 1
    guard !proof.isConfirmed else { return nil }
    let lines = proof.lines.map { line in
      "  \(line.session)> \(line.step)\n    due: \(line.due ?? "-")  found: \(line.found)"
    }
    let view = Renderer(Presentation(format: .aligned, isTerminal: true)).lines(
      of: viewModel.figure())
    return "\(name): \(claim.words)\n\(lines.joined(separator: "\n"))\n"
      + view.joined(separator: "\n")
  }
}
