// swift-tools-version: 6.2
import PackageDescription

#if os(Linux)
  import Glibc
#else
  import Darwin
#endif

let rules: [SwiftSetting] = [
  .swiftLanguageMode(.v6), .enableUpcomingFeature("ExistentialAny"),
  .enableUpcomingFeature("MemberImportVisibility"), .treatAllWarnings(as: .error),
  // Debug builds, in which all tests run, keep these checks (docs/internals/performance.md).
  .unsafeFlags(["-enforce-exclusivity=unchecked"], .when(configuration: .release)),
]

/// Loading shared libraries takes half of the start-up time. So a release build is fully static
/// where the system has the archives, and otherwise links only Swift's libraries statically.
let linking: [LinkerSetting] = [
  .unsafeFlags(
    hasArchives
      ? ["-static-executable", "-ltinfo", "-lbsd", "-lmd"]
      : ["-static-stdlib", "-Xclang-linker", "-no-pie"],
    .when(platforms: [.linux], configuration: .release))
]

/// Whether libedit, what it uses, Snowball's stemmers, Lua, OpenSSL and the C library are there as
/// archives: on Debian they come with the packages that Scripts/needs installs.
var hasArchives: Bool {
  areLibraries(
    ["edit", "tinfo", "bsd", "md", "stemmer", "c"] + (hasLua ? ["lua5.1"] : [])
      + (hasOpenSSL ? ["ssl", "crypto"] : []), ending: "a")
}

/// Without Lua 5.1 all works but the scripts of the kv family.
var hasLua: Bool { areLibraries(["lua5.1"], ending: "so") }

/// Without OpenSSL all works but TLS, and logging in to servers that ask by SCRAM or MD5.
var hasOpenSSL: Bool { areLibraries(["ssl", "crypto"], ending: "so") }

func areLibraries(_ names: [String], ending: String) -> Bool {
  #if os(Linux)
    let folders = ["x86_64-linux-gnu", "aarch64-linux-gnu", ""].map { "/usr/lib/\($0)/" }
    return folders.contains { folder in
      names.allSatisfy { access("\(folder)lib\($0).\(ending)", R_OK) == 0 }
    }
  #else
    return false
  #endif
}

/// The name of a target is the last component of its path.
func name(of path: String) -> String { path.split(separator: "/").last.map(String.init) ?? path }

/// - Parameter path: below `Sources`.
func module(_ path: String, uses: [String] = [], library: String? = nil) -> Target {
  .target(
    name: name(of: path), dependencies: uses.map { .byName(name: $0) }, path: "Sources/\(path)",
    swiftSettings: rules,
    linkerSettings: library.map { [.linkedLibrary($0, .when(platforms: [.linux]))] } ?? [])
}

/// A family's wire protocol, both the server side and the client. It does not depend on the engine.
func wire(_ path: String) -> Target {
  module(path, uses: ["Core", "RemoteClient", "Server", "TLS", "Workbench"])
}

/// The modules of each family, by the family's name. Scripts/run reads the names from these lines.
let familyModules: KeyValuePairs<String, [String]> = [
  "kv": ["KeyValueEngine", "RESPWire"],
  "sql": ["SQLEngine", "PostgresWire"],
  "doc": ["DocumentEngine", "MongoWire"],
  "cql": ["WideColumnEngine", "CQLWire"],
  "cypher": ["GraphEngine", "BoltWire"],
  "search": ["SearchEngine", "HTTPWire"],
  "stream": ["StreamEngine", "KafkaWire"],
  "queue": ["QueueEngine", "AMQPWire"],
]

/// The families that `LOUPE_FAMILIES` (comma-separated) does not name; none if it is unset or empty.
let omittedFamilies: [String] = {
  let known = familyModules.map(\.key)
  let chosen = (Context.environment["LOUPE_FAMILIES"] ?? "").split(separator: ",").map(String.init)
  if let unknown = chosen.first(where: { !known.contains($0) }) {
    let message = "unknown family '\(unknown)' (valid: \(known.joined(separator: ", ")))\n"
    write(STDERR_FILENO, message, message.utf8.count)
    exit(2)
  }
  return chosen.isEmpty ? [] : known.filter { !chosen.contains($0) }
}()

/// The modules of the families that the program includes.
let hostedModules: [Target.Dependency] = familyModules.filter { !omittedFamilies.contains($0.key) }
  .flatMap(\.value).map { .byName(name: $0) }

/// Only the `loupe` target gets these, so every other module is shared with the full build.
let omissions: [SwiftSetting] = omittedFamilies.map { .define("WITHOUT_\($0.uppercased())") }

/// The tests of a module, at the same path below `Tests`. Golden scripts are in `Scripts` there.
func tests(of path: String, uses: [String] = []) -> Target {
  let folder = "Tests/\(path)Tests"
  let hasScripts = access("\(Context.packageDirectory)/\(folder)/Scripts", R_OK) == 0
  return .testTarget(
    name: name(of: folder),
    dependencies: ([name(of: path), "TestKit"] + uses).map { .byName(name: $0) }, path: folder,
    exclude: hasScripts ? ["Scripts"] : [], swiftSettings: rules)
}

/// Keeps only the test targets named in `LOUPE_TESTS` (comma-separated) and their dependencies.
///
/// The package manager builds every target before it runs any test, whatever `--filter` says.
/// `Scripts/test` sets the variable, so that testing one module does not build the others.
/// If families are omitted, only the program is kept, because the tests need all of them.
func narrow(_ package: Package) {
  let names = omittedFamilies.isEmpty ? Context.environment["LOUPE_TESTS"] : "loupe"
  guard let names, !names.isEmpty else { return }
  var kept: Set<String> = []
  var pending = names.split(separator: ",").map(String.init)
  while let name = pending.popLast() {
    guard kept.insert(name).inserted, let target = package.targets.first(where: { $0.name == name })
    else { continue }
    for case .byNameItem(let dependency, _) in target.dependencies { pending.append(dependency) }
    for case .plugin(let plugin, _) in target.plugins ?? [] { pending.append(plugin) }
  }
  package.targets.removeAll { !kept.contains($0.name) }
  package.products.removeAll { !kept.contains($0.name) }
}

let package = Package(
  name: "loupe",
  // `Array.span` needs macOS 26. Only Linux is tested.
  platforms: [.macOS(.v26)],
  products: [
    .executable(name: "loupe", targets: ["loupe"]),
    // For the package of benchmarks.
    .library(name: "Storage", targets: ["Storage"]), .library(name: "Core", targets: ["Core"]),
    .library(name: "Cluster", targets: ["Cluster"]),
  ],
  targets: [
    .systemLibrary(
      name: "CEdit", path: "Sources/Platform/C/CEdit", pkgConfig: "libedit",
      providers: [.apt(["libedit-dev"]), .brew(["libedit"])]),
    .target(name: "CChecksum", path: "Sources/Platform/C/CChecksum"),
    .systemLibrary(name: "CAllocator", path: "Sources/Platform/C/CAllocator"),
    .systemLibrary(name: "CPrefetch", path: "Sources/Platform/C/CPrefetch"),
    module("Base/Core", uses: ["CChecksum"]),
    module("Libraries/Storage", uses: ["Core"]),
    .target(
      name: "CLua", path: "Sources/Platform/C/CLua",
      cSettings: hasLua ? [.define("LOUPE_HAS_LUA")] : [],
      linkerSettings: hasLua ? [.linkedLibrary("lua5.1"), .linkedLibrary("m")] : []),
    module("Families/KeyValue/KeyValueEngine", uses: ["CLua", "CPrefetch", "Core", "Storage"]),
    module("Families/WideColumn/WideColumnEngine", uses: ["Core", "Storage"]),
    module("Families/SQL/SQLSyntax", uses: ["Core"]),
    module("Libraries/RegularExpressions", uses: ["Core"]),
    module(
      "Families/SQL/SQLEngine",
      uses: ["CPrefetch", "Core", "RegularExpressions", "SQLSyntax", "Storage", "TextAnalysis"]),
    module("Libraries/JavaScript", uses: ["Core", "RegularExpressions"]),
    .systemLibrary(name: "CStemmer", path: "Sources/Platform/C/CStemmer"),
    module("Libraries/TextAnalysis", uses: ["Core", "CStemmer"], library: "stemmer"),
    module(
      "Families/Document/DocumentEngine",
      uses: ["Core", "JavaScript", "RegularExpressions", "Storage", "TextAnalysis"]),
    module("Families/Stream/StreamEngine", uses: ["Core", "RegularExpressions", "Storage"]),
    module("Families/Queue/QueueEngine", uses: ["Core", "RegularExpressions", "Storage"]),
    module(
      "Families/Graph/GraphEngine", uses: ["Core", "RegularExpressions", "Storage", "TextAnalysis"]),
    module(
      "Families/Search/SearchEngine",
      uses: ["CPrefetch", "Core", "RegularExpressions", "Storage", "TextAnalysis"]),
    module("Interface/Rendering", uses: ["Core"]),
    module("Runtime/EngineHost", uses: ["Core"]),
    module("Runtime/Workbench", uses: ["Cluster", "Core", "EngineHost", "Patterns"]),
    module("Interface/ImportExport", uses: ["Core"]),
    module("Interface/Samples", uses: ["Core"]),
    module("Lab/Patterns", uses: ["Cluster", "Core"]),
    module(
      "Interface/Shell",
      uses: [
        "Cluster", "Core", "EngineHost", "ImportExport", "Patterns", "Rendering", "Samples",
        "Workbench",
      ]),
    .target(
      name: "COpenSSL", path: "Sources/Platform/C/COpenSSL",
      cSettings: hasOpenSSL ? [.define("LOUPE_HAS_OPENSSL")] : [],
      linkerSettings: hasOpenSSL ? [.linkedLibrary("ssl"), .linkedLibrary("crypto")] : []),
    module("Platform/TLS", uses: ["Core", "COpenSSL"]),
    module("Runtime/Server", uses: ["Core", "EngineHost", "TLS", "Workbench"]),
    module("Runtime/RemoteClient", uses: ["Core", "Server", "TLS", "Workbench"]),
    wire("Families/SQL/PostgresWire"),
    wire("Families/Document/MongoWire"),
    wire("Families/KeyValue/RESPWire"),
    wire("Families/WideColumn/CQLWire"),
    wire("Families/Graph/BoltWire"),
    wire("Families/Search/HTTPWire"),
    wire("Families/Stream/KafkaWire"),
    wire("Families/Queue/AMQPWire"),
    .target(name: "CSockets", path: "Sources/Platform/C/CSockets"),
    module("Platform/Sockets", uses: ["Core", "CSockets", "TLS"]),
    module("Interface/Lessons", uses: ["Core", "EngineHost", "Rendering", "Shell", "Workbench"]),
    .plugin(name: "EmbedLessons", capability: .buildTool()),
    .target(
      name: "BundledLessons", path: "Sources/Interface/BundledLessons", swiftSettings: rules,
      plugins: ["EmbedLessons"]),
    module("Lab/ConsistencyCheckers", uses: ["Core"]),
    module("Lab/Cluster", uses: ["Core", "ConsistencyCheckers", "SQLSyntax"]),
    module("Interface/LineEditor", uses: ["CEdit", "Core"]),
    .target(
      name: "TestKit", dependencies: ["Core", "EngineHost", "Rendering"], path: "Tests/TestKit",
      swiftSettings: rules),
    .executableTarget(
      name: "LineEditorDemo", dependencies: ["Core", "LineEditor"],
      path: "Tests/Interface/LineEditorDemo",
      swiftSettings: rules),
    .executableTarget(
      name: "loupe",
      dependencies: [
        "Core", "Storage", "RemoteClient", "Cluster",
        "ConsistencyCheckers",
        "EngineHost", "Lessons", "Patterns", "Rendering", "TLS", "Server", "Shell", "Sockets",
        "LineEditor",
        "BundledLessons", "CAllocator", "Workbench",
      ] + hostedModules,
      swiftSettings: rules + omissions, linkerSettings: linking),
    tests(of: "Base/Core"), tests(of: "Libraries/RegularExpressions"),
    tests(of: "Libraries/Storage", uses: ["Rendering"]),
    tests(of: "Interface/Rendering"), tests(of: "Runtime/EngineHost", uses: ["Core", "Storage"]),
    tests(of: "Interface/LineEditor", uses: ["LineEditorDemo"]),
    tests(of: "Families/KeyValue/KeyValueEngine", uses: ["Rendering", "Shell", "Workbench"]),
    tests(of: "Families/WideColumn/WideColumnEngine", uses: ["Rendering", "Shell"]),
    tests(
      of: "Interface/ImportExport",
      uses: ["KeyValueEngine", "Rendering", "SQLEngine", "Shell", "WideColumnEngine", "Workbench"]),
    tests(of: "Lab/ConsistencyCheckers", uses: ["Core"]),
    tests(
      of: "Lab/Patterns",
      uses: [
        "Core", "DocumentEngine", "GraphEngine", "KeyValueEngine", "QueueEngine", "SQLEngine",
        "SearchEngine", "StreamEngine", "WideColumnEngine",
      ]),
    tests(
      of: "Lab/Cluster",
      uses: [
        "Core", "DocumentEngine", "EngineHost", "KeyValueEngine", "QueueEngine", "Rendering",
        "SQLEngine", "StreamEngine", "WideColumnEngine",
      ]),
    tests(of: "Libraries/JavaScript"),
    tests(of: "Libraries/TextAnalysis", uses: ["Core"]),
    tests(
      of: "Families/Document/DocumentEngine",
      uses: ["Core", "EngineHost", "JavaScript", "Rendering"]),
    tests(of: "Families/Stream/StreamEngine", uses: ["Core", "Rendering"]),
    tests(of: "Families/Queue/QueueEngine", uses: ["Core", "EngineHost", "Rendering"]),
    tests(of: "Families/Graph/GraphEngine", uses: ["Core", "EngineHost", "Rendering"]),
    tests(of: "Families/Search/SearchEngine", uses: ["Core", "EngineHost", "Rendering"]),
    tests(of: "Families/SQL/SQLSyntax"),
    tests(of: "Families/SQL/SQLEngine", uses: ["Rendering", "Shell", "Storage"]),
    tests(of: "Interface/Shell", uses: ["Rendering", "Workbench"]),
    tests(
      of: "Runtime/Server",
      uses: [
        "Core", "EngineHost", "RemoteClient", "Rendering", "TLS", "Shell", "Workbench",
      ] + familyModules.flatMap(\.value)),
    tests(
      of: "Interface/Lessons",
      uses: [
        "Cluster", "Core", "DocumentEngine", "GraphEngine", "KeyValueEngine", "Patterns",
        "QueueEngine", "Rendering", "SQLEngine", "SearchEngine", "Shell", "StreamEngine",
        "WideColumnEngine", "Workbench",
      ]),
    tests(
      of: "loupe",
      uses: [
        "BundledLessons", "Cluster", "Core", "DocumentEngine", "GraphEngine", "KeyValueEngine",
        "Lessons", "QueueEngine", "SQLEngine", "SearchEngine", "Shell", "StreamEngine",
        "RemoteClient", "Server", "WideColumnEngine", "Workbench",
      ]),
    .testTarget(name: "TidyTests", swiftSettings: rules),
  ]
)
narrow(package)
