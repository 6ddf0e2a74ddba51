import EngineAPI
import Experiments
import Simulation

/// The settings and statements of one load.
package struct LoadDefinition: HostedLoadDefinition {
  // What the user has typed.

  package var rate = 0
  package var name: Workload.Name?
  /// Empty unless the user has given one.
  package var statement = ""
  /// A query for the number that each success of the ``statement`` raises by one.
  package var total: String?
  package var keyCount: Int?
  package var isSkewed = false
  /// Nil for a pool that grows, up to ``connectionCountMax``.
  package var clientCount: Int?
  package var hasRandomArrivals = false
  /// The nanoseconds that an attempt may take; nil for the client's usual minute.
  package var timeout: Int?
  package var retryCount = 0
  /// The longest wait before the first retry, in nanoseconds.
  package var backoff = 0
  /// Nil if the session's settings decide where reads go.
  package var readRoute: ReadRoute?

  // What its start adds.

  package var workload = Workload(nil, "", operations: [])
  /// The data before the load; see ``WorkloadHistory/init(_:initial:)``.
  package var initial: [Int: [Int]]? = [:]
  /// The undo step that has started it, and the engine's time then.
  package var step: UInt64 = 0
  package var startMilliseconds: Int64 = 0
  /// Whether each write takes the next key, so that later writes do not soon hide its loss.
  package var writesNewKeys = false
  package var connectionCountMax = 1000
  /// The node to which the clients connect; nil if they find the right one.
  package var node: Int?
  /// The kinds of write whose loss is not detected.
  package var untracked: String?
  package var sessionSetup: [String] = []
  /// The `Session.savedState` with which each client starts.
  package var sessionState: [UInt8] = []
  /// By the position of a statement in a typed request: the argument of its `\gset`.
  package var variablePrefixes: [Int: String] = [:]
  /// The script's variables, for the statements after a `\gset`, which may set them anew.
  package var variables: [String: String] = [:]

  package var options: String {
    let words = [
      "\(rate)/s",
      writesNewKeys ? nil : "keys=\(workload.keyCount) skew=\(isSkewed ? "zipf" : "uniform")",
      clientCount.map { "clients=\($0)" }, hasRandomArrivals ? "arrivals=random" : nil,
      timeout.map { "timeout=\(Ticks.exactText($0))" },
      retryCount > 0 ? "retries=\(retryCount)" : nil,
      backoff > 0 ? "backoff=\(Ticks.exactText(backoff))" : nil,
      readRoute.map { "reads=\($0.rawValue)" },
      total.map { "total=\"\(SecretWords.truncating($0))\"" },
    ]
    return words.compactMap(\.self).joined(separator: " ")
  }

  /// Whether a request reads before it writes, so that two of them should interleave.
  var arrivesInPairs: Bool {
    workload.hasStepwiseWrites
      || !variablePrefixes.isEmpty && !hasRandomArrivals && clientCount != 1
  }

  /// The index of a request's operation.
  func operation(ofRequest number: Int) -> Int {
    let all = workload.operations
    return all.firstIndex { $0.interval.map(number.isMultiple(of:)) == true }
      ?? (number - 1) % all.count { $0.interval == nil }
  }

  /// Puts the values of a `\gset` into the request's remaining statements.
  package func setVariables(
    of request: inout WorkloadRequest, from result: RecordedResult, in family: Family
  ) throws(EngineError) {
    guard let prefix = variablePrefixes[request.sentCount - 1] else { return }
    guard let found = try result.namedValues(prefix: prefix, in: family) else {
      throw .cluster("no rows returned for \\gset")
    }
    if let own = found.first(where: { ["n", "key"].contains($0.name) }) {
      throw .cluster("\\gset cannot set :\(own.name), which is the load's own; add a prefix")
    }
    request.define(
      found.map { ($0.name, $0.value?.text(in: family.name) ?? "NULL") },
      defaults: variables.map { ($0, $1) })
  }

  func drawKey(_ random: inout SeededRandom) -> Int {
    let count = workload.keyCount
    guard isSkewed else { return 1 + random.below(count) }
    // Rejection sampling gives key k the weight 1/k without a table of all keys.
    while true {
      let low = 1 << random.below(Int.bitWidth - count.leadingZeroBitCount)
      let key = low + random.below(low)
      if key <= count, random.chance(low, in: key) { return key }
    }
  }

  /// Replaces `:{name}` anywhere, and `:name` unless it is a part of a longer word.
  package static func filling(
    _ template: String, with values: [(String, some CustomStringConvertible)]
  ) -> [UInt8] {
    let parts = Array(template.utf8).split(
      separator: UInt8(ascii: ":"), omittingEmptySubsequences: false)
    var text = Array(parts[0])
    for (before, part) in zip(parts, parts.dropFirst()) {
      let isBraced = part.first == UInt8(ascii: "{")
      let name = part.dropFirst(isBraced ? 1 : 0).prefix(while: ASCII.isWord)
      let rest = part[name.endIndex...]
      if isBraced ? rest.first == UInt8(ascii: "}") : before.last.map(ASCII.isWord) != true,
        let value = values.first(where: { $0.0.utf8.elementsEqual(name) })
      {
        text += value.1.description.utf8
        text += rest.dropFirst(isBraced ? 1 : 0)
      } else {
        text.append(UInt8(ascii: ":"))
        text += part
      }
    }
    return text
  }
}
