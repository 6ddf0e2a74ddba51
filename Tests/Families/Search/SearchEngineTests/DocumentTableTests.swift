import EngineAPI
import TestKit
import Testing
import UnicodeText

@testable import SearchEngine

@Suite struct DocumentTableTests {
  @Test(arguments: Effort.seeds(3, from: 1))
  func `the document table matches a dictionary`(seed: UInt64) {
    var random = SeededRandom(seed: seed)
    var table = DocumentTable()
    var model: [ExactText: StoredDocument] = [:]
    for step in 0..<6_000 {
      // The last two prefixes are the composed and decomposed forms of the same letter.
      let id = ["", "e", "\u{E9}", "e\u{301}"][random.below(4)] + "\(random.below(step / 20 + 3))"
      let what: Comment = "seed \(seed), step \(step)"
      #expect(table[id] === model[ExactText(id)] && table.count == model.count, what)
      guard random.below(3) > 0 else {
        #expect(table.remove(id) === model.removeValue(forKey: ExactText(id)), what)
        continue
      }
      let document = StoredDocument(
        id: id, source: [], routing: nil, version: 1, sequenceNumber: 0, ignored: [])
      #expect(table.put(document) === model.updateValue(document, forKey: ExactText(id)), what)
    }
  }
}
