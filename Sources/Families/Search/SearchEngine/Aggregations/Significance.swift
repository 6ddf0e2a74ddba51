import EngineAPI

/// Scores how unusual a term's frequency in the foreground set is, relative to the background set.
///
/// **Source:** Elasticsearch documentation, "Significant terms aggregation", and Manning et al.,
/// *Introduction to Information Retrieval*, 13.5.
struct Significance {
  private enum Measure: String, CaseIterable {
    case jlh = "jlh"
    case mutualInformation = "mutual_information"
    case chiSquare = "chi_square"
    case distance = "gnd"
    case percentage
  }

  private let measure: Measure
  private let includesNegatives: Bool
  /// Whether the background set contains the foreground set (`background_is_superset`).
  private let isBackgroundSuperset: Bool

  init(_ options: Options) throws(SearchError) {
    try options.unsupported("script_heuristic")
    let measure = Measure.allCases.first { options.has($0.rawValue) } ?? .jlh
    self.measure = measure
    let body = try options.object(measure.rawValue)
    (includesNegatives, isBackgroundSuperset) = try Options.read(
      body, of: .object(measure.rawValue)
    ) {
      (options) throws(SearchError) in
      guard measure != .jlh, measure != .percentage else { return (false, true) }
      return (
        measure == .distance ? false : try options.flag("include_negatives") ?? false,
        try options.flag("background_is_superset") ?? true
      )
    }
  }

  /// - Returns: 0 or less for a term that is not significant.
  func score(_ count: Int, of found: Int, background: Int, of all: Int) -> Double {
    let (own, found, all) = (Double(count), Double(found), Double(all))
    let background = Double(background)
    guard found > 0, all > 0 else { return 0 }
    switch measure {
    case .jlh:
      let (share, general) = (own / found, max(background, 1) / all)
      return share > general ? (share - general) * (share / general) : 0
    case .percentage: return background > 0 ? own / background : 0
    case .distance:
      let with = isBackgroundSuperset ? background : background + own
      let size = isBackgroundSuperset ? all : all + found
      guard own > 0 else { return 0 }
      if with == found, with == own { return 1 }
      let distance =
        (max(Math.log(with), Math.log(found)) - Math.log(own))
        / (Math.log(size) - min(Math.log(with), Math.log(found)))
      return Math.exp(-distance)
    case .mutualInformation, .chiSquare:
      return score(
        own, found, isBackgroundSuperset ? background - own : background,
        nonForegroundSize(all, found))
    }
  }

  private func nonForegroundSize(_ all: Double, _ found: Double) -> Double {
    isBackgroundSuperset ? all - found : all
  }

  /// Scores the 2×2 contingency table of documents with and without the term, inside and outside
  /// the foreground set.
  private func score(_ own: Double, _ found: Double, _ other: Double, _ rest: Double) -> Double {
    guard includesNegatives || own / found >= other / rest else { return 0 }
    let (with, size) = (own + other, found + rest)
    let without = size - with
    if measure == .chiSquare {
      let product = own * (rest - other) - (found - own) * other
      let score = size * product * product / (found * with * without * rest)
      return score.isNaN ? 0 : score
    }
    let cells = [
      (rest - other, without, rest), (found - own, without, found), (other, with, rest),
      (own, with, found),
    ]
    let score = cells.reduce(0) { sum, cell in
      let (count, row, column) = cell
      return count > 0 ? sum + count / size * Math.log(size * count / (row * column)) : sum
    }
    return score.isNaN ? 0 : score / Math.log(2)
  }
}
