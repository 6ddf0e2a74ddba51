/// Handles requests that the real system refuses, but that a release of Loupe accepted.
///
/// In strict mode, the request fails with the real system's error. Otherwise it runs, and the error
/// becomes a warning. Recovery is never strict, because stored data must always open.
public final class Strictness {
  /// On whose behalf the engines are working.
  public enum Scope: Equatable, Sendable {
    /// A statement of the session with this name.
    case session(String)
    /// Timers, and other work of no particular session.
    case background
    /// Recovery and replication, which repeat accepted changes. They neither fail nor warn.
    case exempt
  }

  /// The most warnings that are kept until they are taken.
  private static let warningCountMax = 16

  /// The user's setting. Engines read ``isOn``.
  public var isEnabled = false
  /// Whether warnings are dropped.
  public var isSilent = false
  public var scope = Scope.background
  private var tolerated: [(error: EngineError, scope: Scope)] = []

  public var isOn: Bool {
    get { isEnabled && scope != .exempt }
    set { isEnabled = newValue }
  }

  public init() {}

  /// Throws the real system's error in strict mode, and otherwise records it for a warning.
  public func refuse(_ error: EngineError) throws(EngineError) {
    if isOn { throw error }
    warn(of: error)
  }

  /// Records an error that the real system would have raised.
  public func warn(of error: EngineError) {
    guard !isSilent, scope != .exempt, tolerated.count < Self.warningCountMax,
      !tolerated.contains(where: {
        $0.scope == scope && $0.error.code == error.code && $0.error.message == error.message
      })
    else { return }
    tolerated.append((error, scope))
  }

  /// Runs work in another scope.
  public func run<Value, Failure>(in inner: Scope, _ work: () throws(Failure) -> Value)
    throws(Failure) -> Value
  {
    let outer = exchange(&scope, with: inner)
    defer { scope = outer }
    return try work()
  }

  public var hasWarnings: Bool { !tolerated.isEmpty }

  /// Removes and returns the warnings of the current scope. An engine whose protocol carries
  /// warnings takes them at the end of a statement, and the host takes the others.
  /// - Parameter system: the name of the real system, such as `PostgreSQL`.
  public func takeWarnings(system: String) -> [Notice] {
    guard hasWarnings else { return [] }
    defer { tolerated.removeAll { [scope] in $0.scope == scope } }
    return tolerated.filter { $0.scope == scope }.map { Self.warning(of: $0.error, system) }
  }

  /// Removes and returns the warnings of all scopes.
  public func takeAllWarnings(system: String) -> [(notice: Notice, scope: Scope)] {
    exchange(&tolerated, with: []).map { (Self.warning(of: $0.error, system), $0.scope) }
  }

  public func discardWarnings() { if hasWarnings { tolerated = [] } }

  private static func warning(of error: EngineError, _ system: String) -> Notice {
    .warning(
      "\(system) fails here with \(error.code): \(error.message)",
      hint: "To fail in the same way, use \\set STRICT on or LOUPE_STRICT=1.")
  }
}
