import EngineAPI
import Rendering
import Workbench

/// Dividing the window. The latest answer gets room first, and panes give way to it.
extension Screen {
  /// The height of a ring at its largest, with a conclusion and a border.
  private static let combinedPaneRows = 19

  func layout(_ mode: ScreenLayout.Mode, need: ScreenLayout.Need?) -> ScreenLayout {
    // Beside the prompt, a combined view would lose its ring.
    let isWide = showsRequests || slots.contains(where: \.isCombined) && size.columns < 160
    return ScreenLayout(
      size, mode: mode, need: need, hasWidePane: isWide, cardRows: cardRowCount,
      paneRows: slots.count == 1 && slots[0].isCombined ? Self.combinedPaneRows : .max)
  }

  /// The room that the transcript asks for. A table asks for none, because the grid shows it. A
  /// pane that has the focus comes first.
  var transcriptNeed: ScreenLayout.Need? {
    guard focusedPane == nil else { return nil }
    if focus.isPromptMaximized { return .everything }
    if frame.mode == .lesson { return lessonNeed }
    // The picture shows the events that these commands list.
    if transcript.runsClusterCommand, showsNodeStates, !showsRequests { return nil }
    let usual = layout(frame.mode, need: nil).textArea
    guard frame.mode == .panes, let columnsMin = scrollback.entryFigureColumns else {
      let columns = frame.mode == .data ? usual.columns : size.inner.columns
      return transcript.showsStatement && frame.mode != .split && !showsFewRows
        ? .init(columns: columns, rows: 1 + ownPromptRowCount) : need(columns: columns)
    }
    // The narrowest transcript in which the figure is whole, and not much taller than at its best.
    var widest = need(columns: size.inner.columns)
    widest.isFirm = true
    guard usual.columns < widest.columns else { return widest }
    let widths = [
      usual.columns, max(usual.columns, min(100, size.columns - PaneStack.columnsMin - 4)),
    ]
    var best =
      widths.filter { $0 >= columnsMin }.map(need(columns:)).first {
        $0.rows <= min(usual.rows, widest.rows * 4 / 3 + 2)
      }
      ?? widest
    best.isFirm = true
    return best
  }

  private var showsFewRows: Bool {
    slots.contains(where: \.isCombined) && scrollback.entryRowCount(columns: size.columns) <= 9
  }

  private var ownPromptRowCount: Int { playedScript == nil ? transcript.promptRowCount : 0 }

  private func need(columns: Int) -> ScreenLayout.Need {
    ScreenLayout.Need(
      columns: columns, rows: scrollback.entryRowCount(columns: columns) + ownPromptRowCount)
  }

  func layOut() -> ScreenLayout {
    var layout = layout(frame.mode, need: transcriptNeed)
    let states = slots.map(\.pane)
    guard let room = layout.panes, frame.mode != .data else { return layout }
    let named =
      frame.mode == .panes && focusedPane == nil ? playedScript?.namedPanes(among: slots) ?? [] : []
    if let index = zoomedPane {
      panes[index].layOut(in: layout.body, usesASCII: usesASCII)
      layout.boxes = panes.indices.map { $0 == index ? layout.body : nil }
    } else if let verdict = frame.verdict {
      // Under a load, the charts of the sides are the answer.
      let hasLoad = slots.first?.view?.shared == .load
      let half = layout.body.split(rows: layout.body.rows / 3).0
      let needs = zip(states, half.divided(into: states.count)).map {
        $0.layOut(in: $1, usesASCII: usesASCII)
      }
      layout = ScreenLayout(
        size, mode: frame.mode, need: hasLoad ? nil : transcriptNeed, cardRows: cardRowCount,
        paneRows: needs.max() ?? 0,
        verdictRows: verdict.layOut(in: layout.body, usesASCII: usesASCII))
      layout.boxes =
        (layout.panes?.divided(into: states.count) ?? []).map { $0.rows > 0 ? $0 : nil } + [
          layout.verdict
        ]
    } else if previewsResult, room.rows >= 5 {
      let (upper, lower) = splitForResult(room)
      layout.result = lower
      layout.boxes = PaneStack.steady(
        states, in: upper, preferred: focus.lastPane, usesASCII: usesASCII)
    } else if leadsWithLoad {
      layout.boxes = boxesUnderLoad(in: room, usesASCII: usesASCII)
    } else if let index = narration?.panes?.enlarged, index < states.count, focusedPane == nil {
      let box = PaneStack.stacked([states[index]], in: room, preferred: 0, usesASCII: usesASCII)[0]
      layout.boxes = states.indices.map { $0 == index ? box : nil }
    } else if named.count > 1, room.rows < 7 * states.count {
      layout.boxes = PaneStack.compact(states, chosen: named, in: room, usesASCII: usesASCII)
    } else if frame.mode == .panes {
      layout.boxes = PaneStack.steady(
        states, in: room, preferred: focusedPane ?? named.first ?? focus.lastPane,
        usesASCII: usesASCII)
    } else {
      // A preferred cluster picture would leave no room for a lesson's second pane.
      let showsBoth =
        narration?.panes != nil && states.count == 2 && clusterPane === states[0] && room.rows >= 28
      layout.boxes = PaneStack.stacked(
        states, in: room, preferred: focusedPane ?? (showsBoth ? 1 : focus.lastPane),
        usesASCII: usesASCII)
    }
    return layout
  }

  func refreshVerdict() {
    guard frame.mode == .split, let split else { return frame.verdict = nil }
    let figure = split.verdict(
      in: layout(frame.mode, need: nil).body, windowRows: size.rows,
      isZoomed: zoomedPane == slots.count)
    frame.verdict?.update(figure, title: "verdict", startsStep: false)
    frame.verdict = frame.verdict ?? Pane(figure, title: "verdict")
  }
}
