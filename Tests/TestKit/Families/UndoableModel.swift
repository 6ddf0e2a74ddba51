import EngineAPI
import EngineHost
import Testing

/// A value-type model of an engine's expected contents. See
/// ``FamilyHarness/checkModel(_:_:seeds:steps:)``.
public protocol UndoableModel {
  /// Statements that bring an empty engine to the model's initial state.
  var setup: [String] { get }
  /// Lists of lines that must leave the data as it is: restarts, crashes, checkpoints.
  var maintenance: [[String]] { get }

  /// Generates a change, applies it to the model, and returns the line that applies it to the
  /// engine.
  mutating func change(_ random: inout SeededRandom) -> String

  /// Compares the engine with the model, and checks the invariants of its structures.
  /// - Returns: the first violation, or nil if there is none.
  func violation(in harness: FamilyHarness) throws -> String?
}

extension FamilyHarness {
  /// Applies random changes to an engine and a model, mixed with maintenance, `\undo` and `\redo`,
  /// and compares the two after every step.
  public static func checkModel(
    _ family: Family, _ first: some UndoableModel, seeds: Int, steps: Int,
    sourceLocation: SourceLocation = #_sourceLocation
  ) {
    forAll(seeds: seeds, sourceLocation: sourceLocation) { random in
      let harness = try FamilyHarness(family)
      var model = first
      func failure(after lines: [String]) throws -> String? {
        for line in lines {
          let output = harness.run(line)
          if output.hasPrefix("ERROR") || output.hasPrefix("(error)") {
            return "\(line.prefix(200)) failed: \(output.prefix(200))"
          }
        }
        return try model.violation(in: harness).map {
          "after \(lines.map { $0.prefix(200) }): \($0)"
        }
      }
      if let failure = try failure(after: model.setup) { return failure }
      var undoCount = 0
      for _ in 0..<steps {
        let (before, newest) = (model, harness.host.journal.newestChange)
        let line = model.change(&random)
        if let failure = try failure(after: [line]) { return failure }
        let isUndoable = !line.hasPrefix("\\") && harness.host.journal.newestChange != newest
        if isUndoable, random.chance(1, in: 6) {
          let after = model
          model = before
          undoCount += 1
          if let failure = try failure(after: ["\\undo"]) {
            return "\(line.prefix(200)), \(failure)"
          }
          guard random.chance(1, in: 3) else { continue }
          model = after
          if let failure = try failure(after: ["\\redo"]) { return failure }
        } else if random.chance(1, in: 4) {
          if let failure = try failure(after: Gen.oneOf(&random, model.maintenance)) {
            return failure
          }
        }
      }
      return undoCount > 0 ? nil : "no change was undone"
    }
  }

  /// The engine, which a restart or an undo replaces.
  public var runningEngine: any Engine { host.engine }

  /// The outcome of a statement, before it is rendered.
  public func outcome(of statement: String) throws -> Outcome {
    let bytes = Array(statement.utf8)
    return try host.execute(bytes.span, in: try host.hostedSession(named: HostedSession.mainName))
  }

  /// The rows of a query, with an empty string for null.
  public func cells(of query: String) throws -> [[String]] {
    guard case .rows(let source) = try outcome(of: query) else { return [] }
    var rows: [[String]] = []
    while let batch = try source.nextBatch() {
      for row in 0..<batch.rowCount {
        rows.append(
          (0..<batch.columnCount).map {
            String(decoding: batch.cell(row: row, column: $0) ?? [], as: UTF8.self)
          })
      }
    }
    return rows
  }
}
