import EngineAPI

extension Renderer {
  /// A figure as measured lines, before colour.
  func figureLines(_ figure: Figure) -> [StyledLine] {
    FigureRenderer(width: presentation.figureWidth, usesASCII: presentation.usesASCII)
      .finishedLines(of: figure)
  }
}

/// Draws figures: one method a shape, each an extension in a file of its own.
///
/// Invariants:
/// 1. No line is wider than `width`. Text that does not fit is wrapped.
/// 2. Texts are made visible before they are measured, so a line is as wide as it looks.
/// 3. A role never carries meaning alone: without colour, the same words and glyphs stand there.
struct FigureRenderer {
  /// A figure narrower than this would say nothing.
  static let widthMin = 20

  let width: Int
  /// The rows of the pane that the figure is for. Only a circle adapts to it.
  let height: Int?
  let glyphs: FigureGlyphs

  init(width: Int, height: Int? = nil, usesASCII: Bool) {
    self.width = max(Self.widthMin, width)
    self.height = height
    glyphs = FigureGlyphs(usesASCII: usesASCII)
  }

  /// The lines of a whole figure, in the characters that the locale has.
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
    case .stack(let figures): lines = figures.flatMap { self.lines(of: $0) }
    case .text(let text): lines = wrapped(text)
    case .notes(let notes): lines = self.lines(of: notes)
    case .beside(let figures): lines = self.lines(beside: figures)
    case .columns(let figures): lines = self.lines(inColumns: figures)
    case .circle(let ring): lines = self.lines(of: ring)
    }
    return lines.map { fitting($0) }
  }

  func fitting(_ line: StyledLine) -> StyledLine {
    line.fitting(width, ellipsis: glyphs.ellipsis)
  }

  /// A renderer for a part with less room.
  func narrowed(by columns: Int) -> FigureRenderer {
    FigureRenderer(width: width - columns, height: height, usesASCII: glyphs.usesASCII)
  }

  /// A text's words over as many lines as they need. Lines that are given stay lines.
  func wrapped(
    _ text: String, _ role: Figure.Role = .plain, hanging indentation: Int = 0
  ) -> [StyledLine] {
    VisibleText.lines(ArraySlice(text.utf8)).flatMap {
      StyledLine($0, role).wrapped(to: width, hanging: indentation + $0.prefix { $0 == " " }.count)
    }
  }
}
