import EngineAPI
import EngineHost
import Simulation
import Topologies
import Workbench

/// One statement or command in the history of a side.
struct RecordedOperation {
  enum Kind: Equatable {
    case statement
    /// A command that changes data or sessions, with the line that does so on the reference.
    case command(String)
    /// A fault or other command that a correct system hides from its clients.
    case event
  }

  /// How an operation ended.
  struct Completion {
    var time: Int
    var step: Int
    var value: RecordedValue
    var failure: EngineError?
    /// The session is in an explicit transaction afterward.
    var isInTransaction: Bool
    /// How much cluster time has passed since the previous completion.
    var clusterMilliseconds: Int64 = 0
    /// The cluster time from the statement's start to its result; nil on one node.
    var latency: Tick?
    /// On one node, the number of acknowledged log records that a crash would now lose.
    var unsyncedCount = 0
  }

  var kind: Kind
  var text: String
  var family: Int
  var session: String
  /// A logical timestamp that ticks at every start and completion, so it also identifies the
  /// operation.
  var time: Int
  /// The number that the user sees; 0 for a side's setting.
  var step: Int
  /// The newest step in the side's undo history afterward.
  var undoStep: UInt64 = 0
  /// The side's own clock time, which only `\clock` changes.
  var clockMilliseconds: Int64
  var hasPassword = false
  var wasInTransaction = false
  /// Identifies the statement's writes in a cluster.
  var receipt: Topologies.WriteReceipt?
  /// The operation started a load that may change the data that typed statements use.
  var sharesDataWithLoad = false
  /// The operation's completion; nil while the statement is blocked.
  var completion: Completion?

  /// The statement on one line.
  var line: String { text.split(whereSeparator: \.isWhitespace).joined(separator: " ") }

  /// The statement as a witness shows it.
  var shownLine: String { hasPassword ? PasswordText.placeholder : line }

  /// The statement's first word, without any arguments.
  var verb: String { String(line.prefix { !" ;(".contains($0) }) }

  /// Whether the operation is a command that does more than move time or start a load.
  var isFault: Bool { text.hasPrefix("\\") && !["advance", "load"].contains(words.first) }

  var startsLoad: Bool { text.hasPrefix("\\load ") && text != "\\load off" }

  /// The statement's words in lowercase, without punctuation.
  var words: [Substring] { text.lowercased().split { !$0.isLetter } }

  /// Whether the operation failed because of a fault or a conflict, and so may or may not have
  /// taken effect.
  var isIndeterminate: Bool {
    [.conflict, .device, .interrupted].contains(completion?.failure?.category)
  }

  /// Whether the side refused to run the operation, so that its error reveals nothing about the
  /// data.
  var wasRejected: Bool {
    [.syntax, .usage, .unsupported, .limit].contains(completion?.failure?.category)
  }

  /// The result in a few words.
  var summary: String {
    guard let completion else { return "blocked" }
    if let failure = completion.failure { return "error \(failure.code)" }
    if case .multiset(let rows) = completion.value, rows.count != 1 {
      return counted(rows.count, "row")
    }
    let scalars = completion.value.scalars
    if scalars.isEmpty { return completion.value == .sequence([]) ? "empty" : "nil" }
    return Excerpt.line(of: Array(scalars.joined(separator: " ").utf8)[...], lengthMax: 60)
  }
}

extension HostedSession {
  /// Whether the prompt shows an open or failed transaction.
  package var isInTransaction: Bool {
    let mark = session.promptSupport?.promptMark ?? ""
    return mark.hasSuffix("(TX)") || mark.hasSuffix("(!)")
  }
}
