import Testing

/// The rules of CONTRIBUTING.md and ARCHITECTURE.md that a scan of the tree can check.
@Suite struct TidyTests {
  private static let fileLineCountMax = 500
  private static let functionLineCountMax = 60
  private static let columnsMax = 100

  /// Whether the file defines these rules, and therefore mentions the words that they ban.
  private static func definesRules(_ file: SourceFile) -> Bool {
    file.path.hasPrefix("Tests/TidyTests/")
  }

  private let tree = SourceTree.shared

  /// Whether a line may exceed the length limit. Table rows in comments cannot be wrapped, and test
  /// data is clearer unwrapped.
  private static func mayBeLong(_ file: SourceFile, _ index: Int) -> Bool {
    let text = file.text(index).drop { $0 == " " }
    return text.hasPrefix("/// |")
      || file.isTest && (text.contains("\"") || text.contains(" → "))
  }

  @Test func `files, functions and lines are short`() {
    for file in tree.swiftFiles {
      expect(
        file.lines.count <= Self.fileLineCountMax, file, 1,
        "\(file.lines.count) lines, \(Self.fileLineCountMax) at most:"
          + " move a topic to Type+Topic.swift"
      )
      for (index, line) in file.lines.enumerated()
      where line.count > Self.columnsMax && !Self.mayBeLong(file, index) {
        let columns = file.text(index).count
        expect(
          columns <= Self.columnsMax, file, index + 1,
          "\(columns) columns, \(Self.columnsMax) at most: break the line")
      }
      for function in Declarations.functions(in: file) {
        expect(
          function.lineCount <= Self.functionLineCountMax, file, function.line,
          "\(function.name) has \(function.lineCount) lines, \(Self.functionLineCountMax) at most:"
            + " give its parts names")
      }
    }
  }

  @Test func `dependencies point down only`() {
    for file in tree.swiftFiles {
      for (name, line) in ImportRules.imports(in: file) {
        if let violation = ImportRules.violation(importing: name, in: file) {
          expect(false, file, line, violation)
        }
      }
    }
  }

  @Test(arguments: [
    ("Runtime/Server", "Shell"), ("Teaching/Demos", "Shell"), ("Teaching/Demos", "SQLSyntax"),
    ("Interface/Shell", "SQLEngine"), ("Interface/Rendering", "Workbench"), ("loupe", "SQLEngine"),
    ("Families/SQL/SQLEngine", "KeyValueEngine"), ("Families/SQL/SQLEngine", "Workbench"),
    ("Families/SQL/PostgresWire", "Demos"), ("Families/SQL/SQLFamily", "Shell"),
    ("Libraries/Storage", "EngineHost"), ("Base/Core", "Storage"), ("Teaching/Demos", "Foundation"),
    ("loupe", "Glibc"), ("Platform/TLS", "POSIX"), ("Base/Core", "POSIX"),
  ])
  func `the import rules reject a dependency that points up or sideways`(
    folder: String, imported: String
  ) {
    let file = SourceFile(path: "Sources/\(folder)/File.swift", bytes: [])
    #expect(ImportRules.violation(importing: imported, in: file) != nil)
  }

  /// Uses of a family's name with an unrelated meaning.
  private static let homonyms = [
    "KeyBinding.swift": "search", "StringLibrary+Patterns.swift": "search",
    "MetaCommands+Export.swift": "sql", "ObjectModel.swift": "kv",
    "EncodingLibrary.swift": "stream", "RaceSupport+Redis.swift": "stream",
  ]

  @Test func `a family's name is quoted only in its own folder and in demos`() {
    let names = tree.swiftFiles.filter {
      $0.path.hasPrefix("Sources/Families/") && $0.path.hasSuffix("Names.swift")
    }.compactMap { file -> (name: String, group: String)? in
      let text = file.lines.indices.map(file.text).joined()
      return text.firstMatch(of: /FamilyNames\(\s*"(\w+)"/).map { (String($0.1), file.group) }
    }
    #expect(names.count >= 8)
    for file in tree.swiftFiles where file.path.hasPrefix("Sources/") {
      if file.module == "Demos" || file.path.contains("/Demonstrations/") { continue }
      let homonym = file.path.split(separator: "/").last.flatMap { Self.homonyms[String($0)] }
      // Inside a family these are ordinary words, such as Redis's type "stream".
      if file.group.hasPrefix("Families/") && !file.module.hasSuffix("Family") { continue }
      for (index, line) in file.lines.enumerated() where line.contains(UInt8(ascii: "\"")) {
        let text = file.text(index)
        for (name, group) in names where group != file.group && name != homonym {
          expect(
            !text.contains("\"\(name)\"") || text.drop { $0 == " " }.hasPrefix("//"), file,
            index + 1, "names the family \(name): let the family supply this as a support")
        }
      }
    }
  }

  @Test func `tests are at the same path as their module`() {
    let modules = Set(tree.swiftFiles.filter { !$0.isTest }.map { "\($0.group)/\($0.module)Tests" })
    for file in tree.swiftFiles
    where file.module.hasSuffix("Tests") && !["TidyTests", "ModeTests"].contains(file.module) {
      expect(
        modules.contains("\(file.group)/\(file.module)"), file, 1,
        "no module in Sources has this path: move the tests")
    }
    let targets = Set(tree.swiftFiles.map(\.module))
    for name in targets where name.hasSuffix("Family") && !targets.contains(name + "Tests") {
      Issue.record("\(name) has no test target for its wire and cluster modules")
    }
  }

  @Test func `no banned word is used`() {
    for file in tree.swiftFiles where !Self.definesRules(file) {
      for word in BannedWord.inCode where word.applies(file) {
        for (index, line) in file.code.enumerated() where Words.contains(line, word.text) {
          expect(false, file, index + 1, "\(word.text) is banned; instead: \(word.replacement)")
        }
      }
      for word in BannedWord.anywhere {
        for (index, line) in file.lines.enumerated() where Words.contains(line, word.text) {
          expect(false, file, index + 1, "\(word.text) is banned; instead: \(word.replacement)")
        }
      }
    }
  }

  @Test func `nothing is force-unwrapped`() {
    for file in tree.swiftFiles where !file.isTest {
      for (index, line) in file.code.enumerated() where Self.unwraps(line) {
        expect(false, file, index + 1, "a forced unwrap is banned; instead: guard let, or ??")
      }
    }
  }

  @Test func `public types and functions have doc comments`() {
    let satisfied = Set(tree.swiftFiles.flatMap { Declarations.requirements(in: $0) })
      .union(["next", "hash", "encode", "==", "<"])
    for file in tree.swiftFiles where !file.isTest {
      let all = Declarations.publicDeclarations(in: file)
      for declaration in all where !declaration.isDocumented {
        // One comment covers all overloads of a name in a file.
        let isOverload = all.contains {
          $0.isDocumented && $0.name == declaration.name && $0.kind == declaration.kind
        }
        if declaration.kind == "func",
          isOverload || declaration.isOneLine || satisfied.contains(declaration.name)
        {
          continue
        }
        expect(
          false, file, declaration.line,
          "public \(declaration.kind) \(declaration.name) has no doc comment:"
            + " say what it is in one line"
        )
      }
    }
  }

  @Test func `the tree has no merge markers or placeholder files`() {
    for file in tree.swiftFiles + tree.otherFiles where !Self.definesRules(file) {
      for (index, line) in file.lines.enumerated() {
        let isMarker =
          line.starts(with: "<<<<<<< ".utf8) || line.starts(with: ">>>>>>> ".utf8)
          || (line.elementsEqual("=======".utf8) && file.path.hasSuffix(".swift"))
        if isMarker { expect(false, file, index + 1, "a merge marker: resolve the conflict") }
      }
      expect(
        !file.path.hasSuffix("/Placeholder.swift"), file, 1,
        "a placeholder: remove it once the module has a file of its own")
    }
  }

  @Test func `every golden script is run`() {
    let roots = Set(
      tree.swiftFiles.filter { file in
        file.isTest && file.code.contains { Words.contains($0, "GoldenScript.all(") }
      }.map(\.module))
    for path in tree.goldenPaths {
      let script = SourceFile(path: path, bytes: [])
      if !script.isTest || !roots.contains(script.module) || !path.contains("/Scripts/") {
        Issue.record("\(path): no test of its target calls GoldenScript.all(in:)")
      }
    }
  }

  @Test func `identifiers contain no retired words`() {
    for file in tree.swiftFiles {
      for (index, line) in file.code.enumerated() {
        for (word, replacement) in RetiredWords.find(in: line, of: file) {
          expect(false, file, index + 1, "'\(word)' is retired; instead: \(replacement)")
        }
      }
    }
  }

  @Test(arguments: [
    ("let lastPlace = 0", 1), ("func tell(_ answer: Int)", 2), ("placeholder.replace(x)", 0),
  ])
  func `retired words are found inside camel-case names`(line: String, count: Int) {
    let file = SourceFile(path: "Sources/Base/Core/File.swift", bytes: Array(line.utf8))
    #expect(RetiredWords.find(in: file.code[0], of: file).count == count)
  }

  private func expect(_ holds: Bool, _ file: SourceFile, _ line: Int, _ message: String) {
    if !holds { Issue.record(Comment(rawValue: "\(file.path):\(line): \(message)")) }
  }

  /// Detects a force unwrap: a `!` directly after a name or closing bracket, and not followed by
  /// `=`.
  private static func unwraps(_ line: ArraySlice<UInt8>) -> Bool {
    guard var index = line.firstIndex(of: UInt8(ascii: "!")) else { return false }
    while index < line.endIndex {
      if line[index] == UInt8(ascii: "!"), index > line.startIndex {
        let before = line[index - 1]
        let after = index + 1 < line.endIndex ? line[index + 1] : 0x20
        let isAfterValue =
          Words.isWordByte(before) || before == UInt8(ascii: ")") || before == UInt8(ascii: "]")
        if isAfterValue && after != UInt8(ascii: "=") { return true }
      }
      index += 1
    }
    return false
  }
}
