/// A jsonb value as a tree.
///
/// Invariant: as in PostgreSQL's jsonb, an object's keys are unique, and are sorted by length in
/// bytes and then bytewise.
enum JSONNode: Sendable {
  case null
  case bool(Bool)
  case number(Numeric)
  case string([UInt8])
  case array([JSONNode])
  case object([Member])

  struct Member: Sendable {
    var key: [UInt8]
    var value: JSONNode
  }
}
