import EngineAPI

/// A figure or a window of items in a box, with its scroll position, selected row and marks.
///
///     ╭ wal ─ kv:db0 ───────── 2 records ╮
///     │ LSN   record                     │   headings stay while rows scroll
///     │ 0/00  SET first 1              ✓ │
///     │+0/23  SET second 2             · │   the last statement's `ItemMark`
///     │ so: a crash would lose 1 record  │   stays too
///     ╰─────────────────────── ↓ 3 more ─╯
public final class Pane: Occupant {
  public private(set) var panel: Figure.Panel
  public private(set) var window: ItemWindow?
  private var previous: Figure.Panel?
  private var sized: SizedFigure?
  /// By the width of the box.
  private var formsByWidth: [Int: PaneForms] = [:]
  /// The form for the last box.
  private(set) var drawing: PaneDrawing?
  private var drawnFor: (size: [Int], isZoomed: Bool)?
  var top = 0
  /// The index of the selected line.
  var selection: Int?
  /// Which item of the selected line is selected, from the left.
  var selectedPart = 0
  /// The number of body lines last drawn, and the screen row of the first one.
  var shown = (count: 0, row: 0)
  /// Whether the marked rows are kept in view, until the user moves.
  var followsChange = false
  private var hasNewFigure = false
  public var usesASCII = false { didSet { if usesASCII != oldValue { invalidate() } } }
  private var pendingAnchor: ItemWindow.Anchor?
  private var pendingSelection: String?
  /// Rows that stay above the figure.
  public var sparklines: [Sparkline] = []
  /// Hides the table rows of a figure that do not contain this text. A window comes filtered.
  public var filter = "" {
    didSet {
      invalidate()
      top = 0
    }
  }

  /// - Parameter title: used if the figure has no title.
  public init(_ figure: Figure, title: String) { panel = Self.panel(of: figure, title: title) }

  /// Shows a new state.
  /// - Parameter startsStep: a new statement has run, so the state shown so far becomes the
  ///   baseline for change marks.
  public func update(_ figure: Figure, title: String, startsStep: Bool) {
    let new = Self.panel(of: figure, title: title)
    let hadItems = window != nil || sized != nil
    if startsStep { hasNewFigure = new != panel && !hadItems }
    guard new != panel || startsStep && previous != nil || hadItems else { return }
    if startsStep || hadItems { previous = new == panel || hadItems ? nil : panel }
    if previous?.subject != new.subject || new.body.fillsHeight { previous = nil }
    panel = new
    window = nil
    sized = nil
    followsChange = true
    invalidate()
  }

  /// Shows a figure that is computed once its box is known.
  public func show(_ figure: SizedFigure, title: String) {
    if sized == nil {
      panel = Self.panel(of: figure.figure(Area(rows: 8, columns: 76)), title: title)
    }
    sized = figure
    window = nil
    previous = nil
    invalidate()
  }

  /// Shows a window of items, scrolled to its anchor.
  /// - Parameters:
  ///   - key: the row to select; nil keeps the selection if its row is still there.
  ///   - startsStep: a new statement has run, so its marked rows are brought into view.
  public func show(_ new: ItemWindow, selecting key: String? = nil, startsStep: Bool = false) {
    if startsStep { followsChange = true }
    pendingAnchor = new.anchor
    guard new != window || key != nil else { return }
    pendingSelection = key ?? (new.panel.subject == panel.subject ? selectedKey : nil)
    panel = new.panel
    window = new
    previous = nil
    sized = nil
    selection = nil
    invalidate()
  }

  /// How much the last statement has done to what the pane shows.
  public enum Change: Comparable { case none, read, figure, rows }

  public var change: Change {
    guard let window else { return hasNewFigure ? .figure : .none }
    let marks = window.rows.compactMap(\.content.mark)
    return marks.isEmpty ? .none : marks.allSatisfy { $0 == .read } ? .read : .rows
  }

  /// The key of a window's selected row.
  public var selectedKey: String? { pendingSelection ?? selection.flatMap { drawing?.keys[$0] } }

  /// Clears the change marks.
  public func clearChangeMarks() {
    if previous.take() != nil { invalidate() }
  }

  private func invalidate() {
    formsByWidth = [:]
    drawnFor = nil
  }

  private static func panel(of figure: Figure, title: String) -> Figure.Panel {
    switch figure {
    case .panel(let panel): return panel
    case .stack(let parts):
      guard case .panel(var panel)? = parts.first else { break }
      let conclusion: [Figure] =
        panel.consequence.isEmpty ? [] : [.text("so: \(panel.consequence)")]
      panel.body = .stack([panel.body] + conclusion + parts.dropFirst())
      panel.consequence = ""
      panel.forms = []
      return panel
    default: break
    }
    return Figure.Panel(title: title, subject: "", body: figure, claim: nil)
  }

  // Layout.

  public func forms(columns: Int) -> [Form] {
    (sized?.forms ?? ownForms(columns: columns).forms).map { form in
      // The history belongs to the context.
      let extra = form.worth == .point ? 0 : sparklines.count
      return Form(form.worth, rows: form.rows + extra, spareRowCount: form.spareRowCount)
    }
  }

  /// The height of a box that leaves nothing out.
  public func wholeRowCount(columns: Int) -> Int {
    (sized?.forms.last?.rows ?? ownForms(columns: columns).wholeRowCount) + sparklines.count
  }

  private func renderer(columns: Int, rows: Int = 0) -> FigureRenderer {
    FigureRenderer(
      width: Area(rows: 0, columns: columns).inner.columns, height: rows, usesASCII: usesASCII)
  }

  private func ownForms(columns: Int) -> PaneForms {
    if let known = formsByWidth[columns] { return known }
    let renderer = renderer(columns: columns)
    let forms =
      window.map { PaneForms($0, renderer) }
      ?? PaneForms(panel, previous: previous, filter: filter, renderer)
    formsByWidth[columns] = forms
    return forms
  }

  /// Chooses the largest form that fits a box.
  /// - Parameter isZoomed: the pane then has its detail even if that has to scroll.
  public func layOut(in box: Area, isZoomed: Bool = false) {
    let size = [box.rows, box.columns, sparklines.count]
    if drawnFor?.size != size || drawnFor?.isZoomed != isZoomed {
      if pendingSelection == nil { pendingSelection = selectedKey }
      drawing = drawing(in: box, isZoomed: isZoomed)
      drawnFor = (size, isZoomed)
    }
    guard let drawing else { return }
    if let key = pendingSelection { selection = drawing.keys.first { $0.value == key }?.key }
    if let line = selection, !drawing.selectable.contains(line) {
      selection = drawing.selectable.last { $0 < line } ?? drawing.selectable.first
    }
    if let pendingAnchor { top = line(of: pendingAnchor, in: drawing) }
    pendingAnchor = nil
    pendingSelection = nil
  }

  private func drawing(in box: Area, isZoomed: Bool) -> PaneDrawing {
    let room = areas(in: box).figure
    if let sized { panel = Self.panel(of: sized.figure(room), title: panel.title) }
    guard sized == nil, case let own = ownForms(columns: box.columns), !own.drawings.isEmpty else {
      return PaneDrawing(
        panel, previous: nil, filter: filter, renderer(columns: box.columns, rows: room.rows))
    }
    let index = own.forms.lastIndex { $0.rows <= room.rows + 2 } ?? 0
    let detail = isZoomed ? own.forms.firstIndex { $0.worth == .detail } : nil
    return own.drawings[max(index, detail ?? 0)]
  }

  /// Divides the inside of a box. The sparklines are drawn only if the figure keeps its context.
  func areas(in box: Area) -> (sparklines: Area, figure: Area) {
    guard !sparklines.isEmpty,
      forms(columns: box.columns).fitting(box.rows)?.worth ?? .point > .point
    else { return (Area(rows: 0, columns: 0), box.inner) }
    return box.inner.split(rows: sparklines.count)
  }

  /// The scroll position for an anchor. The headings cover the top line.
  private func line(of anchor: ItemWindow.Anchor, in drawing: PaneDrawing) -> Int {
    guard case .row(let index) = anchor, index < drawing.selectable.count else {
      return anchor == .row(0) ? 0 : drawing.body.count
    }
    return index == 0 && window?.hasEarlier != true ? 0 : max(0, drawing.selectable[index] - 1)
  }

  /// Scrolls to the marked rows. If they do not all fit, a window stays at its anchor.
  func revealMarkedRows(of drawing: PaneDrawing) {
    defer { if window == nil { followsChange = false } }
    guard followsChange, selection == nil, let lines = drawing.markedLines,
      window == nil || lines.count < shown.count
    else { return }
    reveal(lines.upperBound - 1)
    reveal(lines.lowerBound)
  }
}
