import EngineAPI

/// `\view doc.index [INDEX]`: the top nodes of an index's tree, with their actual keys.
struct IndexViewModel: ViewModel {
  private static let childrenShownMax = 4

  struct Node: Equatable, Sendable {
    var keys: [String]
    var entryCount: Int
    var children: [Node]
    var childCount: Int
  }

  var name: String
  var collection: String
  var script: String
  var key: String
  var entryCount: Int
  var height: Int
  var multikeyPaths: [String]
  /// Whether the index keys are ordered by value.
  var isPlain: Bool
  /// Whether the index can satisfy a sort on its key pattern.
  var givesOrder: Bool
  var isHidden: Bool
  /// Whether the index is sparse or partial.
  var omitsDocuments: Bool
  var root: Node

  init(_ collection: Collection, _ index: Index) {
    let definition = index.definition
    name = index.name
    self.collection = collection.namespace.text
    script = collection.namespace.scriptText
    key = ExtendedJSONWriter.text(of: definition.key)
    entryCount = index.tree.count
    height = index.tree.height
    isPlain = definition.isPlain && definition.collation == nil
    isHidden = definition.isHidden
    omitsDocuments = definition.isSparse || definition.partialFilter != nil
    multikeyPaths = definition.fields.indices.filter(index.isMultikey).map {
      definition.fields[$0].path
    }
    givesOrder =
      multikeyPaths.count <= 1 && !definition.fields.contains(where: \.hasPositionalComponent)
      && definition.collation == collection.collation
    root = Self.node(index.tree.root, definition)
  }

  private static func node(_ node: KeyNode, _ definition: IndexDefinition) -> Node {
    let shown = node.count <= 4 ? Array(0..<node.count) : [0, 1, node.count - 2, node.count - 1]
    return Node(
      keys: shown.map { text(node.key($0), definition) }, entryCount: node.count,
      children: node.children.prefix(childrenShownMax).map { self.node($0, definition) },
      childCount: node.children.count)
  }

  private static func text(_ entry: KeyEntry, _ definition: IndexDefinition) -> String {
    KeyDecoder.texts(of: entry, definition) {
      $0.type == .undefined ? "undefined" : Excerpt.of(ExtendedJSONWriter.text(of: $0))
    }.joined(separator: ",")
  }

  private static func layered(_ node: Node) -> LayeredTree.Node {
    let label =
      node.entryCount > node.keys.count
      ? node.keys.prefix(2).joined(separator: "│") + " … " + node.keys.suffix(1).joined()
      : node.keys.joined(separator: "│")
    var children = node.children.map(layered)
    if node.childCount > children.count {
      children.append(.init("\(node.childCount - children.count) more", isOmission: true))
    }
    return .init(
      label.isEmpty ? "empty" : label,
      caption: node.childCount == 0 ? "\(node.entryCount)/\(KeyNode.countMax)" : "",
      children: children)
  }

  func figure() -> Figure {
    let levels = (0..<height).map { level in
      level == height - 1 ? "leaf" : level == 0 ? "root" : "inner"
    }
    // A wildcard index of the whole document has an empty path.
    let paths: [String] = multikeyPaths.map { $0.isEmpty ? "some fields" : $0 }
    let arrays = paths.isEmpty ? "" : "  arrays in " + paths.joined(separator: ", ")
    return .panel(
      Figure.Panel(
        title: "index", subject: "doc:\(collection) \(name)",
        facts: [counted(entryCount, "key"), "height \(height)"],
        body: .stack([
          .notes([FigureNote("key", "\(key, .accent)\(arrays, .warning)")]),
          .layers(LayeredTree(levels: levels, root: Self.layered(root))),
        ]), claim: claim,
        keys: [
          .init("i", "insert", "\(script).insertOne({", isDraft: true),
          .init("f", "find", "\(script).find({", isDraft: true),
        ]))
  }

  var claim: Claim? {
    if isHidden {
      return Claim(
        "the index is hidden: writes maintain it, but queries do not use it",
        .rule(source: "MongoDB manual, Hidden Indexes"))
    }
    if omitsDocuments {
      return Claim(
        "the index may omit documents, so it is used only for queries that cannot match them",
        .rule(source: "MongoDB manual, Sparse Indexes and Partial Indexes"))
    }
    guard isPlain else {
      return Claim(
        "its keys are derived from the values (such as hashes, terms or collation keys), so "
          + "they are not in plain value order",
        .rule(source: "MongoDB manual, \"Index Types\""))
    }
    guard givesOrder else {
      return Claim(
        "its key order differs from the order of a sort by \(key), so that sort runs in memory",
        shownBy: [
          .run("\(script).find().sort(\(key)).hint(\"\(name)\").explain().ok"),
          Experiment.Step(.why(session: "proof", value: "isSorted"), due: "true"),
        ])
    }
    return Claim(
      "sorting by \(key) does not need a sort stage: an index scan reads "
        + "\(counted(entryCount, "key")) in order",
      shownBy: [
        .run("\(script).find().sort(\(key)).hint(\"\(name)\").toArray().length"),
        Experiment.Step(.why(session: "proof", value: "isSorted"), due: "false"),
        Experiment.Step(.why(session: "proof", value: "keysExamined"), due: "\(entryCount)"),
      ])
  }
}
