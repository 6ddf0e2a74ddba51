import EngineAPI

/// Reads a field's terms and postings across segments, with a bounded amount of work.
struct TermReader {
  /// Up to this many dictionary entries, distinct terms are counted exactly.
  private static let countedTermsMax = 1000

  private let field: Field
  private let postingCountMax: Int
  let parts: [(reader: SegmentReader, terms: TermIndex)]
  /// How many more postings may be checked for deleted documents.
  private var remainingChecks: Int

  init(_ index: SearchIndex, _ field: Field, postingCountMax: Int = 4, checkCountMax: Int = 50_000)
  {
    (self.field, self.postingCountMax, remainingChecks) = (field, postingCountMax, checkCountMax)
    parts = index.readers.compactMap { reader in
      reader.segment.fields[field.name].map { (reader, $0.terms) }
    }
  }

  /// The number of distinct terms, or a lower bound for a large dictionary.
  var termCount: (count: Int, isExact: Bool) {
    guard parts.reduce(0, { $0 + $1.terms.count }) <= Self.countedTermsMax,
      parts.reduce(0, { $0 + ($1.reader.hasNoDeletions ? 0 : $1.terms.documents.count) }) <= 50_000
    else {
      return (
        parts.map(\.terms.count).max() ?? 0, parts.count == 1 && parts[0].reader.hasNoDeletions
      )
    }
    var distinct: Set<ArraySlice<UInt8>> = []
    for (reader, terms) in parts {
      for number in 0..<terms.count
      where terms.postings(of: number).contains(where: { reader.live[terms.documents[$0]] }) {
        distinct.insert(terms[number])
      }
    }
    return (distinct.count, true)
  }

  /// The first terms with a prefix, in dictionary order.
  func firstTerms(withPrefix prefix: [UInt8], countMax: Int) -> [[UInt8]] {
    var found: [[UInt8]] = []
    scan(prefix: prefix, from: nil, isBackward: false) { term in
      found.append(term)
      return found.count < countMax
    }
    return found
  }

  /// Visits the terms with a prefix by merging the dictionaries, until `visit` returns false.
  func scan(prefix: [UInt8], from start: [UInt8]?, isBackward: Bool, _ visit: ([UInt8]) -> Bool) {
    var ranges = parts.map { part -> Range<Int> in
      let all = part.terms.terms(withPrefix: prefix)
      guard let start else { return all }
      return all.clamped(
        to: isBackward
          ? 0..<part.terms.lowerBound(start + [0]) : part.terms.lowerBound(start)..<part.terms.count
      )
    }
    while true {
      let heads = zip(parts, ranges).map { part, range in
        (isBackward ? range.last : range.first).map { part.terms[$0] }
      }
      let next = heads.compactMap { $0 }.min { $0.lexicographicallyPrecedes($1) != isBackward }
      guard let next, visit(Array(next)) else { return }
      for index in heads.indices where heads[index] == next {
        ranges[index] = isBackward ? ranges[index].dropLast() : ranges[index].dropFirst()
      }
    }
  }

  /// A term with its first postings; nil if no searchable document has it.
  mutating func term(_ bytes: [UInt8]) -> TermsViewModel.Term? {
    var term = TermsViewModel.Term(text: field.text(ofTerm: bytes))
    for (reader, terms) in parts {
      guard let number = terms.find(bytes) else { continue }
      let postings = terms.postings(of: number)
      func isLive(_ posting: Int) -> Bool { reader.live[terms.documents[posting]] }
      if reader.hasNoDeletions || postings.count > max(remainingChecks, 16) {
        term.documentCount += postings.count
        if !reader.hasNoDeletions { term.countsDeleted = true }
      } else {
        remainingChecks -= postings.count
        term.documentCount += postings.count(where: isLive)
      }
      for posting in postings.prefix(1000) {
        guard term.postings.count < postingCountMax else { break }
        guard isLive(posting) else { continue }
        let root = reader.segment.roots[Int(terms.documents[posting])]
        term.postings.append(
          TermsViewModel.Posting(
            id: reader.segment.stored[Int(root)]?.id ?? "?",
            frequency: terms.frequency(of: posting),
            positions: terms.hasPositions
              ? terms.positions(of: posting).prefix(4).map { Int($0) } : []))
      }
    }
    term.postingsText = term.postings.map { posting in
      let positions = posting.positions.map { "\($0)" }.joined(separator: ", ")
      return positions.isEmpty ? posting.id : "\(posting.id): \(positions)"
    }.joined(separator: "   ")
    return term.documentCount > 0 ? term : nil
  }
}

extension Field {
  /// Formats a term for display in views.
  func text(ofTerm bytes: [UInt8]) -> String {
    DocumentValues.json(ofTerm: Array(bytes.prefix(300)), self).text ?? ""
  }
}
