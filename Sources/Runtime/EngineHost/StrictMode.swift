import EngineAPI

/// The setting of `\set STRICT` for the hosts of one workbench.
///
/// Lessons and copies share their user's `Strictness`, so a host applies this to it before each
/// operation. The undo journal stores the setting with every event.
public final class StrictMode {
  /// Nothing may be reading the log, so it must stay smaller than a pipe's buffer.
  private static let loggedSizeBytesMax = 32 << 10

  public var isOn = false
  /// Whether lenient statements run without a warning.
  public var isSilent = false
  /// Receives the warnings that no prompt shows: those of drivers and of timers.
  public var log: ((Notice) -> Void)?
  /// Whether the log receives all other warnings too, because there is no prompt.
  public var logsAllSessions = false
  private var loggedMessages: Set<String> = []
  private var loggedSizeBytes = 0

  public init() {}

  /// Logs each message once, because an application repeats its requests.
  func logOnce(_ notice: Notice) {
    guard loggedSizeBytes < Self.loggedSizeBytesMax, loggedMessages.insert(notice.message).inserted
    else { return }
    loggedSizeBytes += notice.text.utf8.count
    let isFull = loggedSizeBytes >= Self.loggedSizeBytesMax
    log?(isFull ? .warning("further differences from the real systems are not logged") : notice)
  }
}

extension EngineHost {
  /// The most warnings that wait for a prompt.
  private static let warningCountMax = 16

  public var strictMode: StrictMode { configuration.strictMode }
  var strictness: Strictness { configuration.budget.strictness }

  /// Applies the mode. Warnings that are left over belong to another host.
  func beginOperation(for scope: Strictness.Scope = .background) {
    let (strictness, mode) = (strictness, strictMode)
    strictness.discardWarnings()
    (strictness.isEnabled, strictness.isSilent) = (mode.isOn, mode.isSilent)
    strictness.scope = scope
  }

  /// Collects the warnings that the engine has not sent to its client.
  func endOperation() {
    strictness.scope = .background
    if strictness.hasWarnings { collectWarnings() }
  }

  /// - Parameter owner: replaces the scope of every warning.
  private func collectWarnings(for owner: Strictness.Scope? = nil) {
    let system = family.system.split(separator: " ").prefix { $0.first?.isNumber != true }
    for (notice, scope) in strictness.takeAllWarnings(system: system.joined(separator: " ")) {
      let scope = owner ?? scope
      var hosted: HostedSession?
      if case .session(let name) = scope { hosted = existingSession(named: name) }
      if strictMode.log != nil, strictMode.logsAllSessions || hosted?.client.kind != .user {
        strictMode.logOnce(attributing(notice, to: scope))
      } else if warnings.count < Self.warningCountMax,
        !warnings.contains(where: { $0.notice == notice && $0.scope == scope })
      {
        warnings.append((notice, scope))
      }
    }
  }

  public var hasWarnings: Bool { !warnings.isEmpty || strictness.hasWarnings }

  /// Takes the warnings for a prompt. Each names its source, unless that is `current`.
  public func takeWarnings(beside current: HostedSession?) -> [Notice] {
    let own: Strictness.Scope? = current.flatMap { $0.host === self ? .session($0.name) : nil }
    // A result can raise warnings while it is read, after its statement has returned.
    if own != nil, strictness.hasWarnings { collectWarnings(for: own) }
    return exchange(&warnings, with: []).map {
      $0.scope == own ? $0.notice : attributing($0.notice, to: $0.scope)
    }
  }

  private func attributing(_ notice: Notice, to scope: Strictness.Scope) -> Notice {
    var notice = notice
    if case .session(let name) = scope, name != ClientIdentity.control.name {
      notice.detail = "This concerns the session \(family.name)\(HostedSession.suffix(of: name))."
    } else {
      notice.detail = "This happened in the background."
    }
    return notice
  }
}
