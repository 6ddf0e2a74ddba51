import EngineAPI
import Experiments

/// The result of `\judge` for a migration: each statement's locks and work, and safer ways.
struct MigrationReport: ViewModel {
  struct Statement: Equatable, Sendable {
    var line: Int
    var text: String
    var locks: [Lock]
    /// Whether the transaction is still open afterward, and so keeps its locks.
    var isInTransaction: Bool
    var work: [String]
    /// Nil unless the statement would stop an application.
    var danger: String?
    var remedy: String?
    var saferStatements: [String]
  }

  struct Lock: Equatable, Sendable {
    var lock: TableLock
    /// The line that took it.
    var line: Int
  }

  var file: String
  var statements: [Statement] = []
  var notes: [String] = []
  /// The error that ended the rehearsal.
  var failure: String?
  var judgment = Judgment.unchecked(reason: "no statement has run")

  /// - Returns: the statement's danger, if it has one.
  mutating func add(_ step: MigrationStep, of text: String, line: Int, isInTransaction: Bool)
    -> String?
  {
    let earlier = statements.last?.isInTransaction == true ? statements.last?.locks ?? [] : []
    func origin(of lock: TableLock) -> Int {
      earlier.first { $0.lock.tableID == lock.tableID && $0.lock.mode == lock.mode }?.line ?? line
    }
    let dangers = step.passes.compactMap { pass -> String? in
      guard let lock = pass.obstructingLock else { return nil }
      let holder = origin(of: lock) == line ? "its lock" : "the lock of line \(origin(of: lock))"
      return "line \(line) \(pass.clause) "
        + "while \(holder) blocks \(lock.blocked.rawValue) of \(lock.table)"
    }
    var work: [String] = []
    for pass in step.passes where !work.contains(pass.summary) { work.append(pass.summary) }
    statements.append(
      Statement(
        line: line, text: Excerpt.line(of: Array(text.utf8)[...], lengthMax: 100),
        locks: step.locks.map { Lock(lock: $0, line: origin(of: $0)) },
        isInTransaction: isInTransaction, work: work,
        danger: dangers.first, remedy: step.remedy, saferStatements: step.saferStatements))
    notes += step.notes.map { "line \(line) \($0)" }
    return dangers.first
  }

  func figure() -> Figure {
    let rows = statements.map { statement in
      let locks = statement.locks.map {
        "\($0.lock.table): \($0.lock.blocked.rawValue)"
          + ($0.line == statement.line ? "" : " (line \($0.line))")
      }
      return FigureTable.Row(
        [
          "\(statement.line)", statement.text, locks.joined(separator: "; "),
          statement.work.joined(separator: ", "),
        ], role: statement.danger == nil ? .plain : .bad)
    }
    let headings: [FigureTable.Heading] = [
      .init("line", alignsRight: true), .init("statement"), .init("blocks"), .init("work"),
    ]
    var parts: [Figure] = rows.isEmpty ? [] : [.table(FigureTable(headings, rows: rows))]
    for statement in statements {
      guard let danger = statement.danger else { continue }
      var notes = [FigureNote("danger", FigureText(danger, .bad))]
      notes += statement.remedy.map { [FigureNote("safer", FigureText($0))] } ?? []
      parts.append(.notes(notes + statement.saferStatements.map { .init("", "\($0, .accent)") }))
    }
    var remarks = notes.map { FigureNote("note", FigureText($0, .warning)) }
    if let failure, judgment.isViolated {
      remarks.append(FigureNote("error", FigureText(failure, .bad)))
    }
    if !remarks.isEmpty { parts.append(.notes(remarks)) }
    let verdict = judgment.text(pass: "no scan or rewrite under a blocking lock")
    return .panel(
      Figure.Panel(
        title: "judge", subject: file, facts: ["rehearsed on a copy"],
        body: .stack(parts + [.notes([FigureNote("", verdict)])]), claim: nil))
  }
}
