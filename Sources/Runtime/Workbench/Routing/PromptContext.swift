import EngineAPI
import EngineHost
import Topologies

/// The view that was shown last.
package enum ShownView {
  case topic(String, arguments: [String], familyIndex: Int)
  case why
}

/// What a line refers to without naming it: the family and session for a line without a prefix, the
/// statement that `\why` explains, and the view that `\prove` tests.
///
/// Invariant: it refers to no engine that has been replaced. Code that replaces one calls
/// ``forgetEngines()``.
package final class PromptContext {
  package private(set) var familyIndex = 0
  package private(set) var sessionName = HostedSession.mainName
  /// A cache of the session with that name; cleared by a switch of session or fork.
  var cachedSession: HostedSession?
  /// The session that ran the last statement.
  var lastSession: HostedSession?
  var lastFailure: FailureViewModel?
  package var lastView: ShownView?
  /// The last trial of indexes, and the step that was the newest then.
  private var lastAdvice: (advice: IndexAdvice, step: UInt64)?
  private let families: [Family]

  init(_ families: [Family]) { self.families = families }

  /// Nil if no family is installed.
  package var family: Family? { families.isEmpty ? nil : families[familyIndex] }

  /// The family and session as a line prefix: `sql`, `kv/B`, `cql@n2`.
  package var label: String { (family?.name ?? "") + HostedSession.suffix(of: sessionName) }

  /// The family and session, for switching back to them.
  var route: (family: Int, session: String) { (familyIndex, sessionName) }

  /// Makes a session the default target for lines without a route prefix.
  package func switchTo(family index: Int, session: String = HostedSession.mainName) {
    familyIndex = index
    sessionName = session
    cachedSession = nil
  }

  /// Clears all references into engines, because one is no longer current.
  func forgetEngines() {
    cachedSession = nil
    lastSession = nil
    lastFailure = nil
    lastView = nil
    lastAdvice = nil
  }

  /// The explanation of the last statement; nil if there was none.
  package func why() -> (any ViewModel)? {
    guard let lastSession, lastSession.isOpen, !lastSession.host.isBusy else { return lastFailure }
    let session = lastSession.session
    let why = lastFailure == nil ? session.why() : session.whyRefused() ?? lastFailure
    return why.map { StatementPathViewModel($0, of: session) ?? $0 }
  }

  /// Adds a trial of indexes to the explanation of the last statement.
  /// - Parameter step: the newest step. The advice is kept for ``proveAdvice(at:)`` until the next.
  package func advising(_ why: any ViewModel, at step: UInt64, isLimited: Bool = true)
    -> any ViewModel
  {
    lastAdvice = nil
    guard lastFailure == nil, let lastSession, lastHost?.isBusy == false,
      let advice = TrialCopy(of: lastSession).adviseIndexes(isLimited: isLimited)
    else { return why }
    lastAdvice = (advice, step)
    return AdvisedViewModel(why, advice)
  }

  /// Tries the indexes that `\why` has left out, or else measures its advice again.
  /// - Returns: nil if there is neither.
  package func proveAdvice(at step: UInt64) throws(EngineError) -> Outcome? {
    guard case .why? = lastView, let (advice, advisedStep) = lastAdvice, advisedStep == step,
      let lastSession, lastHost?.isBusy == false
    else { return nil }
    guard advice.untried.isEmpty else {
      return why().map { .view(name: "why", advising($0, at: step, isLimited: false)) }
    }
    return try TrialCopy(of: lastSession).prove(advice).map { .view(name: "proof", $0) }
  }

  /// The host that ran the last statement, if its session is still open.
  package var lastHost: EngineHost? { lastSession.flatMap { $0.isOpen ? $0.host : nil } }
}
