/// The order in which concurrent actors take their steps. Actor 0 is named A.
///
/// `A2 B A` means that A takes two steps, B runs until it finishes or blocks, and A continues.
public struct RaceSchedule: Equatable, Sendable, CustomStringConvertible {
  struct Turn: Equatable, Sendable {
    var actorIndex: Int
    /// Nil if the actor continues for as long as it is ready.
    var stepCount: Int?
  }

  /// One actor for each letter.
  public static let actorCountMax = 26

  var turns: [Turn] = []

  /// - Parameter steps: the actor of each step.
  public init(steps: [Int] = []) {
    for actorIndex in steps { append(actorIndex) }
  }

  public init?(parsing text: String) {
    for word in text.split(whereSeparator: \.isWhitespace) {
      let (actorIndex, digits) = (Int(word.utf8.first ?? 0) - 0x41, word.dropFirst())
      guard (0..<Self.actorCountMax).contains(actorIndex),
        digits.isEmpty || digits.allSatisfy(\.isNumber) && (Int(digits) ?? 0) > 0
      else { return nil }
      turns.append(Turn(actorIndex: actorIndex, stepCount: Int(digits)))
    }
    if turns.isEmpty { return nil }
  }

  public static func name(ofActor index: Int) -> String {
    index < actorCountMax ? String(UnicodeScalar(UInt8(0x41 + index))) : "#\(index + 1)"
  }

  /// The number of actors that the schedule needs.
  public var actorCount: Int { (turns.map(\.actorIndex).max() ?? -1) + 1 }

  public var description: String {
    turns.map { Self.name(ofActor: $0.actorIndex) + ($0.stepCount.map { "\($0)" } ?? "") }
      .joined(separator: " ")
  }

  mutating func append(_ actorIndex: Int) {
    if let last = turns.last, last.actorIndex == actorIndex, let count = last.stepCount {
      turns[turns.count - 1].stepCount = count + 1
    } else {
      turns.append(Turn(actorIndex: actorIndex, stepCount: 1))
    }
  }
}
