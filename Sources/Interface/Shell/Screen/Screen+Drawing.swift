import EngineAPI
import Rendering

/// Lays out and draws the screen.
extension Screen {
  /// Draws one frame.
  /// - Parameter prompt: nil while a statement runs.
  public func draw(_ prompt: PromptRows?) -> Canvas {
    var canvas = Canvas(rows: size.rows, columns: size.columns, like: console.printer.presentation)
    drawn = layOut()
    let lastRow = size.split(rows: size.rows - 1).1
    guard drawn.panes != nil else {
      drawTranscript(prompt, on: &canvas)
      canvas.write("\("Panes need a window of 40 by 16.", .dim)", in: lastRow)
      return canvas
    }
    canvas.write(" \("loupe", .dim)  \(heading)", in: size)
    canvas.write("\(clock.text) ", in: size, alignsRight: true)
    if showsKeys {
      let help = Pane(keysFigure, title: "keys")
      help.layOut(in: drawn.body, usesASCII: console.printer.presentation.usesASCII)
      help.draw(in: drawn.body, on: &canvas, isFocused: true)
    } else {
      if !isZoomed { drawTranscript(prompt, on: &canvas) }
      drawPanes(on: &canvas)
    }
    timelineBar = TimelineBar(timeline, columns: size.columns)
    canvas.write(timelineBar.text, in: size.split(rows: size.rows - 2).1)
    canvas.write(keyLine, in: lastRow)
    return canvas
  }

  private func layOut() -> ScreenLayout {
    var layout = ScreenLayout(size, mode: mode)
    let usesASCII = console.printer.presentation.usesASCII
    let states = slots.map(\.pane)
    guard let room = layout.panes else { return layout }
    if isZoomed, let focus {
      panes[focus].layOut(in: layout.body, usesASCII: usesASCII)
      layout.boxes = panes.indices.map { $0 == focus ? layout.body : nil }
    } else if let verdict, let verdictRoom = layout.verdict {
      let needs = zip(states, room.divided(into: states.count)).map {
        $0.layOut(in: $1, usesASCII: usesASCII)
      }
      layout = ScreenLayout(
        size, mode: mode, paneRows: needs.max() ?? 0,
        verdictRows: verdict.layOut(in: verdictRoom, usesASCII: usesASCII))
      layout.boxes = (layout.panes?.divided(into: states.count) ?? []) + [layout.verdict]
    } else {
      layout.boxes = PaneStack.stacked(
        states, in: room, preferred: focus ?? lastFocus, usesASCII: usesASCII)
    }
    return layout
  }

  func drawPanes(on canvas: inout Canvas) {
    let panes = panes
    let hidesSome = drawn.boxes.contains(nil)
    for (index, box) in drawn.boxes.enumerated() {
      guard let box else { continue }
      panes[index].draw(
        in: box, on: &canvas, isFocused: focus == index,
        note: hidesSome ? "pane \(index + 1) of \(panes.count)" : "")
    }
  }

  /// The column that the prompt is in.
  private var currentColumn: Int { columns.firstIndex(where: \.isCurrent) ?? 0 }

  private func drawTranscript(_ prompt: PromptRows?, on canvas: inout Canvas) {
    let areas = drawn.transcripts.map(drawn.text(in:))
    let current = min(currentColumn, areas.count - 1)
    let lesson = lessonLines ?? []
    let lessonRows = Canvas.rowCount(ofColored: lesson, columns: areas[current].columns)
    let promptRows = min(areas[current].rows, max(1, prompt?.rows.count ?? 1))
    let free = max(0, areas[current].rows - promptRows - lessonRows)
    let used = scrollback.draw(in: areas.map { $0.split(rows: free).0 }, on: &canvas)
    for (index, area) in areas.enumerated() {
      var rest = area.split(rows: used).1
      if index == current {
        let (above, below) = rest.split(rows: min(lessonRows, rest.rows - promptRows))
        canvas.write(colored: lesson, in: above)
        rest = below
        canvas.write(colored: prompt?.rows ?? [], in: rest)
        if let prompt, focus == nil {
          canvas.cursor = (rest.top + prompt.cursorRow, rest.left + prompt.cursorColumn)
        }
      } else if index < columns.count {
        canvas.write(FigureText(columns[index].prompt, .dim), in: rest)
      }
      guard drawn.panes != nil else { continue }
      let (title, facts) = frame(ofColumn: index)
      canvas.box(
        drawn.transcripts[index], title: title, facts: facts,
        footer: scrollNote,
        isFocused: focus == nil && index == current)
    }
  }

  private var scrollNote: String {
    if scrollback.offset > 0 { return "↓ \(scrollback.offset) more" }
    return scrollback.hidesEntryStart ? "PgUp shows the start" : ""
  }

  private func frame(ofColumn index: Int) -> (title: FigureText, facts: [String]) {
    guard index < columns.count else { return (lessonLines == nil ? "prompt" : "lesson", []) }
    let column = columns[index]
    var title = FigureText("session \(column.name)", .participant(column.name))
    if column.isWaiting {
      title.append(blockers[column.label].map { " waits for \($0)" } ?? " waits", .warning)
    }
    return (title, [])
  }
}
