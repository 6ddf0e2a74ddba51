import EngineAPI

/// Draws the nodes of a result and their relationships as trees, for `\format graph`.
///
///     (Ann:Person)
///     ├─ ─KNOWS─▶ (Bob:Person)
///     │  └─ ─LIKES─▶ (Jazz:Genre)
///     └─ ◀─KNOWS─ (Cat:Person)
struct GraphDrawing: ViewModel {
  static let lineCountMax = 200

  private let trees: [FigureTree]
  private let omittedCount: Int

  /// - Returns: nil if there is no node among the values.
  init?(of values: [GraphValue], _ store: GraphStore) {
    var part = Subgraph()
    for value in values { part.add(value, store) }
    part.connect(store)
    guard !part.isEmpty else { return nil }
    var drawn = NumberTable()
    var used = NumberTable()
    var (lines, trees): ([Line], [FigureTree]) = ([], [])
    for root in part.nodes.numbers
    where drawn.index(of: root) == nil && lines.count < Self.lineCountMax {
      _ = drawn.insert(root)
      let first = lines.count
      lines.append(Line(node: root))
      // Traverse breadth-first, so that each node is drawn at its shortest distance from the root.
      var index = first
      while index < lines.count {
        for isOut in [true, false] where !lines[index].isRepeat {
          let node = Int(lines[index].node)
          let list = isOut ? store.outgoing[node] : store.incoming[node]
          for link in list.links
          where part.relationships.index(of: link.relationship) != nil
            && lines.count < Self.lineCountMax && used.insert(link.relationship).isNew
          {
            let type = store.types[link.type]
            lines[index].branches.append(lines.count)
            lines.append(
              Line(
                node: link.neighbor, arrow: isOut ? "─\(type)─▶ " : "◀─\(type)─ ",
                isRepeat: !drawn.insert(link.neighbor).isNew))
          }
        }
        index += 1
      }
      trees.append(Self.tree(first, lines, store))
    }
    self.trees = trees
    omittedCount = part.nodes.count - drawn.count
  }

  /// One occurrence of a node in the drawing, with its child lines.
  private struct Line {
    var node: UInt32
    var arrow = ""
    /// Whether the node is already drawn elsewhere.
    var isRepeat = false
    var branches: [Int] = []
  }

  private static func tree(_ index: Int, _ lines: [Line], _ store: GraphStore) -> FigureTree {
    let line = lines[index]
    let id = NodeID(number: line.node)
    let labels = store.labelNames(of: id).map { ":" + $0 }.joined()
    return FigureTree(
      "\(line.arrow)(\(store.caption(of: id))\(labels))\(line.isRepeat ? " ↺" : "")",
      role: line.isRepeat ? .dim : .plain,
      children: line.branches.map { tree($0, lines, store) })
  }

  func figure() -> Figure {
    let rest = omittedCount > 0 ? [Figure.text("… \(counted(omittedCount, "more node"))")] : []
    return .stack(trees.map { .tree($0) } + rest)
  }
}
