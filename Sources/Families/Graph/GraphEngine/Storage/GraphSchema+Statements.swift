import EngineAPI

/// The OPTIONS of indexes, and the statements that create indexes and constraints.
///
/// **Source:** Neo4j 5 Cypher Manual, "Indexes" and "Constraints".
extension IndexDefinition {
  /// One key of `indexConfig`. ``IndexDefinition/options`` holds its value as text.
  private struct Setting: Sendable {
    enum Kind: Sendable {
      case integer(ClosedRange<Int>)
      case boolean
      case text(isValid: @Sendable (String) -> Bool)
      case coordinates(count: Int)
    }

    let name: String
    let kind: Kind
    let defaultValue: GraphValue?

    init(_ name: String, _ kind: Kind, _ defaultValue: GraphValue?) {
      (self.name, self.kind, self.defaultValue) = (name, kind, defaultValue)
    }

    func read(_ options: Options) throws(EngineError) -> String? {
      let text: String?
      switch kind {
      case .integer(let range): text = try options.integer(name, in: range).map { "\($0)" }
      case .boolean: text = try options.boolean(name).map { "\($0)" }
      case .text: text = try options.text(name)
      case .coordinates: text = try options.list(name)?.map(ValueText.text).joined(separator: " ")
      }
      guard let text, value(of: text) == nil else { return text }
      throw .argument("'\(text)' is not a supported value for `\(name)`")
    }

    /// - Returns: nil for an invalid value, which an earlier release may have stored.
    func value(of text: String) -> GraphValue? {
      switch kind {
      case .integer(let range): return Int(text).flatMap { range.contains($0) ? .count($0) : nil }
      case .boolean: return Bool(text).map { .boolean($0) }
      case .text(let isValid): return isValid(text) ? .text(text) : nil
      case .coordinates(let count):
        let numbers = text.split(separator: " ").map { Double($0).map(GraphValue.float) }
        let valid = numbers.compactMap { $0 }
        return numbers.count == count && valid.count == count ? .list(valid) : nil
      }
    }
  }

  /// Only the analyzer, the dimensions and the similarity function affect results: Loupe's indexes
  /// are exact and always up to date.
  private var settings: [Setting] {
    switch kind {
    case .range, .text, .lookup: return []
    case .fulltext:
      return [
        Setting(
          "fulltext.analyzer", .text { FullTextAnalyzer.named($0) != nil },
          .text(FullTextAnalyzer.standard.name)),
        Setting("fulltext.eventually_consistent", .boolean, .boolean(false)),
      ]
    case .vector:
      return [
        Setting("vector.dimensions", .integer(1...4096), nil),
        Setting(
          "vector.similarity_function",
          .text { ["cosine", "euclidean"].contains($0.lowercased()) },
          .text("cosine")),
        Setting("vector.quantization.enabled", .boolean, .boolean(true)),
        Setting("vector.hnsw.m", .integer(1...512), .integer(16)),
        Setting("vector.hnsw.ef_construction", .integer(1...3200), .integer(100)),
      ]
    case .point:
      let extents: [(String, [Double])] = [
        ("cartesian", [1e6, 1e6]), ("cartesian-3d", [1e6, 1e6, 1e6]), ("wgs-84", [180, 90]),
        ("wgs-84-3d", [180, 90, 1e6]),
      ]
      return extents.flatMap { system, extent in
        [("min", -1.0), ("max", 1.0)].map { side, sign in
          Setting(
            "spatial.\(system).\(side)", .coordinates(count: extent.count),
            .list(extent.map { .float(sign * $0) }))
        }
      }
    }
  }

  /// The valid index providers, with the default first.
  private var providers: [String] {
    switch kind {
    case .text, .vector: ["\(kind.rawValue)-2.0", "\(kind.rawValue)-1.0"]
    case .range, .point, .fulltext: ["\(kind.rawValue)-1.0"]
    case .lookup: ["token-lookup-1.0"]
    }
  }

  var provider: String { providers.first { $0 == options["indexProvider"] } ?? providers[0] }

  /// Checks and stores the map after OPTIONS.
  mutating func configure(with map: GraphValue?) throws(EngineError) {
    let owner = "the OPTIONS of a \(kind.rawValue) index"
    let (name, configuration) = try Options.read(map, of: owner, ignoringCase: true) {
      (options) throws(EngineError) in
      (try options.text("indexProvider"), options.value("indexConfig"))
    }
    if let name, !providers.contains(name.lowercased()) {
      throw .argument(
        "Could not create \(kind.rawValue) index with specified index provider '\(name)'. Valid "
          + "providers are: \(providers.joined(separator: ", "))")
    }
    options["indexProvider"] = name?.lowercased()
    try Options.read(configuration, of: owner, ignoringCase: true) { (given) throws(EngineError) in
      for setting in settings { options[setting.name] = try setting.read(given) }
    }
  }

  private func configuration(withDefaults: Bool) -> GraphMap {
    GraphMap(
      pairs: settings.compactMap { setting in
        let given = options[setting.name].flatMap(setting.value)
        return (given ?? (withDefaults ? setting.defaultValue : nil)).map { (setting.name, $0) }
      })
  }

  /// The `options` column of SHOW INDEXES.
  var shownOptions: GraphValue {
    var configuration = configuration(withDefaults: true)
    if let function = configuration["vector.similarity_function"] {
      configuration.set("vector.similarity_function", .text(ValueText.plain(function).uppercased()))
    }
    return .map(["indexConfig": .map(configuration), "indexProvider": .text(provider)])
  }

  var createStatement: String {
    let (pattern, list) = schemaText(labels, keys, isLink: isForRelationships)
    var options = GraphMap()
    let configuration = configuration(withDefaults: false)
    if !configuration.entries.isEmpty { options.set("indexConfig", .map(configuration)) }
    if provider != providers[0] { options.set("indexProvider", .text(provider)) }
    return "CREATE \(kind.rawValue.uppercased()) INDEX \(quoted(name)) FOR \(pattern) ON "
      + (kind == .fulltext ? "EACH [\(list)]" : "(\(list))")
      + (options.entries.isEmpty ? "" : " OPTIONS " + ValueText.text(of: .map(options)))
  }
}

extension ConstraintDefinition {
  /// The constraint in a form that can be created today; nil if there is none. Earlier releases
  /// accepted any property type, such as `LIST<STRING>` and `MAP`.
  var creatable: ConstraintDefinition? {
    guard case .hasType(let name) = kind else { return self }
    guard let type = CypherType(named: name)?.storablePart, !type.members.isEmpty else {
      return nil
    }
    var constraint = self
    constraint.kind = .hasType(type.name)
    return constraint
  }

  var createStatement: String {
    let (pattern, list) = schemaText([label], keys, isLink: isForRelationships)
    let rule =
      switch kind {
      case .isUnique: "IS UNIQUE"
      case .exists: "IS NOT NULL"
      case .isKey: isForRelationships ? "IS RELATIONSHIP KEY" : "IS NODE KEY"
      case .hasType(let type): "IS :: \(type)"
      }
    return "CREATE CONSTRAINT \(quoted(name)) FOR \(pattern) REQUIRE (\(list)) \(rule)"
  }
}

private func quoted(_ name: String) -> String {
  let text = ValueText.name(name)
  return text.hasPrefix("`") ? text : "`\(text)`"
}

private func schemaText(_ labels: [String], _ keys: [String], isLink: Bool)
  -> (pattern: String, keys: String)
{
  let names = labels.map(quoted).joined(separator: "|")
  return (
    isLink ? "()-[r:\(names)]-()" : "(n:\(names))",
    keys.map { (isLink ? "r." : "n.") + quoted($0) }.joined(separator: ", ")
  )
}
