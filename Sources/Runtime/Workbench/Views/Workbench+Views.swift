import EngineAPI
import EngineHost

extension Workbench {
  /// The view that was shown last.
  package enum Sight {
    case topic(String, arguments: [String], familyIndex: Int)
    case why
  }

  /// A topic found by what was typed.
  package struct FoundTopic {
    package var familyIndex: Int
    package var topic: Topic
  }

  /// What `\view` can show, of the current family first and then of the others that are open.
  package func topics() throws(EngineError) -> [Topic] {
    guard !families.isEmpty else { return [] }
    var topics = try ownHost(currentFamilyIndex).engine.topics
    for index in families.indices where isOpen(index) && index != currentFamilyIndex {
      topics += try ownHost(index).engine.topics
    }
    return topics
  }

  /// Finds a topic by its full name (`kv.keyspace`) or, in the current family, without the
  /// family's.
  /// - Throws: `reference`, with the nearest name.
  package func findTopic(_ name: String) throws(EngineError) -> FoundTopic {
    guard !families.isEmpty else { throw .noFamilies() }
    let familyPart = name.prefix { $0 != "." }
    let named = familyPart.count < name.count ? families.index(named: String(familyPart)) : nil
    let familyIndex = named ?? currentFamilyIndex
    let family = families[familyIndex].name
    let known = try host(familyIndex).engine.topics
    let rest = named == nil ? name[...] : name.dropFirst(familyPart.count + 1)
    let wanted = [name, "\(family).\(rest)"]
    if let topic = known.first(where: { wanted.contains($0.name) }) {
      return FoundTopic(familyIndex: familyIndex, topic: topic)
    }
    let short = known.map { Self.shortName($0.name, family: family) }
    throw EngineError(
      "reference", .reference, "there is no view '\(name)'",
      hint: NearestName.hint(name, among: short + known.map(\.name)) ?? "\\view lists them")
  }

  package static func shortName(_ topic: String, family: String) -> String {
    topic.hasPrefix("\(family).") ? String(topic.dropFirst(family.count + 1)) : topic
  }

  package func snapshot(of topic: String, arguments: [String], family familyIndex: Int)
    throws(EngineError) -> any Snapshot
  {
    let host = try host(familyIndex)
    // What a view shows is of now, not of the last statement.
    try host.advance()
    return try host.engine.snapshot(of: topic, arguments: arguments)
  }
}
