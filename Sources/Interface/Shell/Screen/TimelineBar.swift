import EngineAPI
import Rendering
import Workbench

/// The timeline as one row of the screen.
///
///     ├──● SET ──✗ stop n5 ──◆ +15 s ──○ GET ─────┤ step 3 of 4
///
/// `●` is a statement, `✗` a fault, `▸` elapsed time, `◆` the present and `○` an undone step. If
/// not all labels fit, those of faults and of the steps near the present are kept.
struct TimelineBar {
  private(set) var text: FigureText = ""
  /// The columns of each mark and its label, and how many steps from the present it is.
  private var marks: [(columns: Range<Int>, distance: Int)] = []

  init() {}

  /// - Parameter countsSteps: false while a script's card counts its lines.
  init(_ timeline: Timeline, columns: Int, isPlayback: Bool = false, countsSteps: Bool = true) {
    let count = timeline.earlierCount + timeline.entries.count + timeline.laterCount
    let isEstimate = timeline.earlierCount > 0 || timeline.laterCount > 0
    let step = timeline.earlierCount + timeline.position
    let caption =
      count == 0 ? "no steps yet" : "step \(step) of \(isEstimate ? "about " : "")\(count)"
    let room = columns - (countsSteps ? max(16, caption.count) : 0) - 5
    let symbols = Self.labeledSymbols(of: timeline, room: room, isPlayback: isPlayback)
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
      marks.append(
        (
          column + (gap + 1) / 2..<column + gap + widths[index] + (gap + 1) / 2,
          index + 1 - timeline.position
        ))
      column += gap + widths[index]
    }
    let isCut = end < symbols.count || timeline.laterCount > 0
    text.append(
      String(repeating: "─", count: max(0, room + 2 - column)) + (isCut ? "…" : "┤"), .dim)
    if countsSteps { text.append(" " + caption) }
  }

  private static func labeledSymbols(of timeline: Timeline, room: Int, isPlayback: Bool)
    -> [FigureText]
  {
    let entries = timeline.entries
    var symbols = entries.indices.map { symbol(of: timeline, at: $0) }
    var free = max(room * 2 / 3, room - 2 * entries.count - 1)
    func rank(_ index: Int) -> (Int, Int) {
      (abs(index + 1 - timeline.position) * (entries[index].kind == .fault ? 1 : 4), index)
    }
    for index in entries.indices.sorted(by: { rank($0) < rank($1) }) {
      let name = TextWidth.fitting(
        isPlayback ? entries[index].label : entries[index].name, columns: 16)
      guard !name.isEmpty else { continue }
      free -= TextWidth.columns(of: name) + 2
      guard free >= 0 else { break }
      let role = symbols[index].pieces.first?.role ?? .plain
      symbols[index].append(" \(name) ", role == .good ? .plain : role)
    }
    return symbols
  }

  private static func symbol(of timeline: Timeline, at index: Int) -> FigureText {
    let entry = timeline.entries[index]
    if index == timeline.position - 1 {
      return FigureText("◆", entry.kind == .fault ? .bad : .accent)
    }
    let isApplied = index < timeline.position
    switch entry.kind {
    case .statement: return isApplied ? FigureText("●", .good) : FigureText("○", .dim)
    case .fault: return FigureText("✗", isApplied ? .bad : .dim)
    case .clock: return FigureText("▸", isApplied ? .warning : .dim)
    }
  }

  /// The command that travels to the step at a column; nil if there is no step or it is the current
  /// one.
  func command(atColumn column: Int) -> String? {
    guard let mark = marks.first(where: { $0.columns.contains(column) }), mark.distance != 0
    else { return nil }
    return mark.distance < 0 ? "\\back \(-mark.distance)" : "\\forward \(mark.distance)"
  }
}
