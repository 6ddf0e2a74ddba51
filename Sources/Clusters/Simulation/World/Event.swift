/// A scheduled simulation event. Its payload is stored in a separate slot, so the heap moves only
/// 32 bytes per event.
struct Event: Equatable, Sendable {
  enum Kind: UInt8, Sendable {
    /// `slot` identifies an envelope to deliver.
    case envelope
    /// `slot` is the number of one of the node's timers.
    case timer
    /// `slot` is a tag chosen by the caller that drives the simulation.
    case wake
  }

  var time: Tick
  /// A unique, increasing number that breaks ties between events with the same time.
  var sequence: Int
  var slot: Int32
  var node: Int32
  var kind: Kind

  static func < (one: Event, other: Event) -> Bool {
    one.time < other.time || (one.time == other.time && one.sequence < other.sequence)
  }
}
