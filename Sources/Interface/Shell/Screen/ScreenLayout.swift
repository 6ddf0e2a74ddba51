import Rendering

/// The positions of the screen's regions.
///
///     from 120 columns       narrower               comparison
///     ┌────────┬───────┐     ┌────────────────┐     ┌───────┬────────┐
///     │ prompt │ pane  │     │ pane           │     │ side  │ side   │
///     │        ├───────┤     ├────────────────┤     ├───────┴────────┤
///     │        │ pane  │     │ prompt         │     │ prompt         │
///     └────────┴───────┘     └────────────────┘     ├────────────────┤
///                                                   │ verdict        │
///                                                   └────────────────┘
///
/// Results never move the prompt. Under the panes, it grows for a command's text or a long error.
/// A heading is above them, and the timeline and the key line are below. A played script moves the
/// prompt to a card at the bottom.
struct ScreenLayout {
  enum Mode: Equatable {
    case panes, lesson, playback, comparison
    /// A page of a lesson that has no panes.
    case text
    case sessions(Int)
  }

  /// The room that the transcript needs for its last result and the prompt.
  struct Need {
    static let everything = Need(columns: 10_000, rows: 10_000)

    var columns: Int
    var rows: Int
  }

  private static let wideColumnsMin = 120
  /// A smaller window shows only the transcript.
  private static let sizeMin = (rows: 16, columns: 40)

  private(set) var body = Area(rows: 0, columns: 0)
  /// The boxes of the transcript: one for each session, or a single one.
  private(set) var transcripts: [Area] = []
  /// Nil if the window is too small for panes.
  private(set) var panes: Area?
  private(set) var verdict: Area?
  private(set) var card: Area?
  /// A small window has no room for the transcript's border, and a card replaces it.
  private(set) var framesTranscript = false
  /// The box assigned to each pane, in focus order; nil for a hidden one.
  var boxes: [Area?] = []
  /// The box of a result that does not fit the prompt.
  var result: Area?

  init() {}

  /// - Parameters:
  ///   - hasWidePane: a pane needs the full width, so the panes go on top.
  ///   - cardRows: the height of a played script's card; 0 if there is none.
  ///   - paneRows: how many rows the panes of a comparison need.
  ///   - verdictRows: how many rows the verdict pane needs.
  init(
    _ size: Area, mode: Mode, need: Need? = nil, hasWidePane: Bool = false, cardRows: Int = 0,
    paneRows: Int = .max, verdictRows: Int = .max
  ) {
    guard size.rows >= Self.sizeMin.rows, size.columns >= Self.sizeMin.columns else {
      body = size.split(rows: size.rows - 1).0
      reserveCard(rows: cardRows)
      transcripts = [body]
      return
    }
    body = Area(top: 1, rows: size.rows - 3, columns: size.columns)
    reserveCard(rows: min(cardRows, body.rows - 2))
    framesTranscript = if case .sessions = mode { true } else { card == nil }
    var text: Area
    if mode == .text {
      (panes, text) = (body.split(rows: 0).0, body)
    } else if mode == .comparison {
      let (upper, lower) = body.split(rows: body.rows - min(verdictRows, body.rows * 2 / 5))
      let (sides, rest) = upper.split(rows: min(paneRows, upper.rows / 2))
      (panes, text, verdict) = (sides, rest, lower)
    } else if !hasWidePane, let columns = Self.textColumns(beside: body, mode, need) {
      let (left, right) = body.split(columns: columns)
      (text, panes) = (left, right)
    } else {
      let needed =
        mode == .panes || mode == .lesson || need?.columns == Need.everything.columns
        ? need?.rows : nil
      var usual = hasWidePane ? max(5, body.rows / 5) : Self.textRows(of: body.rows, mode)
      // A taller card takes its rows from the transcript, so that the panes stay still.
      if !framesTranscript { usual = max(2, Self.textRows(of: size.rows - 3, mode) + 1 - cardRows) }
      var rows = max(usual, (needed ?? 0) + (framesTranscript ? 2 : 0))
      // A pane needs its border and at least one line.
      if body.rows - rows < 3 { rows = body.rows }
      let (upper, lower) = body.split(rows: body.rows - rows)
      (panes, text) = (upper, lower)
    }
    transcripts = [text]
    if case .sessions(let count) = mode { transcripts = text.divided(into: count) }
  }

  private mutating func reserveCard(rows: Int) {
    guard rows > 0 else { return }
    let (upper, lower) = body.split(rows: body.rows - rows)
    (body, card) = (upper, lower)
  }

  /// The width of the transcript's box beside the panes; nil if the panes go on top.
  private static func textColumns(beside body: Area, _ mode: Mode, _ need: Need?) -> Int? {
    guard body.columns >= wideColumnsMin, need?.columns != Need.everything.columns else {
      return nil
    }
    return textColumns(of: body.columns, mode)
  }

  private static func textColumns(of columns: Int, _ mode: Mode) -> Int {
    switch mode {
    case .sessions(let count): count > 2 ? columns * 2 / 3 : columns * 11 / 20
    case .lesson: min(84, columns / 2)
    case .playback: columns * 3 / 10
    case .panes, .comparison, .text: columns * 2 / 5
    }
  }

  private static func textRows(of rows: Int, _ mode: Mode) -> Int {
    switch mode {
    case .sessions: rows / 2 + 1
    case .lesson: rows * 3 / 5 + 1
    case .playback: 5
    case .panes, .comparison, .text: max(rows > 18 ? 8 : 6, rows / 3)
    }
  }

  /// The text area of a transcript's box.
  func text(in box: Area) -> Area {
    guard panes != nil else { return box }
    var area = box.inner
    if !framesTranscript { (area.top, area.rows) = (box.top, box.rows) }
    return area
  }

  /// The narrowest of the transcript's text areas.
  var textArea: Area { transcripts.map(text(in:)).min { $0.columns < $1.columns } ?? body }
}
