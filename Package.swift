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

/// A family's wire protocol, both the server side and the client.
func wire(_ path: String, of engine: String) -> Target {
  module(path, uses: [engine, "Core", "RemoteClient", "Server", "TLS", "Workbench"])
}

/// The module that exports a family with its support for the shared modules.
func family(_ path: String, uses: [String]) -> Target {
  module(path, uses: uses + ["ChangeCapture", "Cluster", "Core", "Samples", "Workbench"])
}

/// The modules of each family, by the family's name. Scripts/run reads the names from these lines.
let familyModules: KeyValuePairs<String, [String]> = [
  "kv": ["KeyValueFamily", "RESPWire"],
  "sql": ["SQLFamily", "PostgresWire"],
  "doc": ["DocumentFamily", "MongoWire"],
  "cql": ["WideColumnFamily", "CQLWire"],
  "cypher": ["GraphFamily", "BoltWire"],
  "search": ["SearchFamily", "HTTPWire"],
  "stream": ["StreamFamily", "KafkaWire"],
  "queue": ["QueueFamily", "AMQPWire"],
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
/// - Parameter uses: what the tests need besides the module, TestKit and their dependencies.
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

let engines = familyModules.map { $0.value[0] }

let libraries: [Target] = [
  module("Base/Core", uses: ["CChecksum"]),
  module("Libraries/Compression", uses: ["CCompression", "Core"]),
  module("Libraries/Containers"),
  module("Libraries/DataFormats", uses: ["Compression", "Core", "DateTime"]),
  module("Libraries/DateTime", uses: ["Core"]),
  module("Libraries/Digests", uses: ["Core"]),
  module("Libraries/Geo", uses: ["Core"]),
  module("Libraries/JavaScript", uses: ["Core", "DateTime", "RegularExpressions", "UnicodeText"]),
  module("Libraries/RegularExpressions", uses: ["CPCRE2", "Core"]),
  module("Libraries/Storage", uses: ["Compression", "Containers", "Core"]),
  module("Libraries/TextAnalysis", uses: ["Core", "CStemmer", "UnicodeText"], library: "stemmer"),
  module("Libraries/UnicodeText", uses: ["CUTF8Proc", "Core"]),
]

/// The libraries that every engine may import.
let engineLibraries = [
  "Compression", "Containers", "Core", "DataFormats", "DateTime", "Digests", "Geo",
  "RegularExpressions", "Storage", "TextAnalysis", "UnicodeText",
]

let families: [Target] = [
  module("Families/SQL/SQLSyntax", uses: ["Core"]),
  module("Families/SQL/SQLEngine", uses: engineLibraries + ["CPrefetch", "SQLSyntax"]),
  wire("Families/SQL/PostgresWire", of: "SQLEngine"),
  family("Families/SQL/SQLFamily", uses: ["SQLEngine", "SQLSyntax", "PostgresWire"]),
  module("Families/Document/DocumentEngine", uses: engineLibraries + ["JavaScript"]),
  wire("Families/Document/MongoWire", of: "DocumentEngine"),
  family("Families/Document/DocumentFamily", uses: ["DocumentEngine", "MongoWire"]),
  module("Families/KeyValue/KeyValueEngine", uses: engineLibraries + ["CLua", "CPrefetch"]),
  wire("Families/KeyValue/RESPWire", of: "KeyValueEngine"),
  family("Families/KeyValue/KeyValueFamily", uses: ["KeyValueEngine", "RESPWire"]),
  module("Families/WideColumn/WideColumnEngine", uses: engineLibraries),
  wire("Families/WideColumn/CQLWire", of: "WideColumnEngine"),
  family("Families/WideColumn/WideColumnFamily", uses: ["WideColumnEngine", "CQLWire"]),
  module("Families/Graph/GraphEngine", uses: engineLibraries),
  wire("Families/Graph/BoltWire", of: "GraphEngine"),
  family("Families/Graph/GraphFamily", uses: ["GraphEngine", "BoltWire"]),
  module("Families/Search/SearchEngine", uses: engineLibraries + ["CPrefetch"]),
  wire("Families/Search/HTTPWire", of: "SearchEngine"),
  family("Families/Search/SearchFamily", uses: ["SearchEngine", "HTTPWire"]),
  module("Families/Stream/StreamEngine", uses: engineLibraries),
  wire("Families/Stream/KafkaWire", of: "StreamEngine"),
  family("Families/Stream/StreamFamily", uses: ["StreamEngine", "KafkaWire"]),
  module("Families/Queue/QueueEngine", uses: engineLibraries),
  wire("Families/Queue/AMQPWire", of: "QueueEngine"),
  family("Families/Queue/QueueFamily", uses: ["QueueEngine", "AMQPWire"]),
]

let runtime: [Target] = [
  module("Runtime/EngineHost", uses: ["Core"]),
  module("Runtime/RemoteClient", uses: ["Core", "Server", "TLS", "Workbench"]),
  module("Runtime/Server", uses: ["Core", "EngineHost", "TLS", "Workbench"]),
  module("Runtime/Workbench", uses: ["ChangeCapture", "Cluster", "Core", "EngineHost"]),
]

let lab: [Target] = [
  module("Lab/ChangeCapture", uses: ["Core"]),
  module("Lab/Cluster", uses: ["ConsistencyCheckers", "Containers", "Core", "Digests"]),
  module("Lab/ConsistencyCheckers", uses: ["Core"]),
  module("Lab/Demos", uses: ["ChangeCapture", "Cluster", "Core"]),
]

let interface: [Target] = [
  .plugin(name: "EmbedLessons", capability: .buildTool()),
  .target(
    name: "BundledLessons", path: "Sources/Interface/BundledLessons", swiftSettings: rules,
    plugins: ["EmbedLessons"]),
  module("Interface/ImportExport", uses: ["Compression", "Core", "DataFormats", "DateTime"]),
  module("Interface/Lessons", uses: ["Core", "EngineHost", "Rendering", "Shell", "Workbench"]),
  module("Interface/LineEditor", uses: ["CEdit", "Core"]),
  module("Interface/Rendering", uses: ["Core", "DataFormats", "DateTime"]),
  module("Interface/Samples", uses: ["Core"]),
  module(
    "Interface/Shell",
    uses: [
      "ChangeCapture", "Cluster", "Core", "Demos", "EngineHost", "ImportExport", "Rendering",
      "RegularExpressions", "Samples", "Workbench",
    ]),
]

let platform: [Target] = [
  module("Platform/Sockets", uses: ["Core", "CSockets", "TLS"]),
  module("Platform/TLS", uses: ["COpenSSL", "Core", "Digests"]),
  .systemLibrary(name: "CAllocator", path: "Sources/Platform/C/CAllocator"),
  .target(name: "CChecksum", path: "Sources/Platform/C/CChecksum"),
  .systemLibrary(
    name: "CEdit", path: "Sources/Platform/C/CEdit", pkgConfig: "libedit",
    providers: [.apt(["libedit-dev"]), .brew(["libedit"])]),
  .target(
    name: "CLua", path: "Sources/Platform/C/CLua",
    cSettings: hasLua ? [.define("LOUPE_HAS_LUA")] : [],
    linkerSettings: hasLua ? [.linkedLibrary("lua5.1"), .linkedLibrary("m")] : []),
  .target(
    name: "COpenSSL", path: "Sources/Platform/C/COpenSSL",
    cSettings: hasOpenSSL ? [.define("LOUPE_HAS_OPENSSL")] : [],
    linkerSettings: hasOpenSSL ? [.linkedLibrary("ssl"), .linkedLibrary("crypto")] : []),
  .systemLibrary(name: "CCompression", path: "Sources/Platform/C/CCompression"),
  .systemLibrary(name: "CPCRE2", path: "Sources/Platform/C/CPCRE2"),
  .systemLibrary(name: "CUTF8Proc", path: "Sources/Platform/C/CUTF8Proc"),
  .systemLibrary(name: "CPrefetch", path: "Sources/Platform/C/CPrefetch"),
  .target(name: "CSockets", path: "Sources/Platform/C/CSockets"),
  .systemLibrary(name: "CStemmer", path: "Sources/Platform/C/CStemmer"),
]

let programModules = [
  "BundledLessons", "CAllocator", "Cluster", "ConsistencyCheckers", "Core", "Demos", "EngineHost",
  "Lessons", "LineEditor", "RemoteClient", "Rendering", "Server", "Shell", "Sockets", "Storage",
  "TLS", "Workbench",
]

let program: Target = .executableTarget(
  name: "loupe", dependencies: programModules.map { .byName(name: $0) } + hostedModules,
  swiftSettings: rules + omissions, linkerSettings: linking)

let testTargets: [Target] = [
  .target(
    name: "TestKit", dependencies: ["Core", "EngineHost", "Rendering"], path: "Tests/TestKit",
    swiftSettings: rules),
  .testTarget(name: "TidyTests", swiftSettings: rules),
  tests(of: "Base/Core"),
  tests(of: "Libraries/Containers"),
  tests(of: "Libraries/DateTime"),
  tests(of: "Libraries/Geo"),
  tests(of: "Libraries/JavaScript"),
  tests(of: "Libraries/RegularExpressions"),
  tests(of: "Libraries/Storage"),
  tests(of: "Libraries/TextAnalysis"),
  tests(of: "Families/SQL/SQLSyntax"),
  tests(of: "Families/SQL/SQLEngine"),
  tests(of: "Families/Document/DocumentEngine"),
  tests(of: "Families/KeyValue/KeyValueEngine", uses: ["Shell"]),
  tests(of: "Families/WideColumn/WideColumnEngine"),
  tests(of: "Families/Graph/GraphEngine"),
  tests(of: "Families/Search/SearchEngine"),
  tests(of: "Families/Stream/StreamEngine"),
  tests(of: "Families/Queue/QueueEngine"),
  tests(of: "Runtime/EngineHost", uses: ["Storage"]),
  tests(of: "Runtime/Server", uses: ["RemoteClient", "Shell"] + familyModules.flatMap(\.value)),
  tests(of: "Lab/ChangeCapture", uses: ["Demos"] + engines),
  tests(
    of: "Lab/Cluster",
    uses: [
      "DocumentFamily", "KeyValueFamily", "QueueFamily", "SQLFamily", "StreamFamily",
      "WideColumnFamily",
    ]),
  tests(of: "Lab/ConsistencyCheckers"),
  tests(of: "Lab/Demos", uses: engines),
  tests(
    of: "Interface/ImportExport",
    uses: ["KeyValueFamily", "SQLFamily", "Shell", "WideColumnFamily"]),
  tests(of: "Interface/Lessons", uses: engines),
  .executableTarget(
    name: "LineEditorDemo", dependencies: ["Core", "LineEditor"],
    path: "Tests/Interface/LineEditorDemo", swiftSettings: rules),
  tests(of: "Interface/LineEditor", uses: ["LineEditorDemo"]),
  tests(of: "Interface/Rendering"),
  tests(of: "Interface/Shell"),
  tests(of: "loupe"),
]

let package = Package(
  name: "loupe",
  // `Array.span` needs macOS 26. Only Linux is tested.
  platforms: [.macOS(.v26)],
  products: [
    .executable(name: "loupe", targets: ["loupe"]),
    // For the package in Benchmarks.
    .library(name: "Storage", targets: ["Storage"]), .library(name: "Core", targets: ["Core"]),
    .library(name: "Cluster", targets: ["Cluster"]),
  ],
  targets: libraries + families + runtime + lab + interface + platform + [program] + testTargets
)
narrow(package)
