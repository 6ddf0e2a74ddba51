import EngineAPI
import Rendering

/// The mouse, which refers to the last frame.
extension Screen {
  private func pane(atRow row: Int, column: Int) -> Int? {
    frame.pane(atRow: row, column: column).flatMap { $0 < panes.count ? $0 : nil }
  }

  func scroll(_ row: Int, _ column: Int, by count: Int) -> KeyResponse {
    if let index = pane(atRow: row, column: column) {
      move(inPane: index, by: count) { $0.scroll(by: count) }
    } else if frame.layout.result?.contains(row: row, column: column) == true {
      _ = data.grid?.respond(to: .wheel(row: row, column: column, count: count))
    } else {
      scrollback.scroll(by: count)
    }
    return .handled
  }

  func click(row: Int, column: Int) -> KeyResponse {
    if let index = pane(atRow: row, column: column) {
      panes[index].select(row: row, column: column - (frame.layout.boxes[index]?.inner.left ?? 0))
      return moveFocus(to: index)
    }
    if frame.layout.result?.contains(row: row, column: column) == true { return selectTab("R") }
    if frame.layout.catalog?.contains(row: row, column: column) == true { return selectTab("T") }
    if row == 0, let tab = frame.tab(atColumn: column) { return selectTab(tab) }
    if row == size.rows - 2, frame.layout.allowsPanes {
      return frame.timelineBar.command(atColumn: column).map { .run($0, isSilent: false) }
        ?? .handled
    }
    if frame.layout.card?.contains(row: row, column: column) == true { return moveFocus(to: nil) }
    let index = frame.layout.transcripts.firstIndex { $0.contains(row: row, column: column) }
    return focusedPane == nil && transcript.columns.isEmpty
      ? .handled : index.map(enterColumn) ?? .handled
  }

  /// Moves the prompt to a session's column.
  func enterColumn(_ index: Int) -> KeyResponse {
    moveFocus(to: nil)
    guard transcript.columns.indices.contains(index), !transcript.columns[index].isCurrent else {
      return .handled
    }
    return .run(transcript.columns[index].label, isSilent: true)
  }
}
