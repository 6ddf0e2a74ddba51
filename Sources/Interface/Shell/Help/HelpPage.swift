import EngineAPI
import Rendering

/// A help page, as colored lines. Its JSON has only their text.
public struct HelpPage: ViewModel, CustomReflectable {
  /// The extra indent of the rest of a line that does not fit, such as a long example.
  private static let hangingColumns: Int = 4

  private(set) var lines: [FigureText] = []
  private var width: Int = HelpLayout.standardWidth
  /// Nil if the lines were given.
  private var blocks: [HelpBlock]?

  init(lines: [String]) { self.lines = lines.map { FigureText($0) } }

  /// Lays out a page for a window or a pane, or in the standard width if there is neither.
  public init(_ blocks: [HelpBlock], for presentation: Presentation?) {
    self.blocks = blocks
    self = fitting(columns: presentation?.figureWidth ?? HelpLayout.standardWidth)
  }

  func fitting(columns: Int) -> HelpPage {
    guard let blocks else { return self }
    var page = self
    page.width = columns
    page.lines = blocks.flatMap(HelpLayout(width: min(columns, HelpLayout.widthMax)).lines)
    return page
  }

  public static func == (a: HelpPage, b: HelpPage) -> Bool { a.lines == b.lines }

  public var customMirror: Mirror {
    Mirror(self, children: ["lines": lines.map(\.plain)], displayStyle: .struct)
  }

  public func figure() -> Figure {
    .stack(
      lines.map { line -> Figure in
        if line.pieces.allSatisfy({ $0.role == .plain }) { return .text(line.plain) }
        let indent: Int = line.plain.prefix { $0 == " " }.count + Self.hangingColumns
        return .notes(line.wrapped(to: width, hanging: indent).map { FigureNote("", $0) })
      })
  }
}

extension CommandContext {
  /// Text that is shown in full, unlike a table, which is cut to fit the window.
  func page(_ blocks: [HelpBlock]) -> Outcome {
    .view(name: "help", HelpPage(blocks, for: console?.printer.presentation))
  }

  /// Whether a list of choices is shown as a page. Scripts and data formats get rows.
  var showsListsAsPages: Bool {
    guard let presentation = console?.printer.presentation else { return false }
    return presentation.isTerminal && presentation.linesShownMax != nil
      && [.aligned, .box].contains(presentation.format)
  }
}
