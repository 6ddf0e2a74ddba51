import EngineAPI
import EngineHost
import TestKit
import Testing

@testable import SearchEngine

/// Compares an index with a dictionary model across refreshes, merges, reopening and `\undo`. After
/// each step its document table, segments, postings and columns must all agree with the model.
@Suite struct IndexModelTests {
  private struct Document: Equatable {
    var words: [String]
    var number: Int
    var partCount: Int

    var source: String {
      let parts = (0..<partCount).map { "{\"p\":\($0)}" }.joined(separator: ",")
      return #"{"t":"\#(words.joined(separator: " "))","n":\#(number),"parts":[\#(parts)]}"#
    }

    init(_ random: inout SeededRandom) {
      // Terms on both sides of the eight bytes that fit into a slot.
      words = (0..<Gen.oneOf(&random, [0, 1, 2, 3, 40])).map { _ in
        Gen.oneOf(&random, ["a", "abcdefg", "abcdefgh"]) + "\(random.below(40))"
      }
      number = random.below(1000) - 500
      partCount = Gen.oneOf(&random, [0, 0, 1, 3])
    }
  }

  /// Generates a random bulk request and applies it to the model.
  private static func change(_ model: inout [String: Document], _ random: inout SeededRandom)
    -> String
  {
    var lines = ["POST /a/_bulk?filter_path=errors"]
    let deletionShare = Gen.oneOf(&random, [0, 1, 4])
    for _ in 0..<Gen.oneOf(&random, [1, 1, 1, 3, 40]) {
      let id = "\(random.below(50))"
      model[id] = random.below(4) < deletionShare ? nil : Document(&random)
      lines.append(#"{"\#(model[id] == nil ? "delete" : "index")":{"_id":"\#(id)"}}"#)
      lines += model[id].map { [$0.source] } ?? []
    }
    return lines.joined(separator: "\n") + "\n"
  }

  /// The words of each document of a segment, from its postings; nil if these are out of order.
  private static func words(in segment: Segment) -> [UInt32: [UInt32: String]]? {
    var words: [UInt32: [UInt32: String]] = [:]
    let terms = segment.fields["t"]?.terms ?? TermIndex()
    for term in 0..<terms.count {
      let documents = Array(terms.documents[terms.postings(of: term)])
      guard !documents.isEmpty, documents == Set(documents).sorted(),
        terms.find(Array(terms[term])) == term,
        term == 0 || terms[term - 1].lexicographicallyPrecedes(terms[term])
      else { return nil }
      for posting in terms.postings(of: term) {
        for position in terms.positions(of: posting) {
          words[terms.documents[posting], default: [:]][position] = String(
            decoding: terms[term], as: UTF8.self)
        }
      }
    }
    return words
  }

  /// - Parameter visible: the model at the last refresh.
  /// - Returns: the first invariant that does not hold.
  private static func brokenInvariant(
    of index: SearchIndex, _ model: [String: Document], _ visible: [String: Document]
  ) -> String? {
    guard index.documents.sorted.map(\.id) == model.keys.sorted(),
      index.documents.count == model.count,
      model.allSatisfy({ index.documents[$0.key]?.source == Array($0.value.source.utf8) })
    else { return "the document table" }
    var seen: [String] = []
    for reader in index.readers {
      let segment = reader.segment
      guard let words = words(in: segment) else { return "the order of terms and postings" }
      var (rootCount, liveCount, length) = (0, 0, 0)
      for number in 0..<UInt32(segment.count) where reader.live[number] {
        guard let stored = segment.stored[Int(number)] else { continue }
        guard let document = visible[stored.id] else { return "\(stored.id) is deleted and live" }
        let own = (words[number] ?? [:]).sorted { $0.key < $1.key }.map(\.value)
        guard own == document.words else { return "the postings of \(stored.id)" }
        guard segment.fields["n"]?.numbers.map({ Array($0[number]) }) == [Int64(document.number)]
        else { return "the column of \(stored.id)" }
        guard stored.location?.segment == segment.number, stored.location?.document == number,
          segment.roots.count(where: { $0 == number }) == document.partCount + 1
        else { return "the position of \(stored.id)" }
        seen.append(stored.id)
        rootCount += 1
        liveCount += document.partCount + 1
        length += own.count
      }
      guard rootCount > 0, reader.rootCount == rootCount, reader.live.count == liveCount,
        reader.lengths["t"]?.total ?? 0 == length
      else { return "the counts of segment \(segment.number)" }
    }
    return seen.sorted() == visible.keys.sorted() ? nil : "each document is live exactly once"
  }

  @Test func `an index matches its model`() {
    var mergeCount = 0
    forAll(seeds: 2) { random in
      let disk = MemoryDisk()
      let harness = try FamilyHarness(searchEngineFamily, disk: disk)
      var engine: SearchEngine? { harness.host.engine as? SearchEngine }
      _ = harness.run(
        #"PUT /a {"mappings": {"properties": {"t": {"type": "text"}, "n": {"type": "long"}, "parts": {"type": "nested"}}}}"#
      )
      var (model, visible): ([String: Document], [String: Document]) = ([:], [:])
      for step in 0..<60 {
        let before = model
        var lines = [Self.change(&model, &random)]
        switch random.below(24) {
        case 0: lines.append("\\restart")
        case 1: lines += ["\\checkpoint", "\\crash"]
        case 2: lines.append("POST /a/_forcemerge")
        case 3:
          try engine?.catalog.saveSegments(on: disk, threshold: 0)
          lines.append("\\restart")
        case 4, 5: lines += ["\\undo", "POST /a/_refresh"]
        case 6..<10: break
        default: lines.append("POST /a/_refresh")
        }
        for line in lines {
          let output = harness.run(line)
          guard let index = engine?.catalog.indices["a"] else { return "no index: \(output)" }
          if line == "\\undo" { model = before }
          // Taking an image refreshes, too.
          if !index.hasChanges { visible = model } else if line == "\\undo" { continue }
          if line == "POST /a/_refresh", index.hasChanges { return "step \(step): not refreshed" }
          if let broken = Self.brokenInvariant(of: index, model, visible) {
            return "step \(step), \(line): \(broken)"
          }
          mergeCount = max(mergeCount, index.mergeCount)
        }
      }
      return nil
    }
    #expect(mergeCount > Effort.size(short: 0, long: 1))
  }
}
