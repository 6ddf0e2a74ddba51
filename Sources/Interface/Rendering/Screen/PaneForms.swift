import EngineAPI

/// The forms of a pane at one width. A view can list its own, and `Figure` has a default for each
/// of its cases.
///
/// | Content | Point | Context | Detail |
/// | --- | --- | --- | --- |
/// | List or table | Marked rows, the conclusion | Summary, neighbors | All rows |
/// | Drawing | A few lines | A small drawing | The whole drawing |
/// | Cluster | Boxes, or a line for each node | A message | Legend and events |
struct PaneForms {
  private static let borderRows = 2
  /// The lines of a list under its headings: at least, at most for the marks, and with neighbors.
  static let listLines = (point: 2, marked: 10, context: 5)
  /// The legend and some events, and the height at which a cluster's picture is complete.
  private static let clusterRows = (detail: 4, full: 30)

  private(set) var forms: [Form] = []
  /// One for each form; empty for a figure that is drawn for the height of its box.
  private(set) var drawings: [PaneDrawing] = []

  init(_ window: ItemWindow, _ renderer: FigureRenderer) {
    let drawing = PaneDrawing(window, renderer)
    let whole = window.hasEarlier || window.hasLater ? Form.unlimited : drawing.lineCount
    let (point, context) = Self.lineCounts(ofList: drawing)
    let fixed = Self.borderRows + drawing.conclusion.count
    forms = Form.ofList(
      point: fixed + point, context: fixed + drawing.header.count + context,
      whole: Self.borderRows + whole)
    drawings = forms.map { _ in drawing }
  }

  init(_ panel: Figure.Panel, previous: Figure.Panel?, filter: String, _ renderer: FigureRenderer) {
    if let cluster = panel.body.cluster {
      addForms(of: cluster, in: panel, renderer)
    } else if panel.forms.isEmpty {
      addDefaultForms(of: panel, previous: previous, filter: filter, renderer)
    } else {
      addOwnForms(of: panel, previous: previous, filter: filter, renderer)
    }
    // A form that saves no row gives way to the larger one.
    for index in drawings.indices.dropLast().reversed()
    where forms[index].rows >= forms[index + 1].rows {
      let larger = forms[index + 1]
      forms[index] = Form(
        forms[index].worth, rows: larger.rows, spareRowCount: larger.spareRowCount)
      drawings[index] = drawings[index + 1]
    }
  }

  /// The height at which nothing is left out.
  var wholeRowCount: Int {
    drawings.last.map { $0.lineCount + Self.borderRows } ?? forms.last?.rows ?? Self.borderRows
  }

  /// The lines of a list's point and context, with its headings.
  private static func lineCounts(ofList drawing: PaneDrawing) -> (point: Int, context: Int) {
    let marked = min(listLines.marked, drawing.markedLines?.count ?? 0)
    // A short table, such as that of the nodes, would mislead without its last row.
    let headings = drawing.body.lazy.compactMap(\.row).first?.headings
    let rows = drawing.selectable.filter { drawing.body[$0].row?.headings == headings }
    let isShort = rows.count <= (drawing.keys.isEmpty ? listLines.context : listLines.point + 1)
    let point = max(listLines.point, marked, isShort ? rows.last ?? 0 : 0)
    return (1 + point, 1 + max(listLines.context, marked + 2, point))
  }

  private mutating func addDefaultForms(
    of panel: Figure.Panel, previous: Figure.Panel?, filter: String, _ renderer: FigureRenderer
  ) {
    let whole = PaneDrawing(panel, previous: previous?.body, filter: filter, renderer)
    for worth in Figure.Worth.allCases {
      let drawing =
        worth == .detail || !panel.body.hasDrawing
        ? whole : PaneDrawing(panel, previous: previous?.body, filter: filter, renderer.at(worth))
      // A drawing is never cut, so only its tables can scroll.
      let scrollable = panel.body.hasDrawing ? drawing.selectable.count : drawing.body.count
      let (point, context) = Self.lineCounts(ofList: drawing)
      let hidden = max(0, scrollable - (worth == .point ? point : context + 2))
      forms.append(
        Form(worth, rows: Self.borderRows + drawing.lineCount - hidden, spareRowCount: hidden))
      drawings.append(drawing)
    }
  }

  private mutating func addOwnForms(
    of panel: Figure.Panel, previous: Figure.Panel?, filter: String, _ renderer: FigureRenderer
  ) {
    // The first form is for any width.
    for (index, form) in panel.forms.enumerated()
    where index == 0 || form.columnsMin <= renderer.width {
      var own = panel
      own.body = form.body
      let old = previous?.forms.count == panel.forms.count ? previous?.forms[index].body : nil
      let drawing = PaneDrawing(
        own, previous: form.body.rowCount > 0 ? old : nil, filter: filter, renderer.at(form.worth))
      let reserved = PaneDrawing.reservedLineCount(for: drawing.conclusion, of: panel)
      forms.append(Form(form.worth, rows: Self.borderRows + drawing.body.count + reserved))
      drawings.append(drawing)
    }
  }

  private mutating func addForms(
    of cluster: FigureCluster, in panel: Figure.Panel, _ renderer: FigureRenderer
  ) {
    let reserved = PaneDrawing.reservedLineCount(for: renderer.conclusion(of: panel), of: panel)
    let list = renderer.shortened(by: Form.unlimited).body(of: panel).count
    let point = Self.borderRows + reserved + list
    let context = point + renderer.boxRowCount(of: cluster)
    // The message gives way to a second and a third note.
    let boxes = max(point, context - max(0, min(2, list - cluster.nodes.count - 1)))
    let heights = [point, boxes, context, context + Self.clusterRows.detail]
    forms = zip([.point, .point, .context, .detail], heights).map {
      Form($0, rows: $1, spareRowCount: Self.clusterRows.full - $1)
    }
  }
}

extension FigureRenderer {
  fileprivate func at(_ worth: Figure.Worth) -> FigureRenderer {
    FigureRenderer(width: width, height: height, usesASCII: glyphs.usesASCII, worth: worth)
  }
}

/// A figure that is computed for its box, such as a chart.
public struct SizedFigure {
  /// They are the same in every frame, so that new data moves no border.
  let forms: [Form]
  let figure: (Area) -> Figure

  /// - Parameter figure: receives the inside of the box.
  public init(forms: [Form], figure: @escaping (Area) -> Figure) {
    self.forms = forms
    self.figure = figure
  }
}
