import EngineAPI
import SQLSyntax

/// `\why` after a statement failed: the cause, and how to make the statement succeed.
struct RefusalViewModel: ViewModel {
  private static let excerptLengthMax = 400

  var session: String
  var statement: String
  var code: String
  var message: String
  /// The part of the statement text that the error points to.
  var errorExcerpt: String?
  var detail: String?
  var hint: String?
  var context: String?
  var refusal: Refusal
  /// The SQLSTATE and constraint names as JSON keys, so an experiment can test whether they recur.
  var refusedBy: JSON
  /// The transaction that the error aborted. `savepoint` is its most recent savepoint.
  var failedTransaction: TransactionID?
  var savepoint: String?
  /// The statement text, if it can be rerun from the previous state.
  var repeatable: String?
  /// Other sessions in a transaction, and prepared transactions. They may hold conflicting locks.
  var others: [String]

  /// Returns nil if the last statement did not fail.
  init?(_ session: SQLSession) {
    guard let error = session.recorder.last.failure else { return nil }
    self.session = session.name
    statement = Excerpt.line(of: session.recorder.last.text[...], lengthMax: Self.excerptLengthMax)
    code = error.code
    message = error.message
    detail = error.detail
    hint = error.hint
    context = error.context
    if let span = error.span, span.start < span.end, span.end <= session.recorder.last.text.count {
      errorExcerpt = Excerpt.line(
        of: session.recorder.last.text[span.start..<span.end], lengthMax: Self.excerptLengthMax)
    }
    refusal = Refusal(error, session)
    refusedBy = .object(
      [.init(error.code, .bool(true))] + refusal.names.map { .init($0, .bool(true)) })
    if let transaction = session.transaction, transaction.isFailed {
      failedTransaction = transaction.id
      savepoint = transaction.savepoints.last?.name
    }
    repeatable = session.recorder.last.typedText(in: session.engine)
    others = session.engine.holders.filter { other in
      other !== session && (other.transaction != nil || other.run != nil)
    }.map(\.name)
  }

  func figure() -> Figure {
    var lines = statement.isEmpty ? [] : [statement]
    lines.append("✗ \(message)")
    if let errorExcerpt { lines.append("at \(errorExcerpt)") }
    lines += [detail, hint, context].compactMap { $0 }
    if let failedTransaction, code != SQLState.inFailedSQLTransaction.rawValue {
      let way = savepoint.map { "ROLLBACK TO \($0)" } ?? "ROLLBACK"
      lines.append("T\(failedTransaction) is now aborted; run \(way) to continue")
    }
    return .panel(
      Figure.Panel(
        title: "why", subject: "sql/\(session)", facts: ["failed with \(code)"],
        body: .stack(lines.map { .text($0) }), claim: claim))
  }

  var claim: Claim? {
    guard refusal.remedy != .none else { return nil }
    guard let repeatable else { return Claim(refusal.words, .observation) }
    let again = Experiment.Step.run(repeatable, in: session)
    let steps: [Experiment.Step]
    switch refusal.remedy {
    case .statements(let statements):
      let name = refusal.names.first ?? code
      let isGone = Experiment.Step(
        .why(session: session, value: "refusedBy.\(name)"), due: "no refusedBy.\(name)")
      steps =
        others.map(Experiment.Step.ending) + statements.map { .run($0, in: session) } + [
          again, isGone,
        ]
    case .disableTimeout(let setting):
      steps = [
        .run("SET \(setting) = 0", in: session), .run(repeatable, in: session, due: "waits"),
      ]
    case .none, .unknown: return Claim(refusal.words, .observation)
    }
    return Claim(refusal.words, .experiment(Experiment(start: .beforeLast, steps: steps)))
  }
}
