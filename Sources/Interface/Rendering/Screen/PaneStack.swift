/// Divides an area among panes.
public enum PaneStack {
  /// The minimum useful height of a pane, including its border.
  private static let rowsMin = 7
  private static let columnsMin = 50

  /// Stacks the panes vertically. If they do not all fit and the area is wide, the second and later
  /// ones share a row. If the area is too short, some panes are hidden.
  /// - Parameter preferred: the index of a pane that must not be hidden.
  /// - Returns: the box of each pane; nil for a hidden one.
  public static func stacked(_ panes: [Pane], in area: Area, preferred: Int, usesASCII: Bool)
    -> [Area?]
  {
    guard !panes.isEmpty else { return [] }
    let count = max(1, min(panes.count, area.rows / rowsMin))
    let first = max(0, min(preferred, panes.count - 1) - count + 1)
    let shown = Array(panes[first..<first + count])
    let room = count == 1 ? area : area.split(rows: area.rows * 3 / 5).0
    let needs = shown.map { $0.layOut(in: room, usesASCII: usesASCII) }
    var boxes: [Area] = []
    if needs.reduce(0, +) > area.rows, count > 2, area.columns >= (count - 1) * columnsMin {
      let (upper, lower) = area.split(rows: min(needs[0], room.rows))
      boxes = [upper] + row(Array(shown.dropFirst()), in: lower, usesASCII: usesASCII)
    } else {
      var rest = area
      for rows in heights(needs, total: area.rows) {
        let (box, below) = rest.split(rows: rows)
        boxes.append(box)
        rest = below
      }
    }
    return panes.indices.map { boxes.indices.contains($0 - first) ? boxes[$0 - first] : nil }
  }

  /// Puts the panes side by side.
  public static func row(_ panes: [Pane], in area: Area, usesASCII: Bool) -> [Area] {
    let boxes = area.divided(into: panes.count)
    for (pane, box) in zip(panes, boxes) { pane.layOut(in: box, usesASCII: usesASCII) }
    return boxes
  }

  /// Hands out rows one at a time. The first pane counts double while panes need more. Spare rows
  /// go to the smallest pane, so that borders move little as the content grows.
  private static func heights(_ needs: [Int], total: Int) -> [Int] {
    var heights = needs.map { min($0, rowsMin, total / needs.count) }
    for _ in 0..<total - heights.reduce(0, +) {
      let needy = heights.indices.filter { heights[$0] < needs[$0] }
      let weighted = needy.min { heights[$0] * ($0 == 0 ? 1 : 2) < heights[$1] * ($1 == 0 ? 1 : 2) }
      heights[weighted ?? heights.indices.min { heights[$0] < heights[$1] } ?? 0] += 1
    }
    return heights
  }
}
