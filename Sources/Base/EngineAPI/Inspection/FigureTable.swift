/// A table in a figure. The first column identifies the row, so that a changed row can be
/// distinguished from a new one.
///
/// A table that is too wide first drops its optional columns, and then wraps its widest cells.
public struct FigureTable: Equatable, Sendable {
  /// A column header.
  public struct Heading: Equatable, Sendable {
    public var title: String
    public var alignsRight: Bool
    /// The column is left out if the table does not fit. The rightmost one goes first.
    public var isOptional: Bool
    /// A definition, shown when a row is explained: `the transaction that created this version`.
    public var meaning: String

    public init(
      _ title: String, alignsRight: Bool = false, isOptional: Bool = false, meaning: String = ""
    ) {
      self.title = title
      self.alignsRight = alignsRight
      self.isOptional = isOptional
      self.meaning = meaning
    }
  }

  /// A table row, with one cell per heading.
  public struct Row: Equatable, Sendable {
    /// The row's cells. Text without a role of its own inherits the row's role.
    public var texts: [FigureText]
    public var role: Figure.Role
    /// The argument that a key binding receives when this row is selected, quoted as its command
    /// requires: `n3`.
    public var item: String?
    /// A sentence or two shown when the user presses Enter on the row.
    public var explanation: String?
    /// The last statement's effect on the row, drawn in the margin.
    public var mark: ItemMark?
    /// The number of lines that a cell may wrap to; nil for the renderer's limit.
    public var lineCountMax: Int?
    public private(set) var isDivider = false

    public init(
      _ cells: [String], role: Figure.Role = .plain, item: String? = nil,
      explanation: String? = nil
    ) {
      self.init(styled: cells.map { FigureText($0) }, role: role, item: item)
      self.explanation = explanation
    }

    public init(
      styled texts: [FigureText], role: Figure.Role = .plain, item: String? = nil,
      explanation: String? = nil
    ) {
      self.texts = texts
      self.role = role
      self.item = item
      self.explanation = explanation
    }

    /// A dashed rule across the table, with a label in the middle: `┄┄ fsynced up to here ┄┄`.
    public static func divider(_ label: String, role: Figure.Role = .dim) -> Row {
      var row = Row([label], role: role)
      row.isDivider = true
      return row
    }

    /// The cells without their roles.
    public var cells: [String] { texts.map(\.plain) }
  }

  public var headings: [Heading]
  public var rows: [Row]
  /// The number of omitted rows. The renderer notes it under the table with `omittedWhat`, such as
  /// `older records`.
  public var omittedCount: Int
  public var omittedWhat: String

  public init(
    _ headings: [Heading], rows: [Row], omittedCount: Int = 0, omittedWhat: String = "rows"
  ) {
    self.headings = headings
    self.rows = rows
    self.omittedCount = omittedCount
    self.omittedWhat = omittedWhat
  }
}
