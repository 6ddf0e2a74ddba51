import EngineAPI
import Server

/// A prepared statement. All connections know it by its id, and nobody else: who has forgotten it
/// is sent it again by its driver.
struct CQLPrepared: Equatable {
  /// As it was sent.
  var text: [UInt8]
  /// That was meant where none is named.
  var keyspace: DatabaseName
  /// What the driver knows of the columns.
  var columnsID: [UInt8]

  init(text: [UInt8], keyspace: DatabaseName, columnsID: [UInt8]) {
    (self.text, self.keyspace, self.columnsID) = (text, keyspace, columnsID)
  }

  /// The same for the same text and keyspace, also behind a new start.
  var id: [UInt8] {
    let whole = Array(keyspace.text.utf8) + [0] + text
    return [UInt64(1), 2].flatMap { BigEndian.bytes(StableHash.hash(whole, seed: $0)) }
  }

  /// For those who share notes.
  var note: String {
    "\(keyspace.text)\0\(Hexadecimal.text(of: columnsID))\0\(String(decoding: text, as: UTF8.self))"
  }

  init?(note: String) {
    let parts = note.utf8.split(separator: 0, maxSplits: 2, omittingEmptySubsequences: false)
    guard parts.count == 3, let columnsID = Hexadecimal.bytes(of: parts[1]) else { return nil }
    self.init(
      text: Array(parts[2]), keyspace: DatabaseName(String(decoding: parts[0], as: UTF8.self)),
      columnsID: columnsID)
  }
}
