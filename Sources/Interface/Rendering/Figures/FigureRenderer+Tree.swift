import EngineAPI

extension FigureRenderer {
  /// Draws a tree as an indented outline.
  ///
  ///     root
  ///     ├─ left
  ///     │  └─ leaf
  ///     └─ right
  func lines(of tree: FigureTree) -> [StyledLine] {
    var lines: [StyledLine] = []
    append(tree, head: "", trunk: "", to: &lines)
    return lines
  }

  /// - Parameters:
  ///   - head: the prefix of the label's first line.
  ///   - trunk: the prefix of all following lines of this subtree.
  private func append(
    _ tree: FigureTree, head: String, trunk: String, to lines: inout [StyledLine]
  ) {
    let labelLines = VisibleText.lines(ArraySlice(tree.label.utf8))
    let room = max(Self.widthMin / 2, width - TextWidth.columns(of: head))
    let parts = labelLines.flatMap { StyledLine($0, tree.role).wrapped(to: room, hanging: 2) }
    for (index, part) in parts.enumerated() {
      var line = StyledLine(index == 0 ? head : trunk, .dim)
      line.append(part)
      lines.append(line)
    }
    for (index, child) in tree.children.enumerated() {
      let isLast = index == tree.children.count - 1
      append(
        child, head: trunk + (isLast ? glyphs.lastBranch : glyphs.branch) + " ",
        trunk: trunk + (isLast ? "   " : glyphs.trunk + " "), to: &lines)
    }
  }
}
