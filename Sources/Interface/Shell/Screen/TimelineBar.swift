import EngineAPI
import Rendering

/// The timeline as one row of the screen.
///
///     ├──●──●──✗n5──▸──◆──○──○──────────────┤ step 5 of 7
///
/// `●` is a statement, `✗` a fault, `▸` elapsed time, `◆` the present and `○` an undone step.
struct TimelineBar {
  private(set) var text: FigureText = ""
  /// The column of each mark, and how many steps from the present it is.
  private var marks: [(column: Int, distance: Int)] = []

  init() {}

  init(_ timeline: Timeline, columns: Int) {
    let count = timeline.earlierCount + timeline.entries.count + timeline.laterCount
    let isEstimate = timeline.earlierCount > 0 || timeline.laterCount > 0
    let step = timeline.earlierCount + timeline.position
    let caption =
      count == 0 ? "no steps yet" : "step \(step) of \(isEstimate ? "about " : "")\(count)"
    let room = columns - max(16, caption.count) - 5
    let symbols = timeline.entries.indices.map { Self.symbol(of: timeline, at: $0) }
    let widths = symbols.map { TextWidth.columns(of: $0.plain) }
    let gap = max(1, min(4, (room - widths.reduce(0, +)) / (widths.count + 1)))
    // The visible steps grow from the present, two back for each one forward.
    var (start, end, used) = (timeline.position, timeline.position, gap)
    while start > 0 || end < symbols.count {
      let goesBack =
        start > 0
        && (end == symbols.count || timeline.position - start <= 2 * (end - timeline.position))
      let width = widths[goesBack ? start - 1 : end] + gap
      guard used + width <= room else { break }
      used += width
      if goesBack { start -= 1 } else { end += 1 }
    }
    text = " \(start > 0 || timeline.earlierCount > 0 ? "…" : "├", .dim)"
    var column = 2
    for index in start..<end {
      text.append(String(repeating: "─", count: gap), .dim)
      text.append(symbols[index])
      marks.append((column + gap, index + 1 - timeline.position))
      column += gap + widths[index]
    }
    let isCut = end < symbols.count || timeline.laterCount > 0
    text.append(
      String(repeating: "─", count: max(0, room + 2 - column)) + (isCut ? "…" : "┤"), .dim)
    text.append(" " + caption)
  }

  private static func symbol(of timeline: Timeline, at index: Int) -> FigureText {
    let entry = timeline.entries[index]
    let label = TextWidth.fitting(entry.label, columns: 8)
    if index == timeline.position - 1 { return "\("◆", .accent)\(label, .bad)" }
    let isApplied = index < timeline.position
    switch entry.kind {
    case .statement: return isApplied ? FigureText("●", .good) : FigureText("○", .dim)
    case .fault: return FigureText("✗" + label, isApplied ? .bad : .dim)
    case .clock: return FigureText("▸", isApplied ? .warning : .dim)
    }
  }

  /// The command that travels to the step at a column; nil if there is no step or it is the current
  /// one.
  func command(atColumn column: Int) -> String? {
    guard let mark = marks.min(by: { abs($0.column - column) < abs($1.column - column) }),
      abs(mark.column - column) <= 2, mark.distance != 0
    else { return nil }
    return mark.distance < 0 ? "\\back \(-mark.distance)" : "\\forward \(mark.distance)"
  }
}
