import EngineAPI
import Rendering
import Workbench

/// Listing and ranking what wants room. `BoxLayout` divides the window among it.
extension Screen {
  /// From this width, the panes can be beside the prompt.
  private static let wideColumnsMin = 120
  /// Longer lines of prose are hard to read.
  private static let proseColumnsMax = 84

  /// The regions, with the whole body for the transcript.
  var emptyLayout: ScreenLayout {
    ScreenLayout(size, sessionCount: transcript.sessions?.names.count ?? 1, cardRows: cardRowCount)
  }

  func layOut(keepsBorders: Bool = false) -> ScreenLayout {
    var layout = emptyLayout
    layout.boxes = panes.map { _ in nil }
    layout.isForData = frame.mode == .data
    guard layout.allowsPanes else { return layout }
    for pane in panes { pane.usesASCII = usesASCII }
    if let zoomedPane {
      layout.boxes[zoomedPane] = layout.body
    } else if !focus.isPromptMaximized {
      occupants(in: layout).assignBoxes(
        in: &layout, ranking: paneRanking,
        focused: focusedPane.flatMap { $0 < panes.count ? $0 : nil },
        previous: frame.layout, isHeld: frame.isHeld || keepsBorders)
    } else {
      layout.transcripts = layout.body.divided(into: transcript.sessions?.names.count ?? 1)
    }
    for case (let pane, let box?) in zip(panes, layout.boxes) {
      pane.layOut(in: box, isZoomed: zoomedPane != nil)
    }
    return layout
  }

  private func occupants(in layout: ScreenLayout) -> Occupants {
    var text = transcriptOccupant(frame.mode, in: layout)
    if focusedPane != nil || showsEntryElsewhere {
      text.entryRowsMax = transcript.explainsRow ? nil : 2
    }
    var occupants = Occupants(text)
    let own = slots.indices.map { (name: slots[$0].name, occupant: occupant(ofPane: $0)) }
    if let verdict = frame.verdict {
      occupants.add(panes: own)
      occupants.add(panes: [("verdict", verdict)])
    } else {
      for pane in own { occupants.add(panes: [pane]) }
    }
    if layout.isForData || previewsResult {
      occupants.add(result: data.occupant(isPreview: !layout.isForData))
    }
    if layout.isForData, let columns = DataBrowser.catalogColumns(in: layout.body) {
      occupants.addCatalog(columns: columns)
    }
    return occupants
  }

  private func occupant(ofPane index: Int) -> any Occupant {
    let (slot, pane) = (slots[index], slots[index].pane)
    if narration?.panes?.revealed.contains(index) == true {
      // A lesson's text refers to all of it.
      return FixedForms { [Form(.point, rows: pane.wholeRowCount(columns: $0))] }
    }
    guard slot.view != nil else {
      // The later frames of a playback can be taller.
      return FixedForms { columns in
        pane.forms(columns: columns).map {
          Form($0.worth, rows: $0.rows, spareRowCount: Form.unlimited)
        }
      }
    }
    guard slot.view?.shared == .requests else { return pane }
    return FixedForms { [size] in $0 < size.columns ? [] : pane.forms(columns: $0) }
  }

  /// The panes that a lesson or a tour is about, those that the last step changed, and the rest.
  private var paneRanking: [Int] {
    let subjects = playedScript?.subjects ?? []
    func rank(_ index: Int) -> Int {
      // Under a load, the charts are the answer, and otherwise the verdict is.
      guard index < slots.count else { return 4 }
      if narration?.panes?.revealed.contains(index) == true { return 0 }
      if index == focus.lastPane, focus.hasChosenPane { return 1 }
      if let name = slots[index].shortName, subjects.contains(name) { return 2 }
      if slots[index].view?.shared == .load { return 3 }
      switch slots[index].pane.change {
      case .rows: return 5
      case .figure: return 6
      case .read: return 7
      case .none: return index == focus.lastPane ? 8 : 9
      }
    }
    return panes.indices.map { (rank($0), $0) }.sorted(by: <).map(\.1)
  }

  private func transcriptOccupant(_ mode: ScreenLayout.Mode, in layout: ScreenLayout)
    -> TranscriptOccupant
  {
    let columns = layout.body.columns
    var text = TranscriptOccupant(
      scrollback: scrollback, fullColumns: layout.textArea.columns,
      borderRows: layout.framesTranscript ? 2 : 0)
    text.promptRowCount = playedScript == nil ? transcript.promptRowCount : 0
    if playedScript != nil { text.textRows.context = 1 }
    var widths = [columns * 2 / 5, min(104, columns - Occupants.paneColumnsMin)]
    switch mode {
    case .panes: break
    case .text, .data: widths = []
    case .split:
      // The sides' results are printed next to each other, and are the experiment's record.
      widths = []
      text.textRows.history = layout.body.rows
    case .playback:
      widths = [columns * 3 / 10]
      text.textRows.history = 3
      text.entryRowsMax = 2
    case .sessions(let count):
      widths = [count > 2 ? columns * 2 / 3 : columns * 11 / 20]
      text.sessionCount = count
      text.textRows = (point: 5, context: 9, history: layout.body.rows)
    case .lesson:
      widths = [min(Self.proseColumnsMax, columns / 2)]
      text.fixedColumns = columns >= Self.wideColumnsMin ? widths[0] - 4 : text.fullColumns
      text.footer = narration?.footer ?? []
      let page = lessonPageRows(in: layout)
      text.textRows = (point: page, context: page, history: page)
    }
    if columns >= Self.wideColumnsMin {
      text.widthsBesidePanes = widths.filter { $0 >= widths[0] }
    }
    return text
  }

  /// Whether the last lines of the answer suffice. A picture shows the events that a cluster's
  /// commands list, and the grid a long result.
  private var showsEntryElsewhere: Bool {
    let isInPane = transcript.runsClusterCommand && (showsNodeStates || showsLoad) && !showsRequests
    let isInGrid = frame.mode == .data ? transcript.showsStatement : previewsResult
    return isInPane && frame.mode != .lesson || isInGrid
  }

  /// The rows of a lesson's page under its panes.
  private func lessonPageRows(in layout: ScreenLayout) -> Int {
    max(1, layout.body.rows * 3 / 5 - 1)
  }

  /// The room for text in the first arrangement that is tried. Text that cannot be wrapped again
  /// is printed for it.
  func usualTextArea(_ mode: ScreenLayout.Mode) -> Area {
    var layout = emptyLayout
    guard layout.allowsPanes else { return layout.textArea }
    let text = transcriptOccupant(mode, in: layout)
    var box = layout.body
    if let width = text.widthsBesidePanes.first, !focus.isPromptMaximized {
      box.columns = width
    } else if mode == .data {
      box.columns -= DataBrowser.catalogColumns(in: box) ?? 0
    } else if mode == .lesson, !focus.isPromptMaximized {
      box.rows = lessonPageRows(in: layout) + text.borderRows
    }
    layout.transcripts = box.divided(into: text.sessionCount)
    return layout.textArea
  }

  func refreshVerdict() {
    guard frame.mode == .split, let split else { return frame.verdict = nil }
    let figure = split.verdict()
    frame.verdict?.update(figure, title: "verdict", startsStep: false)
    frame.verdict = frame.verdict ?? Pane(figure, title: "verdict")
  }
}
