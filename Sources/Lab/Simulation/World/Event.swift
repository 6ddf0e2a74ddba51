/// Something that is due at a moment. What it carries lies in a slot, so that sorting moves 32
/// bytes.
struct Event: Equatable, Sendable {
  enum Kind: UInt8, Sendable {
    /// The slot holds a letter.
    case letter
    /// The slot is the number of a timer of the node.
    case timer
    /// The slot is a number that whoever runs the world gave.
    case wake
  }

  var time: Tick
  /// Numbers all events, so that no two are alike.
  var sequence: Int
  var slot: Int32
  var node: Int32
  var kind: Kind

  static func < (one: Event, other: Event) -> Bool {
    one.time < other.time || (one.time == other.time && one.sequence < other.sequence)
  }
}
