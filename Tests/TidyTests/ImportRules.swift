/// Who may import whom. A new module gets a line here, or its files are refused.
enum ImportRules {
  private static let engines = [
    "SQLEngine", "DocumentEngine", "KeyValueEngine", "WideColumnEngine", "GraphEngine",
    "SearchEngine", "StreamEngine", "QueueEngine",
  ]

  private static let wires = [
    "PostgresWire", "MongoWire", "RESPWire", "CQLWire", "BoltWire", "HTTPWire", "KafkaWire",
    "AMQPWire",
  ]

  private static let allowed: [String: [String]] = {
    var table: [String: [String]] = [
      "Core": ["Synchronization"], "Storage": ["Core"],
      "SQLSyntax": ["Core"], "RegularExpressions": ["Core"],
      "ConsistencyCheckers": ["Core"], "ChangeCapture": ["Core"], "Rendering": ["Core"],
      "Demos": ["ChangeCapture", "Cluster", "Core"],
      "Cluster": ["Core", "ConsistencyCheckers", "SQLSyntax"], "EngineHost": ["Core"],
      "ImportExport": ["Core"], "Samples": ["Core"], "BundledLessons": [],
      "Shell": [
        "Cluster", "Core", "EngineHost", "ImportExport", "ChangeCapture", "Demos", "Rendering",
        "Samples", "Workbench",
      ],
      "Workbench": ["Cluster", "Core", "EngineHost", "ChangeCapture"],
      // Signal handlers count in atomics.
      "LineEditor": ["CEdit", "Core", "Glibc", "Darwin", "Synchronization"],
      "Lessons": ["Core", "EngineHost", "Rendering", "Shell", "Workbench"],
      // Another thread than the engines' may ask to stop a statement.
      "Server": ["Core", "EngineHost", "TLS", "Workbench", "Synchronization"],
      "RemoteClient": ["Core", "Server", "TLS", "Workbench"],
      "Sockets": ["Core", "CSockets", "TLS", "Glibc", "Darwin", "Synchronization"],
      "TLS": ["Core", "COpenSSL"],
      "TestKit": ["Core", "EngineHost", "Rendering", "Foundation", "Testing"],
    ]
    for engine in engines { table[engine] = ["Core", "RegularExpressions", "Storage"] }
    for wire in wires { table[wire] = ["Core", "RemoteClient", "Server", "TLS", "Workbench"] }
    table["KeyValueEngine"]? += ["CLua", "CPrefetch"]
    table["JavaScript"] = ["Core", "RegularExpressions"]
    table["TextAnalysis"] = ["Core", "CStemmer"]
    for engine in ["DocumentEngine", "GraphEngine", "SearchEngine"] {
      table[engine]?.append("TextAnalysis")
    }
    table["DocumentEngine"]?.append("JavaScript")
    table["SearchEngine"]?.append("CPrefetch")
    table["SQLEngine"] = [
      "CPrefetch", "Core", "RegularExpressions", "SQLSyntax", "Storage", "TextAnalysis",
    ]
    table["loupe"] =
      engines + wires + [
        "Core", "Storage", "Cluster", "ConsistencyCheckers", "EngineHost", "Lessons", "Demos",
        "Rendering",
        "TLS", "Server", "Shell", "Sockets", "LineEditor", "Glibc", "Darwin", "CAllocator",
        "BundledLessons", "RemoteClient", "Workbench",
      ]
    return table
  }()

  /// Single files that may import more than their module.
  private static let exceptions: [String: [String]] = [
    "Sources/Base/Core/Numbers/Math.swift": ["Glibc", "Darwin"],
    "Sources/Base/Core/Bytes/CRC32C.swift": ["CChecksum"],
    // A thread of its own draws the line while a statement runs.
    "Sources/loupe/Interactive/RunningLine.swift": ["Synchronization"],
    "Sources/loupe/System/SecondThread.swift": ["Synchronization"],
    // Its handler of signals counts in atomics.
    "Tests/TestKit/Properties/Fuzzing.swift": ["Glibc", "Darwin", "Synchronization"],
  ]

  /// Folders that may: a pseudo-terminal is made of system calls.
  private static let folderExceptions: [String: [String]] = [
    "Tests/TestKit/Terminal/": ["Glibc", "Darwin"]
  ]

  /// No module in these folders may import Shell, even if its entry in `allowed` lists it.
  private static let foldersBelowShell = ["Sources/Families/", "Sources/Runtime/", "Sources/Lab/"]

  /// What is wrong with an import; nil if nothing is.
  static func complaint(about imported: String, in file: SourceFile) -> String? {
    if file.isTest { return complaintInTest(about: imported, in: file) }
    if imported == "Shell", foldersBelowShell.contains(where: file.path.hasPrefix) {
      return "\(file.module) must not import Shell: it has to work without a console"
    }
    guard let names = allowed[file.module] else {
      return "module \(file.module) is unknown: say in ImportRules.swift what it may import"
    }
    let extra = exceptions[file.path] ?? []
    let folder = folderExceptions.filter { file.path.hasPrefix($0.key) }.flatMap(\.value)
    if names.contains(imported) || extra.contains(imported) || folder.contains(imported) {
      return nil
    }
    return "\(file.module) must not import \(imported): \(advice(imported))"
  }

  private static func complaintInTest(about imported: String, in file: SourceFile) -> String? {
    let tested = file.module.hasSuffix("Tests") ? String(file.module.dropLast(5)) : file.module
    guard engines.contains(imported), engines.contains(tested), imported != tested else {
      return nil
    }
    return "tests of \(tested) must not import \(imported): an engine knows of no other"
  }

  private static func advice(_ imported: String) -> String {
    switch imported {
    case "Foundation": "use the standard library and Core; Foundation costs every start 6 ms"
    case "Glibc", "Darwin": "mathematics comes from Core's Math, files from Environment.disk"
    case "Synchronization": "engines have one owner; Core's InterruptFlag is the only shared state"
    case "Shell", "Rendering": "return values (Outcome, Figure), and let Rendering write them"
    default: "dependencies point down only (ARCHITECTURE.md, Invariants)"
    }
  }

  /// The modules that a file imports, with their lines from 1.
  static func imports(in file: SourceFile) -> [(name: String, line: Int)] {
    file.code.enumerated().compactMap { index, line in
      guard Words.contains(line, "import") else { return nil }
      let words = Words.words(of: line)
      guard let place = words.firstIndex(of: "import"), place + 1 < words.count,
        words[..<place].allSatisfy({ $0.hasPrefix("@") || $0 == "public" || $0 == "internal" })
      else { return nil }
      // `import struct Module.Name` names the module second.
      let kinds: Set<String> = ["struct", "class", "enum", "protocol", "func", "var", "typealias"]
      let isScoped = kinds.contains(words[place + 1]) && place + 2 < words.count
      return (words[place + (isScoped ? 2 : 1)], index + 1)
    }
  }
}
