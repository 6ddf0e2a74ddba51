import EngineAPI

extension Renderer {
  /// Lays out a figure as lines, before colors are applied.
  func figureLines(_ figure: Figure) -> [StyledLine] {
    FigureRenderer(width: presentation.figureWidth, usesASCII: presentation.usesASCII)
      .finishedLines(of: figure)
  }
}

/// Draws figures. Each shape has one method, in its own extension file.
///
/// Invariants:
/// 1. No line is wider than `width`. Text that does not fit is wrapped.
/// 2. Control characters are escaped before text is measured, so measured widths match the screen.
/// 3. Color never carries meaning alone: the same words and glyphs appear without it.
struct FigureRenderer {
  /// The minimum width at which a figure is readable.
  static let widthMin = 20

  let width: Int
  /// The height of the target pane in rows, which a cluster fills; nil outside a pane.
  let height: Int?
  let glyphs: FigureGlyphs
  /// Drawings have a smaller form for each lesser worth.
  let worth: Figure.Worth

  init(width: Int, height: Int? = nil, usesASCII: Bool, worth: Figure.Worth = .detail) {
    self.worth = worth
    self.width = max(Self.widthMin, width)
    self.height = height
    glyphs = FigureGlyphs(usesASCII: usesASCII)
  }

  /// The lines of a complete figure, using only characters that the locale supports.
  func finishedLines(of figure: Figure) -> [StyledLine] {
    let lines = lines(of: figure)
    guard glyphs.usesASCII else { return lines }
    return lines.map { $0.rewritten { $1.append(Symbols.ascii($0.text), $0.role) } }
  }

  func lines(of figure: Figure) -> [StyledLine] {
    let lines: [StyledLine]
    switch figure {
    case .panel(let panel): lines = self.lines(of: panel)
    case .table(let table): lines = self.lines(of: table)
    case .tree(let tree): lines = self.lines(of: tree)
    case .layers(let tree): lines = self.lines(of: tree)
    case .lanes(let lanes): lines = self.lines(of: lanes)
    case .page(let page): lines = self.lines(of: page)
    case .bars(let bars): lines = self.lines(of: bars)
    case .stack(let figures): lines = self.lines(stacking: figures)
    case .text(let text): lines = wrapped(text)
    case .notes(let notes): lines = self.lines(of: notes)
    case .beside(let figures): lines = self.lines(beside: figures)
    case .columns(let figures): lines = self.lines(inColumns: figures)
    case .circle(let ring): lines = self.lines(of: ring)
    case .cluster(let cluster): lines = self.lines(of: cluster)
    case .grid(let grid): lines = self.lines(of: grid)
    }
    return (smallerForm(of: figure, rowCount: lines.count) ?? lines).map(fitting)
  }

  func fitting(_ line: StyledLine) -> StyledLine {
    line.fitting(width, ellipsis: glyphs.ellipsis)
  }

  /// A renderer for a nested figure, narrower by `columns`.
  func narrowed(by columns: Int) -> FigureRenderer {
    FigureRenderer(
      width: width - columns, height: height, usesASCII: glyphs.usesASCII, worth: worth)
  }

  /// A renderer for a figure that shares its pane with `rows` other lines.
  func shortened(by rows: Int) -> FigureRenderer {
    FigureRenderer(
      width: width, height: height.map { $0 - rows }, usesASCII: glyphs.usesASCII,
      worth: worth)
  }

  /// Word-wraps text to the figure's width, preserving existing line breaks.
  func wrapped(
    _ text: String, _ role: Figure.Role = .plain, hanging indentation: Int = 0
  ) -> [StyledLine] {
    VisibleText.lines(ArraySlice(text.utf8)).flatMap {
      StyledLine($0, role).wrapped(to: width, hanging: indentation + $0.prefix { $0 == " " }.count)
    }
  }
}

extension Renderer {
  /// The lines of a window for `\watch`, each after its row's mark or a space.
  public func markedLines(of window: ItemWindow) -> [String] {
    figureLines(window.figure).map { line in
      let mark = line.row?.mark?.symbol(usesASCII: presentation.usesASCII) ?? " "
      return String(mark) + line.text(palette: palette)
    }
  }
}

extension ItemMark {
  func symbol(usesASCII: Bool) -> Character { self == .read && usesASCII ? ">" : rawValue }

  var role: Figure.Role {
    switch self {
    case .read: .accent
    case .added: .good
    case .changed: .warning
    case .removed: .bad
    }
  }
}
