import EngineAPI

/// A completed experiment, with the actual and the expected result of each step.
public struct Proof: ViewModel {
  /// One step of the experiment and its result.
  public struct Line: Equatable, Sendable {
    /// Empty for a step that belongs to no session.
    public var session: String
    /// The step's command, as a user would type it.
    public var step: String
    /// The expected result; nil if any result is accepted.
    public var due: String?
    public var found: String

    public var isAsExpected: Bool { due == nil || due == found }
  }

  public var family: String
  public var words: String
  public var lines: [Line]

  /// Whether every result matches the claim.
  public var isConfirmed: Bool { lines.allSatisfy(\.isAsExpected) }

  public var claim: Claim? {
    Claim(
      isConfirmed
        ? "Confirmed: the experiment shows that it is so."
        : "Not confirmed. The lines marked ✗ contradict the claim.", .observation)
  }

  public func figure() -> Figure {
    let rows = lines.map { line in
      FigureTable.Row(
        [line.session, line.step, Self.verdict(on: line)],
        role: line.due == nil ? .dim : line.isAsExpected ? .good : .bad)
    }
    let table = FigureTable([.init("session"), .init("step"), .init("result")], rows: rows)
    return .panel(
      Figure.Panel(
        title: "proof", subject: family, facts: ["tested on a copy"],
        body: .stack([.text(words), .table(table)]),
        claim: claim))
  }

  private static func verdict(on line: Line) -> String {
    guard let due = line.due else { return line.found }
    let found = text(of: line.found, in: line)
    return line.isAsExpected ? "✓ \(found)" : "✗ \(found), expected \(text(of: due, in: line))"
  }

  /// Prints an LSN that a step reads from a view in the view's own notation, such as `0/13AD`.
  private static func text(of value: String, in line: Line) -> String {
    guard line.step.hasPrefix("\\view "), line.step.hasSuffix("LSN"), let lsn = UInt64(value)
    else { return value }
    return [lsn >> 32, lsn & 0xFFFF_FFFF].map { String($0, radix: 16, uppercase: true) }
      .joined(separator: "/")
  }
}
