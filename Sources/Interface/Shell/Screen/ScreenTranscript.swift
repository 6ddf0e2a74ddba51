import EngineAPI
import EngineHost
import Rendering
import Topologies
import Workbench

/// The statements and results beside the panes, and what the layout needs to know of the last one.
final class ScreenTranscript {
  /// A session that has its own column.
  struct SessionColumn {
    var name: String
    var label: String
    var prompt = ""
    var isCurrent = false
    var isWaiting = false
  }

  /// A larger table keeps only its text.
  private static let tableSizeBytesMax = 4 << 20

  let scrollback = Scrollback()
  /// The names of the sessions that have columns, and their family.
  var sessions: (familyIndex: Int, names: [String])?
  var columns: [SessionColumn] = [] { didSet { scrollback.sessions = columns.map(\.label) } }
  /// For each session's label, the session that last blocked it.
  var blockers: [String: String] = [:]
  /// The lines that have the same result as the grid.
  var resultLines: Range<Int>?
  /// Whether the current line has a password.
  var hidesTypedLine = false
  /// Whether it still ends with the greeting and the server's addresses.
  var showsGreeting = true
  /// Whether the typed command changes a cluster or its time, which the default panes show.
  var runsClusterCommand = false
  /// Whether the last entry is a statement that has succeeded, and not a command.
  var showsStatement = false
  /// Whether the last entry explains a row of the focused pane.
  var explainsRow = false
  var promptRowCount = 1
  var isTyping = false

  /// Starts the entry of a typed text.
  func begin(_ typed: String, shownAs lines: [String], in session: String) {
    scrollback.session = scrollback.sessions.first { typed.hasPrefix($0 + " ") } ?? session
    scrollback.beginEntry()
    showsGreeting = false
    showsStatement = false
    explainsRow = false
    resultLines = nil
    for line in lines { scrollback.append(line) }
  }

  /// Reads the state of the sessions that have columns.
  func readColumns(in workbench: Workbench) {
    guard let (familyIndex, names) = sessions else { return columns = [] }
    columns = names.map { name in
      let label = workbench.families[familyIndex].name + HostedSession.suffix(of: name)
      let session = (try? workbench.engines.activeHost(familyIndex))?.existingSession(named: name)
      let isWaiting = session?.isWaiting ?? false
      return SessionColumn(
        name: name, label: label,
        prompt:
          "\(label)\(session?.session.promptSupport?.promptMark ?? "")\(isWaiting ? "…" : "")>",
        isCurrent: label == workbench.current.label, isWaiting: isWaiting)
    }
  }

  /// Prints a result, and keeps it for other widths. The grid can replace its lines, except for
  /// notices and a format that the user has chosen.
  /// - Parameter isKept: false in a lesson, which indents and quotes its output.
  func write(
    _ outcome: Outcome, with printer: ResultPrinter, to output: any TextOutput, isKept: Bool
  ) throws(EngineError) {
    resultLines = nil
    printer.output.flush()
    let (start, hasNotices) = (scrollback.mark, !outcome.notices.isEmpty)
    try printer.render(outcome, to: output)
    printer.output.flush()
    guard [.aligned, .box].contains(printer.presentation.format), !hasNotices else { return }
    switch outcome {
    case .rows, .documents, .records, .response, .value(.array), .reply(.array), .reply(.set),
      .reply(.map):
      resultLines = start.lineCount..<max(start.lineCount, scrollback.mark.lineCount)
    default: break
    }
    guard isKept, let result = Self.kept(outcome, by: printer) else { return }
    scrollback.keep(result, after: start)
  }

  private static func kept(_ outcome: Outcome, by printer: ResultPrinter) -> KeptResult? {
    let presentation = printer.presentation
    switch outcome {
    case .plan(let figure): return kept(presentation) { _ in figure }
    case .view(_, let model as any WidthDependent):
      return kept(presentation, model.figure(columns:))
    case .view(_, let model): return kept(presentation) { [figure = model.figure()] _ in figure }
    case .rows(let source):
      guard source.columns.first?.kind != .line, let (replay, sizeBytes) = printer.last.newestRows,
        sizeBytes <= tableSizeBytesMax
      else { return nil }
      return KeptResult(figureColumns: source.isQueryPlan ? 60 : nil, sizeBytes: sizeBytes) {
        columns in
        var fitted = presentation
        let buffer = TextBuffer()
        fitted.width = columns
        fitted.tableWidthMax = presentation.tableWidthMax.map { _ in columns }
        // Rows that were read completely once cannot fail.
        try? Renderer(fitted).render(.rows(replay()), to: buffer)
        return buffer.text.split(separator: "\n", omittingEmptySubsequences: false).dropLast().map(
          String.init)
      }
    default: return nil
    }
  }

  static func kept(_ presentation: Presentation, _ figure: @escaping (Int) -> Figure) -> KeptResult
  {
    KeptResult(figureColumns: figure(presentation.width).needsWidth ? 76 : 0) { columns in
      var fitted = presentation
      fitted.width = columns
      return Renderer(fitted).lines(of: figure(columns))
    }
  }
}

/// A view whose figure is computed for a width.
protocol WidthDependent: ViewModel {
  func figure(columns: Int) -> Figure
}

extension LoadViewModel: WidthDependent {
  func figure(columns: Int) -> Figure { fitting(columns: columns - 2, rows: nil).figure() }
}

extension HelpPage: WidthDependent {
  func figure(columns: Int) -> Figure { fitting(columns: columns).figure() }
}

extension ComparisonViewModel: WidthDependent {
  func figure(columns: Int) -> Figure {
    var fitted = self
    fitted.width = columns
    return fitted.figure()
  }
}
