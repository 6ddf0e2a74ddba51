/// A result with JSON in place of literals, for other programs. See ``Column/holdsLiterals``.
///
///     'O\'Brien'           "O'Brien"
///     {tags: ['a']}   ─►   {"tags": ["a"]}
///     (:Person)            "(:Person)"
public final class PlainRows: RowSource {
  public let columns: [Column]
  public let tag: String?
  private var batches: ArraySlice<RowBatch> = []

  /// Returns `source` itself if it has no literals.
  public static func wrapping(_ source: any RowSource) throws(EngineError) -> any RowSource {
    source.columns.contains(where: \.holdsLiterals) ? try PlainRows(source) : source
  }

  /// Reads all rows, because a column's kind depends on whether any of its values is a string.
  private init(_ source: any RowSource) throws(EngineError) {
    var columns = source.columns
    let hasLiterals = columns.map(\.holdsLiterals)
    for index in columns.indices where hasLiterals[index] {
      (columns[index].kind, columns[index].holdsLiterals) = (.json, false)
    }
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

  public func nextBatch() throws(EngineError) -> RowBatch? { batches.popFirst() }

  /// A literal that JSON cannot express, such as a node, becomes a string.
  package static func json(of literal: ArraySlice<UInt8>) -> [UInt8] {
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
