import EngineAPI

/// The postings lists of several terms, intersected by leapfrogging.
///
/// In each segment, the shortest list proposes a candidate and the others advance to it. A list
/// that advances past the candidate proposes the next one.
///
/// **Source:** Lucene, `ConjunctionDISI`. Differs: a list advances by binary search instead of
/// through skip lists. Searches use ``Matches/intersection(_:addsScores:)``, not this code.
struct IntersectionViewModel: ViewModel {
  private static let termCountMax = 4
  private static let rowCountMax = 16
  private static let candidateCountMax = 50_000

  /// A candidate, or the postings between two candidates.
  struct Row: Equatable {
    var segment: String
    /// The candidate's ID; nil for the postings between candidates.
    var id: String?
    /// For each term, whether its posting for the candidate was compared.
    var isCompared: [Bool]
    /// For each term, the number of its postings in this row.
    var postingCounts: [Int]
    /// The term whose list advanced past the candidate.
    var missingTerm: String?
    var isDeleted = false
  }

  var index: String?
  var terms: [String] = []
  /// The number of terms beyond those that are intersected.
  var omittedTermCount = 0
  var isFromSearch = false
  /// The length of each term's list, including deleted documents.
  var postingCounts: [Int] = []
  var rows: [Row] = []
  var candidateCount = 0
  var comparedCount = 0
  var matchCount = 0
  /// False if the intersection stopped early, to bound the cost of the view.
  var isComplete = true

  init() {}

  init(_ index: SearchIndex, _ given: [(field: Field, bytes: [UInt8])], isFromSearch: Bool) {
    var wanted: [(field: Field, bytes: [UInt8])] = []
    for term in given
    where !wanted.contains(where: { $0.field.name == term.field.name && $0.bytes == term.bytes }) {
      wanted.append(term)
    }
    (self.index, self.isFromSearch) = (index.name, isFromSearch)
    guard wanted.count > 1 else { return }
    omittedTermCount = max(0, wanted.count - Self.termCountMax)
    wanted.removeLast(omittedTermCount)
    let namesFields = wanted.contains { $0.field.name != wanted[0].field.name }
    terms = wanted.map { (namesFields ? $0.name + ":" : "") + $0.text(ofTerm: $1) }
    postingCounts = wanted.map { _ in 0 }
    for reader in index.readers {
      let lists = wanted.map { field, bytes -> ArraySlice<UInt32> in
        guard let terms = reader.segment.fields[field.name]?.terms, let term = terms.find(bytes)
        else { return [] }
        return terms.documents[terms.postings(of: term)]
      }
      postingCounts = zip(postingCounts, lists).map { $0 + $1.count }
      intersect(lists, in: reader)
    }
  }

  private mutating func intersect(_ lists: [ArraySlice<UInt32>], in reader: SegmentReader) {
    let order = lists.indices.sorted { (lists[$0].count, $0) < (lists[$1].count, $1) }
    var (rest, undrawn) = (lists, lists)
    func advance(_ list: Int, to target: UInt32) -> UInt32? {
      rest[list] = rest[list][rest[list].partitionPoint { $0 < target }...]
      return rest[list].first
    }
    /// Counts each list's postings before a document, and removes them from `undrawn`.
    func take(before end: UInt32) -> [Int] {
      undrawn.indices.map { list in
        let count = undrawn[list].partitionPoint { $0 < end } - undrawn[list].startIndex
        undrawn[list] = undrawn[list].dropFirst(count)
        return count
      }
    }
    var proposer = order[0]
    var next = lists[proposer].first
    while let candidate = next {
      guard candidateCount < Self.candidateCountMax else { return isComplete = false }
      candidateCount += 1
      let missing = order.first { advance($0, to: candidate) != candidate }
      let reached = order.prefix { $0 != missing }
      let compared = lists.indices.map { reached.contains($0) || $0 == proposer }
      comparedCount += compared.count { $0 }
      if missing == nil, reader.live[candidate] { matchCount += 1 }
      if rows.count < Self.rowCountMax {
        addSkipped(take(before: candidate), in: reader.segment)
        rows.append(
          Row(
            segment: reader.segment.name, id: reader.segment.root(of: candidate)?.id ?? "?",
            isCompared: compared, postingCounts: take(before: candidate + 1),
            missingTerm: missing.map { terms[$0] }, isDeleted: !reader.live[candidate]))
      }
      proposer = missing ?? order[0]
      next = advance(proposer, to: candidate + 1)
    }
    if candidateCount == shownCandidateCount, rows.count <= 2 * Self.rowCountMax {
      addSkipped(take(before: .max), in: reader.segment)
    }
  }

  private mutating func addSkipped(_ counts: [Int], in segment: Segment) {
    guard counts.contains(where: { $0 > 0 }) else { return }
    rows.append(
      Row(segment: segment.name, isCompared: counts.map { _ in false }, postingCounts: counts))
  }

  private var shownCandidateCount: Int { rows.count { $0.id != nil } }

  var claim: Claim? {
    guard !terms.isEmpty else { return nil }
    if let absent = postingCounts.firstIndex(of: 0) {
      return Claim(
        "no searchable document has the term '\(terms[absent])', so nothing can match; terms are "
          + "compared as the analyzer indexed them", .observation)
    }
    let found = counted(matchCount, "document") + " with every term"
    let words =
      isComplete
      ? "leapfrogging finds \(found) by comparing \(comparedCount) of "
        + counted(postingCounts.reduce(0, +), "posting")
      : "leapfrogging finds \(found) among the first \(candidateCount) candidates"
    return Claim(words, .observation)
  }

  func figure() -> Figure {
    guard terms.isEmpty else { return figure(rowCount: rows.count, claim: claim) }
    let example = "GET /\(index ?? "books")/_search?q=title:(quick+AND+fox)"
    let notes = [
      FigureNote("try", FigureText(example, .accent)),
      FigureNote("or", FigureText("\\view search.intersect INDEX FIELD TERM TERM", .accent)),
    ]
    return .panel(
      Figure.Panel(
        title: "intersect", subject: index.map { "search:\($0)" } ?? "search",
        body: .stack([.text("An intersection needs two or more terms."), .notes(notes)]), claim: nil
      ))
  }

  var playback: Playback? {
    let frames = rows.indices.map { offset in
      Playback.Frame(
        Self.explanation(of: rows[offset]),
        figure(rowCount: offset + 1, claim: offset == rows.count - 1 ? claim : nil))
    }
    return frames.isEmpty ? nil : Playback("intersect", frames: frames)
  }

  private func figure(rowCount: Int, claim: Claim?) -> Figure {
    var lines: [FigureTable.Row] = []
    for (offset, row) in rows.prefix(rowCount).enumerated() {
      if rows.first?.segment != rows.last?.segment,
        offset == 0 || rows[offset - 1].segment != row.segment
      {
        lines.append(.divider("segment \(row.segment)"))
      }
      lines.append(Self.line(row))
    }
    let headings: [FigureTable.Heading] =
      [.init("_id", meaning: "a candidate that one of the lists proposed")]
      + zip(terms, postingCounts).map { .init("\($0.prefix(24)) (\($1))") } + [.init("result")]
    let table = FigureTable(
      headings, rows: lines,
      omittedCount: rowCount == rows.count ? candidateCount - shownCandidateCount : 0,
      omittedWhat: "candidates")
    var notes = [FigureNote("legend", "● compared  \("○ skipped", .dim)  (length of the list)")]
    if isFromSearch || omittedTermCount > 0 {
      let which = omittedTermCount > 0 ? "the first \(terms.count) terms" : "the terms"
      let origin = isFromSearch ? " of the last search, as if all were required" : ""
      notes.append(FigureNote("terms", FigureText(which + origin, .dim)))
    }
    let difference = "This is Lucene's algorithm. Loupe's searches intersect two lists at a time."
    notes.append(FigureNote("note", FigureText(difference, .dim)))
    return .panel(
      Figure.Panel(
        title: "intersect", subject: "search:\(index ?? "")",
        facts: [(isComplete ? "" : "at least ") + counted(matchCount, "match", "matches")],
        body: .stack([.table(table), .notes(notes)]), claim: claim))
  }

  private static func line(_ row: Row) -> FigureTable.Row {
    let isMatch = row.id != nil && row.missingTerm == nil && !row.isDeleted
    let entries = zip(row.isCompared, row.postingCounts).map { isCompared, count -> FigureText in
      if isCompared { return "●" }
      return FigureText(count > 3 ? "○ ×\(count)" : String(repeating: "○", count: count), .dim)
    }
    let result: FigureText =
      if row.id == nil { FigureText("skipped", .dim) } else if let term = row.missingTerm {
        "not in \(term.prefix(24))"
      } else { isMatch ? "match" : "deleted" }
    return FigureTable.Row(
      styled: [FigureText(row.id ?? "")] + entries + [result], role: isMatch ? .good : .plain,
      explanation: explanation(of: row))
  }

  private static func explanation(of row: Row) -> String {
    guard let id = row.id else {
      let count = row.postingCounts.reduce(0, +)
      return "The lists skip \(counted(count, "posting")) that cannot match."
    }
    if let term = row.missingTerm {
      return "The list of '\(term)' advances past document \(id), so the document does not match."
    }
    return "Every list has document \(id), "
      + (row.isDeleted ? "but it is deleted." : "so it matches.")
  }
}
