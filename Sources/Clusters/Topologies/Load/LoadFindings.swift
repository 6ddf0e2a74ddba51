import EngineAPI
import Experiments
import Simulation

/// What the checks of a default load have found.
package struct LoadFindings: Equatable, Sendable {
  package static let partialReason =
    "keys after the first \(LoadHistory.keyCountMax), and writes before the last "
    + "\(LoadHistory.writeCountMax)"

  package var checkedReads = 0
  /// The reads that missed a write which had been acknowledged before they began.
  package var staleReads = 0
  /// The longest time between such an acknowledgment and the read.
  package var oldestStaleMilliseconds = 0.0
  /// The other reads that returned an older value than an earlier read had.
  package var nonMonotonicReads = 0
  /// The acknowledged writes that the final read did not find; nil without one.
  package var missingWrites: Int?
  package var repeatedMessages = 0
  /// The messages that came after one that was sent only after their acknowledgment.
  package var reorderedMessages = 0
  /// Whether some keys or older writes were left out.
  package var isPartial = false
  package var staleWitness: String?
  package var orderWitness: String?
  package var missingWitness: String?

  /// The witness of the worst finding.
  package var witness: String? { missingWitness ?? staleWitness ?? orderWitness }

  /// - Parameter newest: when the newest message before it was sent.
  mutating func noteMessage(
    _ value: Int, _ write: LoadHistory.Write, isRepeated: Bool, after newest: Tick
  ) {
    if isRepeated {
      repeatedMessages += 1
      orderWitness = orderWitness ?? "message \(value) came again"
    } else if let time = write.acknowledgment, time < newest {
      reorderedMessages += 1
      orderWitness =
        orderWitness
        ?? "message \(value), acknowledged at \(Ticks.clockText(time)), came after one that was "
        + "sent at \(Ticks.clockText(newest))"
    }
  }
}

/// An acknowledged write that a final read did not find, and what it found instead.
typealias MissingWrite = (value: Int, found: String)

extension LoadFindings {
  func adding(_ missing: [MissingWrite], of history: LoadHistory) -> LoadFindings {
    var findings = self
    findings.missingWrites = missing.count
    findings.missingWitness = missing.min { $0.value < $1.value }.map { value, found in
      let time = Ticks.clockText(history.writes[value]?.acknowledgment ?? 0)
      return "the write of \(value) was acknowledged at \(time), but \(found)"
    }
    return findings
  }
}

extension LoadHistory {
  /// Compares the writes to registers that were acknowledged by a time with the stored values.
  /// - Parameter readers: each returns the values of a key, or nil if the read fails.
  func missingWrites(until end: Tick, readers: [(Int) -> [Int]?]) -> [MissingWrite]? {
    let acknowledged = writes.filter { $0.value.acknowledgment ?? .max <= end }
    let byKey = Dictionary(grouping: acknowledged, by: \.value.key)
    var missing: [MissingWrite] = []
    for (key, own) in byKey.sorted(by: { $0.key < $1.key }) {
      var (rest, values) = (own, [Int]())
      for read in readers where !rest.isEmpty {
        guard let found = read(key) else { return nil }
        values = found
        // A write that was never acknowledged may have taken effect at any later time.
        let stored = versions(values, of: key).map { version in
          writes[version].map { $0.acknowledgment ?? .max } ?? .min
        }
        rest.removeAll { $0.value.start <= stored.max() ?? .min }
      }
      let found = values.first.map { "key \(key) still has the older \($0)" }
      missing += rest.map { ($0.key, found ?? "key \(key) has no value") }
    }
    return missing
  }
}

extension LoadRunner {
  /// Compares the acknowledged writes with the data. Call it on a copy that has been healed.
  /// - Parameters:
  ///   - end: the time up to which acknowledgments count.
  ///   - readers: each runs a statement, and returns nil if that fails. A write is missing only if
  ///     none of them finds it.
  /// - Returns: nil if a read fails, or if the load is not checked.
  package func finalFindings(until end: Tick, readers: [(String) -> RecordedValue?])
    -> LoadFindings?
  {
    guard let history = state.history else { return nil }
    var findings = history.findings
    guard let listing = history.check.listing else {
      let keyReaders = readers.map { read in
        { [template = state.registerRead] (key: Int) -> [Int]? in
          let text = LoadDefinition.filling(template, with: [("key", key)])
          return read(String(decoding: text, as: UTF8.self)).map(history.check.values)
        }
      }
      return history.missingWrites(until: end, readers: keyReaders).map {
        findings.adding($0, of: history)
      }
    }
    guard let values = readers[0](listing).map(history.check.values),
      values.count < history.check.listedCountMax
    else { return nil }
    var (seen, newest) = (Set(history.writes.filter(\.value.isReceived).keys), [Int: Tick]())
    for value in values {
      guard let write = history.writes[value] else { continue }
      let isRepeated = !seen.insert(value).inserted
      findings.noteMessage(value, write, isRepeated: isRepeated, after: newest[write.key] ?? .min)
      newest[write.key] = max(newest[write.key] ?? .min, write.start)
    }
    let missing = history.writes.filter {
      $0.value.acknowledgment ?? .max <= end && !seen.contains($0.key)
    }
    return findings.adding(missing.keys.map { ($0, "no consumer can get it") }, of: history)
  }
}
