import EngineAPI
import Workbench

/// The arguments of a backslash command that psql also has.
///
///     'it''s\n'    quotes are removed and escapes are decoded
///     "a b"        one argument, which keeps its quotes if the command takes text
///     :name        the value, which is not split or decoded again
///     \            ends the arguments and begins another command; after `\\`, statements follow
///
/// Text follows these rules only in a family with psql's dialect, and only if psql accepts the
/// line. Otherwise it follows the plain rules of Loupe's own commands: both kinds of quotes are
/// removed, and a backslash is an ordinary character.
///
/// **Source:** PostgreSQL 15, `psqlscanslash.l`. **Differs:** backquotes run no program, `\set`
/// keeps the spaces in unquoted text, and a file name can also be written as `"name"` or `:'name'`.
struct PsqlArguments {
  /// How psql reads a command's arguments.
  enum Style: Sendable {
    case words
    /// A semicolon at the end of a word is ignored.
    case wordsIgnoringSemicolon
    /// Words, which follow psql's rules only in a family with its dialect.
    case setting
    case text
    /// A name, and text that is joined into one value.
    case assignment
    /// Loupe reads them by its own rules.
    case own

    fileprivate var takesText: Bool { self == .text || self == .assignment }
  }

  private static let quoting = VariableSite.Quoting(
    literal: { ($0.utf8.contains(UInt8(ascii: "\\")) ? " E" : "") + quoted($0) },
    identifier: VariableSite.Quoting.doubled.identifier)

  private(set) var words: [String] = []
  private(set) var hasOpenQuote = false
  private(set) var hasBackquote = false
  /// For each word, whether it was written without quotes or variables.
  private var isBare: [Bool] = []
  private var followsPsql: Bool
  private let prefersPsql: Bool
  private let style: Style
  private var takesText: Bool { style.takesText }
  private var rest: ArraySlice<UInt8> = []

  /// The number of bytes of the line that belong to the command.
  var length: Int { rest.startIndex }

  /// The words, written so that reading them again in the same family gives the same words.
  var spelling: String {
    zip(words, isBare).map { word, isBare in
      if isBare, followsPsql == prefersPsql { return word }
      guard prefersPsql else { return VariableSite.Quoting.doubled.literal(word) }
      return VariableSite.Quoting.replacing(["\n": "\\n"], in: Self.quoted(word))
    }.joined(separator: " ")
  }

  /// - Parameter isPsql: whether the current family has psql's dialect.
  /// - Returns: nil if the line's command has other rules.
  init?(_ line: [UInt8], isPsql: Bool, _ variables: Variables = Variables()) {
    let typed = Self.typedName(in: line[...])
    guard let style = MetaCommand.named(String(decoding: typed, as: UTF8.self))?.psql, style != .own
    else { return nil }
    self.style = style
    prefersPsql = isPsql || !style.takesText && style != .setting
    followsPsql = prefersPsql
    read(line, from: typed.endIndex, variables)
    if followsPsql,
      hasOpenQuote || takesText && (!isAtPsqlCommand || hasBackquote && style == .text)
    {
      followsPsql = false
      hasBackquote = false
      (words, isBare) = ([], [])
      read(line, from: typed.endIndex, variables)
    }
    if rest.starts(with: "\\\\".utf8) { rest = rest.dropFirst(2) }
    if style == .assignment, words.count > 2 { joinValues() }
  }

  private static func typedName(in line: ArraySlice<UInt8>) -> ArraySlice<UInt8> {
    line.drop(while: ASCII.isSpace).dropFirst().prefix { !ASCII.isSpace($0) }
  }

  /// Whether psql could run the remainder of the line. `\echo now try \undo` must undo nothing.
  private var isAtPsqlCommand: Bool {
    if rest.isEmpty || rest.starts(with: "\\\\".utf8) { return true }
    let typed = String(decoding: Self.typedName(in: rest), as: UTF8.self)
    // psql knows that command only as `\i`.
    return typed != "run" && MetaCommand.named(typed)?.psql != nil
  }

  /// psql scripts concatenate strings and variables. Two bare words in a row are text instead, as
  /// in `\set query SELECT 1`.
  private mutating func joinValues() {
    let isText = !followsPsql || zip(isBare[1...], isBare[2...]).contains { $0 && $1 }
    words = [words[0], words[1...].joined(separator: isText ? " " : "")]
    isBare = [isBare[0], false]
  }

  private var isAtEnd: Bool { rest.isEmpty || followsPsql && rest.first == UInt8(ascii: "\\") }

  private mutating func read(_ line: [UInt8], from offset: Int, _ variables: Variables) {
    rest = line[offset...].drop(while: ASCII.isSpace)
    while !isAtEnd {
      let start = rest.startIndex
      var bytes = followsPsql ? takeWord(of: line, variables) : takePlainWord(of: line, variables)
      if style == .wordsIgnoringSemicolon, line[rest.startIndex - 1] == UInt8(ascii: ";") {
        bytes.removeLast()
      }
      words.append(String(decoding: bytes, as: UTF8.self))
      isBare.append(line[start..<rest.startIndex].elementsEqual(bytes))
      rest = rest.drop(while: ASCII.isSpace)
    }
  }

  private mutating func takePlainWord(of line: [UInt8], _ variables: Variables) -> [UInt8] {
    var word: [UInt8] = []
    while let byte = rest.first, !ASCII.isSpace(byte) {
      if byte == UInt8(ascii: ":"),
        let found = variables.reference(in: line.span, at: rest.startIndex, isPsql: word.isEmpty)
      {
        word += found.value.utf8
        rest = line[found.end...]
      } else if "'\"".utf8.contains(byte) {
        rest.removeFirst()
        word += takeString(until: byte)
      } else {
        word += take(rest.starts(with: "::".utf8) ? 2 : 1)
      }
    }
    return word
  }

  private static func quoted(_ text: String) -> String {
    "'" + VariableSite.Quoting.replacing(["'": "''", "\\": "\\\\"], in: text) + "'"
  }

  private mutating func takeWord(of line: [UInt8], _ variables: Variables) -> [UInt8] {
    var word: [UInt8] = []
    while let byte = rest.first, !ASCII.isSpace(byte), byte != UInt8(ascii: "\\") {
      if byte == UInt8(ascii: ":"),
        let found = variables.reference(in: line.span, at: rest.startIndex, isPsql: true)
      {
        word += (takesText ? found.text(Self.quoting) : found.value).utf8
        rest = line[found.end...]
        continue
      }
      rest.removeFirst()
      switch Unicode.Scalar(byte) {
      case "'": word += takeString(until: byte)
      case ":" where rest.first == UInt8(ascii: "'"):
        // A variable that is not set stays as it was written.
        let name = rest.dropFirst().prefix(while: ASCII.isWord)
        let isVariable = !name.isEmpty && rest[name.endIndex...].first == rest.first
        word += [byte] + take(isVariable ? name.count + 2 : 0)
      case "\"", "`":
        let text = take(rest.prefix { $0 != byte }.count)
        hasOpenQuote = rest.popFirst() == nil
        if byte == UInt8(ascii: "`") { hasBackquote = true }
        word += takesText ? [byte] + text + [byte] : text
      default: word.append(byte)
      }
    }
    return word
  }

  private mutating func take(_ count: Int) -> [UInt8] {
    defer { rest = rest.dropFirst(count) }
    return Array(rest.prefix(count))
  }

  private mutating func takeString(until quote: UInt8) -> [UInt8] {
    var text: [UInt8] = []
    while let byte = rest.popFirst() {
      if byte == quote {
        guard rest.first == byte else { return text }
        rest.removeFirst()
      }
      text.append(followsPsql && byte == UInt8(ascii: "\\") ? takeEscape() : byte)
    }
    hasOpenQuote = true
    while let last = text.last, ASCII.isSpace(last) { text.removeLast() }
    return text
  }

  private mutating func takeEscape() -> UInt8 {
    if let octal = takeNumber(radix: 8, digitCountMax: 3) { return octal }
    let letter = rest.popFirst() ?? 0
    switch Unicode.Scalar(letter) {
    case "b": return 0x08
    case "t": return 0x09
    case "n": return 0x0A
    case "f": return 0x0C
    case "r": return 0x0D
    case "x": return takeNumber(radix: 16, digitCountMax: 2) ?? letter
    default: return letter
    }
  }

  private mutating func takeNumber(radix: UInt8, digitCountMax: Int) -> UInt8? {
    let digits = rest.prefix(digitCountMax).map { Hexadecimal.value(of: $0) ?? radix }
      .prefix { $0 < radix }
    rest = rest.dropFirst(digits.count)
    return digits.isEmpty ? nil : digits.reduce(0) { $0 &* radix &+ $1 }
  }
}
