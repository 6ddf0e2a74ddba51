import EngineAPI

/// `pg_snapshot` and `txid_snapshot`, stored as their text: `xmin:xmax:xip,…`.
///
/// **Source:** PostgreSQL 15, manual, "Transaction ID and Snapshot Information Functions".
struct SnapshotText {
  /// All transactions with lower IDs have finished.
  let xmin: UInt64
  /// No transaction with this or a higher ID has finished.
  let xmax: UInt64
  /// The transactions in progress between `xmin` and `xmax`, in ascending order.
  private(set) var running: [UInt64] = []

  /// - Returns: nil unless 0 < xmin ≤ running (ascending) < xmax.
  init?(xmin: UInt64, xmax: UInt64, running: [UInt64]) {
    guard xmin > 0, xmin <= xmax else { return nil }
    (self.xmin, self.xmax) = (xmin, xmax)
    for id in running where id != self.running.last {
      guard id >= self.running.last ?? xmin, id < xmax else { return nil }
      self.running.append(id)
    }
  }

  /// - Throws: 22P02.
  init(parsing text: [UInt8]) throws(EngineError) {
    let parts = String(decoding: text, as: UTF8.self)
      .split(separator: ":", omittingEmptySubsequences: false)
    let list = parts.last?.split(separator: ",") ?? []
    let running = list.compactMap { UInt64($0) }
    guard parts.count == 3, running.count == list.count, let xmin = UInt64(parts[0]),
      let xmax = UInt64(parts[1]), let snapshot = Self(xmin: xmin, xmax: xmax, running: running)
    else { throw .invalidText(text, for: "pg_snapshot") }
    self = snapshot
  }

  var text: [UInt8] {
    Array("\(xmin):\(xmax):\(running.map { String($0) }.joined(separator: ","))".utf8)
  }

  func sees(_ id: UInt64) -> Bool { id < xmax && !running.contains(id) }
}

/// `xid8`, an unsigned number. Its top bit is stored inverted, so that it sorts as a signed one.
enum FullTransactionID {
  static func value(_ id: UInt64) -> SQLValue { .int(Int64(bitPattern: id) ^ .min) }

  static func id(_ stored: Int64) -> UInt64 { UInt64(bitPattern: stored ^ .min) }

  static func parse(_ text: [UInt8]) throws(EngineError) -> SQLValue {
    guard let id = UInt64(String(decoding: Blanks.trimmed(text), as: UTF8.self)) else {
      throw .invalidText(text, for: "xid8")
    }
    return value(id)
  }
}
