import EngineAPI

/// What other sessions may do while a statement is paused.
///
/// | Paused | Others may |
/// | --- | --- |
/// | A `SELECT` | Read, and change rows unless the `SELECT` uses an index |
/// | Any other statement | Connect and disconnect |
///
/// A scan is not disturbed by writes, because an LSM iterator keeps its own view of the tree.
extension WideColumnEngine: InterleavingEngine {
  func setAsideStatement(of session: any Session) -> () -> Void { {} }

  func attach(_ queue: StatementQueue) { statementQueue = queue }

  var nextTimerMilliseconds: Int64? {
    let onlyReads = statementQueue.pausedStatements().allSatisfy {
      ($0.session as? WideColumnSession)?.deterministicRead != nil
    }
    return onlyReads ? nextDeadlineMilliseconds : nil
  }

  func runTimers() throws(EngineError) { try advance() }

  func admission(of work: PendingWork, alongside paused: [PausedStatement]) -> Admission {
    let reads = paused.compactMap { ($0.session as? WideColumnSession)?.deterministicRead }
    let onlyReads = reads.count == paused.count
    // A row that changed after its index entry was read might no longer match.
    let allowsWrites = onlyReads && reads.allSatisfy { $0.index == nil }
    func admits(_ statement: Statement?) -> Bool {
      switch statement {
      case .select?, .use?: onlyReads
      case .insert?, .update?, .delete?, .batch?: allowsWrites
      default: false
      }
    }
    let isAdmitted =
      switch work {
      case .open, .close, .cancelWait: true
      case .flushBuffers, .read: onlyReads
      case .resume(let session):
        onlyReads || (session as? WideColumnSession)?.deterministicRead == nil
      case .text(let text, _): admits(CQLStatement(text).tree)
      case .request(let request as CQLRequest, _):
        switch request.kind {
        case .preparation, .registration: onlyReads
        case .statement, .prompt: admits(request.statement?.tree)
        case .batch: allowsWrites
        }
      default: false
      }
    return isAdmitted ? .run : .wait
  }
}

extension WideColumnSession {
  /// The running statement, if it is a `SELECT` that generates no UUIDs. Those would change the
  /// UUIDs of other statements, which a replay runs before it.
  fileprivate var deterministicRead: ReadTrace? {
    guard case .read(let trace)? = lastTrace else { return nil }
    let words = CQLLexer.tokens(of: lastReadText).map {
      String(decoding: lastReadText[$0.start..<$0.end].filter { $0 != 0x22 }, as: UTF8.self)
        .lowercased()
    }
    let generates = zip(words, words.dropFirst()).contains { name, next in
      next == "(" && (name == "now" || name.hasSuffix("uuid"))
    }
    return generates ? nil : trace
  }
}
