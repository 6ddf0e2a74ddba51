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
    public var complaint: String?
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
    _ = try first.ask(workload.setup)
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
      let life = try live(&random)
      report.killCount += 1
      report.acknowledgedCount += life.answeredCount
      let reference = try PipeClient(program, family: workload.family, folder: copy)
      defer { reference.end() }
      _ = try reference.ask(workload.preamble)
      let complaint = try complaint(after: life, reference)
      guard let complaint else { continue }
      report.complaint = "seed \(seed), kill \(report.killCount): \(complaint)"
      return report
    }
    try FileManager.default.removeItem(at: folder)
    return report
  }

  /// The statements sent to one process before it was killed.
  private struct Life {
    var sent: [String] = []
    var answeredCount = 0
  }

  private func live(_ random: inout SeededRandom) throws -> Life {
    var life = Life()
    let victim = try PipeClient(program, family: workload.family, folder: folder)
    defer { victim.end() }
    _ = try victim.ask(workload.preamble)
    // The number of unacknowledged statements allowed: one for interactive use, or many for
    // pipelining.
    let windowMax = Gen.oneOf(&random, [1, 1, 10, 50])
    // Schedule the kill by response count rather than time, so that work is done even on a slow
    // machine or disk.
    let wantedCount = Gen.oneOf(&random, [0, 3, 30, 100])
    let delay = Double(random.below(1000)) / 100_000
    var isDoomed = false
    while life.sent.count < Self.statementCountMax {
      if !isDoomed, life.answeredCount >= wantedCount {
        victim.kill(after: delay)
        isDoomed = true
      }
      do {
        while life.sent.count - life.answeredCount < windowMax {
          life.sent.append(statement(&random))
          try victim.send(life.sent[life.sent.count - 1])
        }
      } catch {
        // The process has exited, but its earlier responses must still be read.
      }
      let answers = victim.receive()
      if answers.isEmpty { return life }
      life.answeredCount += answers.count
    }
    while case let answers = victim.receive(), !answers.isEmpty {
      life.answeredCount += answers.count
    }
    return life
  }

  /// Generates a statement that is applied atomically.
  private func statement(_ random: inout SeededRandom) -> String {
    while true {
      let statement = workload.statement(&random)
      if !workload.isDoneInParts(statement) { return statement }
    }
  }

  /// Returns the index and result of the first query whose result differs from `found`, or nil if
  /// there is none.
  private func firstDifference(
    _ client: PipeClient, _ questions: [String], _ found: [String]
  ) throws -> (place: Int, due: String)? {
    for (place, question) in questions.enumerated() {
      let answer = try client.ask([question])
      if answer != [found[place]] { return (place, answer.joined()) }
    }
    return nil
  }

  /// Returns excerpts of two strings, starting shortly before their first difference.
  private static func different(_ one: String, _ other: String) -> (String, String) {
    let sameCount = zip(one, other).prefix { $0 == $1 }.count
    func part(_ text: String) -> String {
      String(text.dropFirst(max(0, sameCount - 150)).prefix(400))
    }
    return (part(one), part(other))
  }

  /// Reopens the folder and compares it with the reference, which runs the acknowledged statements
  /// and then as many unacknowledged ones as are needed to match.
  private func complaint(after life: Life, _ reference: PipeClient) throws -> String? {
    let opened = try PipeClient(program, family: workload.family, folder: folder)
    let found: [String]
    do { found = try opened.ask(workload.preamble + workload.questions) } catch {
      return "the folder can't be opened: \(folder.path)"
    }
    opened.end()
    _ = try reference.ask(Array(life.sent[..<life.answeredCount]))
    let questions = workload.preamble + workload.questions
    // Tracks the closest match among the possible prefixes, for the failure message.
    var nearest = (place: -1, due: "", doneCount: 0)
    for doneCount in 0...life.sent.count - life.answeredCount {
      if doneCount > 0 { _ = try reference.ask([life.sent[life.answeredCount + doneCount - 1]]) }
      guard let difference = try firstDifference(reference, questions, found) else { return nil }
      if difference.place > nearest.place {
        nearest = (difference.place, difference.due, doneCount)
      }
    }
    let (due, other) = Self.different(nearest.due, found[nearest.place])
    return "\(life.answeredCount) of \(life.sent.count) statements were answered; in "
      + "\(folder.path)\nwith \(nearest.doneCount) more it is nearest, but for "
      + "\(questions[nearest.place])\n  due:   \(due)\n  found: \(other)\nnot answered:\n"
      + life.sent[life.answeredCount...].prefix(5).joined(separator: "\n")
  }
}
