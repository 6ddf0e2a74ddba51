/// A command for the player.
enum LearnerCommand: Equatable {
  case hint, check, solution, reset, back, skip, help, quit
  /// Hands in the statements with these numbers, or else all.
  case submit([Int])
  /// Lists the steps, or goes to the given one.
  case steps(Int?)
  /// Switches to the next variant, or to the given one.
  case variant(Int?)

  static let names = ["hint", "solution", "reset", "back", "steps", "skip", "quit"]

  /// - Parameter line: the plain form of a ``PlayerWord``.
  init?(_ line: String) {
    let words = line.split(whereSeparator: \.isWhitespace)
    switch (words.first, words.count) {
    case ("hint", 1): self = .hint
    case ("submit", _):
      var numbers: [Int] = []
      for word in words.dropFirst().flatMap({ $0.split(separator: ",") }) {
        let ends = word.split(separator: "-").map { UInt8($0) }
        guard ends.count <= 2, case let one?? = ends.first, case let other?? = ends.last else {
          return nil
        }
        numbers += Int(min(one, other))...Int(max(one, other))
      }
      self = .submit(Set(numbers).sorted())
    case ("check", 1): self = .check
    case ("solution", 1): self = .solution
    case ("reset", 1): self = .reset
    case ("back", 1): self = .back
    case ("skip", 1): self = .skip
    case ("help", 1), ("?", 1): self = .help
    case ("quit", 1), ("exit", 1): self = .quit
    case ("steps", 1): self = .steps(nil)
    case ("steps", 2):
      guard let number = Int(words[1]) else { return nil }
      self = .steps(number)
    case ("variant", 1): self = .variant(nil)
    case ("variant", 2):
      guard let number = Int(words[1]) else { return nil }
      self = .variant(number)
    default: return nil
    }
  }
}
