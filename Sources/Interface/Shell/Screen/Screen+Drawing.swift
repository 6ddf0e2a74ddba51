import EngineAPI
import Rendering

/// Lays out and draws the screen.
extension Screen {
  /// Draws one frame.
  /// - Parameter prompt: nil while a statement runs.
  public func draw(_ prompt: PromptRows?) -> Canvas {
    var canvas = Canvas(rows: size.rows, columns: size.columns, like: console.printer.presentation)
    let promptRowCount = max(1, prompt?.rows.count ?? 1)
    if promptRowCount > transcript.promptRowCount { frame.isHeld = false }
    transcript.promptRowCount = promptRowCount
    transcript.isTyping = prompt?.isEmpty == false
    // Borders move only once a statement's whole result is there.
    let awaitsResult = prompt == nil && playedScript == nil && !data.statement.isEmpty
    frame.layout = layOut(keepsBorders: awaitsResult)
    scrollback.fold = resultFold
    canvas.clipboard = frame.clipboard.take()
    let lastRow = size.split(rows: size.rows - 1).1
    guard frame.layout.allowsPanes else {
      remove(gridMode)
      drawTranscript(prompt, on: &canvas)
      playedScript?.drawCard(prompt, footer: scrollNote, of: self, on: &canvas)
      let note = FigureText("Panes need a window of 40 by 16.", .dim)
      canvas.write(playedScript == nil ? note : keyLine, in: lastRow)
      return canvas
    }
    drawHeading(on: &canvas)
    if let overlay = focus.overlay?.pane {
      overlay.draw(in: frame.layout.body, on: &canvas, isFocused: true)
    } else if gridMode != nil || frame.mode == .data {
      if frame.layout.catalog != nil || gridMode == nil { drawTranscript(prompt, on: &canvas) }
      data.draw(in: frame.layout, focus: gridMode?.part, on: &canvas)
    } else {
      if zoomedPane == nil { drawTranscript(prompt, on: &canvas) }
      drawPanes(on: &canvas)
    }
    playedScript?.drawCard(
      prompt, footer: frame.layout.framesTranscript ? "" : scrollNote, of: self, on: &canvas)
    // A lesson's history includes its hidden setup, such as the cause of an incident.
    let hidesTimeline =
      console.player.playback == nil
      && (narration?.panes != nil && focusedPane == nil || showsServer)
    frame.timelineBar =
      hidesTimeline
      ? TimelineBar()
      : TimelineBar(
        playing.timeline, columns: size.columns, isPlayback: console.player.playback != nil,
        countsSteps: playedScript == nil || console.player.playback != nil)
    canvas.write(frame.timelineBar.text, in: size.split(rows: size.rows - 2).1)
    canvas.write(keyLine, in: lastRow)
    return canvas
  }

  /// Draws the family, a tab for each pane, and the clock. In a narrow window, the tabs lose their
  /// names, except for visible panes.
  private func drawHeading(on canvas: inout Canvas) {
    var heading = frame.heading
    if let mode = modeHeading {
      let exit = "(\(mode.exitKey ?? "quit") leaves)"
      heading = "\(mode.title, .warning) \(exit, .dim) · \(heading)"
    }
    var line: FigureText = " \("loupe", .dim)  \(heading) "
    func width(_ text: FigureText) -> Int { TextWidth.columns(of: text.plain) }
    let viewsTab: [(key: Character, text: FigureText)] =
      frame.mode == .data ? [] : [(key: Character("V"), text: FigureText(" V views", .dim))]
    func labels(namingAll: Bool) -> [(key: Character, text: FigureText)] {
      zip("123456789", panes.indices).map { key, index in
        let isShown =
          gridMode == nil && index < frame.layout.boxes.count && frame.layout.boxes[index] != nil
        let name = (index < slots.count ? slots[index].shortName : nil) ?? panes[index].panel.title
        let label = namingAll || isShown ? "\(key) \(name)" : "\(key)"
        return (key, isShown ? FigureText("[\(label)]", .accent) : FigureText(" \(label) ", .dim))
      } + dataTabs + viewsTab
    }
    let room = size.columns - width(playing.clock.text) - 2
    var shown = frame.mode == .playback || frame.mode == .split ? [] : labels(namingAll: true)
    if shown.reduce(width(line), { $0 + width($1.text) + 1 }) > room, !shown.isEmpty {
      (line, shown) = (" \(heading) ", labels(namingAll: false))
    }
    frame.tabs = []
    // At the prompt, the tabs' keys type letters.
    let fitsFirst = shown.first.map { width(line) + width($0.text) + 3 <= room } ?? false
    if !fitsFirst { shown = [] }
    if fitsFirst, focusMode == nil { line.append("^O", .dim) }
    for (key, text) in shown where width(line) + width(text) + 1 <= room {
      frame.tabs.append((width(line) + 1..<width(line) + 1 + width(text), key))
      line.append(" \(text)" as FigureText)
    }
    canvas.write(line, in: playing.clock.isPresent ? Area(rows: 1, columns: max(1, room)) : size)
    canvas.write("\(playing.clock.text) ", in: size, alignsRight: true)
  }

  private var dataTabs: [(key: Character, text: FigureText)] {
    guard frame.mode == .panes || frame.mode == .data else { return [] }
    func tab(_ key: Character, _ name: String, isShown: Bool) -> (key: Character, text: FigureText)
    {
      (
        key,
        isShown ? FigureText("[\(key) \(name)]", .accent) : FigureText(" \(key) \(name) ", .dim)
      )
    }
    let showsResult: Bool = gridMode.map { $0.part == .result } ?? (frame.layout.result != nil)
    return (data.grid == nil ? [] : [tab("R", "result", isShown: showsResult)])
      + [tab("T", "catalog", isShown: gridMode?.part == .catalog || frame.layout.catalog != nil)]
  }

  func drawPanes(on canvas: inout Canvas) {
    let panes = panes
    for (index, box) in frame.layout.boxes.enumerated() {
      guard let box else { continue }
      panes[index].draw(
        in: box, on: &canvas, isFocused: focusedPane == index, isZoomed: zoomedPane == index)
    }
    if let box = frame.layout.result { data.grid?.draw(in: box, on: &canvas, as: .preview) }
  }

  /// The column that the prompt is in.
  private var currentColumn: Int { transcript.columns.firstIndex(where: \.isCurrent) ?? 0 }

  private func drawTranscript(_ prompt: PromptRows?, on canvas: inout Canvas) {
    let areas = frame.layout.transcripts.map(frame.layout.text(in:))
    let current = min(currentColumn, areas.count - 1)
    let lesson = narration?.footer ?? []
    let lessonRows = Canvas.rowCount(ofColored: lesson, columns: areas[current].columns)
    let promptRows =
      playedScript != nil ? 0 : min(areas[current].rows, max(1, prompt?.rows.count ?? 1))
    let free = max(0, areas[current].rows - promptRows - lessonRows)
    let used = scrollback.draw(in: areas.map { $0.split(rows: free).0 }, on: &canvas)
    for (index, area) in areas.enumerated() {
      var rest = area.split(rows: used).1
      if playedScript == nil, index == current {
        let (above, below) = rest.split(rows: min(lessonRows, rest.rows - promptRows))
        canvas.write(colored: lesson, in: above)
        rest = below
        canvas.write(colored: prompt?.rows ?? [], in: rest)
        if let prompt, focusMode == nil {
          canvas.cursor = (rest.top + prompt.cursorRow, rest.left + prompt.cursorColumn)
        }
      } else if playedScript == nil, index < transcript.columns.count {
        canvas.write(FigureText(transcript.columns[index].prompt, .dim), in: rest)
      }
      guard frame.layout.framesTranscript else { continue }
      let (title, facts) = frame(ofColumn: index)
      canvas.box(
        frame.layout.transcripts[index], title: title, facts: facts,
        footer: scrollNote,
        isFocused: focusMode == nil && index == current)
    }
  }

  private var scrollNote: String {
    if scrollback.offset > 0 { return "↓ \(scrollback.offset) more" }
    return scrollback.hidesEntryStart ? "PgUp shows the start" : ""
  }

  private func frame(ofColumn index: Int) -> (title: FigureText, facts: [String]) {
    guard index < transcript.columns.count else {
      return (FigureText(narration?.title ?? "prompt"), [])
    }
    let column = transcript.columns[index]
    var title = FigureText("session \(column.name)", .participant(column.name))
    if column.isWaiting {
      title.append(
        transcript.blockers[column.label].map { " waits for \($0)" } ?? " waits", .warning)
    }
    return (title, [])
  }
}
