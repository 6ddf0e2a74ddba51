import EngineAPI

extension Figure {
  /// A table of measurements. The first column names the run, and the others align right.
  package static func results(_ titles: [String], _ rows: [[FigureText]]) -> Figure {
    let headings = titles.enumerated().map { FigureTable.Heading($1, alignsRight: $0 > 0) }
    return .table(FigureTable(headings, rows: rows.map { FigureTable.Row(styled: $0) }))
  }
}

extension FigureText {
  /// Formats a count of failures, marked as good if it is zero.
  package static func problems(_ count: Int) -> FigureText {
    FigureText("\(count)", count == 0 ? .good : .bad)
  }
}

/// The steps of a run that has no simulated network, for a playback that adds one row per frame.
package struct StepLog: Sendable {
  private static let visibleRowCount = 10

  private let title: String
  private let headings: [String]
  private var steps: [(caption: String, cells: [FigureText], isFault: Bool)] = []

  package init(_ title: String, headings: [String]) {
    (self.title, self.headings) = (title, headings)
  }

  /// Adds a step with one cell for each heading.
  package mutating func add(_ caption: String, _ cells: [FigureText], isFault: Bool = false) {
    steps.append((caption, cells, isFault))
  }

  /// One frame per step, which also shows the steps just before it.
  package var frames: [Playback.Frame] {
    steps.indices.map { index in
      let rows = steps[...index].suffix(Self.visibleRowCount).map {
        FigureTable.Row(styled: $0.cells)
      }
      let parts: [Figure] = [
        .notes([FigureNote("", FigureText(title, .accent))]),
        .table(FigureTable(headings.map { .init($0) }, rows: rows)),
      ]
      return Playback.Frame(steps[index].caption, .stack(parts), isFault: steps[index].isFault)
    }
  }
}
