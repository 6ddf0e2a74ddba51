/// A key, and the database that it is in.
struct KeyPlace: Hashable {
  var databaseIndex: Int
  var key: [UInt8]

  /// The order in which views list them.
  func isBefore(_ other: KeyPlace) -> Bool {
    key == other.key
      ? databaseIndex < other.databaseIndex : key.lexicographicallyPrecedes(other.key)
  }
}
