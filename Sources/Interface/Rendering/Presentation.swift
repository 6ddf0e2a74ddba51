/// How results are written, by the name that `\format` and `--format` take.
public enum OutputFormat: String, CaseIterable, Sendable {
  case aligned, box, vertical, json, jsonl, csv, tsv, markdown, html, insert, graph
}

/// What a renderer must know of the place where its text is read.
public struct Presentation: Sendable {
  public var format: OutputFormat
  /// A person reads: results may be cut (and say so), coloured and framed.
  public var isTerminal: Bool
  /// Of the terminal, in columns.
  public var width: Int
  /// Of the terminal, in rows.
  public var height: Int
  public var palette: ResultPalette
  /// The locale can't show more than ASCII.
  public var usesASCII: Bool
  /// The table that `insert` names.
  public var insertTable: String
  /// On a terminal: how many lines a table or a list may take, with its frame; nil for all.
  public var linesShownMax: Int?
  /// A person types at a prompt, and `\last` shows again what was cut.
  public var hasPrompt = false
  /// `\o` sends results to a file, which gets the exact bytes of the data.
  public var isRedirected = false
  private var chosenNullText: String?
  /// ``width`` is that of a real window.
  private var fitsWindow = false

  /// What stands for NULL. Unless it has been set, it follows the format: `\N` in tsv, nothing in
  /// csv (where an empty text is `""`), `NULL` elsewhere. Formats with a NULL of their own don't
  /// ask.
  public var nullText: String {
    get {
      if let chosenNullText { return chosenNullText }
      switch format {
      case .tsv: return "\\N"
      case .csv: return ""
      default: return "NULL"
      }
    }
    set { chosenNullText = newValue }
  }

  /// - Parameter nullText: nil to follow the format.
  public init(
    format: OutputFormat = .tsv, isTerminal: Bool = false, width: Int = 80, height: Int = 24,
    palette: ResultPalette = .none, usesASCII: Bool = false, nullText: String? = nil,
    insertTable: String = "result", linesShownMax: Int? = nil
  ) {
    self.format = format
    self.isTerminal = isTerminal
    self.width = width
    self.height = height
    self.palette = palette
    self.usesASCII = usesASCII
    self.insertTable = insertTable
    self.linesShownMax = linesShownMax
    chosenNullText = nullText
  }

  /// Fits answers into a window: the statement and the next prompt stay in sight.
  public mutating func fit(width: Int, height: Int) {
    self.width = width
    self.height = height
    linesShownMax = max(Self.linesShownMin, height - 2)
    fitsWindow = true
  }

  /// Figures use the whole window. In pipes and lessons they have a fixed width, which leaves room
  /// to quote and mark them in 80 columns.
  public var figureWidth: Int { fitsWindow ? width : min(width, 78) }

  /// However low the window is, so many lines are shown.
  private static let linesShownMin = 10

  /// What marks the place where text was cut off.
  var ellipsis: String { usesASCII ? "~" : "…" }

  /// The palette that applies: colour is for terminals.
  var activePalette: ResultPalette { isTerminal ? palette : .none }
}
