import EngineAPI
import Workbench

/// A parsed workload file. docs/reference/design-challenges.md describes the format.
///
/// The file holds no expected results. They come from its reference implementation, which runs each
/// call alone on one node without faults.
struct DesignWorkload {
  /// How a result is compared with the reference's: not at all, as yes or no, or value by value.
  enum ResultKind: String {
    case write, decision, list, set

    var isWrite: Bool { self == .write || self == .decision }
  }

  enum Schedule: String { case run, measure, remeasure, race, retry }
  enum Fault: String { case crash, evict, lag, stop, start }
  enum Metric: String, CaseIterable { case read, written, nodes, messages }

  struct Operation {
    var name: String
    var kind: ResultKind
    var reference: String
    /// One value for each ``Metric``, or none.
    var par: [Double] = []
  }

  /// One call for each row of a query, whose columns are the parameters.
  struct Calls {
    var operation: Operation
    var query: String
  }

  /// The other actors of a `race` or a `retry`.
  struct Rivals {
    var calls: [Calls] = []
    var waitSeconds: Int?
  }

  enum Action {
    case calls(Schedule, Calls, Rivals)
    case rowSize(bytes: Int)
    case fault(Fault)
    case wait(seconds: Int)
    case limit(operation: String, Metric, Int)
    case nodes(Int)
    case capacity(Int)
  }

  struct Requirement {
    var text: String
    var actions: [Action] = []
    var advice = ""
    var toleratedErrorPercent = 0

    /// The `run` directives that directly follow an action.
    func checks(after index: Int) -> [Calls] {
      guard case .calls(.run, let calls, _)? = actions.dropFirst(index + 1).first else { return [] }
      return [calls] + checks(after: index + 1)
    }
  }

  var family = ""
  var setup: [String] = []
  var operations: [Operation] = []
  var requirements: [Requirement] = []
  var parSharePercent: Int?

  /// - Parameter substitute: puts variables into a line, in the language of a family.
  init(parsing text: String, path: String, substitute: (String, _ family: String) -> String)
    throws(EngineError)
  {
    var lines: [(number: Int, text: String)] = []
    let raw = text.split(omittingEmptySubsequences: false, whereSeparator: \.isNewline)
    for (number, line) in zip(1..., raw) where !line.trimmed.isEmpty && line.trimmed.first != "#" {
      if line.first?.isWhitespace == true, !lines.isEmpty {
        lines[lines.count - 1].text += " " + line.trimmed
      } else {
        lines.append((number, line.trimmed))
      }
    }
    let hint = "\\help judge lists the directives."
    for (number, line) in lines where !add(substitute(line, family)) {
      throw .usage("\(path):\(number): invalid or misplaced directive '\(line)'", hint: hint)
    }
    if family.isEmpty || requirements.isEmpty || requirements.contains(where: \.actions.isEmpty) {
      throw .usage("\(path) needs a reference, and requirements with at least one test", hint: hint)
    }
  }

  /// - Returns: false if the line is invalid.
  private mutating func add(_ line: String) -> Bool {
    let (word, rest) = line.splitAtFirstWord
    let (name, body) = rest.splitAtFirstWord
    let index = operations.firstIndex { $0.name == name }
    let last = requirements.count - 1
    if let kind = ResultKind(rawValue: word) {
      operations.append(Operation(name: name, kind: kind, reference: body))
      return index == nil && !body.isEmpty
    }
    switch (word, Int(rest), index) {
    case ("reference", _, _): family = rest
    case ("setup", _, _): setup.append(rest)
    case ("require", _, _): requirements.append(Requirement(text: rest))
    case ("share", let percent?, _): parSharePercent = percent
    case ("par", _, let index?):
      let par = body.split(separator: " ").map { Double($0) ?? -1 }
      operations[index].par = par
      return par.count == Metric.allCases.count && par.allSatisfy((0...1e9).contains)
    case _ where last < 0: return false
    case ("advice", _, _): requirements[last].advice = rest
    case ("tolerate", let percent?, _) where (0..<100).contains(percent):
      requirements[last].toleratedErrorPercent = percent
    case ("wait", _, _):
      guard let seconds = Self.seconds(rest) else { return false }
      add(.wait(seconds: seconds))
    case ("with", _, _): return addRival(name, body)
    case ("rowsize", let count?, _) where count > 0: add(.rowSize(bytes: count))
    case ("nodes", let count?, _): add(.nodes(count))
    case ("capacity", let count?, _) where count > 0: add(.capacity(count))
    case ("fault", _, _):
      guard let fault = Fault(rawValue: rest) else { return false }
      add(.fault(fault))
    case ("limit", _, _?):
      let (metric, bound) = body.splitAtFirstWord
      guard let metric = Metric(rawValue: metric), let bound = Int(bound) else { return false }
      add(.limit(operation: name, metric, bound))
    default:
      guard let schedule = Schedule(rawValue: word), let index else { return false }
      add(.calls(schedule, Calls(operation: operations[index], query: body), Rivals()))
    }
    return !rest.isEmpty
  }

  private mutating func addRival(_ name: String, _ body: String) -> Bool {
    let previous = requirements[requirements.count - 1].actions.popLast()
    guard case .calls(let schedule, let calls, var rivals)? = previous,
      schedule == .race || schedule == .retry
    else { return false }
    if let operation = operations.first(where: { $0.name == name }) {
      rivals.calls.append(Calls(operation: operation, query: body))
    } else if name == "wait", rivals.waitSeconds == nil, let seconds = Self.seconds(body) {
      rivals.waitSeconds = seconds
    } else {
      return false
    }
    add(.calls(schedule, calls, rivals))
    return true
  }

  /// Reads `45`, `12 hours` or `30 days`.
  private static func seconds(_ text: String) -> Int? {
    let (number, unit) = text.splitAtFirstWord
    guard let count = Int(number), (1...3600).contains(count) else { return nil }
    return ["": count, "hours": count * 3600, "days": count * 86_400][unit]
  }

  private mutating func add(_ action: Action) {
    requirements[requirements.count - 1].actions.append(action)
  }
}

extension String {
  var splitAtFirstWord: (word: String, rest: String) {
    (String(prefix { !$0.isWhitespace }), drop { !$0.isWhitespace }.trimmed)
  }
}
