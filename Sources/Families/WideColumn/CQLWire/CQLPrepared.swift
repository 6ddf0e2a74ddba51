import EngineAPI
import Server

/// A prepared statement, shared by all connections under its ID. If the server has lost it, the
/// driver prepares it again.
struct CQLPrepared: Equatable {
  /// The statement text, exactly as the driver sent it.
  var text: [UInt8]
  /// The default keyspace when the statement was prepared.
  var keyspace: DatabaseName
  /// The ID of the result metadata that the driver received.
  var columnsID: [UInt8]

  init(text: [UInt8], keyspace: DatabaseName, columnsID: [UInt8]) {
    (self.text, self.keyspace, self.columnsID) = (text, keyspace, columnsID)
  }

  /// A hash of the keyspace and the text, so the ID is stable across restarts.
  var id: [UInt8] {
    let whole = Array(keyspace.text.utf8) + [0] + text
    return [UInt64(1), 2].flatMap { BigEndian.bytes(StableHash.hash(whole, seed: $0)) }
  }

  /// The serialized statement, for storage in the connections' shared `notes`.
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
