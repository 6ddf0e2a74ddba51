/// Applies those checks of the real systems that stored data may predate.
///
/// A client's request fails with the real system's error. Recovery and replication skip these
/// checks, because they repeat accepted changes, and stored data must always open.
public final class Strictness {
  /// On whose behalf the engines are working.
  public enum Scope: Equatable, Sendable {
    /// Clients and timers.
    case enforced
    /// Recovery and replication.
    case exempt
  }

  public var scope = Scope.enforced

  public var isOn: Bool { scope == .enforced }

  public init() {}

  /// Throws the real system's error, unless the work is exempt.
  public func refuse(_ error: EngineError) throws(EngineError) {
    if isOn { throw error }
  }

  /// Runs work in another scope.
  public func run<Value, Failure>(in inner: Scope, _ work: () throws(Failure) -> Value)
    throws(Failure) -> Value
  {
    let outer = exchange(&scope, with: inner)
    defer { scope = outer }
    return try work()
  }
}
