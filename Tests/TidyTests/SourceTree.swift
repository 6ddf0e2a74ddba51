import Foundation

/// The repository's text files to which the rules apply, read once.
struct SourceTree: Sendable {
  static let shared = SourceTree()

  let root: String
  /// Swift files under `Sources` and `Tests`, sorted by path.
  let swiftFiles: [SourceFile]
  /// All other text files that are not generated: documents, scripts and the manifest.
  let otherFiles: [SourceFile]
  /// The paths of the golden scripts, relative to the repository root.
  let goldenPaths: [String]

  private init() {
    let start = URL(filePath: #filePath)
    let root = start.deletingLastPathComponent().deletingLastPathComponent()
      .deletingLastPathComponent().path
    self.root = root
    // Foundation's enumerator removes the root's text wherever it occurs, which garbles
    // `Sources/loupe` in a checkout at `/loupe`.
    func walk(_ folder: String) -> [String] {
      let names = (try? FileManager.default.contentsOfDirectory(atPath: "\(root)/\(folder)")) ?? []
      return names.filter { $0 != ".git" && !$0.hasPrefix(".build") }
        .flatMap { [folder + $0] + walk("\(folder)\($0)/") }
    }
    let paths = walk("").sorted()
    func read(_ path: String) -> SourceFile? {
      guard let data = FileManager.default.contents(atPath: "\(root)/\(path)") else { return nil }
      return SourceFile(path: path, bytes: [UInt8](data))
    }
    let isSource = { (path: String) in
      path.hasSuffix(".swift") && (path.hasPrefix("Sources/") || path.hasPrefix("Tests/"))
    }
    let endings = [
      ".md", ".golden", ".sh", ".h", ".modulemap", ".yml", "Makefile", "Package.swift",
    ]
    swiftFiles = paths.filter(isSource).compactMap(read)
    otherFiles =
      paths.filter { path in !isSource(path) && endings.contains { path.hasSuffix($0) } }
      .compactMap(read)
    goldenPaths = paths.filter { $0.hasSuffix(".golden") }
  }
}

/// A file split into lines, both as written and with comments and string literals blanked.
struct SourceFile: Sendable {
  /// The path relative to the repository root, such as `Sources/Base/Core/Families/Family.swift`.
  let path: String
  let lines: [ArraySlice<UInt8>]
  /// The file's lines, with comments and the contents of string literals replaced by spaces.
  let code: [ArraySlice<UInt8>]
  /// The blanked text as one buffer.
  let codeBytes: [UInt8]

  init(path: String, bytes: [UInt8]) {
    self.path = path
    lines = Self.cut(bytes)
    codeBytes = path.hasSuffix(".swift") ? CodeBlanker.blanked(bytes) : bytes
    code = Self.cut(codeBytes)
  }

  /// The folders between `Sources` or `Tests` and the target: `Base`, `Families/SQL`.
  var group: String { folders.prefix(groupDepth).joined(separator: "/") }

  /// The target's name, such as `Core` or `CoreTests`.
  var module: String { folders.dropFirst(groupDepth).first ?? "" }

  /// TestKit follows the rules for sources.
  var isTest: Bool { path.hasPrefix("Tests/") && module != "TestKit" }

  private var folders: [String] {
    path.split(separator: "/").dropFirst().dropLast().map(String.init)
  }

  private var groupDepth: Int {
    switch folders.first {
    case "Families": 2
    case "Base", "Libraries", "Runtime", "Clusters", "Teaching", "Interface", "Platform": 1
    default: 0
    }
  }

  func text(_ index: Int) -> String { String(decoding: lines[index], as: UTF8.self) }

  private static func cut(_ bytes: [UInt8]) -> [ArraySlice<UInt8>] {
    var lines = bytes.split(separator: 0x0A, omittingEmptySubsequences: false)
    if lines.last?.isEmpty == true { lines.removeLast() }
    return lines
  }
}
