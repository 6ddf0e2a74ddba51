import EngineAPI
import EngineHost
import Samples
import Topologies
import Workbench

extension MetaCommand {
  /// `\sample`: loads sample data.
  static let sampleCommand = MetaCommand(
    name: "sample", group: .data, syntax: "[NAME [SEED]]", isBuiltInOnly: true,
    summary: "load sample data into the current family",
    details: [
      "With no argument, \\sample lists the available samples.",
      "The sample data (customers, friends, sensors and messages) is the same in every "
        + "family, but is modeled in the way that is typical for that kind of database. A "
        + "different SEED generates different "
        + "data. `\\undo` removes the whole sample.",
    ],
    examples: [.init("\\sample shop", "loads customers, products and orders")],
    argument: .words(Sample.allCases.map(\.rawValue))
  ) { (call) throws(EngineError) in
    guard let name = call.arguments.first else {
      return call.page([.rows(Sample.allCases.map { ("\\sample \($0)", $0.summary) })])
    }
    guard let sample = Sample(rawValue: name) else {
      let names = Sample.allCases.map(\.rawValue)
      throw .usage(
        "there is no sample '\(name)'",
        hint: NearestName.hint(name, among: names) ?? "Available: \(names.joined(separator: ", "))")
    }
    let seed = call.arguments.count > 1 ? UInt64(call.arguments[1]) : 1
    guard let seed else { throw call.usageError() }
    let script = try call.workbench.add(sample, seed: seed)
    return .view(
      name: "sample", HelpPage(lines: ["\(script.contents). Try:", "  \(script.exampleQuery)"]))
  }
}

extension Workbench {
  /// Loads a sample into the current family as a single undo step.
  fileprivate func add(_ sample: Sample, seed: UInt64) throws(EngineError) -> SampleScript {
    let session = try currentSession()
    let family = session.host.family
    guard var script = sample.script(for: family, seed: seed) else {
      throw .usage("\(family.name) has no sample '\(sample)'")
    }
    if engines.isReplicated(current.familyIndex), let opening = script.clusterOpening {
      script.statements[0] = opening
    }
    if let probe = script.probe, isLoaded(probe, in: session) {
      throw .usage(
        "the sample '\(sample)' is already loaded", hint: "\\undo reverts the last change.")
    }
    let name = "\\sample \(sample)"
    steps.hold(as: name)
    defer { steps.release() }
    let sizeBytes = script.statements.reduce(0) { $0 + $1.utf8.count }
    try session.host.runStep(
      named: name, sizeBytes: sizeBytes, isRolledBack: script.rollback != nil
    ) { () throws(EngineError) in
      do throws(EngineError) {
        for statement in script.statements {
          _ = try execute(Array(statement.utf8).span, in: session)
        }
      } catch {
        if let abandoning = script.rollback {
          _ = try execute(Array(abandoning.utf8).span, in: session)
        }
        throw error
      }
    }
    if let index = Sample.allCases.firstIndex(of: sample) {
      samples.note(at: index, in: session.host)
    }
    return script
  }

  /// Whether a line is a `\sample` command that has run before, and whose data is still there.
  func holdsSample(loadedBy line: String) -> Bool {
    guard let sample = Sample.allCases.first(where: { line == "\\sample \($0)" }) else {
      return false
    }
    // A load is named after its sample, and is never found for the user's own tables.
    return samples.load()?.name.contains(sample.rawValue) == true
  }

  private func isLoaded(_ probe: String, in session: HostedSession) -> Bool {
    do throws(EngineError) {
      return switch try execute(Array(probe.utf8).span, in: session) {
      case .reply(let reply): reply != .integer(0)
      case .response(let response): response.status < 400
      default: true
      }
    } catch { return false }
  }
}
