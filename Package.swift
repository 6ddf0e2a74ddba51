// swift-tools-version: 6.3
import PackageDescription

/// The list of families, in the order in which ports are listed. Scripts/run reads these lines.
let families = [
  Family(
    "sql", "SQL", ["SQLSyntax", "SQLEngine", "PostgresWire"],
    uses: ["CPrefetch", "Collations", "Vectors"]),
  Family(
    "doc", "Document", ["BSON", "DocumentEngine", "MongoWire"], uses: ["Collations", "JavaScript"]),
  Family(
    "kv", "KeyValue", ["KeyValueEngine", "RESPWire"], uses: ["CLongDouble", "CLua", "CPrefetch"]),
  Family("cql", "WideColumn", ["WideColumnEngine", "CQLWire"], uses: ["Vectors"]),
  Family("cypher", "Graph", ["GraphEngine", "BoltWire"]),
  Family("search", "Search", ["SearchEngine", "HTTPWire"], uses: ["CPrefetch", "Vectors"]),
  Family("stream", "Stream", ["StreamEngine", "KafkaWire"]),
  Family("queue", "Queue", ["QueueEngine", "AMQPWire"]),
]

/// A folder in `Sources/Families`. Each of its modules depends on the ones before it, and the last
/// one, `<folder>Family`, exports the family.
struct Family {
  let name: String
  let folder: String
  let modules: [String]
  /// The engine's dependencies other than `engineLibraries`.
  let uses: [String]

  init(_ name: String, _ folder: String, _ modules: [String], uses: [String] = []) {
    (self.name, self.folder, self.modules, self.uses) = (name, folder, modules, uses)
  }

  var export: String { folder + "Family" }
}

/// Slow compiler passes that unoptimized code does not need. The release build runs them, and so
/// reports the data races that the second one looks for.
let passesLeftToRelease = [
  "mandatory-redundant-load-elimination", "send-non-sendable",
  "preserve-always-emit-conformance-metadata",
]

/// Warnings are errors only under `.ci/run`, so that a newer compiler cannot break a user's build.
let warnings: [SwiftSetting] =
  Context.environment["LOUPE_WARNINGS"] == "errors" ? [.treatAllWarnings(as: .error)] : []

let rules: [SwiftSetting] =
  warnings + [
    .swiftLanguageMode(.v6), .enableUpcomingFeature("ExistentialAny"),
    .enableUpcomingFeature("MemberImportVisibility"),
    // Test builds keep the run-time exclusivity checks (docs/internals/performance.md).
    .unsafeFlags(["-enforce-exclusivity=unchecked"], .when(configuration: .release)),
    // Lets the linker drop unused functions.
    .unsafeFlags(["-Xfrontend", "-function-sections"], .when(configuration: .release)),
    // These shorten the build (docs/internals/build.md).
    .unsafeFlags(["-Xfrontend", "-sil-verify-none", "-Xfrontend", "-disable-llvm-verify"]),
    .unsafeFlags(
      [
        "-driver-batch-size-limit", "200", "-Xllvm",
        "-sil-disable-pass=" + passesLeftToRelease.joined(separator: ","),
      ], .when(configuration: .debug)),
  ]

/// Modules that an engine calls for each value, and whose code a release build must therefore
/// inline (docs/internals/performance.md).
let inlinedModules = ["BSON"]
let inlining = SwiftSetting.unsafeFlags(["-enable-cmo-everything"], .when(configuration: .release))

/// The words of an environment variable; nil if it is unset.
func words(in variable: String) -> [String]? {
  Context.environment[variable]?.split { $0 == " " || $0 == "," }.map(String.init)
}

// Scripts/compile sets these three variables to match the system. An empty list of libraries leaves
// out kv's scripts or TLS.
let luaLibraries = words(in: "LOUPE_LUA_LIBRARIES") ?? ["lua5.1", "m"]
let tlsLibraries = words(in: "LOUPE_TLS_LIBRARIES") ?? ["ssl", "crypto"]
let releaseLinkFlags = words(in: "LOUPE_RELEASE_LINK_FLAGS") ?? []

/// The test targets that Scripts/test builds: all if it is empty, and nil in any other build.
let chosenTests = words(in: "LOUPE_TESTS")

/// The name of a target is the last component of its path.
func name(of path: String) -> String { path.split(separator: "/").last.map(String.init) ?? path }

/// - Parameter path: the module's folder, relative to `Sources`.
/// - Parameter embedsText: whether the `EmbedText` plugin compiles text files into the module.
func module(_ path: String, uses: [String] = [], library: String? = nil, embedsText: Bool = false)
  -> Target
{
  .target(
    name: name(of: path), dependencies: uses.map { .byName(name: $0) }, path: "Sources/\(path)",
    swiftSettings: rules + (inlinedModules.contains(name(of: path)) ? [inlining] : []),
    linkerSettings: library.map { [.linkedLibrary($0, .when(platforms: [.linux]))] } ?? [],
    plugins: embedsText ? ["EmbedText"] : [])
}

/// A module's test target, at the same path in `Tests`.
/// - Parameter uses: dependencies other than the module, TestKit and the modules that they import.
func tests(of path: String, uses: [String] = [], exclude: [String] = []) -> Target {
  .testTarget(
    name: name(of: path) + "Tests",
    dependencies: ([name(of: path), "TestKit"] + uses).map { .byName(name: $0) },
    path: "Tests/\(path)Tests", exclude: exclude, swiftSettings: rules)
}

/// A test target with golden scripts, which are in its `Scripts` folder.
func goldenTests(of path: String, uses: [String] = []) -> Target {
  tests(of: path, uses: uses, exclude: ["Scripts"])
}

func dependencies(of target: Target) -> [String] {
  target.dependencies.compactMap { if case .byNameItem(let name, _) = $0 { name } else { nil } }
}

/// Keeps only the test targets named in `LOUPE_TESTS` (comma-separated) and their dependencies.
///
/// The package manager builds every target before it runs any test, whatever `--filter` says.
/// `Scripts/test` sets the variable, so that testing one module does not build the others.
/// If families are omitted, only the program is kept, because the tests need all of them.
func narrow(_ package: Package) {
  // Remove the tests that depend on a family that is no longer in the list.
  let defined = Set(package.targets.map(\.name))
  package.targets.removeAll { $0.isTest && !dependencies(of: $0).allSatisfy(defined.contains) }
  var pending = chosenFamilies.count == families.count ? chosenTests ?? [] : ["loupe"]
  guard !pending.isEmpty else { return }
  var kept: Set = ["RunnerAnchor"]
  while let name = pending.popLast() {
    guard kept.insert(name).inserted, let target = package.targets.first(where: { $0.name == name })
    else { continue }
    pending += dependencies(of: target)
    for case .plugin(let plugin, _) in target.plugins ?? [] { pending.append(plugin) }
  }
  package.targets.removeAll { !kept.contains($0.name) }
  package.products.removeAll { !kept.contains($0.name) }
}

/// The families that `LOUPE_FAMILIES` (comma-separated) names; all if it is unset or empty.
let chosenFamilies: [Family] = {
  let known = families.map(\.name)
  let chosen = words(in: "LOUPE_FAMILIES") ?? []
  if let unknown = chosen.first(where: { !known.contains($0) }) {
    fatalError("unknown family '\(unknown)' (valid: \(known.joined(separator: ", ")))")
  }
  return families.filter { chosen.isEmpty || chosen.contains($0.name) }
}()

let everyFamily = families.map(\.export)

let libraries: [Target] = [
  module("Base/Core", uses: ["CChecksum", "POSIX"]),
  module("Base/EngineAPI", uses: ["CFibers", "Core"]),
  module("Base/Experiments", uses: ["EngineAPI"]),
  module("Libraries/Collations", uses: ["Core", "UnicodeText"]),
  module("Libraries/Compression", uses: ["CCompression", "EngineAPI"]),
  module("Libraries/Containers"),
  module("Libraries/DataFormats", uses: ["CExpat", "CICU", "Core", "EngineAPI"]),
  module("Libraries/DateTime", uses: ["Core"], embedsText: true),
  module("Libraries/Digests", uses: ["CCrypt", "CDigests"]),
  module("Libraries/Geo", uses: ["Core"]),
  module(
    "Libraries/JavaScript",
    uses: ["Collations", "DateTime", "EngineAPI", "RegularExpressions", "UnicodeText"]),
  module("Libraries/RegularExpressions", uses: ["CPCRE2", "EngineAPI"]),
  module("Libraries/Storage", uses: ["Compression", "Containers", "Core", "EngineAPI"]),
  module("Libraries/TextAnalysis", uses: ["CStemmer", "Core", "UnicodeText"], library: "stemmer"),
  module("Libraries/UnicodeText", uses: ["CUTF8Proc"]),
  module("Libraries/Vectors", uses: ["Core"]),
]

/// The libraries that every engine may import.
let engineLibraries = [
  "Compression", "Containers", "Core", "DataFormats", "DateTime", "Digests", "EngineAPI", "Geo",
  "RegularExpressions", "Storage", "TextAnalysis", "UnicodeText",
]

func targets(of family: Family) -> [Target] {
  let names = family.modules + [family.export]
  return names.enumerated().map { index, name in
    let server = ["RemoteClient", "Server", "TLS", "Workbench"]
    let shared =
      switch name {
      case family.export:
        server + ["ChangeCapture", "Experiments", "Samples", "Simulation", "Topologies"]
      case _ where name.hasSuffix("Wire"): server
      default: family.uses
      }
    return module(
      "Families/\(family.folder)/\(name)", uses: names[..<index] + engineLibraries + shared,
      embedsText: name.hasSuffix("Engine"))
  }
}

let runtime: [Target] = [
  module("Runtime/ChangeCapture", uses: ["EngineAPI"]),
  module("Runtime/EngineHost", uses: ["EngineAPI", "Experiments"]),
  module("Runtime/RemoteClient", uses: ["EngineAPI", "EngineHost", "Server", "TLS", "Workbench"]),
  module(
    "Runtime/Server", uses: ["Compression", "Digests", "EngineAPI", "EngineHost", "Workbench"]),
  module(
    "Runtime/Workbench",
    uses: [
      "ChangeCapture", "EngineAPI", "EngineHost", "Experiments", "RegularExpressions", "Topologies",
    ]),
]

let clusters: [Target] = [
  module("Clusters/ConsistencyCheckers", uses: ["Core"]),
  module(
    "Clusters/Simulation", uses: ["ConsistencyCheckers", "Containers", "EngineAPI", "Experiments"]),
  module(
    "Clusters/Topologies",
    uses: ["ConsistencyCheckers", "EngineAPI", "Experiments", "Simulation", "Storage"]),
]

let teaching: [Target] = [
  module("Teaching/Demos", uses: ["ChangeCapture", "EngineAPI", "Simulation", "Topologies"]),
  module(
    "Teaching/Labs",
    uses: ["ConsistencyCheckers", "EngineAPI", "Experiments", "JavaScript", "Simulation"]),
]

let interface: [Target] = [
  module("Interface/BundledLessons", embedsText: true),
  module(
    "Interface/ImportExport",
    uses: ["CSQLite", "Compression", "DataFormats", "DateTime", "EngineAPI"]),
  module(
    "Interface/Lessons",
    uses: [
      "Core", "DataFormats", "EngineAPI", "EngineHost", "JavaScript", "Labs", "RegularExpressions",
      "Rendering", "Shell", "Workbench",
    ]),
  module("Interface/LineEditor", uses: ["CEdit", "Core", "EngineAPI", "POSIX", "Rendering"]),
  module("Interface/Rendering", uses: ["DataFormats", "DateTime", "EngineAPI"]),
  module("Interface/Samples", uses: ["EngineAPI"]),
  module(
    "Interface/Shell",
    uses: [
      "ChangeCapture", "Compression", "DataFormats", "DateTime", "Demos", "EngineAPI",
      "EngineHost", "Experiments", "ImportExport", "Labs", "RegularExpressions", "Rendering",
      "Samples",
      "Simulation", "TextAnalysis", "Topologies", "Workbench",
    ]),
]

let platform: [Target] = [
  module("Platform/POSIX"),
  module("Platform/Sockets", uses: ["CSockets", "EngineAPI", "POSIX", "TLS"]),
  module("Platform/TLS", uses: ["COpenSSL", "Digests", "EngineAPI"]),
  .systemLibrary(name: "CAllocator", path: "Sources/Platform/C/CAllocator"),
  .target(name: "CChecksum", path: "Sources/Platform/C/CChecksum"),
  .systemLibrary(name: "CCrypt", path: "Sources/Platform/C/CCrypt"),
  .systemLibrary(name: "CDigests", path: "Sources/Platform/C/CDigests"),
  .systemLibrary(name: "CEdit", path: "Sources/Platform/C/CEdit"),
  .systemLibrary(name: "CExpat", path: "Sources/Platform/C/CExpat"),
  .target(name: "CFibers", path: "Sources/Platform/C/CFibers"),
  .systemLibrary(name: "CICU", path: "Sources/Platform/C/CICU"),
  .target(
    name: "CLua", path: "Sources/Platform/C/CLua",
    cSettings: luaLibraries.isEmpty ? [] : [.define("LOUPE_HAS_LUA")],
    linkerSettings: luaLibraries.map { .linkedLibrary($0) }),
  .target(
    name: "COpenSSL", path: "Sources/Platform/C/COpenSSL",
    cSettings: tlsLibraries.isEmpty ? [] : [.define("LOUPE_HAS_OPENSSL")],
    linkerSettings: tlsLibraries.map { .linkedLibrary($0) }),
  .systemLibrary(name: "CCompression", path: "Sources/Platform/C/CCompression"),
  .systemLibrary(name: "CPCRE2", path: "Sources/Platform/C/CPCRE2"),
  .systemLibrary(name: "CUTF8Proc", path: "Sources/Platform/C/CUTF8Proc"),
  .systemLibrary(name: "CPrefetch", path: "Sources/Platform/C/CPrefetch"),
  .systemLibrary(name: "CLongDouble", path: "Sources/Platform/C/CLongDouble"),
  .target(name: "CStartup", path: "Sources/Platform/C/CStartup"),
  .target(name: "CSockets", path: "Sources/Platform/C/CSockets"),
  .systemLibrary(name: "CSQLite", path: "Sources/Platform/C/CSQLite"),
  .systemLibrary(name: "CStemmer", path: "Sources/Platform/C/CStemmer"),
]

let plugins: [Target] = [
  .plugin(name: "EmbedText", capability: .buildTool()),
  .plugin(name: "ListFamilies", capability: .buildTool()),
]

let programModules = [
  "BundledLessons", "CAllocator", "CStartup", "ConsistencyCheckers", "Core", "Demos", "EngineHost",
  "Experiments", "Lessons", "LineEditor", "POSIX", "RemoteClient", "Rendering", "Server", "Shell",
  "Simulation", "Sockets", "Storage", "TLS", "Topologies", "Workbench",
]

let program: Target = .executableTarget(
  name: "loupe",
  dependencies: (programModules + chosenFamilies.map(\.export)).map { .byName(name: $0) },
  swiftSettings: rules + (luaLibraries.isEmpty ? [.define("WITHOUT_LUA")] : [])
    + (tlsLibraries.isEmpty ? [.define("WITHOUT_OPENSSL")] : []),
  linkerSettings: [.unsafeFlags(releaseLinkFlags, .when(configuration: .release))],
  plugins: ["ListFamilies"])

/// Only Scripts/test builds these. A plain `swift run` needs the package to have one executable, and
/// a plain `swift test` needs the standard test runner.
let scriptOnlyTargets: [Target] = [
  .executableTarget(
    name: "LineEditorDemo", dependencies: ["Core", "LineEditor", "POSIX"],
    path: "Tests/Interface/LineEditorDemo", swiftSettings: rules),
  .testTarget(name: "RunnerAnchor", path: "Tests/Runner/RunnerAnchor", swiftSettings: rules),
]

let testTargets: [Target] = [
  .target(
    name: "TestKit", dependencies: ["Core", "EngineHost", "POSIX", "Rendering"],
    path: "Tests/TestKit", swiftSettings: rules),
  .target(
    name: "ServerKit", dependencies: ["RemoteClient", "Server", "Shell", "TestKit", "Topologies"],
    path: "Tests/ServerKit", swiftSettings: rules),
  // It scans every source file, which takes half a minute without optimization.
  .testTarget(
    name: "TidyTests",
    swiftSettings: rules + [.unsafeFlags(["-O"])]),
  .testTarget(
    name: "ModeTests", dependencies: (["ServerKit"] + everyFamily).map { .byName(name: $0) },
    exclude: ["Scripts"], swiftSettings: rules),
  tests(of: "Base/EngineAPI"),
  tests(of: "Base/Core"),
  tests(of: "Libraries/Compression"),
  tests(of: "Libraries/Containers"),
  tests(of: "Libraries/DataFormats"),
  tests(of: "Libraries/DateTime"),
  tests(of: "Libraries/Digests"),
  tests(of: "Libraries/Geo"),
  goldenTests(of: "Libraries/JavaScript"),
  tests(of: "Libraries/RegularExpressions"),
  goldenTests(of: "Libraries/Storage"),
  tests(of: "Libraries/TextAnalysis"),
  tests(of: "Families/SQL/SQLSyntax"),
  goldenTests(of: "Families/SQL/SQLEngine"),
  goldenTests(of: "Families/Document/DocumentEngine"),
  goldenTests(of: "Families/KeyValue/KeyValueEngine", uses: ["Shell"]),
  goldenTests(of: "Families/WideColumn/WideColumnEngine"),
  goldenTests(of: "Families/Graph/GraphEngine"),
  goldenTests(of: "Families/Search/SearchEngine"),
  goldenTests(of: "Families/Stream/StreamEngine"),
  goldenTests(of: "Families/Queue/QueueEngine"),
  goldenTests(of: "Families/SQL/SQLFamily", uses: ["ServerKit"]),
  goldenTests(of: "Families/Document/DocumentFamily", uses: ["ServerKit"]),
  goldenTests(of: "Families/KeyValue/KeyValueFamily", uses: ["ServerKit"]),
  goldenTests(of: "Families/WideColumn/WideColumnFamily", uses: ["ServerKit"]),
  goldenTests(of: "Families/Graph/GraphFamily", uses: ["ServerKit"]),
  goldenTests(of: "Families/Search/SearchFamily", uses: ["ServerKit"]),
  goldenTests(of: "Families/Stream/StreamFamily", uses: ["ServerKit"]),
  goldenTests(of: "Families/Queue/QueueFamily", uses: ["ServerKit"]),
  goldenTests(of: "Runtime/EngineHost", uses: ["Storage"]),
  goldenTests(of: "Runtime/Server", uses: ["ServerKit"] + everyFamily),
  tests(
    of: "Runtime/Workbench", uses: ["ServerKit", "loupe"] + everyFamily,
    exclude: ["CommandTable.txt"]),
  tests(of: "Runtime/ChangeCapture", uses: ["Demos"] + everyFamily),
  tests(of: "Clusters/Simulation", uses: ["SQLFamily"]),
  goldenTests(of: "Clusters/Topologies", uses: ["ServerKit"] + everyFamily),
  tests(of: "Clusters/ConsistencyCheckers"),
  tests(of: "Teaching/Labs"),
  tests(of: "Teaching/Demos", uses: everyFamily),
  goldenTests(of: "Interface/ImportExport", uses: ["Shell"] + everyFamily),
  tests(of: "Interface/Lessons", uses: everyFamily),
  tests(of: "Interface/LineEditor", uses: chosenTests == nil ? [] : ["LineEditorDemo"]),
  tests(of: "Interface/Rendering"),
  goldenTests(of: "Interface/Shell"),
  tests(of: "loupe"),
]

let package = Package(
  name: "loupe",
  // `Array.span` needs macOS 26. Only Linux is tested.
  platforms: [.macOS(.v26)],
  products: [
    .executable(name: "loupe", targets: ["loupe"]),
    // For the package in Benchmarks.
    .library(name: "Storage", targets: ["Storage"]),
    .library(name: "EngineAPI", targets: ["EngineAPI"]),
    .library(name: "Simulation", targets: ["Simulation"]),
  ],
  targets: libraries + families.flatMap { targets(of: $0) } + runtime + clusters + teaching
    + interface + platform + plugins + [program] + testTargets
    + (chosenTests == nil ? [] : scriptOnlyTargets)
)
narrow(package)
