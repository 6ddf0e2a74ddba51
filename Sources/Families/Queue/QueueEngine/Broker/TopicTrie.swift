/// A trie of a topic exchange's binding patterns, with one word per edge.
///
///     a.*, a.#, *.b          root ─ a ─ *          [a.*]
///                              │    └─ #          [a.#]
///                              └─ * ─ b           [*.b]
///
/// Matching simulates an NFA: it reads the key once and tracks the set of active nodes. A `#` node
/// stays active as it consumes more words. The cost is O(words × nodes) for any patterns.
///
/// **Differs** from RabbitMQ's trie, which backtracks through every way to assign words to `#`.
struct TopicTrie {
  private final class Node {
    let word: String
    unowned let parent: Node?
    var children: NameTable<Node> = [:]
    var bindings = BindingList()
    /// The last matching step that activated this node, to avoid duplicates.
    var mark = 0

    init(_ word: String, parent: Node?) {
      self.word = word
      self.parent = parent
    }
  }

  private let root = Node("", parent: nil)
  private var lastMark = 0

  mutating func add(_ binding: Binding) {
    var node = root
    for word in Self.words(of: binding.routingKey) {
      if let child = node.children[word] {
        node = child
      } else {
        let child = Node(word, parent: node)
        node.children[word] = child
        node = child
      }
    }
    node.bindings.add(binding)
  }

  mutating func remove(_ binding: Binding) {
    var node = root
    for word in Self.words(of: binding.routingKey) {
      guard let child = node.children[word] else { return }
      node = child
    }
    node.bindings.remove(binding)
    while node.bindings.isEmpty, node.children.isEmpty, let parent = node.parent {
      parent.children[node.word] = nil
      node = parent
    }
  }

  /// Calls `visit` for each binding whose pattern matches `key`.
  mutating func matches(_ key: String, _ visit: (Binding) -> Void) {
    lastMark += 1
    var nodes: [Node] = []
    activate(root, &nodes)
    for word in Self.words(of: key) {
      lastMark += 1
      var next: [Node] = []
      for node in nodes {
        if node.word == "#" { activate(node, &next) }
        if let child = node.children[word], word != "*", word != "#" { activate(child, &next) }
        if let child = node.children["*"] { activate(child, &next) }
      }
      nodes = next
      if nodes.isEmpty { return }
    }
    for node in nodes { node.bindings.bindings.forEach(visit) }
  }

  /// Activates a node and the `#` nodes that follow it, since `#` can match zero words.
  private func activate(_ node: Node, _ nodes: inout [Node]) {
    var node = node
    while node.mark != lastMark {
      node.mark = lastMark
      nodes.append(node)
      guard let child = node.children["#"] else { return }
      node = child
    }
  }

  /// Splits a key at dots. An empty key has no words.
  private static func words(of key: String) -> [String] {
    guard !key.isEmpty else { return [] }
    return key.utf8.split(separator: UInt8(ascii: "."), omittingEmptySubsequences: false)
      .map { String(decoding: $0, as: UTF8.self) }
  }
}
