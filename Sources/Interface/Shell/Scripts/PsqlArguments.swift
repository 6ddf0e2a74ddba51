import EngineAPI
import Workbench

/// The arguments of a backslash command that psql also has.
///
///     'it''s\n'    quotes are removed and escapes are decoded
///     "a b"        one argument, which keeps its quotes if the command takes text
///     :name        the value, which is not split or decoded again
///     \            ends the arguments and begins another command; after `\\`, statements follow
///
/// **Source:** PostgreSQL 15, `psqlscanslash.l`. **Differs:** backquotes run no program, and a
/// file name can also be written as `"name"` or `:'name'`.
struct PsqlArguments {
  private static let textCommands: Set = ["set", "echo", "qecho", "warn"]
  private static let otherCommands: Set = [
    "unset", "if", "elif", "else", "endif", "g", "gx", "gset", "gexec", "gdesc", "o", "run", "ir",
    "cd", "pset", "x", "t", "timing", "encoding",
  ]
  private static let ignoringSemicolon: Set = ["o", "run", "ir", "cd", "x", "t"]
  private static let quoting = VariableSite.Quoting(
    literal: { ($0.utf8.contains(UInt8(ascii: "\\")) ? " E" : "") + quoted($0) },
    identifier: VariableSite.Quoting.doubled.identifier)

  private(set) var words: [String] = []
  /// The words, written so that reading them again gives the same words.
  private(set) var spellings: [String] = []
  private(set) var hasOpenQuote = false
  private(set) var hasBackquote = false
  private let takesText: Bool
  private var rest: ArraySlice<UInt8>

  /// The number of bytes of the line that belong to the command.
  var length: Int { rest.startIndex }

  /// - Returns: nil if the line's command has other rules.
  init?(_ line: [UInt8], _ variables: Variables = Variables()) {
    let typed = line.drop(while: ASCII.isSpace).dropFirst().prefix { !ASCII.isSpace($0) }
    guard let name = MetaCommand.named(String(decoding: typed, as: UTF8.self))?.name else {
      return nil
    }
    takesText = Self.textCommands.contains(name)
    guard takesText || Self.otherCommands.contains(name) else { return nil }
    rest = line[typed.endIndex...].drop(while: ASCII.isSpace)
    while let first = rest.first, first != UInt8(ascii: "\\") {
      let start = rest.startIndex
      var bytes = takeWord(of: line, variables)
      if hasOpenQuote { return }
      if Self.ignoringSemicolon.contains(name), line[rest.startIndex - 1] == UInt8(ascii: ";") {
        bytes.removeLast()
      }
      let word = String(decoding: bytes, as: UTF8.self)
      let isPlain = line[start..<rest.startIndex].elementsEqual(bytes)
      words.append(word)
      spellings.append(
        isPlain ? word : VariableSite.Quoting.replacing(["\n": "\\n"], in: Self.quoted(word)))
      rest = rest.drop(while: ASCII.isSpace)
    }
    if rest.starts(with: "\\\\".utf8) { rest = rest.dropFirst(2) }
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
      case "'": word += takeString()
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

  private mutating func takeString() -> [UInt8] {
    var text: [UInt8] = []
    while let byte = rest.popFirst() {
      if byte == UInt8(ascii: "'") {
        guard rest.first == byte else { return text }
        rest.removeFirst()
      }
      text.append(byte == UInt8(ascii: "\\") ? takeEscape() : byte)
    }
    hasOpenQuote = true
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
