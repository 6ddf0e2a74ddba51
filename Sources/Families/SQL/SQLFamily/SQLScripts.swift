import EngineAPI
import SQLSyntax
import Workbench

/// Finds variables, backslash commands and the files of COPY in SQL text.
struct SQLScripts: PsqlDialect {
  private static let backslash = UInt8(ascii: "\\")

  /// **Source:** libpq, `PQescapeLiteral`. An `E` string does not depend on any setting.
  private static let quoting = VariableSite.Quoting(
    literal: { value in
      let text = VariableSite.Quoting.replacing(["'": "''", "\\": "\\\\"], in: value)
      return value.utf8.contains(backslash) ? " E'\(text)'" : "'\(text)'"
    }, identifier: VariableSite.Quoting.doubled.identifier)

  static func variableSites(in statement: [UInt8], _ session: any Session) -> [VariableSite] {
    var text = Array(statement.prefix(lengthWithoutData(statement.span)))
    // This string is unterminated only if `standard_conforming_strings` is off.
    let probe = Array(#"'\';"#.utf8)
    if text.contains(backslash), case .incomplete = session.extent(of: probe.span, isAtEnd: false) {
      for offset in text.indices.dropLast() where text[offset] == backslash {
        if text[offset + 1] != 0x0A { text[offset + 1] = 0x20 }
      }
    }
    return tokens(in: text).filter { text[$0].elementsEqual(":".utf8) }
      .map { VariableSite($0.lowerBound, quoting) }
  }

  func commandStart(in text: [UInt8]) -> Int? {
    Self.tokens(in: text).first { text[$0].first == Self.backslash }?.lowerBound
  }

  func fileCopy(_ statement: Span<UInt8>) -> FileTransfer? {
    guard Self.mayBeCopy(statement), Self.lengthWithoutData(statement) == statement.count else {
      return nil
    }
    let text = statement.withUnsafeBufferPointer { Array($0) }
    guard var transfer = Self.transfer(text),
      let parsed = try? SQLParser.parse(String(decoding: text, as: UTF8.self)),
      case .copy(let copy)? = parsed.first?.statement, case .file(let path) = copy.endpoint
    else { return nil }
    transfer.path = path == "-" ? "./-" : path
    return transfer
  }

  func streamCopy(_ arguments: String) -> FileTransfer? {
    Self.transfer(Array("COPY \(arguments)".utf8)).flatMap {
      ["stdin", "stdout", "pstdin", "pstdout"].contains($0.path) ? $0 : nil
    }
  }

  /// Replaces the token after FROM or TO by a standard stream. The path is that word, lowercased.
  private static func transfer(_ text: [UInt8]) -> FileTransfer? {
    func string(_ range: Range<Int>) -> String { String(decoding: text[range], as: UTF8.self) }
    let tokens = tokens(in: text)
    guard let first = tokens.first, string(first).lowercased() == "copy",
      let last = tokens.last(where: { string($0) != ";" })
    else { return nil }
    var depth = 0
    for (token, next) in zip(tokens, tokens.dropFirst()) where next.upperBound <= last.upperBound {
      let word = string(token).lowercased()
      depth += word == "(" ? 1 : word == ")" ? -1 : 0
      guard depth == 0, word == "from" || word == "to" else { continue }
      let head = string(first.lowerBound..<token.upperBound)
      let options = string(next.upperBound..<last.upperBound)
      let target = text[next.lowerBound...].prefix { $0 > 0x20 && !";(".utf8.contains($0) }
      return FileTransfer(
        word == "from" ? .intoSession : .intoFile, path: string(target.indices).lowercased(),
        statement: "\(head) \(word == "from" ? "STDIN" : "STDOUT") \(options);")
    }
    return nil
  }

  /// A quick test, because every statement is asked. A comment may hide the first word.
  private static func mayBeCopy(_ statement: Span<UInt8>) -> Bool {
    var start = 0
    while start < statement.count, statement[start] <= 0x20 { start += 1 }
    guard start + 2 < statement.count else { return false }
    let first = statement[start]
    return first == UInt8(ascii: "-") || first == UInt8(ascii: "/")
      || first | 0x20 == UInt8(ascii: "c") && statement[start + 2] | 0x20 == UInt8(ascii: "p")
  }

  /// The length of a statement without the rows that follow `COPY … FROM STDIN;`.
  private static func lengthWithoutData(_ statement: Span<UInt8>) -> Int {
    guard mayBeCopy(statement),
      case .statement(let count) = SQLStatementScanner.extent(of: statement, isAtEnd: true)
    else { return statement.count }
    return count
  }

  static func tokens(in text: [UInt8]) -> [Range<Int>] {
    SQLHighlighter.tokens(in: VariableSite.lexable(text)).filter { $0.kind != .comment }
      .map(\.range)
  }
}
