import EngineAPI
import Workbench

/// The few stored rows on which an answer still differs from the solution.
///
/// Invariants:
/// 1. Rows are removed with the family's own statements, so the data keeps its constraints.
/// 2. The difference stays of the same kind, and some data remains.
///
/// **Source:** A. Zeller and R. Hildebrandt, "Simplifying and Isolating Failure-Inducing Input".
struct Counterexample {
  private static let trialCountMax = 200
  private static let storedRowCountMax = 5000
  /// More rows explain nothing.
  private static let shownRowCountMax = 12

  private let answer: Input
  private let solution: Input
  private let query: Exercise.Query
  private var stage: LessonSandbox
  private var difference: ResultDifference
  private var tables: [GradingSupport.Table] = []
  /// Those that one of the two statements reads.
  private var shown: [GradingSupport.Table] = []
  private var trialCount = 0

  /// - Parameter stage: a copy with the data on which the answer fails.
  /// - Returns: nil if the family cannot remove rows, or too many remain.
  init?(
    for answer: Input, against solution: Input, in query: Exercise.Query, on stage: LessonSandbox
  )
    throws(EngineError)
  {
    guard let found = stage.difference(of: answer, from: solution, in: query),
      found.kind != .columns
    else { return nil }
    (self.answer, self.solution, self.query) = (answer, solution, query)
    (self.stage, difference) = (stage, found)
    let support = stage.gradingSupport
    let names = support.namesQuery.flatMap(stage.values)?.rows.map(\.text) ?? []
    tables = support.tables(names)
    let words = Set((answer.text + " " + solution.text).lowercased().split { !$0.isWord })
    shown = tables.filter { table in
      table.name?.lowercased().split { !$0.isWord }.last.map(words.contains) != false
    }
    guard !shown.isEmpty, rowCount(of: tables, on: stage) <= Self.storedRowCountMax else {
      return nil
    }
    // A row can go once those that refer to it have gone.
    var count = Int.max
    while case let left = rowCount(of: tables, on: self.stage), left < count {
      count = left
      for table in tables { try shrink(table) }
    }
    guard rowCount(of: shown, on: self.stage) <= Self.shownRowCountMax else { return nil }
  }

  var lines: [String] {
    func block(_ title: String, _ result: QueryResult?) -> [String] {
      let rows = result?.rows.map(\.text) ?? []
      guard rows.count > 1 else { return ["\(title) \(rows.first ?? "no rows")"] }
      return [title] + Verdict.excerpt(rows).map { "  \($0)" }
    }
    let data = shown.flatMap { table -> [String] in
      let result = stage.values(of: table.query)
      let names = result.map { $0.names.count > 1 ? " (\($0.names.joined(separator: ", ")))" : "" }
      return block("\(table.title)\(result?.rows.isEmpty == false ? names ?? "" : ""):", result)
    }
    return ["With only this data:"] + data.map { "  \($0)" } + block("It gives:", difference.found)
      + block("Expected:", difference.expected)
  }

  private func rowCount(of tables: [GradingSupport.Table], on stage: LessonSandbox) -> Int {
    tables.reduce(0) { $0 + (stage.values(of: $1.query)?.rows.count ?? 0) }
  }

  /// Tries to remove all rows, then each half, and so on.
  private mutating func shrink(_ table: GradingSupport.Table) throws(EngineError) {
    var count = rowCount(of: [table], on: stage)
    var size = count
    while size > 0 {
      var start = 0
      while start < count, trialCount < Self.trialCountMax {
        let range = start..<min(count, start + size)
        guard try remove(range, from: table) else {
          start = range.upperBound
          continue
        }
        count -= range.count
      }
      size = size == 1 ? 0 : (size + 1) / 2
    }
  }

  private mutating func remove(_ range: Range<Int>, from table: GradingSupport.Table)
    throws(EngineError) -> Bool
  {
    trialCount += 1
    let transaction = stage.openTransactions.isEmpty ? stage.gradingSupport.transaction : nil
    let copy = transaction == nil ? try stage.copied() : stage
    if let transaction { _ = copy.run(transaction.begin) }
    guard !copy.run(table.removal(range)).hasFailed,
      let found = copy.difference(of: answer, from: solution, in: query),
      found.kind == difference.kind, rowCount(of: shown, on: copy) > 0,
      transaction.map({ copy.run($0.commit).hasFailed }) != true
    else {
      if let transaction { _ = copy.run(transaction.rollback) }
      return false
    }
    (stage, difference) = (copy, found)
    return true
  }
}

extension Character {
  fileprivate var isWord: Bool { isLetter || isNumber || self == "_" }
}
