/// A schedule of interleaved transactions that produces one anomaly unless the isolation level
/// prevents it.
///
/// | step | action |
/// | --- | --- |
/// | `A+1` | session A appends a new element to the list in row 1, inserting the row if necessary |
/// | `A?1` | reads row 1 |
/// | `A?` | predicate read of all nonempty rows, which also observes the absence of the others |
/// | `A.` | commits |
/// | `A-` | rolls back |
///
/// **Source:** the schedules of M. Kleppmann's Hermitage, with lists instead of numbers, because a
/// list reveals the order of its writes.
struct Interleaving: Equatable, Sendable {
  enum Step: Equatable, Sendable {
    case append(row: Int)
    case read(row: Int)
    case readAll
    case commit
    case rollBack
  }

  /// How the anomaly is detected in the results of ``HistoryChecker``.
  enum Criterion: Equatable, Sendable {
    /// The checker reports one of these anomalies.
    case anomaly([String])
    /// The checker reports any anomaly even when each read is treated as a separate transaction.
    case anyBetweenReads
  }

  var name: String
  /// A plain description of the anomaly, for readers who do not know its name.
  var summary: String
  var text: String
  var criterion: Criterion

  init(_ name: String, _ summary: String, _ text: String, _ criterion: Criterion) {
    (self.name, self.summary, self.text, self.criterion) = (name, summary, text, criterion)
  }

  var steps: [(session: Int, step: Step)] {
    text.split(separator: " ").compactMap { word in
      guard let letter = word.utf8.first, let step = Self.step(word.dropFirst()) else { return nil }
      return (Int(letter) - 0x41, step)
    }
  }

  private static func step(_ text: Substring) -> Step? {
    let row = Int(text.dropFirst())
    return switch text.first {
    case "+": row.map { .append(row: $0) }
    case "?": row.map { .read(row: $0) } ?? .readAll
    case ".": .commit
    case "-": .rollBack
    default: nil
    }
  }

  static let all = [
    Interleaving(
      "G0", "dirty write", "A+1 B+1 A+2 A. B+2 B.", .anomaly(["G0"])),
    Interleaving(
      "G1a", "dirty read of a rolled-back write", "A+1 B?1 A- B?1 B.", .anomaly(["G1a"])),
    Interleaving(
      "G1b", "dirty read of an intermediate value", "A+1 B?1 A+1 A. B?1 B.", .anomaly(["G1b"])),
    Interleaving(
      "G1c", "circular information flow", "A+1 B+2 A?2 B?1 A. B.", .anomaly(["G1c"])),
    Interleaving(
      "OTV", "observed transaction vanishes", "A+1 A+2 B+1 A. C?1 B+2 C?2 B. C?2 C?1 C.",
      .anyBetweenReads),
    Interleaving(
      "PMP", "phantom read", "A? B+3 B. A? A.", .anomaly(["G-single-item"])),
    Interleaving(
      "P4", "lost update", "A?1 B?1 A+1 B+1 A. B.",
      .anomaly(["lost-update"])),
    Interleaving(
      "G-single", "read skew", "A?1 B?1 B?2 B+1 B+2 B. A?2 A.",
      .anomaly(["G-single-item"])),
    Interleaving(
      "G2-item", "write skew", "A?1 A?2 B?1 B?2 A+1 B+2 A. B.",
      .anomaly(["G2-item"])),
    Interleaving(
      "G2", "write skew on a predicate", "A? B? A+3 B+4 A. B.",
      .anomaly(["G2-item"])),
  ]
}
