import EngineAPI
import EngineHost
import Topologies

extension Workbench {
  /// The view that was shown last.
  package enum ShownView {
    case topic(String, arguments: [String], familyIndex: Int)
    case why
  }

  /// A topic that matches the typed name.
  package struct FoundTopic {
    package var familyIndex: Int
    package var topic: Topic
  }

  /// The topics of `\view`: those of the current family, then those of the other open families.
  package func topics() throws(EngineError) -> [Topic] {
    guard !families.isEmpty else { return [] }
    var topics = try viewedHost(currentFamilyIndex).engine.topics + sharedTopics
    for index in families.indices where isOpen(index) && index != currentFamilyIndex {
      topics += try viewedHost(index).engine.topics
    }
    return topics
  }

  /// Finds a topic by its full name (`kv.keyspace`), or by its short name in the current family.
  /// - Throws: a `reference` error that suggests the nearest name.
  package func findTopic(_ name: String) throws(EngineError) -> FoundTopic {
    guard !families.isEmpty else { throw .noFamilies() }
    if let view = WorkbenchView(rawValue: name) {
      return FoundTopic(familyIndex: currentFamilyIndex, topic: view.topic)
    }
    let familyPart = name.prefix { $0 != "." }
    let named = familyPart.count < name.count ? families.index(named: String(familyPart)) : nil
    let familyIndex = named ?? currentFamilyIndex
    let family = families[familyIndex].name
    let known = try viewedHost(familyIndex).engine.topics
    let rest = named == nil ? name[...] : name.dropFirst(familyPart.count + 1)
    let wanted = [name, "\(family).\(rest)"]
    if let topic = known.first(where: { wanted.contains($0.name) }) {
      return FoundTopic(familyIndex: familyIndex, topic: topic)
    }
    let short = (known + sharedTopics).map { Self.shortName($0.name, family: family) }
    if chosenServer(of: familyIndex) != nil {
      let offer = short.isEmpty ? "no views" : "the views " + short.joined(separator: ", ")
      throw EngineError(
        "unsupported", .unsupported, "a server of \(family) has no view '\(name)'",
        hint: "It has \(offer). `\\connect here` switches to the built-in engine.")
    }
    throw EngineError(
      "reference", .reference, "there is no view '\(name)'",
      hint: NearestName.hint(name, among: short + known.map(\.name)) ?? "\\view lists them")
  }

  package static func shortName(_ topic: String, family: String) -> String {
    topic.hasPrefix("\(family).") ? String(topic.dropFirst(family.count + 1)) : topic
  }

  package func viewModel(of topic: String, arguments: [String], family familyIndex: Int)
    throws(EngineError) -> any ViewModel
  {
    if let view = WorkbenchView(rawValue: topic) { return try viewModel(of: view) }
    if let server = chosenServer(of: familyIndex) {
      return try server.engine.viewModel(of: topic, arguments: arguments)
    }
    let host = try host(familyIndex)
    // Run the timers first, so that the view shows the current time rather than that of the last
    // statement.
    try host.advance()
    let viewModel = try host.engine.viewModel(of: topic, arguments: arguments)
    return shownNode(of: topic, arguments: arguments, family: familyIndex).map {
      NodeViewModel(viewModel, of: $0)
    } ?? viewModel
  }

  /// The node of a cluster that a view shows; nil for a view of the whole cluster.
  package func shownNode(of topic: String, arguments: [String], family: Int) -> String? {
    guard isNodeView(topic, of: family), let engine = slots[family].current?.engine else {
      return nil
    }
    return NodeViews.shownNode(of: topic, in: engine, arguments: arguments)
  }

  /// The engine that holds a view's items, and the arguments for it; nil for a cluster's own view.
  package func browsableEngine(for topic: String, arguments: [String], family familyIndex: Int)
    throws(EngineError) -> (engine: any BrowsableEngine, arguments: [String])?
  {
    guard WorkbenchView(rawValue: topic) == nil, chosenServer(of: familyIndex) == nil else {
      return nil
    }
    let host = try host(familyIndex)
    try host.advance()
    var arguments = arguments
    let engine =
      isNodeView(topic, of: familyIndex)
      ? try NodeViews.engine(in: host.engine, arguments: &arguments) : host.engine
    return (engine as? any BrowsableEngine).map { ($0, arguments) }
  }

  /// Whether a family runs as a cluster, and a topic is one that the engine of each node has.
  package func isNodeView(_ topic: String, of familyIndex: Int) -> Bool {
    isReplicated(familyIndex) && chosenServer(of: familyIndex) == nil
      && slots[familyIndex].main?.engine.topics.contains { $0.name == topic } == true
  }

  /// The arguments of a view as typed, followed by the node of the current session (`cql@n2`)
  /// unless they name one.
  /// - Throws: `usage` for a word like `@x` that can be neither a node nor an argument.
  package func arguments(_ typed: [String], of found: FoundTopic) throws(EngineError) -> [String] {
    if WorkbenchView(rawValue: found.topic.name) != nil {
      guard typed.isEmpty else { throw .usage("the view \(found.topic.name) takes no arguments") }
      return []
    }
    let typed = try markingNode(in: typed, of: found)
    if found.topic.syntax.isEmpty, typed.last?.hasPrefix("@") == true,
      !isReplicated(found.familyIndex)
    {
      throw .noCluster(families[found.familyIndex].name)
    }
    guard isNodeView(found.topic.name, of: found.familyIndex),
      NodeViews.nodeName(in: typed) == nil
    else { return typed }
    if found.topic.syntax.isEmpty, let last = typed.last, last.hasPrefix("@") {
      try expectNode(String(last.dropFirst()), of: found.familyIndex)
    }
    guard found.familyIndex == currentFamilyIndex,
      let mark = currentSessionName.firstIndex(of: "@")
    else { return typed }
    return typed + [String(currentSessionName[mark...])]
  }

  /// Takes a node's name without `@` for the node, and refuses the words that a view cannot use.
  private func markingNode(in typed: [String], of found: FoundTopic) throws(EngineError) -> [String]
  {
    guard !found.topic.syntax.contains("…") else { return typed }
    var words = typed
    let count = found.topic.syntax.split(separator: " ").count
    // A key or a table can be called `n3`, but a database is a number.
    let placeholders = found.topic.syntax.split(separator: " ")
    let isFree =
      words.count > count || !words.isEmpty && placeholders[words.count - 1].contains("DB")
    if isFree, isNodeView(found.topic.name, of: found.familyIndex),
      let name = words.last?.trimmingPrefix("node="),
      name.wholeMatch(of: /n\d+/) != nil || Cluster.roleNames.contains(String(name))
    {
      words[words.count - 1] = "@" + name
    }
    if count == 0, let word = words.first(where: { !$0.hasPrefix("@") }) {
      throw .usage("the view \(found.topic.name) does not take '\(word)'")
    }
    return words
  }

  /// The names of the nodes of a family's cluster; none if it runs on one node.
  package func nodeNames(of familyIndex: Int) -> [String] {
    guard let host = slots[familyIndex].current, !host.isBusy else { return [] }
    return NodeViews.nodeNames(of: host.engine)
  }

  /// Checks a node name.
  /// - Throws: `usage` unless the family's cluster has the node.
  package func expectNode(_ name: String, of familyIndex: Int) throws(EngineError) {
    let names = nodeNames(of: familyIndex)
    let cluster = (slots[familyIndex].current?.engine as? ClusterEngine)?.cluster
    guard !names.contains(try cluster?.resolvingRole(name) ?? name) else { return }
    throw .usage(
      "there is no node '\(name)'", hint: "The nodes are \(names.joined(separator: ", ")).")
  }
}
