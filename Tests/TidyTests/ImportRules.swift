/// The import rules of ARCHITECTURE.md. They are derived from a module's folder, so a new module or
/// family needs no entry here.
enum ImportRules {
  /// The folder of each Swift module: `Base`, `Families/SQL`.
  private static let groups = Dictionary(
    SourceTree.shared.swiftFiles.filter { !$0.isTest }.map { ($0.module, $0.group) }
  ) { first, _ in first }

  private static let system = ["POSIX"]

  /// The system modules and C wrappers that a module may import.
  private static let outside: [String: [String]] = [
    "EngineAPI": ["CFibers", "Synchronization"], "DateTime": ["Synchronization"],
    "Compression": ["CCompression"], "Digests": ["CCrypt", "CDigests"],
    "DataFormats": ["CExpat", "CICU"], "ImportExport": ["CSQLite"],
    "RegularExpressions": ["CPCRE2"], "UnicodeText": ["CUTF8Proc"], "TextAnalysis": ["CStemmer"],
    "KeyValueEngine": ["CLongDouble", "CLua", "CPrefetch"], "SQLEngine": ["CPrefetch"],
    "SearchEngine": ["CPrefetch"], "TLS": ["COpenSSL"], "POSIX": ["Glibc", "Darwin"],
    // Signal handlers use atomic counters.
    "LineEditor": system + ["CEdit", "Synchronization"],
    // A thread other than the engine thread may request that a statement stop.
    "Server": ["Synchronization"], "Sockets": system + ["CSockets", "Synchronization"],
    "loupe": system + ["CAllocator", "CStartup"], "TestKit": ["Foundation", "Testing"],
  ]

  /// Whether a file may import a Swift module of the project, which is in the folder `group`.
  private static func isAllowed(_ imported: String, of group: String, in file: SourceFile) -> Bool {
    if group == "Base" { return true }
    // A build with a subset of the families includes only the libraries that they need.
    if group == "Libraries", file.module == "loupe" {
      return ["Compression", "Storage"].contains(imported)
    }
    if group == "Libraries" { return file.group != "Base" }
    let isServerSide = group == "Runtime" || imported == "TLS"
    switch (file.group, file.module) {
    case (_, "loupe"): return !group.hasPrefix("Families/")
    case (_, "TestKit"): return ["EngineHost", "Rendering"].contains(imported)
    case ("Interface", "Shell"), ("Interface", "Lessons"):
      return ["Runtime", "Clusters", "Teaching", "Interface"].contains(group)
        && imported != "LineEditor"
    case (_, "LineEditor"): return imported == "Rendering"
    case ("Runtime", "Workbench"):
      return ["ChangeCapture", "EngineHost"].contains(imported) || group == "Clusters"
    case ("Runtime", "ChangeCapture"): return false
    case ("Runtime", _): return isServerSide
    case ("Teaching", _): return group == "Clusters" || imported == "ChangeCapture"
    case ("Clusters", _), ("Platform", _): return group == file.group
    case (let own, let module) where own.hasPrefix("Families/"):
      if module.hasSuffix("Family") {
        return group == own || group == "Clusters" || isServerSide || imported == "Samples"
      }
      return group == own || module.hasSuffix("Wire") && isServerSide
    default: return false
    }
  }

  /// Individual files that may import more than the rest of their module.
  private static let exceptions: [String: [String]] = [
    "Sources/Base/Core/Numbers/Math.swift": system,
    "Sources/Base/Core/Bytes/CRC32C.swift": ["CChecksum"],
    // A separate thread draws the progress line while a statement runs.
    "Sources/loupe/Interactive/ProgressIndicator.swift": ["Synchronization"],
    "Sources/loupe/System/SecondThread.swift": ["Synchronization"],
    // Its signal handler reads an atomic.
    "Tests/TestKit/Properties/Fuzzing.swift": system + ["Synchronization"],
  ]

  /// Folders that may import more than their module. The pseudo-terminal needs system calls.
  private static let folderExceptions: [String: [String]] = [
    "Tests/TestKit/Terminal/": system
  ]

  /// Returns the rule that an import violates, or nil if it is allowed.
  static func violation(importing imported: String, in file: SourceFile) -> String? {
    // The list of system modules decides who imports POSIX, whatever its folder allows.
    let group = system.contains(imported) ? nil : groups[imported]
    if file.isTest, !["Glibc", "Darwin"].contains(imported) {
      guard let group, group.hasPrefix("Families/"), file.group.hasPrefix("Families/"),
        group != file.group
      else { return nil }
      return "\(file.module) must not import \(imported): a family knows of no other"
    }
    if let group, isAllowed(imported, of: group, in: file) { return nil }
    let folder = folderExceptions.filter { file.path.hasPrefix($0.key) }.flatMap(\.value)
    let extra = (outside[file.module] ?? []) + (exceptions[file.path] ?? []) + folder
    return extra.contains(imported)
      ? nil : "\(file.module) must not import \(imported): \(advice(imported))"
  }

  private static func advice(_ imported: String) -> String {
    switch imported {
    case "Foundation": "use the standard library and Core; Foundation costs every start 6 ms"
    case "Glibc", "Darwin": "only the POSIX module chooses between C libraries"
    case "POSIX": "mathematics comes from Core's Math, files from Environment.disk"
    case "Synchronization": "engines have one owner; Core's InterruptFlag is the only shared state"
    case "Shell", "Rendering": "return values (Outcome, Figure), and let Rendering write them"
    default: "dependencies point down only (ARCHITECTURE.md, Invariants)"
    }
  }

  /// Returns the modules that a file imports, with their one-based line numbers.
  static func imports(in file: SourceFile) -> [(name: String, line: Int)] {
    file.code.enumerated().compactMap { index, line in
      guard Words.contains(line, "import") else { return nil }
      let words = Words.words(of: line)
      guard let importIndex = words.firstIndex(of: "import"), importIndex + 1 < words.count,
        words[..<importIndex].allSatisfy({ $0.hasPrefix("@") || $0 == "public" || $0 == "internal" }
        )
      else { return nil }
      // In a scoped import such as `import struct Module.Name`, the module is the second word after
      // `import`.
      let kinds: Set<String> = ["struct", "class", "enum", "protocol", "func", "var", "typealias"]
      let isScoped = kinds.contains(words[importIndex + 1]) && importIndex + 2 < words.count
      return (words[importIndex + (isScoped ? 2 : 1)], index + 1)
    }
  }
}
