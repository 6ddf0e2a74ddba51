import EngineAPI

/// The requests of one run of an ``ApplicationShake``, without handshakes and empty polls.
final class RequestLog {
  final class Entry {
    let familyIndex: Int
    /// The connection, counted from the first one of the run.
    fileprivate var clientNumber: Int
    let isOnNode: Bool
    private(set) var shape: RequestShape
    var fault: ClientFault.Action?
    /// The event of `\fault` that selects this request, and which occurrence of it this is.
    fileprivate(set) var event = (word: "", number: 0)
    private(set) var isWrite = false
    private var text: [UInt8]
    private var result: RequestResult?
    private let support: MonitorSupport

    init(_ statement: [UInt8], _ request: (any Request)?, of client: Client) {
      (familyIndex, clientNumber, isOnNode) = (
        client.familyIndex, client.number, client.node != nil
      )
      support =
        client.workbench.families[familyIndex].support(MonitorSupport.self) ?? MonitorSupport()
      text = Array(statement.prefix(MonitorSupport.textSizeBytesMax))
      shape =
        if let request { support.describe(request, &text) } else {
          statement.withUnsafeBufferPointer(support.shape)
        }
    }

    /// The protocol ends a batch of statements with a step that commits it.
    var isListed: Bool {
      shape.kind == .application || fault != nil || text.elementsEqual("COMMIT".utf8)
    }

    func finish(
      _ outcome: ClientSession.StatementResult, of request: (any Request)?, hasChangedData: Bool
    ) {
      switch outcome {
      case .failure(let error): result = .failure(error)
      case .success(let outcome):
        result = request.map { support.result($0, outcome, &shape) } ?? RequestResult(outcome)
        isWrite = hasChangedData && isListed && event.word != "rollback"
      }
    }

    fileprivate func line(among families: [Family]) -> String {
      let readable = support.readable(text, result?.error)
      let request = RedactedText(readable.text, isCut: readable.hasSecret).line
      let isLost = fault == .dropAfter || fault == .failoverAfter
      let reply = (result?.text ?? "no reply") + (isLost && result != nil ? " (reply lost)" : "")
      let head = "\(fault == nil ? " " : "!") \(families[familyIndex].name) #\(clientNumber)  "
      let width = max(20, 73 - head.count - reply.count)
      let shown = request.count > width ? String(request.prefix(width - 1)) + "…" : request
      return "\(head)\(shown)  -> \(reply)"
    }
  }

  static let entryCountMax = 100_000

  private(set) var entries: [Entry] = []
  /// Includes the requests beyond ``entryCountMax``, which are not kept.
  private(set) var count = 0
  private var occurrences: [Int: [String: Int]] = [:]
  private var connections: [Int: Int] = [:]

  /// - Parameter words: the events that the request matches.
  func add(_ entry: Entry, operation: String, words: [String]) {
    // Only its result shows that a poll was empty.
    if entries.last?.isListed == false {
      entries.removeLast()
      count -= 1
    }
    if entry.isListed { count += 1 }
    guard entries.count < Self.entryCountMax else { return }
    for word in Set(words + [ClientFault.any]) {
      occurrences[entry.familyIndex, default: [:]][word, default: 0] += 1
    }
    entry.event = (operation, occurrences[entry.familyIndex]?[operation] ?? 1)
    guard entry.isListed else { return }
    let number = connections[entry.clientNumber] ?? connections.count + 1
    connections[entry.clientNumber] = number
    entry.clientNumber = number
    entries.append(entry)
  }

  /// The requests around the faults, or the last ones if there was no fault.
  func excerpt(among families: [Family]) -> [String] {
    let marked = entries.indices.filter { entries[$0].fault != nil }
    var lines: [String] = []
    for (index, entry) in entries.enumerated() {
      if (marked.isEmpty ? [entries.count - 1] : marked).contains(where: {
        ($0 - 4...$0 + 8).contains(index)
      }) {
        lines.append(entry.line(among: families))
        if let fault = entry.fault { lines.append("      fault: \(fault.summary)") }
      } else if lines.last != "  …" {
        lines.append("  …")
      }
    }
    return lines
  }
}
