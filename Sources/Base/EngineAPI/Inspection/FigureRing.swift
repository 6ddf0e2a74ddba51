/// A token ring drawn as a circle. Positions are fractions of a turn, clockwise from the top.
public struct FigureRing: Equatable, Sendable {
  /// A symbol on the circle with a label outside it: a node, or a key's token.
  public struct Point: Equatable, Sendable {
    public var position: Double
    /// A symbol that is one column wide, such as `●`, `○` or `◆`.
    public var symbol: Character
    public var label: String
    public var role: Figure.Role

    public init(at position: Double, _ symbol: Character, label: String, role: Figure.Role) {
      self.position = position
      self.symbol = symbol
      self.label = label
      self.role = role
    }
  }

  /// Sections of the circle, each colored by its role. Their labels are not drawn.
  public var arcs: [Arc]
  /// If two labels would overlap, the earlier one is kept.
  public var points: [Point]
  /// Up to three short lines in the middle.
  public var center: [FigureText]

  public init(arcs: [Arc], points: [Point], center: [FigureText] = []) {
    self.arcs = arcs
    self.points = points
    self.center = center
  }
}
