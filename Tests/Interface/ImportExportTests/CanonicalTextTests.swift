import EngineAPI
import TestKit
import Testing

@testable import ImportExport

/// The shortcut for common cells agrees with the parsers that it skips.
@Suite struct CanonicalTextTests {
  private static let pieces = [
    "-", "-", ".", ".", "0", "1", "7", "00", "02", "12", "29", "31", "123", "0000", "2023", "2024",
    "999999999", "2024-02-", "2023-02-", "0000-01-", ",", "e", " ",
  ]

  @Test func `a canonical cell has the same types and text as after parsing`() {
    forAll(seeds: 5) { random in
      var classifier = CellClassifier()
      var seen: [CanonicalText] = []
      for _ in 0..<3000 {
        let text = (0...random.below(4)).map { _ in Gen.oneOf(&random, Self.pieces) }.joined()
        let cell = Array(text.utf8)
        guard let canonical = cell.withUnsafeBufferPointer(CanonicalText.init) else { continue }
        if !seen.contains(canonical) { seen.append(canonical) }
        if canonical.candidates != classifier.parsedCandidates(of: cell[...]) { return text }
        for type in ValueType.allCases {
          let converter = ColumnConverter(
            type, hasComma: random.chance(1, in: 2), order: Gen.oneOf(&random, DateOrder.allCases))
          var output: [UInt8] = []
          guard cell.withUnsafeBufferPointer(converter.keeps) else { continue }
          if !converter.convert(cell[...], .plain, into: &output) || output != cell {
            return "\(text) as \(type)"
          }
        }
      }
      return seen.count == 3 ? nil : "only \(seen) were generated"
    }
  }
}
