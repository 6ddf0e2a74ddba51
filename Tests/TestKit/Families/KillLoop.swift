import EngineAPI
import Foundation

/// Kills a program in the middle of its work, again and again, and looks at what is left.
///
///     victim:     open folder ─ statements ─► answers … killed ─ open again ─► questions
///     reference:  a copy of it ─ the same statements, never killed ──────────► the same answers
///
/// What was answered must be there. Of what was sent and not answered a first part may be there,
/// each statement whole or not at all.
public struct KillLoop {
  /// How far a loop came.
  public struct Report {
    /// What went wrong first; nil if nothing did.
    public var complaint: String?
    public var killCount = 0
    public var acknowledgedCount = 0
  }

  /// No more statements than this go into one life.
  private static let statementCountMax = 2_000

  private let program: URL
  private let workload: Workload
  private let folder: URL

  /// - Parameter folder: is made, and removed after a run without a complaint.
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
      // What a statement without an answer leaves may be out of sight: a number that was drawn.
      try? FileManager.default.removeItem(at: copy)
      // A family that has been asked nothing may have no folder yet.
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

  /// What one process was sent until it was killed.
  private struct Life {
    var sent: [String] = []
    var answeredCount = 0
  }

  private func live(_ random: inout SeededRandom) throws -> Life {
    var life = Life()
    let victim = try PipeClient(program, family: workload.family, folder: folder)
    defer { victim.end() }
    _ = try victim.ask(workload.preamble)
    // How many statements wait for their answers: one as people type, many as programs do.
    let windowMax = Gen.oneOf(&random, [1, 1, 10, 50])
    // Counted in answers, so that a life holds work on a slow machine and with a slow disk, too.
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
        // The process is gone; what it had answered before is still to be read.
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

  /// One that is done whole or not at all.
  private func statement(_ random: inout SeededRandom) -> String {
    while true {
      let statement = workload.statement(&random)
      if !workload.isDoneInParts(statement) { return statement }
    }
  }

  /// The first question that is answered otherwise than elsewhere, with its answer; nil if none is.
  private func firstDifference(
    _ client: PipeClient, _ questions: [String], _ found: [String]
  ) throws -> (place: Int, due: String)? {
    for (place, question) in questions.enumerated() {
      let answer = try client.ask([question])
      if answer != [found[place]] { return (place, answer.joined()) }
    }
    return nil
  }

  /// Two texts from shortly before the place where they part.
  private static func different(_ one: String, _ other: String) -> (String, String) {
    let sameCount = zip(one, other).prefix { $0 == $1 }.count
    func part(_ text: String) -> String {
      String(text.dropFirst(max(0, sameCount - 150)).prefix(400))
    }
    return (part(one), part(other))
  }

  /// Opens the folder again and compares with the reference, which does what was answered, and then
  /// of the rest as much as makes it the same.
  private func complaint(after life: Life, _ reference: PipeClient) throws -> String? {
    let opened = try PipeClient(program, family: workload.family, folder: folder)
    let found: [String]
    do { found = try opened.ask(workload.preamble + workload.questions) } catch {
      return "the folder can't be opened: \(folder.path)"
    }
    opened.end()
    _ = try reference.ask(Array(life.sent[..<life.answeredCount]))
    let questions = workload.preamble + workload.questions
    // How far the answers are the same after each statement that may have been done.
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
