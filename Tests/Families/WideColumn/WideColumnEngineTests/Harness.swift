import EngineAPI
import Rendering
import TestKit

@testable import WideColumnEngine

/// A cql engine on an in-memory disk with a manual clock. It takes statements and returns uncolored
/// terminal output.
final class Harness {
  let disk: any Disk
  let clock = VirtualClock()
  private(set) var engine: WideColumnEngine
  private var sessions: [String: WideColumnSession] = [:]
  private let renderer = Renderer.unlimited()

  init(disk: any Disk = MemoryDisk(), seed: UInt64 = 1) throws(EngineError) {
    self.disk = disk
    engine = try WideColumnEngine(
      environment: Environment(
        time: clock, disk: disk, interrupt: InterruptFlag(), seed: seed))
  }

  /// Reopens the engine from its disk.
  func reopen() throws(EngineError) {
    sessions = [:]
    let strictness = engine.environment.strictness
    let scope = exchange(&strictness.scope, with: .exempt)
    defer { strictness.scope = scope }
    engine = try WideColumnEngine(environment: engine.environment)
  }

  /// Clears the disk, then creates and selects the keyspace `ks`.
  func reset() throws(EngineError) {
    do throws(DiskError) { try disk.restore(DiskImage()) } catch { throw .device(error) }
    try reopen()
    try execute(
      "CREATE KEYSPACE ks WITH replication = "
        + "{'class': 'SimpleStrategy', 'replication_factor': 1}")
    try execute("USE ks")
  }

  func session(_ name: String = "main") -> WideColumnSession {
    if let session = sessions[name] { return session }
    guard let session = engine.openSession(named: name) as? WideColumnSession else {
      preconditionFailure("the engine opens its own sessions")
    }
    sessions[name] = session
    return session
  }

  @discardableResult
  func execute(
    _ statement: String, _ parameters: Parameters = .none
  ) throws(EngineError) -> Outcome {
    try engine.advance()
    let bytes = Array(statement.utf8)
    return try session().execute(bytes.span, parameters: parameters)
  }

  /// Runs one line and returns its terminal output. `advance 500` advances the clock by 500 ms.
  /// `flush`, `compact`, `reopen`, `crash`, `why` and `view TOPIC …` act on the engine.
  func run(_ line: String) -> String {
    do throws(EngineError) {
      return try output(for: line)
    } catch {
      return "\(error.code): \(error.message)"
    }
  }

  private func output(for line: String) throws(EngineError) -> String {
    // Split only a prefix, since commands are short but a statement can be megabytes long.
    let words = line.prefix(200).split(separator: " ").map(String.init)
    switch words.first {
    case "advance":
      clock.advance(byMilliseconds: words.last.flatMap { Int64($0) } ?? 0)
      try engine.advance()
      return "ok"
    case "flush": return rendered(try engine.perform(.flush))
    case "compact": return rendered(try engine.perform(.compact(oneStep: false)))
    case "crash":
      do throws(DiskError) { try disk.crash() } catch { throw .device(error) }
      try reopen()
      try execute("USE ks")
      return "ok"
    case "reopen":
      try engine.close()
      try reopen()
      try execute("USE ks")
      return "ok"
    case "why":
      guard let viewModel = session().why() else { return "nothing" }
      return rendered(viewModel.figure())
    case "view":
      let viewModel = try engine.viewModel(of: words[1], arguments: Array(words.dropFirst(2)))
      return rendered(viewModel.figure())
    default: return rendered(try execute(line))
    }
  }

  private func rendered(_ outcome: Outcome) -> String {
    if case .tag(let tag, _) = outcome { return tag.isEmpty ? "ok" : tag }
    let output = TextBuffer()
    do throws(EngineError) { try renderer.render(outcome, to: output) } catch {
      return "\(error.code): \(error.message)"
    }
    return trimmed(output.take())
  }

  private func rendered(_ figure: Figure) -> String {
    let output = TextBuffer()
    renderer.render(figure, to: output)
    return trimmed(output.take())
  }

  private func trimmed(_ text: String) -> String {
    text.split(separator: "\n", omittingEmptySubsequences: true)
      .map { line in
        var line = line
        while line.last == " " { line.removeLast() }
        return String(line)
      }.joined(separator: "\n")
  }
}
