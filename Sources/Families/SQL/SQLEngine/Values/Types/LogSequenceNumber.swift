import EngineAPI
import SQLSyntax

/// The `pg_lsn` type: a position in the WAL, such as `16/B374D848`.
///
/// **Source:** PostgreSQL 15, pg_lsn.c.
enum LogSequenceNumber {
  static func text(_ lsn: UInt64) -> String {
    String(lsn >> 32, radix: 16, uppercase: true) + "/"
      + String(lsn & 0xFFFF_FFFF, radix: 16, uppercase: true)
  }

  static func printed(_ value: Int64) -> [UInt8] { Array(text(UInt64(bitPattern: value)).utf8) }

  static func value(_ lsn: UInt64) -> SQLValue { .int(Int64(bitPattern: lsn)) }

  static func parse(_ text: [UInt8]) throws(EngineError) -> Int64 {
    let written = String(decoding: text, as: UTF8.self)
    let parts = written.split(separator: "/", omittingEmptySubsequences: false)
    let isWritten =
      parts.count == 2 && parts.allSatisfy { $0.count <= 8 && $0.allSatisfy(\.isHexDigit) }
    guard isWritten, let high = UInt32(parts[0], radix: 16), let low = UInt32(parts[1], radix: 16)
    else {
      throw .sql(.invalidTextRepresentation, "invalid input syntax for type pg_lsn: \"\(written)\"")
    }
    return Int64(bitPattern: UInt64(high) << 32 | UInt64(low))
  }
}
