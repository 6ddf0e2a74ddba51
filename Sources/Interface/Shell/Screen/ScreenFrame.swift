import EngineAPI
import Rendering

/// The arrangement of the last frame, which the mouse and the next frame refer to.
struct ScreenFrame {
  var mode = ScreenLayout.Mode.panes
  var layout = ScreenLayout()
  /// Set while time plays, so that no border moves.
  var isHeld = false
  var heading: FigureText = ""
  /// The columns of each tab, with the key that selects it.
  var tabs: [(columns: Range<Int>, key: Character)] = []
  /// The pane under the sides of a split screen.
  var verdict: Pane?
  var timelineBar = TimelineBar()
  /// Text to copy with the next frame.
  var clipboard: [UInt8]?

  func pane(atRow row: Int, column: Int) -> Int? {
    layout.boxes.firstIndex { $0?.contains(row: row, column: column) == true }
  }

  func tab(atColumn column: Int) -> Character? { tabs.first { $0.columns.contains(column) }?.key }
}
