/// A token ring drawn as a circle. Positions are fractions of a turn, clockwise from the top.
public struct FigureRing: Equatable, Sendable {
  /// A symbol on the circle with a label outside it: a node, or a key's token.
  public struct Point: Equatable, Sendable {
    public var position: Double
    /// A symbol that is one column wide, such as `●`, `○` or `◆`.
    public var symbol: Character
    public var label: String
    public var role: Figure.Role
    /// Whether it is left out, instead of moved, if its cell has another symbol.
    public var isOptional = false

    public init(at position: Double, _ symbol: Character, label: String, role: Figure.Role) {
      self.position = position
      self.symbol = symbol
      self.label = label
      self.role = role
    }
  }

  /// Sections of the circle, each colored by its role. Their labels are not drawn.
  public var arcs: [Arc]
  /// If two symbols or labels would overlap, the earlier one keeps its position.
  public var points: [Point]
  /// Up to three short lines in the middle.
  public var center: [FigureText]
  /// The clockwise walk from a key to its last replica, which is drawn as a thick arc.
  public var walk: Arc?
  /// The height of the circle, without the labels above and below it.
  public var rowCount = 9

  public init(arcs: [Arc], points: [Point], center: [FigureText] = []) {
    self.arcs = arcs
    self.points = points
    self.center = center
  }
}
