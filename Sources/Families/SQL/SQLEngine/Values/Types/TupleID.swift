import EngineAPI
import SQLSyntax

/// The `tid` type: the physical location of a row version, as `(page,offset)`.
///
/// It is stored as one integer with the page number in the high bits, so it sorts as in PostgreSQL.
enum TupleID {
  static let offsetBitCount: Int64 = 16

  static func printed(_ value: Int64) -> [UInt8] {
    let offset = value & (1 << offsetBitCount - 1)
    return Array("(\(value >> offsetBitCount),\(offset))".utf8)
  }

  static func parse(_ text: [UInt8]) throws(EngineError) -> Int64 {
    let written = String(decoding: text, as: UTF8.self)
    let trimmed = written.drop { $0 == " " }
    let parts = trimmed.dropFirst().prefix { $0 != ")" }.split(
      separator: ",", omittingEmptySubsequences: false)
    guard trimmed.first == "(", trimmed.contains(")"), parts.count == 2,
      let page = UInt32(parts[0]), let offset = UInt16(parts[1])
    else {
      throw .sql(.invalidTextRepresentation, "invalid input syntax for type tid: \"\(written)\"")
    }
    return Int64(page) << offsetBitCount | Int64(offset)
  }
}
