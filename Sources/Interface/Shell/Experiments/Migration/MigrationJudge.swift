import EngineAPI
import EngineHost
import Experiments
import Workbench

/// Runs a migration on a copy of the user's database, and looks for work that would stop an
/// application: a scan or a rewrite of a table while the transaction holds a blocking lock.
struct MigrationJudge {
  private let path: String
  private let hosted: HostedSession

  /// - Returns: nil unless the file's extension belongs to a family that has migrations.
  init?(_ path: String, on workbench: Workbench) throws(EngineError) {
    guard let family = workbench.families.index(forScript: path),
      workbench.families[family].shellSupport.hasMigrations
    else { return nil }
    try workbench.servers.expectLocalEngine(family)
    let isCurrent = family == workbench.current.familyIndex
    self.path = path
    hosted = try workbench.hostedSession(
      family: family, session: isCurrent ? workbench.current.sessionName : Workbench.mainSession)
  }

  /// Reports the verdict to the script, which sets its exit status.
  func run(_ contents: String, in script: ScriptContext) throws(EngineError) -> Outcome {
    let report = try rehearse(contents)
    if report.judgment.evidence == nil {
      script.noteVerdict(report.judgment.isViolated ? .violation : .untested)
    }
    return .view(name: "judge", report)
  }

  private func rehearse(_ contents: String) throws(EngineError) -> MigrationReport {
    let text = Array(contents.utf8)
    return try TrialCopy(of: hosted).rehearse { (session, rehearsal) throws(EngineError) in
      var (report, check) = (MigrationReport(file: path), Check(.rehearsal, of: "statement"))
      for (line, statement) in Self.statements(in: text, of: session) {
        let step: MigrationStep
        do throws(EngineError) { step = try rehearsal.run(statement) } catch {
          guard error.category != .interrupted else { throw error }
          check.withhold(because: "line \(line) failed: \(error.message)")
          report.failure = "line \(line) failed with \(error.code): \(error.message)"
          break
        }
        check.examine()
        let isOpen = session.transactionStatus.isOpen
        guard let danger = report.add(step, of: statement, line: line, isInTransaction: isOpen)
        else { continue }
        check.report(Anomaly("blocking statement", count: 1, witness: danger))
      }
      if report.failure == nil, session.transactionStatus.isOpen {
        report.notes.append("the file ends inside a transaction, which it does not commit")
      }
      report.judgment = check.conclude(ifEmpty: "the file has no statements")
      return report
    }
  }

  /// Each statement without its leading comments, and the line on which it starts.
  private static func statements(in text: [UInt8], of session: any Session) -> [(Int, String)] {
    var (found, start, line) = ([(Int, String)](), 0, 1)
    func lineCount(_ bytes: ArraySlice<UInt8>) -> Int { bytes.count { $0 == UInt8(ascii: "\n") } }
    while start < text.count {
      var end = text.count
      switch session.extent(of: text.span.extracting(start..<end), isAtEnd: true) {
      case .statement(let count), .statementUnlessContinued(let count): end = start + max(1, count)
      // A backslash command also ends the text. It fails as a statement, and hides nothing.
      case .blank, .incomplete: break
      }
      let tokens = session.promptSupport?.tokens(
        in: String(decoding: text[start..<end], as: UTF8.self))
      guard let token = tokens?.first(where: { $0.kind != .comment }) else { return found }
      let first = min(start + token.range.lowerBound, end)
      found.append(
        (line + lineCount(text[start..<first]), String(decoding: text[first..<end], as: UTF8.self)))
      (line, start) = (line + lineCount(text[start..<end]), end)
    }
    return found
  }
}
