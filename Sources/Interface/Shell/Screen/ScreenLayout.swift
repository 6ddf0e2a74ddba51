import Rendering

/// The positions of the screen's regions: a heading, the body, the timeline and the key line. A
/// played script has a card at the bottom of the body, which holds the prompt. ``Occupants`` fills
/// the rest.
struct ScreenLayout {
  enum Mode: Equatable {
    case panes, lesson, playback
    /// The sides of a ``SplitScreen``, and its verdict.
    case split
    /// A page of a lesson that has no panes.
    case text
    /// The catalog, the result and the prompt.
    case data
    case sessions(Int)
  }

  /// A smaller window shows only the transcript.
  private static let sizeMin = (rows: 16, columns: 40)

  private(set) var body = Area(rows: 0, columns: 0)
  private(set) var card: Area?
  /// False if the window is too small.
  private(set) var allowsPanes = false
  /// A small window has no room for the transcript's border, and a card replaces it.
  private(set) var framesTranscript = false
  var isForData = false
  /// The boxes of the transcript: one for each session, or a single one.
  var transcripts: [Area] = []
  /// The box of each pane, in focus order; nil for a hidden one.
  var boxes: [Area?] = []
  var catalog: Area?
  /// The box of the result grid.
  var result: Area?
  /// The names and boxes of all occupants, which the next layout keeps if it can.
  var occupants: (names: [String], boxes: [Area?]) = ([], [])

  init() {}

  /// - Parameter cardRows: the height of a played script's card; 0 if there is none.
  init(_ size: Area, sessionCount: Int, cardRows: Int) {
    allowsPanes = size.rows >= Self.sizeMin.rows && size.columns >= Self.sizeMin.columns
    body =
      allowsPanes
      ? Area(top: 1, rows: size.rows - 3, columns: size.columns) : size.split(rows: size.rows - 1).0
    if cardRows > 0 {
      let (upper, lower) = body.split(rows: max(allowsPanes ? 2 : 0, body.rows - cardRows))
      body = upper
      card = lower
    }
    framesTranscript = allowsPanes && (sessionCount > 1 || card == nil)
    transcripts = [body]
  }

  /// The text area of a transcript's box.
  func text(in box: Area) -> Area {
    guard allowsPanes else { return box }
    var area = box.inner
    if !framesTranscript { (area.top, area.rows) = (box.top, box.rows) }
    return area
  }

  /// The narrowest of the transcript's text areas.
  var textArea: Area { transcripts.map(text(in:)).min { $0.columns < $1.columns } ?? body }
}
