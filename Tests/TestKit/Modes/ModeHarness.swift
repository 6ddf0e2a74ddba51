import EngineAPI

/// Runs a case in modes, and compares each step with the plain run. It needs no expected output.
///
/// A difference is a fault unless a rule explains it. After an explained difference in a write,
/// the data may differ too, so the rest of the case is left out.
public final class ModeHarness {
  /// The outcome of one case in one mode.
  public struct Verdict {
    public var sameCount = 0
    /// The number of steps that were not compared, by reason.
    public var leftOut: [String: Int] = [:]
    /// Whether the mode made any statement run in another way.
    public var hadEffect = false
    /// Describes the first unexplained difference.
    public var difference: String?

    public init() {}
  }

  private static let syntax: TextPattern = "'[^']*'|[a-z_]\\w*"

  private let family: Family
  private let steps: [ModeCase.Step]
  private let ordering: TextPattern
  private let plain: [StepResult]
  /// The words of each write.
  private lazy var shapes = zip(steps, plain).map { step, result -> [String]? in
    guard case .statement(let statement) = step, result.changesData else { return nil }
    return [statement.session]
      + Self.syntax.allMatches(in: String(statement.text.prefix(500))).filter { !$0.hasPrefix("'") }
  }
  /// Plain runs with other seeds and start times.
  private lazy var variants = (1...3).compactMap { try? Self.run(steps, family, variant: $0) }

  /// - Parameter ordering: matches the statements whose results have a defined order.
  public init(_ testCase: ModeCase, of family: Family, ordering: TextPattern) throws {
    (self.family, self.ordering, steps) = (family, ordering, testCase.steps)
    plain = try Self.run(steps, family, variant: 0)
  }

  private static func run(_ steps: [ModeCase.Step], _ family: Family, variant: Int) throws
    -> [StepResult]
  {
    steps.map(try CaseRun(family, variant: variant).perform)
  }

  /// Runs the case on a new database, up to its first unexplained difference.
  public func verdict(in mode: Mode) throws -> Verdict {
    let run = try CaseRun(mode.family(family), forcing: mode.forcedPath)
    var verdict = Verdict()
    for (index, step) in steps.enumerated() {
      if let reason = mode.obstacle(step, plain[index]) {
        verdict.leftOut[reason] = steps.count - index
        break
      }
      var (text, result) = ("", StepResult())
      if case .statement(let statement) = step { text = statement.text }
      if case .statement(let statement) = step, !isInLongSeries(index) {
        do { result = try mode.execute(statement, plain[index], run) } catch {
          verdict.difference = "step \(index + 1): \(text.prefix(600))\n  the mode failed: \(error)"
          break
        }
      } else {
        result = run.perform(step)
      }
      guard let difference = difference(of: result, at: index, text, mode) else {
        verdict.sameCount += 1
        continue
      }
      guard let reason = explanation(of: result, at: index, text, mode) else {
        verdict.difference = "step \(index + 1): \(text.prefix(600))\n\(difference)"
        break
      }
      // An error can end a transaction, and a command that only replies can change its session.
      let isStateless = plain[index].isSettled && plain[index].values.first?["kind"] != "reply"
      let goesOn = plain[index].isRead && (result.error == nil || isStateless)
      verdict.leftOut[reason, default: 0] += goesOn ? 1 : steps.count - index
      if !goesOn { break }
    }
    verdict.hadEffect = run.effectCount > 0
    return verdict
  }

  /// Whether a write is in the middle of a series that differs only in numbers and strings.
  /// It is compared, but the mode adds no steps to it.
  private func isInLongSeries(_ index: Int) -> Bool {
    index >= 3 && index + 1 < steps.count && shapes[index] != nil
      && shapes[index - 3...index + 1].allSatisfy { $0 == shapes[index] }
  }

  /// Shows both results from shortly before the place where they differ; nil if they agree.
  private func difference(of result: StepResult, at index: Int, _ text: String, _ mode: Mode)
    -> String?
  {
    let sides = [plain[index], result]
    if sides[0].values == result.values, sides[0].error?.code == result.error?.code { return nil }
    if !mode.keepsErrorCodes, sides.allSatisfy({ $0.error != nil }) { return nil }
    let isOrdered = !mode.reorders || ordering.matches(text)
    let texts = sides.map { $0.compared(ignoring: mode.ignoredFields, isOrdered: isOrdered) }
    guard texts[0] != texts[1] else { return nil }
    let start = max(0, zip(texts[0], texts[1]).prefix { $0 == $1 }.count - 50)
    return zip(["plain", "mode "], zip(texts, sides)).map { label, side in
      "  \(label) \(side.0.dropFirst(start).prefix(220)) \(side.1.error?.message ?? "")"
    }.joined(separator: "\n")
  }

  private func explanation(of result: StepResult, at index: Int, _ text: String, _ mode: Mode)
    -> String?
  {
    guard result.error?.code != "XX000" else { return nil }
    if mode.refusal?.matches(result.failure) == true {
      let message = (result.error?.message ?? "").replacing(/"[^"]*"|'[^']*'/, with: "…")
      return "it is refused: \(message.prefix(80))"
    }
    if let rule = mode.rules.first(where: { $0.pattern.matches(text) }) { return rule.reason }
    guard result.error?.code == plain[index].error?.code else { return nil }
    let varies = variants.contains { difference(of: $0[index], at: index, text, mode) != nil }
    return varies ? "the plain result changes with the seed or the clock" : nil
  }
}
