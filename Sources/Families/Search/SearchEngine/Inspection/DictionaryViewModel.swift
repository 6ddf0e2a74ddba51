import EngineAPI

/// The terms of a field as a prefix tree, which is how a fuzzy query traverses them.
struct DictionaryViewModel: ViewModel {
  static let depthMax = 4
  static let childCountMax = 8

  struct Node: Equatable {
    /// The characters that this node appends to its parent's prefix.
    var letters: String
    var termCount: Int
    /// The document count of the term that ends at this node; nil if no term does.
    var documentCount: Int?
    var children: [Node] = []
    var omittedCount = 0
  }

  private typealias Term = (letters: [Unicode.Scalar], documentCount: Int)

  var index: String
  var field: String
  var root: Node

  /// - Parameter prefix: only terms with this prefix are shown.
  init(_ index: SearchIndex, _ field: Field, prefix: String) {
    self.index = index.name
    self.field = field.name
    // Some terms, such as IP addresses, are stored in binary and must be formatted first.
    let isText = field.type.isText || field.type.isKeyword
    var counts: [[Unicode.Scalar]: Int] = [:]
    for reader in index.readers {
      guard let terms = reader.segment.fields[field.name]?.terms else { continue }
      for number in isText ? terms.terms(withPrefix: Array(prefix.utf8)) : 0..<terms.count {
        let text = DocumentValues.json(ofTerm: Array(terms[number]), field).text ?? ""
        let letters = Array(text.unicodeScalars)
        guard isText || letters.starts(with: prefix.unicodeScalars) else { continue }
        let count = terms.postings(of: number).count { reader.live[terms.documents[$0]] }
        if count > 0 { counts[letters, default: 0] += count }
      }
    }
    let terms = counts.sorted { $0.key.lexicographicallyPrecedes($1.key) }.map {
      (letters: $0.key, documentCount: $0.value)
    }
    root = Self.node(terms[...], from: 0, depth: 0)
  }

  /// - Parameter terms: sorted and distinct, so that all share the common prefix of the first and
  ///   the last.
  private static func node(_ terms: ArraySlice<Term>, from start: Int, depth: Int) -> Node {
    guard let first = terms.first, let last = terms.last else {
      return Node(letters: "", termCount: 0)
    }
    var end = start
    while end < min(first.letters.count, last.letters.count),
      first.letters[end] == last.letters[end]
    {
      end += 1
    }
    var node = Node(
      letters: String(String.UnicodeScalarView(first.letters[start..<end])),
      termCount: terms.count)
    var rest = terms
    if first.letters.count == end {
      node.documentCount = first.documentCount
      rest = rest.dropFirst()
    }
    guard depth < depthMax else { return node }
    while let next = rest.first {
      let group = rest.prefix { $0.letters[end] == next.letters[end] }
      rest = rest.dropFirst(group.count)
      if node.children.count < childCountMax {
        node.children.append(Self.node(group, from: end, depth: depth + 1))
      } else {
        node.omittedCount += 1
      }
    }
    return node
  }

  var claim: Claim? {
    Claim(
      "a fuzzy query skips every subtree whose prefix is already too many edits away",
      .rule(source: "Schulz, Mihov: Fast String Correction with Levenshtein-Automata"))
  }

  func figure() -> Figure {
    func tree(_ node: Node) -> FigureTree {
      let isLeaf = node.children.isEmpty && node.termCount <= 1
      let counts =
        (isLeaf ? [] : [counted(node.termCount, "term")])
        + (node.documentCount.map { ["in " + counted($0, "document")] } ?? [])
      let more =
        node.omittedCount > 0 ? [FigureTree("… \(node.omittedCount) more", children: [])] : []
      return FigureTree(
        (node.letters.isEmpty ? "·" : node.letters) + "  " + counts.joined(separator: ", "),
        children: node.children.map(tree) + more)
    }
    return .panel(
      Figure.Panel(
        title: "fst", subject: "search:\(index) \(field)", facts: [counted(root.termCount, "term")],
        body: .tree(tree(root)), claim: claim))
  }
}
