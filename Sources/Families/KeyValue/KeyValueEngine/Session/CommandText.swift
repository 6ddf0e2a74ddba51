/// Splits commands for code that has no session.
package enum CommandText {
  /// Whether a command has this name, in any case.
  package static func isCommand(_ name: [UInt8]) -> Bool {
    name.withUnsafeBytes { CommandTable.shared.command($0) } != nil
  }

  /// The words of a typed line or a RESP array; empty if the text is blank or malformed.
  package static func words(of text: [UInt8]) -> [[UInt8]] {
    var splitter = WordSplitter()
    defer { splitter.destroy() }
    return text.withUnsafeBytes { text in
      guard let start = KeyValueSession.statementStart(text) else { return [] }
      let line = Word(rebasing: text[start...])
      let words = line[0] == UInt8(ascii: "*") ? splitter.splitProtocol(line) : splitter.split(line)
      return words?.map(\.copied) ?? []
    }
  }
}
