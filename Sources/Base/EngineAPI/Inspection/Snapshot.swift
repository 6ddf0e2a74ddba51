/// The state of one structure at one instant, as plain values.
///
///     engine state ──snapshot──► Snapshot ──figure──► Figure ──render──► text
///                                    └──JSON(reflecting:)──────────────► JSON
public protocol Snapshot: Equatable, Sendable {
  /// The snapshot as a drawing in shapes.
  func figure() -> Figure
  /// What follows from it; nil if it only lists.
  var claim: Claim? { get }
  /// The steps of the process that it shows; nil if it shows only a state.
  var playback: Playback? { get }
}

extension Snapshot {
  public var claim: Claim? { nil }
  public var playback: Playback? { nil }
}

/// Something `\view` can show.
public struct Topic: Equatable, Sendable {
  /// With the family in front: `kv.keyspace`.
  public var name: String
  /// One line.
  public var summary: String
  /// What may follow the name, as in help: `KEY`. Empty if nothing may.
  public var syntax: String
  /// The view's position among its family's default panes, from 1; nil if it is not one of them.
  /// A default pane must work without arguments, and its cost must not grow with the data.
  public var pane: Int?
  /// The same for the panes beside session columns.
  public var sessionPane: Int?

  public init(
    _ name: String, _ summary: String, syntax: String = "", pane: Int? = nil,
    sessionPane: Int? = nil
  ) {
    self.name = name
    self.summary = summary
    self.syntax = syntax
    self.pane = pane
    self.sessionPane = sessionPane
  }
}
