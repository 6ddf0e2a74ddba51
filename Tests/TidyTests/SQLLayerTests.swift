import Testing

/// The layers of the sql engine (docs/internals/sql-execution.md). A layer may use only itself and
/// those below it.
///
/// The scan goes by names: those of top-level declarations, and of members with two words or more.
/// A name belongs to the lowest layer that declares it.
@Suite struct SQLLayerTests {
  private static let root = "Sources/Families/SQL/SQLEngine/"
  private static let layers = [
    "Values", "Functions", "Storage", "Queries", "Sessions", "Inspection",
  ]
  private static let keywords: Set<String> = [
    "class", "struct", "enum", "protocol", "typealias", "func", "var", "let",
  ]

  /// Files outside the engine, and its names and manual, are below all layers.
  private static func layer(of file: SourceFile) -> Int {
    guard file.path.hasPrefix(root) else { return -1 }
    if file.path == root + "SQLEngineFamily.swift" { return layers.count }
    return layers.firstIndex { file.path.hasPrefix("\(root)\($0)/") } ?? -1
  }

  private static func upwardReferences(in files: [SourceFile]) -> [String] {
    var lowest: [String: Int] = [:]
    var checked: Set<String> = []
    for file in files {
      let layer = layer(of: file)
      for line in file.code {
        for name in introducedNames(in: line) { lowest[name] = min(layer, lowest[name] ?? layer) }
        if layer >= 0, let name = checkedName(in: line) { checked.insert(name) }
      }
    }
    return files.filter { $0.path.hasPrefix(root) }.flatMap { file in
      let own = layer(of: file)
      return file.code.enumerated().flatMap { index, line in
        Words.words(of: line).filter { checked.contains($0) && lowest[$0] ?? own > own }
          .map { "\(file.path):\(index + 1): \($0) belongs to a higher layer" }
      }
    }
  }

  /// The declarations, enum cases, labels and closure parameters of a line.
  private static func introducedNames(in line: ArraySlice<UInt8>) -> [String] {
    let words = Words.words(of: line)
    let declared = zip(words, words.dropFirst()).filter { keywords.contains($0.0) }.map(\.1)
    let bare = line.split { !Words.isWordByte($0) }.filter { word in
      word.first ?? 0 >= UInt8(ascii: "a")
        && line[..<word.startIndex].last != UInt8(ascii: ".")
        && (line[word.endIndex...].first != UInt8(ascii: "(") || words.first == "case")
    }
    return declared + bare.map { String(decoding: $0, as: UTF8.self) }
  }

  private static func checkedName(in line: ArraySlice<UInt8>) -> String? {
    let indentation = line.prefix { $0 == UInt8(ascii: " ") }.count
    guard indentation <= 2 else { return nil }
    let words = Words.words(of: line)
    guard !words.contains("private"), !words.contains("fileprivate"),
      let name = words.drop(while: { !keywords.contains($0) }).dropFirst().first
    else { return nil }
    if name.first?.isUppercase == true { return indentation == 0 ? name : nil }
    return name.contains(where: \.isUppercase) ? name : nil
  }

  @Test func `no reference points upward`() {
    let used = [
      Self.root, "Sources/Base/", "Sources/Libraries/", "Sources/Families/SQL/SQLSyntax/",
    ]
    let files = SourceTree.shared.swiftFiles.filter { used.contains(where: $0.path.hasPrefix) }
    for reference in Self.upwardReferences(in: files) { Issue.record("\(reference)") }
  }

  @Test func `every file is in a layer`() {
    let outside = SourceTree.shared.swiftFiles.filter {
      $0.path.hasPrefix(Self.root) && Self.layer(of: $0) < 0
    }
    #expect(outside.map(\.path) == ["SQLManual.swift", "SQLNames.swift"].map { Self.root + $0 })
  }

  @Test(arguments: [
    ("let session = context as? SQLSession", 1), ("catalog.dropAll()", 1),
    ("// SQLSession", 0), ("let heap = Heap()", 0),
  ])
  func `the scan finds types and members`(line: String, count: Int) {
    let files = [
      ("Storage", "struct Heap {}"), ("Queries", line),
      ("Sessions", "final class SQLSession {}\nextension Catalog {\n  func dropAll() {}\n}"),
    ].map { SourceFile(path: "\(Self.root)\($0)/File.swift", bytes: Array($1.utf8)) }
    #expect(Self.upwardReferences(in: files).count == count)
  }
}
