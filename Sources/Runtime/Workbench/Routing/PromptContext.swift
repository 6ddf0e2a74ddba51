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
  }

  /// The explanation of the last statement; nil if there was none.
  package func why() -> (any ViewModel)? {
    guard let lastSession, lastSession.isOpen, !lastSession.host.isBusy else { return lastFailure }
    let session = lastSession.session
    let why = lastFailure == nil ? session.why() : session.whyRefused() ?? lastFailure
    return why.map { StatementPathViewModel($0, of: session) ?? $0 }
  }

  /// The host that ran the last statement, if its session is still open.
  package var lastHost: EngineHost? { lastSession.flatMap { $0.isOpen ? $0.host : nil } }
}
