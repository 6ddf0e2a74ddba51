import EngineAPI
import Foundation

/// Repeatedly kills a program in the middle of its work, and checks the data that survives.
///
///     victim:     open folder ─ statements ─► responses … killed ─ reopen ─► queries
///     reference:  a copy of it ─ the same statements, never killed ────────► the same results
///
/// Acknowledged statements must survive. A prefix of the unacknowledged ones may also survive, each
/// applied atomically.
public struct KillLoop {
  /// The outcome of a run.
  public struct Report {
    /// The first failure, or nil if there was none.
    public var failure: String?
    public var killCount = 0
    public var acknowledgedCount = 0
  }

  /// The maximum number of statements sent to one process.
  private static let statementCountMax = 2_000

  private let program: URL
  private let workload: Workload
  private let folder: URL

  /// - Parameter folder: the data directory. It is created, and then removed after a successful
  ///   run.
  public init(_ program: URL, _ workload: Workload, folder: URL) {
    self.program = program
    self.workload = workload
    self.folder = folder
  }

  public func run(killCount: Int, seed: UInt64) throws -> Report {
    var random = SeededRandom(seed: seed)
    var report = Report()
    let first = try PipeClient(program, family: workload.family, folder: folder)
    _ = try first.execute(workload.setup)
    first.end()
    let copy = folder.appendingPathExtension("copy")
    defer { try? FileManager.default.removeItem(at: copy) }
    while report.killCount < killCount {
      // Recopy each time, since an unacknowledged statement may leave hidden state, such as a
      // consumed sequence value.
      try? FileManager.default.removeItem(at: copy)
      // A family that has run no statement may have no folder yet.
      if FileManager.default.fileExists(atPath: folder.path) {
        try FileManager.default.copyItem(at: folder, to: copy)
      }
      let processRun = try runUntilKilled(&random)
      report.killCount += 1
      report.acknowledgedCount += processRun.acknowledgedCount
      let reference = try PipeClient(program, family: workload.family, folder: copy)
      defer { reference.end() }
      _ = try reference.execute(workload.sessionSetup)
      let failure = try failure(after: processRun, reference)
      guard let failure else { continue }
      report.failure = "seed \(seed), kill \(report.killCount): \(failure)"
      return report
    }
    try FileManager.default.removeItem(at: folder)
    return report
  }

  /// The statements sent to one process before it was killed.
  private struct ProcessRun {
    var sent: [String] = []
    var acknowledgedCount = 0
  }

  private func runUntilKilled(_ random: inout SeededRandom) throws -> ProcessRun {
    var processRun = ProcessRun()
    let victim = try PipeClient(program, family: workload.family, folder: folder)
    defer { victim.end() }
    _ = try victim.execute(workload.sessionSetup)
    // The number of unacknowledged statements allowed: one for interactive use, or many for
    // pipelining.
    let windowMax = Gen.oneOf(&random, [1, 1, 10, 50])
    // Schedule the kill by response count rather than time, so that work is done even on a slow
    // machine or disk.
    let wantedCount = Gen.oneOf(&random, [0, 3, 30, 100])
    let delay = Double(random.below(1000)) / 100_000
    var isKillScheduled = false
    while processRun.sent.count < Self.statementCountMax {
      if !isKillScheduled, processRun.acknowledgedCount >= wantedCount {
        victim.kill(after: delay)
        isKillScheduled = true
      }
      do {
        while processRun.sent.count - processRun.acknowledgedCount < windowMax {
          processRun.sent.append(statement(&random))
          try victim.send(processRun.sent[processRun.sent.count - 1])
        }
      } catch {
        // The process has exited, but its earlier responses must still be read.
      }
      let responses = victim.receive()
      if responses.isEmpty { return processRun }
      processRun.acknowledgedCount += responses.count
    }
    while case let responses = victim.receive(), !responses.isEmpty {
      processRun.acknowledgedCount += responses.count
    }
    return processRun
  }

  /// Generates a statement that is applied atomically.
  private func statement(_ random: inout SeededRandom) -> String {
    while true {
      let statement = workload.statement(&random)
      if !workload.isNonAtomic(statement) { return statement }
    }
  }

  /// Returns the index and result of the first query whose result differs from `found`, or nil if
  /// there is none.
  private func firstDifference(
    _ client: PipeClient, _ queries: [String], _ found: [String]
  ) throws -> (index: Int, expected: String)? {
    for (index, query) in queries.enumerated() {
      let result = try client.execute([query])
      if result != [found[index]] { return (index, result.joined()) }
    }
    return nil
  }

  /// Returns excerpts of two strings, starting shortly before their first difference.
  private static func excerpts(_ one: String, _ other: String) -> (String, String) {
    let sameCount = zip(one, other).prefix { $0 == $1 }.count
    func part(_ text: String) -> String {
      String(text.dropFirst(max(0, sameCount - 150)).prefix(400))
    }
    return (part(one), part(other))
  }

  /// Reopens the folder and compares it with the reference, which runs the acknowledged statements
  /// and then as many unacknowledged ones as are needed to match.
  private func failure(after processRun: ProcessRun, _ reference: PipeClient) throws -> String? {
    let opened = try PipeClient(program, family: workload.family, folder: folder)
    let found: [String]
    do { found = try opened.execute(workload.sessionSetup + workload.queries) } catch {
      return "the folder can't be opened: \(folder.path)"
    }
    opened.end()
    _ = try reference.execute(Array(processRun.sent[..<processRun.acknowledgedCount]))
    let queries = workload.sessionSetup + workload.queries
    // Tracks the closest match among the possible prefixes, for the failure message.
    var nearest = (index: -1, expected: "", doneCount: 0)
    for doneCount in 0...processRun.sent.count - processRun.acknowledgedCount {
      if doneCount > 0 {
        _ = try reference.execute([processRun.sent[processRun.acknowledgedCount + doneCount - 1]])
      }
      guard let difference = try firstDifference(reference, queries, found) else { return nil }
      if difference.index > nearest.index {
        nearest = (difference.index, difference.expected, doneCount)
      }
    }
    let (expected, other) = Self.excerpts(nearest.expected, found[nearest.index])
    return
      "\(processRun.acknowledgedCount) of \(processRun.sent.count) statements were answered; in "
      + "\(folder.path)\nwith \(nearest.doneCount) more it is nearest, but for "
      + "\(queries[nearest.index])\n  due:   \(expected)\n  found: \(other)\nnot answered:\n"
      + processRun.sent[processRun.acknowledgedCount...].prefix(5).joined(separator: "\n")
  }
}
