import Core

/// Converts syntax trees back to SQL text, formatted as PostgreSQL's catalog functions do.
///
/// - ``Style/catalog``: `pg_get_viewdef(v)`, `pg_get_constraintdef(c)`: every operator in
///   parentheses.
/// - ``Style/pretty``: the same functions with `pretty` set to true: only necessary parentheses.
///
/// The output parses back to the same tree. The deparser has no type information, so callers must
/// add the casts that PostgreSQL shows in views, such as a literal's `::text`.
///
/// **Source:** PostgreSQL 15, `ruleutils.c`.
public struct Deparser {
  /// The output style, which determines the use of parentheses.
  public enum Style: Sendable { case catalog, pretty }

  /// The indentation of a clause, a join and a list item, as in `ruleutils.c`.
  static let clauseIndent = 8
  static let joinIndent = 4
  static let itemIndent = 4
  /// Beyond this depth, indentation grows more slowly and wraps around.
  static let indentMax = 40

  let style: Style
  var text = ""
  var indent = 0
  /// False if a statement nested in WITH could not be deparsed.
  var isComplete = true

  init(_ style: Style) { self.style = style }

  public static func text(_ expression: Expression, style: Style = .catalog) -> String {
    var deparser = Deparser(style)
    deparser.write(expression)
    return deparser.text
  }

  /// - Parameter columnNames: the output column names, if known. Each is added as an alias unless
  ///   the output already has that name.
  public static func text(
    _ query: Query, columnNames: [String]? = nil, style: Style = .catalog
  ) -> String {
    var deparser = Deparser(style)
    deparser.write(query, columnNames: columnNames)
    return deparser.text
  }

  /// Deparses a query, INSERT, UPDATE or DELETE; nil for other statements.
  public static func text(_ statement: Statement, style: Style = .catalog) -> String? {
    var deparser = Deparser(style)
    guard deparser.write(statement), deparser.isComplete else { return nil }
    return deparser.text
  }

  public static func text(_ type: TypeName) -> String {
    var deparser = Deparser(.catalog)
    deparser.write(type)
    return deparser.text
  }

  /// Deparses a qualified name, quoting each part where necessary.
  public static func text(_ name: QualifiedName) -> String { qualified(name) }

  // MARK: - Output

  mutating func write(_ words: String) { text += words }

  /// Writes a keyword at the start of a new line, like `appendContextKeyword`.
  /// - Parameters:
  ///   - before: the change in indentation, starting with this line.
  ///   - after: the change in indentation after this line.
  ///   - plus: extra indentation for this line only.
  mutating func writeLine(_ words: String, before: Int, after: Int, plus: Int) {
    indent += before
    while text.utf8.last == UInt8(ascii: " ") { text.removeLast() }
    text += "\n"
    text += String(repeating: " ", count: Deparser.column(indent) + plus)
    text += words
    indent = max(0, indent + after)
  }

  /// The starting column of a line. Deep indentation grows more slowly, and then wraps around.
  private static func column(_ indent: Int) -> Int {
    guard indent >= indentMax else { return max(0, indent) }
    return (indentMax + (indent - indentMax) / (clauseIndent / 2)) % indentMax
  }

  /// Starts a query clause on a new line.
  mutating func writeClause(_ words: String, plus: Int) {
    writeLine(
      words, before: -Deparser.clauseIndent, after: Deparser.clauseIndent, plus: plus)
  }

  mutating func list<Element>(
    _ elements: [Element], _ write: (inout Deparser, Element) -> Void
  ) {
    for (index, element) in elements.enumerated() {
      if index > 0 { text += ", " }
      write(&self, element)
    }
  }

  mutating func expressions(_ elements: [Expression]) {
    list(elements) { deparser, element in deparser.write(element) }
  }

  // MARK: - Names

  /// Quotes an identifier unless it is a plain lowercase name that is not a restricted keyword.
  public static func quoted(_ name: String) -> String {
    var isSafe = !name.isEmpty
    for (index, byte) in name.utf8.enumerated() {
      let isLetter = byte &- 97 < 26 || byte == UInt8(ascii: "_")
      if !isLetter, index == 0 || !Lexer.isDigit(byte) { isSafe = false }
    }
    if isSafe, let keyword = Keyword.named(name), keyword.needsQuotes { isSafe = false }
    if isSafe { return name }
    return QuotedText.quoted(name, with: UInt8(ascii: "\""))
  }

  /// A string literal, as `quote_literal` writes it.
  public static func literal(_ value: String) -> String {
    let quoted = QuotedText.quoted(value, with: UInt8(ascii: "'"))
    guard value.utf8.contains(UInt8(ascii: "\\")) else { return quoted }
    let bytes = quoted.utf8.flatMap { $0 == UInt8(ascii: "\\") ? [$0, $0] : [$0] }
    return "E" + String(decoding: bytes, as: UTF8.self)
  }

  static func qualified(_ name: QualifiedName) -> String {
    var text = quoted(name.name.text)
    if let schema = name.schema { text = quoted(schema.text) + "." + text }
    if let catalog = name.catalog { text = quoted(catalog.text) + "." + text }
    return text
  }

  mutating func names(_ names: [Identifier]) {
    list(names) { deparser, name in deparser.write(Deparser.quoted(name.text)) }
  }
}
