import EngineAPI

/// The values of requests and results as text, for reports.
extension CQLRequest {
  package var valueTexts: [String] {
    (values.values + parts.flatMap(\.values.values)).map { value in
      switch value {
      case .null: "null"
      case .unset: "unset"
      case .bytes(let bytes): Self.text(ofUntyped: bytes)
      }
    }
  }

  /// The first rows in the body of a Rows RESULT, and the number of all its rows.
  package static func firstRows(ofResult body: [UInt8]) throws(RecordError) -> ([String], Int) {
    let page = try RecordReader.read(body) { (reader) throws(RecordError) in
      try RelayedQuery.page(&reader)
    }
    let rows = page.rows.prefix(3).map { row in
      row.enumerated().map { index, value -> String in
        guard index < page.columns.count else { return value.map(text(ofUntyped:)) ?? "null" }
        let (name, type) = page.columns[index]
        return
          "\(name)=\(value.map { String(decoding: type.cellText($0), as: UTF8.self) } ?? "null")"
      }.joined(separator: ", ")
    }
    return (rows, page.rows.count)
  }

  /// The messages of a prepared statement carry no types, so this shows text or else the bytes,
  /// together with the integer that they may encode.
  private static func text(ofUntyped bytes: [UInt8]) -> String {
    if bytes.allSatisfy({ $0 >= 0x20 }), let text = String(validating: bytes, as: UTF8.self) {
      return "'\(text.prefix(200))'" + (text.count > 200 ? "…" : "")
    }
    let digits =
      "0x" + Hexadecimal.text(of: Array(bytes.prefix(32))) + (bytes.count > 32 ? "…" : "")
    guard bytes.count == 4 || bytes.count == 8, bytes[0] == 0 else { return digits }
    return "\(digits) (\(bytes.reduce(0) { $0 << 8 | Int($1) }))"
  }
}
