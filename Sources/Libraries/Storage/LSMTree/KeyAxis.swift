import EngineAPI

/// Lays out the key ranges of SSTables on lanes. Bounds are spaced by rank, so two ranges overlap
/// in the drawing exactly if their keys do. Bounds with the same label, such as two cells of one
/// row, share a rank.
struct KeyAxis {
  private var ranks: [[UInt8]: Int] = [:]
  private var rankCount = 0
  private let label: KeyText

  init(_ tables: [TableSummary], others: [[UInt8]] = [], label: @escaping KeyText) {
    let bounds = Set(tables.flatMap { [$0.properties.smallest, $0.properties.largest] } + others)
      .sorted { compareBytes($0, $1) < 0 }
    var previous = ""
    for bound in bounds {
      let text = label(bound)
      if text.isEmpty || text != previous { rankCount += 1 }
      (ranks[bound], previous) = (rankCount - 1, text)
    }
    self.label = label
  }

  func mark(
    from smallest: [UInt8], to largest: [UInt8], isLargestExcluded: Bool = false,
    _ role: Figure.Role
  ) -> Lane.Mark {
    // A rank leaves part of its slot free, so that neighboring ranges keep their brackets.
    let filled = 0.7
    let width = Double(max(1, rankCount) - 1) + filled
    let (first, last) = (Double(ranks[smallest] ?? 0), Double(ranks[largest] ?? 0))
    let end = max(first, isLargestExcluded ? last - 1 : last) + filled
    let (start, endLabel) = (label(smallest), label(largest))
    return Lane.Mark(
      from: first / width, to: end / width, label: start, role: role, shape: .range,
      endLabel: endLabel == start ? "" : endLabel)
  }

  func mark(_ table: TableSummary, _ role: Figure.Role) -> Lane.Mark {
    mark(
      from: table.properties.smallest, to: table.properties.largest,
      isLargestExcluded: table.properties.isLargestExcluded, role)
  }

  /// A lane with one SSTable and its size.
  func lane(_ name: String, _ table: TableSummary, _ role: Figure.Role) -> Lane {
    let tombstoneCount = table.properties.tombstoneCount + table.properties.rangeTombstoneCount
    let note = ByteText.size(table.sizeBytes) + (tombstoneCount > 0 ? " ✝" : "")
    return Lane(name, marks: [mark(table, role)], background: .blank, note: FigureText(note, .dim))
  }
}
