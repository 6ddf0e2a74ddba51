import EngineAPI
import Workbench

/// The stack of open `\if` blocks, which determines whether script lines run.
///
///     \if :is_new   … runs if the text is true
///     \elif …       … runs if the text is true and no earlier branch ran
///     \else
///     \endif
struct Conditions {
  enum Keyword: String {
    case `if`, elif, `else`, endif
  }

  private struct Branch {
    /// Whether the lines of the current branch run.
    var isActive: Bool
    /// Whether a branch has already run, or none may run because the enclosing block is inactive.
    var isDecided: Bool
    var hasElse = false
  }

  private var branches: [Branch] = []

  var depth: Int { branches.count }
  var isActive: Bool { branches.last?.isActive ?? true }
  /// Whether an `\elif` has to evaluate its condition.
  var isUndecided: Bool { branches.last?.isDecided == false }

  /// Closes the blocks that a file left open.
  mutating func close(to depth: Int) { branches.removeLast(max(0, branches.count - depth)) }

  mutating func begin(_ holds: Bool) {
    let isReached = isActive
    branches.append(Branch(isActive: isReached && holds, isDecided: !isReached || holds))
  }

  /// - Returns: false if there is no matching `\if`, or it already has an `\else`.
  mutating func `else`(_ holds: Bool, isLast: Bool) -> Bool {
    guard let last = branches.last, !last.hasElse else { return false }
    let index = branches.count - 1
    branches[index].isActive = !last.isDecided && holds
    branches[index].isDecided = last.isDecided || holds
    branches[index].hasElse = isLast
    return true
  }

  mutating func end() -> Bool { branches.popLast() != nil }

  /// Parses a Boolean: a prefix of true, false, yes or no, or on, off, 1 or 0. Returns nil
  /// otherwise.
  static func boolean(of text: String) -> Bool? {
    let word = text.lowercased()
    guard !word.isEmpty else { return nil }
    if "true".hasPrefix(word) || "yes".hasPrefix(word) || word == "on" || word == "1" {
      return true
    }
    if "false".hasPrefix(word) || "no".hasPrefix(word) || word == "of" || word == "off"
      || word == "0"
    {
      return false
    }
    return nil
  }
}

extension ScriptRunner {
  /// Handles `\if`, `\elif`, `\else` and `\endif`.
  mutating func runConditional(
    _ keyword: Conditions.Keyword, _ line: String, at location: ScriptLocation?
  ) -> Bool {
    let conditions = console.script.conditions
    var truth: Bool? = true
    if keyword == .if && conditions.isActive || keyword == .elif && conditions.isUndecided {
      do throws(EngineError) {
        var arguments = try CommandArguments(
          parsing: line, in: console.workbench, files: console.files)
        _ = try arguments.substituteVariables(of: line, at: console)
        let text = arguments.words.joined(separator: " ")
        truth = Conditions.boolean(of: text)
        if truth == nil {
          console.printer.warn([
            Notice("\"\(text)\" is neither true nor false, and counts as false")
          ])
        }
      } catch {
        truth = nil
        guard recordFailure(console.report(error, in: "", at: location)) else { return false }
      }
    }
    let isPlaced: Bool
    switch keyword {
    case .if:
      console.script.conditions.begin(truth ?? false)
      isPlaced = true
    case .endif: isPlaced = console.script.conditions.end()
    case .elif, .else:
      isPlaced = console.script.conditions.else(truth ?? false, isLast: keyword == .else)
    }
    guard !isPlaced else { return true }
    return recordFailure(
      console.report(.usage("\\\(keyword): no matching \\if"), in: "", at: location))
  }
}
