import Topologies

/// Where the results of one order of a race have sequence values, random IDs and timestamps.
/// Equivalent orders may draw other values, but they have them in the same results.
struct GeneratedValues {
  /// The length of an ObjectId. Shorter random values can repeat by chance.
  private static let randomIDLengthMin = 24
  private static let timestampDigitCountMin = 13

  /// For each ID, the indexes of the results that contain it.
  private var sequenceReferences: [[Int]] = [], randomReferences: [[Int]] = []
  /// The results that differ when the order is repeated, and those of them with a new timestamp or
  /// random number, which therefore differ every time.
  private var varying: Set<Int> = [], alwaysVarying: Set<Int> = []

  init() {}

  /// - Parameters:
  ///   - other: the results with another clock, seed and sequence values.
  ///   - marked: the results with ``RaceSupport/markedIDs``; nil if the script depends on its IDs.
  ///   - stored: the values before the race, from which a query may pick at random.
  init(in results: RecordedValue, other: RecordedValue, marked: RecordedValue?, stored: [String]) {
    let fixed = Set(other.scalars + stored)
    for (index, (own, repeated)) in zip(results.rows, other.rows).enumerated() where own != repeated
    {
      varying.insert(index)
      let isNew = own.scalars.contains { text in
        !fixed.contains(text) && text.count(where: \.isNumber) >= Self.timestampDigitCountMin
      }
      if isNew { alwaysVarying.insert(index) }
    }
    randomReferences = Self.references(in: results, outside: fixed) {
      $0.count >= Self.randomIDLengthMin
    }
    guard let marked else { return }
    sequenceReferences = Self.references(in: marked, outside: Set(results.scalars)) {
      Int($0).map { RaceSupport.markedIDs.contains($0) } ?? false
    }
  }

  var isEmpty: Bool {
    sequenceReferences.isEmpty && randomReferences.isEmpty && alwaysVarying.isEmpty
  }

  /// The indexes of the results that have a generated value only in the serial order.
  func staleResults(comparedTo serial: GeneratedValues) -> [Int] {
    serial.varying.subtracting(varying).sorted()
  }

  /// Why this order is not equivalent to a serial one; nil if it is.
  func difference(from serial: GeneratedValues) -> String? {
    guard serial.alwaysVarying.isSubset(of: varying) else {
      return "a result lacks a generated value, such as a timestamp, that a serial order gives it"
    }
    let hasSameSequences =
      sequenceReferences.isEmpty || serial.sequenceReferences.isEmpty
      || sequenceReferences == serial.sequenceReferences
    return hasSameSequences && randomReferences == serial.randomReferences
      ? nil : "a statement uses the generated ID of another row than in any serial order"
  }

  /// An ID may be a part of a value, such as an array or a JSON text.
  private static func references(
    in results: RecordedValue, outside known: Set<String>, isID: (Substring) -> Bool
  ) -> [[Int]] {
    func identifiers(in text: String) -> [Substring] {
      text.split { !$0.isLetter && !$0.isNumber && $0 != "-" }.filter(isID)
    }
    var indexes: [Substring: [Int]] = [:]
    for (index, value) in results.rows.enumerated() {
      for text in value.scalars where !known.contains(text) {
        for identifier in identifiers(in: text) { indexes[identifier, default: []].append(index) }
      }
    }
    for text in known where !indexes.isEmpty {
      for identifier in identifiers(in: text) { indexes[identifier] = nil }
    }
    return indexes.values.sorted { $0.lexicographicallyPrecedes($1) }
  }
}
