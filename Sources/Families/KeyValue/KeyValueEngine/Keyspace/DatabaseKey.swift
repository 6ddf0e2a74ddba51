/// A key together with the index of its database.
struct DatabaseKey: Hashable {
  var databaseIndex: Int
  var key: [UInt8]

  /// The order in which views list keys: by key, then by database.
  func isBefore(_ other: DatabaseKey) -> Bool {
    key == other.key
      ? databaseIndex < other.databaseIndex : key.lexicographicallyPrecedes(other.key)
  }
}
