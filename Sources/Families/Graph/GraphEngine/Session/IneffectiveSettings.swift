/// The tuning settings that a session has used although they have no effect. Each causes one notice
/// per session.
struct IneffectiveSettings {
  /// The configuration keys of procedures, by the prefix of the procedure's name.
  private static let procedureKeys = [
    ("gds.", ["concurrency", "readConcurrency", "writeConcurrency", "useComponents"]),
    ("apoc.periodic.", ["parallel", "concurrency", "planner"]),
    ("apoc.refactor.rename.", ["batchSize", "batchMode", "parallel", "concurrency", "retries"]),
    ("apoc.import.", ["batchSize"]), ("apoc.export.", ["batchSize", "timeoutSeconds"]),
    ("apoc.meta.", ["sample", "maxRels"]),
  ]
  private static let indexKeyPrefixes = [
    "indexProvider", "spatial.", "vector.hnsw.", "vector.quantization.",
    "fulltext.eventually_consistent",
  ]

  /// The settings of the running statement.
  var used: [String] = []
  private var reported: Set<String> = []

  static func keys(ofProcedure name: String) -> [String] {
    procedureKeys.first { name.hasPrefix($0.0) }?.1 ?? []
  }

  mutating func add(_ name: String) {
    if !used.contains(name) { used.append(name) }
  }

  /// Adds the settings in the `OPTIONS` of an index or a constraint.
  mutating func add(indexOptions: GraphValue) {
    let options = GraphMap(indexOptions)
    for entry in options.entries + GraphMap(options["indexConfig"] ?? .null).entries
    where Self.indexKeyPrefixes.contains(where: entry.name.hasPrefix) {
      add(entry.name)
    }
  }

  /// The notices for the statement's settings that have had none yet.
  mutating func takeNotices() -> [String] {
    guard !used.isEmpty else { return [] }
    defer { used = [] }
    return used.filter { reported.insert($0).inserted }
      .map { "`\($0)` is accepted but has no effect in Loupe." }
  }
}
