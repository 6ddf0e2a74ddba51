import EngineAPI
import EngineHost
import Topologies

/// Finds the topics of `\view`, and computes their view models.
///
/// Invariant: a view of a local engine shows the current time, because its due timers run first.
package final class ViewCatalog {
  private let engines: Engines
  private let hub: ClientHub
  /// The views that experiments have published.
  private var reports: [WorkbenchView: (model: any ViewModel, isListed: Bool)] = [:]

  init(_ engines: Engines, _ hub: ClientHub) {
    self.engines = engines
    self.hub = hub
  }

  private var families: [Family] { engines.families }
  private var current: PromptContext { engines.current }
  private var loads: Loads { Loads(engines: engines) }

  /// A topic that matches the typed name.
  package struct FoundTopic {
    package var familyIndex: Int
    package var topic: Topic
  }

  /// The topics of `\view`: those of the current family, then those of the other open families.
  package func topics() throws(EngineError) -> [Topic] {
    guard !families.isEmpty else { return [] }
    var topics = try engines.viewedHost(current.familyIndex).engine.topics + sharedTopics
    for index in families.indices where engines.isOpen(index) && index != current.familyIndex {
      topics += try engines.viewedHost(index).engine.topics
    }
    return topics
  }

  /// Finds a topic by its full name (`kv.keyspace`), or by its short name in the current family.
  /// - Throws: a `reference` error that suggests the nearest name.
  package func findTopic(_ name: String) throws(EngineError) -> FoundTopic {
    guard !families.isEmpty else { throw .noFamilies() }
    if let view = WorkbenchView(rawValue: name) {
      return FoundTopic(familyIndex: current.familyIndex, topic: view.topic)
    }
    let familyPart = name.prefix { $0 != "." }
    let named = familyPart.count < name.count ? families.index(named: String(familyPart)) : nil
    let familyIndex = named ?? current.familyIndex
    let family = families[familyIndex].name
    let known = try engines.viewedHost(familyIndex).engine.topics
    let rest = named == nil ? name[...] : name.dropFirst(familyPart.count + 1)
    let wanted = [name, "\(family).\(rest)"]
    if let topic = known.first(where: { wanted.contains($0.name) }) {
      return FoundTopic(familyIndex: familyIndex, topic: topic)
    }
    let short = (known + sharedTopics).map { Self.shortName($0.name, family: family) }
    if engines.servers.chosen(of: familyIndex) != nil {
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
    if let server = engines.servers.chosen(of: familyIndex) {
      return try server.engine.viewModel(of: topic, arguments: arguments)
    }
    let host = try engines.host(familyIndex)
    // Run the timers first, so that the view shows the current time rather than that of the last
    // statement.
    try host.advance()
    let viewModel = try host.engine.viewModel(of: topic, arguments: arguments)
    let node = shownNode(of: topic, arguments: arguments, family: familyIndex)
    return node.map { NodeViewModel(viewModel, of: $0) } ?? viewModel
  }

  /// The node of a cluster that a view shows; nil for a view of the whole cluster.
  package func shownNode(of topic: String, arguments: [String], family: Int) -> String? {
    guard isNodeView(topic, of: family), let host = engines[family].current else { return nil }
    return NodeViews.shownNode(of: topic, in: host.engine, arguments: arguments)
  }

  /// The engine that holds a view's items, and the arguments for it; nil for a cluster's own view.
  package func browsableEngine(for topic: String, arguments: [String], family familyIndex: Int)
    throws(EngineError) -> (engine: any BrowsableEngine, arguments: [String])?
  {
    guard WorkbenchView(rawValue: topic) == nil, engines.servers.chosen(of: familyIndex) == nil
    else { return nil }
    let host = try engines.host(familyIndex)
    try host.advance()
    var arguments = arguments
    let engine =
      isNodeView(topic, of: familyIndex)
      ? try NodeViews.engine(in: host.engine, arguments: &arguments) : host.engine
    return (engine as? any BrowsableEngine).map { ($0, arguments) }
  }

  /// Whether a family runs as a cluster, and a topic is one that the engine of each node has.
  package func isNodeView(_ topic: String, of familyIndex: Int) -> Bool {
    engines.isReplicated(familyIndex) && engines.servers.chosen(of: familyIndex) == nil
      && engines[familyIndex].main?.engine.topics.contains { $0.name == topic } == true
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
      !engines.isReplicated(found.familyIndex)
    {
      throw .noCluster(families[found.familyIndex].name)
    }
    guard isNodeView(found.topic.name, of: found.familyIndex), NodeViews.nodeName(in: typed) == nil
    else { return typed }
    if found.topic.syntax.isEmpty, let last = typed.last, last.hasPrefix("@") {
      try expectNode(String(last.dropFirst()), of: found.familyIndex)
    }
    guard found.familyIndex == current.familyIndex,
      let mark = current.sessionName.firstIndex(of: "@")
    else { return typed }
    return typed + [String(current.sessionName[mark...])]
  }

  /// Takes a node's name without `@` for the node, and refuses the words that a view cannot use.
  private func markingNode(in typed: [String], of found: FoundTopic) throws(EngineError) -> [String]
  {
    guard !found.topic.syntax.contains("…") else { return typed }
    var words = typed
    let placeholders = found.topic.syntax.split(separator: " ")
    // A key or a table can be called `n3`, but a database is a number.
    let isFree =
      words.count > placeholders.count
      || !words.isEmpty && placeholders[words.count - 1].contains("DB")
    if isFree, isNodeView(found.topic.name, of: found.familyIndex),
      let name = words.last?.trimmingPrefix("node="),
      name.wholeMatch(of: /n\d+/) != nil || Cluster.roleNames.contains(String(name))
    {
      words[words.count - 1] = "@" + name
    }
    if placeholders.isEmpty, let word = words.first(where: { !$0.hasPrefix("@") }) {
      throw .usage("the view \(found.topic.name) does not take '\(word)'")
    }
    return words
  }

  /// Checks a node name.
  /// - Throws: `usage` unless the family's cluster has the node.
  package func expectNode(_ name: String, of familyIndex: Int) throws(EngineError) {
    let names = engines.nodeNames(of: familyIndex)
    let cluster = engines[familyIndex].current?.cluster
    guard !names.contains(try cluster?.resolvingRole(name) ?? name) else { return }
    throw .usage(
      "there is no node '\(name)'", hint: "The nodes are \(names.joined(separator: ", ")).")
  }

  /// A view of the cluster's nodes.
  package func nodes() throws(EngineError) -> any ViewModel {
    let host = try ClusterControl(engines: engines).host()
    try host.advance()
    return try host.engine.viewModel(of: "\(host.family.name).nodes", arguments: [])
  }

  /// Like ``nodes()``, and makes them the view that `\prove` tests.
  package func viewNodes() throws(EngineError) -> any ViewModel {
    let name = try ClusterControl(engines: engines).host().family.name
    current.lastView = families.index(named: name).map {
      .topic("\(name).nodes", arguments: [], familyIndex: $0)
    }
    return try nodes()
  }

  // The views that span the families.

  /// Shows the result of an experiment that runs above the workbench.
  /// - Parameter isListed: false for a view that has nothing to show yet.
  package func publish(_ model: any ViewModel, as view: WorkbenchView, isListed: Bool = true) {
    if isListed || reports[view] == nil { reports[view] = (model, isListed) }
  }

  /// The topics of the views that span the families, if they have anything to show.
  package var sharedTopics: [Topic] {
    (hub.monitorsRequests ? [WorkbenchView.requests.topic] : [])
      + (loads.hasLoad ? [WorkbenchView.load.topic] : [])
      + (hub.flows.running.isEmpty ? [] : [WorkbenchView.flow.topic])
      + WorkbenchView.allCases.filter { reports[$0]?.isListed == true }.map(\.topic)
  }

  func viewModel(of view: WorkbenchView) throws(EngineError) -> any ViewModel {
    if let report = reports[view] { return report.model }
    switch view {
    case .requests: return try requestReport().viewModel()
    case .capacity: throw .usage("only \\judge has this view")
    case .load:
      if let model = loads.viewModel() { return model }
      throw EngineError(
        "reference", .reference, "no load has run", hint: "`\\load 50/s` starts one.")
    case .flow:
      if !hub.flows.running.isEmpty { return hub.flows.viewModel() }
      throw EngineError(
        "reference", .reference, "no flow is running",
        hint: "`\\flow sql TABLE to kv search` starts one.")
    }
  }

  /// The rows of `\view requests`.
  /// - Parameter columns: the width of the pane that shows them, if any.
  package func requestList(columns: Int?) throws(EngineError) -> ItemList {
    try requestReport().itemList(columns: columns)
  }

  private func requestReport() throws(EngineError) -> RequestReport {
    if let monitor = hub.monitor { return RequestReport(monitor, of: hub) }
    throw engines.factory.options.servesClients
      ? .usage("the request monitor is off", hint: "Start the server without LOUPE_MONITOR=off.")
      : .usage("there are no clients to monitor", hint: "`loupe serve` accepts connections.")
  }
}
