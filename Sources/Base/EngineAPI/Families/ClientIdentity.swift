/// The owner of a session, and the cluster node that it is connected to.
public struct ClientIdentity: Equatable, Sendable {
  /// The kinds of owner.
  public enum Kind: Equatable, Sendable {
    /// A prompt, a script or a lesson.
    case user
    /// A program that is connected through a port, with its number in `\clients`.
    case driver(Int)
    /// The workbench, which sends cluster commands such as `\stop`.
    case control
  }

  /// The session for cluster commands. A line's prefix cannot contain its name.
  public static let control = ClientIdentity("(cluster)", kind: .control)

  /// The name of the session, which is unique in its engine: `main`, `@n2` or `B@n2`.
  public private(set) var name: String
  /// The name without the node: `main` for `@n2`, and `B` for `B@n2`.
  public let owner: String
  public let kind: Kind
  /// The zero-based node; nil if the client finds the right node itself.
  public let node: Int?

  public init(_ owner: String, kind: Kind = .user, node: Int? = nil) {
    (self.owner, self.kind, self.node) = (owner, kind, node)
    name = owner + (node.map { "@n\($0 + 1)" } ?? "")
  }

  /// Reads a session as a line's prefix spells it. The result is never a driver. If the text after
  /// `@` is not a node's name, ``node`` is -1, which every cluster refuses.
  public init(parsing name: String) {
    guard let mark = name.firstIndex(of: "@") else {
      self.init(name, kind: name == Self.control.name ? .control : .user)
      return
    }
    let suffix = name[mark...]
    let number = suffix.hasPrefix("@n") ? UInt16(suffix.dropFirst(2)) : nil
    self.init(mark == name.startIndex ? "main" : String(name[..<mark]), node: Int(number ?? 0) - 1)
    self.name = name
  }

  public var driverNumber: Int? { if case .driver(let number) = kind { number } else { nil } }
  public var isDriver: Bool { driverNumber != nil }
}
