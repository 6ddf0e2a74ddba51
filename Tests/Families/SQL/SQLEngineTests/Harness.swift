import EngineAPI
import Rendering
import TestKit

@testable import SQLEngine

/// A sql engine on an in-memory disk with a manual clock. It takes statements and returns uncolored
/// terminal output.
final class Harness {
  let disk: any Disk
  let clock = VirtualClock()
  let interrupt: InterruptFlag
  private(set) var engine: SQLEngine
  /// Whether `run` also shows the notices of a statement that returns no rows, or fails.
  var showsNotices = false
  private var sessions: [String: any Session] = [:]
  private let renderer = Renderer.unlimited()

  init(
    disk: any Disk = MemoryDisk(), seed: UInt64 = 1,
    budget: StatementBudget = StatementBudget(interrupt: InterruptFlag())
  ) throws(EngineError) {
    self.disk = disk
    interrupt = budget.interrupt
    engine = try SQLEngine(
      environment: Environment(
        time: clock, disk: disk, budget: budget, seed: seed))
  }

  /// Reopens the engine from its disk.
  func reopen() throws(EngineError) {
    sessions = [:]
    let strictness = engine.environment.strictness
    let scope = exchange(&strictness.scope, with: .exempt)
    defer { strictness.scope = scope }
    engine = try SQLEngine(environment: engine.environment)
  }

  /// Clears the disk and reopens the engine.
  func reset() throws(EngineError) {
    do throws(DiskError) { try disk.restore(DiskImage()) } catch { throw .device(error) }
    try reopen()
  }

  func session(_ name: String = "main") -> any Session {
    if let session = sessions[name] { return session }
    let session = engine.openSession(named: name)
    sessions[name] = session
    return session
  }

  func closeSession(_ name: String) {
    sessions.removeValue(forKey: name)?.close()
  }

  /// Runs one line and returns its terminal output, followed by the results of completed waits. `B:
  /// SELECT 1` runs in session B, and `advance 500` advances the clock by 500 ms. `crash`,
  /// `reopen`, `checkpoint`, `flushBuffers`, `recovery`, `why [SESSION]` and `view TOPIC …` act on
  /// the engine. `earlier STATEMENT` stores what only an earlier release accepted.
  func run(_ line: String) -> String {
    do throws(EngineError) {
      return try output(for: line)
    } catch {
      return "\(error.code): \(error.message)"
    }
  }

  private func output(for line: String) throws(EngineError) -> String {
    let words = line.split(separator: " ").map(String.init)
    switch words.first {
    case "advance":
      clock.advance(byMilliseconds: words.last.flatMap { Int64($0) } ?? 0)
      try engine.advance()
      return takeEvents().joined(separator: "\n")
    case "earlier":
      return try engine.environment.strictness.run(in: .exempt) { () throws(EngineError) in
        try output(for: words.dropFirst().joined(separator: " "))
      }
    case "crash":
      do throws(DiskError) { try disk.crash() } catch { throw .device(error) }
      try reopen()
      return ""
    case "reopen":
      try engine.close()
      try reopen()
      return ""
    case "checkpoint": return rendered(try engine.perform(.checkpoint))
    case "settle":
      try engine.flushBuffers()
      return ""
    case "recovery": return rendered(engine.recovery.figure())
    case "why":
      let name = words.count > 1 ? words[1] : "main"
      return session(name).why().map { rendered($0.figure()) } ?? "nothing has been run"
    case "view":
      let viewModel = try engine.viewModel(of: words[1], arguments: Array(words.dropFirst(2)))
      return rendered(viewModel.figure())
    default: return try statement(line)
    }
  }

  private func statement(_ line: String) throws(EngineError) -> String {
    var name = "main"
    var text = line
    if let colon = line.firstIndex(of: ":"), colon < line.firstIndex(of: " ") ?? line.endIndex {
      name = String(line[..<colon])
      text = String(line[line.index(after: colon)...].drop { $0 == " " })
    }
    try engine.advance()
    var lines: [String] = []
    do throws(EngineError) {
      lines.append(rendered(try session(name).execute(text)))
    } catch {
      lines.append(rendered(error))
    }
    return (lines + takeEvents()).joined(separator: "\n")
  }

  /// Returns the statement's rows, one line each, or its error.
  func rows(_ statement: String, in name: String = "probe") -> [String] {
    do throws(EngineError) {
      guard case .rows(let source) = try session(name).execute(statement) else { return [] }
      var lines: [String] = []
      while let batch = try source.nextBatch() {
        for row in 0..<batch.rowCount {
          lines.append(
            (0..<source.columns.count).map { column in
              batch.cell(row: row, column: column).map { String(decoding: $0, as: UTF8.self) }
                ?? "-"
            }.joined(separator: "|"))
        }
      }
      return lines
    } catch {
      return ["\(error.code): \(error.message)"]
    }
  }

  /// Returns the results of completed waits, labeled by session.
  private func takeEvents() -> [String] {
    engine.events.take().compactMap { event in
      guard case .finished(let wait) = event else { return nil }
      return switch wait.result {
      case .success(let outcome): "\(wait.session)> \(rendered(outcome))"
      case .failure(let error): "\(wait.session)> \(rendered(error))"
      }
    }
  }

  private func rendered(_ outcome: Outcome) -> String {
    if case .blocked = outcome { return "(blocked)" }
    if case .tag(let tag, let notices) = outcome { return rendered(notices: notices) + tag }
    let output = TextBuffer()
    do throws(EngineError) { try renderer.render(outcome, to: output) } catch {
      return rendered(error)
    }
    return trimmed(output.take())
  }

  private func rendered(_ error: EngineError) -> String {
    rendered(notices: error.notices) + "\(error.code): \(error.message)"
  }

  private func rendered(notices: [Notice]) -> String {
    guard showsNotices else { return "" }
    let output = TextBuffer()
    renderer.render(noticesOf: .tag("", notices: notices), to: output)
    return output.take()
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
