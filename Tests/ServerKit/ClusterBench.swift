import EngineAPI
import EngineHost
import Rendering
import TestKit
import Testing
import Topologies

/// A multi-node cluster of one family for tests. Each input line produces one line of output.
///
/// | Line | Target |
/// | --- | --- |
/// | `get a` | the current leader |
/// | `n2: get a`, `B: get a`, `B@n2: get a` | a node, a session, a session at a node |
/// | `\stop n1`, `\advance 1s` | the cluster |
/// | `\pass 500` | the clock, in milliseconds |
/// | `\undo`, `\crash`, `\perform` | the host |
/// | `\claim TOPIC` | a view's conclusion |
package final class ClusterBench {
  package let host: EngineHost
  private let clock = VirtualClock()
  package let interrupt = InterruptFlag()
  /// Formats the view that `\versions` reads. Its type is internal to `Topologies`.
  package var describeVersions: (any ViewModel) -> String = { _ in "no format for versions" }

  /// - Parameter topology: the arguments of `\topology`, or nil for a single node.
  package init(_ family: Family, _ topology: String?, disk: any Disk = MemoryDisk())
    throws(EngineError)
  {
    var family = family
    if let topology {
      let words = topology.split(separator: " ").map(String.init)
      family = try Topology(parsing: words).replicating(family)
    }
    host = try EngineHost(
      EngineHost.Configuration(
        family: family, clock: WorkbenchClock(virtual: clock),
        budget: StatementBudget(interrupt: interrupt), seed: 1), disk: disk)
  }

  package var model: (any ClusterModel)? { (host.engine as? ClusterEngine)?.model }
  package var capabilities: ClusterCapabilities? { model?.cluster.capabilities }

  /// Checks a golden script whose blocks each begin with `\topology FAMILY …`.
  package static func check(
    _ script: GoldenScript, among families: [Family],
    versions: ((any ViewModel) -> String)? = nil, sourceLocation: SourceLocation = #_sourceLocation
  ) throws {
    var bench: ClusterBench?
    try script.check(sourceLocation: sourceLocation, beforeBlock: { bench = nil }) { line in
      guard line.hasPrefix("\\topology ") else { return bench?.run(line) ?? "no topology" }
      let words = line.split(separator: " ", maxSplits: 2)
      let family = try #require(families.first { $0.name == words[1] })
      do throws(EngineError) { bench = try ClusterBench(family, String(words[2])) } catch {
        return "error \(error.code): \(error.message)"
      }
      if let versions { bench?.describeVersions = versions }
      return ""
    }
  }

  package func run(_ line: String) -> String {
    var output: String
    do throws(EngineError) { output = try outcome(of: line) } catch {
      output = "error \(error.code): \(error.message)"
    }
    for event in host.takeEvents() {
      switch event {
      case .finished(let session, .success(let outcome)):
        output += "; \(session.name) gets \((try? Renderer.brief(outcome)) ?? "?")"
      case .finished(let session, .failure(let error)):
        output += "; \(session.name) gets error \(error.code)"
      case .pushed(let session, _): output += "; \(session.name) hears something"
      }
    }
    return output
  }

  private func outcome(of line: String) throws(EngineError) -> String {
    guard line.hasPrefix("\\") else { return try execute(line) }
    let words = line.dropFirst().split(separator: " ").map(String.init)
    switch words[0] {
    case "pass":
      clock.advance(byMilliseconds: Int64(words[1]) ?? 0)
      try host.advance()
    case "undo": try undo(stepCount: 1, skipsIdle: true)
    case "crash": try host.crash()
    case "connect": return try execute(line)
    case "perform": return try Renderer.brief(try host.perform(.checkpoint))
    case "versions":
      let view = try host.engine.viewModel(of: words[1], arguments: Array(words.dropFirst(2)))
      return describeVersions(view)
    case "claim":
      return try host.engine.viewModel(of: words[1], arguments: []).claim?.words ?? "nothing"
    default:
      let outcome = try execute(line, in: ClusterCommand.sessionName)
      if case .view(_, let viewModel) = outcome { return viewModel.claim?.words ?? "" }
      return try Renderer.brief(outcome)
    }
    return "done"
  }

  package func undo(stepCount: Int, skipsIdle: Bool) throws(EngineError) {
    guard let position = host.journal.undoPosition(stepCount: stepCount, skipsIdle: skipsIdle)
    else {
      throw EngineError("history", .usage, "nothing has been changed yet")
    }
    try host.rewind(to: position)
  }

  private func execute(_ line: String) throws(EngineError) -> String {
    var (name, text) = (HostedSession.mainName, line)
    if let colon = line.firstIndex(of: ":"), line[colon...].hasPrefix(": "),
      line[..<colon].allSatisfy({ $0.isLetter || $0.isNumber || $0 == "@" })
    {
      (name, text) = (String(line[..<colon]), String(line[colon...].dropFirst(2)))
      if name.hasPrefix("n"), Int(name.dropFirst()) != nil { name = "@\(name)" }
    }
    let outcome = try execute(text, in: name)
    let remarks = outcome.notices.map { " (\($0.text))" }.joined()
    let output = try Renderer.brief(outcome)
    return (output.isEmpty ? "nothing" : output) + remarks
  }

  private func execute(_ text: String, in session: String) throws(EngineError) -> Outcome {
    let bytes = Array(text.utf8)
    return try host.execute(bytes.span, in: try host.hostedSession(named: session))
  }
}
