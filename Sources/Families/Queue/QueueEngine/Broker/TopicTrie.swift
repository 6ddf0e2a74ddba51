/// The patterns of a topic exchange, word by word.
///
///     a.*, a.#, *.b          root ─ a ─ *          [a.*]
///                              │    └─ #          [a.#]
///                              └─ * ─ b           [*.b]
///
/// A key is read once, with all nodes at hand that its words so far lead to; `#` stays at hand
/// while it takes more words. So the cost is the words times the nodes, whatever the patterns.
///
/// **Differs** from RabbitMQ's trie, which goes down once for each way to share out the words.
struct TopicTrie {
  private final class Node {
    let word: String
    unowned let parent: Node?
    var children: NameTable<Node> = [:]
    var bindings = BindingList()
    /// The newest step that reached it, so that no step has it twice.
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

  /// Every binding whose pattern matches a key.
  mutating func matches(_ key: String, _ visit: (Binding) -> Void) {
    lastMark += 1
    var nodes: [Node] = []
    reach(root, &nodes)
    for word in Self.words(of: key) {
      lastMark += 1
      var next: [Node] = []
      for node in nodes {
        if node.word == "#" { reach(node, &next) }
        if let child = node.children[word], word != "*", word != "#" { reach(child, &next) }
        if let child = node.children["*"] { reach(child, &next) }
      }
      nodes = next
      if nodes.isEmpty { return }
    }
    for node in nodes { node.bindings.bindings.forEach(visit) }
  }

  /// Takes a node, and what follows it without a word.
  private func reach(_ node: Node, _ nodes: inout [Node]) {
    var node = node
    while node.mark != lastMark {
      node.mark = lastMark
      nodes.append(node)
      guard let child = node.children["#"] else { return }
      node = child
    }
  }

  /// No word in an empty key; else one more than it has dots.
  private static func words(of key: String) -> [String] {
    guard !key.isEmpty else { return [] }
    return key.utf8.split(separator: UInt8(ascii: "."), omittingEmptySubsequences: false)
      .map { String(decoding: $0, as: UTF8.self) }
  }
}
