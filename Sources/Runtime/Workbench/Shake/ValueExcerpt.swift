import EngineAPI

/// Short forms of the values in requests and results, for the report of a failed run.
package enum ValueExcerpt {
  private static let valueSizeBytesMax = 200
  private static let lengthMax = 1000
  private static let itemCountMax = 20

  static func cut(_ text: String) -> String {
    text.utf8.count > lengthMax && text.count > lengthMax ? text.prefix(lengthMax) + "…" : text
  }

  /// Quotes text, and escapes any other bytes.
  package static func quoted(_ bytes: some Collection<UInt8>) -> String {
    let start = Array(bytes.prefix(valueSizeBytesMax))
    let text = start.contains { $0 < 0x20 } ? nil : String(validating: start, as: UTF8.self)
    return (text.map { "'\($0)'" } ?? QuotedBytes.text(of: start))
      + (bytes.count > start.count ? "…" : "")
  }

  /// - Parameter count: the number of all rows, of which these are the first.
  package static func text(ofRows rows: [String], count: Int) -> String {
    guard !rows.isEmpty else { return counted(count, "row") }
    return rows.map { "(\(cut($0)))" }.joined(separator: ", ")
      + (count > rows.count ? " and \(count - rows.count) more" : "")
  }

  static func text(of parameters: Parameters) -> String? {
    let members: [JSON.Member] =
      switch parameters {
      case .none: []
      case .positional(let values):
        values.prefix(lengthMax).enumerated().map { .init("$\($0.offset + 1)", $0.element) }
      case .named(let members): members
      }
    // A name may end with a type, as in `$1::25`.
    let texts = members.map { member in
      String(member.name.prefix { $0 != ":" }) + "="
        + (member.value.stringValue.map { quoted($0.utf8) } ?? member.value.serialized())
    }
    return texts.isEmpty ? nil : "[\(cut(texts.joined(separator: ", ")))]"
  }

  static func text(of reply: Reply, depth: Int = 0) -> String {
    switch reply {
    case .bulk(let bytes), .verbatim(_, let bytes): return quoted(bytes)
    case .double(let text), .big(let text): return text
    case .boolean(let flag): return "\(flag)"
    case .array(let items), .set(let items), .map(let items):
      let shown = items.prefix(itemCountMax >> depth).map { text(of: $0, depth: depth + 1) }
      return "[\(cut((shown + (items.count > shown.count ? ["…"] : [])).joined(separator: ", ")))]"
    default: return RequestResult(reply).text
    }
  }

  static func text(
    ofRow row: Int, in batch: RowBatch, _ columns: [Column], _ preparer: (any StatementPreparer)?
  ) -> String {
    zip(0..<batch.columnCount, columns).map { index, column in
      guard let cell = batch.cell(row: row, column: index) else { return column.name + "=NULL" }
      var bytes = Array(cell)
      // A value that cannot be decoded is shown as its bytes.
      if let preparer, preparer.resultFormats?.isBinary(at: index) == true,
        let type = column.typeIDs?.type,
        let decoded = try? preparer.text(of: bytes.span, type: type, isBinary: true)
      {
        bytes = Array(decoded.utf8)
      }
      let isPlain = (1...20).contains(bytes.count) && bytes.allSatisfy(ASCII.isWord)
      return column.name + "=" + (isPlain ? String(decoding: bytes, as: UTF8.self) : quoted(bytes))
    }.joined(separator: ", ")
  }
}
