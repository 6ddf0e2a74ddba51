import EngineAPI
import EngineHost
import Samples
import Topologies
import Workbench

extension MetaCommand {
  /// `\sample`: loads sample data.
  static let sampleCommand = MetaCommand(
    name: "sample", group: .data, syntax: "[NAME [SEED]]",
    summary: "load sample data into the current family",
    useCase: "generate example data for practice or tests",
    details: [
      "With no argument, \\sample lists the available samples.",
      "The sample data (customers, friends, sensors and messages) is the same in every "
        + "family, but is modeled in the way that is typical for that kind of database. A "
        + "different SEED generates different "
        + "data. `\\undo` removes the whole sample.",
    ],
    examples: [.init("\\sample shop", "loads customers, products and orders")],
    argument: .words(Sample.allCases.map(\.rawValue))
  ) { arguments throws(EngineError) in
    guard let name = arguments["NAME"] else {
      return Action(effect: .display, needs: .noEngine) {
        $0.page([.rows(Sample.allCases.map { ("\\sample \($0)", $0.summary) })])
      }
    }
    guard let sample = Sample(rawValue: name) else {
      let names = Sample.allCases.map(\.rawValue)
      throw .usage(
        "there is no sample '\(name)'",
        hint: NearestName.hint(name, among: names) ?? "Available: \(names.joined(separator: ", "))")
    }
    let seed = arguments.seed ?? 1
    return Action(effect: .data(onServer: false), needs: .allEngines) {
      context throws(EngineError) in
      let script = try sample.load(into: context.workbench, seed: seed)
      return .view(
        name: "sample", HelpPage(lines: ["\(script.contents). Try:", "  \(script.exampleQuery)"]))
    }
  }
}

extension Sample {
  /// Loads the sample into the current family as a single undo step.
  fileprivate func load(into workbench: Workbench, seed: UInt64) throws(EngineError) -> SampleScript
  {
    let session = try workbench.currentSession()
    let family = session.host.family
    guard var script = self.script(for: family, seed: seed) else {
      throw .usage("\(family.name) has no sample '\(self)'")
    }
    if workbench.engines.isReplicated(workbench.current.familyIndex),
      let opening = script.clusterOpening
    {
      script.statements[0] = opening
    }
    // The probe belongs to the step, because nobody has typed it.
    let name = "\\sample \(self)"
    workbench.steps.hold(as: name)
    defer { workbench.steps.release() }
    if let probe = script.probe, Self.isLoaded(probe, in: session, workbench) {
      throw .usage(
        "the sample '\(self)' is already loaded", hint: "\\undo reverts the last change.")
    }
    let sizeBytes = script.statements.reduce(0) { $0 + $1.utf8.count }
    try session.host.runStep(
      named: name, sizeBytes: sizeBytes, isRolledBack: script.rollback != nil
    ) { () throws(EngineError) in
      do throws(EngineError) {
        for statement in script.statements {
          _ = try workbench.execute(Array(statement.utf8).span, in: session)
        }
      } catch {
        if let abandoning = script.rollback {
          _ = try workbench.execute(Array(abandoning.utf8).span, in: session)
        }
        throw error
      }
    }
    if let index = Sample.allCases.firstIndex(of: self) {
      workbench.samples.note(at: index, in: session.host)
    }
    return script
  }

  /// Whether a line is a `\sample` command that has run before, and whose data is still there.
  static func isLoaded(by line: String, in workbench: Workbench) -> Bool {
    guard let sample = Sample.allCases.first(where: { line == "\\sample \($0)" }) else {
      return false
    }
    // A load is named after its sample, and is never found for the user's own tables.
    return workbench.samples.load()?.title.contains(sample.rawValue) == true
  }

  private static func isLoaded(_ probe: String, in session: HostedSession, _ workbench: Workbench)
    -> Bool
  {
    do throws(EngineError) {
      return switch try workbench.execute(Array(probe.utf8).span, in: session) {
      case .reply(let reply): reply != .integer(0)
      case .response(let response): response.status < 400
      default: true
      }
    } catch { return false }
  }
}
