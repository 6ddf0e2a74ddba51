/// Rows and columns. The first column names the row, so that a change can be told from a new row.
///
/// A table that is too wide first drops its optional columns, and then wraps its widest cells.
public struct FigureTable: Equatable, Sendable {
  /// The head of a column.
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

  /// One line, with a cell for each heading.
  public struct Row: Equatable, Sendable {
    /// The parts that have no role of their own get the row's.
    public var texts: [FigureText]
    public var role: Figure.Role
    /// What a key acts on when the row is selected, quoted as its command needs it: `n3`.
    public var item: String?
    /// What Enter shows for the row, in a sentence or two.
    public var explanation: String?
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
  /// How many rows were left out, and which: `older records`. A renderer says so under the table.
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
