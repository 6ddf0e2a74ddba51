import Rendering

/// The positions of the screen's regions.
///
///     from 120 columns       narrower               split
///     ┌────────┬───────┐     ┌────────────────┐     ┌───────┬────────┐
///     │ prompt │ pane  │     │ pane           │     │ side  │ side   │
///     │        ├───────┤     ├────────────────┤     ├───────┴────────┤
///     │        │ pane  │     │ prompt         │     │ prompt         │
///     └────────┴───────┘     └────────────────┘     ├────────────────┤
///                                                   │ verdict        │
///                                                   └────────────────┘
///
/// A table never moves the prompt, because the grid shows it. The transcript grows for a figure, a
/// command's text or a long error. With `\panes data`, the catalog is on the left.
/// A heading is above them, and the timeline and the key line are below. A played script moves the
/// prompt to a card at the bottom.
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

  /// The room that the transcript needs for its last result and the prompt.
  struct Need {
    static let everything = Need(columns: 10_000, rows: 10_000)

    var columns: Int
    var rows: Int
    /// Whether the transcript gets this width even if the panes could be beside it.
    var isFirm = false
  }

  static let wideColumnsMin = 120
  /// A border, a heading and a row.
  private static let paneRowsMin = 4
  /// A smaller window shows only the transcript.
  private static let sizeMin = (rows: 16, columns: 40)

  private(set) var body = Area(rows: 0, columns: 0)
  /// The boxes of the transcript: one for each session, or a single one.
  private(set) var transcripts: [Area] = []
  /// Nil if the window is too small for panes.
  private(set) var panes: Area?
  private(set) var verdict: Area?
  private(set) var catalog: Area?
  private(set) var isForData = false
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
  ///   - paneRows: how many rows the panes can use.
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
    } else if mode == .data {
      let (left, right) = body.split(
        columns: body.columns < 60 ? 0 : min(40, max(22, body.columns / 4)))
      let rows = min(right.rows - 4, max(5, right.rows / 4, (need?.rows ?? 0) + 2))
      let (upper, lower) = right.split(rows: right.rows - rows)
      (result, text) = (upper, lower)
      (panes, catalog, isForData) = (result, left.columns > 0 ? left : nil, true)
    } else if mode == .split {
      let (upper, lower) = body.split(rows: body.rows - min(verdictRows, body.rows - 4))
      let free = upper.rows - (need?.rows ?? 0) - (framesTranscript ? 2 : 0)
      let rows = min(paneRows, upper.rows / 2, free)
      let (sides, rest) = upper.split(rows: rows < min(paneRows, Self.paneRowsMin) ? 0 : rows)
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
      if !framesTranscript {
        usual = size.rows < 30 ? 2 : max(2, Self.textRows(of: size.rows - 3, mode) + 1 - cardRows)
      }
      var rows = max(
        usual, body.rows - min(paneRows, body.rows), (needed ?? 0) + (framesTranscript ? 2 : 0))
      if body.rows - rows < (need?.isFirm == true ? 2 * Self.paneRowsMin : 3) { rows = body.rows }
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
    guard let need, need.isFirm else { return textColumns(of: body.columns, mode) }
    return body.columns - need.columns - 4 >= PaneStack.columnsMin ? need.columns + 4 : nil
  }

  private static func textColumns(of columns: Int, _ mode: Mode) -> Int {
    switch mode {
    case .sessions(let count): count > 2 ? columns * 2 / 3 : columns * 11 / 20
    case .lesson: min(84, columns / 2)
    case .playback: columns * 3 / 10
    case .panes, .split, .text, .data: columns * 2 / 5
    }
  }

  private static func textRows(of rows: Int, _ mode: Mode) -> Int {
    switch mode {
    case .sessions: rows / 2 + 1
    case .lesson: rows * 3 / 5 + 1
    case .playback: 5
    case .panes, .split, .text, .data: max(rows > 18 ? 8 : 6, rows / 3)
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
