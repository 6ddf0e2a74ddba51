import Testing

/// A command declares what it does, so no other code may recognize it by its name.
@Suite struct CommandNameTests {
  /// The uses that remain, by file, with their number.
  private static let exceptions = [
    // It reads the logs of release 0.4.0, whose lines are text.
    "StatementLog.swift": 3,
    // The modules below the shell have no commands, and see only their text.
    "PasswordText.swift": 3, "Proof.swift": 1, "ServerSession+PromptSupport.swift": 1,
  ]

  private static let names: Set<String> = {
    let reference = SourceTree.shared.otherFiles.first { $0.path == "docs/reference/commands.md" }
    let lines = reference.map { $0.lines.indices.map($0.text) } ?? []
    return Set(lines.compactMap { $0.prefixMatch(of: /#+ `?\\+([a-z]\w*)/).map { String($0.1) } })
  }()

  /// The lists of command names in a text, and the comparisons with one.
  private static func uses(in text: String) -> [Substring] {
    let list = /\[\s*(?:"[^"\n]*"(?::\s*"[^\n]*")?,?\s*){3,}\]/
    let lists = text.matches(of: list).map(\.0).filter { list in
      let words = list.matches(of: /[\[,]\s*"\\*([^"\n]*)"/).map { String($0.1) }
      return words.count(where: names.contains) >= max(3, (words.count * 7 + 9) / 10)
    }
    let test = /(?:(?:name|command)\)? [!=]= "|(?:[!=]= |hasPrefix\(|with: |case )"\\\\)(\w+) ?"/
    let tests = text.matches(of: test).filter { names.contains(String($0.1)) }.map(\.0)
    return lists + tests + text.matches(of: /switch [\w.?]*command\??\.name/).map(\.0)
  }

  @Test func `no code lists or tests the names of commands`() {
    #expect(Self.names.count > 100)
    let folders = ["Interface/Shell/", "Interface/Lessons/", "Runtime/", "loupe/"]
    for file in SourceTree.shared.swiftFiles
    where folders.contains(where: { file.path.hasPrefix("Sources/" + $0) }) {
      // The regular expressions are slow, so they see only the lines with a literal or a switch.
      let lines = file.lines.indices.filter { index in
        file.lines[index].contains { "\"[]".utf8.contains($0) }
          || Words.contains(file.code[index], "switch")
      }.map(file.text).filter { !$0.drop { $0 == " " }.hasPrefix("//") && !$0.contains(" + \"") }
      let uses = Self.uses(in: lines.joined(separator: "\n"))
      let allowed = Self.exceptions[String(file.path.split(separator: "/").last ?? "")] ?? 0
      #expect(
        uses.count == allowed,
        "\(file.path) has \(uses): use the action's effect, or a field of the command's declaration"
      )
    }
  }

  @Test(arguments: [
    (#"["undo", "redo", "back"].contains(name)"#, 1), (#"if command.name == "load" {"#, 1),
    (#"line.hasPrefix("\\import ")"#, 1), (#"case "\\gset": break"#, 1),
    (#"["stop": "a", "lose": "b", "disk": "c"]"#, 1), ("switch call.command.name {", 1),
    (#"["fork", "state", "what"]"#, 0), (#"if name == "other" {"#, 0),
  ])
  func `the rule finds lists and tests of names`(code: String, count: Int) {
    #expect(Self.uses(in: code).count == count)
  }
}
