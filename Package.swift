// swift-tools-version: 6.2
import PackageDescription

#if os(Linux)
  import Glibc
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

func module(_ name: String, uses: [String] = [], library: String? = nil) -> Target {
  .target(
    name: name, dependencies: uses.map { .byName(name: $0) }, swiftSettings: rules,
    linkerSettings: library.map { [.linkedLibrary($0, .when(platforms: [.linux]))] } ?? [])
}

func tests(of name: String, uses: [String] = []) -> Target {
  .testTarget(
    name: "\(name)Tests", dependencies: ([name, "TestKit"] + uses).map { .byName(name: $0) },
    exclude: hasScripts(name) ? ["Scripts"] : [], swiftSettings: rules)
}

/// Suites whose behaviour is told by golden scripts beside the Swift files.
func hasScripts(_ name: String) -> Bool {
  [
    "Cluster", "DocumentEngine", "GraphEngine", "Hosting", "Importing", "JavaScript",
    "KeyValueEngine", "QueueEngine", "SQLEngine", "SearchEngine", "Serving", "Shell", "Storage",
    "StreamEngine", "WideColumnEngine",
  ].contains(name)
}

/// Keeps only the test targets named in `LOUPE_TESTS` (comma-separated) and their dependencies.
///
/// The package manager builds every target before it runs any test, whatever `--filter` says.
/// `Scripts/test` sets the variable, so that testing one module does not build the others.
func narrow(_ package: Package) {
  guard let names = Context.environment["LOUPE_TESTS"], !names.isEmpty else { return }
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
      name: "CEdit", pkgConfig: "libedit",
      providers: [.apt(["libedit-dev"]), .brew(["libedit"])]),
    .target(name: "CChecksum"),
    .systemLibrary(name: "CAllocator"),
    .systemLibrary(name: "CPrefetch"),
    module("Core", uses: ["CChecksum"]),
    module("Storage", uses: ["Core"]),
    .target(
      name: "CLua", cSettings: hasLua ? [.define("LOUPE_HAS_LUA")] : [],
      linkerSettings: hasLua ? [.linkedLibrary("lua5.1"), .linkedLibrary("m")] : []),
    module("KeyValueEngine", uses: ["CLua", "CPrefetch", "Core", "Storage"]),
    module("WideColumnEngine", uses: ["Core", "Storage"]),
    module("SQLSyntax", uses: ["Core"]), module("RegularExpressions", uses: ["Core"]),
    module(
      "SQLEngine",
      uses: ["CPrefetch", "Core", "RegularExpressions", "SQLSyntax", "Storage", "TextAnalysis"]),
    module("JavaScript", uses: ["Core", "RegularExpressions"]),
    .systemLibrary(name: "CStemmer"),
    module("TextAnalysis", uses: ["Core", "CStemmer"], library: "stemmer"),
    module(
      "DocumentEngine",
      uses: ["Core", "JavaScript", "RegularExpressions", "Storage", "TextAnalysis"]),
    module("StreamEngine", uses: ["Core", "RegularExpressions", "Storage"]),
    module("QueueEngine", uses: ["Core", "RegularExpressions", "Storage"]),
    module("GraphEngine", uses: ["Core", "RegularExpressions", "Storage", "TextAnalysis"]),
    module(
      "SearchEngine", uses: ["CPrefetch", "Core", "RegularExpressions", "Storage", "TextAnalysis"]),
    module("Rendering", uses: ["Core"]),
    module("Hosting", uses: ["Core"]),
    module("Importing", uses: ["Core"]),
    module("Samples", uses: ["Core"]),
    module("Patterns", uses: ["Cluster", "Core"]),
    module(
      "Shell",
      uses: ["Cluster", "Core", "Hosting", "Importing", "Patterns", "Rendering", "Samples"]),
    .target(
      name: "CSecrecy", cSettings: hasOpenSSL ? [.define("LOUPE_HAS_OPENSSL")] : [],
      linkerSettings: hasOpenSSL ? [.linkedLibrary("ssl"), .linkedLibrary("crypto")] : []),
    module("Secrecy", uses: ["Core", "CSecrecy"]),
    module("Serving", uses: ["Core", "Hosting", "Secrecy", "Shell"]),
    .target(name: "CSockets"),
    module("Sockets", uses: ["Core", "CSockets", "Secrecy"]),
    module("Lessons", uses: ["Core", "Hosting", "Rendering", "Shell"]),
    .plugin(name: "EmbedLessons", capability: .buildTool()),
    .target(name: "BundledLessons", swiftSettings: rules, plugins: ["EmbedLessons"]),
    module("Histories", uses: ["Core"]),
    module("Cluster", uses: ["Core", "Histories", "SQLSyntax"]),
    module("Terminal", uses: ["CEdit", "Core"]),
    module("TestKit", uses: ["Core", "Hosting", "Rendering"]),
    .executableTarget(
      name: "LineEditorDemo", dependencies: ["Core", "Terminal"], path: "Tests/LineEditorDemo",
      swiftSettings: rules),
    .executableTarget(
      name: "loupe",
      dependencies: [
        "Core", "Storage", "KeyValueEngine", "WideColumnEngine", "SQLEngine", "DocumentEngine",
        "StreamEngine", "QueueEngine", "GraphEngine", "SearchEngine", "Cluster", "Histories",
        "Hosting", "Lessons", "Patterns", "Rendering", "Secrecy", "Serving", "Shell", "Sockets",
        "Terminal",
        "BundledLessons", "CAllocator",
      ],
      swiftSettings: rules, linkerSettings: linking),
    tests(of: "Core"), tests(of: "RegularExpressions"), tests(of: "Storage", uses: ["Rendering"]),
    tests(of: "Rendering"), tests(of: "Hosting", uses: ["Core", "Storage"]),
    tests(of: "Terminal", uses: ["LineEditorDemo"]),
    tests(of: "KeyValueEngine", uses: ["Rendering", "Shell"]),
    tests(of: "WideColumnEngine", uses: ["Rendering", "Shell"]),
    tests(
      of: "Importing",
      uses: ["KeyValueEngine", "Rendering", "SQLEngine", "Shell", "WideColumnEngine"]),
    tests(of: "Histories", uses: ["Core"]),
    tests(
      of: "Patterns",
      uses: [
        "Core", "DocumentEngine", "GraphEngine", "KeyValueEngine", "QueueEngine", "SQLEngine",
        "SearchEngine", "StreamEngine", "WideColumnEngine",
      ]),
    tests(
      of: "Cluster",
      uses: [
        "Core", "DocumentEngine", "Hosting", "KeyValueEngine", "QueueEngine", "Rendering",
        "SQLEngine", "StreamEngine", "WideColumnEngine",
      ]),
    tests(of: "JavaScript"),
    tests(of: "TextAnalysis", uses: ["Core"]),
    tests(of: "DocumentEngine", uses: ["Core", "Hosting", "JavaScript", "Rendering"]),
    tests(of: "StreamEngine", uses: ["Core", "Rendering"]),
    tests(of: "QueueEngine", uses: ["Core", "Hosting", "Rendering"]),
    tests(of: "GraphEngine", uses: ["Core", "Hosting", "Rendering"]),
    tests(of: "SearchEngine", uses: ["Core", "Hosting", "Rendering"]),
    tests(of: "SQLSyntax"), tests(of: "SQLEngine", uses: ["Rendering", "Shell", "Storage"]),
    tests(of: "Shell", uses: ["Rendering"]),
    tests(
      of: "Serving",
      uses: [
        "Core", "DocumentEngine", "GraphEngine", "Hosting", "KeyValueEngine", "QueueEngine",
        "Rendering", "SQLEngine", "SearchEngine", "Secrecy", "Shell", "StreamEngine",
        "WideColumnEngine",
      ]),
    tests(
      of: "Lessons",
      uses: [
        "Cluster", "Core", "DocumentEngine", "GraphEngine", "KeyValueEngine", "Patterns",
        "QueueEngine", "Rendering", "SQLEngine", "SearchEngine", "Shell", "StreamEngine",
        "WideColumnEngine",
      ]),
    tests(
      of: "loupe",
      uses: [
        "BundledLessons", "Cluster", "Core", "DocumentEngine", "GraphEngine", "KeyValueEngine",
        "Lessons", "QueueEngine", "SQLEngine", "SearchEngine", "Shell", "StreamEngine",
        "WideColumnEngine",
      ]),
    .testTarget(name: "TidyTests", swiftSettings: rules),
  ]
)
narrow(package)
