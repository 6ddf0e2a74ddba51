import Topologies
import Experiments
import EngineAPI
import Workbench

/// One statement of an `\operation`.
struct OperationStep {
  /// When it runs: always, after a yes, after a no, or once for each value of the previous result.
  enum Condition: String { case then, `if`, `else`, each }

  var condition: Condition
  var family: Int
  var text: String
}

/// One client's progress through an operation. It yields a statement at a time, so that the judge
/// can interleave clients, or disconnect one between two statements.
final class OperationCall {
  typealias Arguments = [(name: String, value: String)]

  let arguments: Arguments
  /// The values of the last result. A statement without one, such as COMMIT, leaves them unchanged.
  private(set) var values: [String] = []
  var failure: String?
  private let allSteps: [OperationStep]
  private var steps: ArraySlice<OperationStep>
  private var current: OperationStep?
  /// The values of `$it` for which the current step has yet to run.
  private var items: ArraySlice<String> = []
  /// The results of `\gset`, the newest first, and the argument of the current statement's.
  private var variables: [(name: String, value: VariableValue?)] = []
  private var variablePrefix: String?

  init(_ steps: [OperationStep], _ arguments: Arguments) {
    (allSteps, self.steps, self.arguments) = (steps, steps[...], arguments)
  }

  /// The current statement's position in the operation, from 1.
  var statementNumber: Int { allSteps.count - steps.count }

  func restart() { (steps, items, values, variables) = (allSteps[...], [], [], []) }

  var isYes: Bool { !["0", "f", "false"].contains(values.first?.lowercased() ?? "0") }

  func nextStatement(of families: [Family]) -> (family: Int, text: String)? {
    while items.isEmpty, let step = steps.popFirst() {
      current = step
      if step.condition == .each {
        (items, values) = (values[...], [])
      } else if step.condition == .then || isYes == (step.condition == .if) {
        items = [values.first ?? ""]
      }
    }
    guard failure == nil, let current, let item = items.popFirst() else { return nil }
    let gset = current.text.firstMatch(of: /\s\\gset(?:\s+(\w+))?\s*$/)
    variablePrefix = gset.map { String($0.1 ?? "") }
    let typed = String(current.text[..<(gset?.range.lowerBound ?? current.text.endIndex)])
    let name = families[current.family].name
    let texts = variables.map { ($0.name, $0.value?.text(in: name) ?? "NULL") }
    let text =
      texts.isEmpty
      ? typed : String(decoding: LoadDefinition.filling(typed, with: texts), as: UTF8.self)
    let parts = text.split(separator: "$", omittingEmptySubsequences: false)
    let known = arguments + [("it", item)]
    let rest = parts.dropFirst().map { part -> String in
      let name = part.prefix { $0.isLetter || $0.isNumber || $0 == "_" }
      return (known.first { $0.name == name }?.value ?? "$\(name)") + part.dropFirst(name.count)
    }
    return (current.family, String(parts[0]) + rest.joined())
  }

  func receive(_ outcome: Outcome, from family: Family) throws(EngineError) {
    var outcome = outcome
    if let variablePrefix {
      let result = RecordedResult { [outcome] in outcome }
      if let error = result.thrownError { throw error }
      variables = try (result.namedValues(prefix: variablePrefix, in: family) ?? []) + variables
      outcome = result.makeOutcome?() ?? outcome
    }
    guard let new = try Self.values(of: outcome) else { return }
    values = current?.condition == .each ? values + new : new
  }

  /// A result without its nulls, field names and nesting, so that families can be compared.
  private static func values(of outcome: Outcome) throws(EngineError) -> [String]? {
    switch outcome {
    case .tag(let text, _):
      return text.split(separator: " ").last.flatMap { Int($0) }.map { ["\($0)"] }
    case .value(let value): return values(of: value)
    case .rows(let source):
      let cells = try source.cellTexts().flatMap { zip(source.columns, $0) }
      return cells.flatMap { column, cell -> [String] in
        guard let cell else { return [] }
        let isJSON = column.kind == .json || column.kind == .quoted
        guard isJSON, let json = try? JSON(parsing: Array(cell.utf8)) else { return [cell] }
        return RecordedValue(json).scalars
      }
    case .documents(let source):
      var all: [String] = []
      while let batch = try source.nextBatch() { all += batch.flatMap { values(of: $0) } }
      return all
    default:
      let result = RecordedResult { outcome }
      if let error = result.thrownError { throw error }
      return result.value.scalars
    }
  }

  private static func values(of value: Value) -> [String] {
    switch value {
    case .array(let items): items.flatMap { values(of: $0) }
    case .document(let fields): fields.flatMap { values(of: $0.value) }
    case .encoded(let encoded): values(of: encoded.document.decoded)
    case .double(let number): [Int(exactly: number).map { "\($0)" } ?? "\(number)"]
    default: RecordedValue(value).scalars
    }
  }
}
