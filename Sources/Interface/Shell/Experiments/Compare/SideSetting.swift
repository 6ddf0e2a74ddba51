import EngineAPI
import Topologies
import Workbench

/// What makes one side of a comparison different: parts separated by semicolons.
///
///     raft nodes=5                  a topology
///     serializable                  a name from the family's `ShellSupport.namedSettings`
///     doc replicaset w:1            a family, which comes first, with both of these
///     CONFIG SET appendfsync no     a statement
///     default                       no change
struct SideSetting {
  /// A setting's statement, and whether it was expanded from a named setting.
  struct Statement {
    var text: String
    var isNamed: Bool
  }

  let text: String
  private(set) var family: Int
  private(set) var topology: String?
  private(set) var statements: [Statement] = []
  /// Whether a named setting, rather than the user, chose ``topology``.
  private(set) var isTopologyImplied = false
  private var impliedTopologies: [String] = []

  /// Parses the settings of all sides. If a named setting needs replicas and its family runs on
  /// one node, the family's sides without a topology all get the same cluster.
  static func all(_ texts: [String], in workbench: Workbench) throws(EngineError) -> [SideSetting] {
    var settings: [SideSetting] = []
    for text in texts { settings.append(try SideSetting(text, in: workbench)) }
    let open = settings.filter { $0.topology == nil && !workbench.engines.isReplicated($0.family) }
    for (index, setting) in settings.enumerated() where setting.topology == nil {
      let implied = open.filter { $0.family == setting.family }.flatMap(\.impliedTopologies)
      // The longest one is the most specific.
      settings[index].topology = implied.max { $0.count < $1.count }
      settings[index].isTopologyImplied = !implied.isEmpty
    }
    return settings
  }

  /// The family that knows the most settings by name, if the current one knows none.
  static func otherFamily(having texts: [String], in workbench: Workbench) -> Int? {
    func isKnown(_ text: String, in index: Int) -> Bool {
      // `quorum` is a topology, and `QUORUM` a consistency level.
      !Topology.words.contains(text)
        && statement(named: text, workbench.families[index].shellSupport) != nil
    }
    let named = texts.filter { $0 != "default" }
    guard !named.isEmpty, !named.contains(where: { isKnown($0, in: workbench.current.familyIndex) })
    else { return nil }
    let counts = workbench.families.indices.map { index in named.count { isKnown($0, in: index) } }
    let owners = counts.indices.filter { counts[$0] > 0 && counts[$0] == counts.max() }
    return owners.count == 1 ? owners[0] : nil
  }

  private init(_ text: String, in workbench: Workbench) throws(EngineError) {
    guard workbench.current.family != nil else { throw .noFamilies() }
    let first = text.trimmed.prefix { !$0.isWhitespace && $0 != ";" }
    let named = try? workbench.families.requireIndex(named: String(first))
    self.text = text
    family = named ?? workbench.current.familyIndex
    // This also resumes a saved cluster.
    _ = try workbench.engines.host(family)
    try workbench.servers.expectLocalEngine(family)
    let support = workbench.families[family].shellSupport
    let parts = Self.parts(of: named == nil ? text : String(text.trimmed.dropFirst(first.count)))
    for part in parts where part != "default" {
      let words = part.split(whereSeparator: \.isWhitespace).map(String.init)
      // `quorum` is a topology, and `QUORUM` a consistency level.
      if Topology.words.contains(words[0]), !words[0].contains("=") {
        guard topology == nil else { throw .usage("'\(text)' names two topologies") }
        var kept = [words[0]]
        for word in words.dropFirst() where !add(named: word, support) { kept.append(word) }
        topology = kept.joined(separator: " ")
      } else if !add(named: part, support) {
        statements.append(Statement(text: part, isNamed: false))
      }
    }
  }

  /// - Returns: false if the family has no setting of this name.
  private mutating func add(named text: String, _ support: ShellSupport) -> Bool {
    guard let (name, statement) = Self.statement(named: text, support) else { return false }
    statements.append(Statement(text: statement, isNamed: true))
    if let topology = support.impliedTopologies[name] { impliedTopologies.append(topology) }
    return true
  }

  private static func statement(named text: String, _ support: ShellSupport)
    -> (name: String, statement: String)?
  {
    let words = text.split { $0.isWhitespace || "=:{}'".contains($0) }
    var name = words.joined(separator: " ").lowercased().filter { $0 != "\"" }
    if support.namedSettings[name] == nil, words.count == 2 { name = words[0].lowercased() + " *" }
    guard let pattern = support.namedSettings[name], let argument = words.last else { return nil }
    return (name, pattern.split(separator: "*").joined(separator: String(argument)))
  }

  private static func parts(of text: String) -> [String] {
    var (parts, quote) = ([""], Character?.none)
    for character in text {
      if character == ";", quote == nil {
        parts.append("")
        continue
      }
      if "'\"".contains(character), quote == nil || quote == character {
        quote = quote == nil ? character : nil
      }
      parts[parts.count - 1].append(character)
    }
    return parts.map(\.trimmed).filter { !$0.allSatisfy(\.isWhitespace) }
  }
}
