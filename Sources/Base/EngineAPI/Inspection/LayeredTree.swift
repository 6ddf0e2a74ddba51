/// A tree drawn level by level, with each parent centered over its children. Used for index pages
/// and other fixed-depth trees.
///
///      root              p1[30│70]
///                  ┌─────────┼─────────┐
///      leaf      1 … 20   30 … 60   70 … 99
///                  p2       p3        p4
///                            ▲
public struct LayeredTree: Equatable, Sendable {
  /// A node of the tree, drawn as one box.
  public struct Node: Equatable, Sendable {
    public var label: String
    /// Text shown under a leaf's label, such as `p5 3/4`.
    public var caption: String
    /// Whether this node is a placeholder for omitted siblings.
    public var isOmission: Bool
    /// Whether the node is highlighted, because it is on a search path or has changed.
    public var isMarked: Bool
    public var children: [Node]

    public init(
      _ label: String, caption: String = "", isOmission: Bool = false, isMarked: Bool = false,
      children: [Node] = []
    ) {
      self.label = label
      self.caption = caption
      self.isOmission = isOmission
      self.isMarked = isMarked
      self.children = children
    }
  }

  /// The name of each level, starting at the root.
  public var levels: [String]
  public var root: Node

  public init(levels: [String], root: Node) {
    self.levels = levels
    self.root = root
  }
}
