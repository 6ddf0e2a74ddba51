import EngineAPI
import Topologies

extension RequestLog {
  /// A request with its values and its result.
  final class Entry {
    private static let shownRowCount = 3

    let familyIndex: Int
    let clientNumber: Int
    let node: Int?
    private(set) var shape: RequestShape
    /// The start of the statement.
    private(set) var text: [UInt8]
    /// Its first word, in lowercase.
    var operation = ClientFault.any
    var fault: ClientFault.Action?
    /// The event of `\fault` that selects this request, and which occurrence of it this is. The
    /// number is 0 if no fault can select it.
    var event = (word: "", number: 0)
    /// The title of its column in the report; nil for that of its connection.
    var column: String?
    /// Whether it only joins a batch, which the report lists as one request.
    var isQueued = false
    /// The batch that it commits.
    var queued: [Entry] = []
    var isFromWorker = false
    /// Whether it is a worker's routine, which is listed only if its result is notable.
    var isWatched = false
    /// The worker that sent it as routine, and the ``WorkerTraffic`` template of the request.
    var routine: (worker: Int, template: Int)?
    /// The faults for idle connections that a search tries at this request.
    var closings: [ClientFault.Action] = []
    /// Whether a forced switch interrupted its actor after it.
    var isBeforeForcedSwitch = false
    var startSequence: Int?
    var endSequence: Int?
    /// See ``FaultSupport/isolation``.
    var isolation: String?
    private(set) var isWrite = false
    private(set) var possibleErrors: [String] = []
    private let values: String?
    private var result: RequestResult?
    private var resultValues: String?
    private var rows: [String] = []
    private var rowCount = 0
    private let support: MonitorSupport

    init(_ statement: ClientStatement, of client: Client) {
      familyIndex = client.familyIndex
      clientNumber = client.number
      node = client.node
      support =
        client.family.support(MonitorSupport.self) ?? MonitorSupport()
      if let request = statement.request {
        var described: [UInt8] = []
        shape = support.describe(request, &described)
        text = described
        values = support.values(request).map { ValueExcerpt.cut($0) }
      } else {
        let whole = statement.text ?? client.lastStatement
        text = Array(whole.prefix(MonitorSupport.textSizeBytesMax))
        shape = whole.withUnsafeBufferPointer(support.shape)
        values = ValueExcerpt.text(of: statement.parameters)
      }
    }

    /// The protocol ends a batch of statements with a step that commits it.
    var isListed: Bool {
      shape.kind == .application || fault != nil || column != nil
        || text.elementsEqual("COMMIT".utf8)
    }

    var isFinished: Bool { result != nil }

    /// What its repeats share. All batches end with the same request, so their contents count.
    var contentHash: UInt64 {
      queued.reduce(shape.hash) { StableHash.hash($1.shape.hash, seed: $0) }
    }

    /// The request at which an error fails it. A server refuses a batch while it is queued.
    var errorTarget: Entry {
      queued.first { !$0.possibleErrors.isEmpty && $0.event.number > 0 } ?? self
    }

    func finish(
      _ ending: ClientSession.StatementResult, of request: (any Request)?, hasChangedData: Bool,
      _ faults: FaultSupport?
    ) {
      switch ending {
      case .failure(let error): result = .failure(error)
      case .success(let outcome):
        result = request.map { support.result($0, outcome, &shape) } ?? RequestResult(outcome)
        guard isListed else { return }
        if let request {
          resultValues = support.resultValues(request, outcome).map { ValueExcerpt.cut($0) }
        } else if case .reply(let reply) = outcome {
          resultValues = ValueExcerpt.text(of: reply)
        }
        isWrite =
          !isQueued && operation != "rollback" && operation != "discard"
          && (hasChangedData || (queued + [self]).contains { $0.hasWord(of: faults?.writeWords) })
        let target = FaultSupport.Target(
          operation: operation, request: request, outcome: outcome, isWrite: isWrite,
          isOnCluster: node != nil, isolation: isolation)
        possibleErrors = faults?.possibleErrors(target) ?? []
      }
    }

    private func hasWord(of words: Set<String>?) -> Bool {
      guard let words, !words.isEmpty else { return false }
      return text.split { !ASCII.isWord($0) }.contains {
        words.contains(String(decoding: $0, as: UTF8.self).lowercased())
      }
    }

    /// Keeps the first rows of its result, as the protocol reads them.
    /// - Parameter preparer: decodes binary values.
    func note(_ batch: RowBatch?, of source: any RowSource, _ preparer: (any StatementPreparer)?) {
      if let batch {
        for row in 0..<min(batch.rowCount, Self.shownRowCount - rows.count) {
          rows.append(ValueExcerpt.text(ofRow: row, in: batch, source.columns, preparer))
        }
        rowCount += batch.rowCount
      }
      resultValues = ValueExcerpt.text(ofRows: rows, count: rowCount)
    }

    private var redacted: RedactedText {
      let readable = support.readable(text, result?.error)
      return RedactedText(readable.text, isCut: readable.hasSecret)
    }

    /// For classifying the request. They may include a secret, so no report may show them.
    var unredactedWords: [String] {
      support.readable(text, nil).text.split(whereSeparator: ASCII.isSpace).map {
        String(decoding: $0, as: UTF8.self)
      }
    }

    /// The tables or keys that it names, including those of its batch.
    func subjects(in family: Family) -> [ProgramRaceSupport.Subject] {
      let find = family.support(ProgramRaceSupport.self)?.subjects ?? ProgramRaceSupport.tables
      return (queued + [self]).flatMap { find($0.ownText().split(separator: " ").map(String.init)) }
    }

    /// The statement and its values, without secrets.
    var requestText: String { requestText(lengthMax: .max) }

    /// - Parameter lengthMax: a longer statement loses its middle, usually a list of columns.
    func requestText(lengthMax: Int) -> String {
      (queued + [self]).map { $0.ownText(lengthMax: lengthMax) }.joined(separator: "; ")
    }

    /// The text without that of its batch.
    func ownText(lengthMax: Int = .max) -> String {
      let statement = redacted
      var line = statement.line
      if line.count > lengthMax {
        line = "\(line.prefix(lengthMax / 3)) … \(line.suffix(lengthMax / 3 * 2))"
      }
      guard let values, !values.isEmpty, !statement.hasSecret else { return line }
      return line + " " + RedactedText(values).line
    }

    var resultText: String {
      guard let result else { return "no reply" }
      var shown = result.text
      if let resultValues, result.error == nil, !redacted.hasSecret {
        shown = RedactedText(resultValues).line
      }
      return shown + (fault == .dropAfter || fault == .failoverAfter ? " (reply lost)" : "")
    }
  }
}
