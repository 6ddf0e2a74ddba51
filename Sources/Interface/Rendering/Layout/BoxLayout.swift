import EngineAPI

/// Divides an area among occupants by their forms and their ranks.
///
///     occupants ─ forms(columns:) ─► each Arrangement ─► boxes ─► the best Score
///
/// Invariants:
/// 1. An occupant is hidden, or its box holds its point. Only a required one can be cut.
/// 2. No occupant has context while one of a higher rank lacks room for its point.
/// 3. The previous boxes stay, unless new ones show more, or many rows would change hands.
public enum BoxLayout {
  /// What is to be laid out.
  public struct Request {
    let area: Area
    let occupants: [any Occupant]
    let ranking: [Int]
    let required: Set<Int>

    /// - Parameters:
    ///   - ranking: indexes of occupants, the most important first.
    ///   - required: those that are shown even if their point does not fit.
    public init(_ occupants: [any Occupant], in area: Area, ranking: [Int], required: Set<Int>) {
      assert(ranking.sorted() == Array(occupants.indices), "each occupant has one rank")
      self.area = area
      self.occupants = occupants
      self.ranking = ranking
      self.required = required
    }
  }

  /// A border moves for no fewer rows than one more than this, unless a form needs them.
  private static let wastedRowsMax = 5

  /// - Parameters:
  ///   - arrangements: the candidates. Of equally good ones, the first is chosen.
  ///   - previous: the last boxes of the same occupants in the same area.
  ///   - isHeld: keeps those boxes whatever the occupants' forms, as while time plays.
  /// - Returns: a box for each occupant; nil for a hidden one.
  public static func boxes(
    for request: Request, among arrangements: [Arrangement], previous: [Area?]?, isHeld: Bool
  ) -> [Area?] {
    if isHeld, let previous, request.required.allSatisfy({ previous[$0] != nil }) {
      return previous
    }
    var best: (boxes: [Area?], score: [Int])?
    for boxes in arrangements.compactMap({ $0.boxes(for: request) }) {
      let score = score(of: boxes, request)
      if best?.score.lexicographicallyPrecedes(score) != false { best = (boxes, score) }
    }
    guard let best else { return request.occupants.map { _ in nil } }
    guard let previous, !score(of: previous, request).lexicographicallyPrecedes(best.score),
      !wastesRows(previous, comparedWith: best.boxes, request)
    else { return best.boxes }
    return previous
  }

  /// Higher is better: the rows that required occupants lack, and then for each worth, whether
  /// each occupant has it, in the order of their ranks.
  private static func score(of boxes: [Area?], _ request: Request) -> [Int] {
    var (missingCount, points, worths) = (0, [Int](), [Figure.Worth?]())
    for index in request.ranking {
      let forms = boxes[index].map { request.occupants[index].forms(columns: $0.columns) } ?? []
      let rows = boxes[index]?.rows ?? 0
      let fitting = forms.filter { $0.worth == .point }.map { $0.rows <= rows }
      points.append(!fitting.contains(true) ? 0 : fitting.contains(false) ? 1 : 2)
      // A few rows of detail are no reason for another arrangement.
      let worth = forms.fitting(rows)?.worth
      worths.append(worth == .context ? forms.fitting(rows + wastedRowsMax)?.worth : worth)
      guard request.required.contains(index) else { continue }
      missingCount += max(0, (forms.first?.rows ?? Form.unlimited) - rows)
    }
    return [-missingCount] + points
      + [Figure.Worth.context, .detail].flatMap { worth in
        worths.map { $0.map { $0 >= worth } == true ? 1 : 0 }
      }
  }

  private static func wastesRows(_ boxes: [Area?], comparedWith fresh: [Area?], _ request: Request)
    -> Bool
  {
    /// The rows that each shown occupant could still fill; negative for blank ones.
    let wants = boxes.indices.compactMap { index -> (index: Int, box: Area, count: Int)? in
      guard let box = boxes[index] else { return nil }
      let usable = request.occupants[index].forms(columns: box.columns).usableRows(in: box.rows)
      return (index, box, usable - box.rows)
    }
    return wants.contains { index, box, count in
      guard count > 0 else { return false }
      let blankCount = wants.filter { $0.box.left < box.right && box.left < $0.box.right }
        .reduce(0) { $0 + max(0, -$1.count) }
      let gain = min(count, (fresh[index]?.rows ?? 0) - box.rows)
      return max(blankCount, gain) > wastedRowsMax
    }
  }
}
