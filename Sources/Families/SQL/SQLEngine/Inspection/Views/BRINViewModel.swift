import EngineAPI

/// `\view sql.brin [INDEX]`: the summary of each block range, and the ranges that the last search
/// had to read.
struct BRINViewModel: ViewModel {
  static let rangesShownMax = 10

  struct BlockRange: Equatable, Sendable {
    var firstBlock: Int
    var lastBlock: Int
    /// One for each indexed column.
    var summaries: [Summary]
    /// Whether the last search read the range; nil if there was no search.
    var isRead: Bool?
  }

  struct Summary: Equatable, Sendable {
    /// Nil if the range has no value other than NULL.
    var lowest: String?
    var highest: String?
    var hasNulls: Bool
  }

  var index: String
  var table: String
  var columns: [String]
  var pagesPerRange: Int
  var rangeCount: Int
  /// The ranges around the first one that the last search read.
  var ranges: [BlockRange]
  /// The number of ranges that the last search read; nil if there was no search.
  var readCount: Int?
  /// The number of ranges whose values in the first column overlap those of another range.
  var overlapCount: Int

  init(_ engine: SQLEngine, _ definition: IndexDefinition) throws(EngineError) {
    let reader = try LossyIndexReader<BlockRangeIndex>(engine, definition, method: "brin")
    let (all, matches) = (reader.index.ranges, reader.index.lastMatches)
    index = definition.name
    table = reader.relation.name
    columns = reader.columns
    pagesPerRange = reader.index.pagesPerRange
    rangeCount = all.count
    readCount = matches?.count
    overlapCount = Self.overlapCount(all.map { $0[0] }, definition.keys[0].bound.type.comparedAs)
    let start = max(0, min((matches?.first ?? 0) - 2, all.count - Self.rangesShownMax))
    ranges = all.indices.dropFirst(start).prefix(Self.rangesShownMax).map { number in
      let blocks = reader.index.blocks(ofRange: number, in: reader.heap)
      let summaries = zip(all[number], definition.keys).map { summary, key in
        func text(_ value: SQLValue) -> String? {
          value.isNull ? nil : reader.text(value, key.bound.type)
        }
        return Summary(
          lowest: text(summary.lowest), highest: text(summary.highest), hasNulls: summary.hasNulls)
      }
      return BlockRange(
        firstBlock: blocks.lowerBound, lastBlock: max(blocks.lowerBound, blocks.upperBound - 1),
        summaries: summaries, isRead: matches?.contains(number))
    }
  }

  private static func overlapCount(_ summaries: [BlockRangeIndex.Summary], _ type: TypeID) -> Int {
    func precedes(_ a: SQLValue, _ b: SQLValue) -> Bool { ValueOrder.compare(a, b, as: type) < 0 }
    let sorted = summaries.filter { !$0.lowest.isNull }.sorted { precedes($0.lowest, $1.lowest) }
    guard var highest = sorted.first?.lowest else { return 0 }
    var count = 0
    for (position, summary) in sorted.enumerated() {
      let next = sorted.dropFirst(position + 1).first?.lowest ?? summary.highest
      if precedes(summary.lowest, highest) || precedes(next, summary.highest) { count += 1 }
      if precedes(highest, summary.highest) { highest = summary.highest }
    }
    return count
  }

  func figure() -> Figure {
    let rows = ranges.map { range in
      let blocks = Set([range.firstBlock, range.lastBlock]).sorted().map { "\($0)" }
      return FigureTable.Row(
        [blocks.joined(separator: "–")] + range.summaries.map(Self.text)
          + (range.isRead.map { [$0 ? "read" : "skipped"] } ?? []),
        role: range.isRead == true ? .accent : .plain)
    }
    let headings = ["blocks"] + columns + (readCount == nil ? [] : ["last search"])
    var parts: [Figure] = [
      rows.isEmpty
        ? .text("The index is empty.")
        : .table(
          FigureTable(
            headings.map { FigureTable.Heading($0) }, rows: rows,
            omittedCount: rangeCount - rows.count, omittedWhat: "ranges"))
    ]
    if let readCount {
      let words = "read \(readCount) of \(counted(rangeCount, "range")), and rechecked their rows"
      parts.append(.notes([FigureNote("last search", FigureText(words))]))
    }
    return .panel(
      Figure.Panel(
        title: "brin", subject: "sql:\(index)",
        facts: [
          table, counted(rangeCount, "range"), "\(counted(pagesPerRange, "block")) per range",
        ], body: .stack(parts), claim: claim))
  }

  private static func text(of summary: Summary) -> String {
    guard let lowest = summary.lowest, let highest = summary.highest else {
      return summary.hasNulls ? "only NULLs" : "no rows"
    }
    return "\(lowest) … \(highest)" + (summary.hasNulls ? ", NULLs" : "")
  }

  var claim: Claim? {
    let words =
      if rangeCount < 2 {
        "with fewer than two block ranges, a search reads either the whole table or nothing"
      } else if overlapCount == 0 {
        "the summaries of \(columns[0]) do not overlap, so a narrow search skips most ranges"
      } else {
        "\(overlapCount) of the \(rangeCount) summaries of \(columns[0]) "
          + "\(agreeing(overlapCount, "overlaps", "overlap")) another; a search reads every range "
          + "whose summary includes its value"
      }
    return Claim(words, .rule(source: "PostgreSQL 15, manual, BRIN Indexes"))
  }
}
