import EngineAPI

/// Something that gets a box on the screen: a pane, the transcript or the result grid.
public protocol Occupant {
  /// Its forms in a box of this width, the smallest first; empty if the box is too narrow. They
  /// never depend on an earlier layout. Of several points, it gets the largest that fits.
  func forms(columns: Int) -> [Form]
}

/// A height at which an ``Occupant`` is whole.
public struct Form: Equatable, Sendable {
  /// More rows than any window has.
  public static let unlimited = 10_000

  public var worth: Figure.Worth
  /// With the border.
  public var rows: Int
  /// Further rows that it could fill.
  public var spareRowCount: Int

  public init(_ worth: Figure.Worth, rows: Int, spareRowCount: Int = 0) {
    self.worth = worth
    self.rows = rows
    self.spareRowCount = max(0, spareRowCount)
  }

  /// The forms of a list, which can end at any row.
  /// - Parameter whole: the height at which it hides nothing.
  public static func ofList(point: Int, context: Int, whole: Int) -> [Form] {
    zip(Figure.Worth.allCases, [point, max(point, context), max(point, context)]).map {
      Form($0, rows: min($1, whole), spareRowCount: whole - $1)
    }
  }
}

/// An occupant whose forms are given.
public struct FixedForms: Occupant {
  private let make: (Int) -> [Form]

  public init(_ make: @escaping (_ columns: Int) -> [Form]) { self.make = make }

  public func forms(columns: Int) -> [Form] { make(columns) }
}
