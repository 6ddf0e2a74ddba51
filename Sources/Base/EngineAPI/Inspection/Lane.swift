/// One horizontal lane of a timeline or key range, with marks at positions `0 ... 1`.
public struct Lane: Equatable, Sendable {
  /// How a mark is drawn.
  public enum Shape: Sendable {
    /// A point `●label`, or an interval `┣label━━━┫`.
    case interval
    /// A message that arrived: `├───▶label`.
    case arrow
    /// A message that was lost, or a failure at one point: `├───╳label`.
    case lost
    /// A range with a label for each end: `[label════endLabel]`.
    case range
    /// Filled cells: `█████`.
    case solid
    /// Shaded cells: `▒▒▒▒▒`.
    case shaded
    /// A position: `▲label`.
    case pointer
    /// Only the label, as on an axis.
    case label
  }

  /// The fill for the parts of a lane that have no mark.
  public enum Background: Sendable {
    /// A dotted line: `├·····┤`.
    case dots
    /// A solid line: `├─────┤`.
    case line
    case blank
  }

  /// A point or an interval of a lane.
  public struct Mark: Equatable, Sendable {
    /// The mark's position, from 0 at the lane's left end to 1 at its right end.
    public var start: Double
    /// The end position of an interval; equal to `start` for a point.
    public var end: Double
    public var label: String
    public var role: Figure.Role
    public var shape: Shape
    /// The label at the right end of a range.
    public var endLabel: String

    public init(
      from start: Double, to end: Double, label: String, role: Figure.Role = .plain,
      shape: Shape = .interval, endLabel: String = ""
    ) {
      self.start = start
      self.end = end
      self.label = label
      self.role = role
      self.shape = shape
      self.endLabel = endLabel
    }
  }

  public var name: String
  public var marks: [Mark]
  public var background: Background
  /// A short text to the right of the lane.
  public var note: FigureText

  public init(
    _ name: String, marks: [Mark], background: Background = .dots, note: FigureText = ""
  ) {
    self.name = name
    self.marks = marks
    self.background = background
    self.note = note
  }
}
