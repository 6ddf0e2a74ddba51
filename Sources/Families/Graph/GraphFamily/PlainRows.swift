import EngineAPI

/// A query's result with JSON in place of Cypher literals, for files that other programs read.
///
///     'O\'Brien'           "O'Brien"
///     {tags: ['a']}   ─►   {"tags": ["a"]}
///     (:Person)            "(:Person)"
final class PlainRows: RowSource {
  let columns: [Column]
  let tag: String?
  private var batches: ArraySlice<RowBatch> = []

  /// Reads all rows, because a column's kind depends on whether any of its values is a string.
  init(_ source: any RowSource) throws(EngineError) {
    var columns = source.columns
    let hasLiterals = columns.map { $0.kind == .other }
    for index in columns.indices where hasLiterals[index] { columns[index].kind = .json }
    while let batch = try source.nextBatch() {
      var plain = RowBatch(columnCount: columns.count)
      for row in 0..<batch.rowCount {
        for index in columns.indices {
          let cell = batch.cell(row: row, column: index)
          let text = cell.map { hasLiterals[index] ? Self.json(of: $0) : Array($0) }
          if hasLiterals[index], text?.first == UInt8(ascii: "\"") { columns[index].kind = .quoted }
          plain.append(text)
        }
      }
      batches.append(plain)
    }
    (self.columns, tag) = (columns, source.tag)
  }

  func nextBatch() throws(EngineError) -> RowBatch? { batches.popFirst() }

  /// A literal that JSON cannot express, such as a node, becomes a string.
  private static func json(of literal: ArraySlice<UInt8>) -> [UInt8] {
    var (output, rest) = ([UInt8](), literal)
    while let byte = rest.first {
      if byte == UInt8(ascii: "'") || byte == UInt8(ascii: "`") {
        JSON.write(takeQuoted(&rest), to: &output)
        continue
      }
      let word = rest.prefix { ASCII.isWord($0) || $0 >= 0x80 }
      let token = word.isEmpty ? rest.prefix(1) : word
      rest = rest.dropFirst(token.count)
      if !word.isEmpty, rest.first == UInt8(ascii: ":") {
        JSON.write(String(decoding: word, as: UTF8.self), to: &output)
      } else {
        output += token
      }
    }
    if (try? JSON(parsing: output)) != nil { return output }
    output = []
    JSON.write(String(decoding: literal, as: UTF8.self), to: &output)
    return output
  }

  /// Consumes a string, which escapes with a backslash, or a name, which doubles its backticks.
  private static func takeQuoted(_ rest: inout ArraySlice<UInt8>) -> String {
    let quote = rest.removeFirst()
    let escape = quote == UInt8(ascii: "`") ? quote : UInt8(ascii: "\\")
    var text: [UInt8] = []
    while let byte = rest.popFirst() {
      if byte == escape, rest.first == quote || rest.first == escape {
        text.append(rest.removeFirst())
      } else if byte == quote {
        break
      } else {
        text.append(byte)
      }
    }
    return String(decoding: text, as: UTF8.self)
  }
}
